import { randomBytes } from "node:crypto";
import { type Consumer, MessageId, PulsarClient, stringSchema } from "@pulsewire/client";
import Pulsar from "@pulsewire/client/compat";
import { startTestCluster } from "@pulsewire/server/testing";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";

const t = await startTestCluster({ settings: { maxMessageSize: 10_000, transactionCoordinatorEnabled: true } });
afterAll(() => t.close());
const { client } = t;
const { setImmediate } = globalThis;
const ignore = (): void => undefined;
let topics = 0;
const newTopic = (): string => `loop-${topics++}`;

async function expectYields(...calls: (() => Promise<unknown>)[]): Promise<void> {
  for (const call of calls) {
    await call().catch(ignore);
    let hasYielded = false;
    setImmediate(() => {
      hasYielded = true;
    });
    for (let i = 0; i < 100 && !hasYielded; i++) await call().catch(ignore);
    expect.soft(hasYielded, String(call)).toBe(true);
  }
}

async function iterate(messages: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of messages);
}

function receiving(consumer: Consumer): (() => Promise<unknown>)[] {
  return [() => consumer.receive(), () => consumer.batchReceive(), () => consumer.run(ignore), () => iterate(consumer)];
}

describe("a loop that catches errors lets the event loop run", () => {
  it("on a consumer that drains, is closed or has a listener", async () => {
    const topic = newTopic();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    await (await client.createProducer({ topic })).send("a");
    const message = await consumer.receive();
    const closing = consumer.close({ drain: true });
    await expectYields(...receiving(consumer));
    await consumer.acknowledge(message);
    await closing;
    await expectYields(
      ...receiving(consumer),
      () => consumer.acknowledge(message),
      () => consumer.acknowledge([message]),
    );
    await expectYields(...receiving(await client.subscribe({ topic, subscription: "s", messageListener: ignore })));
  });

  it("with an aborted signal or an invalid argument", async () => {
    const consumer = await client.subscribe({ topic: newTopic(), subscription: "s" });
    const signal = AbortSignal.abort();
    await expectYields(
      () => consumer.receive({ signal }),
      () => consumer.run(ignore, { signal }),
      () => consumer.receive(-1),
      () => consumer.batchReceive("all" as never),
      () => consumer.run(ignore, { concurrency: -1 }),
      () => client.subscribe({} as never),
    );
  });

  it("after the client has closed, also with fake timers", async () => {
    const own = new PulsarClient({ serviceUrl: t.serviceUrl });
    const topic = newTopic();
    const reader = await own.createReader({ topic, startMessageId: MessageId.earliest });
    const producer = await own.createProducer({ topic });
    await own.close();
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    await expectYields(
      () => reader.readNext(),
      () => reader.hasMessageAvailable(),
      () => iterate(reader),
      () => producer.send("a"),
      () => producer.flush(),
      () => own.createProducer({ topic }),
    );
  });

  it("for messages that a producer rejects", async () => {
    const topic = newTopic();
    const plain = await client.createProducer({ topic });
    const compressing = await client.createProducer({ topic, compressionType: "LZ4" });
    const typed = await client.createProducer({ topic: newTopic(), schema: stringSchema() });
    const transaction = await client.newTransaction();
    await transaction.abort();
    const large = randomBytes(30_000);
    await expectYields(
      () => plain.send(large),
      () => compressing.send(large),
      () => plain.send({ data: "a", key: "k".repeat(30_000) }),
      () => plain.send(null as never),
      () => plain.send({ data: "a", transaction }),
      () => plain.send({ value: "a", schema: {} } as never),
      () => typed.send({ value: 1 as never }),
    );
    await t.admin.topics.terminate(topic);
    await expectYields(() => plain.send("a"));
  });

  it("until a full queue has room", async () => {
    const producer = await client.createProducer({ topic: newTopic(), maxPendingMessages: 1, blockIfQueueFull: false });
    const first = producer.send("a");
    await expectYields(() => producer.send("b"));
    await first;
  });

  it("with the official client's API", async () => {
    const official = new Pulsar.Client({ serviceUrl: t.serviceUrl });
    const topic = newTopic();
    const consumer = await official.subscribe({ topic, subscription: "s" });
    const reader = await official.createReader({ topic, startMessageId: Pulsar.MessageId.earliest() });
    const producer = await official.createProducer({ topic });
    await expectYields(() => producer.send(undefined as never));
    await official.close();
    await expectYields(
      () => consumer.receive(1000),
      () => consumer.batchReceive(),
      () => reader.readNext(),
      () => producer.send({ data: Buffer.from("a") }),
      () => official.subscribe({ topic, subscription: "s" }),
    );
  });
});
