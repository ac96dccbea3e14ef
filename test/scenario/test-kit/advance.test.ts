import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { startService } from "../service-fixture.ts";

const JOBS = {
  topic: "jobs",
  subscription: "w",
  type: "Shared",
  negativeAckRedeliveryDelayMs: 1000,
  deadLetterPolicy: { maxRedeliverCount: 2 },
} as const;

/** With this option, a test hangs if the clock waits for a call that needs it. */
const ENDLESS = { timeoutMs: Number.POSITIVE_INFINITY };

const hang = () => new Promise(() => undefined);
const start = () => startService({}, { network: "memory" });
const sleepOn = ({ clock }, ms) => new Promise((resolve) => clock.setTimer(ms, () => resolve(undefined)));

/** Each way calls `work` for every message, and lets the message fail if `work` rejects. */
const WAYS = {
  run: async (client, work) => void (await client.subscribe(JOBS)).run(work, { handlerTimeoutMs: 600_000 }),
  runBatches: async (client, work) => void (await client.subscribe(JOBS)).runBatches(work),
  listener: (client, work) =>
    client.subscribe({
      ...JOBS,
      messageListener: (message, consumer) =>
        work().then(
          () => consumer.acknowledge(message),
          () => consumer.negativeAcknowledge(message),
        ),
    }),
  async loop(client, work) {
    const consumer = await client.subscribe(JOBS);
    void (async () => {
      for await (const message of consumer) {
        await work().then(
          () => consumer.acknowledge(message),
          () => consumer.negativeAcknowledge(message),
        );
      }
    })();
  },
};

describe.each(Object.keys(WAYS))("with a %s, time.advance", (way) => {
  it("waits for real work before each retry, also after a send and a wait for the clock", async () => {
    const { t, client } = await start();
    let calls = 0;
    await WAYS[way](client, async () => {
      await sleepOn(t.runtime, 5000);
      await client.send("progress", `${calls++}`);
      await sleep(15);
      throw new Error("out of stock");
    });
    await client.send("jobs", "x");
    await t.time.advance(60_000, ENDLESS);
    expect([calls, (await t.messages("jobs-w-DLQ")).length]).toEqual([3, 1]);
  });

  it("passes a call that hangs, and never waits for it again", async () => {
    const { t, client } = await start();
    const work = vi.fn(hang);
    await WAYS[way](client, work);
    await client.send("jobs", "x");
    await t.time.advance(2000, { timeoutMs: 5 });
    await t.time.advance(2000, ENDLESS);
    expect(work).toHaveBeenCalledOnce();
  });
});

describe("time.advance", () => {
  it("stops the clock while a handler works", async () => {
    const { t, client } = await start();
    const times = [];
    await WAYS.run(client, async () => {
      times.push(t.time.now());
      await sleep(20);
      times.push(t.time.now());
      await sleep(20);
      times.push(t.time.now());
    });
    await client.send("jobs", "x", { deliverAfterMs: 5000 });
    await t.time.advance(3_600_000, ENDLESS);
    expect(times).toHaveLength(3);
    expect(times[2]).toBe(times[1]);
  });

  it("with a timeoutMs of 0 waits for no call, and leaves it to the next move", async () => {
    const { t, client } = await start();
    const gate = Promise.withResolvers();
    let ended = 0;
    await WAYS.run(client, () => gate.promise.then(() => sleep(20)).then(() => void ended++));
    await client.send("jobs", "x");
    await t.time.advance(1000, { timeoutMs: 0 });
    gate.resolve(undefined);
    await t.time.advance(1000, ENDLESS);
    expect(ended).toBe(1);
  });

  it("waits for a working call beside one that waits for the clock, and beside a timer of the test", async () => {
    const { t, client } = await start();
    const gate = Promise.withResolvers();
    const events = [];
    const work = async (message) => {
      await (message.text() === "timer" ? sleepOn(client.runtime, 5000) : gate.promise.then(() => sleep(30)));
      events.push(message.text());
    };
    void (await client.subscribe(JOBS)).run(work, { concurrency: 2 });
    await Promise.all([client.send("jobs", "real"), client.send("jobs", "timer")]);
    await t.time.advance(0, { timeoutMs: 0 });
    t.runtime.clock.setTimer(3000, () => events.push("test"));
    gate.resolve(undefined);
    await t.time.advance(10_000, ENDLESS);
    expect(events).toEqual(["real", "test", "timer"]);
  });

  it("does not wait for a part of a failed batch that waits for the clock", async () => {
    const { t, client } = await start();
    const sizes = [];
    await WAYS.runBatches(client, async ({ length }) => {
      await sleepOn(t.runtime, 5000);
      if (sizes.push(length) === 1) throw new Error("too many");
    });
    await Promise.all([client.send("jobs", "a"), client.send("jobs", "b")]);
    await t.time.advance(60_000, ENDLESS);
    expect(sizes).toEqual([2, 1, 1]);
  });

  it("does not wait for a handler that moves the clock itself", async () => {
    const { t, client } = await start();
    const moved = Promise.withResolvers();
    await WAYS.run(client, () => t.time.advance(1000, ENDLESS).then(moved.resolve));
    await client.send("jobs", "x", { deliverAfterMs: 5000 });
    const startMs = t.time.now();
    await t.time.advance(10_000, ENDLESS);
    await moved.promise;
    expect(t.time.now() - startMs).toBeGreaterThanOrEqual(11_000);
  });

  it.each([
    [50, ENDLESS],
    [5000, { timeoutMs: 5 }],
  ])("lets a handler's send end that the broker delays by %d ms", async (delayMs, options) => {
    const { t, client } = await start();
    let sent = 0;
    await WAYS.run(client, () => client.send("results", "y").then(() => void sent++));
    await client.send("jobs", "x", { deliverAfterMs: 5000 });
    t.cluster.faults.commands.delay("SEND", delayMs);
    await t.time.advance(20_000, options);
    expect(sent).toBe(1);
  });

  it("waits under fake timers, and leaves a paused clock paused", async () => {
    const { t, client } = await start();
    let ended = 0;
    await WAYS.run(client, () => sleep(20).then(() => void ended++));
    await client.send("jobs", "x", { deliverAfterMs: 5000 });
    t.time.pause(true);
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    await t.time.advance(10_000, ENDLESS);
    expect([ended, t.time.isPaused]).toEqual([1, true]);
    t.time.pause(false);
  });

  it("rarely asks the broker while a failed message waits for hours", async () => {
    const { t, client } = await start();
    t.runtime.clock.stopsMax = 40;
    const delayMs = 4 * 3_600_000;
    const work = vi.fn().mockRejectedValueOnce(new Error("later"));
    void (await client.subscribe({ topic: "jobs", subscription: "w", negativeAckRedeliveryDelayMs: delayMs })).run(
      work,
    );
    await client.send("jobs", "x");
    await t.settle();
    const requests = t.cluster.faults.commands.delay("GET_LAST_MESSAGE_ID", 0);
    await t.time.advance(delayMs);
    expect(work).toHaveBeenCalledTimes(2);
    expect(requests.hits).toBeLessThan(100);
  });

  it.each([
    [{ timeoutMs: -1 }, "timeoutMs must be a number of at least 0, not -1"],
    [{ timeoutMs: Number.NaN }, "timeoutMs must be a number of at least 0, not NaN"],
    [{ timeoutMs: null }, "timeoutMs must be a number of at least 0, not null"],
    [{ timeoutMs: "soon" }, "timeoutMs must be a number of at least 0, not soon"],
    [{ timeoutMS: 0 }, "did you mean timeoutMs?"],
    [0, "advance expects an object with the options timeoutMs, not 0"],
  ])("rejects the options %j", async (options, text) => {
    const { t } = await start();
    await expect(t.time.advance(1000, options)).rejects.toThrow(text);
  });
});

it("limits all waits of one move together, and begins again with the next move", async () => {
  const { t, client } = await start();
  const consumer = await client.subscribe({ ...JOBS, deadLetterPolicy: undefined });
  let calls = 0;
  void consumer.run(async () => {
    calls++;
    await sleep(20);
    throw new Error("no");
  });
  await client.send("jobs", "a");
  // Each call ends well within the limit, and together they would take 100 seconds.
  await t.time.advance(5_000_000, { timeoutMs: 100 });
  expect(calls).toBeLessThan(2500);
  const before = calls;
  await t.time.advance(3500, ENDLESS);
  expect(calls - before).toBeGreaterThanOrEqual(3);
});
