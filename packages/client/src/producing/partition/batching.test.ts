import { describe, expect, it } from "vitest";
import { stringSchema } from "../../schema/primitive-schemas.ts";
import { isSettled, startFixture } from "../../testing/fixture.ts";
import { numbers, start } from "../../testing/producer-fixture.ts";
import { defineTopic } from "../options/topic-definition.ts";

describe("batching", () => {
  it("sends messages within the delay as one entry", async () => {
    const { broker, producer, clock } = await start({ batchingMaxPublishDelayMs: 10, batchingType: "Default" });
    const ids = Promise.all(numbers(3).map((t) => producer.send({ data: t, key: `k${t}` })));
    await clock.advance(9);
    expect(broker.sent.length).toBe(0);
    await clock.advance(1);
    expect(broker.sent.map((s) => s.texts)).toEqual([["0", "1", "2"]]);
    expect(broker.sent[0]?.body).toMatchObject({ sequenceId: 0, highestSequenceId: 2, numMessages: 3 });
    expect(broker.sent[0]?.entry.metadata).toMatchObject({ numMessagesInBatch: 3, partitionKey: "k0" });
    expect((await ids).map(String)).toEqual(["1:0:-1:0", "1:0:-1:1", "1:0:-1:2"]);
  });

  it("sends a batch immediately once it has the maximum number of messages", async () => {
    const { broker, producer, settle } = await start({ batchingMaxMessages: 4, batchingMaxPublishDelayMs: 1000 });
    const sends = numbers(9).map((t) => producer.send(t));
    await settle();
    expect(broker.sent.map((s) => s.texts.length)).toEqual([4, 4]);
    expect(await isSettled(sends[8] as Promise<unknown>)).toBe(false);
    await producer.flush();
    expect(broker.sent.map((s) => s.texts.length)).toEqual([4, 4, 1]);
  });

  it("sends a batch before a message that would make it too large", async () => {
    const { broker, producer } = await start({ batchingMaxBytes: 1000 });
    for (const size of [400, 400, 400, 2000, 10]) void producer.send("x".repeat(size));
    await producer.flush();
    expect(broker.sent.map((s) => s.texts.map((t) => t.length))).toEqual([[400, 400], [400], [2000], [10]]);
    for (const { entry } of broker.sent) expect(entry.payload.length).toBeLessThanOrEqual(2000);
  });

  it("sends a single message without a batch", async () => {
    const { broker, producer } = await start();
    const sending = producer.send({ data: "x", properties: { a: "b" }, eventTime: 3, key: Uint8Array.of(251, 255) });
    await producer.flush();
    expect(String(await sending)).toBe("1:0:-1");
    const { metadata } = broker.sent[0]?.entry ?? {};
    expect(metadata).toMatchObject({ properties: [{ key: "a", value: "b" }], eventTime: 3, partitionKey: "+/8=" });
    expect([metadata?.numMessagesInBatch, metadata?.partitionKeyB64Encoded]).toEqual([undefined, true]);
  });

  it("by key sends one entry per key, each with its own sequence ids", async () => {
    const { broker, producer } = await start({ batchingType: "KeyBased" });
    const sends = numbers(6).map((data, i) => producer.send({ data, key: `k${i % 2}` }));
    await producer.flush();
    expect(broker.sent.map((s) => s.texts)).toEqual([
      ["0", "2", "4"],
      ["1", "3", "5"],
    ]);
    expect(broker.sent.map((s) => [s.body.sequenceId, s.body.highestSequenceId])).toEqual([
      [0, 2],
      [3, 5],
    ]);
    expect((await Promise.all(sends)).map(String)).toContain("1:1:-1:2");
  });

  it.each(["key", "orderingKey"])("by default gives each batch one %s, in the order of calls", async (field) => {
    const { broker, producer } = await start();
    const keyed = ["a1", "a2", "b1", "a3"].map((data) => ({ data, [field]: data[0] }));
    for (const message of [{ data: "none" }, ...keyed]) void producer.send(message);
    await producer.flush();
    expect(broker.sent.map((s) => s.texts)).toEqual([["none"], ["a1", "a2"], ["b1"], ["a3"]]);
  });

  it.each([
    ["ao bo ax bo ao", "ao bo|ax|bo ao"],
    ["a- ax a- b- b-", "a-|ax|a-|b- b-"],
    ["bx a- ax bx", "bx|a-|ax bx"],
    ["a- b- a-", "a- a-|b-"],
  ])("by default keeps the order of a key across ordering keys: %s", async (texts, batches) => {
    const { broker, client } = await startFixture();
    const topic = defineTopic("t", { schema: stringSchema(), key: (text) => text[0] });
    const producer = await client.createProducer({ topic });
    for (const text of texts.split(" ")) void producer.send(text, text[1] === "-" ? {} : { orderingKey: text[1] });
    await producer.flush();
    expect(broker.sent.map((s) => s.texts.join(" ")).join("|")).toBe(batches);
  });

  it("by key keeps text, bytes and a missing key apart", async () => {
    const { broker, producer } = await start({ batchingType: "KeyBased" });
    const keys = [undefined, "", "\0", "\0t\0", Uint8Array.of(1, 2), "AQI=", "\0bAQI="];
    await Promise.all([...keys, ...keys].map((key) => producer.send({ data: "x", key })));
    expect(broker.sent.map((s) => s.texts.length)).toEqual(keys.map(() => 2));
  });

  it("does not delay messages that cannot be batched", async () => {
    const { broker, producer, clock } = await start({ batchingMaxPublishDelayMs: 1000 });
    void producer.send("first");
    void producer.send({ data: "later", deliverAfterMs: 500 });
    void producer.send({ data: "here", disableReplication: true });
    await clock.settle();
    expect(broker.sent.map((s) => s.texts)).toEqual([["first"], ["later"], ["here"]]);
    expect(broker.sent[1]?.entry.metadata.deliverAtTime).toBe(clock.now() + 500);
    expect(broker.sent[2]?.entry.metadata.replicateTo).toEqual(["__local__"]);
  });

  it("sends a message alone if its sequence id does not rise", async () => {
    const { broker, producer } = await start({ batchingMaxPublishDelayMs: 1000 });
    for (const sequenceId of [5, 6, 4, 7]) void producer.send({ data: String(sequenceId), sequenceId });
    await producer.flush();
    expect(broker.sent.map((s) => s.texts)).toEqual([["5", "6"], ["4"], ["7"]]);
  });

  it("by key keeps messages with their own sequence ids in order", async () => {
    const { broker, producer } = await start({ batchingType: "KeyBased" });
    const keys = ["a", "a", "b", "a", "b", "b"];
    for (const [sequenceId, key] of keys.entries()) void producer.send({ data: `${sequenceId}`, key, sequenceId });
    void producer.send({ data: "next", key: "b" });
    await producer.flush();
    expect(broker.sent.map((s) => s.texts)).toEqual([["0", "1"], ["2"], ["3"], ["4", "5"], ["next"]]);
    expect(broker.sent.map((s) => s.body.sequenceId)).toEqual([0, 2, 3, 4, 6]);
  });
});

describe("sequence ids that do not rise", () => {
  const own = (sequenceId: number): { data: string; sequenceId: number } => ({ data: `${sequenceId}`, sequenceId });

  it("are compared with the highest earlier id, not the latest one", async () => {
    const { broker, producer } = await start({ batchingMaxPublishDelayMs: 1000 });
    for (const sequenceId of [5, 8, 7, 8, 9, 10]) void producer.send(own(sequenceId));
    await producer.flush();
    expect(broker.sent.map((s) => s.texts)).toEqual([["5", "8"], ["7"], ["8"], ["9", "10"]]);
  });

  it.each(["Default", "KeyBased"] as const)(
    "never share a batch with rising ids after a restart, batching %s",
    async (batchingType) => {
      const { client, broker } = await startFixture();
      broker.lastSequenceId = 3;
      const producer = await client.createProducer({ topic: "t", producerName: "p", batchingType });
      for (const sequenceId of [2, 3, 4, 5]) void producer.send(own(sequenceId));
      await producer.flush();
      expect(broker.sent.map((s) => s.texts)).toEqual([["2"], ["3"], ["4", "5"]]);
    },
  );

  it("never share a batch with rising ids if `initialSequenceId` is below the broker's id", async () => {
    const { client, broker } = await startFixture();
    broker.lastSequenceId = 3;
    const producer = await client.createProducer({ topic: "t", initialSequenceId: 1 });
    for (const text of ["2", "3", "4", "5"]) void producer.send(text);
    await producer.flush();
    expect(broker.sent.map((s) => s.texts)).toEqual([["2"], ["3"], ["4", "5"]]);
  });

  it("wait until earlier messages are stored, because the broker needs them to detect duplicates", async () => {
    const { broker, producer, settle } = await start({ batchingEnabled: false });
    broker.autoReceipts = false;
    const sends = [5, 6, 5, 7].map((id) => producer.send(own(id)));
    await settle();
    expect(broker.sent.map((s) => s.texts[0])).toEqual(["5", "6"]);
    const producerId = broker.sent[0]?.body.producerId ?? -1;
    broker.connection.receipt(producerId, 5, 0);
    broker.connection.receipt(producerId, 6, 1);
    await settle();
    expect(broker.sent.map((s) => s.texts[0])).toEqual(["5", "6", "5", "7"]);
    broker.connection.receipt(producerId, 5, -1);
    broker.connection.receipt(producerId, 7, 2);
    expect((await Promise.all(sends)).map((id) => id.entryId)).toEqual([0, 1, -1, 2]);
  });

  it("continue above the ids of another producer with the same name", async () => {
    const { broker, producer, clock } = await start({ batchingEnabled: false });
    await producer.send("0");
    broker.lastSequenceId = 41;
    broker.connection.drop();
    await clock.advance(200);
    await producer.send("next");
    expect(broker.sent.map((s) => s.body.sequenceId)).toEqual([0, 42]);
  });
});
