// What a search must have tried before it passes.

import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { explore, startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { failureOf } from "../explore/failure.ts";

const ORDERS = { topic: "orders", subscription: "s", type: "Shared" } as const;
const PATIENT = { timeoutMs: 30_000 } as const;

function spyOnWarnings() {
  const warn = vi.spyOn(console, "warn");
  onTestFinished(() => warn.mockRestore());
  return warn;
}

async function order(t) {
  await t.client.send("orders", "a");
  await t.settle();
}

it("fails if the application runs on another cluster", async () => {
  await using other = await startTestCluster();
  const failure = await failureOf(explore(() => order(other), PATIENT));
  expect(failure).toMatchObject({ events: [], message: expect.stringMatching(/disturbed nothing.*t\.serviceUrl/) });
});

it("warns if the options spare every message", async () => {
  const warn = spyOnWarnings();
  await explore(order, { ...PATIENT, ignore: ["orders"] });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("disturbed nothing"));
});

it.each(["crash", "failed-call"] as const)("fails if an included %s can never happen", async (name) => {
  const { message } = await failureOf(explore(order, { ...PATIENT, include: [name], runs: 4 }));
  expect(message).toContain(`asks for ${name}, which could never happen. Start the application with launch`);
});

/** A test of an application that must pass each order on. */
const forwarding =
  (forward) =>
  async (t, { launch }) => {
    await t.admin.subscriptions.create("out", "kept");
    await launch(async ({ client }) => void (await client.subscribe(ORDERS)).run(() => forward(client, t)));
    await order(t);
    expect(await t.messages("out")).not.toEqual([]);
  };

describe("a send that times out", () => {
  const options = { ...PATIENT, include: ["timeout"], runs: 25 } as const;

  it("is lost if the application ignores the error", async () => {
    const test = forwarding((client) => client.send("out", "b").catch(() => undefined));
    const { events } = await failureOf(explore(test, options));
    expect(events).toEqual(['"b" on out was not stored, and its send timed out.']);
  });

  it("arrives if the handler fails", async () => {
    const test = forwarding((client) => client.send("out", "b"));
    const { occurred, inconclusive } = await explore(test, options);
    expect(occurred.timeout).toBeGreaterThanOrEqual(2);
    // These are the two timeouts of the test's own send.
    expect(inconclusive).toBeGreaterThanOrEqual(2);
  });
});

describe("a client that is created later with the URL", () => {
  it("crashes with the application whose handler has created it", async () => {
    const test = forwarding((_, { serviceUrl }) => void new PulsarClient({ serviceUrl }).send("out", "b"));
    expect((await failureOf(explore(test, { ...PATIENT, include: ["crash"] }))).behaviours).toEqual(["crash"]);
  });

  it("belongs to the receiver of a message, and not to its sender", async () => {
    const test = async (t, { launch }) => {
      const found = {};
      const listen = (client, topic, next) =>
        client.subscribe({
          ...ORDERS,
          topic,
          messageListener: async (message, consumer) => {
            found[topic] = new PulsarClient({ serviceUrl: t.serviceUrl }).runtime.clock === client.runtime.clock;
            await client.send(next, "x");
            await consumer.acknowledge(message);
          },
        });
      await launch(({ client }) => listen(client, "orders", "second"));
      await launch(({ client }) => listen(client, "second", "test"));
      await listen(t.client, "test", "end");
      await order(t);
      expect(found).toEqual({ orders: true, second: true, test: true });
    };
    expect((await explore(test, { ...PATIENT, runs: 6 })).runs).toBe(6);
  });
});

it.each([true, false])("judges a test that settles and then asks for the result (right: %s)", async (isRight) => {
  const test = async (t) => {
    let count = 0;
    void (await t.client.subscribe(ORDERS)).run(() => {
      count = isRight ? 1 : count + 1;
    });
    void (await t.client.subscribe({ ...ORDERS, topic: "requests" })).run(() => t.client.send("replies", `${count}`));
    await order(t);
    const replies = await t.client.subscribe({ ...ORDERS, topic: "replies" });
    const reply = new Promise((resolve) => void replies.run((message) => resolve(message.text())));
    await t.client.send("requests", "count");
    expect(await reply).toBe("1");
  };
  const text = await explore(test, { ...PATIENT, runs: 30 }).then(String, String);
  expect(text).toMatch(isRight ? /^No failure.*came after the last t\.settle/s : /"a" on orders was/);
});

it("ends a run whose virtual timers spin, and names its traffic", async () => {
  const test = (t) => {
    const { clock } = t.clientOptions.runtime;
    const spin = () => clock.setTimer(0, spin);
    spin();
    return (async () => {
      for (;;) await t.client.send("orders", "a");
    })();
  };
  expect((await failureOf(explore(test, { timeoutMs: 500 }))).message).toMatch(
    /did not end within 10000 ms.* \d+ virtual timers expired, and orders had \d+ sends/,
  );
});

it.each(["its backoff", "its retry"])("does not accuse an application if the test gives up during %s", async (when) => {
  const test = async (t, { launch }) => {
    const stored = new Set();
    let hasFailed = false;
    const { promise: waited, resolve: giveUp } = Promise.withResolvers<void>();
    await launch(async ({ client, durable }) => {
      const table = durable({ put: async (key) => void stored.add(key) }, "table");
      void (await client.subscribe(ORDERS)).run(async (message) => {
        if (hasFailed) {
          giveUp();
          if (when === "its retry") await sleep(20);
        } else if (when === "its backoff") t.runtime.clock.setTimer(30_000, giveUp);
        hasFailed = true;
        await table.put(message.text());
        giveUp();
      });
    });
    await t.client.send("orders", "a");
    await waited;
    expect(stored.size).toBe(1);
    await t.settle();
  };
  const { inconclusive } = await explore(test, { ...PATIENT, include: ["failed-call"], runs: 15 });
  expect(inconclusive).toBeGreaterThan(0);
});

it("warns of a misspelt name in ignore", async () => {
  const warn = spyOnWarnings();
  await explore(order, { ...PATIENT, ignore: ["ordres"], runs: 3 });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('"ordres"'));
});

it("warns of a handler that retries from its own copy for ever", async () => {
  const warn = spyOnWarnings();
  const test = async (t) => {
    let calls = 0;
    const insert = () => expect(++calls).toBe(1);
    void (await t.client.subscribe({ ...ORDERS, type: "Key_Shared" })).run(insert, { onError: () => undefined });
    for (const subscription of ["mail", "audit"])
      void (await t.client.subscribe({ ...ORDERS, subscription })).run(() => undefined);
    await order(t);
  };
  await explore(test, { ...PATIENT, exclude: ["reconnection", "topic-move", "lost-receipt"], runs: 9 });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("still retrying"));
});

it("reports the error of a handler", async () => {
  const test = forwarding(() => Promise.reject(new Error("no such table")));
  expect((await failureOf(explore(test, PATIENT))).message).toContain('The last error of "s": no such table');
});

it("begins no run after its signal", async () => {
  const stop = new AbortController();
  const test = vi.fn((t) => order(t).then(() => stop.abort(new Error("timed out"))));
  await expect(explore(test, { ...PATIENT, signal: stop.signal })).rejects.toThrow("timed out");
  expect(test).toHaveBeenCalledOnce();
});

it("blames a loop that a failed call ends", async () => {
  const test = async (t, { launch }) => {
    const died = Promise.withResolvers<never>();
    died.promise.catch(() => undefined);
    await launch(async ({ client, durable }) => {
      const consumer = await client.subscribe(ORDERS);
      (async () => {
        for await (const message of consumer) {
          await consumer.acknowledge(message);
          await durable({ put: async () => undefined }).put();
        }
      })().catch(died.reject);
    });
    await t.client.send("orders", "a");
    await Promise.race([died.promise, t.settle()]);
  };
  const { behaviours } = await failureOf(explore(test, { ...PATIENT, include: ["failed-call"] }));
  expect(behaviours).toEqual(["failed-call"]);
});

it("lets a shutdown hook end, without saving anything", async () => {
  const save = vi.fn(async () => ({ rows: [] }));
  const test = async (t, { launch }) => {
    await launch(async ({ client, durable, onExit }) => {
      const db = durable({ save, put: async () => undefined });
      const producer = await client.createProducer({ topic: "out" });
      onExit(async () => {
        await sleep(1);
        const { rows } = await db.save();
        await db.save(...rows).then(() => producer.send("bye"));
        await producer.flush();
      });
      void (await client.subscribe(ORDERS)).run(() => db.put());
    });
    await order(t);
    expect(await t.messages("out")).toEqual([]);
  };
  const { occurred } = await explore(test, { ...PATIENT, include: ["crash"], runs: 15 });
  expect(occurred.crash).toBeGreaterThan(0);
  expect(save).not.toHaveBeenCalled();
});

it.each([
  ["a result", (db) => db.define()],
  ["a part", (db) => db.models.Row],
])("crashes between the calls of a class that is %s of a database", async (_, modelOf) => {
  const test = async (t, { launch }) => {
    const rows = [];
    class Row {
      id = 0;
      static async create(name, { include }) {
        expect(include[0].model).toBe(Row);
        rows.push(name);
      }
    }
    await launch(async ({ client, durable }) => {
      const model = modelOf(durable({ define: () => Row, models: { Row } }));
      void (await client.subscribe(ORDERS)).run(async () => {
        if (rows.length === 0)
          for (const name of ["seen", "billed"]) await model.create(name, { include: [{ model }] });
      });
    });
    await order(t);
    expect(rows).toEqual(["seen", "billed"]);
  };
  expect((await failureOf(explore(test, { ...PATIENT, include: ["crash"] }))).behaviours).toEqual(["crash"]);
});

describe("a move with pulsarVersion", () => {
  const options = { ...PATIENT, cluster: { pulsarVersion: "4.2" }, runs: 20 } as const;
  async function consume(t) {
    void (await t.client.subscribe(ORDERS)).run(() => undefined);
    await order(t);
    await t.time.advance(130_000);
  }

  it("deletes what a late subscription expects", async () => {
    const test = async (t) => {
      await consume(t);
      const handle = vi.fn();
      void (await t.client.subscribe({ ...ORDERS, subscription: "late", initialPosition: "Earliest" })).run(handle);
      await t.settle();
      expect(handle).toHaveBeenCalled();
    };
    expect((await failureOf(explore(test, options))).behaviours).toEqual(["topic-move"]);
  });

  it("keeps what the test reads", async () => {
    const test = async (t) => {
      await consume(t);
      expect(await t.messages("orders")).not.toEqual([]);
    };
    expect((await explore(test, options)).occurred["topic-move"]).toBeGreaterThan(0);
  });
});
