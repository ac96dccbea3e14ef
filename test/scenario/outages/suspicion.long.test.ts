import { UnavailableError } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { range } from "../service-fixture.ts";
import { failIf, sorted, startTimedJobs, WAYS } from "./outage-fixture.ts";

const REFUSED = new Error("connect ECONNREFUSED");
const circuitBreaker = true;

describe.each(Object.keys(WAYS))("%s", (way) => {
  it.each(["Key_Shared", "Shared", "Exclusive"])(
    "starts untried messages at once on %s, and slows retries",
    async (type) => {
      const { t, send, start, calls, stored, stalls } = await startTimedJobs();
      await send(30);
      await start(way, { type, circuitBreaker, receiverQueueSize: 10 }, (n) => failIf(n < 30));
      await t.time.advance(1500);
      expect([new Set(calls).size, stalls()]).toEqual([30, ["outage"]]);
      const { length } = calls;
      await t.time.advance(20_000);
      expect(calls.length - length).toBeLessThan(10);
      await send(1);
      await t.time.advance(200);
      expect(stored).toEqual([30]);
    },
  );

  it("gives up a message that fails for its own reason after the outage", async () => {
    const { t, send, start, stored, dead, stalls } = await startTimedJobs();
    let isDown = true;
    await send(4, 1);
    await start(way, { circuitBreaker }, (n) => failIf(isDown, REFUSED) ?? failIf(n === 0));
    await t.time.advance(10_000);
    expect(stalls()).toEqual(["outage"]);
    isDown = false;
    await t.time.advance(90_000);
    expect([stored, dead, stalls()]).toEqual([[1, 2, 3], [0], []]);
  });
});

it("fetches past the messages that wait behind bad ones", async () => {
  const { t, send, start, stored } = await startTimedJobs();
  for (const _ of range(5)) await send(24, 12);
  await send(1);
  await start("run", { circuitBreaker, receiverQueueSize: 10 }, (n) => failIf(n < 120));
  await t.time.advance(500);
  expect(stored).toEqual([120]);
});

it("starts untried messages one after another, but does not wait for one that hangs", async () => {
  const { t, send, start, calls, stored, sleep } = await startTimedJobs();
  await send(10);
  await start("run", { circuitBreaker }, (n) => failIf(n < 10) ?? (n === 10 && sleep(40_000)));
  await t.time.advance(30_000);
  void send(2);
  await t.time.advance(50);
  expect(calls.at(-1)).toBe(10);
  await t.time.advance(16_000);
  expect(stored).toEqual([11]);
  await t.time.advance(30_000);
});

it("makes the client unready only for a while", async () => {
  const { t, client, send, start, stalls } = await startTimedJobs();
  await send(10);
  await start("run", { circuitBreaker }, () => failIf(true));
  const ready = [];
  for (const ms of [1000, 10_000, 20_000]) {
    await t.time.advance(ms);
    ready.push(client.health().ready);
  }
  expect([ready, stalls()]).toEqual([[true, false, true], ["outage"]]);
});

it("hurries past bad messages once the error has changed", async () => {
  const { t, send, start, stored } = await startTimedJobs();
  let badCalls = Number.NaN;
  await send(12);
  await start("run", { circuitBreaker }, () => failIf(Number.isNaN(badCalls), REFUSED) ?? failIf(badCalls-- > 0));
  await t.time.advance(30_000);
  badCalls = 5;
  await t.time.advance(20_000);
  expect(sorted(stored)).toEqual(range(12));
});

it("slows retries although each error has another text", async () => {
  const { t, send, start, calls } = await startTimedJobs();
  await send(10);
  await start("run", { circuitBreaker }, () => failIf(true, new Error(String.fromCharCode(256 + calls.length))));
  await t.time.advance(2000);
  const { length } = calls;
  await t.time.advance(10_000);
  expect(calls.length - length).toBeLessThan(5);
});

it("repeats a last attempt, after its delay, until a running call has shown whether there is an outage", async () => {
  const { t, send, start, calls, dead, sleep, stalls } = await startTimedJobs();
  await send(2);
  await start("run", { circuitBreaker }, (n) => failIf(n === 0) ?? sleep(6000));
  await t.time.advance(4500);
  expect([calls.length, dead, stalls()]).toEqual([6, [], []]);
  await t.time.advance(4000);
  expect(dead).toEqual([0]);
});

it("does not repeat a last attempt for the messages of its own key", async () => {
  const { t, send, start, calls } = await startTimedJobs();
  await send(3, 1);
  await start("run", { circuitBreaker }, (n) => failIf(n === 0));
  await t.time.advance(4500);
  expect(calls).toEqual([0, 0, 0, 1, 2]);
});

it("does not count the failure of a call that was running when another reported an outage", async () => {
  const { t, send, subscribe, sleep } = await startTimedJobs();
  await send(2);
  const consumer = await subscribe({ circuitBreaker });
  const limited = new UnavailableError("busy", { retryAfterMs: 5000 });
  void consumer.run(({ value }) => sleep(200 + 200 * value).then(() => failIf(true, value === "0" ? limited : "bad")), {
    concurrency: 2,
  });
  await t.time.advance(1000);
  expect(consumer.stats().failedAttempts).toBe(0);
});

it("gives up a bad message after an outage whose other messages are dead letters", async () => {
  const { t, send, start, stored, dead, stalls } = await startTimedJobs();
  let isDown = true;
  await send(8, 1);
  await start("run", { circuitBreaker }, (n) => failIf(isDown, new Error("read-only")) ?? failIf(n === 5));
  await t.time.advance(20_000);
  expect([dead, stalls()]).toEqual([range(5), ["outage"]]);
  isDown = false;
  await t.time.advance(70_000);
  expect([stored, dead, stalls()]).toEqual([[6, 7], range(6), []]);
});

it("sees no success in the rest of a batch that returns and starts again at once", async () => {
  const { t, client, send, subscribe, sleep, stalls } = await startTimedJobs();
  await send(1);
  const consumer = await subscribe({ type: "Shared", circuitBreaker });
  void consumer.runBatches(() => sleep(2000).then(() => failIf(true, REFUSED)), { concurrency: 3, maxWaitMs: 20 });
  // The batch starts during the retry that raises the suspicion, and fails after it.
  await t.time.advance(4000);
  void send(2);
  await t.time.advance(1500);
  const [{ since }] = client.health().stalls;
  await t.time.advance(1000);
  expect([stalls(), client.health().stalls?.[0]?.since]).toEqual([["outage"], since]);
  void consumer.close();
  await t.time.advance(5000);
});

it("keeps a suspicion when calls throw another error after their ack timeout", async () => {
  const { t, send, start, sleep, stalls } = await startTimedJobs();
  await send(30, 3);
  await start("RxJS", { circuitBreaker, ackTimeoutMs: 3000, concurrency: 3 }, () =>
    sleep(5000).then(() => failIf(true)),
  );
  await t.time.advance(9000);
  expect(stalls()).toContain("outage");
  await t.time.advance(1500);
  expect(stalls()).toContain("outage");
});

it("outlasts the other errors of a restart, and then ends", async () => {
  const { t, send, start, stalls } = await startTimedJobs();
  let error = REFUSED;
  await send(1);
  await start("run", { circuitBreaker, negativeAckRedeliveryDelayMs: 60_000 }, () => failIf(true, error));
  await t.time.advance(61_000);
  expect(stalls()).toEqual(["outage"]);
  error = new Error("the database system is starting up");
  await t.time.advance(30_000);
  expect(stalls()).toEqual(["outage"]);
  await t.time.advance(40_000);
  expect(stalls()).not.toContain("outage");
});

it("also slows the retries that the broker delivers again", async () => {
  const { t, client, send, start, calls } = await startTimedJobs();
  await send(8);
  await start("run", { circuitBreaker, type: "Shared" }, () => failIf(true));
  await t.time.advance(20_000);
  const { length } = calls;
  await t.admin.topics.unload("jobs");
  await t.time.advance(3000);
  expect(client.health().disconnected).toEqual([]);
  expect(calls.length - length).toBeLessThan(2);
});

it("keeps a suspicion for connection errors that come after the ack timeout", async () => {
  const { t, send, start, sleep, dead } = await startTimedJobs();
  await send(3, 1);
  await start("listener", { circuitBreaker, ackTimeoutMs: 2000 }, () => sleep(3000).then(() => failIf(true, REFUSED)));
  await t.time.advance(240_000);
  expect(dead).toEqual([]);
});
