import { FinalError, MessageId, UnavailableError } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { range } from "../service-fixture.ts";
import { byKey, failIf, jobs, sorted, startJobs, WAYS } from "./outage-fixture.ts";

const HEALTHY = { probe: () => true };

describe.each(Object.keys(WAYS))("%s", (way) => {
  it.each([
    ["an UnavailableError", 5, false, new AggregateError([new UnavailableError("no database")])],
    ["a probe", 100, true, new Error("failed")],
    ["a probe", 1, true, new Error("failed")],
  ])("waits out an outage with %s and %d keys", async (_, keys, hasProbe, error) => {
    const { t, client, send, start, calls, stored, dead, stalls, logs } = await startJobs();
    let isDown = true;
    await send(100, keys);
    const probe = () => failIf(isDown, new Error("no database"));
    await start(way, { circuitBreaker: hasProbe && { probe } }, () => failIf(isDown, error));
    await t.time.advance(120_000);
    expect(client.health().stalls).toMatchObject([{ kind: "outage", reason: expect.stringContaining("no database") }]);
    expect(calls.length).toBeLessThan(150);
    isDown = false;
    await t.time.advance(16_000);
    await t.settle();
    expect([byKey(stored, keys), dead, stalls()]).toEqual([byKey(range(100), keys), [], []]);
    expect(logs.length).toBeLessThan(20);
  });

  it.each(["Exclusive", "Key_Shared"])("keeps the order of messages without keys on %s", async (type) => {
    const { t, send, start, stored } = await startJobs();
    let failures = 5;
    await send(20, 0);
    await start(way, { type, concurrency: 1 }, (n) => failIf(n === 7 && failures-- > 0, new UnavailableError("busy")));
    await t.time.advance(20_000);
    await t.settle();
    expect(stored).toEqual(range(20));
  });

  it.each([
    ["every tenth", { type: "Key_Shared" }, 7, (n) => n % 10 === 9],
    ["the first 3", { type: "Key_Shared" }, 3, (n) => n < 3],
    ["the first 30", { type: "Key_Shared" }, 100, (n) => n < 30],
    ["the first 15", { type: "Shared", receiverQueueSize: 0 }, 100, (n) => n < 15],
    ["the last 5", { type: "Shared", retryEnable: true }, 100, (n) => n >= 95],
    ["every fifth", { type: "Shared", retryEnable: true }, 100, (n) => n % 5 === 0],
  ])("makes dead letters of %s messages with a circuit breaker, %o", async (_, options, keys, isPoison) => {
    const { t, send, start, stored, dead, stalls } = await startJobs();
    await send(100, keys);
    await start(way, { ...options, circuitBreaker: HEALTHY }, (n) => failIf(isPoison(n)));
    await t.time.advance(30_000);
    await t.settle();
    expect([sorted(dead), stored.length + dead.length, stalls()]).toEqual([range(100).filter(isPoison), 100, []]);
  });

  it("pauses again if the outage returns after one success", async () => {
    const { t, send, start, stored, dead } = await startJobs();
    let successes = 0;
    await send(20);
    await start(way, {}, () => failIf(successes-- <= 0, new UnavailableError("busy")));
    for (const next of [1, 1000, 1000]) {
      await t.time.advance(20_000);
      successes = next;
    }
    expect([sorted(stored), dead]).toEqual([range(20), []]);
  });

  it("goes on with the other keys if one is always unavailable", async () => {
    const { t, send, start, stored } = await startJobs();
    await send(50, 5);
    await start(way, {}, (n) => failIf(n % 5 === 0, new UnavailableError("busy")));
    await t.time.advance(20_000);
    expect(stored).toHaveLength(40);
  });
});

it.each([
  [5000, 1],
  ...[Number.NaN, -1, 0, "5000", null, Number.POSITIVE_INFINITY, 1.8e12, 5n].map((unusable) => [unusable, 2]),
])("after a retryAfterMs of %o, there are %d calls within 4 s, and no attempt is used", async (retryAfterMs, calls) => {
  const { t, send, subscribe } = await startJobs();
  await send(1);
  const attempts = [];
  const error = new Error("wrapped", { cause: new UnavailableError("busy", { retryAfterMs }) });
  void (await subscribe()).run((_, { attempt }) => failIf(attempts.push(attempt) === 1, error));
  await t.time.advance(4000);
  expect(attempts).toHaveLength(calls);
  await t.time.advance(1100);
  expect(attempts).toEqual([1, 1]);
});

it("keeps a rate limit although calls in progress succeed", async () => {
  const { t, send, start, calls, sleep } = await startJobs();
  await send(20);
  await start("run", {}, (n) => failIf(n === 0, new UnavailableError("busy", { retryAfterMs: 5000 })) ?? sleep(100));
  await t.time.advance(4000);
  expect(calls.length).toBeLessThanOrEqual(4);
});

it("lets onError end an outage only with stop", async () => {
  const { t, send, subscribe, dead, stalls } = await startJobs();
  await send(1);
  const choices = ["deadLetter", "acknowledge", "stop"];
  const error = new UnavailableError("busy");
  const ended = (await subscribe()).run(() => failIf(true, error), { onError: () => choices.shift() }).catch((e) => e);
  await t.time.advance(5000);
  expect([await ended, dead, stalls()]).toEqual([error, [], []]);
});

it("takes neither final errors nor the letters of onError for an outage", async () => {
  const { t, send, subscribe, dead } = await startJobs();
  await send(40);
  const final = new FinalError("never", { cause: new UnavailableError("busy") });
  const onError = (error) => (error === final ? undefined : "deadLetter");
  void (await subscribe()).run(({ value }) => failIf(true, Number(value) < 20 ? final : "bad"), {
    circuitBreaker: HEALTHY,
    onError,
  });
  await t.time.advance(500);
  expect(sorted(dead)).toEqual(range(40));
});

it("survives whatever a handler throws", async () => {
  const { t, send, start, dead } = await startJobs();
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  const cyclic = new Error("cyclic");
  cyclic.cause = cyclic;
  const thrown = [proxy, cyclic, null, Symbol("odd"), Object.defineProperty({}, "cause", { get: () => proxy.x })];
  await send(6);
  await start("run", { circuitBreaker: HEALTHY }, (n) => failIf(n < 5, thrown[n]));
  await t.time.advance(5000);
  expect(sorted(dead)).toEqual(range(5));
});

it("drains at once in an outage, and the next worker gets each key in order", async () => {
  const { t, send, subscribe, start, stored, done, stalls } = await startJobs();
  await send(30, 3);
  const consumer = await subscribe();
  void consumer.run(() => failIf(true, new UnavailableError("busy")), { concurrency: 3 });
  await t.time.advance(20_000);
  expect([await done(consumer.close({ drain: true })), stalls()]).toEqual([{ drained: true }, []]);
  await start("run", {}, () => undefined);
  await t.settle();
  expect(byKey(stored, 3)).toEqual(byKey(range(30), 3));
});

it("ends an outage whose messages an operator has skipped", async () => {
  const { t, send, start, stalls } = await startJobs();
  await send(1);
  await start("run", {}, () => failIf(true, new UnavailableError("busy")));
  await t.time.advance(5000);
  await t.admin.subscriptions.skip("jobs", "s", 1);
  await t.time.advance(40_000);
  expect(stalls()).toEqual([]);
});

it("makes the listener of a reader wait at its message, also over a reconnection", async () => {
  const { t, client, send, subscribe } = await startJobs();
  await subscribe();
  const read = [];
  let isDown = true;
  const readerListener = ({ value }) =>
    failIf(isDown && value === "2", new UnavailableError("busy")) ?? read.push(Number(value));
  await client.createReader({ topic: jobs, startMessageId: MessageId.earliest, readerListener });
  await send(5, 0);
  await t.time.advance(5000);
  await t.admin.topics.unload("jobs");
  await t.time.advance(5000);
  isDown = false;
  await t.time.advance(16_000);
  expect(read).toEqual(range(5));
});

it("names a pause of the application", async () => {
  const { subscribe, stalls } = await startJobs();
  const consumer = await subscribe({ startPaused: true });
  expect(stalls()).toEqual(["paused"]);
  consumer.resume();
  expect(stalls()).toEqual([]);
});

it.each(["listener", "RxJS"])("the ack timeouts of %s open a circuit breaker", async (way) => {
  const { t, send, start, stored, dead, sleep } = await startJobs();
  let isDown = true;
  await send(30);
  const circuitBreaker = { probe: () => !isDown };
  await start(way, { circuitBreaker, ackTimeoutMs: 1000 }, () => isDown && sleep(1500).then(() => failIf(true)));
  await t.time.advance(300_000);
  isDown = false;
  await t.time.advance(20_000);
  expect([sorted(stored), dead]).toEqual([range(30), []]);
});

it("names a handler that always fails, also without a circuit breaker", async () => {
  const { t, send, start, stalls } = await startJobs();
  let isDown = true;
  await send(3, 0);
  await start("run", { type: "Exclusive" }, () => failIf(isDown));
  await t.time.advance(15_000);
  expect(stalls()).toEqual(["failingHandler"]);
  isDown = false;
  await t.time.advance(2000);
  expect(stalls()).toEqual([]);
});

it.each(["run", "runBatches"])("%s pauses for an UnavailableError after the time limit", async (way) => {
  const { t, send, start, dead, stalls, sleep } = await startJobs();
  await send(5);
  await start(way, { ackTimeoutMs: 1000 }, () => sleep(1500).then(() => failIf(true, new UnavailableError("busy"))));
  await t.time.advance(200_000);
  expect([dead, stalls()]).toEqual([[], ["outage"]]);
});
