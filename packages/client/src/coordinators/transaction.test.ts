import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { FakeBroker } from "../testing/fake-broker.ts";
import { type Fixture, isSettled, outcome, startFixture } from "../testing/fixture.ts";
import { coordinateTransactions } from "../testing/transaction-fixture.ts";
import type { Transaction } from "../transactions/transaction.ts";

/** Starts a client, and a broker that is the only transaction coordinator. */
async function start(): Promise<Fixture & { begin(timeoutMs?: number): Promise<Transaction> }> {
  const fixture = await startFixture();
  const { broker, client } = fixture;
  coordinateTransactions(broker);
  return { ...fixture, begin: (timeoutMs = 1000) => client.newTransaction({ timeoutMs }) };
}

const endings = ({ broker }: Fixture): unknown[] => broker.of(CommandType.END_TXN).map((end) => end.txnAction);

describe("a transaction", () => {
  it("registers each topic only once with the coordinator, before the first message", async () => {
    const { client, broker, begin, clock } = await start();
    const producer = await client.createProducer({ topic: "t" });
    const transaction = await begin();
    const sent = Promise.all([1, 2, 3].map(() => producer.send({ data: "x", transaction })));
    await clock.advance(10);
    await sent;
    await transaction.commit();
    const order = broker.types.filter((t) => t === CommandType.ADD_PARTITION_TO_TXN || t === CommandType.SEND);
    expect(order).toEqual([CommandType.ADD_PARTITION_TO_TXN, CommandType.SEND]);
    expect(broker.sent[0]?.body).toMatchObject({ txnidMostBits: 0, txnidLeastBits: 0, numMessages: 3 });
  });

  it("registers the topics that it uses at the same time with one request", async () => {
    const { client, broker, begin, clock } = await start();
    const producers = await Promise.all(["a", "b", "c"].map((topic) => client.createProducer({ topic })));
    const transaction = await begin();
    const sent = Promise.all(producers.map((producer) => producer.send({ data: "x", transaction })));
    await clock.advance(10);
    await sent;
    const names = ["a", "b", "c"].map((topic) => `persistent://public/default/${topic}`);
    expect(broker.of(CommandType.ADD_PARTITION_TO_TXN).map(({ partitions }) => partitions)).toEqual([names]);
  });

  it("keeps later messages behind one that waits for the coordinator, and opens their partition once", async () => {
    const { client, broker, begin, clock } = await start();
    const lazy = { lazyStartPartitionedProducers: true, messageRouter: () => 1 };
    const producer = await client.createProducer({ topic: "lazy", ...lazy });
    const transaction = await begin();
    const answers: (() => void)[] = [];
    broker.on(CommandType.ADD_PARTITION_TO_TXN, ({ requestId }, connection) => {
      answers.push(() => connection.send({ type: CommandType.ADD_PARTITION_TO_TXN_RESPONSE, body: { requestId } }));
      return true;
    });
    const inTransaction = producer.send({ data: "b", transaction });
    const outside = producer.send("a");
    await clock.advance(10);
    for (const answer of answers) answer();
    await clock.advance(10);
    await Promise.all([inTransaction, outside]);
    expect(broker.sent.flatMap((s) => s.texts)).toEqual(["b", "a"]);
    const opened = broker.of(CommandType.PRODUCER).filter(({ topic }) => topic.endsWith("-partition-1"));
    expect([answers.length, opened.length]).toEqual([1, 1]);
  });

  it("has its messages flushed by the producer, even while they are waiting for the coordinator", async () => {
    const { client, broker, begin } = await start();
    const producer = await client.createProducer({ topic: "t", batchingMaxPublishDelayMs: 5000 });
    const sent = producer.send({ data: "x", transaction: await begin(60_000) });
    await producer.flush();
    expect(broker.sent.map((s) => s.texts)).toEqual([["x"]]);
    await sent;
  });

  it("does not share a batch with messages outside the transaction", async () => {
    const { client, broker, begin, clock } = await start();
    const producer = await client.createProducer({ topic: "t" });
    const transaction = await begin();
    await Promise.all([producer.send({ data: "first", transaction }), clock.advance(10)]);
    const sends = [producer.send("a"), producer.send({ data: "b", transaction }), producer.send("c")];
    await clock.advance(10);
    await Promise.all(sends);
    const entries = broker.sent.map((s) => [s.texts, s.body.txnidLeastBits !== undefined]);
    expect(entries).toEqual([
      [["first"], true],
      [["a"], false],
      [["b"], true],
      [["c"], false],
    ]);
  });

  it("waits until its messages are stored before it commits", async () => {
    const fixture = await start();
    const { client, broker, begin, clock, settle } = fixture;
    broker.autoReceipts = false;
    const producer = await client.createProducer({ topic: "t" });
    const transaction = await begin();
    void producer.send({ data: "x", transaction });
    await clock.advance(10);
    const committed = transaction.commit();
    await settle();
    expect([transaction.state, endings(fixture)]).toEqual(["COMMITTING", []]);
    broker.connection.receipt(0, 0, 0);
    await committed;
    expect([transaction.state, endings(fixture)]).toEqual(["COMMITTED", [0]]);
  });

  it("is aborted by commit if one of its operations has failed", async () => {
    const fixture = await start();
    const { client, broker, begin } = fixture;
    broker.on(CommandType.ACK, ({ requestId, consumerId }, connection) => {
      const error = ServerError.TransactionConflict;
      connection.send({ type: CommandType.ACK_RESPONSE, body: { requestId, consumerId, error, message: "taken" } });
      return true;
    });
    const consumer = await client.subscribe({ topic: "t", subscription: "s" });
    broker.deliver({ entryId: 0, texts: ["x"] });
    const transaction = await begin();
    const message = await consumer.receive();
    expect(await outcome(consumer.acknowledge(message, { transaction }))).toBe("TransactionConflict");
    expect(await outcome(transaction.commit())).toBe("TransactionHasFailedOperation");
    expect([transaction.state, endings(fixture)]).toEqual(["ABORTED", [1]]);
  });

  it("acknowledges one message of a batch by its index", async () => {
    const { client, broker, begin } = await start();
    const consumer = await client.subscribe({ topic: "t", subscription: "s" });
    broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
    const transaction = await begin();
    await consumer.receive();
    await consumer.acknowledge(await consumer.receive(), { transaction });
    const [ack] = broker.of(CommandType.ACK);
    expect(ack).toMatchObject({
      txnidLeastBits: 0,
      messageId: [{ entryId: 0, batchSize: 3, ackSet: [{ low: 5, high: 0 }] }],
    });
  });

  it("can acknowledge a message of a handler, which is then not acknowledged outside the transaction", async () => {
    const { client, broker, begin, settle } = await start();
    const consumer = await client.subscribe({ topic: "t", subscription: "s", acknowledgmentGroupTimeMs: 0 });
    const transaction = await begin();
    void consumer.run((message) => consumer.acknowledge(message, { transaction }));
    await settle();
    broker.deliver({ entryId: 7, texts: ["a"] });
    await settle();
    expect(broker.of(CommandType.ACK).map((ack) => ack.txnidLeastBits)).toEqual([0]);
  });

  it("does not send its unconfirmed messages to the cluster that their topic has migrated to", async () => {
    const { client, broker, network, begin, clock } = await start();
    const green = await FakeBroker.start(network, "green");
    const producer = await client.createProducer({ topic: "t", batchingEnabled: false });
    broker.autoReceipts = false;
    const inside = outcome(producer.send({ data: "inside", transaction: await begin(60_000) }));
    const outside = outcome(producer.send("outside"));
    await clock.advance(10);
    const resourceId = broker.of(CommandType.PRODUCER)[0]?.producerId ?? 0;
    broker.connection.send({
      type: CommandType.TOPIC_MIGRATED,
      body: { resourceId, resourceType: 0, brokerServiceUrl: green.url },
    });
    broker.connection.send({ type: CommandType.CLOSE_PRODUCER, body: { producerId: resourceId, requestId: 0 } });
    await clock.advance(1000);
    expect([await inside, await outside]).toEqual(["InvalidTxnStatus", "resolved"]);
    expect(green.sent.map(({ texts }) => texts)).toEqual([["outside"]]);
  });

  it("is aborted if disposed while open", async () => {
    const fixture = await start();
    {
      await using transaction = await fixture.begin();
      expect(transaction.state).toBe("OPEN");
    }
    expect(endings(fixture)).toEqual([1]);
  });

  it("rejects operations after its timeout", async () => {
    const { client, begin, clock } = await start();
    const producer = await client.createProducer({ topic: "t" });
    const transaction = await begin(500);
    await clock.advance(501);
    expect(transaction.state).toBe("TIMED_OUT");
    expect(await outcome(producer.send({ data: "x", transaction }))).toBe("InvalidTxnStatus");
    await expect(transaction.commit()).rejects.toThrow("timed out after 500 ms");
  });

  it("continues after the connection to its coordinator has ended", async () => {
    const fixture = await start();
    const { broker, begin, clock } = fixture;
    const transaction = await begin(60_000);
    broker.connection.drop();
    const committed = transaction.commit();
    await clock.advance(1000);
    await committed;
    expect(broker.of(CommandType.TC_CLIENT_CONNECT_REQUEST).length).toBe(2);
  });

  it("continues after its coordinator has moved to another broker", async () => {
    const { broker, begin, clock } = await start();
    let refusals = 1;
    broker.on(CommandType.TC_CLIENT_CONNECT_REQUEST, ({ requestId }, connection) => {
      const error = refusals-- > 0 ? ServerError.TransactionCoordinatorNotFound : undefined;
      connection.send({ type: CommandType.TC_CLIENT_CONNECT_RESPONSE, body: { requestId, error } });
      return true;
    });
    const beginning = begin();
    await clock.advance(1000);
    expect((await beginning).state).toBe("OPEN");
  });

  it("is rejected if the cluster has no coordinators", async () => {
    const { client } = await startFixture();
    expect(await outcome(client.newTransaction())).toBe("TransactionCoordinatorNotFound");
    expect(await outcome(client.newTransaction({ timeoutMs: 0 }))).toBe("InvalidConfiguration");
  });

  it.each([
    ["an option name of another client", (t: Transaction) => ({ txn: t }), "did you mean transaction?"],
    ["the transaction itself", (t: Transaction) => t, "must be { transaction }"],
    ["a misspelt name", (t: Transaction) => ({ transction: t }), "did you mean transaction?"],
    ["null", () => null, "accepts an object"],
  ])("must be passed to an acknowledgement as { transaction }, not as %s", async (_how, options, text) => {
    const { client, broker, begin, clock, settle } = await start();
    const consumer = await client.subscribe({ topic: "t", subscription: "s" });
    broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await consumer.receive();
    const wrong = options(await begin()) as never;
    await expect(consumer.acknowledge(message, wrong)).rejects.toThrow(text);
    await expect(consumer.acknowledge([message], wrong)).rejects.toThrow(text);
    await expect(consumer.acknowledgeCumulative(message, wrong)).rejects.toThrow(text);
    await clock.advance(200);
    await settle();
    expect(broker.of(CommandType.ACK)).toEqual([]);
  });

  it("is rejected if invalid, so that no message is sent outside a transaction", async () => {
    const { client, broker } = await start();
    const producer = await client.createProducer({ topic: "t" });
    const transaction = { id: 5 } as unknown as Transaction;
    expect(await outcome(producer.send({ data: "x", transaction }))).toBe("InvalidConfiguration");
    expect(broker.sent).toEqual([]);
  });
});

describe("a coordinator that is slow to add a topic", () => {
  async function startSlow(options = {}) {
    const f = await start();
    const producer = await f.client.createProducer({ topic: "t", ...options });
    const transaction = await f.begin(60_000);
    const answers = [];
    f.broker.on(CommandType.ADD_PARTITION_TO_TXN, ({ requestId }, connection) => {
      answers.push((more) =>
        connection.send({ type: CommandType.ADD_PARTITION_TO_TXN_RESPONSE, body: { requestId, ...more } }),
      );
      return true;
    });
    return { ...f, producer, transaction, answers, texts: () => f.broker.sent.flatMap(({ texts }) => texts) };
  }

  it("gets no entry of a second transaction written on the strength of the first", async () => {
    const { producer, transaction, begin, clock, answers, texts } = await startSlow();
    const second = await begin(60_000);
    const sends = [transaction, second, transaction].map((one, i) => producer.send({ data: `${i}`, transaction: one }));
    await clock.advance(10);
    expect([answers.length, texts()]).toEqual([2, []]);
    answers[0]();
    await clock.advance(10);
    expect(texts()).toEqual(["0"]);
    answers[1]();
    await Promise.all(sends);
    expect(texts()).toEqual(["0", "1", "2"]);
  });

  it("fails only the messages of the transaction if it refuses", async () => {
    const { producer, transaction, clock, answers, texts } = await startSlow({ batchingEnabled: false });
    const sends = [transaction, undefined, transaction, undefined].map((one, i) =>
      producer.send({ data: `${i}`, transaction: one }).then(
        () => "stored",
        ({ code, notStored }) => [code, notStored],
      ),
    );
    await clock.advance(10);
    answers[0]({ error: ServerError.TransactionNotFound, message: "on purpose" });
    await clock.advance(10);
    const refused = ["TransactionNotFound", true];
    expect([await Promise.all(sends), texts()]).toEqual([
      [refused, "stored", refused, "stored"],
      ["1", "3"],
    ]);
    expect(await outcome(transaction.commit())).toBe("TransactionHasFailedOperation");
  });

  it("does not end a burst that waits for room", async () => {
    const { producer, transaction, clock, answers, texts } = await startSlow({
      maxPendingMessages: 2,
      queueFullGraceMs: 100,
    });
    const sends = [..."abcde"].map((data) => outcome(producer.send({ data, transaction })));
    await clock.advance(1000);
    answers[0]();
    await clock.advance(10);
    expect([await Promise.all(sends), texts().join("")]).toEqual([Array(5).fill("resolved"), "abcde"]);
  });

  it.each([90, 1090])("leaves a silent broker the whole grace after an answer at %i ms", async (answerMs) => {
    const { broker, producer, transaction, clock, answers } = await startSlow({
      maxPendingMessages: 2,
      queueFullGraceMs: 100,
    });
    broker.autoReceipts = false;
    const [, , waiting] = [..."abc"].map((data) => outcome(producer.send({ data, transaction })));
    await clock.advance(answerMs);
    answers[0]();
    await clock.advance(90);
    expect(await isSettled(waiting)).toBe(false);
    await clock.advance(20);
    expect([await isSettled(waiting), await waiting]).toEqual([true, "ProducerQueueIsFull"]);
  });

  it("holds up a close for only three seconds, and does not count as a stalled broker", async () => {
    const { producer, transaction, clock, texts } = await startSlow({ sendTimeoutMs: 0 });
    const failed = outcome(producer.send({ data: "late", transaction }));
    await clock.advance(20_000);
    expect(producer.sends.map(({ unconfirmed }) => unconfirmed)).toEqual([undefined]);
    const closed = producer.close();
    await clock.advance(2900);
    expect(await isSettled(closed)).toBe(false);
    await clock.advance(200);
    expect([await isSettled(closed), await failed, texts()]).toEqual([true, "AlreadyClosed", []]);
  });

  it("is named by the timeout, after which the message is never written", async () => {
    const { producer, transaction, clock, answers, texts } = await startSlow({ sendTimeoutMs: 500 });
    const failed = producer.send({ data: "late", transaction }).catch((error) => error);
    await clock.advance(600);
    expect(await failed).toMatchObject({
      code: "Timeout",
      notStored: true,
      message: expect.stringContaining("for their transaction"),
    });
    answers[0]();
    await producer.send("next");
    expect(texts()).toEqual(["next"]);
  });
});

describe("the end of a transaction", () => {
  const inStatus = (status) => ({
    error: ServerError.InvalidTxnStatus,
    message: `Expect Txn \`(0,0)\` to be in ABORTING status but it is in ${status} status`,
  });

  /** Treats the requests to end a transaction in turn: `drop` ends the connection, and a number is an error. */
  async function endingWith(...answers) {
    const f = await start();
    const transaction = await f.begin(600_000);
    f.broker.on(CommandType.END_TXN, ({ requestId }, connection) => {
      const answer = answers.length > 1 ? answers.shift() : answers[0];
      const error = typeof answer === "number" ? { error: answer, message: "no" } : answer.error && answer;
      if (answer === "drop") connection.drop();
      else if (answer !== "silence")
        connection.send({ type: CommandType.END_TXN_RESPONSE, body: { requestId, ...error } });
      return true;
    });
    const result = async (call) => (await Promise.all([call.catch((error) => error), f.clock.advance(40_000)]))[0];
    return { ...f, transaction, result };
  }

  it.each([
    ["TransactionNotFound", ["drop", ServerError.TransactionNotFound]],
    ["InvalidTxnStatus", ["drop", ServerError.ServiceNotReady, ServerError.InvalidTxnStatus]],
    ["InvalidTxnStatus", [ServerError.TransactionCoordinatorNotFound, ServerError.InvalidTxnStatus]],
    ["ConnectionClosed", ["drop"]],
    ["Timeout", ["silence"]],
  ])("is unknown if a commit may have taken effect, and the last error is %s", async (code, answers) => {
    const { transaction, result } = await endingWith(...answers);
    const error = await result(transaction.commit());
    expect(error).toMatchObject({ code: "TransactionOutcomeUnknown", retryable: false, cause: { code } });
    expect(transaction.state).toBe("ERROR");
  });

  it("makes a drain incomplete if it is unknown", async () => {
    const { client, transaction, result } = await endingWith("drop", ServerError.TransactionNotFound);
    const closing = client.close({ drain: true });
    await result(transaction.commit());
    expect(await closing).toEqual({ drained: false });
  });

  it("is a commit if the repeated request is confirmed", async () => {
    const { transaction, result } = await endingWith("drop", "confirm");
    expect([await result(transaction.commit()), transaction.state]).toEqual([undefined, "COMMITTED"]);
  });

  it("keeps the broker's error if each request of a commit got an answer", async () => {
    const { transaction, result } = await endingWith(ServerError.ServiceNotReady, ServerError.TransactionNotFound);
    expect(await result(transaction.commit())).toMatchObject({ code: "TransactionNotFound" });
  });

  it("keeps the error of the connection if the commit was never written", async () => {
    const { transaction, result, broker, settle } = await endingWith("confirm");
    await broker.stop();
    broker.connection.drop();
    await settle();
    expect(await result(transaction.commit())).toMatchObject({ code: "ConnectFailed", retryable: true });
  });

  it.each([
    [["drop", ServerError.TransactionNotFound], "ABORTED"],
    [[ServerError.TransactionNotFound], "ERROR"],
    [["drop", ServerError.InvalidTxnStatus], "ERROR"],
    [["drop", inStatus("ABORTED")], "ABORTED"],
    [["drop", inStatus("COMMITTED")], "ERROR"],
  ])("after an abort with the answers %j is %s", async (answers, state) => {
    const { transaction, result } = await endingWith(...answers);
    const error = await result(transaction.abort());
    expect([error?.serverError === undefined, transaction.state]).toEqual([state === "ABORTED", state]);
  });
});

it("rejects with advice while a page cannot load the code of transactions, and works afterwards", async () => {
  const f = await startFixture();
  coordinateTransactions(f.broker);
  const { load } = f.runtime;
  f.runtime.load = () => Promise.reject(new Error("offline"));
  await expect(f.client.newTransaction()).rejects.toThrow(/^Unsupported: offline; .* reload the page/);
  f.runtime.load = load;
  const [one, two] = await Promise.all([f.client.newTransaction(), f.client.newTransaction()]);
  expect([one.state, two.state]).toEqual(["OPEN", "OPEN"]);
});

it("has not long expired while a later transaction whose end has failed can hold messages", async () => {
  const f = await start();
  const first = await f.begin(1000);
  const later = await f.begin(5000);
  f.broker.on(CommandType.END_TXN, ({ requestId }, connection) => {
    connection.send({ type: CommandType.END_TXN_RESPONSE, body: { requestId, error: ServerError.NotAllowedError } });
    return true;
  });
  await outcome(later.abort());
  await f.clock.advance(9999);
  expect(first.hasLongExpired).toBe(false);
  await f.clock.advance(1);
  expect(first.hasLongExpired).toBe(true);
});
