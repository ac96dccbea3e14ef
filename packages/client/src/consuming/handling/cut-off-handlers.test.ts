import { CommandType, encodeBatch, ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { acks, start } from "../../testing/consumer-fixture.ts";
import { isSettled } from "../../testing/fixture.ts";
import { coordinateTransactions } from "../../testing/transaction-fixture.ts";

const UNGROUPED = { type: "Exclusive", acknowledgmentGroupTimeMs: 0 };
const hang = () => new Promise(() => undefined);

describe("the deadline of a consumer's drain", () => {
  it.each([
    ["keeps the signal of a handler whose open transaction has acknowledged the message", () => undefined, false],
    ["aborts a handler whose transaction is ending", (transaction) => void transaction.commit(), true],
  ])("%s", async (_, next, isAborted) => {
    const f = await start(UNGROUPED);
    coordinateTransactions(f.broker);
    f.broker.on(CommandType.END_TXN, () => true);
    const transaction = await f.client.newTransaction();
    const signals = [];
    void f.consumer.run(async (message, { signal }) => {
      signals.push(signal);
      await f.consumer.acknowledge(message, { transaction });
      next(transaction);
      await hang();
    });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.clock.advance(100);
    const closing = f.consumer.close({ drain: true, timeoutMs: 300 });
    await f.clock.advance(1000);
    expect([await closing, signals[0].aborted]).toEqual([{ drained: false }, isAborted]);
  });

  it("does not pass the own error of an aborted handler to onError", async () => {
    const f = await start(UNGROUPED);
    const onError = vi.fn(() => "acknowledge");
    const handler = (_, { signal }) =>
      new Promise((_, reject) => signal.addEventListener("abort", () => reject(new Error("on purpose"))));
    void f.consumer.run(handler, { onError });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.settle();
    void f.consumer.close({ drain: true, timeoutMs: 300 });
    await f.clock.advance(1000);
    expect([onError.mock.calls.length, acks(f)]).toEqual([0, []]);
  });
});

describe("a close after the deletion of one of two topics", () => {
  it("aborts only the handler of the deleted topic, and acknowledges the other message", async () => {
    const f = await start({ ...UNGROUPED, topic: undefined, topics: ["gone", "kept"] });
    const work = Promise.withResolvers();
    const signals = [];
    void f.consumer.run((_, { signal }) => signals.push(signal) && work.promise, { concurrency: 2 });
    const subscribed = f.broker.of(CommandType.SUBSCRIBE);
    for (const [entryId, { consumerId }] of subscribed.entries())
      f.broker.deliver({ entryId, texts: ["a"], consumerId });
    await f.settle();
    f.broker.refuse(CommandType.SUBSCRIBE, ServerError.TopicNotFound);
    const body = { consumerId: subscribed[0].consumerId, requestId: 0 };
    f.broker.connection.send({ type: CommandType.CLOSE_CONSUMER, body });
    await f.clock.advance(1000);
    const closing = f.consumer.close();
    await f.clock.advance(1000);
    expect(signals.map(({ aborted }) => aborted)).toEqual([true, false]);
    work.resolve();
    await closing;
    expect(acks(f)).toEqual([["individual", "1"]]);
  });
});

it("reports the failure of a handler whose subscription is gone, if no close has aborted it", async () => {
  const f = await start({ ...UNGROUPED, topic: undefined, topics: ["gone", "kept"] });
  const work = Promise.withResolvers();
  const onError = vi.fn();
  void f.consumer.run(() => work.promise, { onError });
  const [{ consumerId }] = f.broker.of(CommandType.SUBSCRIBE);
  f.broker.deliver({ entryId: 0, texts: ["a"], consumerId });
  await f.settle();
  f.broker.refuse(CommandType.SUBSCRIBE, ServerError.TopicNotFound);
  f.broker.connection.send({ type: CommandType.CLOSE_CONSUMER, body: { consumerId, requestId: 0 } });
  await f.clock.advance(1000);
  work.reject(new Error("on purpose"));
  await f.settle();
  expect(onError).toHaveBeenCalledOnce();
});

it("a batch handler that exceeds its time limit has its signal aborted, and acknowledges nothing", async () => {
  const f = await start(UNGROUPED);
  const reasons = [];
  const handler = (_, { signal }) =>
    new Promise((resolve) => signal.addEventListener("abort", () => resolve(reasons.push(signal.reason.code))));
  void f.consumer.runBatches(handler, { maxMessages: 2, handlerTimeoutMs: 500 });
  for (const entryId of [0, 1]) f.broker.deliver({ entryId, texts: ["a"] });
  await f.clock.advance(499);
  expect(reasons).toEqual([]);
  await f.clock.advance(100);
  expect([reasons, acks(f)]).toEqual([["Timeout"], []]);
});

it("a drain does not wait for the rest of a batch that stays behind a failed message", async () => {
  const f = await start({ ...UNGROUPED, batchIndexAckEnabled: false });
  const work = Promise.withResolvers();
  const started = [];
  void f.consumer.run((message) => started.push(message.text()) && work.promise, { orderedByKey: true });
  const messages = [..."ab"].map((text) => ({
    metadata: { payloadSize: 1, partitionKey: "k" },
    payload: Buffer.from(text),
  }));
  const metadata = { producerName: "p", sequenceId: 0, publishTime: 5, numMessagesInBatch: 2 };
  f.broker.deliverEntry(0, metadata, encodeBatch(messages));
  await f.settle();
  const closing = f.consumer.close({ drain: true });
  await f.settle();
  work.reject(new Error("on purpose"));
  await f.clock.advance(100);
  expect([await isSettled(closing), started, acks(f)]).toEqual([true, ["a"], []]);
});

it.each([undefined, { drain: true }])(
  "a closed consumer leaves no timer that holds the process: %j",
  async (options) => {
    const f = await start();
    await Promise.all([f.consumer.close(options), f.settle()]);
    await Promise.all([f.client.close(), f.settle()]);
    expect(f.clock.pendingTimers).toBe(0);
  },
);
