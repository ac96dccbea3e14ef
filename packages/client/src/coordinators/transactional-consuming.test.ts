import { CommandType, ServerError, TxnAction } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { ConsumerOptions } from "../consuming/options/consumer-options.ts";
import type { Message } from "../messages/message.ts";
import { MessageId } from "../messages/message-id.ts";
import { acks, redelivered, start, take, type WithConsumer } from "../testing/consumer-fixture.ts";
import { isSettled, outcome } from "../testing/fixture.ts";
import { coordinateTransactions } from "../testing/transaction-fixture.ts";

const ACKNOWLEDGED = { error: ServerError.TransactionConflict, message: "message:1:0 already acked before." };
const PENDING = { error: ServerError.TransactionConflict, message: "message:1:0 in pending ack status." };

async function coordinated(options: Partial<ConsumerOptions> = {}): Promise<WithConsumer> {
  const f = await start({ acknowledgmentGroupTimeMs: 0, negativeAckRedeliveryDelayMs: 100, ...options });
  coordinateTransactions(f.broker);
  return f;
}

/** Receives a small message from entry 1, and a large one whose chunks are the entries 0 and 2. */
async function smallAndLarge({ broker, consumer }: WithConsumer): Promise<[small: Message, large: Message]> {
  const chunk = { uuid: "large", producerName: "other", numChunksFromMsg: 2, totalChunkMsgSize: 2 };
  broker.deliver({ entryId: 0, texts: ["a"], metadata: { ...chunk, chunkId: 0 } });
  broker.deliver({ entryId: 1, texts: ["small"] });
  broker.deliver({ entryId: 2, texts: ["b"], metadata: { ...chunk, chunkId: 1 } });
  return (await take(consumer, 2)) as [Message, Message];
}

const commits = ({ broker }: WithConsumer): number =>
  broker.of(CommandType.END_TXN).filter(({ txnAction }) => txnAction === TxnAction.COMMIT).length;

describe("an acknowledgement in a transaction", () => {
  it("registers the subscriptions of one turn with one request, and each only once", async () => {
    const f = await coordinated();
    const others = await Promise.all(["b", "c"].map((topic) => f.client.subscribe({ topic, subscription: topic })));
    const transaction = await f.client.newTransaction();
    const acknowledge = (consumers: WithConsumer["consumer"][], entryId: number) =>
      Promise.all(consumers.map((one) => one.acknowledge(MessageId.of({ ledgerId: 1, entryId }), { transaction })));
    await acknowledge(others, 0);
    await acknowledge([...others, f.consumer], 1);
    await transaction.commit();
    const requests = f.broker.of(CommandType.ADD_SUBSCRIPTION_TO_TXN);
    expect(requests.map(({ subscription = [] }) => subscription.map((one) => one.subscription))).toEqual([
      ["b", "c"],
      [f.consumer.subscription],
    ]);
  });

  it("covers a batch up to its message if it is cumulative, and finishes the earlier messages", async () => {
    const f = await coordinated();
    f.broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
    const [, b, c] = (await take(f.consumer, 3)) as [Message, Message, Message];
    const transaction = await f.client.newTransaction();
    for (const message of [b, c]) await f.consumer.acknowledgeCumulative(message, { transaction });
    await transaction.commit();
    expect(acks(f)).toEqual([
      ["cumulative", "0/4"],
      ["cumulative", "0"],
    ]);
    expect(await f.consumer.close({ drain: true })).toEqual({ drained: true });
  });

  it("ends the wait of an earlier failed message once it is cumulative and committed", async () => {
    const f = await coordinated();
    for (const entryId of [0, 1]) f.broker.deliver({ entryId, texts: ["x"] });
    const [first, second] = (await take(f.consumer, 2)) as [Message, Message];
    f.consumer.negativeAcknowledge(first);
    const transaction = await f.client.newTransaction();
    await f.consumer.acknowledgeCumulative(second, { transaction });
    await transaction.commit();
    await f.clock.advance(1000);
    expect([redelivered(f), await f.drain()]).toEqual([[], []]);
  });

  it("spares the first chunk of a later message if it is cumulative", async () => {
    const f = await coordinated();
    const [small] = await smallAndLarge(f);
    await f.consumer.acknowledgeCumulative(small, { transaction: await f.client.newTransaction() });
    expect(acks(f)).toEqual([["individual", "1"]]);
    expect(f.broker.of(CommandType.ACK)[0]?.txnidLeastBits).toBe(0);
  });

  it.each([
    ["acknowledge", ["individual", "0", "2"]],
    ["acknowledgeCumulative", ["cumulative", "2"]],
  ] as const)("covers all chunks with %s, which need no protection after the commit", async (call, sent) => {
    const f = await coordinated();
    const [small, large] = await smallAndLarge(f);
    const transaction = await f.client.newTransaction();
    await f.consumer[call](large, { transaction });
    await transaction.commit();
    await f.consumer.acknowledgeCumulative(small);
    await f.settle();
    expect(acks(f)).toEqual([sent, ["cumulative", "1"]]);
  });

  it("shares a request with the others of its transaction, which never has a whole batch or a message twice", async () => {
    const f = await coordinated({ type: "Shared" });
    for (const entryId of [0, 1]) f.broker.deliver({ entryId, texts: ["a", "b", "c", "d"] });
    f.broker.deliver({ entryId: 2, texts: ["e"] });
    const messages = await take(f.consumer, 9);
    const [one, two] = [await f.client.newTransaction(), await f.client.newTransaction()];
    await f.consumer.acknowledge(messages[7], { transaction: two });
    const acknowledge = (i) => f.consumer.acknowledge(messages[i], { transaction: i === 5 ? two : one });
    await Promise.all([0, 1, 2, 3, 4, 5, 6, 8, 4, 8].map(acknowledge));
    const sent = acks(f).map(([, ...ids], i) => `${ids} in ${f.broker.of(CommandType.ACK)[i].txnidLeastBits}`);
    expect(sent).toEqual(["1/7 in 1", "1/13 in 1", "0/8,1/10,2 in 0", "0/7,1/14,2 in 0"]);
  });

  it("keeps entries with the same number in two ledgers apart", async () => {
    const f = await coordinated({ type: "Shared" });
    for (const ledgerId of [1, 2]) f.broker.deliver({ ledgerId, entryId: 0, texts: ["a", "b", "c"] });
    const messages = await take(f.consumer, 6);
    const transaction = await f.client.newTransaction();
    await Promise.all([0, 4].map((i) => f.consumer.acknowledge(messages[i], { transaction })));
    const ids = f.broker.of(CommandType.ACK).flatMap(({ messageId }) => messageId);
    expect(ids.map(({ ledgerId, ackSet }) => `${ledgerId}: ${ackSet[0].low}`)).toEqual(["1: 6", "2: 5"]);
  });

  it("never shares a request with another transaction of the same moment", async () => {
    const f = await coordinated({ type: "Shared" });
    f.broker.deliver({ entryId: 0, texts: ["a", "b", "c", "d"] });
    for (const entryId of [1, 2]) f.broker.deliver({ entryId, texts: ["e"] });
    const messages = await take(f.consumer, 6);
    const transactions = [await f.client.newTransaction(), await f.client.newTransaction()];
    await Promise.all(messages.map((m, i) => f.consumer.acknowledge(m, { transaction: transactions[i % 2] })));
    const sent = acks(f).map(([, ...ids], i) => `${ids} in ${f.broker.of(CommandType.ACK)[i].txnidLeastBits}`);
    expect(sent).toEqual(["0/10,1 in 0", "0/5,2 in 1"]);
  });

  it("has at most 1,000 entries in a request", async () => {
    const f = await coordinated({ type: "Shared", receiverQueueSize: 2000 });
    for (let entryId = 0; entryId < 1003; entryId++) f.broker.deliver({ entryId, texts: ["a"] });
    const messages = await take(f.consumer, 1003);
    const transaction = await f.client.newTransaction();
    await Promise.all(messages.map((message) => f.consumer.acknowledge(message, { transaction })));
    expect(f.broker.of(CommandType.ACK).map(({ messageId }) => messageId.length)).toEqual([1000, 3]);
  });

  it.each([
    [ACKNOWLEDGED, [0, 1, 2], ["resolved", "TransactionConflict", "resolved"], 4],
    [ACKNOWLEDGED, [1, 4], ["TransactionConflict", "resolved"], 3],
    [ACKNOWLEDGED, [1], ["TransactionConflict"], 2],
    [PENDING, [0, 1, 4], ["TransactionConflict", "TransactionConflict", "resolved"], 2],
    [{ error: ServerError.NotAllowedError, message: "no" }, [0, 1, 4], Array(3).fill("NotAllowedError"), 1],
  ])(
    "is repeated alone after a conflict, unless a transaction holds its entry (%#)",
    async (refusal, indexes, outcomes, requests) => {
      const f = await coordinated({ type: "Shared" });
      for (const entryId of [0, 1]) f.broker.deliver({ entryId, texts: ["a", "b", "c", "d"] });
      const messages = await take(f.consumer, 8);
      f.broker.on(CommandType.ACK, ({ requestId, consumerId, messageId: [{ entryId, ackSet }] }, connection) => {
        if (entryId !== 0 || (ackSet[0].low & 0b10) !== 0) return false;
        connection.send({ type: CommandType.ACK_RESPONSE, body: { requestId, consumerId, ...refusal } });
        return true;
      });
      const transaction = await f.client.newTransaction();
      const results = indexes.map((i) => outcome(f.consumer.acknowledge(messages[i], { transaction })));
      expect([await Promise.all(results), acks(f).length]).toEqual([outcomes, requests]);
    },
  );

  it.each([ACKNOWLEDGED, PENDING])(
    "never commits after the conflict $message, and loses no message",
    async (refusal) => {
      const f = await coordinated({ type: "Shared" });
      f.broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
      const messages = await take(f.consumer, 3);
      f.broker.on(CommandType.ACK, ({ requestId, consumerId }, connection) => {
        f.broker.off(CommandType.ACK);
        connection.send({ type: CommandType.ACK_RESPONSE, body: { requestId, consumerId, ...refusal } });
        return true;
      });
      const transaction = await f.client.newTransaction();
      const results = messages.map((message) => outcome(f.consumer.acknowledge(message, { transaction })));
      expect(await Promise.all(results)).toEqual(["TransactionConflict", "TransactionConflict", "resolved"]);
      expect([await outcome(transaction.commit()), commits(f)]).toEqual(["TransactionHasFailedOperation", 0]);
      await f.clock.advance(1000);
      f.broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
      expect((await take(f.consumer, 3)).map((message) => message.text())).toEqual(["a", "b", "c"]);
    },
  );

  it("of a list fails only the messages that the broker refuses, and drops one that is already acknowledged", async () => {
    const f = await coordinated({ type: "Shared" });
    const texts = ["held", "gone", "fine"];
    for (const [entryId, text] of texts.entries()) f.broker.deliver({ entryId, texts: [text] });
    const messages = await take(f.consumer, 3);
    f.broker.on(CommandType.ACK, ({ requestId, consumerId, messageId: [{ entryId }] }, connection) => {
      if (entryId === 2) return false;
      connection.send({
        type: CommandType.ACK_RESPONSE,
        body: { requestId, consumerId, ...[PENDING, ACKNOWLEDGED][entryId] },
      });
      return true;
    });
    const transaction = await f.client.newTransaction();
    await expect(f.consumer.acknowledge(messages, { transaction })).rejects.toThrow("in pending ack");
    await f.clock.advance(1000);
    expect([acks(f).map(([, ...ids]) => `${ids}`), redelivered(f)]).toEqual([["0,1,2", "1", "2"], [[0]]]);
    expect(f.consumer.stats().acknowledged).toBe(1);
    expect([await outcome(transaction.commit()), commits(f)]).toEqual(["TransactionHasFailedOperation", 0]);
  });

  it("of a list waits for the answers of all its topics, and of an empty list for none", async () => {
    const f = await coordinated({ topic: undefined, topics: ["a", "b"], type: "Shared" });
    const [first, second] = f.broker.of(CommandType.SUBSCRIBE).map(({ consumerId }) => consumerId);
    for (const consumerId of [first, second]) f.broker.deliver({ consumerId, entryId: 0, texts: ["x"] });
    const messages = await take(f.consumer, 2);
    const transaction = await f.client.newTransaction();
    await f.consumer.acknowledge([], { transaction });
    let refuse = () => undefined;
    f.broker.on(CommandType.ACK, ({ requestId, consumerId }, connection) => {
      if (consumerId === first) return false;
      refuse = () => connection.send({ type: CommandType.ACK_RESPONSE, body: { requestId, consumerId, ...PENDING } });
      return true;
    });
    const acknowledged = outcome(f.consumer.acknowledge(messages, { transaction }));
    await f.clock.advance(100);
    refuse();
    expect(await acknowledged).toBe("TransactionConflict");
  });

  it("of a list never commits if the broker has taken one of its messages back", async () => {
    const f = await coordinated({ type: "Shared" });
    f.broker.deliver({ entryId: 0, texts: ["old"] });
    const [old] = await take(f.consumer, 1);
    f.broker.connection.drop();
    await f.clock.advance(1000);
    for (const entryId of [1, 2]) f.broker.deliver({ entryId, texts: ["new"] });
    const [before, after] = await take(f.consumer, 2);
    const transaction = await f.client.newTransaction();
    expect(await outcome(f.consumer.acknowledge([before, old, after], { transaction }))).toBe("TransactionConflict");
    expect([await outcome(transaction.commit()), commits(f)]).toEqual(["TransactionHasFailedOperation", 0]);
    expect(acks(f)).toEqual([["individual", "1", "2"]]);
  });

  it("stays with the first transaction if a second one conflicts with it", async () => {
    const f = await coordinated({ type: "Shared" });
    f.broker.deliver({ entryId: 3, texts: ["a"] });
    const message = await f.consumer.receive();
    const [first, second] = [await f.client.newTransaction(), await f.client.newTransaction()];
    await f.consumer.acknowledge(message, { transaction: first });
    f.broker.on(CommandType.ACK, ({ requestId, consumerId }, connection) => {
      const body = { requestId, consumerId, error: ServerError.TransactionConflict, message: "on purpose" };
      connection.send({ type: CommandType.ACK_RESPONSE, body });
      return true;
    });
    expect(await outcome(f.consumer.acknowledge(message, { transaction: second }))).toBe("TransactionConflict");
    await f.clock.advance(1000);
    expect([redelivered(f), await f.drain()]).toEqual([[], []]);
  });

  it("has a conflict after a Shared broker has taken its entry back, until that comes again", async () => {
    const f = await coordinated({ type: "Shared", ackTimeoutMs: 1000 });
    f.broker.deliver({ entryId: 3, texts: ["a"] });
    const message = await f.consumer.receive();
    const acknowledge = async () =>
      outcome(f.consumer.acknowledge(message, { transaction: await f.client.newTransaction() }));
    await f.clock.advance(1500);
    expect([redelivered(f), await acknowledge(), acks(f)]).toEqual([[[3]], "TransactionConflict", []]);
    f.broker.deliver({ entryId: 3, texts: ["a"] });
    await f.settle();
    expect([await acknowledge(), acks(f), await f.drain()]).toEqual(["resolved", [["individual", "3"]], []]);
  });

  it.each([
    [false, []],
    [true, ["0", "1/2"]],
  ])("is repeated without its transaction only after a reconnection: %s", async (reconnects, repeated) => {
    const f = await coordinated({ type: "Shared" });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    f.broker.deliver({ entryId: 1, texts: ["b", "c"] });
    const messages = await take(f.consumer, 2);
    const transaction = await f.client.newTransaction();
    await f.consumer.acknowledge(messages, { transaction });
    if (reconnects) f.broker.connection.drop();
    await f.clock.advance(1000);
    await transaction.commit();
    await f.settle();
    expect(acks(f).flatMap(([, ...ids]) => ids)).toEqual(["0", "1/2", ...repeated]);
  });

  it("leaves the decision to the broker if the commit has no known result", async () => {
    const f = await coordinated({ type: "Shared" });
    f.broker.deliver({ entryId: 3, texts: ["a"] });
    const transaction = await f.client.newTransaction();
    await f.consumer.acknowledge(await f.consumer.receive(), { transaction });
    f.broker.on(CommandType.END_TXN, ({ requestId }, connection) => {
      const body = { requestId, error: ServerError.NotAllowedError, message: "on purpose" };
      connection.send({ type: CommandType.END_TXN_RESPONSE, body });
      return true;
    });
    expect([await outcome(transaction.commit()), transaction.state]).toEqual(["NotAllowedError", "ERROR"]);
    await f.clock.advance(1000);
    expect([redelivered(f), await f.drain()]).toEqual([[[3]], []]);
  });
});

describe("a handler with a transaction", () => {
  it.each(["producer", "client"])(
    "commits only after a chain of sends of a %s that it has not awaited",
    async (way) => {
      const f = await coordinated();
      const producer = await f.client.createProducer({ topic: "results", batchingEnabled: false });
      const send = async (data, transaction) =>
        way === "client" ? f.client.send("results", data, { transaction }) : producer.send({ data, transaction });
      const sendAll = async (transaction) => {
        for (const data of "abcdef") await send(data, transaction);
      };
      void f.consumer.run((_, { transaction }) => void sendAll(transaction), { transaction: true });
      f.broker.deliver({ entryId: 0, texts: ["a"] });
      while (commits(f) === 0) await f.clock.advance(1);
      const { SEND, ACK, END_TXN } = CommandType;
      const order = f.broker.types.filter((type) => [SEND, ACK, END_TXN].includes(type));
      expect(order.slice(order.indexOf(SEND))).toEqual([...Array(6).fill(SEND), ACK, END_TXN]);
    },
  );

  it("commits nothing if it rejects its message without throwing", async () => {
    const f = await coordinated({ type: "Shared" });
    void f.consumer.run((message) => f.consumer.negativeAcknowledge(message), { transaction: true });
    await f.settle();
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.settle();
    expect([f.broker.of(CommandType.NEW_TXN).length, commits(f), acks(f)]).toEqual([2, 0, []]);
  });

  it("goes on after lost answers to its trial abort and to a commit, and leaves the message to the broker", async () => {
    const f = await coordinated({ type: "Shared" });
    const ended = new Set();
    f.broker.on(CommandType.END_TXN, ({ requestId, txnidLeastBits }, connection) => {
      const body = { requestId, error: ServerError.TransactionNotFound, message: "unknown" };
      if (ended.has(txnidLeastBits)) connection.send({ type: CommandType.END_TXN_RESPONSE, body });
      else connection.drop();
      ended.add(txnidLeastBits);
      return true;
    });
    const events = [];
    const onError = (error) => void events.push(error.code);
    f.consumer.run(() => void events.push("handled"), { transaction: true, onError }).catch(() => events.push("ended"));
    await f.clock.advance(1000);
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.clock.advance(5000);
    expect(events).toEqual(["handled", "TransactionNotFound"]);
  });

  it("commits nothing if a Shared broker has taken its message back", async () => {
    const f = await coordinated({ type: "Shared" });
    const gate = Promise.withResolvers<void>();
    void f.consumer.run(() => gate.promise, { transaction: true });
    await f.settle();
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.settle();
    f.broker.connection.drop();
    await f.clock.advance(1000);
    gate.resolve();
    await f.clock.advance(1000);
    expect([f.broker.of(CommandType.END_TXN).length, commits(f), acks(f)]).toEqual([2, 0, []]);
  });

  it("commits nothing if a lost connection may have stored one of its results twice", async () => {
    const f = await coordinated();
    const producer = await f.client.createProducer({ topic: "results", batchingEnabled: false });
    f.broker.on(CommandType.SEND, ({ producerId }, connection) => {
      f.broker.off(CommandType.SEND);
      connection.send({ type: CommandType.CLOSE_PRODUCER, body: { producerId, requestId: 0 } });
      return true;
    });
    void f.consumer.run((_, { transaction }) => producer.send({ data: "result", transaction }), { transaction: true });
    await f.settle();
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.clock.advance(5000);
    await f.settle();
    // The first transaction only tests the coordinator, and the second one has sent the result twice.
    expect(f.broker.sent.map(({ body }) => body.txnidLeastBits)).toEqual([1, 1, 2]);
    expect([commits(f), f.broker.of(CommandType.ACK).map((ack) => ack.txnidLeastBits)]).toEqual([1, [2]]);
  });

  describe.each([
    ["its handler", "run", false],
    ["its batch", "runBatches", false],
    ["its retry letter", "run", true],
  ] as const)("that waits for the transaction of %s", (_, call, isLetter) => {
    /** Delivers two messages. The returned function lets the coordinator answer. */
    async function waiting() {
      const f = await coordinated({ type: "Shared", retryEnable: true });
      const requests = [];
      const hold = () => f.broker.on(CommandType.NEW_TXN, (body, connection) => !!requests.push([body, connection]));
      let calls = 0;
      const handler = () => {
        calls++;
        hold();
        throw new Error("on purpose");
      };
      void f.consumer[call](handler, { transaction: true });
      await f.settle();
      if (!isLetter) hold();
      f.broker.deliver({ entryId: 0, texts: ["a", "b"] });
      await f.clock.advance(5000);
      const answer = () => {
        const [[{ requestId }, connection]] = requests;
        const body = { requestId, txnidMostBits: 0, txnidLeastBits: 77 };
        connection.send({ type: CommandType.NEW_TXN_RESPONSE, body });
        return f.clock.advance(10);
      };
      const ends = () => f.broker.of(CommandType.END_TXN).filter(({ txnidLeastBits }) => txnidLeastBits === 77);
      return { ...f, answer, calls: () => calls, ends: () => ends().map(({ txnAction }) => txnAction) };
    }

    it.each([true, false])("does not hold a close with drain: %s, and aborts a late one", async (drain) => {
      const f = await waiting();
      const closed = f.consumer.close({ drain });
      await f.clock.advance(1100);
      expect(await isSettled(closed)).toBe(true);
      if (drain) expect(await closed).toEqual({ drained: true });
      await f.answer();
      expect([f.ends(), f.calls(), acks(f)]).toEqual([[TxnAction.ABORT], isLetter ? 1 : 0, []]);
    });

    if (!isLetter) return;
    it("commits it during a drain if the coordinator answers soon", async () => {
      const f = await waiting();
      const closed = f.consumer.close({ drain: true });
      await f.clock.advance(900);
      await f.answer();
      await f.clock.advance(2000);
      expect([f.ends(), await closed]).toEqual([[TxnAction.COMMIT], { drained: true }]);
    });
  });

  it.each(["rejects", "ignores"])("uses up no attempts while the coordinator %s new transactions", async (what) => {
    const f = await coordinated({ type: "Shared", deadLetterPolicy: { maxRedeliverCount: 1 } });
    const attempts: number[] = [];
    void f.consumer.run((_, { attempt }) => attempts.push(attempt), { transaction: { timeoutMs: 1000 } });
    await f.settle();
    f.broker.on(CommandType.NEW_TXN, ({ requestId }, connection) => {
      const body = { requestId, error: ServerError.NotAllowedError, message: "on purpose" };
      if (what === "rejects") connection.send({ type: CommandType.NEW_TXN_RESPONSE, body });
      return true;
    });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.clock.advance(10_000);
    expect([attempts, acks(f), redelivered(f), f.broker.sent]).toEqual([[], [], [], []]);
    coordinateTransactions(f.broker);
    await f.clock.advance(10_000);
    expect([attempts, commits(f)]).toEqual([[1], 1]);
  });
});
