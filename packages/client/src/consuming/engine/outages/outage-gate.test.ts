import { ManualClock } from "@pulsewire/runtime";
import { NEVER, of, throwError } from "rxjs";
import { describe, expect, it, vi } from "vitest";
import { TimeoutError } from "../../../errors/errors.ts";
import { FinalError } from "../../../errors/final-error.ts";
import { asLateSend } from "../../../errors/outage.ts";
import { UnavailableError } from "../../../errors/unavailable-error.ts";
import { Stalls } from "../../../observability/stalls.ts";
import { raise, start as startConsumer } from "../../../testing/consumer-fixture.ts";
import { isSettled } from "../../../testing/fixture.ts";
import { OutageGate } from "./outage-gate.ts";
import { reportedOutage } from "./outage-report.ts";

const BAD = new Error("bad message");
const REFUSED = new Error("ECONNREFUSED");
const FINAL = new FinalError("never");
const down = (retryAfterMs?) => new UnavailableError("down", { retryAfterMs });

/** Drives a gate as workers do. Without `random`, the waits have no jitter. */
function gateWith(breaker, { random = 0, isolated = (call) => call() } = {}) {
  const clock = new ManualClock();
  const lines = [];
  const stalls = new Stalls(clock, { write: (line) => lines.push(line) > 0 });
  const workers = { hasWork: true, isDraining: false, waiting: [], wakes: 0 };
  const options = { subscription: "s" };
  const owner = { base: "t", options, messages: workers, observer: { traceOf: ({ messageId }) => messageId } };
  const messageOf = (messageId) => ({
    topic: "t",
    messageId,
    data: new Uint8Array(),
    properties: {},
    entry: { owner },
  });
  const gate = new OutageGate({
    context: { stalls, runtime: { clock, random: { float: () => random } } },
    breaker,
    isolated,
    wake: () => workers.wakes++,
    hasWork: () => workers.hasWork,
    messages: () => workers.waiting,
  });
  const start = (id = "a") => ({ message: messageOf(id), loan: {}, serial: gate.onStarted() });
  const fail = async (error, call = start()) => {
    const outage = await gate.onFailure(call, error, false);
    if (outage === undefined) gate.onEnded(call, true);
    return outage;
  };
  /** Checks that the workers are woken for one failed message after exactly this time. */
  const expectTrialIn = async (ms) => {
    await clock.advance(ms - 1);
    const { wakes } = workers;
    expect(gate.room, `before ${ms} ms`).toBe(0);
    await clock.advance(1);
    expect([gate.room, workers.wakes], `after ${ms} ms`).toEqual([1, wakes + 1]);
  };
  const reasons = () => stalls.list().map(({ kind, reason }) => `${kind}: ${reason}`);
  return { clock, gate, stalls, lines, workers, messageOf, start, fail, expectTrialIn, reasons };
}

describe("a reported outage", () => {
  it("is not made of other errors, however many", async () => {
    const { gate, start, fail } = gateWith(false);
    for (const id of "abcdefghijklaa") expect(await fail(REFUSED, start(id))).toBeUndefined();
    expect([gate.isOn, gate.hasFailedProbe, gate.isProbing, gate.room]).toEqual([false, false, false, Infinity]);
  });

  it("has trials that are ever further apart, up to 15 s", async () => {
    const { gate, fail, expectTrialIn } = gateWith(false);
    for (const ms of [100, 100, 200, 400, 800, 1600, 3200, 6400, 12_800, 15_000, 15_000]) {
      expect([await fail(down()), gate.room, gate.hasFailedProbe]).toEqual([{}, 0, false]);
      await expectTrialIn(ms);
    }
  });

  it("shortens a wait by up to a tenth", async () => {
    const { clock, fail, expectTrialIn } = gateWith(false, { random: 0.5 });
    await fail(down());
    await clock.advance(2000);
    await fail(down());
    await expectTrialIn(1900);
  });

  it("waits for the latest time that an error has asked for", async () => {
    const { clock, start, fail, expectTrialIn, reasons } = gateWith(false);
    const calls = [start("a"), start("b"), start("c")];
    await fail(down(60_000), calls[0]);
    await clock.advance(1000);
    await fail(down(10), calls[1]);
    await fail(down(), calls[2]);
    expect(reasons()).toEqual([expect.stringMatching(/^outage: the consumer of s pauses for 59000 ms and .*down/)]);
    await expectTrialIn(59_000);
  });

  it("is logged in the trace of its failure, and makes the client unready from 5 s until it ends", async () => {
    const { clock, gate, stalls, lines, start, fail, reasons } = gateWith(false);
    await fail(down());
    expect([lines[0].inTrace, stalls.isUnready]).toEqual(["a", false]);
    expect(reasons()).toEqual([expect.stringMatching(/pauses and tries one .* unavailable/)]);
    await clock.advance(40_000);
    expect(stalls.isUnready).toBe(true);
    gate.onSuccess(start());
    expect([reasons(), lines.at(-1).text]).toEqual([[], expect.stringContaining("subscription s resumes")]);
  });

  it("names the message that its error may quote, so that the log can leave it out", async () => {
    const { stalls, start, fail } = gateWith(false);
    const report = vi.spyOn(stalls, "report");
    const call = start();
    await fail(down(), call);
    expect(report.mock.calls[0][1].message).toBe(call.message);
  });

  it("ends with the success of a call that has started after the latest report, and of no earlier one", async () => {
    const { clock, gate, workers, start, fail, expectTrialIn } = gateWith(false);
    const calls = [start("a"), start("b"), start("c")];
    await fail(down(1000), calls[0]);
    gate.onSuccess(calls[2]);
    await fail(BAD, calls[1]);
    gate.onEnded(calls[2], false);
    await expectTrialIn(1000);
    gate.onSuccess(start());
    await clock.settle();
    expect([gate.isOn, workers.wakes, clock.pendingTimers]).toEqual([false, 2, 0]);
  });

  it("ends if the message of a trial fails for a reason of its own", async () => {
    const { gate, fail } = gateWith(false);
    await fail(down());
    expect([await fail(BAD), gate.isOn]).toEqual([undefined, false]);
  });

  it("has the next trial soon if a call gives its message back, and after 15 s if it hangs", async () => {
    const { gate, start, fail, expectTrialIn } = gateWith(false);
    await fail(down(5000));
    await expectTrialIn(5000);
    gate.onEnded(start(), false);
    await expectTrialIn(100);
    start("b");
    await expectTrialIn(15_000);
  });

  it("ends once a trial has stayed unused and no message is left", async () => {
    const { clock, gate, workers, fail, expectTrialIn } = gateWith(false);
    workers.hasWork = false;
    await fail(down());
    await expectTrialIn(100);
    workers.hasWork = true;
    await clock.advance(15_000);
    workers.hasWork = false;
    await clock.advance(14_999);
    expect(gate.isOn).toBe(true);
    await clock.advance(1);
    expect(gate.isOn).toBe(false);
  });

  it.each([true, false])("outlasts a consumer that leaves only if work is left: %s", async (hasWork) => {
    const { clock, gate, workers, fail } = gateWith(false);
    await fail(down(1000));
    workers.hasWork = hasWork;
    gate.onLeaving();
    await clock.advance(999);
    expect(gate.room).toBe(0);
    await clock.advance(1);
    expect(gate.isOn).toBe(hasWork);
  });

  it.each(["before", "after"])("lasts without timers or stalls if the workers stop %s it begins", async (order) => {
    const { clock, gate, start, fail, reasons } = gateWith(false);
    if (order === "before") gate.stop();
    await fail(down());
    await clock.advance(100);
    if (order === "after") gate.stop();
    expect([gate.room, clock.pendingTimers]).toEqual([0, 0]);
    gate.onLeaving();
    gate.onSuccess(start());
    expect([gate.isOn, gate.room, clock.pendingTimers, reasons()]).toEqual([true, 0, 0, []]);
  });

  it("can come from a call after its time limit, and then explains timeouts for two minutes", async () => {
    const { clock, gate, start, reasons } = gateWith(false);
    const timeout = () => gate.onFailure(start(), BAD, true);
    await clock.advance(100_000);
    gate.onLateFailure(start(), BAD);
    expect(gate.isOn).toBe(false);
    gate.onLateFailure(start(), down());
    expect(reasons()).toEqual([expect.stringContaining("unavailable")]);
    await clock.advance(119_999);
    expect([gate.onFailure(start(), BAD, false), timeout()]).toEqual([undefined, {}]);
    await clock.advance(1);
    expect(timeout()).toBeUndefined();
    gate.onLateFailure(start(), down());
    gate.onSuccess(start());
    expect(timeout()).toBeUndefined();
  });

  it("explains no timeout if it was reported in time", async () => {
    const { gate, start, fail } = gateWith(false);
    await fail(down());
    expect(gate.onFailure(start(), BAD, true)).toBeUndefined();
  });

  it.each([true, false])("includes a send that has timed out only with a circuit breaker: %s", async (hasBreaker) => {
    const breaker = hasBreaker && { probe: () => true, probeTimeoutMs: 1000 };
    const [early, late] = [gateWith(breaker), gateWith(breaker)];
    await early.fail(asLateSend(new Error("late")));
    late.gate.onLateFailure(late.start(), asLateSend(new Error("late")));
    expect([early.gate.isOn, late.gate.isOn]).toEqual([hasBreaker, hasBreaker]);
  });

  const CONFLICT = new Error("wrapped", { cause: { code: "TransactionConflict" } });
  const LATE = new Error("wrapped", { cause: new TimeoutError("late") });
  const AFTER_OUTAGE = { failure: { detail: { isOutage: true } } };
  const waited = (hasWaited, more?) => ({ hasWaitedHalfOf: (limitMs) => hasWaited && limitMs === 1000, ...more });

  it.each([
    [true, "a call that waits for its transaction to open", BAD, {}, true],
    [true, "a transaction that has met an outage", BAD, { managed: waited(false, { isInOutage: true }) }],
    [true, "the application's own such transaction", BAD, { pending: { transaction: { isInOutage: true } } }],
    [true, "a conflict with a transaction that an outage has left open", CONFLICT, AFTER_OUTAGE],
    [true, "a time limit that was spent waiting for the cluster", undefined, { managed: waited(true) }],
    [true, "a timeout after such a wait", LATE, { managed: waited(true) }],
    [true, "a transaction that has expired in such a wait", BAD, { managed: waited(true, { mayHaveExpired: true }) }],
    [false, "another error after such a wait", BAD, { managed: waited(true) }],
    [false, "a time limit that the handler has spent itself", undefined, { managed: waited(false) }],
    [false, "a time limit without a transaction", undefined, {}],
    [false, "a conflict after an ordinary failure", CONFLICT, { failure: {} }],
    [false, "another error after an outage", BAD, AFTER_OUTAGE],
    [false, "a final error in an outage of the cluster", FINAL, { managed: { isInOutage: true } }],
    [false, "a late send", asLateSend(new Error("late")), {}],
  ])("is %s for %s", (isOutage, _, error, loan, awaitsTransaction?) => {
    const call = { message: { entry: {} }, loan, limitMs: 1000, awaitsTransaction };
    expect(reportedOutage(call, error)).toEqual(isOutage ? {} : undefined);
  });
});

describe("a probe", () => {
  /** Each call of the probe lasts until the test answers it. */
  function withProbe() {
    const probes = [];
    const probe = ({ signal }) => {
      probes.push({ signal, ...Promise.withResolvers() });
      return probes.at(-1).promise;
    };
    const f = gateWith({ probe, probeTimeoutMs: 10_000 });
    const answer = (result) => {
      probes.at(-1).resolve(result);
      return f.clock.settle();
    };
    const pause = async () => Promise.all([f.fail(BAD), answer(false)]);
    return { ...f, probes, answer, pause };
  }

  it.each([
    ...[undefined, null, 0, "", Number.NaN, true].map((result) => [
      `returns ${result === "" ? "an empty text" : result}`,
      () => result,
      false,
    ]),
    ["resolves with nothing", async () => undefined, false],
    ["emits 0", () => of(0), false],
    ["returns false", () => false, true],
    ["resolves with false", async () => false, true],
    ["emits false", () => of(false), true],
    ["throws", raise, true],
    ["rejects without an error", () => Promise.reject(), true],
    ["emits an error", () => throwError(() => BAD), true],
    ["never emits", () => NEVER, true],
  ])("fails only with false, an error or a timeout: one that %s", async (_, probe, isOutage) => {
    const { clock, gate, fail } = gateWith({ probe, probeTimeoutMs: 50 });
    const [outage] = await Promise.all([fail(BAD), clock.advance(50)]);
    expect([outage, gate.isOn, gate.hasFailedProbe]).toEqual([isOutage ? {} : undefined, isOutage, isOutage]);
  });

  it("is not asked about an error that speaks for itself", async () => {
    const { fail, probes } = withProbe();
    expect([await fail(FINAL), await fail(down()), probes]).toEqual([undefined, {}, []]);
  });

  it("answers the failures during a successful call with one more call", async () => {
    const { clock, gate, fail, probes, answer } = withProbe();
    const [first, ...later] = [fail(BAD), fail(BAD), fail(BAD)];
    expect([probes.length, gate.isProbing]).toEqual([1, true]);
    await answer(true);
    expect([await isSettled(first), await isSettled(later[0]), probes.length]).toEqual([true, false, 2]);
    await answer(true);
    expect(await Promise.all([first, ...later])).toEqual([undefined, undefined, undefined]);
    expect([probes.length, gate.isProbing, clock.pendingTimers]).toEqual([2, false, 0]);
  });

  it.each([
    ["fails", (f) => f.answer(false), false],
    ["exceeds its time limit", (f) => f.clock.advance(10_000), true],
    ["is cut off by a drain", (f) => f.gate.onLeaving(), true],
    ["is cut off by a stop", (f) => f.gate.stop(), true],
  ])("excuses the failures that wait for the next call too if a call %s", async (_, end, isAborted) => {
    const f = withProbe();
    const outages = [];
    for (let i = 0; i < 3; i++) void f.fail(BAD).then((outage) => outages.push(outage));
    await end(f);
    await f.clock.settle();
    expect([outages, f.probes.map(({ signal }) => signal.aborted)]).toEqual([[{}, {}, {}], [isAborted]]);
  });

  it("gives a failure after an outage an answer of its own", async () => {
    const { clock, gate, fail, answer } = withProbe();
    await Promise.all([fail(BAD), fail(BAD), answer(false)]);
    await clock.advance(100);
    await answer(true);
    expect([gate.isOn, (await Promise.all([fail(BAD), answer(true)]))[0]]).toEqual([false, undefined]);
  });

  it("is called once for the failures of a batch", async () => {
    const { gate, start, probes, answer } = withProbe();
    const batch = {};
    const answers = [gate.onFailure(start(), BAD, false, batch), gate.onFailure(start(), BAD, false, batch)];
    await answer(true);
    expect([await isSettled(answers[1]), probes.length]).toEqual([true, 1]);
  });

  it.each(["drains", "has stopped"])("is not called for a consumer that %s", async (state) => {
    const { gate, workers, fail, probes } = withProbe();
    if (state === "drains") workers.isDraining = true;
    else gate.stop();
    expect([await fail(BAD), probes]).toEqual([{}, []]);
  });

  it("skips the trials of its outage while only a draining consumer has messages", async () => {
    const { clock, gate, workers, messageOf, probes, pause } = withProbe();
    await pause();
    workers.waiting = [messageOf("a")];
    workers.isDraining = true;
    gate.onLeaving();
    await clock.advance(1000);
    expect([probes.length, gate.isOn]).toEqual([1, true]);
    workers.waiting.push({ entry: { owner: { messages: { isDraining: false } } } });
    await clock.advance(100);
    expect(probes.length).toBe(2);
  });

  it("takes the trials of its outage, in which no message starts and no failure counts", async () => {
    const { clock, gate, start, fail, probes, answer, pause, reasons } = withProbe();
    const running = [start("b"), start("c")];
    await pause();
    expect(await fail(BAD, running[0])).toEqual({});
    for (const [index, ms] of [100, 100, 200, 400].entries()) {
      await clock.advance(ms - 1);
      // This report neither moves the trial nor replaces the reason.
      await fail(down(), running[1]);
      expect([probes.length, gate.room]).toEqual([index + 1, 0]);
      expect(reasons()).toEqual([expect.stringMatching(/pauses, because its probe fails.*returned false/)]);
      await clock.advance(1);
      await answer(ms === 400);
    }
    expect([gate.isOn, reasons()]).toEqual([false, []]);
  });

  it("takes over a reported outage if it fails after a trial", async () => {
    const { gate, fail, pause } = withProbe();
    await fail(down());
    await pause();
    expect(gate.hasFailedProbe).toBe(true);
  });

  it("does not end an outage that an error has reported meanwhile", async () => {
    const { gate, fail, answer } = withProbe();
    await Promise.all([fail(BAD), fail(down()), answer(true)]);
    expect([gate.isOn, gate.hasFailedProbe]).toEqual([true, false]);
  });

  it.each([
    [100, false],
    [101, true],
  ])("that succeeds while an error has asked for %d ms keeps the pause: %s", async (ms, isOn) => {
    const { clock, gate, start, fail, probes, answer, pause } = withProbe();
    const running = start("b");
    await pause();
    await clock.advance(100);
    await fail(down(ms), running);
    await answer(true);
    await clock.advance(100);
    expect([gate.isOn, probes.length]).toEqual([isOn, 2]);
    await clock.advance(1);
    expect(probes.length).toBe(isOn ? 3 : 2);
  });

  it("is postponed by an error that asks for a wait", async () => {
    const { clock, start, fail, probes, pause } = withProbe();
    const running = start("b");
    await pause();
    await fail(down(3000), running);
    await clock.advance(2999);
    expect(probes).toHaveLength(1);
  });

  it("has no say after its time limit", async () => {
    const { clock, gate, fail, probes, reasons } = withProbe();
    void fail(BAD);
    await clock.advance(9999);
    expect(gate.isOn).toBe(false);
    await clock.advance(1);
    expect(reasons()).toEqual([expect.stringContaining("the probe did not finish within 10000 ms")]);
    await clock.advance(100);
    probes[0].resolve(true);
    await clock.settle();
    expect([gate.isOn, gate.isProbing]).toEqual([true, true]);
  });

  it.each([
    [true, "resumes"],
    [false, "has not resumed"],
  ])("is a stall after 5 s, which ends with its answer %s", async (result, text) => {
    const { clock, lines, fail, answer, reasons } = withProbe();
    void fail(BAD);
    await clock.advance(5000);
    expect(reasons()).toEqual(["slowHandler: the consumer of s waits for its probe"]);
    await answer(result);
    expect([reasons().length, lines.at(-1).text]).toEqual([result ? 0 : 1, expect.stringContaining(text)]);
  });

  it("is called again for the other consumers if one leaves during an outage", async () => {
    const { workers, messageOf, clock, gate, probes, pause, reasons } = withProbe();
    await pause();
    await clock.advance(6000);
    expect(reasons()).toHaveLength(1);
    workers.waiting = [messageOf("b")];
    gate.onLeaving();
    await clock.advance(100);
    expect(probes.map(({ signal }) => signal.aborted)).toEqual([false, true, false]);
  });

  it("lets run go on after an outage that several handlers have met at once", async () => {
    const { broker, clock, consumer } = await startConsumer({ type: "Shared" });
    let isDown = true;
    const stored = [];
    const probe = vi.fn(async () => (isDown ? raise() : 0));
    const handle = (message) => (isDown ? raise() : stored.push(message.text()));
    void consumer.run(handle, { concurrency: 3, circuitBreaker: { probe } });
    await clock.advance(0);
    for (const [entryId, text] of ["a", "b", "c"].entries()) broker.deliver({ entryId, texts: [text] });
    await clock.advance(500);
    isDown = false;
    await clock.advance(1000);
    expect(stored.sort()).toEqual(["a", "b", "c"]);
  });
});

it("calls the probe outside the context of the failed call", async () => {
  const steps = [];
  const isolated = (call) => steps.push("isolated") && call();
  const { clock, fail } = gateWith({ probe: () => void steps.push("probe"), probeTimeoutMs: 1000 }, { isolated });
  await Promise.all([fail(BAD), clock.advance(100)]);
  expect(steps).toEqual(["isolated", "probe"]);
});
