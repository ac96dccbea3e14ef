import { describe, expect, it } from "vitest";
import { isSettled, outcome } from "../../testing/fixture.ts";
import { numbers, start } from "../../testing/producer-fixture.ts";
import { BurstWatch } from "./burst-watch.ts";

const OPTIONS = { batchingEnabled: false, maxPendingMessages: 2, queueFullGraceMs: 1000 };
const FULL = "ProducerQueueIsFull";

describe("with queueFullGraceMs", () => {
  it("a burst passes in order", async () => {
    const { broker, producer } = await start(OPTIONS);
    await Promise.all(numbers(50).map((text) => producer.send(text)));
    expect(broker.sent.flatMap(({ texts }) => texts)).toEqual(numbers(50));
  });

  it("sends without room reject once the broker is silent, and wait again after it answers", async () => {
    const { broker, producer, clock } = await start({ ...OPTIONS, sendTimeoutMs: 5000 });
    broker.autoReceipts = false;
    const sends = numbers(3).map((text) => outcome(producer.send(text)));
    await clock.advance(900);
    expect(await isSettled(Promise.race(sends))).toBe(false);
    await clock.advance(100);
    expect([await sends[2], await outcome(producer.send("late"))]).toEqual([FULL, FULL]);
    await clock.advance(4000);
    expect(await Promise.all(sends)).toEqual(["Timeout", "Timeout", FULL]);
    broker.autoReceipts = true;
    expect(await Promise.all(numbers(5).map((text) => outcome(producer.send(text))))).toEqual(
      Array(5).fill("resolved"),
    );
  });

  it.each([
    ["a burst", 500, "resolved"],
    ["an outage", 1000, FULL],
  ])("a send without room gets the same grace after %s", async (_, silentMs, result) => {
    const { broker, producer, clock } = await start(OPTIONS);
    broker.autoReceipts = false;
    const earlier = numbers(3).map((text) => outcome(producer.send(text)));
    await clock.advance(silentMs);
    broker.autoReceipts = true;
    for (const id of [0, 1]) broker.connection.receipt(broker.sent[0].body.producerId, id, id);
    expect(await Promise.all(earlier)).toEqual(["resolved", "resolved", result]);
    await clock.advance(5000);

    broker.autoReceipts = false;
    const sends = numbers(3).map((text) => outcome(producer.send(text)));
    await clock.advance(999);
    expect(await isSettled(sends[2])).toBe(false);
    await clock.advance(1);
    expect(await isSettled(sends[2])).toBe(true);
    expect(await sends[2]).toBe(FULL);
  });

  it("a shorter send timeout also rejects sends without room as ProducerQueueIsFull", async () => {
    const { broker, producer, clock } = await start({ ...OPTIONS, sendTimeoutMs: 200 });
    broker.autoReceipts = false;
    const sends = numbers(3).map((text) => outcome(producer.send(text)));
    await clock.advance(200);
    expect(await Promise.all(sends)).toEqual(["Timeout", "Timeout", FULL]);
  });

  it("a send waits at most for the send timeout while the broker is slow", async () => {
    const { broker, producer, clock } = await start({ ...OPTIONS, sendTimeoutMs: 1200 });
    broker.autoReceipts = false;
    const sends = numbers(5).map((text) => outcome(producer.send(text)));
    for (const id of [0, 1]) {
      await clock.advance(500);
      broker.connection.receipt(broker.sent[0].body.producerId, id, id);
    }
    await clock.advance(200);
    expect(await Promise.all(sends)).toEqual(["resolved", "resolved", "Timeout", "Timeout", FULL]);
  });
});

it.each([
  [20, 30],
  [100, 170],
  [5000, 60_000],
])("a grace of %i ms remains after a loop of sends has blocked the event loop for %i ms", (graceMs, blockedMs) => {
  let nowMs = 0;
  const timers = new Set();
  const timerOf = (periodMs, callback, repeats) => {
    const timer = { periodMs, callback, repeats, dueMs: nowMs + periodMs, cancel: () => timers.delete(timer) };
    timers.add(timer);
    return timer;
  };
  const clock = {
    monotonicMs: () => nowMs,
    setTimer: (ms, callback) => timerOf(ms, callback, false),
    setTicker: (ms, callback) => timerOf(ms, callback, true),
    soon: (callback) => timerOf(0, callback, false),
  };
  /** Runs each due timer once, as an event loop does however late it is. */
  const turnAfter = (ms) => {
    nowMs += ms;
    for (const timer of [...timers].filter(({ dueMs }) => dueMs <= nowMs)) {
      if (timer.repeats) timer.dueMs = nowMs + timer.periodMs;
      else timer.cancel();
      timer.callback();
    }
    return watch.isStalled;
  };
  const watch = new BurstWatch({ clock, graceMs, isExcused: () => false, onStalled: () => undefined });
  watch.onWait();
  expect([blockedMs, ...Array(9).fill(graceMs / 10)].map(turnAfter)).toEqual([...Array(9).fill(false), true]);
});
