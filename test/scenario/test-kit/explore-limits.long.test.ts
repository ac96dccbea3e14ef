// The limits of a run. Pauses stand for I/O; no test waits for one by time.
import { setTimeout as sleep } from "node:timers/promises";
import { type Consumer, type Message, PulsarClient } from "@pulsewire/client";
import { type ExploredTest, explore, type TestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { runsAll } from "../../support/suite-options.ts";

const ORDERS = { topic: "orders", subscription: "s" } as const;
const PATIENT = { timeoutMs: 30_000 } as const;
const never = (): Promise<never> => new Promise(() => undefined);

/** Acknowledges first, so that only the loop itself shows the work. */
async function loop(consumer: Consumer, work: () => Promise<unknown>): Promise<void> {
  for (;;) {
    await consumer.acknowledge(await consumer.receive());
    await work();
  }
}

describe.concurrent("settle under explore", () => {
  it("waits for a loop, although a consumer of the test with the same subscription stays idle", async () => {
    const test = async (t: TestCluster) => {
      let isDone = false;
      const own = await t.client.subscribe({ ...ORDERS, topic: "observed" });
      await t.client.send("observed", "a");
      await own.acknowledge(await own.receive());
      void loop(await t.client.subscribe(ORDERS), () => sleep(300).then(() => (isDone = true)));
      await t.client.send("orders", "a");
      await t.settle();
      expect(isDone).toBe(true);
    };
    expect((await explore(test, { runs: 2 })).runs).toBe(2);
  });

  it("gives a loop more time with a higher timeoutMs", async () => {
    const test = async (t: TestCluster) => {
      let isDone = false;
      void loop(await t.client.subscribe(ORDERS), () => sleep(1800).then(() => (isDone = true)));
      await t.client.send("orders", "a");
      await t.settle();
      expect(isDone).toBe(true);
    };
    expect((await explore(test, { ...PATIENT, runs: 1 })).runs).toBe(1);
  });

  it("names a loop that it has stopped waiting for", async () => {
    const test = async (t: TestCluster) => {
      void loop(await t.client.subscribe(ORDERS), never);
      await t.client.send("orders", "a");
      await t.settle();
      expect.fail("nothing stored");
    };
    await expect(explore(test)).rejects.toThrow(/stopped waiting for "s" on orders .* raise timeoutMs/);
  });

  it("waits for a paused consumer that has messages left", async () => {
    const test = async (t: TestCluster) => {
      const handled = new Set<string>();
      const consumer = await t.client.subscribe(ORDERS);
      void consumer.run((message) => {
        handled.add(message.text());
        consumer.pause({ handlers: true });
        setTimeout(() => consumer.resume(), 100);
      });
      await Promise.all(["a", "b", "c"].map((order) => t.client.send("orders", order)));
      await t.settle();
      expect(handled.size).toBe(3);
    };
    expect((await explore(test, { ...PATIENT, runs: 1 })).runs).toBe(1);
  });

  it.runIf(runsAll)("lets a handler take more than 10 seconds with a higher timeoutMs", async () => {
    const test = async (t: TestCluster) => {
      void (await t.client.subscribe(ORDERS)).run(() => sleep(10_500));
      await t.client.send("orders", "a");
      await t.settle();
    };
    expect((await explore(test, { ...PATIENT, runs: 1 })).runs).toBe(1);
  });
});

it("finds the pitfall of an application that never acknowledges, in the test and in the summary", async () => {
  const found = [{ code: "never-acknowledged" }];
  const test = async (t: TestCluster) => {
    await t.client.subscribe({ ...ORDERS, messageListener: () => undefined });
    for (const order of ["a", "b"]) await t.client.send("orders", order);
    expect(await t.pitfalls()).toMatchObject(found);
  };
  expect((await explore(test, { runs: 1, timeoutMs: 1500 })).pitfalls).toMatchObject(found);
});

it("gives each of two processes that start together the client that it creates with the URL", async () => {
  const test: ExploredTest = async (t, { launch }) => {
    const start = () =>
      launch(async ({ clientOptions }) => {
        await sleep(1);
        const client = new PulsarClient({ serviceUrl: t.serviceUrl });
        return Reflect.get(client, "runtime") === clientOptions.runtime;
      });
    expect(await Promise.all([start(), start()])).toEqual([{ current: true }, { current: true }]);
  };
  expect((await explore(test, { ...PATIENT, runs: 2 })).runs).toBe(2);
});

it("calls the other hooks after those that hang, before the run ends", async () => {
  const log: string[] = [];
  const test: ExploredTest = (_, { launch, onEnd }) => {
    onEnd(() => log.push("end"));
    void launch(({ onExit }) => {
      onExit(() => log.push("exit"));
      onExit(never);
    });
    onEnd(never);
  };
  await expect(explore(test, { timeoutMs: 200 })).rejects.toThrow("did not end within 200 ms");
  expect(log).toEqual(["exit", "end"]);
});

describe("a message that comes again", () => {
  const textOf = (exploring: Promise<unknown>): Promise<string> => exploring.then(String, String);
  const exclude = ["slow-delivery", "slow-send", "slow-receipt", "batch-split", "topic-move", "reconnection"] as const;

  it("makes a run inconclusive if it is retried for ever", async () => {
    const test = async (t: TestCluster) => {
      const rows = new Set<string>();
      const insert = (row: string) => (rows.has(row) ? expect.fail("duplicate") : void rows.add(row));
      const consumer = await t.client.subscribe({ ...ORDERS, type: "Shared" });
      void consumer.run((message) => insert(message.text()), { onError: () => undefined });
      await t.client.send("orders", "a");
      await t.settle();
    };
    const text = await textOf(explore(test, { ...PATIENT, exclude, runs: 4 }));
    expect(text).toMatch(/In \d runs, "s" on orders was still retrying a message/);
  });

  it("is not blamed on an application that holds it for longer than timeoutMs", async () => {
    const test: ExploredTest = async (t, { onEnd }) => {
      let calls = 0;
      const messageListener = (message: Message, consumer: Consumer) => {
        const timer = setTimeout(() => void consumer.acknowledge(message), calls++ === 0 ? 0 : 1500);
        onEnd(() => clearTimeout(timer));
      };
      await t.client.subscribe({ ...ORDERS, messageListener });
      await t.client.send("orders", "a");
      await t.settle();
    };
    expect(await textOf(explore(test, { timeoutMs: 1000, exclude, runs: 4 }))).toMatch(/^No failure in 4 runs/);
  });
});

it("causes no unhandled rejection in a crash if a library ignores the promise of a callback", async () => {
  const test: ExploredTest = async (t, { launch }) => {
    const bank = {
      connect: (callback: () => unknown) => void callback(),
      withdraw: (given: unknown) => given === never,
    };
    await launch(({ durable }) => {
      // The name only looks like that of a scope, such as withLock.
      expect(durable(bank).withdraw(never)).toBeTruthy();
      durable(bank).connect(never);
    });
    await t.settle();
  };
  expect((await explore(test, { ...PATIENT, include: ["crash"], runs: 4 })).occurred.crash).toBeGreaterThan(0);
});
