import { describe, expect, it } from "vitest";
import type { Message } from "../../messages/message.ts";
import { MessageId } from "../../messages/message-id.ts";
import { acks, raise, redelivered, start, type WithConsumer } from "../../testing/consumer-fixture.ts";
import { isSettled } from "../../testing/fixture.ts";
import type { Consumer } from "../options/consumer.ts";
import type { ConsumerOptions } from "../options/consumer-options.ts";

const SHARED = { type: "Shared", acknowledgmentGroupTimeMs: 0, negativeAckRedeliveryDelayMs: 100 } as const;

/** Loses the connection while the first message is being processed. The broker then delivers the message again. */
async function interrupted(
  options: Partial<ConsumerOptions> = {},
): Promise<WithConsumer & { gate: PromiseWithResolvers<void> }> {
  const f = await start({ ...SHARED, ...options });
  return { ...f, gate: Promise.withResolvers<void>() };
}

async function reconnectDuringFirst(f: WithConsumer): Promise<void> {
  await f.settle();
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.settle();
  f.broker.connection.drop();
  await f.clock.advance(1000);
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.settle();
}

describe("a message that is redelivered while consumer.run processes it", () => {
  it("is not processed again if the handler succeeds, and is acknowledged on the new connection", async () => {
    const f = await interrupted();
    let calls = 0;
    void f.consumer.run(() => {
      calls++;
      return f.gate.promise;
    });
    await reconnectDuringFirst(f);
    f.gate.resolve();
    await f.clock.advance(1000);
    expect(calls).toBe(1);
    expect(acks(f)).toContainEqual(["individual", "0"]);
  });

  it("is redelivered again if the handler fails, even with free workers", async () => {
    const f = await interrupted();
    void f.consumer.run(() => f.gate.promise.then(raise), { concurrency: 2 });
    await reconnectDuringFirst(f);
    f.gate.resolve();
    await f.clock.advance(1000);
    expect([acks(f), redelivered(f)]).toEqual([[], [[0]]]);
  });

  it("is not acknowledged if the handler negatively acknowledges it", async () => {
    const f = await interrupted();
    void f.consumer.run(async (message) => {
      await f.gate.promise;
      f.consumer.negativeAcknowledge(message);
    });
    await reconnectDuringFirst(f);
    f.gate.resolve();
    await f.clock.advance(1000);
    expect(acks(f)).toEqual([]);
  });
});

it("a batch returns to the broker once its handlers have finished and all its failed messages are due", async () => {
  const f = await start(SHARED);
  const gate = Promise.withResolvers<void>();
  const started: string[] = [];
  void f.consumer.run(async (message) => {
    if (started.push(message.text()) === 2) await gate.promise;
    f.consumer.negativeAcknowledge(message);
  });
  await f.settle();
  f.broker.deliver({ entryId: 0, texts: ["a", "b"] });
  await f.clock.advance(1050);
  gate.resolve();
  await f.clock.advance(99);
  expect(redelivered(f)).toEqual([]);
  await f.clock.advance(1);
  expect(redelivered(f)).toEqual([[0]]);
  f.broker.deliver({ entryId: 0, texts: ["a", "b"] });
  await f.settle();
  expect([started, acks(f)]).toEqual([["a", "b", "a", "b"], []]);
});

it.each<[string, (message: Message, consumer: Consumer, gate: Promise<void>) => Promise<void>]>([
  ["fails", (_message, _consumer, gate) => gate.then(raise)],
  [
    "negatively acknowledges its message",
    async (message, consumer, gate) => {
      consumer.negativeAcknowledge(message);
      await gate;
    },
  ],
])("a message listener that %s receives the message again after a reconnect", async (_how, work) => {
  const started: string[] = [];
  const gate = Promise.withResolvers<void>();
  const messageListener = (message: Message, consumer: unknown): Promise<void> => {
    started.push(message.text());
    return work(message, consumer as Consumer, gate.promise);
  };
  const f = await interrupted({ messageListener });
  await reconnectDuringFirst(f);
  gate.resolve();
  await f.clock.advance(100);
  if (redelivered(f).length > 0 && started.length === 1) f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.settle();
  expect(started).toEqual(["a", "a"]);
});

it("a handler that fails while the consumer drains does not delay closing", async () => {
  const f = await start({ type: "Key_Shared" });
  const gate = Promise.withResolvers<void>();
  void f.consumer.run(() => gate.promise.then(raise));
  await f.settle();
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.settle();
  const closing = f.consumer.close({ drain: true });
  gate.resolve();
  await f.clock.advance(100);
  expect(await isSettled(closing)).toBe(true);
});

it("a message whose handler fails after run was stopped keeps its delay in the next run", async () => {
  const f = await start({ type: "Exclusive", negativeAckRedeliveryDelayMs: 5000 });
  const stopping = new AbortController();
  const gate = Promise.withResolvers<void>();
  const first = f.consumer.run(() => gate.promise.then(raise), { signal: stopping.signal });
  await f.settle();
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.settle();
  stopping.abort();
  gate.resolve();
  await first;
  const started: string[] = [];
  void f.consumer.run((message) => started.push(message.text()));
  await f.clock.advance(4999);
  expect(started).toEqual([]);
  await f.clock.advance(1);
  expect(started).toEqual(["a"]);
});

it.each([
  ["run", {}, ["b1", "a1", "a2"]],
  ["runBatches", {}, ["b1", "a1", "a2"]],
  ["run", { orderedByKey: false }, ["a2", "b1", "a1"]],
] as const)("a retry keeps its delay and its attempts over restarts of %s with %j", async (call, options, order) => {
  const f = await start({ type: "Key_Shared", negativeAckRedeliveryDelayMs: 5000 });
  const failing = new AbortController();
  const first = f.consumer.run(raise, { signal: failing.signal });
  await f.settle();
  const deliver = (entryId, text) => f.broker.deliver({ entryId, texts: [text], metadata: { partitionKey: text[0] } });
  deliver(0, "a1");
  await f.clock.advance(1000);
  failing.abort();
  await first;
  deliver(1, "a2");
  deliver(2, "b1");
  const started: string[] = [];
  const handler = (given) => void started.push(...[given].flat().map((message) => message.text()));
  for (const ms of [1000, 1000, 1999, 500]) {
    expect(started).not.toContain("a1");
    const stopping = new AbortController();
    const running = f.consumer[call](handler, { ...options, signal: stopping.signal });
    await f.clock.advance(ms);
    stopping.abort();
    await running;
  }
  expect(started).toEqual(order);
});

it("a message that is being processed during a seek is processed again", async () => {
  const f = await start({ type: "Exclusive" });
  const gate = Promise.withResolvers<void>();
  const started: string[] = [];
  void f.consumer.run((message) => (started.push(message.text()) === 1 ? gate.promise : undefined), { concurrency: 2 });
  await f.settle();
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.settle();
  const seeking = f.consumer.seek(MessageId.earliest);
  await f.settle();
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.clock.advance(1000);
  await seeking;
  expect(started).toEqual(["a", "a"]);
  const before = acks(f);
  gate.resolve();
  await f.clock.advance(1000);
  expect(acks(f)).toEqual(before);
});

it("messages that wait for a retry are received in order after run was stopped", async () => {
  const f = await start({ type: "Key_Shared", ackTimeoutMs: 10_000, negativeAckRedeliveryDelayMs: 5000 });
  const stopping = new AbortController();
  const first = f.consumer.run(raise, { signal: stopping.signal, concurrency: 4 });
  await f.settle();
  for (let entryId = 0; entryId < 4; entryId++) f.broker.deliver({ entryId, texts: [`m${entryId}`] });
  await f.clock.advance(100);
  stopping.abort();
  await first;
  const started: string[] = [];
  void f.consumer.run((message) => started.push(message.text()));
  await f.clock.advance(4900);
  expect(started).toEqual(["m0", "m1", "m2", "m3"]);
});

it("a message listener that has failed does not delay closing", async () => {
  const f = await start({ messageListener: raise });
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.settle();
  const closing = f.consumer.close({ drain: true });
  await f.settle();
  expect(await isSettled(closing)).toBe(true);
});

it.each(["before", "after"])(
  "a key ends with its newest message if that finishes %s a redelivery of older ones",
  async (when) => {
    const f = await interrupted({ type: "Key_Shared" });
    const started: string[] = [];
    const deliver = (): Promise<void> => {
      for (const entryId of [1, 2])
        f.broker.deliver({ entryId, texts: [`v${entryId}`], metadata: { partitionKey: "k" } });
      return f.settle();
    };
    void f.consumer.run((message) => (started.push(message.text()) === 2 ? f.gate.promise : undefined));
    await deliver();
    f.broker.connection.drop();
    await f.settle();
    if (when === "before") f.gate.resolve();
    await f.clock.advance(1000);
    expect(acks(f)).toEqual([["individual", "1"]]);
    await deliver();
    f.gate.resolve();
    await f.settle();
    expect(started).toEqual(["v1", "v2", "v1", "v2"]);
  },
);
