import { MessageId } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";

const TOPIC = "topic://public/default/orders";
const REST = "/admin/v2/scalable/public/default/orders";

test("a producer of a scalable topic reports that the topic was deleted", async () => {
  await using t = await startTestCluster();
  const producer = await t.client.createProducer({ topic: TOPIC });
  await producer.send("x");
  await t.admin.request("DELETE", REST);
  for (let i = 0; i < 2; i++) await expect(producer.send("x")).rejects.toMatchObject({ code: "TopicNotFound" });
  await expect(producer.flush()).resolves.toBeUndefined();
});

test.each([
  [1, 2],
  [4, 1],
])("clients continue in a topic that had %i segments and was recreated with %i", async (before, after) => {
  await using t = await startTestCluster();
  await t.admin.request("PUT", `${REST}?numInitialSegments=${before}`);
  const producer = await t.client.createProducer({ topic: TOPIC });
  await producer.send({ data: "before", key: "a" });
  const open = { topic: TOPIC, initialPosition: "Earliest" } as const;
  const consumers = [
    await t.client.subscribe({ ...open, subscription: "stream", type: "Key_Shared" }),
    await t.client.subscribe({ ...open, subscription: "queue", type: "Shared" }),
  ];
  for (const consumer of consumers) await consumer.acknowledge(await consumer.receive());
  await t.admin.request("DELETE", REST);
  await t.admin.request("PUT", `${REST}?numInitialSegments=${after}`);
  const sent = Array.from({ length: 20 }, (_, i) => String(i));
  for (const text of sent) await producer.send({ data: text, key: `k${text}` });
  for (const consumer of consumers) {
    const received: string[] = [];
    while (received.length < sent.length) received.push((await consumer.receive()).text());
    expect(received.sort()).toEqual([...sent].sort());
  }
});

test("a producer of a scalable topic rejects options that would have no effect", async () => {
  await using t = await startTestCluster({ network: "memory" });
  const options = { topic: TOPIC, hashingScheme: "Murmur3_32Hash" } as const;
  await expect(t.client.createProducer(options)).rejects.toThrow("hashingScheme is not supported on topic://");
  await expect(t.client.createProducer({ topic: "topic://orders" })).rejects.toMatchObject({
    code: "InvalidTopicName",
  });
});

test("a consumer of a missing scalable topic learns how to use the regular topic of that name", async () => {
  await using t = await startTestCluster({ settings: { allowAutoTopicCreation: false } });
  await t.admin.request("PUT", "/admin/v2/persistent/public/default/orders");
  await expect(t.client.subscribe({ topic: TOPIC, subscription: "s" })).rejects.toMatchObject({
    code: "TopicNotFound",
    message: expect.stringContaining(
      "use persistent://public/default/orders, or make it scalable with POST /admin/v2/scalable/public/default/orders/migrate",
    ),
  });
});

test("a message of a transaction can be sent to a scalable topic", async () => {
  await using t = await startTestCluster();
  const producer = await t.client.createProducer({ topic: TOPIC, producerName: "p" });
  const transaction = await t.client.newTransaction();
  const sent = await producer.send({ data: "in a transaction", key: "k1", transaction });
  await transaction.commit();
  expect(sent.topic).toBe("segment://public/default/orders/0000-ffff-0");
  expect([producer.producerName, producer.numberOfPartitions, producer.lastSequenceId]).toEqual(["p", 1, 0]);
});

test.each(["Key_Shared", "Shared"] as const)(
  "a %s subscription created after a split keeps the messages that arrive while it has no consumer",
  async (type) => {
    await using t = await startTestCluster();
    const producer = await t.client.createProducer({ topic: TOPIC });
    await producer.send({ data: "old", key: "a" });
    await t.admin.request("POST", `${REST}/split/0`);
    const options = { topic: TOPIC, subscription: "s", type } as const;
    const first = await t.client.subscribe({ ...options, initialPosition: "Earliest" });
    await first.acknowledge(await first.receive());
    await first.close();
    // The keys belong to different halves of the topic.
    for (const key of ["a", "k1"]) await producer.send({ data: key, key });
    const second = await t.client.subscribe(options);
    const received = [(await second.receive()).text(), (await second.receive()).text()];
    expect(received.sort()).toEqual(["a", "k1"]);
  },
);

test("a reader of a scalable topic continues after the stored message of each segment", async () => {
  await using t = await startTestCluster();
  const producer = await t.client.createProducer({ topic: TOPIC, batchingEnabled: false });
  const send = (from: number, to: number): Promise<unknown> =>
    // The keys belong to different halves of the topic.
    Promise.all(
      Array.from({ length: to - from }, (_, i) => producer.send({ data: `${from + i}`, key: i % 2 ? "a" : "k1" })),
    );
  await send(0, 4);
  await t.admin.request("POST", `${REST}/split/0`);
  await send(4, 8);

  const start = { topic: TOPIC, startMessageId: MessageId.earliest };
  const stored = new Map<string, MessageId>();
  await using first = await t.client.createReader(start);
  for (let i = 0; i < 6; i++) {
    const { topic, messageId } = await first.readNext();
    stored.set(topic, messageId);
  }
  const rest = [(await first.readNext()).text(), (await first.readNext()).text()];
  expect(await first.hasMessageAvailable()).toBe(false);

  await using second = await t.client.createReader(start);
  await second.seek((segment) => stored.get(segment));
  const again: string[] = [];
  while (await second.hasMessageAvailable()) again.push((await second.readNext()).text());
  expect(again.sort()).toEqual(rest.sort());

  await second.seek(MessageId.earliest);
  for (let i = 0; i < 8; i++) await second.readNext();
  await second.seek(MessageId.latest);
  expect(await second.hasMessageAvailable()).toBe(false);
  await expect(second.seek([...stored.values()][0] as MessageId)).rejects.toThrow("seek needs a function");
  const bad = t.client.createReader({ topic: TOPIC, startMessageId: [...stored.values()][0] as MessageId });
  await expect(bad).rejects.toThrow("call seek with a function");
});

test("a Key_Shared consumer of a scalable topic rejects what it cannot do for all segments", async () => {
  await using t = await startTestCluster();
  const options = { topic: TOPIC, subscription: "s" };
  const consumer = await t.client.subscribe(options);
  await expect(consumer.seek(MessageId.earliest)).rejects.toMatchObject({ code: "Unsupported" });
  await expect(consumer.unsubscribe()).rejects.toMatchObject({ code: "Unsupported" });
  await expect(t.client.subscribe({ ...options, type: "Exclusive" })).rejects.toThrow(
    "type must be Key_Shared or Shared",
  );
  await expect(t.client.subscribe({ ...options, retryEnable: true })).rejects.toThrow("retryEnable needs type Shared");
  expect(await t.client.getPartitionsForTopic(TOPIC)).toEqual([TOPIC]);
});

test("a Shared consumer of a scalable topic retries messages, and then stores them as dead letters", async () => {
  await using t = await startTestCluster();
  const consumer = await t.client.subscribe({
    topic: TOPIC,
    subscription: "s",
    type: "Shared",
    retryEnable: true,
    deadLetterPolicy: { maxRedeliverCount: 1, initialSubscriptionName: "letters" },
  });
  const producer = await t.client.createProducer({ topic: TOPIC });
  await producer.send({ data: "x", key: "a" });
  for (let i = 0; i < 2; i++) await consumer.reconsumeLater(await consumer.receive(), { delayMs: 0 });
  const letters = await t.client.subscribe({ topic: `${TOPIC}-s-DLQ`, subscription: "letters", type: "Shared" });
  const letter = await letters.receive();
  expect([letter.text(), letter.properties.REAL_TOPIC]).toEqual(["x", TOPIC]);
});
