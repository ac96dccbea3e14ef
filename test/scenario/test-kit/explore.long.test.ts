import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { Client } from "@pulsewire/client/compat";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import { createNodeClientRuntime } from "@pulsewire/runtime/node";
import { type ExploreOptions, explore, type TestCluster } from "@pulsewire/server/testing";
import { afterEach, describe, expect, it, vi } from "vitest";
import { firstOf } from "../../support/suite-options.ts";
import { APPLICATIONS } from "../explore/applications.ts";
import { failureOf } from "../explore/failure.ts";
import { testOf } from "../explore/variants.ts";

afterEach(() => void vi.unstubAllEnvs());

type Start = (t: TestCluster, bill: (order: string) => unknown) => Promise<unknown>;
const SUBSCRIPTION = { topic: "orders", subscription: "billing" } as const;

async function runOn(client: PulsarClient, bill: (order: string) => unknown, options = {}): Promise<void> {
  const consumer = await client.subscribe({ ...SUBSCRIPTION, ...options });
  void consumer.run(async (message) => void (await bill(message.text())), { onError: () => undefined });
}

const plain: Start = (t, bill) => runOn(t.client, bill);

/** A test of a service that bills each order, once if it is idempotent. */
function billing(start: Start, isIdempotent: boolean, orders = (): string[] => ["order-1"]) {
  return async (t: TestCluster) => {
    const invoices: string[] = [];
    await start(t, (order) => (isIdempotent && invoices.includes(order) ? undefined : invoices.push(order)));
    const producer = await t.client.createProducer({ topic: "orders" });
    const sent = orders();
    for (const order of sent) await producer.send(order);
    await t.settle();
    expect(invoices.sort()).toEqual(sent.sort());
  };
}

describe.each(firstOf(APPLICATIONS, 4))("$name", (application) => {
  const { options, causes } = application;

  it("fails in its wrong form, and again in the replay", async () => {
    const wrong = (more: ExploreOptions) => failureOf(explore(testOf(application, false), { ...options, ...more }));
    const failure = await wrong({});
    expect(failure.behaviours).toHaveLength(1);
    expect(causes).toContain(failure.behaviours[0]);
    expect((await wrong({ replay: failure.replay })).events).toEqual(failure.events);
  });

  it("passes in its right form", async () => {
    const summary = await explore(testOf(application, true), { ...options, runs: 25 });
    expect(summary).toMatchObject({ runs: 25, isDeterministic: true, inconclusive: 0 });
  });
});

describe.each<[string, Start, ExploreOptions?]>([
  ["its own client with clientOptions", (t, bill) => runOn(new PulsarClient(t.clientOptions), bill)],
  ["only the URL", (t, bill) => runOn(new PulsarClient({ serviceUrl: t.serviceUrl }), bill)],
  ["WebSocket", (t, bill) => runOn(new PulsarClient({ serviceUrl: t.webSocketUrl }), bill)],
  ["receipts", (t, bill) => runOn(t.client, bill, { ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 0 })],
  ["no ports", plain, { cluster: { network: "memory" } }],
  ["three brokers", plain, { cluster: { brokers: 3 } }],
  ["Pulsar 3.2", plain, { cluster: { pulsarVersion: "3.2" } }],
  ["a database", (t, bill) => runOn(t.client, (order) => sleep(3).then(() => bill(order)))],
  [
    "RxJS",
    async (t, bill) =>
      messages$(await t.client.subscribe(SUBSCRIPTION))
        .pipe(acknowledging(async (message) => sleep(1).then(() => bill(message.text()))))
        .subscribe(),
  ],
  [
    "compat",
    (t, bill) =>
      new Client({ serviceUrl: t.serviceUrl, log: () => undefined }).subscribe({
        ...SUBSCRIPTION,
        listener: (message, consumer) => {
          bill(message.getData().toString());
          void consumer.acknowledge(message);
        },
      }),
  ],
])("an application with %s", (_, start, options) => {
  it("fails only if it is not idempotent", async () => {
    expect((await failureOf(explore(billing(start, false), options))).behaviours).toEqual(["lost-acknowledgement"]);
    const summary = await explore(billing(start, true), { ...options, runs: 15 });
    expect(Object.keys(summary.occurred)).toHaveLength(7);
  });
});

it("disturbs a client that has its own clock and a real connection", async () => {
  const clients: PulsarClient[] = [];
  const start: Start = (t, bill) => {
    clients.push(new PulsarClient({ serviceUrl: t.serviceUrl, runtime: createNodeClientRuntime() }));
    return runOn(clients.at(-1) as PulsarClient, bill, { acknowledgmentGroupTimeMs: 0 });
  };
  const test = (t: TestCluster) => billing(start, false)(t).finally(() => clients.pop()?.close());
  expect((await failureOf(explore(test))).behaviours).toEqual(["lost-acknowledgement"]);
});

describe("the report", () => {
  it("names the event, the remedy and the replay, and has the test's error as its cause", async () => {
    const { message, cause, replay } = await failureOf(explore(billing(plain, false)));
    expect(message.split("\n")).toEqual([
      "Failed in run 3 of 100. One event is enough to cause it:",
      '  "order-1" on orders was delivered to "billing" again, because its acknowledgement was lost with the connection.',
      "Pulsar delivers at least once. Make the handler idempotent, or acknowledge in a transaction.",
      "The test's error: expected [ 'order-1', 'order-1' ] to deeply equal [ 'order-1' ]",
      `Replay: PULSEWIRE_REPLAY=${replay} npx vitest run -t "names the event, the remedy and the replay, and has the test's error as its cause"`,
    ]);
    expect(cause).toMatchObject({ name: "AssertionError" });
  });

  it("shortens payloads and escapes their control characters", async () => {
    const orders = () => [`\x1b]0;title\x07\n\u009b${"x".repeat(100_000)}`];
    const { message, events } = await failureOf(explore(billing(plain, false, orders)));
    expect(events[0]).toMatch(/^"\\u001b\]0;title\\u0007\\u000a\\u009bx{48}…" on orders/);
    expect(message.replaceAll("\n", "")).not.toMatch(/\p{Cc}/u);
  });

  it("shrinks a combination to the events that the failure needs", async () => {
    const test = async (t: TestCluster) => {
      const handled: string[] = [];
      for (const topic of ["left", "right"]) {
        await runOn(t.client, (text) => handled.push(text), { topic });
        await (await t.client.createProducer({ topic })).send(topic);
      }
      await t.settle();
      const counts = ["left", "right"].map((topic) => handled.filter((text) => text === topic).length);
      expect(counts).toContain(1);
    };
    const { message, events } = await failureOf(explore(test));
    expect(message).toContain("These 2 events together are enough to cause it");
    expect(events.map((text) => /left|right/.exec(text)?.[0]).sort()).toEqual(["left", "right"]);
  });

  it("says that a test is simply red", async () => {
    const error = new Error("wrong");
    const failure = await failureOf(explore(() => Promise.reject(error)));
    expect(failure).toMatchObject({ cause: error, events: [], replay: undefined });
    expect(failure.message).toMatch(/^The test is simply red/);
  });

  it("points to a retry that an undisturbed test has not waited for", async () => {
    const failing: Start = (t) => runOn(t.client, () => Promise.reject(new Error("later")));
    expect((await failureOf(explore(billing(failing, true)))).message).toContain('Messages of "billing" were not');
  });

  it.each([1, 2])("blames no event for state that a test keeps for %i runs", async (passes) => {
    let runs = 0;
    const test = (t: TestCluster) => billing(plain, true)(t).then(() => expect(++runs).toBeLessThanOrEqual(passes));
    expect((await failureOf(explore(test))).message).toContain("It keeps state between runs");
  });

  it("says that a failure did not repeat", async () => {
    let runs = 0;
    const test = (t: TestCluster) => billing(plain, true)(t).then(() => expect(++runs).not.toBe(3));
    expect((await failureOf(explore(test))).message).toContain("The application is not deterministic");
  });

  it("says what a hanging run was waiting for", async () => {
    const stuck: Start = (t) => runOn(t.client, () => new Promise(() => undefined));
    expect((await failureOf(explore(billing(stuck, true), { timeoutMs: 1500 }))).message).toContain(
      "Nothing happened for 1500 ms (timeoutMs). The test was waiting in t.settle(); the handlers of 1 consumers had " +
        'not ended; "billing" on orders has 1 unacknowledged entries.',
    );
  });
});

describe("a replay", () => {
  it("survives other messages and topics, comes from the environment, and passes once the bug is fixed", async () => {
    const { replay, events } = await failureOf(explore(billing(plain, false)));
    vi.stubEnv("PULSEWIRE_REPLAY", replay);
    const changed: Start = async (t, bill) => {
      await runOn(t.client, () => undefined, { topic: "other" });
      await (await t.client.createProducer({ topic: "other" })).send("order-1");
      await plain(t, bill);
    };
    expect((await failureOf(explore(billing(changed, false, () => ["order-0", "order-1"])))).events).toEqual(events);
    expect(await explore(billing(plain, true))).toMatchObject({ runs: 2, occurred: { "lost-acknowledgement": 1 } });
    await expect(explore(billing(plain, true, () => ["order-2"]))).rejects.toThrow("did not occur");
  });

  it("works for messages that differ in each run", async () => {
    const test = billing(plain, false, () => [randomUUID(), randomUUID()]);
    const { replay, message } = await failureOf(explore(test));
    expect(message).toContain("The test is not deterministic");
    expect((await failureOf(explore(test, { replay }))).behaviours).toEqual(["lost-acknowledgement"]);
  });
});

async function send(t: TestCluster, topic: string, text: string) {
  await (await t.client.createProducer({ topic })).send(text);
}

it("fails if a receive times out because the application is stuck", async () => {
  const test = async (t: TestCluster) => {
    const observer = await t.client.subscribe({ topic: "out", subscription: "observer" });
    const consumer = await t.client.subscribe(SUBSCRIPTION);
    const seen = new Set<string>();
    void (async () => {
      for await (const message of consumer) {
        if (seen.has(message.text())) return;
        seen.add(message.text());
        await send(t, "out", message.text());
        await consumer.acknowledge(message);
      }
    })().catch(() => undefined);
    for (const order of ["a", "b"]) await send(t, "orders", order).then(() => t.settle({ untilAcknowledged: false }));
    for (const order of ["a", "b"]) expect((await observer.receive(200)).text()).toBe(order);
  };
  expect((await failureOf(explore(test, { ignore: ["out"] }))).cause).toMatchObject({ code: "Timeout" });
});

it("disconnects a plain subscription beside a transactional one", async () => {
  const test = async (t: TestCluster) => {
    const messageListener = async (message, consumer) => {
      const transaction = await t.client.newTransaction();
      await consumer.acknowledge(message, { transaction });
      await transaction.commit();
    };
    await t.client.subscribe({ topic: "orders", subscription: "exact", messageListener });
    await billing(plain, true)(t);
  };
  const { occurred, withoutChance } = await explore(test, { runs: 14 });
  expect(occurred.reconnection).toBeGreaterThan(0);
  expect(withoutChance).toContain("topic-move");
});

describe("durable", () => {
  const CRASHES = { include: ["crash"], runs: 20 } as const;
  const table = (rows: Set<string>, name: string) => ({
    has: async (id: string) => rows.has(name + id),
    add: async (id: string) => void rows.add(name + id),
  });
  const twoRows =
    (open, handle) =>
    async (t, { launch }) => {
      const rows = new Set<string>();
      const database = open(rows);
      await launch(({ client, durable }) => runOn(client, (order) => handle(durable(database, "db"), order)));
      await send(t, "orders", "a");
      await t.settle();
      expect(rows.size).toBe(2);
    };
  const markFirst = async (done, bills, id) => (await done.has(id)) || done.add(id).then(() => bills.add(id));

  it.each([
    [
      'db.done.add("a")',
      (rows) => ({ done: table(rows, "done"), bills: table(rows, "bills") }),
      (db, id) => markFirst(db.done, db.bills, id),
    ],
    [
      'db.table("done").add("a")',
      (rows) => ({ table: (name) => table(rows, name) }),
      (db, id) => markFirst(db.table("done"), db.table("bills"), id),
    ],
  ])("crashes after %s", async (call, open, handle) => {
    const { events } = await failureOf(explore(twoRows(open, handle), CRASHES));
    expect(events).toEqual([`The application crashed just after ${call}, and started again.`]);
  });

  const query = (rows: Set<string>, id: string, name = "") => ({
    into: (other: string) => query(rows, id, other),
    // biome-ignore lint/suspicious/noThenProperty: Query builders run when they are awaited.
    then: (done: () => void) => done(void rows.add(name + id)),
  });

  it.each([
    ["a frozen object", (rows) => Object.freeze(table(rows, "")), (db, id) => db.add(id).then(() => db.add("b"))],
    [
      "a query builder",
      (rows) => ({ insert: (id) => query(rows, id) }),
      async (db, id) => [await db.insert(id).into("done"), await db.insert(id).into("bills")],
    ],
  ])("passes a correct application with %s", async (_, open, handle) => {
    expect((await explore(twoRows(open, handle), CRASHES)).occurred.crash).toBeGreaterThan(3);
  });

  it("lets the synchronous code of a crashed process end without an effect", async () => {
    const test = async (t: TestCluster, { launch }) => {
      const store = new Map<string, string[]>([["orders", []]]);
      await launch(({ client, durable }) => {
        const db = durable(store);
        db.set("started", []);
        const known = new Set(db.get("orders"));
        return runOn(client, (order) => db.set("orders", [...known.add(order)]));
      });
      await send(t, "orders", "a");
      await t.settle();
      expect(store.get("orders")).toEqual(["a"]);
    };
    expect((await explore(test, CRASHES)).occurred.crash).toBeGreaterThan(3);
  });
});

describe("no false alarm", () => {
  it("comes from the open transaction of a crashed process", async () => {
    const test = async (t: TestCluster, { launch }) => {
      await t.admin.subscriptions.create("out", "kept", "earliest");
      await launch(async ({ client }) => {
        const producer = await client.createProducer({ topic: "out" });
        const messageListener = async (message, consumer) => {
          const transaction = await client.newTransaction();
          try {
            await producer.send({ data: message.data, transaction });
            await consumer.acknowledge(message, { transaction });
            await transaction.commit();
          } catch {
            await transaction.abort();
          }
        };
        await client.subscribe({ ...SUBSCRIPTION, type: "Shared", messageListener });
      });
      await send(t, "orders", "a");
      await t.settle();
      expect(await t.messages("out")).toHaveLength(1);
    };
    const cluster = { settings: { brokerDeduplicationEnabled: true } };
    expect((await explore(test, { include: ["crash"], runs: 20, cluster })).occurred.crash).toBeGreaterThan(3);
  });

  it("comes from one subscription name on several topics", async () => {
    const test = async (t: TestCluster) => {
      const [users, billed] = [new Set<string>(), new Set<string>()];
      await runOn(t.client, () => undefined, { topic: "reminders", type: "Shared" });
      await (await t.client.createProducer({ topic: "reminders" })).send({ data: "r", deliverAfterMs: 86_400_000 });
      await runOn(t.client, (user) => users.add(user), { topic: "users" });
      await runOn(t.client, (user) => (users.has(user) ? billed.add(user) : Promise.reject(new Error("too early"))));
      for (const topic of ["users", "orders"]) await send(t, topic, "ada");
      await t.settle();
      expect([...billed]).toEqual(["ada"]);
    };
    expect((await explore(test, { runs: 25 })).occurred["slow-delivery"]).toBeGreaterThan(1);
  });

  it("comes from a consumer that unsubscribes", async () => {
    const test = async (t: TestCluster) => {
      const consumer = await t.client.subscribe(SUBSCRIPTION);
      await send(t, "orders", "a");
      await consumer.acknowledge(await consumer.receive());
      await consumer.unsubscribe();
      expect(await t.admin.subscriptions.list("orders")).toEqual([]);
    };
    expect((await explore(test, { runs: 15 })).occurred["lost-acknowledgement"]).toBeGreaterThan(0);
  });

  it("comes from moving the topic of an ignored subscription", async () => {
    const test = async (t: TestCluster) => {
      await t.client.subscribe({ topic: "orders", subscription: "observer" });
      await billing(plain, true)(t);
    };
    const summary = await explore(test, { ignore: ["observer", "obsrever"], runs: 3 });
    expect(summary.withoutChance).toContain("topic-move");
    expect(String(summary)).toContain('The option ignore names no topic or subscription with "obsrever".');
  });

  it("comes from a backoff that a disturbance has caused", async () => {
    const test = async (t: TestCluster) => {
      const [users, billed] = [new Set<string>(), new Set<string>()];
      await runOn(t.client, (user) => users.add(user), { topic: "users" });
      await runOn(t.client, (user) => (users.has(user) ? billed.add(user) : Promise.reject(new Error("too early"))));
      for (const topic of ["users", "orders"]) await (await t.client.createProducer({ topic })).send("ada");
      await t.settle();
      expect([...billed]).toEqual(["ada"]);
    };
    expect((await explore(test, { runs: 30 })).occurred["slow-delivery"]).toBeGreaterThan(1);
  });

  it("comes from a delay across an advance of the clock", async () => {
    const test = async (t: TestCluster) => {
      const reminded = new Set<string>();
      await runOn(t.client, (text) => reminded.add(text), { type: "Shared" });
      await (await t.client.createProducer({ topic: "orders" })).send({ data: "a", deliverAfterMs: 60_000 });
      await t.time.advance(50_000);
      expect(reminded.size).toBe(0);
      await t.time.advance(10_000);
      expect(reminded.size).toBe(1);
    };
    expect((await explore(test, { runs: 9 })).runs).toBe(9);
  });

  it("comes from the test's own send that times out", async () => {
    expect((await explore(billing(plain, true), { include: ["timeout"], runs: 15 })).inconclusive).toBeGreaterThan(0);
  });

  it("comes from a topic or subscription that is ignored", async () => {
    const summary = await explore(billing(plain, false), { ignore: ["billing"], exclude: ["lost-receipt"] });
    expect(summary.occurred).toEqual({ "slow-send": 2, "slow-receipt": 2 });
    expect(String(summary)).toContain("The test gave no chance to: lost-acknowledgement, slow-delivery, takeover");
    expect((await explore(billing(plain, false), { ignore: ["orders"] })).runs).toBe(2);
  });
});

it("closes the clients that a run leaves open", async () => {
  const clients: PulsarClient[] = [];
  await explore((t) => clients.push(new PulsarClient({ serviceUrl: t.serviceUrl })));
  expect(clients).toHaveLength(2);
  for (const client of clients)
    await expect(client.subscribe(SUBSCRIPTION)).rejects.toMatchObject({ code: "AlreadyClosed" });
});

it.each([
  [{ run: 5 }, "did you mean runs?"],
  [{ runs: 0 }, "runs must be an integer of at least 1"],
  [{ include: ["crashes"] }, "did you mean crash?"],
  [{ ignore: "orders" }, "ignore must be an array of names"],
  [{ replay: "../x" }, "replay must be the string from a report"],
  [{ cluster: { dataDir: "data" } }, "each run needs a fresh cluster"],
  [{ cluster: { clock: "real" } }, "cluster.clock cannot be real"],
  [{ cluster: { broker: 2 } }, "did you mean brokers?"],
  [{ cluster: { brokers: 0 } }, "brokers must be an integer"],
  [null, "explore expects an object"],
])("rejects the options %j", async (options, text) => {
  await expect(explore(() => undefined, options as never)).rejects.toThrow(text);
});
