import { CommandType, TxnAction } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { Deadline } from "../context/deadline.ts";
import { MessageId } from "../messages/message-id.ts";
import { openTelemetry } from "../opentelemetry/index.ts";
import { defineTopic } from "../producing/options/topic-definition.ts";
import { acks, start } from "../testing/consumer-fixture.ts";
import { FakeBroker } from "../testing/fake-broker.ts";
import { isSettled, memoryRuntime, outcome, startFixture } from "../testing/fixture.ts";
import { coordinateTransactions } from "../testing/transaction-fixture.ts";
import { ClientCore } from "./client-core.ts";

const DRAIN = { drain: true };
const SHARED = { type: "Shared", acknowledgmentGroupTimeMs: 0 };
const READER = { topic: "r", startMessageId: MessageId.earliest };

const count = ({ broker }, type) => broker.of(CommandType[type]).length;
const hang = () => new Promise(() => undefined);

/** Checks that a close takes exactly this much longer, and resolves with its result. */
async function closedIn({ clock }, ms, closing) {
  if (ms > 0) {
    await clock.advance(ms - 1);
    expect(await isSettled(closing), `before ${ms} ms`).toBe(false);
  }
  await clock.advance(Math.min(ms, 1));
  for (let turn = 0; turn < 5 && !(await isSettled(closing)); turn++) await clock.settle();
  expect(await isSettled(closing), `after ${ms} ms`).toBe(true);
  return closing;
}

/** Starts a handler that holds one message until `finish` is called. */
async function withHandler(options?, runOptions?) {
  const f = await start({ type: "Exclusive", acknowledgmentGroupTimeMs: 0, ...options });
  const { promise, resolve: finish } = Promise.withResolvers();
  const signals = [];
  void f.consumer.run((_, { signal }) => signals.push(signal) && promise, runOptions);
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  await f.settle();
  return { ...f, finish, signal: signals[0] };
}

function confirmLastSend({ broker }) {
  const { producerId, sequenceId } = broker.of(CommandType.SEND).at(-1);
  broker.connection.receipt(Number(producerId), Number(sequenceId), 0);
}

describe("a client", () => {
  it("closes its telemetry last", async () => {
    const close = vi.fn();
    const f = await startFixture({ telemetry: Object.assign(openTelemetry(), { close }) });
    const closing = f.client.close();
    expect(close).not.toHaveBeenCalled();
    await closedIn(f, 0, closing);
    expect(close).toHaveBeenCalledOnce();
  });

  it.each([undefined, DRAIN])("closes everything once, and leaves no timer: %j", async (options) => {
    const f = await start();
    await Promise.all([f.client.createProducer({ topic: "out" }), f.client.createReader(READER)]);
    const closing = Promise.all([f.client.close(options), f.client.close(options)]);
    expect(f.client.health().state).toBe(options ? "draining" : "closed");
    await closedIn(f, 0, closing);
    await f.client.close(options);
    expect([count(f, "CLOSE_CONSUMER"), count(f, "CLOSE_PRODUCER"), f.clock.pendingTimers]).toEqual([2, 1, 0]);
    const calls = [f.client.send("out", "a"), f.client.createProducer({ topic: "out" })];
    expect(await Promise.all(calls.map(outcome))).toEqual(["AlreadyClosed", "AlreadyClosed"]);
    expect([f.client.health().state, f.lines]).toEqual(["closed", []]);
  });

  it("that is idle refuses calls as soon as close returns, and rejects those that wait", async () => {
    const f = await startFixture();
    f.broker.on(CommandType.PRODUCER, () => true);
    const waiting = outcome(f.client.createProducer({ topic: "out" }));
    await f.settle();
    const closing = f.client.close();
    const later = outcome(f.client.createReader(READER));
    await closedIn(f, 0, closing);
    expect([await waiting, await later, count(f, "SUBSCRIBE")]).toEqual(["AlreadyClosed", "AlreadyClosed", 0]);
  });

  it.each([undefined, DRAIN])("lets a running handler send, open and read: %j", async (options) => {
    const f = await withHandler();
    const reader = await f.client.createReader(READER);
    const closing = f.client.close(options);
    await f.clock.advance(1000);
    expect(f.client.health().state).toBe(options ? "draining" : "closed");
    const sent = outcome(f.client.send("out", "a"));
    await f.client.createProducer({ topic: "other" });
    await f.clock.advance(100);
    expect([await sent, reader.isConnected]).toEqual(["resolved", true]);
    f.finish();
    expect(await closedIn(f, 0, closing)).toMatchObject(options ? { drained: true } : {});
    expect([acks(f), f.signal.aborted, reader.isConnected]).toEqual([[["individual", "0"]], false, false]);
  });

  it.each([
    [undefined, 30_000],
    [{ drain: true, timeoutMs: 700 }, 700],
  ])("takes the message of a handler back at the deadline, and closes its readers: %j", async (options, ms) => {
    const f = await withHandler();
    await f.client.createReader(READER);
    expect(await closedIn(f, ms, f.client.close(options))).toEqual({ drained: false });
    f.finish();
    await f.settle();
    expect([f.signal.aborted, acks(f), count(f, "CLOSE_CONSUMER")]).toEqual([true, [], 2]);
  });

  it.each([
    [DRAIN, undefined, 0],
    [DRAIN, { drain: true, timeoutMs: 300 }, 300],
    [{ drain: true, timeoutMs: 300 }, DRAIN, 300],
    [undefined, undefined, 30_000],
    [undefined, { drain: true, timeoutMs: 300 }, 300],
  ])("that closes with %j and with %j waits for %d ms", async (first, second, ms) => {
    const f = await withHandler();
    const closing = Promise.all([f.client.close(first), f.client.close(second)]);
    if (ms === 0) await closing;
    expect(await closedIn(f, ms, closing)).toEqual([{ drained: false }, { drained: false }]);
  });

  it("does not wait for the listener of a reader once a handler has used up the time", async () => {
    const f = await withHandler();
    await f.client.createReader({ ...READER, readerListener: hang });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.settle();
    expect(await closedIn(f, 100, f.client.close({ drain: true, timeoutMs: 100 }))).toEqual({ drained: false });
  });

  it.each([undefined, DRAIN])("closes a table view, which has no handlers: %j", async (options) => {
    const f = await startFixture();
    const view = await f.client.createTableView({ topic: "t" });
    const closing = f.client.close(options);
    await f.clock.advance(2000);
    expect([await closing, view.isConnected]).toEqual([{ drained: options === DRAIN }, false]);
  });

  it("does not wait for a handler that awaits its close", async () => {
    const f = await start();
    const closed = Promise.withResolvers();
    void f.consumer.run(async () => {
      await undefined;
      closed.resolve(await f.client.close(DRAIN));
    });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await closed.promise;
    expect([f.clock.monotonicMs(), count(f, "CLOSE_CONSUMER")]).toEqual([0, 1]);
  });

  it.each([
    [undefined, 30_500],
    [{ drain: true, timeoutMs: 100 }, 600],
  ])("gives a silent broker half a second beyond the deadline: %j", async (options, ms) => {
    const f = await withHandler();
    await f.client.createProducer({ topic: "out" });
    for (const type of [CommandType.CLOSE_CONSUMER, CommandType.CLOSE_PRODUCER]) f.broker.on(type, () => true);
    expect(await closedIn(f, ms, f.client.close(options))).toEqual({ drained: false });
  });

  it("without a drain waits for a receipt beyond its deadline", async () => {
    const f = await startFixture({ operationTimeoutMs: 1000 });
    const producer = await f.client.createProducer({ topic: "out" });
    f.broker.autoReceipts = false;
    f.broker.on(CommandType.CLOSE_PRODUCER, () => true);
    const sent = outcome(producer.send("a"));
    const closing = f.client.close();
    await f.clock.advance(5000);
    confirmLastSend(f);
    await closedIn(f, 500, closing);
    expect(await sent).toBe("resolved");
  });

  it.each([true, false])(
    "stores the send of a handler that is cut off, in its last half second: %s",
    async (isStored) => {
      const f = await withHandler();
      const producer = await f.client.createProducer({ topic: "out" });
      f.broker.autoReceipts = false;
      const sent = Promise.withResolvers();
      f.signal.addEventListener("abort", () => sent.resolve(outcome(producer.send("last words"))));
      const closing = f.client.close({ drain: true, timeoutMs: 100 });
      await f.clock.advance(200);
      expect(await outcome(f.client.send("out", "too late"))).toBe("AlreadyClosed");
      if (isStored) confirmLastSend(f);
      await closedIn(f, isStored ? 0 : 400, closing);
      expect((await sent.promise) === "resolved").toBe(isStored);
    },
  );

  it.each([
    [true, 0],
    [false, 3000],
  ])("waits for a message that has no producer yet, but not for long: %s", async (opens, ms) => {
    const f = await startFixture();
    if (!opens) f.broker.on(CommandType.PRODUCER, () => true);
    const sent = outcome(f.client.send("out", "a"));
    const closing = f.client.close();
    if (opens) await f.clock.advance(100);
    await closedIn(f, ms, closing);
    expect(await sent).toBe(opens ? "resolved" : "AlreadyClosed");
  });

  it("waits for such a message only once if a received message is unsettled too", async () => {
    const f = await start();
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.consumer.receive();
    f.broker.on(CommandType.PRODUCER, () => true);
    void outcome(f.client.send("out", "a"));
    await closedIn(f, 3000, f.client.close());
  });

  it("keeps a consumer open for as long as the receipts of its application's sends keep coming", async () => {
    const f = await start();
    const producer = await f.client.createProducer({ topic: "out", batchingEnabled: false });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.consumer.receive();
    f.broker.autoReceipts = false;
    for (const text of ["a", "b"]) void outcome(producer.send(text));
    void f.client.close();
    await f.clock.advance(2000);
    f.broker.connection.receipt(Number(f.broker.of(CommandType.SEND)[0].producerId), 0, 0);
    await f.clock.advance(3999);
    expect(count(f, "CLOSE_CONSUMER")).toBe(0);
    await f.clock.advance(1);
    expect(count(f, "CLOSE_CONSUMER")).toBe(1);
  });
});

describe("a stream of messages to send", () => {
  async function withStream(fields) {
    const { clock, network, runtime } = memoryRuntime();
    const core = new ClientCore(
      { serviceUrl: (await FakeBroker.start(network)).url, operationTimeoutMs: 6000 },
      runtime,
    );
    const { promise, resolve: pass } = Promise.withResolvers();
    const stream = { isHolding: true, isStoring: true, passed: 0, whenPassed: () => promise, ...fields };
    core.context.sends.streams.add(stream);
    return { clock, core, stream, pass };
  }

  it.each([{ isHolding: false }, { isStoring: false }])("does not hold a close if it has %j", async (fields) => {
    const f = await withStream(fields);
    await closedIn(f, 0, f.core.close());
  });

  it("holds a close for the time of an operation after it has last moved", async () => {
    const f = await withStream();
    const closing = f.core.close();
    await f.clock.advance(4000);
    f.stream.passed++;
    await closedIn(f, 8000, closing);
    expect(f.clock.pendingTimers).toBe(0);
  });

  it("holds a close only until the next check once its producer has lost the connection", async () => {
    const f = await withStream();
    const closing = f.core.close();
    await f.clock.advance(1000);
    f.stream.isStoring = false;
    await closedIn(f, 2000, closing);
  });

  it("ends a drain, which does not wait for its later values", async () => {
    const f = await withStream();
    const closing = f.core.close(DRAIN);
    await f.clock.advance(1000);
    f.pass();
    f.stream.whenPassed = hang;
    expect(await closedIn(f, 0, closing)).toEqual({ drained: true });
  });

  it.each([true, false])("gets the last half second of a drain: %s", async (passes) => {
    const f = await withStream();
    const closing = f.core.close({ drain: true, timeoutMs: 100 });
    await f.clock.advance(300);
    if (passes) f.pass(true);
    expect(await closedIn(f, passes ? 0 : 300, closing)).toEqual({ drained: passes });
  });
});

describe("a transaction of the application", () => {
  const UNBATCHED = defineTopic("results", { batchingEnabled: false });

  async function withTransaction() {
    const f = await start();
    coordinateTransactions(f.broker);
    const transaction = await f.client.newTransaction();
    const ends = () => f.broker.of(CommandType.END_TXN).map(({ txnAction }) => txnAction);
    return { ...f, transaction, ends };
  }

  it("can use readers and commit during a drain", async () => {
    const f = await withTransaction();
    const reader = await f.client.createReader(READER);
    const closing = f.client.close(DRAIN);
    await f.clock.advance(1999);
    expect([reader.isConnected, f.consumer.isConnected]).toEqual([true, false]);
    await f.transaction.commit();
    expect([await closedIn(f, 0, closing), f.ends(), f.lines]).toEqual([{ drained: true }, [TxnAction.COMMIT], []]);
  });

  it.each([
    [undefined, 0, 0],
    [DRAIN, 2000, 1],
    [{ drain: true, timeoutMs: 100 }, 100, 1],
  ])("is aborted if it stays idle: %j", async (options, ms, warnings) => {
    const f = await withTransaction();
    await f.client.send(UNBATCHED, "a", { transaction: f.transaction });
    expect([await closedIn(f, ms, f.client.close(options)), f.ends()]).toEqual([{ drained: false }, [TxnAction.ABORT]]);
    expect(f.lines).toEqual(Array(warnings).fill(expect.stringContaining("1 transactions are open")));
  });

  it.each([
    [DRAIN, 2000],
    [{ drain: true, timeoutMs: 100 }, 100],
  ])("without an operation is aborted, and the drain is complete: %j", async (options, ms) => {
    const f = await withTransaction();
    const result = await closedIn(f, ms, f.client.close(options));
    expect([result, f.ends(), f.lines]).toEqual([{ drained: true }, [TxnAction.ABORT], []]);
  });

  it("without an operation can still send and commit after a wait for the database", async () => {
    const f = await withTransaction();
    const closing = f.client.close(DRAIN);
    await f.clock.advance(1999);
    await f.client.send(UNBATCHED, "a", { transaction: f.transaction });
    await f.transaction.commit();
    expect([await closedIn(f, 0, closing), f.ends()]).toEqual([{ drained: true }, [TxnAction.COMMIT]]);
  });

  it("that a timer begins after its commit does not keep the drain until the next tick", async () => {
    const f = await withTransaction();
    const closing = f.client.close(DRAIN);
    await f.clock.advance(1900);
    await f.transaction.commit();
    await f.client.newTransaction();
    expect([await closedIn(f, 0, closing), f.ends()]).toEqual([{ drained: true }, [TxnAction.COMMIT, TxnAction.ABORT]]);
  });

  it("that gets its first operation while the drain waits for its last ones is awaited too", async () => {
    const f = await withTransaction();
    const closing = f.client.close(DRAIN);
    await f.clock.advance(100);
    const [first, second] = [await f.client.newTransaction(), await f.client.newTransaction()];
    await f.client.send(UNBATCHED, "a", { transaction: first });
    await f.transaction.commit();
    await f.clock.advance(100);
    await f.client.send(UNBATCHED, "b", { transaction: second });
    await first.commit();
    await f.clock.advance(1000);
    await second.commit();
    expect(await closedIn(f, 0, closing)).toEqual({ drained: true });
  });

  it("is aborted at once if a close follows the drain", async () => {
    const f = await withTransaction();
    await Promise.all([f.client.close(DRAIN), f.client.close()]);
    expect([f.clock.monotonicMs(), f.ends()]).toEqual([0, [TxnAction.ABORT]]);
  });

  it("cannot be committed by a handler that the deadline aborts", async () => {
    const f = await withHandler();
    coordinateTransactions(f.broker);
    const transaction = await f.client.newTransaction();
    f.signal.addEventListener("abort", () => outcome(transaction.commit()));
    await closedIn(f, 100, f.client.close({ drain: true, timeoutMs: 100 }));
    expect(f.broker.of(CommandType.END_TXN)).toMatchObject([{ txnAction: TxnAction.ABORT }]);
  });

  it("is not idle while the body of a loop runs", async () => {
    const f = await start();
    coordinateTransactions(f.broker);
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    const { value: message } = await f.consumer[Symbol.asyncIterator]().next();
    await f.consumer.acknowledge(message);
    const transaction = await f.client.newTransaction();
    const closing = f.client.close(DRAIN);
    await f.clock.advance(10_000);
    await transaction.commit();
    expect(await closedIn(f, 0, closing)).toEqual({ drained: true });
  });

  it("that begins during the flush of a drain is the last one, and later sends count too", async () => {
    const f = await withTransaction();
    const producer = await f.client.createProducer({ topic: "out", sendTimeoutMs: 1000 });
    await f.transaction.abort();
    f.broker.autoReceipts = false;
    void producer.send("a");
    const closing = f.client.close(DRAIN);
    await f.clock.advance(100);
    const last = await f.client.newTransaction();
    confirmLastSend(f);
    const sent = f.client.send(UNBATCHED, "b", { transaction: last });
    await f.clock.advance(10);
    confirmLastSend(f);
    await sent;
    await f.clock.advance(100);
    expect(await outcome(f.client.newTransaction())).toBe("AlreadyClosed");
    void outcome(producer.send("never stored"));
    await last.commit();
    await f.clock.advance(2000);
    expect([await closing, f.ends()]).toEqual([{ drained: false }, [TxnAction.ABORT, TxnAction.COMMIT]]);
  });
});

describe("a loop in a drain", () => {
  async function inLoop(kind) {
    const f = await start({ subscriptionMode: kind === "durable consumer" ? "Durable" : "NonDurable" });
    const source = kind === "reader" ? await f.client.createReader(READER) : f.consumer;
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    const loop = source[Symbol.asyncIterator]();
    const { value: message } = await loop.next();
    return { ...f, source, loop, message };
  }

  it.each(["reader", "consumer"])("of a %s without stored acknowledgements can finish its body", async (kind) => {
    const f = await inLoop(kind);
    const closing = f.client.close(DRAIN);
    await f.clock.advance(1999);
    if (kind === "consumer") await f.consumer.acknowledge(f.message);
    else await f.loop.next();
    expect([await closedIn(f, 0, closing), f.lines]).toEqual([{ drained: true }, []]);
  });

  it("of a reader gets only 2 s, because it may await the drain", async () => {
    const f = await inLoop("reader");
    expect(await closedIn(f, 2000, f.client.close(DRAIN))).toEqual({ drained: false });
    expect(f.lines).toEqual([expect.stringContaining("a loop is still processing")]);
  });

  it("of a reader shares these 2 s with an idle transaction, while other readers stay open", async () => {
    const f = await inLoop("reader");
    coordinateTransactions(f.broker);
    const [idle] = await Promise.all([f.client.createReader(READER), f.client.newTransaction()]);
    const closing = f.client.close(DRAIN);
    await f.clock.advance(1000);
    expect(idle.isConnected).toBe(true);
    await closedIn(f, 1000, closing);
  });

  it.each(["durable consumer", "consumer"])("of a %s is finished with its acknowledgement", async (kind) => {
    const f = await inLoop(kind);
    await f.consumer.acknowledge(f.message);
    expect([await closedIn(f, 0, f.consumer.close(DRAIN)), f.lines]).toEqual([{ drained: true }, []]);
  });
});

describe("a consumer", () => {
  it("that drains asks for no more messages, and ends waiting receives at once", async () => {
    const f = await start({ receiverQueueSize: 2 });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.consumer.receive();
    const waiting = outcome(f.consumer.receive());
    const flows = f.flows();
    void f.consumer.close(DRAIN);
    for (const entryId of [1, 2]) f.broker.deliver({ entryId, texts: ["b"] });
    await f.settle();
    expect([await waiting, f.flows(), count(f, "CLOSE_CONSUMER")]).toEqual(["AlreadyClosed", flows, 0]);
  });

  it.each([undefined, DRAIN])("accepts no acknowledgement once it has taken its message back: %j", async (options) => {
    const f = await start();
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await f.consumer.receive();
    f.broker.on(CommandType.CLOSE_CONSUMER, () => true);
    void f.consumer.close(options && { drain: true, timeoutMs: 0 });
    await f.clock.advance(1);
    expect([await outcome(f.consumer.acknowledge(message)), acks(f)]).toEqual(["AlreadyClosed", []]);
  });

  it.each([
    [30_000, 5000],
    [3000, 1500],
  ])("with %d ms to drain warns of running handlers after %d ms", async (timeoutMs, ms) => {
    const f = await withHandler();
    void f.consumer.close({ drain: true, timeoutMs });
    await f.clock.advance(ms - 1);
    expect(f.lines).toEqual([]);
    await f.clock.advance(1);
    expect(f.lines).toEqual([expect.stringContaining("waiting for running handlers: 1")]);
  });

  it.each([true, false])("drains a call that runs beyond its time limit: %s", async (drained) => {
    const f = await withHandler({}, { handlerTimeoutMs: 100 });
    await f.clock.advance(100);
    const closing = f.consumer.close({ drain: true, timeoutMs: 1000 });
    await f.clock.advance(400);
    expect(await isSettled(closing)).toBe(false);
    if (drained) f.finish();
    await closedIn(f, drained ? 0 : 600, closing);
    expect(f.lines.some((line) => line.includes("still run after their time limit"))).toBe(!drained);
  });

  it.each([0, 1])("drains all calls that run beyond their time limit, if call %i ends first", async (first) => {
    const f = await start({ type: "Shared", acknowledgmentGroupTimeMs: 0 });
    const ends = [];
    void f.consumer.run(() => new Promise((end) => ends.push(end)), { concurrency: 2, handlerTimeoutMs: 100 });
    await f.settle();
    for (const entryId of [0, 1]) f.broker.deliver({ entryId, texts: ["a"] });
    await f.settle();
    await f.clock.advance(100);
    const closing = f.consumer.close({ drain: true, timeoutMs: 1000 });
    await f.clock.advance(200);
    ends[first]();
    await f.clock.advance(200);
    expect(await isSettled(closing)).toBe(false);
    ends[1 - first]();
    await closedIn(f, 0, closing);
  });

  it("drains a listener that goes on after its acknowledgement, which a close does not wait for", async () => {
    for (const [options, ms] of [
      [{ drain: true, timeoutMs: 100 }, 100],
      [undefined, 0],
    ]) {
      const f = await start({ messageListener: (message, consumer) => consumer.acknowledge(message).then(hang) });
      f.broker.deliver({ entryId: 0, texts: ["a"] });
      await f.settle();
      expect(await closedIn(f, ms, f.consumer.close(options))).toEqual({ drained: false });
    }
  });

  it("gives the application a second for each message of a batch that it has to finish", async () => {
    const f = await start({ ...SHARED, batchIndexAckEnabled: false });
    f.broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
    await f.consumer.acknowledge(await f.consumer.receive());
    const closing = f.consumer.close(DRAIN);
    for (const workMs of [5000, 0]) {
      await f.clock.advance(999);
      const message = await f.consumer.receive();
      await f.clock.advance(workMs);
      await f.consumer.acknowledge(message);
    }
    expect([await closedIn(f, 0, closing), acks(f)]).toEqual([{ drained: true }, [["individual", "0"]]]);
  });

  it.each([true, false])(
    "that closes without a drain has finished its batches only with batch indexes: %s",
    async (drained) => {
      const f = await start({ batchIndexAckEnabled: drained });
      void f.consumer.close();
      expect(await f.client.close(DRAIN)).toEqual({ drained });
    },
  );

  it("sends the acknowledgements of a lost connection again when it drains", async () => {
    const f = await start(SHARED);
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.consumer.acknowledge(await f.consumer.receive());
    f.broker.connection.drop();
    await f.clock.advance(1000);
    expect(await closedIn(f, 0, f.consumer.close(DRAIN))).toEqual({ drained: true });
  });

  it("waits for a confirmation of its acknowledgements only until the deadline", async () => {
    const f = await start();
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.consumer.acknowledge(await f.consumer.receive());
    f.broker.on(CommandType.ACK, () => true);
    const closing = f.consumer.close({ drain: true, timeoutMs: 1000 });
    await f.clock.advance(999);
    expect(count(f, "CLOSE_CONSUMER")).toBe(0);
    await f.clock.advance(1);
    expect(count(f, "CLOSE_CONSUMER")).toBe(1);
    await f.clock.advance(500);
    expect(await closing).toEqual({ drained: false });
  });

  it.each([
    [undefined, 5000, true],
    [{ drain: true, timeoutMs: 100 }, 349, true],
    [{ drain: true, timeoutMs: 100 }, 350, false],
  ])(
    "that closes with %j acknowledges a dead letter that is stored after %d ms: %s",
    async (options, ms, isAcknowledged) => {
      const f = await start({ ...SHARED, deadLetterPolicy: { maxRedeliverCount: 1 }, negativeAckRedeliveryDelayMs: 0 });
      f.broker.autoReceipts = false;
      f.broker.deliver({ entryId: 0, texts: ["a"], redeliveryCount: 1 });
      f.consumer.negativeAcknowledge(await f.consumer.receive());
      await f.clock.advance(200);
      const closing = f.consumer.close(options);
      await f.clock.advance(ms);
      confirmLastSend(f);
      await closedIn(f, 0, closing);
      expect([acks(f).length, count(f, "CLOSE_PRODUCER")]).toEqual([isAcknowledged ? 1 : 0, 1]);
    },
  );

  it("that closes without a drain starts no more messages, and does not wait for the handler that closes it", async () => {
    const f = await start();
    const started = [];
    const closed = Promise.withResolvers();
    void f.consumer.run((message) => {
      started.push(message.text());
      void f.consumer.close().then(closed.resolve);
      return closed.promise;
    });
    for (const [entryId, text] of ["a", "b"].entries()) f.broker.deliver({ entryId, texts: [text] });
    await closed.promise;
    expect(started).toEqual(["a"]);
  });

  it("that closes without a drain does not wait for the sends of other code, or without a connection", async () => {
    for (const closed of ["consumer", "client"]) {
      const f = await start();
      const producer = await f.client.createProducer({ topic: "out" });
      f.broker.deliver({ entryId: 0, texts: ["a"] });
      const message = await f.consumer.receive();
      f.broker.autoReceipts = false;
      void outcome(producer.send("a"));
      const body = { consumerId: f.broker.of(CommandType.SUBSCRIBE)[0].consumerId, requestId: 0 };
      f.broker.on(CommandType.SUBSCRIBE, () => true);
      if (closed === "client") f.broker.connection.send({ type: CommandType.CLOSE_CONSUMER, body });
      await f.settle();
      void f[closed].close();
      expect(await outcome(f.consumer.acknowledge(message))).toBe("AlreadyClosed");
    }
  });
});

describe("a deadline", () => {
  it("passes at its earliest limit, and expires half a second later", async () => {
    const clock = new ManualClock();
    const deadline = new Deadline(clock).limit(100.5).limit(5000);
    const follower = new Deadline(clock).follow(deadline);
    const states = [];
    for (const ms of [1, 99.5, 499.5, 0.5]) {
      await clock.advance(ms);
      states.push([follower.remainingMs, follower.isPassed, deadline.isExpired]);
    }
    expect(states).toEqual([
      [100, false, false],
      [0, true, false],
      [0, true, false],
      [0, true, true],
    ]);
  });

  it("keeps the process alive with each of its timers, and sets none after its end", async () => {
    const clock = new ManualClock();
    const setTimer = vi.spyOn(clock, "setTimer");
    const deadline = new Deadline(clock).limit(100);
    await deadline.wait(undefined, 50);
    deadline.cancel();
    deadline.limit(100);
    expect([setTimer.mock.calls.map((call) => call[2]?.keepAlive), clock.pendingTimers]).toEqual([
      [true, true, true],
      0,
    ]);
  });
});
