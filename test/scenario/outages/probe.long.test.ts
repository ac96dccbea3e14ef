import { AsyncLocalStorage } from "node:async_hooks";
import { FinalError, UnavailableError } from "@pulsewire/client";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import { merge, NEVER, of, throwError } from "rxjs";
import { describe, expect, it, vi } from "vitest";
import { range } from "../service-fixture.ts";
import { byKey, failIf, sorted, startTimedJobs, WAYS } from "./outage-fixture.ts";

const hang = () => new Promise(() => undefined);

describe.each(Object.keys(WAYS))("%s", (way) => {
  it("waits out an outage that spares some messages, and gives up only the bad one", async () => {
    const { t, client, send, calls, stored, dead, logs, start, stalls } = await startTimedJobs();
    let isDown = true;
    const probe = vi.fn(() => failIf(isDown, new Error("read-only")));
    await send(30, 5);
    await start(way, { circuitBreaker: { probe } }, (n) => failIf(n === 7 || (isDown && n % 3 > 0)));
    await t.time.advance(1000);
    const { length } = calls;
    probe.mockClear();
    await t.time.advance(60_000);
    const reason = expect.stringContaining("read-only");
    expect(client.health()).toMatchObject({ ready: false, stalls: [{ kind: "outage", reason }] });
    expect([logs, calls.length]).toEqual([expect.arrayContaining([reason]), length]);
    expect(probe.mock.calls.length).toBeLessThan(10);
    isDown = false;
    await t.time.advance(20_000);
    expect([byKey(stored, 5), dead, stalls()]).toEqual([byKey(range(30).toSpliced(7, 1), 5), [7], []]);
  });

  it("calls the probe only after failures, and never pauses while it succeeds", async () => {
    const { t, send, stored, dead, start } = await startTimedJobs();
    const probe = vi.fn();
    await send(3);
    await start(way, { circuitBreaker: { probe } }, (n) => failIf(n >= 3, new Error("ECONNREFUSED")));
    await t.time.advance(1000);
    expect([stored.length, probe.mock.calls]).toEqual([3, []]);
    await send(15);
    await t.time.advance(4000);
    expect(sorted(dead)).toEqual(range(18).slice(3));
  });

  it("asks the probe about a timeout", async () => {
    const { t, send, stored, dead, sleep, start } = await startTimedJobs();
    let isDown = true;
    const probe = () => sleep(700).then(() => !isDown);
    await send(1);
    const work = (n) => (isDown || n === 1) && sleep(2000).then(() => failIf(true));
    await start(way, { circuitBreaker: { probe }, ackTimeoutMs: 1000 }, work);
    await t.time.advance(15_000);
    isDown = false;
    await send(1);
    await t.time.advance(30_000, { timeoutMs: 0 });
    expect([stored, dead]).toEqual([[0], [1]]);
  });

  it("drains at once while the probe hangs, and the next worker gets each key in order", async () => {
    const { t, client, send, start } = await startTimedJobs();
    const probe = vi.fn(hang);
    await send(9, 3);
    await start(way, { circuitBreaker: { probe } }, (n) => failIf(n < 3));
    await t.time.advance(300, { timeoutMs: 0 });
    expect(await client.close({ drain: true })).toEqual({ drained: true });
    expect(probe.mock.calls).toMatchObject([[{ signal: { aborted: true } }]]);
    const next = await t.client.subscribe({ topic: "jobs", subscription: "s", type: "Key_Shared" });
    const got = [];
    void next.run((message, { attempt }) => attempt === 1 && got.push(Number(message.text())));
    await t.settle();
    expect(byKey(got, 3)).toEqual(byKey(range(9), 3));
  });
});

it.each([
  ["throws", () => JSON.parse("{"), "SyntaxError"],
  ["rejects without an error", () => Promise.reject(), "its probe fails"],
  ["returns false", () => false, "returned false"],
  ["emits false", () => of(false), "returned false"],
  ["returns an observable that fails", () => throwError(() => new Error("status 503")), "status 503"],
  ["hangs", hang, "did not finish within 200 ms"],
])("pauses for a probe that %s", async (_, probe, text) => {
  const { t, client, send, calls, start } = await startTimedJobs();
  await send(1);
  await start("run", { circuitBreaker: { probe, probeTimeoutMs: 200 } }, () => failIf(true));
  await t.time.advance(1500, { timeoutMs: 0 });
  expect([calls, client.health().stalls]).toMatchObject([[0], [{ reason: expect.stringContaining(text) }]]);
});

it("lets failures share only a probe that starts after them, one at a time", async () => {
  const { t, send, subscribe } = await startTimedJobs();
  const probes = [];
  const probe = () => new Promise((resolve) => probes.push(resolve));
  const later = Promise.withResolvers();
  const attempts = [];
  await send(4);
  const handle = async ({ value }, { attempt }) => {
    if (attempts.push(`${value}:${attempt}`) > 4) return;
    if (value !== "0") await later.promise;
    throw new Error("failed");
  };
  void (await subscribe()).run(handle, { concurrency: 4, circuitBreaker: { probe } });
  await t.time.advance(10, { timeoutMs: 0 });
  later.resolve();
  for (const [i, works] of [true, false, true].entries()) {
    await t.time.advance(200, { timeoutMs: 0 });
    expect(probes).toHaveLength(i + 1);
    probes[i](works);
  }
  await t.time.advance(2000);
  expect(attempts.slice(4).sort()).toEqual(["0:2", "1:1", "2:1", "3:1"]);
});

it("calls the probe once for all failures of a batch", async () => {
  const { t, send, subscribe } = await startTimedJobs();
  const probe = vi.fn();
  await send(20);
  const consumer = await subscribe();
  void consumer.runBatches((messages, { fail }) => messages.map((one) => fail(one)), { circuitBreaker: { probe } });
  await t.time.advance(500);
  expect([probe.mock.calls.length, consumer.stats().failedAttempts]).toEqual([1, 20]);
});

it("names a slow probe, and logs each new cause of its failures", async () => {
  const { t, send, start, stalls, logs, sleep } = await startTimedJobs();
  const failWith = (code) => failIf(true, Object.assign(new Error("no database"), { code }));
  const probe = vi.fn(() => failWith("28P01")).mockImplementationOnce(() => sleep(8000).then(() => failWith("57P03")));
  await send(1);
  await start("run", { circuitBreaker: { probe } }, () => failIf(true));
  await t.time.advance(7000, { timeoutMs: 0 });
  expect(stalls()).toEqual(["slowHandler"]);
  await t.time.advance(2000, { timeoutMs: 0 });
  expect(stalls()).toEqual(["outage"]);
  expect(logs.join()).toMatch(/waits for its probe.*57P03.*28P01/s);
});

it("aborts a probe at its time limit, and ignores its late answer", async () => {
  const { t, send, calls, sleep, start } = await startTimedJobs();
  const probe = vi.fn(() => sleep(1000));
  await send(1);
  await start("run", { circuitBreaker: { probe, probeTimeoutMs: 500 } }, () => failIf(true));
  await t.time.advance(3000, { timeoutMs: 0 });
  expect([calls, probe.mock.calls[0][0].signal.reason.code]).toEqual([[0], "Timeout"]);
});

it("takes the word of an UnavailableError and a FinalError without the probe", async () => {
  const { t, send, calls, dead, start } = await startTimedJobs();
  const probe = vi.fn();
  const errors = [new FinalError("never"), new UnavailableError("429", { retryAfterMs: 5000 })];
  await send(2);
  await start("run", { circuitBreaker: { probe } }, (n) => failIf(true, errors[n]));
  await t.time.advance(22_000);
  expect([calls, dead, probe.mock.calls]).toEqual([[0, 1, 1, 1, 1, 1], [0], []]);
});

it("keeps a requested wait although the probe recovers earlier", async () => {
  const { t, send, calls, sleep, start } = await startTimedJobs();
  const probe = vi.fn(() => sleep(500)).mockReturnValueOnce(false);
  const limited = () => failIf(true, new UnavailableError("429", { retryAfterMs: 5000 }));
  await send(2);
  const work = (n) => calls.length <= 2 && (failIf(n === 0) ?? sleep(300).then(limited));
  await start("run", { circuitBreaker: { probe } }, work);
  await t.time.advance(4000);
  expect(calls).toHaveLength(2);
  await t.time.advance(3000);
  expect(calls).toHaveLength(4);
});

it("lets the keys of bad messages move to a new worker if they have no order", async () => {
  const { t, send, subscribe, stored } = await startTimedJobs();
  const options = { circuitBreaker: { probe: () => true }, deadLetterPolicy: undefined };
  for (const _ of range(2)) {
    void (await subscribe(options)).run(({ value }) => failIf(value < 20) ?? stored.push(value), {
      orderedByKey: false,
    });
    await send(20, 20);
  }
  await t.time.advance(5000);
  expect(stored).toHaveLength(20);
});

it("does not time out a call that waits for the probe", async () => {
  const { t, send, start, calls, stored, sleep } = await startTimedJobs();
  const probe = vi.fn(() => sleep(3000));
  await send(1);
  await start("listener", { circuitBreaker: { probe }, ackTimeoutMs: 1000 }, () => failIf(calls.length === 1));
  await t.time.advance(8000, { timeoutMs: 0 });
  expect([probe.mock.calls.length, stored]).toEqual([1, [0]]);
});

it("follows onError only if the probe succeeds", async () => {
  const { t, send, subscribe, dead } = await startTimedJobs();
  let isDown = true;
  await send(1);
  const options = { circuitBreaker: { probe: () => !isDown }, onError: () => "deadLetter" };
  void (await subscribe()).run(() => failIf(true), options);
  await t.time.advance(2000);
  expect(dead).toEqual([]);
  isDown = false;
  await t.time.advance(3000);
  expect(dead).toEqual([0]);
});

it("calls the probe outside the async context of the failed call", async () => {
  const { t, send, subscribe } = await startTimedJobs();
  const storage = new AsyncLocalStorage();
  const probe = vi.fn(() => storage.getStore());
  await send(1);
  const project = () => storage.enterWith("failed transaction") ?? failIf(true);
  messages$(await subscribe())
    .pipe(acknowledging(project, { circuitBreaker: { probe } }))
    .subscribe();
  await t.time.advance(100);
  expect(probe).toHaveReturnedWith(undefined);
});

it.each([
  ["completes", of(), 1],
  ["goes on", NEVER, 0],
])("stops the probes of a stream that %s after its consumer has closed", async (_, other, completions) => {
  const { t, send, subscribe, stalls } = await startTimedJobs();
  const probe = vi.fn(() => false);
  const complete = vi.fn();
  await send(5);
  const consumer = await subscribe({ circuitBreaker: { probe } });
  merge(messages$(consumer), other)
    .pipe(acknowledging(() => failIf(true)))
    .subscribe({ complete });
  await t.time.advance(2000);
  await consumer.close();
  probe.mockClear();
  await t.time.advance(20_000);
  expect([probe.mock.calls, complete.mock.calls.length, stalls()]).toEqual([[], completions, []]);
});

it("calls no probe of a paused stream while its drain waits for a slow call", async () => {
  const { t, client, send, subscribe, sleep, done } = await startTimedJobs();
  const probe = vi.fn(() => false);
  await send(2);
  const project = ({ value }) => (value === "0" ? sleep(5000) : failIf(true));
  messages$(await subscribe())
    .pipe(acknowledging(project, { concurrency: 2, order: "none", circuitBreaker: { probe } }))
    .subscribe();
  await t.time.advance(1000);
  expect(probe).toHaveBeenCalled();
  probe.mockClear();
  const closing = client.close({ drain: true });
  await t.time.advance(5000);
  expect([await done(closing), probe.mock.calls]).toEqual([{ drained: true }, []]);
});

it("resumes a merged stream after a requested wait, although another consumer has closed in it", async () => {
  const { t, send, subscribe, done, stored } = await startTimedJobs();
  const probe = vi.fn().mockRejectedValueOnce(new UnavailableError("429", { retryAfterMs: 5000 }));
  const other = await subscribe({ subscription: "other" });
  const project = ({ value }) => failIf(probe.mock.calls.length === 0) ?? void stored.push(value);
  merge(messages$(await subscribe()), messages$(other))
    .pipe(acknowledging(project, { circuitBreaker: { probe } }))
    .subscribe();
  await send(1);
  await done(other.close());
  await t.time.advance(3000);
  expect(stored).toEqual([]);
  await t.time.advance(3000);
  expect(stored).toEqual(["0"]);
});

it.each([
  [true, /pass \{ probe \}.*UnavailableError/],
  [() => true, "pass { probe }"],
  [{}, /probe must be a function.*UnavailableError/],
  [{ probe: Promise.resolve() }, "probe must be a function"],
  [{ prob: hang }, "did you mean probe"],
  [{ probe: hang, probeTimeoutMs: 0 }, "at least 1"],
])("rejects the circuit breaker %o", async (circuitBreaker, text) => {
  const { subscribe } = await startTimedJobs();
  await expect(subscribe({ circuitBreaker })).rejects.toThrow(text);
  await expect((await subscribe()).run(hang, { circuitBreaker })).rejects.toThrow(text);
  await expect((await subscribe()).runBatches(hang, { circuitBreaker })).rejects.toThrow(text);
  await expect(subscribe({ circuitBreaker, messageListener: hang })).rejects.toThrow(text);
  expect(() => acknowledging(hang, { circuitBreaker })).toThrow(text);
});
