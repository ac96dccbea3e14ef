import { multiplierRedeliveryBackoff } from "@pulsewire/client";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import { concatAll, defer, NEVER, Observable, of, Subject, throwError } from "rxjs";
import { describe, expect, it } from "vitest";
import { inTurns } from "../combinations.ts";
import { startLogged } from "./logged-client.ts";

async function start(options = {}) {
  const logged = await startLogged();
  await logged.client.send("t", "a");
  const subscription = { topic: "t", subscription: "s", initialPosition: "Earliest", type: "Shared" };
  const consumer = await logged.client.subscribe({ ...subscription, ...options });
  const backlog = async () => {
    await logged.t.time.advance(500, { timeoutMs: 0 });
    return (await logged.t.admin.topics.stats("t")).subscriptions.s.msgBacklog;
  };
  return { ...logged, consumer, backlog };
}

const failing = () => Promise.reject(new Error("on purpose"));

describe.each([
  ["run", (consumer, work, options) => consumer.run(() => work, options)],
  ["run with an async handler", (consumer, work, options) => consumer.run(async () => work, options)],
  ["run in a transaction", (consumer, work, options) => consumer.run(() => work, { ...options, transaction: true })],
  ["runBatches", (consumer, work, options) => consumer.runBatches(() => work, options)],
  ["runBatches with an async handler", (consumer, work, options) => consumer.runBatches(async () => work, options)],
])("%s", (_, run) => {
  it("acknowledges a message when its observable completes", async () => {
    await using s = await start();
    const work = new Subject();
    void run(s.consumer, work);
    await s.t.time.advance(500, { timeoutMs: 0 });
    expect(work.observed).toBe(true);
    work.next(1);
    expect(s.consumer.stats().acknowledged).toBe(0);
    work.complete();
    expect([await s.backlog(), s.lines]).toEqual([0, []]);
  });

  it("retries a message whose observable fails", async () => {
    await using s = await start({ negativeAckRedeliveryDelayMs: 5000 });
    let calls = 0;
    void run(
      s.consumer,
      defer(() => (calls++ === 0 ? throwError(() => new Error("on purpose")) : of(1))),
    );
    expect([await s.backlog(), calls]).toEqual([1, 1]);
    await s.t.time.advance(6000);
    expect([await s.backlog(), calls]).toEqual([0, 2]);
  });

  it("unsubscribes at the time limit", async () => {
    await using s = await start();
    let ended = 0;
    void run(s.consumer, new Observable(() => () => ended++), { handlerTimeoutMs: 1000 });
    await s.t.time.advance(3000, { timeoutMs: 0 });
    expect([ended, await s.backlog()]).toEqual([1, 1]);
  });
});

it("a listener's observable runs", async () => {
  await using s = await start({ messageListener: (message, consumer) => defer(() => consumer.acknowledge(message)) });
  expect(await s.backlog()).toBe(0);
});

it("leaves alone a result that only has a method subscribe", async () => {
  await using s = await start();
  void s.consumer.run(() => ({ subscribe: () => expect.unreachable(), source: NEVER }));
  expect([await s.backlog(), s.lines]).toEqual([0, []]);
});

async function* generator() {
  yield 1;
}

const EFFECT_3 = Symbol.for("effect/Effect");
/** Imitates a value of the library Effect, which takes too long to load for a quick test. */
const effect = (mark, fields = {}) => ({ [mark]: {}, [Symbol.iterator]: () => [].values(), ...fields });

const acknowledged = (consumer, handler) => messages$(consumer).pipe(acknowledging(handler));

const WAYS = [
  ["run", (consumer, handler) => consumer.run(handler)],
  ["run with an async handler", (consumer, handler) => consumer.run(async () => handler())],
  ["runBatches", (consumer, handler) => consumer.runBatches(handler)],
  [
    "acknowledging with an async function",
    (consumer, handler) => acknowledged(consumer, async () => handler()).subscribe(),
  ],
  ["acknowledging", (consumer, handler) => acknowledged(consumer, handler).subscribe()],
];

describe.each(WAYS)("%s", (way, run) => {
  it("waits for each promise and observable of an array", async () => {
    await using s = await start();
    const [promised, observed, nested] = [Promise.withResolvers(), new Subject(), new Subject()];
    void run(s.consumer, () => [7, promised.promise, observed, [null, Promise.resolve([nested])]]);
    for (const finish of [() => observed.complete(), promised.resolve, () => nested.complete()]) {
      expect(await s.backlog()).toBe(1);
      finish();
    }
    expect([await s.backlog(), s.lines]).toEqual([0, []]);
  });

  it("retries a message with a failed part only once its other parts have ended", async () => {
    await using s = await start({ negativeAckRedeliveryDelayMs: 100 });
    const slow = Promise.withResolvers();
    let calls = 0;
    void run(s.consumer, () => (calls++ === 0 ? [slow.promise, failing(), of(1)] : []));
    expect([await s.backlog(), await s.backlog(), calls]).toEqual([1, 1, 1]);
    slow.resolve();
    expect([await s.backlog(), calls, s.lines]).toEqual([0, 2, [expect.stringContaining("on purpose")]]);
  });

  it("acknowledges at once if an array has only values, such as a store or a closed subscription", async () => {
    await using s = await start();
    const store = { getState: () => 1, "@@observable": () => NEVER };
    void run(s.consumer, () => [{ id: 1 }, "a", [store], of(1).subscribe()]);
    expect([await s.backlog(), s.lines]).toEqual([0, []]);
  });

  it("acknowledges finished values that have the mark of an Effect", async () => {
    await using s = await start();
    const option = effect(EFFECT_3, { [Symbol.for("effect/Option")]: {}, _tag: "None" });
    const right = effect(EFFECT_3, { [Symbol.for("effect/Either")]: {}, _tag: "Right" });
    void run(s.consumer, () => [option, right, effect("~effect/Effect", { _tag: "Success" })]);
    expect([await s.backlog(), s.lines]).toEqual([0, []]);
  });

  const unawaited = [
    ["an open subscription in an array", () => [of(1), NEVER.subscribe()], "return the observable"],
    ["a generator in an array", () => [generator()], "use an async function"],
    ["a function in an array", () => [1, failing], "call it"],
    ["a function", () => failing, "call it"],
    ["an Effect", () => effect("~effect/Effect"), "return Effect.runPromise"],
    ["a failed Exit", () => effect(EFFECT_3, { _tag: "Failure" }), "a failed Exit"],
    ["an open subscription", () => NEVER.subscribe(), "return the observable"],
    [
      "a generator",
      () =>
        (function* () {
          yield 1;
        })(),
      "use an async function",
    ],
    ["an async generator", generator, "use an async function"],
  ];
  // RxJS runs a generator itself, and rejects a subscription.
  const failures = way === "acknowledging" ? unawaited.slice(0, 6) : unawaited;
  const row = WAYS.findIndex(([name]) => name === way);
  it.each(inTurns(row, 2, failures))("fails for %s", async (_, handler, advice) => {
    await using s = await start();
    void run(s.consumer, handler);
    expect([await s.backlog(), s.lines]).toEqual([1, [expect.stringContaining(advice)]]);
  });
});

it("acknowledging emits the parts of an array, and runs each observable once", async () => {
  await using s = await start();
  let runs = 0;
  const parts = () => [Promise.resolve("a"), defer(() => of(`b${++runs}`))];
  const values = [];
  acknowledged(s.consumer, parts)
    .pipe(concatAll())
    .subscribe((value) => values.push(value));
  expect([await s.backlog(), values]).toEqual([0, ["a", "b1"]]);
});

it.each([
  [{}, "next attempt in 60 s, as set by negativeAckRedeliveryDelayMs"],
  [
    { type: "Exclusive", negativeAckRedeliveryDelayMs: 2500 },
    "next attempt in 2.5 s, as set by negativeAckRedeliveryDelayMs",
  ],
  [
    { negativeAckRedeliveryBackoff: multiplierRedeliveryBackoff() },
    "next attempt in 1 s, as set by negativeAckRedeliveryBackoff",
  ],
  [
    { retryEnable: true, negativeAckRedeliveryDelayMs: 7000 },
    "next attempt in 7 s, as set by negativeAckRedeliveryDelayMs",
  ],
  [{ messageListener: failing, ackTimeoutMs: 3000 }, "next attempt in 3 s, as set by ackTimeoutMs"],
])("the log of a failure says when the next attempt comes: %o", async (options, next) => {
  await using s = await start(options);
  if (options.messageListener === undefined) void s.consumer.run(failing);
  await s.backlog();
  expect(s.lines[0].split("\n")[0]).toMatch(new RegExp(`subscription s\\); ${next}$`));
});

it.each([{}, { retryEnable: true }, { type: "Key_Shared" }])(
  "the log of the last failure promises no attempt: %o",
  async (options) => {
    await using s = await start({
      ...options,
      negativeAckRedeliveryDelayMs: 1000,
      deadLetterPolicy: { maxRedeliverCount: 1 },
    });
    void s.consumer.run(failing);
    await s.t.time.advance(10_000);
    const failures = s.lines.filter((line) => line.includes("the handler failed"));
    expect(failures.map((line) => line.includes("next attempt"))).toEqual([true, false]);
  },
);
