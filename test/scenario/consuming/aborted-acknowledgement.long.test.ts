import type { Consumer, Message, Transaction } from "@pulsewire/client";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

it("a consumer continues while a message of an aborted transaction waits for its redelivery delay", async () => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type: "Shared", receiverQueueSize: 1 });
  const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
  for (const text of ["a", "b", "c"]) await producer.send(text);
  const failed = await consumer.receive();
  const transaction = await t.client.newTransaction();
  await consumer.acknowledge(failed, { transaction });
  await transaction.abort();
  consumer.negativeAcknowledge(failed);
  const drain = async (): Promise<string[]> => {
    const texts: string[] = [];
    for (await t.settle(); consumer.queuedMessages > 0; await t.settle()) texts.push((await consumer.receive()).text());
    return texts;
  };
  expect(await drain()).toEqual(["b", "c"]);
  await t.time.advance(60_000);
  expect(await drain()).toEqual(["a"]);
});

const VIRTUAL = { network: "memory", clock: "virtual" } as const;

async function queued(t: TestCluster, consumer: Consumer): Promise<string[]> {
  const texts: string[] = [];
  for (await t.settle(); consumer.queuedMessages > 0; await t.settle()) texts.push((await consumer.receive()).text());
  return texts;
}

it.each([
  ["Exclusive", "abort", false],
  ["Failover", "timeout", false],
  ["Exclusive", "timeout", true],
  ["Failover", "abort", true],
] as const)("%s: an %s delivers each message once and in order (cumulative: %s)", async (type, end, cumulative) => {
  await using t = await startTestCluster(VIRTUAL);
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type });
  const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
  for (const text of ["a", "b", "c", "d"]) await producer.send(text);
  await t.time.advance(2000);
  const transaction = await t.client.newTransaction({ timeoutMs: 1000 });
  const [a, b] = [await consumer.receive(), await consumer.receive()];
  await (cumulative
    ? consumer.acknowledgeCumulative(b, { transaction })
    : consumer.acknowledge([a, b], { transaction }));
  await (end === "abort" ? transaction.abort() : t.time.advance(1500));
  expect(await queued(t, consumer)).toEqual(["a", "b", "c", "d"]);
});

it("no message overtakes those of an aborted cumulative acknowledgement while they wait for their delay", async () => {
  await using t = await startTestCluster(VIRTUAL);
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", negativeAckRedeliveryDelayMs: 5000 });
  const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
  for (const text of ["a", "b"]) await producer.send(text);
  const transaction = await t.client.newTransaction();
  await consumer.acknowledgeCumulative(await consumer.receive(), { transaction });
  await transaction.abort();
  await producer.send("c");
  expect(await queued(t, consumer)).toEqual([]);
  await t.time.advance(5000);
  expect(await queued(t, consumer)).toEqual(["a", "b", "c"]);
});

it.each(["Shared", "Key_Shared"] as const)("%s: an abort does not repeat the queued rest of a batch", async (type) => {
  await using t = await startTestCluster(VIRTUAL);
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type });
  const producer = await t.client.createProducer({ topic: "t" });
  await Promise.all([producer.send("a"), producer.send("b"), producer.flush()]);
  const transaction = await t.client.newTransaction();
  await consumer.acknowledge(await consumer.receive(), { transaction });
  await transaction.abort();
  expect(await queued(t, consumer)).toEqual(["a", "b"]);
});

it("acknowledging the rest of a batch does not acknowledge the message of an open transaction", async () => {
  await using t = await startTestCluster(VIRTUAL);
  const options = { topic: "t", subscription: "s", type: "Shared" } as const;
  const crashing = await t.client.subscribe(options);
  const producer = await t.client.createProducer({ topic: "t" });
  await Promise.all([producer.send("a"), producer.send("b"), producer.flush()]);
  const transaction = await t.client.newTransaction();
  await crashing.acknowledge(await crashing.receive(), { transaction });
  await crashing.close();
  const next = await t.client.subscribe(options);
  await next.acknowledge(await next.receive());
  await t.time.advance(200);
  await transaction.abort();
  expect(await queued(t, next)).toEqual(["a"]);
});

it("handlers can add several messages of a key to one transaction", async () => {
  await using t = await startTestCluster(VIRTUAL);
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type: "Key_Shared" });
  const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
  for (const data of "abc") await producer.send({ key: "k", data });
  const transaction = await t.client.newTransaction();
  void consumer.run(async (message) => {
    await consumer.acknowledge(message, { transaction });
    if (message.text() === "c") await transaction.commit();
  });
  await t.time.advance(5500);
  expect(transaction.state).toBe("COMMITTED");
});

it.each([
  ["run", 1],
  ["runBatches", 2],
] as const)("%s: a key waits for its transaction, also after a late commit of another key", async (way, size) => {
  await using t = await startTestCluster(VIRTUAL);
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type: "Key_Shared" });
  const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
  const open: { transaction: Transaction; texts: string[] }[] = [];
  const handle = async (messages: Message[]): Promise<void> => {
    const transaction = await t.client.newTransaction();
    await consumer.acknowledge(messages, { transaction });
    open.push({ transaction, texts: messages.map((message) => message.text()) });
  };
  if (way === "run") void consumer.run((message) => handle([message]));
  else void consumer.runBatches(handle, { maxMessages: size });
  const send = async (key: string, texts: string): Promise<void> => {
    await Promise.all([...texts].map((data) => producer.send({ key, data })));
    await t.time.advance(1000);
  };
  await send("other", "xy".slice(0, size));
  await open.pop()?.transaction.commit();
  await send("k", "abc");
  expect(open.map(({ texts }) => texts.join(""))).toEqual(["abc".slice(0, size)]);
});

it.each(["Exclusive", "Shared"] as const)("%s: a message that fails again after an abort comes again", async (type) => {
  await using t = await startTestCluster(VIRTUAL);
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type });
  await (await t.client.createProducer({ topic: "t" })).send("a");
  const transaction = await t.client.newTransaction();
  await consumer.acknowledge(await consumer.receive(), { transaction });
  await transaction.abort();
  await t.settle();
  consumer.negativeAcknowledge(await consumer.receive());
  await t.time.advance(61_000);
  expect(await queued(t, consumer)).toEqual(["a"]);
});

it.each(["abort", "nack"])("after its own %s, a message does not count the aborts of its batch", async (first) => {
  await using t = await startTestCluster(VIRTUAL);
  const deadLetterPolicy = { maxRedeliverCount: 2 };
  const options = { topic: "t", subscription: "s", type: "Shared", receiverQueueSize: 1, deadLetterPolicy } as const;
  const consumer = await t.client.subscribe(options);
  const producer = await t.client.createProducer({ topic: "t" });
  await Promise.all([producer.send("a"), producer.send("b"), producer.send("c"), producer.flush()]);
  // This message fills the receiver queue, so the broker counts all three aborts before it delivers the batch again.
  await producer.send("d");
  const batch = [await consumer.receive(), await consumer.receive(), await consumer.receive()];
  await t.settle();
  if (first === "nack") consumer.negativeAcknowledge(batch.shift());
  const transactions = [];
  for (const message of batch) {
    transactions.push(await t.client.newTransaction({ timeoutMs: 120_000 }));
    await consumer.acknowledge(message, { transaction: transactions.at(-1) });
  }
  await t.time.advance(61_000);
  for (const transaction of transactions) await transaction.abort();
  await t.settle();
  let attempts = 1;
  for (; consumer.queuedMessages > 0; await t.time.advance(61_000)) {
    const message = await consumer.receive();
    if (message.text() !== "a") await consumer.acknowledge(message);
    else {
      attempts++;
      consumer.negativeAcknowledge(message);
    }
  }
  expect(attempts).toBe(3);
});
