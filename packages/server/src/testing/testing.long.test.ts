import { describe, expect, it } from "vitest";
import { MovableClock } from "../control/movable-clock.ts";
import { Stillness } from "../control/stillness.ts";
import { simulate, startTestCluster, useTestCluster } from "./index.ts";
import { platformRuntime } from "./platform.ts";
import { test } from "./vitest.ts";

describe("a cluster for a test", () => {
  it("has a client, an admin client and its own topics", async () => {
    await using t = await startTestCluster();
    const topic = t.topic("orders");
    expect(topic).not.toBe(t.topic("orders"));
    const consumer = await t.client.subscribe({ topic, subscription: "s" });
    const producer = await t.createClient().createProducer({ topic });
    await producer.send("hello");
    expect((await consumer.receive({ timeoutMs: 5000 })).text()).toBe("hello");
    expect((await t.admin.topics.stats(topic)).msgInCounter).toBe(1);
    await expect(t.time.advance(5)).rejects.toThrow(/clock: "virtual"/);
  });

  it("opens no port if its network is in memory", async () => {
    const t = await startTestCluster({ network: "memory" });
    const producer = await t.client.createProducer({ topic: t.topic() });
    await producer.send("hello");
    const outside = platformRuntime().network.fetch(new Request(`${t.adminUrl}/admin/v2/clusters`));
    await expect(outside).rejects.toMatchObject({ code: "ConnectFailed" });
    expect(await t.admin.clusters.list()).toEqual(["standalone"]);
    await t.close();
    await t.close();
  });

  // A client would wait 30 s for its handlers, which is longer than this test may take.
  it.each(["ports", "memory"] as const)(
    "aborts running handlers when it closes (%s)",
    { timeout: 15_000 },
    async (network) => {
      const t = await startTestCluster({ network });
      const topic = t.topic();
      const reasons: unknown[] = [];
      const started = new Promise<void>((resolve) => {
        const handler = (_: unknown, { signal }: { signal: AbortSignal }): Promise<never> => {
          signal.addEventListener("abort", () => reasons.push(signal.reason));
          resolve();
          return new Promise(() => undefined);
        };
        void t.client.subscribe({ topic, subscription: "s" }).then((consumer) => consumer.run(handler));
      });
      const listening = t
        .createClient()
        .subscribe({ topic, subscription: "l", messageListener: () => new Promise(() => undefined) });
      await listening;
      await (await t.client.createProducer({ topic })).send("a");
      await started;
      await t.close();
      expect(reasons).toMatchObject([{ code: "AlreadyClosed" }]);
    },
  );

  it("creates no clients after it has been closed", async () => {
    const t = await startTestCluster({ network: "memory" });
    await t.close();
    expect(() => t.createClient()).toThrow(/^AlreadyClosed: createClient needs a test cluster that is still open/);
    expect(() => t.client).toThrow(/^AlreadyClosed/);
    expect(() => t.admin).toThrow(/^AlreadyClosed/);
  });

  it("rejects unknown options", async () => {
    await expect(startTestCluster({ clock: "fast" as "real" })).rejects.toThrow(/clock must be real or virtual/);
    await expect(startTestCluster({ network: "none" as "memory" })).rejects.toThrow(/network must be ports or memory/);
    const misspelt = startTestCluster({ clocks: "virtual" } as object);
    await expect(misspelt).rejects.toThrow(/startTestCluster has no option "clocks"; did you mean clock\?/);
    await expect(simulate(1, async () => 0, { fault: {} } as object)).rejects.toThrow(
      /no option "fault"; did you mean faults/,
    );
    const misspeltDevice = { faults: { netwrok: {} } } as object;
    await expect(simulate(1, async () => 0, misspeltDevice)).rejects.toThrow(/faults has no option "netwrok"/);
    const onDisk = { cluster: { dataDir: "./data" } } as object;
    await expect(simulate(1, async () => 0, onDisk)).rejects.toThrow(/simulate: cluster has no option "dataDir"; /);
    await expect(simulate(1, async () => 0, { limitMs: Number.NaN })).rejects.toThrow(/^limitMs must be a number/);
    await expect(simulate(1, undefined as never)).rejects.toThrow(/^the test must be a function/);
  });
});

function movableClock(): MovableClock {
  const { clock } = platformRuntime();
  const stillness = new Stillness(clock, undefined);
  return new MovableClock(clock, (limitMs) => stillness.reached(limitMs));
}

describe("virtual time", () => {
  it("delivers a message with an hour's delay at once when time advances", async () => {
    await using t = await startTestCluster({ clock: "virtual", network: "memory" });
    const topic = t.topic();
    const consumer = await t.client.subscribe({ topic, subscription: "s", type: "Shared" });
    const producer = await t.client.createProducer({ topic });
    await producer.send({ data: "later", deliverAfterMs: 3_600_000 });
    await t.time.advance(3_590_000);
    expect(consumer.queuedMessages).toBe(0);
    await t.time.advance(20_000);
    expect((await consumer.receive({ timeoutMs: 5000 })).text()).toBe("later");
  });

  it("triggers redeliveries, even if the cluster uses real ports", async () => {
    await using t = await startTestCluster({ clock: "virtual" });
    const topic = t.topic();
    const consumer = await t.client.subscribe({ topic, subscription: "s", type: "Shared" });
    const producer = await t.client.createProducer({ topic });
    await producer.send("again");
    consumer.negativeAcknowledge(await consumer.receive());
    const again = consumer.receive();
    await t.time.advance(60_000);
    expect((await again).redeliveryCount).toBe(1);
  });

  it("expires messages by the time to live of their namespace", async () => {
    await using t = await startTestCluster({ clock: "virtual", network: "memory" });
    const topic = t.topic();
    await t.admin.namespaces.setPolicy("public/default", "messageTTL", 60);
    await t.admin.topics.create(topic);
    await t.admin.subscriptions.create(topic, "s", "earliest");
    const producer = await t.client.createProducer({ topic });
    await producer.send("old");
    const backlog = async (): Promise<number | undefined> =>
      (await t.admin.topics.stats(topic)).subscriptions.s?.msgBacklog;
    expect(await backlog()).toBe(1);
    await t.time.advance(15 * 60_000);
    expect(await backlog()).toBe(0);
  });

  it("finishes the work of each timer before it runs the next one", async () => {
    const movable = movableClock();
    const seen: string[] = [];
    movable.setTimer(2000, () => seen.push("2 s"));
    movable.setTimer(1000, () => {
      seen.push("1 s");
      movable.setTimer(500, () => seen.push("1.5 s"));
    });
    const ticker = movable.setTicker(900, () => seen.push("tick"));
    movable.setTimer(100, () => seen.push("never")).cancel();
    const startMs = movable.now();
    await movable.advance(2000);
    expect(seen).toEqual(["tick", "1 s", "1.5 s", "tick", "2 s"]);
    expect(movable.now() - startMs).toBeGreaterThanOrEqual(1999);
    ticker.cancel();
    expect(movable.pendingTimers).toBe(0);
    await expect(movable.advance(Number.NaN)).rejects.toThrow(/ms must be a number/);
    movable.setTimer(10, () => {
      throw new Error("an error in a timer");
    });
    await expect(movable.advance(20)).rejects.toThrow("an error in a timer");
    await movable.advance(20);
  });

  it("can skip a month while a client stays connected and its message expires", async () => {
    await using t = await startTestCluster({ clock: "virtual", network: "memory" });
    await t.admin.namespaces.setPolicy("public/default", "messageTTL", 86_400);
    const topic = t.topic();
    const consumer = await t.client.subscribe({ topic, subscription: "s", startPaused: true, receiverQueueSize: 0 });
    await (await t.client.createProducer({ topic, batchingEnabled: false })).send("old");
    await t.time.advance(30 * 86_400_000);
    expect(consumer.isConnected).toBe(true);
    expect((await t.admin.topics.stats(topic)).subscriptions.s?.msgBacklog).toBe(0);
  });
});

describe("a simulated test", () => {
  const run = (seed: number) =>
    simulate(
      seed,
      async ({ client, simulation, sleep }) => {
        const consumer = await client("reader").subscribe({ topic: "t", subscription: "s" });
        const producer = await client("writer").createProducer({ topic: "t" });
        const sends = Array.from({ length: 50 }, (_, i) => producer.send(`m${i}`));
        await sleep(5);
        simulation.network.cut("writer");
        await Promise.all(sends);
        const texts: string[] = [];
        while (texts.length < 50) texts.push((await consumer.receive()).text());
        return texts;
      },
      { faults: { network: { delayMsMin: 1, delayMsMax: 20 } } },
    );

  it("has the same result for the same seed, and a different one for another seed", async () => {
    const [first, again, other] = [await run(1), await run(1), await run(2)];
    expect(first.result).toEqual(Array.from({ length: 50 }, (_, i) => `m${i}`));
    expect(again).toEqual(first);
    expect(other.hash).not.toBe(first.hash);
  });

  it("can wait an hour of virtual time in an instant", async () => {
    const { simulatedMs } = await simulate(3, ({ sleep }) => sleep(3_600_000), { limitMs: 4_000_000 });
    expect(simulatedMs).toBeGreaterThanOrEqual(3_600_000);
  });

  it("reports the seed when it fails", async () => {
    const failing = simulate(77, async () => {
      throw new Error("wrong sum");
    });
    await expect(failing).rejects.toThrow(/wrong sum[\s\S]*Seed 77/);
    await expect(simulate(Number.NaN, async () => undefined)).rejects.toThrow(/the seed must be an integer/);
  });

  it("fails if it waits for something that never happens", async () => {
    await expect(simulate(5, () => new Promise(() => undefined), { limitMs: 1000 })).rejects.toThrow(/seed 5|5/);
  });
});

describe("hooks of a test framework", () => {
  it("start a cluster before the tests and close it after them", async () => {
    let before = async (): Promise<void> => undefined;
    let after = before;
    const cluster = useTestCluster(
      {
        before: (work) => {
          before = work;
        },
        after: (work) => {
          after = work;
        },
      },
      { network: "memory" },
    );
    expect(() => cluster()).toThrow(/Call this function inside a test/);
    await before();
    await (await cluster().client.createProducer({ topic: cluster().topic() })).send("x");
    await after();
    expect(() => cluster()).toThrow(/Call this function inside a test/);
    expect(() => useTestCluster({})).toThrow(/needs \{ before, after \}/);
  });
});

test("the vitest fixture gives a cluster to each test that asks for one", async ({ pulsar }) => {
  const producer = await pulsar.client.createProducer({ topic: pulsar.topic() });
  expect((await producer.send("hello")).entryId).toBe(0);
});

const onVirtualTime = test.extend({ pulsarOptions: { clock: "virtual", network: "memory" } });

onVirtualTime("the options of the vitest fixture can be changed", async ({ pulsar }) => {
  const startMs = pulsar.time.now();
  await pulsar.time.advance(86_400_000);
  // Allow a difference of 1 ms, because the clock returns whole milliseconds.
  expect(pulsar.time.now() - startMs).toBeGreaterThanOrEqual(86_399_999);
});
