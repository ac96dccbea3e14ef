import {
  type BatchHandler,
  type Consumer,
  defineTopic,
  FinalError,
  type Message,
  type RunBatchesOptions,
  stringSchema,
} from "@pulsewire/client";
import { describe, expect, it, vi } from "vitest";
import { DEAD, orders, range, startService } from "../service-fixture.ts";

const BILLING = {
  topic: orders,
  subscription: "billing",
  type: "Key_Shared",
  deadLetterPolicy: { maxRedeliverCount: 1 },
} as const;
const results = defineTopic("results", { schema: stringSchema(), initialSubscriptionName: "kept" });
const amounts = (messages: readonly Pick<Message<{ amount: number }>, "value">[]): number[] =>
  messages.map(({ value }) => value.amount);

describe("runBatches", () => {
  it.each<[RunBatchesOptions, number[]]>([
    [{ maxMessages: 4, maxWaitMs: 5000 }, [4, 4, 2]],
    [{ maxBytes: 70 }, [3, 3, 3, 1]],
  ])("forms batches with %o, and settle waits for the last one", async (limits, sizes) => {
    const { t, client, place, backlog } = await startService();
    const consumer = await client.subscribe(BILLING);
    await place("aaaaaaaaaa");
    const seen: number[][] = [];
    void consumer.runBatches((messages) => seen.push(amounts(messages)), limits as object);
    await t.settle();
    expect(seen.map(({ length }) => length)).toEqual(sizes);
    expect(seen.flat()).toEqual(range(10));
    expect(await backlog()).toBe(0);
  });

  it.each([0, 2, 1000])(
    "fills a batch without waiting if the receiver queue has %d messages",
    async (receiverQueueSize) => {
      const { client } = await startService();
      const single = defineTopic("single", { batchingEnabled: false });
      await Promise.all(range(30).map(() => client.send(single, "x")));
      const consumer = await client.subscribe({ topic: single, subscription: "s", receiverQueueSize });
      const size = Promise.withResolvers<number>();
      void consumer.runBatches(({ length }) => size.resolve(length), { maxMessages: 25, maxWaitMs: 3_600_000 });
      expect(await size.promise).toBe(25);
    },
  );

  it.each(["Key_Shared", "Shared"] as const)(
    "sends only the bad message of a throwing batch to the dead letters on %s",
    async (type) => {
      const { t, client, place, retry, backlog } = await startService();
      const consumer = await client.subscribe({ ...BILLING, type });
      await place("a".repeat(20));
      const stored: number[] = [];
      void consumer.runBatches(async (messages) => {
        if (amounts(messages).includes(7)) throw new RangeError("7 is too much");
        stored.push(...amounts(messages));
      });
      await retry(3);
      expect(stored).toEqual(range(20).filter((amount) => amount !== 7));
      const properties = { DEAD_LETTER_ERROR: "RangeError", DEAD_LETTER_ATTEMPTS: "2" };
      expect(await t.messages(DEAD, { schema: orders.schema })).toMatchObject([{ value: { amount: 7 }, properties }]);
      expect(await backlog()).toBe(0);
    },
  );

  it.each([
    [
      new Error("later"),
      [
        [0, 1, 2, 3, 4],
        [1, 2],
      ],
    ],
    [new FinalError("never"), [[0, 1, 2, 3, 4], [2]]],
  ])("repeats the later messages of a key after fail with %s", async (error, expected) => {
    const { client, place, retry, backlog } = await startService();
    const consumer = await client.subscribe(BILLING);
    await place("aaabb");
    const seen: number[][] = [];
    void consumer.runBatches((messages, { fail, attemptOf }) => {
      seen.push(amounts(messages));
      for (const message of messages) if (message.value.amount === 1 && attemptOf(message) === 1) fail(message, error);
    });
    await retry(1);
    expect(seen).toEqual(expected);
    expect(await backlog()).toBe(0);
  });

  it("never has a key in two running batches", async () => {
    const { t, client, place } = await startService();
    const consumer = await client.subscribe(BILLING);
    await place("aaabb");
    const [release, second] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const seen: number[][] = [];
    const handle = (messages: Message<{ amount: number }>[]): Promise<void> => {
      if (seen.push(amounts(messages)) === 2) second.resolve();
      return release.promise;
    };
    void consumer.runBatches(handle, { maxMessages: 2, concurrency: 3 });
    await second.promise;
    await t.time.advance(1000, { timeoutMs: 0 });
    expect(seen).toEqual([
      [0, 1],
      [3, 4],
    ]);
    release.resolve();
    await t.settle();
    expect(seen).toEqual([[0, 1], [3, 4], [2]]);
  });

  it("aborts a call at its time limit, and blames only the message that hangs alone", async () => {
    const { t, client, place } = await startService();
    const consumer = await client.subscribe(BILLING);
    await place("ab");
    const signals: AbortSignal[] = [];
    const failed: unknown[] = [];
    void consumer.runBatches(
      (messages, { signal }) => signals.push(signal) && amounts(messages).includes(1) && new Promise(() => undefined),
      { handlerTimeoutMs: 1000, onError: (error, { value }) => void failed.push(String(error), value.amount) },
    );
    await t.time.advance(60_000, { timeoutMs: 0 });
    expect(signals).toHaveLength(1);
    await t.time.advance(5000, { timeoutMs: 0 });
    expect(signals.map(({ aborted }) => aborted)).toEqual([true, false, true]);
    expect(failed).toEqual([expect.stringContaining("within 1000 ms"), 1]);
  });

  it.each([{ handlerTimeoutMs: 1000 }, { transaction: { timeoutMs: 1000 } }])(
    "ignores fail after the time limit %o",
    async (limit) => {
      const { t, client, place } = await startService();
      const consumer = await client.subscribe(BILLING);
      await place("abc");
      const failed: number[] = [];
      const handle: BatchHandler<{ amount: number }> = async (messages, { signal, fail }) => {
        if (!amounts(messages).includes(1)) return;
        await new Promise((resolve) => signal.addEventListener("abort", resolve));
        for (const message of messages) fail(message, signal.reason);
      };
      void consumer.runBatches(handle, { ...limit, onError: (_, { value }) => void failed.push(value.amount) });
      await t.time.advance(10_000, { timeoutMs: 0 });
      expect(failed).toEqual([1]);
    },
  );

  it.each([true, false])("postpones the handler's own acknowledgements, in the transaction: %s", async (isInside) => {
    const { t, client, place } = await startService();
    const consumer = await client.subscribe(BILLING);
    await place("abc");
    void consumer.runBatches(
      async (messages, { transaction }) => {
        for (const message of messages) {
          if (message.value.amount === 2) throw new FinalError("bad");
          await client.send(results, String(message.value.amount), { transaction });
          await consumer.acknowledge(message, isInside ? { transaction } : {});
        }
      },
      { transaction: true },
    );
    await t.settle();
    expect((await t.messages(results)).map(({ value }) => value)).toEqual(["0", "1"]);
    expect(amounts(await t.messages(DEAD, { schema: orders.schema }))).toEqual([2]);
  });

  it("commits the messages before and beside one that fails in every transaction", async () => {
    const { t, client, place } = await startService();
    const consumer = await client.subscribe({
      ...BILLING,
      deadLetterPolicy: undefined,
      negativeAckRedeliveryDelayMs: 500,
    });
    await place("aaab");
    void consumer.runBatches(
      async (messages, { transaction, fail }) => {
        for (const message of messages) {
          if (message.value.amount === 1) fail(message);
          await client.send(results, String(message.value.amount), { transaction });
        }
      },
      { transaction: true, maxWaitMs: 1000 },
    );
    await t.time.advance(5000);
    expect((await t.messages(results)).map(({ value }) => value)).toEqual(["0", "3"]);
  });

  it("finishes the running batch in a drain, and starts no other", async () => {
    const { client, place, backlog, done } = await startService();
    const consumer = await client.subscribe(BILLING);
    await place("abc");
    const [started, release] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const running = consumer.runBatches(() => Promise.all([started.resolve(), release.promise]), { maxMessages: 2 });
    await started.promise;
    const closing = consumer.close({ drain: true });
    release.resolve();
    expect(await done(closing)).toEqual({ drained: true });
    await running;
    expect(await backlog()).toBe(1);
  });

  it.each([{}, { handlerTimeoutMs: 60_000 }])("lets a handler await close with %o", async (options) => {
    const { client, place, backlog } = await startService();
    const consumer = await client.subscribe(BILLING);
    await place("ab");
    await consumer.runBatches(
      async () => {
        await new Promise(setImmediate);
        await consumer.close();
      },
      { ...options, maxMessages: 2 },
    );
    expect(await backlog()).toBe(2);
  });

  it("rejects invalid options, and a message of another batch", async () => {
    const { client, place } = await startService();
    const consumer = await client.subscribe(BILLING);
    await expect(consumer.runBatches(String, { maxMessages: 0 })).rejects.toThrow("maxMessages must be");
    await expect(consumer.runBatches(String, { maxNumMessages: 5 } as never)).rejects.toThrow(
      "did you mean maxMessages",
    );
    await expect(consumer.run(String, { maxMessages: 5 } as never)).rejects.toThrow("run has no option");
    await expect(consumer.run(String, { transaction: "yes" } as never)).rejects.toThrow("transaction must be true");
    await place("a");
    const running = consumer.runBatches((_, { fail }) => fail({} as never), { maxWaitMs: 0, onError: () => "stop" });
    await expect(running).rejects.toThrow("fail needs one of the messages of this batch");
  });
});

describe.each(["run", "runBatches"] as const)("%s", (way) => {
  type Context = { transaction: never };
  /** Starts a handler for each message, in one of the two ways. */
  const start = (
    consumer: Consumer<{ amount: number }>,
    handle: (amount: number, context: Context) => unknown,
    options = {},
  ): Promise<void> =>
    consumer[way](async (given: Message<{ amount: number }> | Message<{ amount: number }>[], context: Context) => {
      for (const amount of amounts([given].flat())) await handle(amount, context);
    }, options);

  it("starts no message while its handlers are paused", async () => {
    const { t, client, place } = await startService();
    const consumer = await client.subscribe(BILLING);
    const seen: number[] = [];
    void start(consumer, (amount) => seen.push(amount));
    await t.settle();
    consumer.pause({ handlers: true });
    await place("a");
    await t.time.advance(5000);
    expect(seen).toEqual([]);
    consumer.resume();
    await t.settle();
    expect(seen).toEqual([0]);
  });

  it("commits each result once, and none of a failed call", async () => {
    const { t, client, place, retry, backlog } = await startService();
    const consumer = await client.subscribe(BILLING);
    await place("aaabb");
    const failsOnce = new Set([1]);
    const handle = (amount: number, { transaction }: Context): void => {
      // The send is not awaited, and too large for the amount 3.
      client.send(results, String(amount).padEnd(amount === 3 ? 6_000_000 : 0), { transaction }).catch(() => undefined);
      if (failsOnce.delete(amount)) throw new Error("once");
    };
    void start(consumer, handle, { transaction: true });
    await retry(3);
    expect((await t.messages(results)).map(({ value }) => value).sort()).toEqual(["0", "1", "2", "4"]);
    expect(await t.messages(DEAD)).toMatchObject([
      { properties: { DEAD_LETTER_MESSAGE: expect.stringContaining("MessageTooBig") } },
    ]);
    expect(await backlog()).toBe(0);
  });

  it("calls no handler whose transaction was beginning when the handlers were paused", async () => {
    const { t, client, place } = await startService();
    const consumer = await client.subscribe(BILLING);
    await place("abc");
    const handle = vi.fn(() => consumer.pause({ handlers: true }));
    void start(consumer, handle, {
      transaction: true,
      concurrency: 3,
      ...(way === "runBatches" && { maxMessages: 1 }),
    });
    await t.settle();
    expect(handle).toHaveBeenCalledOnce();
  });

  it("rejects a transaction on a non-persistent topic", async () => {
    const { client } = await startService();
    const consumer = await client.subscribe({ topic: "non-persistent://public/default/t", subscription: "s" });
    await expect(start(consumer as never, String, { transaction: true })).rejects.toThrow("needs persistent topics");
  });

  it("does not let the handler commit", async () => {
    const { client, place } = await startService();
    const consumer = await client.subscribe(BILLING);
    await place("a");
    const commit = (_: number, { transaction }: Context): unknown => (transaction as { commit(): unknown }).commit();
    await expect(start(consumer, commit, { transaction: true, onError: () => "stop" })).rejects.toThrow(
      "remove commit",
    );
  });

  it("rejects at the start on a cluster without transactions, and names the setting", async () => {
    const { client } = await startService({}, { settings: { transactionCoordinatorEnabled: false } });
    const consumer = await client.subscribe(BILLING);
    await expect(start(consumer, String, { transaction: true })).rejects.toThrow("transactionCoordinatorEnabled=true");
  });
});
