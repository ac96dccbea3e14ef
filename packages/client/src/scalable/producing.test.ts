import { CommandType, type SegmentInfoProto, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { FakeBroker } from "../testing/fake-broker.ts";
import { isSettled, outcome, startFixture } from "../testing/fixture.ts";
import { coordinateTransactions } from "../testing/transaction-fixture.ts";
import { layout, recreated, startScalable, storeEntries, TOPIC } from "./scalable-fixture.ts";

const WHOLE = layout(0, [0, 0, 0xffff]);
const HALVES = layout(1, [1, 0, 0x7fff, [0]], [2, 0x8000, 0xffff, [0]]);

/** Returns the messages that arrived at each segment. */
function arrived(broker: FakeBroker): Record<string, string[]> {
  const topics = new Map(broker.of(CommandType.PRODUCER).map((p) => [p.producerId, p.topic.split("/").at(-1)]));
  const texts: Record<string, string[]> = {};
  for (const { body, texts: sent } of broker.sent) {
    const segment = topics.get(body.producerId) ?? "";
    texts[segment] = [...(texts[segment] ?? []), ...sent];
  }
  return texts;
}

/** Seals the segment of the latest producer, as a broker does it. */
function seal(broker: FakeBroker): void {
  broker.on(CommandType.PRODUCER, ({ requestId, topic }, connection) => {
    if (!topic.endsWith("-0")) return false;
    const error = ServerError.TopicTerminatedError;
    connection.send({ type: CommandType.ERROR, body: { requestId, error, message: "Topic was already terminated" } });
    return true;
  });
  const producerId = broker.of(CommandType.PRODUCER).at(-1)?.producerId ?? 0;
  broker.connection.send({ type: CommandType.CLOSE_PRODUCER, body: { producerId, requestId: 0 } });
}

describe("a producer of a scalable topic", () => {
  it("sends each key to the segment of its hash, and its hash with the entry", async () => {
    const { broker, client } = await startScalable(HALVES);
    const producer = await client.createProducer({ topic: TOPIC, batchingEnabled: false });
    // The hashes of the keys begin with 3c25 and fdc6.
    await Promise.all([producer.send({ data: "a", key: "a" }), producer.send({ data: "k1", key: "k1" })]);
    expect(arrived(broker)).toEqual({ "0000-7fff-1": ["a"], "8000-ffff-2": ["k1"] });
    const hashes = broker.sent.map(({ entry: { metadata: m } }) => [m.entryHashMin, m.entryHashMax]);
    expect(hashes.sort()).toEqual([
      [0x602a, 0x602a],
      [0x69b2, 0x69b2],
    ]);
  });

  it.each(["never come", "never open"])("knows which messages were written if the successors %s", async (fate) => {
    const { broker, client, clock, push, settle } = await startScalable(WHOLE);
    const producer = await client.createProducer({ topic: TOPIC, sendTimeoutMs: 5000 });
    broker.autoReceipts = false;
    const send = (data: string) => producer.send({ data, key: "a" }).catch((error) => [error.code, error.notStored]);
    const written = send("written");
    await settle();
    seal(broker);
    await clock.advance(500);
    const held = send("held");
    if (fate === "never open") {
      broker.on(CommandType.PRODUCER, () => true);
      await push(HALVES);
    }
    await clock.advance(5000);
    expect([await written, await held]).toEqual([
      ["Timeout", undefined],
      ["Timeout", true],
    ]);
  });

  it("makes a batch for each entry bucket", async () => {
    const whole = {
      ...WHOLE,
      segments: [{ ...(WHOLE.segments?.[0] as SegmentInfoProto), entryBucketSplits: [0x4000, 0xc000] }],
    };
    const { broker, client } = await startScalable(whole);
    const producer = await client.createProducer({ topic: TOPIC });
    // The buckets are selected by the lower half of the hashes: 69b2, 602a, 7fc8 and 0125.
    for (const key of ["a", "k1", "k2", "key1"]) void producer.send({ data: key, key });
    await producer.flush();
    expect(broker.sent.map(({ texts }) => texts)).toEqual([["a", "k1", "k2"], ["key1"]]);
  });

  it("holds messages until the successors of their segment are known, and then sends them in order", async () => {
    const { broker, client, clock, push, settle } = await startScalable(WHOLE);
    const producer = await client.createProducer({ topic: TOPIC });
    broker.autoReceipts = false;
    const sends = [producer.send({ data: "1", key: "a" })];
    await clock.advance(1);
    await settle();
    seal(broker);
    await clock.advance(1000);
    sends.push(producer.send({ data: "2", key: "a" }), producer.send({ data: "3", key: "k1" }));
    const flushed = producer.flush();
    await settle();
    expect(await isSettled(flushed)).toBe(false);
    broker.autoReceipts = true;
    await push(HALVES);
    await flushed;
    expect(await Promise.all(sends.map(outcome))).toEqual(["resolved", "resolved", "resolved"]);
    expect(arrived(broker)).toEqual({ "0000-ffff-0": ["1"], "0000-7fff-1": ["1", "2"], "8000-ffff-2": ["3"] });
    await client.close();
    expect(clock.pendingTimers).toBe(0);
  });

  it("sends a message once if its segment has stored it and is sealed before the receipt arrives", async () => {
    const { broker, client, clock, push, settle } = await startScalable(WHOLE);
    const producer = await client.createProducer({ topic: TOPIC, batchingEnabled: false });
    broker.autoReceipts = false;
    const sends = [producer.send({ data: "1", key: "a" }), producer.send({ data: "2", key: "a" })];
    await settle();
    // The broker closes the producer, but not its connection.
    storeEntries(broker, 1);
    seal(broker);
    await clock.advance(1000);
    broker.autoReceipts = true;
    await push(HALVES);
    const [first] = await Promise.all(sends);
    expect(first).toMatchObject({ ledgerId: 1, entryId: 0 });
    expect(arrived(broker)).toEqual({ "0000-ffff-0": ["1", "2"], "0000-7fff-1": ["2"] });
  });

  it("keeps the order of a key while it connects to another segment", async () => {
    const { broker, client } = await startScalable(HALVES);
    const producer = await client.createProducer({ topic: TOPIC, batchingEnabled: false });
    const sends = [producer.send({ data: "0", key: "k1" })];
    await broker.arrival(CommandType.PRODUCER);
    for (let i = 1; i < 100; i++) {
      sends.push(producer.send({ data: String(i), key: "k1" }));
      await undefined;
    }
    await Promise.all(sends);
    expect(arrived(broker)).toEqual({ "8000-ffff-2": sends.map((_, i) => String(i)) });
  });

  it("waits for the receipts of a sealed segment, although its successors are already known", async () => {
    const { broker, client, clock, push, settle } = await startScalable(WHOLE);
    const producer = await client.createProducer({ topic: TOPIC });
    broker.autoReceipts = false;
    const first = producer.send({ data: "1", key: "a" });
    await clock.advance(1);
    await settle();
    await push(HALVES);
    broker.autoReceipts = true;
    const second = producer.send({ data: "2", key: "a" });
    await clock.advance(10);
    expect(arrived(broker)).toEqual({ "0000-ffff-0": ["1"] });
    const { producerId, sequenceId } = broker.of(CommandType.SEND)[0] ?? { producerId: 0, sequenceId: 0 };
    broker.connection.receipt(producerId, Number(sequenceId), 0);
    await first;
    await clock.advance(10);
    await second;
    expect(arrived(broker)).toEqual({ "0000-ffff-0": ["1"], "0000-7fff-1": ["2"] });
  });

  it("keeps the order of a key in a transaction, although the sealed segment is added to it last", async () => {
    const { broker, client, clock, push } = await startScalable(WHOLE);
    coordinateTransactions(broker);
    const producer = await client.createProducer({ topic: TOPIC, batchingEnabled: false });
    const transaction = await client.newTransaction();
    let answer = (): void => undefined;
    broker.on(CommandType.ADD_PARTITION_TO_TXN, ({ requestId, partitions = [] }, connection) => {
      const add = (): void => connection.send({ type: CommandType.ADD_PARTITION_TO_TXN_RESPONSE, body: { requestId } });
      if (partitions[0]?.endsWith("-0")) answer = add;
      else add();
      return true;
    });
    const sends = [producer.send({ data: "1", key: "a", transaction })];
    await clock.advance(10);
    // Pulsar terminates a segment before it announces the successors.
    broker.on(CommandType.SEND, ({ producerId, sequenceId }, connection) => {
      if (producerId !== broker.of(CommandType.PRODUCER)[0]?.producerId) return false;
      const body = { producerId, sequenceId, error: ServerError.TopicTerminatedError, message: "terminated" };
      connection.send({ type: CommandType.SEND_ERROR, body });
      return true;
    });
    await push(HALVES);
    sends.push(producer.send({ data: "2", key: "a", transaction }));
    // The commit waits for the messages.
    const committed = transaction.commit();
    await clock.advance(10);
    answer();
    await clock.advance(10);
    await Promise.all([...sends, committed]);
    expect(arrived(broker)["0000-7fff-1"]).toEqual(["1", "2"]);
    const added = broker.of(CommandType.ADD_PARTITION_TO_TXN).flatMap(({ partitions }) => partitions);
    expect(added.map((name) => name.split("/").at(-1))).toEqual(["0000-ffff-0", "0000-7fff-1"]);
  });

  it("does not wait for a message that cannot be added to its transaction", async () => {
    const { broker, client, clock, push } = await startScalable(WHOLE);
    coordinateTransactions(broker);
    const producer = await client.createProducer({ topic: TOPIC, batchingEnabled: false });
    const transaction = await client.newTransaction();
    broker.on(CommandType.ADD_PARTITION_TO_TXN, ({ requestId }, connection) => {
      const body = { requestId, error: ServerError.TransactionNotFound, message: "on purpose" };
      connection.send({ type: CommandType.ADD_PARTITION_TO_TXN_RESPONSE, body });
      return true;
    });
    const rejected = outcome(producer.send({ data: "1", key: "a", transaction }));
    const sent = push(HALVES).then(() => producer.send({ data: "2", key: "a" }));
    await clock.advance(10);
    expect(await rejected).toBe("TransactionNotFound");
    await sent;
    expect(arrived(broker)).toEqual({ "0000-7fff-1": ["2"] });
  });

  it("rejects messages after `sendTimeoutMs` if the successors stay unknown", async () => {
    const { broker, client, clock, settle } = await startScalable(WHOLE);
    const producer = await client.createProducer({ topic: TOPIC, sendTimeoutMs: 5000 });
    seal(broker);
    await settle();
    await clock.advance(1000);
    const send = outcome(producer.send({ data: "1", key: "a" }));
    await clock.advance(5000);
    expect(await send).toBe("Timeout");
  });

  it("gives each waiting message its whole `sendTimeoutMs`", async () => {
    const { broker, client, clock, push, settle } = await startScalable(WHOLE);
    const producer = await client.createProducer({ topic: TOPIC, sendTimeoutMs: 5000 });
    seal(broker);
    await settle();
    await clock.advance(1000);
    const sends = [outcome(producer.send({ data: "1", key: "a" }))];
    await clock.advance(4900);
    sends.push(outcome(producer.send({ data: "2", key: "a" })));
    await clock.advance(200);
    await push(HALVES);
    await clock.advance(100);
    expect(await Promise.all(sends)).toEqual(["Timeout", "resolved"]);
    await client.close();
    expect(clock.pendingTimers).toBe(0);
  });

  it("asks for the layout again after a lost connection, with the same session id", async () => {
    const fixture = await startScalable(WHOLE);
    const { broker, client, clock } = fixture;
    const producer = await client.createProducer({ topic: TOPIC });
    fixture.current = HALVES;
    broker.connection.drop();
    await clock.advance(1000);
    const lookups = broker.of(CommandType.SCALABLE_TOPIC_LOOKUP);
    expect(lookups.map(({ createIfMissing }) => createIfMissing)).toEqual([true, false]);
    expect(lookups[0]?.sessionId).toEqual(lookups[1]?.sessionId);
    expect(producer.numberOfPartitions).toBe(2);
    await fixture.push(WHOLE);
    expect(producer.numberOfPartitions).toBe(2);
  });

  it.each([
    ["the same epoch", "0000-ffff-0", WHOLE],
    ["a lower epoch", "0000-ffff-5", layout(3, [5, 0, 0xffff])],
  ])("continues in the segments of a recreated topic, whose layout has %s", async (_, segment, first) => {
    const { broker, client, push } = await startScalable(first);
    const producer = await client.createProducer({ topic: TOPIC, batchingEnabled: false });
    await producer.send({ data: "1", key: "a" });
    await push(recreated(0, [0, 0, 0x7fff], [1, 0x8000, 0xffff]));
    await Promise.all([producer.send({ data: "2", key: "a" }), producer.send({ data: "3", key: "k1" })]);
    expect(arrived(broker)).toEqual({ [segment]: ["1"], "0000-7fff-0": ["2"], "8000-ffff-1": ["3"] });
  });

  it("sends a message again if the broker reports that the topic was recreated with other segments", async () => {
    const fixture = await startScalable(WHOLE);
    const { broker, client, clock, settle } = fixture;
    const producer = await client.createProducer({ topic: TOPIC, batchingEnabled: false });
    broker.on(CommandType.PRODUCER, ({ requestId, topic }, connection) => {
      if (!topic.endsWith("ffff-0")) return false;
      const error = ServerError.TopicNotFound;
      connection.send({ type: CommandType.ERROR, body: { requestId, error, message: "Topic not found" } });
      return true;
    });
    fixture.current = recreated(0, [0, 0, 0x7fff], [1, 0x8000, 0xffff]);
    const producerId = broker.of(CommandType.PRODUCER)[0]?.producerId ?? 0;
    broker.connection.send({ type: CommandType.CLOSE_PRODUCER, body: { producerId, requestId: 0 } });
    await settle();
    const sent = producer.send({ data: "1", key: "a" });
    await clock.advance(1000);
    await sent;
    expect(arrived(broker)).toEqual({ "0000-7fff-0": ["1"] });
  });

  it("is rejected by brokers without scalable topics", async () => {
    const { client } = await startFixture();
    expect(await outcome(client.createProducer({ topic: TOPIC }))).toBe("Unsupported");
  });

  it("rejects messages beyond `maxPendingMessages`", async () => {
    const { broker, client } = await startScalable(WHOLE);
    const producer = await client.createProducer({ topic: TOPIC, maxPendingMessages: 1 });
    broker.autoReceipts = false;
    void producer.send("1").catch(() => undefined);
    expect(await outcome(producer.send("2"))).toBe("ProducerQueueIsFull");
  });

  it("fails after `operationTimeoutMs` if the broker continues to list a segment that does not exist", async () => {
    const { broker, client, clock, settle } = await startScalable(WHOLE);
    // Load the code for scalable topics, which takes real time.
    await client.createProducer({ topic: TOPIC });
    broker.on(CommandType.PRODUCER, ({ requestId }, connection) => {
      const error = ServerError.TopicNotFound;
      connection.send({ type: CommandType.ERROR, body: { requestId, error, message: "Topic not found" } });
      return true;
    });
    const opening = outcome(client.createProducer({ topic: TOPIC }));
    for (let passedMs = 0; passedMs < 31_000; passedMs += 1000) {
      await settle();
      await clock.advance(1000);
    }
    expect(await opening).toBe("TopicNotFound");
    expect(broker.of(CommandType.SCALABLE_TOPIC_LOOKUP).length).toBeLessThan(20);
  });

  it("rejects a layout with more segments than `maxPartitions`", async () => {
    const segments = Array.from({ length: 10_001 }, (_, id) => [id, id, id] as const);
    const { client } = await startScalable(layout(0, ...segments));
    expect(await outcome(client.createProducer({ topic: TOPIC }))).toBe("TooManyPartitions");
  });
});
