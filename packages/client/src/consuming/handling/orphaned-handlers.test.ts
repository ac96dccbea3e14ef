import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { MessageId } from "../../messages/message-id.ts";
import { acknowledging, messages$ } from "../../rxjs/index.ts";
import { acks, start, type WithConsumer } from "../../testing/consumer-fixture.ts";

const aborted = (signal) => new Promise((resolve) => signal.addEventListener("abort", resolve));

/** Gives the consumer a message of each of its topics. */
async function deliver(f: WithConsumer): Promise<void> {
  await f.settle();
  for (const { consumerId } of f.broker.of(CommandType.SUBSCRIBE))
    f.broker.deliver({ entryId: 0, texts: ["a"], consumerId });
  // A batch first waits for more messages.
  await f.clock.advance(1000);
}

/** Deletes the first topic of the consumer, which learns that when it subscribes again. */
async function deleteTopic(f: WithConsumer): Promise<void> {
  const [{ consumerId }] = f.broker.of(CommandType.SUBSCRIBE);
  f.broker.refuse(CommandType.SUBSCRIBE, ServerError.TopicNotFound);
  f.broker.connection.send({ type: CommandType.CLOSE_CONSUMER, body: { consumerId, requestId: 0 } });
  await f.clock.advance(1000);
}

/** Returns a function that tells whether a promise has resolved. */
function watch(promise: Promise<unknown>): () => boolean {
  let isDone = false;
  void promise.then(() => (isDone = true));
  return () => isDone;
}

const ENDINGS: Record<string, (f: WithConsumer) => Promise<unknown>> = {
  unsubscribe: (f) => f.consumer.unsubscribe(),
  "consumer.close after the deletion of the topic": (f) => deleteTopic(f).then(() => f.consumer.close()),
  "client.close after the deletion of the topic": (f) => deleteTopic(f).then(() => f.client.close()),
  "a close during which the topic is deleted": (f) => Promise.all([f.consumer.close(), deleteTopic(f)]),
};

describe.each(Object.keys(ENDINGS))("%s", (ending) => {
  /** Starts the ending, and lets far less time pass than its deadline allows. */
  async function end(f: WithConsumer): Promise<() => boolean> {
    const isEnded = watch(ENDINGS[ending](f));
    for (let i = 0; i < 20; i++) await f.settle();
    await f.clock.advance(1000);
    return isEnded;
  }

  it.each(["run", "runBatches"])("aborts the signal of a handler of %s at once", async (call) => {
    const f = await start();
    f.consumer[call]((_, { signal }) => aborted(signal)).catch(() => undefined);
    await deliver(f);
    const isEnded = await end(f);
    expect([isEnded(), acks(f)]).toEqual([true, []]);
  });

  it.each<[string, (work: () => Promise<void>) => Promise<WithConsumer>]>([
    ["a listener", (work) => start({ messageListener: work })],
    [
      "a handler",
      async (work) => {
        const f = await start();
        f.consumer.run(work).catch(() => undefined);
        return f;
      },
    ],
    [
      "acknowledging",
      async (work) => {
        const f = await start();
        messages$(f.consumer)
          .pipe(acknowledging(work))
          .subscribe({ error: () => undefined });
        return f;
      },
    ],
  ])("still waits for %s that uses no signal", async (_, startWith) => {
    const work = Promise.withResolvers<void>();
    const f = await startWith(() => work.promise);
    await deliver(f);
    const isEnded = await end(f);
    expect(isEnded()).toBe(false);
    work.resolve();
    await f.settle();
    expect(isEnded()).toBe(true);
  });
});

describe.each(["before", "during"])("if the topic is deleted %s a drain, the drain", (when) => {
  async function drain(f: WithConsumer): Promise<() => boolean> {
    if (when === "before") await deleteTopic(f);
    const isEnded = watch(f.client.close({ drain: true }));
    await (when === "during" ? deleteTopic(f) : f.clock.advance(1000));
    return isEnded;
  }

  it.each(["run", "runBatches"])("ends as soon as the handler of %s returns", async (call) => {
    const f = await start();
    const work = Promise.withResolvers<void>();
    f.consumer[call](() => work.promise).catch(() => undefined);
    await deliver(f);
    const isEnded = await drain(f);
    expect(isEnded()).toBe(false);
    work.resolve();
    await f.clock.advance(100);
    expect([isEnded(), f.lines.join()]).toEqual([true, expect.not.stringContaining("not finished")]);
  });

  it.each([
    ["acknowledge", {}],
    ["acknowledge", { ackTimeoutMs: 60_000 }],
    ["acknowledge", { topic: undefined, topics: ["gone", "kept"] }],
    ["negativeAcknowledge", {}],
    ["negativeAcknowledge", { topic: undefined, topics: ["gone", "kept"] }],
  ])("waits for the messages from receive until %s, with %j", async (call, options) => {
    const f = await start(options);
    await deliver(f);
    const received = await f.consumer.batchReceive({ timeoutMs: 0, maxNumMessages: options.topics?.length ?? 1 });
    const isEnded = await drain(f);
    expect(isEnded()).toBe(false);
    await Promise.allSettled(received.map(async (message) => f.consumer[call](message)));
    await f.clock.advance(1000);
    expect(isEnded()).toBe(true);
  });
});

describe("unsubscribe", () => {
  it.each([
    ["the reason of its signal", (reason) => reason, 0],
    ["an error with that reason as its cause", (cause) => new Error("aborted", { cause }), 0],
    ["an error of its own", () => new Error("on purpose"), 1],
  ])("reports only real failures of a handler that throws %s", async (_, errorOf, failures) => {
    const f = await start();
    const onError = vi.fn();
    const handler = (_, { signal }) => aborted(signal).then(() => Promise.reject(errorOf(signal.reason)));
    const running = f.consumer.run(handler, { onError });
    await deliver(f);
    await Promise.all([f.consumer.unsubscribe(), running, f.settle()]);
    expect(onError).toHaveBeenCalledTimes(failures);
  });

  it.each(["run", "runBatches"])("keeps the signal of a handler of %s that awaits it", async (call) => {
    const f = await start();
    const work = Promise.withResolvers<void>();
    const signals: AbortSignal[] = [];
    const running = f.consumer[call](async (_, { signal }) => {
      await f.consumer.unsubscribe();
      signals.push(signal);
      await work.promise;
    });
    await deliver(f);
    await f.clock.advance(1000);
    expect(signals.map((signal) => signal.aborted)).toEqual([false]);
    work.resolve();
    await running;
  });

  it("does not log that the subscription resumes after a slow handler", async () => {
    const f = await start();
    const work = Promise.withResolvers<void>();
    const running = f.consumer.run(() => work.promise);
    await deliver(f);
    await f.clock.advance(12_000);
    const unsubscribed = f.consumer.unsubscribe();
    await f.settle();
    work.resolve();
    await Promise.all([unsubscribed, running]);
    expect(f.lines.join()).toContain("subscription s has not resumed");
  });
});

describe("a close keeps the signal", () => {
  it.each<[string, (f: WithConsumer) => unknown]>([
    ["a reconnection", (f) => f.broker.connection.drop()],
    ["a seek", (f) => void f.consumer.seek(MessageId.earliest).catch(() => undefined)],
  ])("of a handler after %s", async (_, release) => {
    const f = await start();
    const signals: AbortSignal[] = [];
    void f.consumer.run((_, { signal }) => {
      signals.push(signal);
      return aborted(signal);
    });
    await deliver(f);
    release(f);
    await f.clock.advance(1000);
    void f.consumer.close();
    await f.clock.advance(1000);
    expect(signals.map((signal) => signal.aborted)).toEqual([false]);
  });

  it("of a batch that also has a message of a topic that still exists", async () => {
    const f = await start({ topic: undefined, topics: ["gone", "kept"] });
    const work = Promise.withResolvers<void>();
    const calls: [number, AbortSignal][] = [];
    const handler = (messages, { signal }) => {
      calls.push([messages.length, signal]);
      return work.promise;
    };
    void f.consumer.runBatches(handler, { maxMessages: 2, maxWaitMs: 1000 });
    await deliver(f);
    await deleteTopic(f);
    const closed = f.consumer.close();
    await f.clock.advance(1000);
    expect(calls.map(([count, signal]) => [count, signal.aborted])).toEqual([[2, false]]);
    work.resolve();
    await closed;
    expect(acks(f)).toEqual([["individual", "0"]]);
  });
});
