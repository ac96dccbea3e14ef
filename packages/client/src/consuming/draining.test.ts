import { CommandType, encodeBatch, ServerError } from "@pulsewire/protocol";
import { createNodeClientRuntime } from "@pulsewire/runtime/node";
import { describe, expect, it, vi } from "vitest";
import { acks, redelivered, start, type WithConsumer } from "../testing/consumer-fixture.ts";
import { isSettled, outcome } from "../testing/fixture.ts";

const SHARED = { type: "Shared", acknowledgmentGroupTimeMs: 1000 } as const;

const closes = ({ broker }: WithConsumer): number => broker.of(CommandType.CLOSE_CONSUMER).length;

describe("client.close()", () => {
  /** Receives a message, and acknowledges it after a send whose receipt the broker holds back. */
  async function startRelay(through = "producer") {
    const f = await start(SHARED);
    const producer = await f.client.createProducer({ topic: "out" });
    const send = (text) => (through === "producer" ? producer.send(text) : f.client.send("out", text));
    await send("first");
    f.broker.autoReceipts = false;
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    f.broker.deliver({ entryId: 1, texts: ["b"] });
    const relayed = outcome(
      (async () => {
        for await (const message of f.consumer) {
          await send(message.text());
          // The application's own async functions lie between the two calls.
          for (let i = 0; i < 50; i++) await undefined;
          await f.consumer.acknowledge(message);
        }
      })(),
    );
    await f.clock.advance(100);
    return { ...f, relayed };
  }

  it.each(["producer", "client"])("accepts the acknowledgement after a pending send of the %s", async (through) => {
    const f = await startRelay(through);
    const closing = f.client.close();
    await f.clock.advance(100);
    // The manual clock has no event loop, and would call back before the application's microtasks.
    vi.spyOn(f.clock, "soon").mockImplementation(createNodeClientRuntime().clock.soon);
    const { producerId, sequenceId } = f.broker.of(CommandType.SEND).at(-1);
    f.broker.connection.receipt(Number(producerId), Number(sequenceId), 1);
    await f.clock.advance(1);
    await closing;
    expect([await f.relayed, acks(f)]).toEqual(["resolved", [["individual", "0"]]]);
    expect([f.broker.of(CommandType.SEND).length, f.clock.pendingTimers]).toEqual([2, 0]);
  });

  it("closes the consumer after 3 s if the receipt does not come", async () => {
    const f = await startRelay();
    const closing = f.client.close();
    await f.clock.advance(2900);
    expect(closes(f)).toBe(0);
    await f.clock.advance(200);
    expect(closes(f)).toBe(1);
    await f.clock.advance(60_000);
    await closing;
    expect([await f.relayed, acks(f)]).toEqual(["Timeout", []]);
  });

  it("does not wait for a received message if no send is pending", async () => {
    const f = await start(SHARED);
    await f.client.createProducer({ topic: "out" });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await f.consumer.receive();
    const closing = f.client.close();
    expect(await outcome(f.consumer.acknowledge(message))).toBe("AlreadyClosed");
    await closing;
  });
});

describe("consumer.close({ drain: true })", () => {
  it("waits until received messages are settled and the broker has confirmed it", async () => {
    const f = await start(SHARED);
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    f.broker.deliver({ entryId: 1, texts: ["b"] });
    const [a, b] = [await f.consumer.receive(), await f.consumer.receive()];
    const closing = f.consumer.close({ drain: true });
    await f.consumer.acknowledge(a);
    await f.settle();
    expect([closes(f), await isSettled(closing)]).toEqual([0, false]);
    await f.consumer.acknowledge(b);
    expect(await closing).toEqual({ drained: true });
    expect([acks(f), typeof f.broker.of(CommandType.ACK)[0]?.requestId]).toEqual([
      [["individual", "0", "1"]],
      "number",
    ]);
    expect(closes(f)).toBe(1);
  });

  it("sends acknowledgements again that were lost with the connection", async () => {
    const f = await start({ type: "Shared", acknowledgmentGroupTimeMs: 0 });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await f.consumer.receive();
    const closing = f.consumer.close({ drain: true });
    let lost = false;
    f.broker.on(CommandType.ACK, () => {
      if (lost) return false;
      lost = true;
      f.broker.connection.drop();
      return true;
    });
    await f.consumer.acknowledge(message);
    await f.clock.advance(5000);
    await closing;
    expect(acks(f)).toEqual([
      ["individual", "0"],
      ["individual", "0"],
    ]);
  });

  it.each([CommandType.ACK, CommandType.CLOSE_CONSUMER])(
    "resolves with drained: false if earlier acknowledgements may be lost with the connection: command %d",
    async (command) => {
      const f = await start({ type: "Shared", acknowledgmentGroupTimeMs: 0 });
      for (const entryId of [0, 1]) f.broker.deliver({ entryId, texts: ["a"] });
      await f.consumer.acknowledge(await f.consumer.receive());
      const last = await f.consumer.receive();
      await f.settle();
      let isLost = false;
      f.broker.on(command, () => {
        if (isLost) return false;
        isLost = true;
        f.broker.connection.drop();
        return true;
      });
      const closing = f.consumer.close({ drain: true });
      await f.consumer.acknowledge(last);
      await f.clock.advance(5000);
      expect(await closing).toEqual({ drained: false });
    },
  );

  it("resolves with drained: false if only one of its topics may have lost acknowledgements", async () => {
    const f = await start({ topic: undefined, topics: ["a", "b"], type: "Shared", acknowledgmentGroupTimeMs: 0 });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.consumer.acknowledge(await f.consumer.receive());
    await f.settle();
    f.broker.on(CommandType.CLOSE_CONSUMER, () => {
      f.broker.connection.drop();
      return true;
    });
    const closing = f.consumer.close({ drain: true });
    await f.clock.advance(5000);
    expect(await closing).toEqual({ drained: false });
  });

  it.each([
    ["in the middle of a batch", true, ["a"], "0/6"],
    ["after its batch if the broker would redeliver all of it", false, ["a", "b", "c"], "0"],
  ])("ends a loop %s", async (_, batchIndexAckEnabled, received, acknowledged) => {
    const f = await start({ ...SHARED, batchIndexAckEnabled });
    f.broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
    f.broker.deliver({ entryId: 1, texts: ["never"] });
    const texts: string[] = [];
    let closing: Promise<unknown> | undefined;
    for await (const message of f.consumer) {
      texts.push(message.text());
      closing ??= f.consumer.close({ drain: true });
      await f.consumer.acknowledge(message);
    }
    await closing;
    expect([texts, acks(f)]).toEqual([received, [["individual", acknowledged]]]);
  });

  it("waits for the handlers of run and starts no more messages", async () => {
    const f = await start({ ...SHARED, type: "Key_Shared" });
    const gate = Promise.withResolvers<void>();
    const started: string[] = [];
    const running = f.consumer.run((message) => {
      started.push(message.text());
      return gate.promise;
    });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    f.broker.deliver({ entryId: 1, texts: ["b"] });
    await f.settle();
    const closing = f.consumer.close({ drain: true });
    f.broker.deliver({ entryId: 2, texts: ["c"] });
    await f.settle();
    expect(await isSettled(closing)).toBe(false);
    gate.resolve();
    await f.settle();
    await closing;
    await running;
    expect([started, acks(f)]).toEqual([["a"], [["individual", "0"]]]);
  });

  it("requests no redelivery of unprocessed messages, which the broker would count", async () => {
    const f = await start({ ...SHARED, receiverQueueSize: 4 });
    for (let entryId = 0; entryId < 5; entryId++) f.broker.deliver({ entryId, texts: ["m"] });
    const first = await f.consumer.receive();
    const closing = f.consumer.close({ drain: true });
    await f.settle();
    expect([redelivered(f), closes(f)]).toEqual([[], 0]);
    await f.consumer.acknowledge(first);
    await closing;
  });

  it("counts a message that is acknowledged twice only once", async () => {
    const f = await start(SHARED);
    f.broker.deliver({ entryId: 0, texts: ["a", "b"] });
    const [a, b] = [await f.consumer.receive(), await f.consumer.receive()];
    await f.consumer.acknowledge(a);
    await f.consumer.acknowledge(a);
    const closing = f.consumer.close({ drain: true });
    await f.clock.advance(2000);
    expect(await isSettled(closing)).toBe(false);
    await f.consumer.acknowledge(b);
    await closing;
    expect(acks(f).at(-1)).toEqual(["individual", "0"]);
  });

  it("closes after timeoutMs, and logs how many messages are not finished", async () => {
    const f = await start(SHARED);
    f.broker.deliver({ entryId: 0, texts: ["a", "b"] });
    await f.consumer.receive();
    const closing = f.consumer.close({ drain: true, timeoutMs: 100 });
    await f.clock.advance(99);
    expect(await isSettled(closing)).toBe(false);
    await f.clock.advance(1);
    expect(await closing).toEqual({ drained: false });
    expect([closes(f), f.lines]).toEqual([1, ["s: closing the consumer although 1 messages are not finished"]]);
    expect(await f.consumer.close({ drain: true })).toEqual({ drained: false });
  });

  it("uses the shortest time limit of several calls", async () => {
    const f = await start(SHARED);
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.consumer.receive();
    const closing = f.consumer.close({ drain: true });
    const closingClient = f.client.close({ drain: true, timeoutMs: 100 });
    await f.clock.advance(100);
    expect([await isSettled(closing), await isSettled(closingClient)]).toEqual([true, true]);
  });

  it("is cut short by a call without drain", async () => {
    const f = await start(SHARED);
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.consumer.receive();
    const closing = f.consumer.close({ drain: true });
    await f.settle();
    await f.consumer.close();
    expect(await closing).toEqual({ drained: false });
    expect(closes(f)).toBe(1);
  });

  it("does not wait for negatively acknowledged, expired and cumulatively acknowledged messages", async () => {
    const f = await start({ ackTimeoutMs: 1000 });
    for (let entryId = 0; entryId < 4; entryId++) f.broker.deliver({ entryId, texts: ["m"] });
    await f.consumer.receive();
    await f.consumer.acknowledgeCumulative(await f.consumer.receive());
    f.consumer.negativeAcknowledge(await f.consumer.receive());
    await f.consumer.receive();
    await f.clock.advance(1000);
    await f.consumer.close({ drain: true });
  });

  it("resolves with drained: false if the broker rejects the last acknowledgements", async () => {
    const f = await start(SHARED);
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await f.consumer.receive();
    f.broker.on(CommandType.ACK, ({ requestId, consumerId }) => {
      const body = { requestId, consumerId, error: ServerError.UnknownError, message: "no" };
      f.broker.connection.send({ type: CommandType.ACK_RESPONSE, body });
      return true;
    });
    const closing = f.consumer.close({ drain: true });
    await f.consumer.acknowledge(message);
    expect(await closing).toEqual({ drained: false });
  });

  it("resolves with drained: false if the application stops in the middle of a batch that it has to finish", async () => {
    const f = await start({ ...SHARED, batchIndexAckEnabled: false });
    f.broker.deliver({ entryId: 0, texts: ["a", "b"] });
    await f.consumer.acknowledge(await f.consumer.receive());
    const closing = f.consumer.close({ drain: true });
    await f.clock.advance(1000);
    expect(await closing).toEqual({ drained: false });
  });

  it("starts nothing for messages outside batches, although the broker would redeliver whole batches", async () => {
    const f = await start({ ...SHARED, type: "Key_Shared", batchIndexAckEnabled: false });
    const gate = Promise.withResolvers<void>();
    const started: string[] = [];
    const running = f.consumer.run(
      async (message) => {
        started.push(message.text());
        if (message.text() === "slow") await gate.promise;
      },
      { concurrency: 2 },
    );
    f.broker.deliver({ entryId: 0, texts: ["slow"], metadata: { partitionKey: "k" } });
    f.broker.deliver({ entryId: 1, texts: ["waits"], metadata: { partitionKey: "k" } });
    f.broker.deliver({ entryId: 2, texts: ["slow"], metadata: { partitionKey: "j" } });
    await f.settle();
    const closing = f.consumer.close({ drain: true });
    gate.resolve();
    await f.clock.advance(1000);
    await running;
    expect([started, await closing]).toEqual([["slow", "slow"], { drained: true }]);
  });

  it("starts no message after it has given back an earlier one of its key", async () => {
    const f = await start({ ...SHARED, type: "Key_Shared", batchIndexAckEnabled: false });
    const gate = Promise.withResolvers<void>();
    const calls: string[][] = [];
    const batch = ["b", "c"].map((text) => ({
      metadata: { payloadSize: 1, partitionKey: "k" },
      payload: new TextEncoder().encode(text),
    }));
    f.broker.deliver({ entryId: 0, texts: ["a"], metadata: { partitionKey: "k" } });
    f.broker.deliverEntry(
      1,
      { producerName: "p", sequenceId: 1, publishTime: 5, numMessagesInBatch: 2 },
      encodeBatch(batch),
    );
    await f.settle();
    const running = f.consumer.runBatches(
      async (messages) => {
        calls.push(messages.map((message) => message.text()));
        await gate.promise;
        if (calls.length === 1) throw new Error("the whole call");
      },
      { maxMessages: 2, concurrency: 2 },
    );
    await f.settle();
    const closing = f.consumer.close({ drain: true });
    gate.resolve();
    await f.clock.advance(1000);
    await Promise.all([running, closing]);
    expect(calls).toEqual([["a", "b"]]);
  });

  it("lets run stop while several messages of a key wait in a started batch", async () => {
    const f = await start({ ...SHARED, type: "Key_Shared", batchIndexAckEnabled: false });
    const gate = Promise.withResolvers<void>();
    const stop = new AbortController();
    const started: string[] = [];
    const batch = ["a", "b", "c"].map((text) => ({
      metadata: { payloadSize: 1, partitionKey: "k" },
      payload: new TextEncoder().encode(text),
    }));
    const handle = (message) => started.push(message.text()) && gate.promise;
    const running = f.consumer.run(handle, { concurrency: 4, signal: stop.signal });
    await f.settle();
    const metadata = { producerName: "p", sequenceId: 0, publishTime: 5, numMessagesInBatch: 3 };
    f.broker.deliverEntry(0, metadata, encodeBatch(batch));
    await f.settle();
    const closing = f.consumer.close({ drain: true });
    await f.settle();
    stop.abort();
    gate.resolve();
    await f.clock.advance(60_000);
    expect([started, await isSettled(running), await isSettled(closing)]).toEqual([["a"], true, true]);
  });

  it("logs soon that it waits for handlers, because they may wait for it in a way that it cannot see", async () => {
    const f = await start(SHARED);
    const results: unknown[] = [];
    const running = f.consumer.run(async () => {
      await undefined;
      const closed = Promise.withResolvers<unknown>();
      void f.consumer.close({ drain: true, timeoutMs: 20_000 }).then((result) => closed.resolve(result));
      results.push(await closed.promise);
    });
    await f.settle();
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.clock.advance(5000);
    expect(f.lines).toEqual([expect.stringContaining("In a handler, call close without await")]);
    await f.clock.advance(15_000);
    await running;
    expect(results).toEqual([{ drained: false }]);
  });

  it("can be called without await in a handler, whose message is then acknowledged", async () => {
    const f = await start(SHARED);
    let closing: Promise<unknown> | undefined;
    const running = f.consumer.run(async () => {
      await undefined;
      closing = f.consumer.close({ drain: true });
    });
    await f.settle();
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await running;
    expect([await closing, acks(f)]).toEqual([{ drained: true }, [["individual", "0"]]]);
  });

  it.each([
    [{ drian: true }, 'close has no option "drian"; did you mean drain?'],
    [{ force: true }, 'close has no option "force"; write close() or close({ drain: true, timeoutMs: 20_000 })'],
    [{ drain: 1 }, "drain must be true or false, not 1"],
    [{ drain: true, timeoutMs: "5s" }, 'timeoutMs must be a finite number of milliseconds, such as 30000, not "5s"'],
    [{ drain: true, timeoutMs: Number.NaN }, "timeoutMs must be a finite number of milliseconds"],
    [{ drain: true, timeoutMs: Number.POSITIVE_INFINITY }, "timeoutMs must be a finite number of milliseconds"],
  ])("rejects %o with its fix, and stays open", async (options, text) => {
    const { consumer, client } = await start();
    for (const closed of [consumer, client]) await expect(closed.close(options)).rejects.toThrow(text);
    expect(consumer.isConnected).toBe(true);
  });

  it.each([
    [1000 / 3, 334],
    [-5, 0],
  ])("takes a timeoutMs of %d for %d ms", async (timeoutMs, ms) => {
    for (const closed of ["consumer", "client"]) {
      const f = await start(SHARED);
      f.broker.deliver({ entryId: 0, texts: ["a"] });
      await f.consumer.receive();
      const startMs = f.clock.monotonicMs();
      const closing = f[closed].close({ drain: true, timeoutMs }).then(() => f.clock.monotonicMs() - startMs);
      await f.clock.advance(1000);
      expect(await closing).toBe(ms);
    }
  });

  it.each([
    ["consumer", { timeoutMs: 700 }],
    ["client", { timeoutMs: 700 }],
    ["client", { drain: false, timeoutMs: 45_000 }],
  ])("without drain, %s.close(%j) waits for a handler until timeoutMs", async (closed, options) => {
    const f = await start();
    const signals = [];
    void f.consumer.run((_, { signal }) => new Promise(() => signals.push(signal)));
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.settle();
    const startMs = f.clock.monotonicMs();
    const closing = f[closed].close(options).then(() => f.clock.monotonicMs() - startMs);
    await f.clock.advance(60_000);
    expect([await closing, signals.map(({ aborted }) => aborted)]).toEqual([options.timeoutMs, [true]]);
  });

  it("without drain, waits beyond timeoutMs for the send of a connected producer", async () => {
    const f = await start();
    const producer = await f.client.createProducer({ topic: "out" });
    f.broker.autoReceipts = false;
    const results = Promise.all([outcome(producer.send("a")), f.client.close({ timeoutMs: 100 })]);
    await f.clock.advance(5000);
    f.broker.connection.receipt(f.broker.of(CommandType.SEND)[0].producerId, 0, 7);
    await f.clock.advance(1000);
    expect((await results)[0]).toBe("resolved");
  });
});

describe("client.close({ drain: true })", () => {
  it.each([
    ["has finished its messages", true],
    ["leaves a message unsettled", false],
  ])("counts a consumer that is already closing, and %s", async (_, drained) => {
    const f = await start(SHARED);
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await f.consumer.receive();
    if (drained) await f.consumer.acknowledge(message);
    void f.consumer.close();
    expect(await f.client.close({ drain: true })).toEqual({ drained });
  });

  it("lets handlers send messages, and waits until these are stored", async () => {
    const f = await start(SHARED);
    f.broker.autoReceipts = false;
    const producer = await f.client.createProducer({ topic: "out" });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await f.consumer.receive();
    const closing = f.client.close({ drain: true });
    await f.settle();
    const sending = producer.send("result");
    await f.consumer.acknowledge(message);
    await f.clock.advance(10);
    expect([closes(f), await isSettled(closing)]).toEqual([1, false]);
    f.broker.connection.receipt(f.broker.of(CommandType.SEND)[0]?.producerId ?? 0, 0, 7);
    expect((await sending).entryId).toBe(7);
    expect(await closing).toEqual({ drained: true });
  });

  it.each(["client", "consumer"] as const)("keeps its time limit if the broker is silent: %s", async (closed) => {
    const f = await start(SHARED);
    f.broker.autoReceipts = false;
    const producer = await f.client.createProducer({ topic: "out" });
    const sending = producer.send("result");
    sending.catch(() => undefined);
    for (const command of [CommandType.CLOSE_CONSUMER, CommandType.CLOSE_PRODUCER]) f.broker.on(command, () => true);
    const closing = f[closed].close({ drain: true, timeoutMs: 2000 });
    await f.settle();
    await f.clock.advance(2500);
    expect([await isSettled(closing), await isSettled(sending)]).toEqual([true, closed === "client"]);
    expect(await closing).toEqual({ drained: false });
    await f.clock.advance(90_000);
  });

  it("resolves with drained: false if a message is not finished or not stored in time", async () => {
    for (const unfinished of ["received", "sent"]) {
      const f = await start(SHARED);
      f.broker.autoReceipts = false;
      const producer = await f.client.createProducer({ topic: "out", sendTimeoutMs: 1000 });
      if (unfinished === "sent") producer.send("result").catch(() => undefined);
      f.broker.deliver({ entryId: 0, texts: ["a"] });
      if (unfinished === "received") await f.consumer.receive();
      const closing = f.client.close({ drain: true, timeoutMs: 2000 });
      await f.clock.advance(2000);
      expect(await closing).toEqual({ drained: false });
    }
  });
});
