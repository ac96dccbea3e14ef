// Applications whose work the cluster's clock cannot see. Their pauses stand for I/O; no test waits for one by time.
import { setTimeout as sleep } from "node:timers/promises";
import { type Message, MessageId, PulsarClient } from "@pulsewire/client";
import Pulsar from "@pulsewire/client/compat";
import { type ExploredTest, explore, type Instance, type TestCluster } from "@pulsewire/server/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { runsAll } from "../../support/suite-options.ts";
import { APPLICATIONS, type Application } from "../explore/applications.ts";
import { MEMORY } from "../explore/backends.ts";
import { failureOf } from "../explore/failure.ts";
import { STYLES } from "../explore/styles.ts";
import { testOf, type Variant } from "../explore/variants.ts";

const ORDERS = { topic: "orders", subscription: "billing" } as const;
/** Far more than any pause here, so that a slow machine reaches no limit. */
const PATIENT = { timeoutMs: 30_000 } as const;

async function send(t: TestCluster, topic: string, ...texts: string[]): Promise<void> {
  const producer = await t.client.createProducer({ topic });
  for (const text of texts) await producer.send(text);
}

describe.each<[string, keyof typeof STYLES]>([
  ["a mailer", "timer batch"],
  ["a mailer", "bufferTime"],
  ["acknowledging before", "receive loop"],
])("%s in the style %s", (name, style) => {
  const application = APPLICATIONS.find((one) => one.name.startsWith(name)) as Application;
  const variant: Variant = { style: STYLES[style], backend: MEMORY, waiting: "settle" };
  const options = { ...application.options, ...PATIENT };

  it("fails only in its wrong form", async () => {
    const { behaviours } = await failureOf(explore(testOf(application, false, variant), options));
    expect(application.causes).toContain(behaviours[0]);
    const summary = await explore(testOf(application, true, variant), { ...options, runs: 8 });
    expect(summary).toMatchObject({ runs: 8, inconclusive: 0 });
  });
});

describe("settle", () => {
  it.each(["consumer", "reader"])("waits for the loop of a %s until it receives again", async (kind) => {
    const test = async (t: TestCluster) => {
      const stored = new Set<string>();
      const consumer = await t.client.subscribe(ORDERS);
      const reader = await t.client.createReader({ topic: "orders", startMessageId: MessageId.earliest });
      const early = () => consumer.receive().then((message) => consumer.acknowledge(message).then(() => message));
      void (async () => {
        for (;;) {
          const message = await (kind === "reader" ? reader.readNext() : early());
          await sleep(5);
          stored.add(message.text());
        }
      })();
      if (kind === "reader") await consumer.unsubscribe();
      else await reader.close();
      await send(t, "orders", "a", "b");
      await t.settle();
      expect([...stored].sort()).toEqual(["a", "b"]);
    };
    expect((await explore(test, { ...PATIENT, runs: 6 })).inconclusive).toBe(0);
  });

  it.runIf(runsAll)("skips the time for which batchReceive collects", async () => {
    const test = async (t: TestCluster) => {
      const consumer = await t.client.subscribe({ ...ORDERS, batchReceivePolicy: { timeoutMs: 120_000 } });
      let count = 0;
      void consumer.batchReceive().then((all) => consumer.acknowledge(all).then(() => (count += all.length)));
      await send(t, "orders", "a", "b");
      await t.settle();
      expect(count).toBe(2);
    };
    expect((await explore(test, { ...PATIENT, runs: 1 })).runs).toBe(1);
  });

  const holding = (settle: (t: TestCluster) => Promise<void>) => async (t: TestCluster) => {
    const consumer = await t.client.subscribe(ORDERS);
    const producer = await t.client.createProducer({ topic: "orders" });
    await Promise.all([producer.send("a"), producer.send("b")]);
    await consumer.acknowledge(await consumer.receive());
    await consumer.receive();
    await settle(t);
  };

  it("ends at the limit if a message is never acknowledged, and names it", async () => {
    const { message } = await failureOf(
      explore(
        holding((t) => t.settle()),
        { timeoutMs: 1500 },
      ),
    );
    expect(message).toContain("Nothing happened for 1500 ms (timeoutMs)");
    expect(message).toContain('"billing" has received "b" on orders and not acknowledged it');
    expect(message).toContain("untilAcknowledged: false");
    expect(message).not.toContain("t.time.advance");
  });

  it("leaves messages to a test with fake timers", async () => {
    vi.useFakeTimers({ toFake: ["setInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    expect(
      (
        await explore(
          holding((t) => t.settle()),
          { ...PATIENT, runs: 1 },
        )
      ).runs,
    ).toBe(1);
  });

  it("skips the time for which runBatches collects", async () => {
    const test = async (t: TestCluster) => {
      const stored = new Set<string>();
      const consumer = await t.client.subscribe(ORDERS);
      const store = (all: readonly Message[]) => void all.map((message) => stored.add(message.text()));
      void consumer.runBatches(store, { maxWaitMs: 120_000 });
      for (const order of ["a", "b"]) await t.client.send("orders", order);
      await t.settle();
      expect(stored.size).toBe(2);
    };
    expect(await explore(test, { ...PATIENT, runs: 9 })).toMatchObject({ runs: 9, inconclusive: 0 });
  });

  it("leaves a message to the test on request", async () => {
    const test = holding((t) => t.settle({ untilAcknowledged: false }));
    expect(await explore(test, { ...PATIENT, runs: 4 })).toMatchObject({ runs: 4, inconclusive: 0 });
  });
});

it("advances time only when the application has finished its work", async () => {
  const test = async (t: TestCluster) => {
    const consumer = await t.client.subscribe({ ...ORDERS, type: "Shared", ackTimeoutMs: 3_600_000 });
    const startMs = t.time.now();
    const finished = consumer.receive().then(async (message) => {
      await sleep(20);
      void consumer.acknowledge(message);
      // A loop has finished its work when it receives again.
      void consumer.receive().catch(() => undefined);
      return t.time.now() - startMs;
    });
    await send(t, "orders", "a");
    await t.time.advance(7_200_000);
    expect(await finished).toBeLessThan(3_600_000);
  };
  expect((await explore(test, { ...PATIENT, runs: 1 })).runs).toBe(1);
});

it("holds a slow delivery through a pause of the test", async () => {
  const test = async (t: TestCluster) => {
    const handled: string[] = [];
    for (const topic of ["users", "orders"]) {
      void (await t.client.subscribe({ topic, subscription: "s" })).run(() => void handled.push(topic));
    }
    await send(t, "users", "ada");
    await sleep(150);
    await send(t, "orders", "ada");
    await t.settle();
    expect(handled[0]).toBe("users");
  };
  const exclude = ["reconnection", "topic-move"] as const;
  expect((await failureOf(explore(test, { ...PATIENT, exclude }))).behaviours).toEqual(["slow-delivery"]);
});

describe("a test that ends before the application", () => {
  const ending = (check: () => void) => async (t: TestCluster) => {
    const [started, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    void (await t.client.subscribe(ORDERS)).run(async () => {
      started.resolve();
      await ended.promise;
      await sleep(1);
    });
    await send(t, "orders", "a");
    await started.promise;
    ended.resolve();
    check();
  };

  it("makes the search fail as inconclusive", async () => {
    const failure = await failureOf(
      explore(
        ending(() => undefined),
        { ...PATIENT, runs: 6 },
      ),
    );
    expect(failure).toMatchObject({ replay: undefined, events: [] });
    expect(failure.message).toMatch(/^The search is inconclusive: 4 of 4 disturbed runs.*\n.*Call await t.settle\(\)/);
  });

  it("is told to settle if it is red", async () => {
    const { message } = await failureOf(
      explore(
        ending(() => expect.fail("too early")),
        PATIENT,
      ),
    );
    expect(message).toContain("The application was still working when the test ended");
    expect(message).not.toContain("t.time.advance");
  });
});

describe("a launched application", () => {
  /** Has one connection, as embedded databases do. */
  class Database {
    rows: string[] = [];
    #turn: Promise<unknown> = Promise.resolve();

    transaction(work: (tx: { insert(row: string): Promise<void> }) => Promise<void>): Promise<void> {
      const done = this.#turn.then(async () => {
        const added: string[] = [];
        await work({ insert: async (row) => void added.push(row) });
        this.rows.push(...added);
      });
      this.#turn = done.catch(() => undefined);
      return done;
    }
  }

  const billing =
    (bill: (db: Database, order: string) => Promise<void>, swallows = false): ExploredTest =>
    async (t, { launch }) => {
      const database = new Database();
      await launch(async ({ durable }) => {
        const client = new Pulsar.Client({ serviceUrl: t.serviceUrl, log: () => undefined });
        const listener = (message: Pulsar.Message, consumer: Pulsar.Consumer) =>
          bill(durable(database, "db"), `${message.getData()}`).then(
            () => consumer.acknowledge(message),
            () => (swallows ? consumer.acknowledge(message) : consumer.negativeAcknowledge(message)),
          );
        await client.subscribe({ ...ORDERS, subscriptionType: "Shared", listener });
      });
      await send(t, "orders", "a");
      await t.settle();
      expect(database.rows).toEqual(["a", "a paid"]);
    };
  const atomically = (db: Database, order: string) =>
    db.transaction(async (tx) => {
      if (db.rows.includes(order)) return;
      await tx.insert(order);
      await tx.insert(`${order} paid`);
    });

  it("loses a compat client that has only the URL, and its open transaction, in a crash", async () => {
    const { occurred } = await explore(billing(atomically), {
      ...PATIENT,
      include: ["crash", "failed-call"],
      runs: 30,
    });
    expect(occurred.crash).toBeGreaterThanOrEqual(8);
    expect(occurred["failed-call"]).toBeGreaterThanOrEqual(6);
  });

  it("fails if it acknowledges after a failed call", async () => {
    const failure = await failureOf(explore(billing(atomically, true), { ...PATIENT, include: ["failed-call"] }));
    expect(failure.behaviours).toEqual(["failed-call"]);
    expect(failure.events[0]).toMatch(/^db\.transaction\(\).* failed /);
  });

  it("is told to acknowledge last only if it does not", async () => {
    const options = { ...PATIENT, include: ["crash"] } as const;
    const inTwoSteps = async (db: Database, order: string) => {
      if (db.rows.includes(order)) return;
      for (const row of [order, `${order} paid`]) await db.transaction((tx) => tx.insert(row));
    };
    const { message } = await failureOf(explore(billing(inTwoSteps), options));
    expect(message).toContain("Store what belongs together in one write");
    expect(message).not.toContain("Acknowledge last");
    const early = APPLICATIONS.find(({ name }) => name.startsWith("acknowledging before")) as Application;
    expect((await failureOf(explore(testOf(early, false), options))).message).toContain("Acknowledge last");
  });

  it("is told to roll back an open SQL transaction, and passes if it does", async () => {
    const counting =
      (rollsBack: boolean): ExploredTest =>
      async (t, { launch }) => {
        let depth = 0;
        const exec = async (sql: string) => (depth = sql === "BEGIN" ? depth + 1 : 0);
        await launch(async ({ durable, onExit }) => {
          if (rollsBack) onExit(() => exec("ROLLBACK"));
          expect(await durable(exec)("BEGIN")).toBe(1);
          await durable(exec)("COMMIT");
        });
        await t.settle();
      };
    const options = { ...PATIENT, include: ["crash"], runs: 8 } as const;
    expect((await failureOf(explore(counting(false), options))).message).toContain("had begun an SQL transaction");
    expect((await explore(counting(true), options)).occurred.crash).toBeGreaterThanOrEqual(4);
  });

  it("is cleaned up before it starts again, also after a failed start, and at the end", async () => {
    const logs = new Set<string>();
    const test: ExploredTest = async (t, { launch, onEnd }) => {
      const log: string[] = [];
      onEnd(() => logs.add(log.join()));
      await launch(async ({ durable, onExit }: Instance) => {
        log.push("start");
        onExit(() => sleep(1).then(() => log.push("exit")));
        await durable({ migrate: async () => undefined }).migrate();
      });
      await t.settle();
    };
    const { occurred } = await explore(test, { ...PATIENT, include: ["crash", "failed-call"], runs: 8 });
    expect(occurred["failed-call"]).toBeGreaterThanOrEqual(2);
    expect(logs).toContain("start,exit,start,exit");
    for (const log of logs) expect(`${log},`).toMatch(/^(start,exit,)+$/);
  });
});

describe("the end of a run", () => {
  it("calls all hooks after a failure, while the clients still work", async () => {
    const log: string[] = [];
    const test: ExploredTest = (t, { onEnd }) => {
      onEnd(() => send(t, "orders", "bye").then(() => log.push("first")));
      onEnd(() => Promise.reject(new Error(`${log.push("second")}`)));
      throw new Error("red");
    };
    expect((await failureOf(explore(test, PATIENT))).cause).toMatchObject({ message: "red" });
    expect(log).toEqual(["second", "first"]);
  });

  it.each<[unknown, string]>([
    [() => Promise.reject(new Error("cannot close")), "cannot close"],
    [() => new Promise(() => undefined), "onEnd or onExit did not end within 300 ms"],
    ["close", "onEnd needs a function"],
  ])("fails for a hook that is broken (%#)", async (hook, text) => {
    const exploring = explore((_, { onEnd }) => onEnd(hook as never), { timeoutMs: 300 });
    expect((await failureOf(exploring)).message).toContain(text);
  });

  it("rejects no call of the application, and ends its for await loops", async () => {
    const log: string[] = [];
    let late = (): unknown => undefined;
    const test = async (t: TestCluster) => {
      const client = new PulsarClient(t.clientOptions);
      const producer = await client.createProducer({ topic: "out" });
      late = () => producer.send("late").catch(() => log.push("send"));
      (await client.subscribe(ORDERS)).receive().catch(() => log.push("receive"));
      const consumer = await client.subscribe({ ...ORDERS, topic: "other" });
      void (async () => {
        for await (const message of consumer) log.push(message.text());
        log.push("ended");
      })();
    };
    await explore(test, { ...PATIENT, runs: 1 });
    late();
    await explore(() => undefined, PATIENT);
    expect(log).toEqual(["ended"]);
  });
});
