// Shows the harm of each pitfall on a real broker.
import { type Consumer, type Message, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { PitfallCode } from "@pulsewire/server";
import { expect, it } from "vitest";
import type { ServerAddress } from "../../support/process.ts";

interface Scene {
  readonly client: PulsarClient;
  readonly admin: PulsarAdmin;
  readonly topic: string;
}

const range = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

async function take(consumer: Consumer, count: number): Promise<Message[]> {
  const messages: Message[] = [];
  while (messages.length < count) messages.push(await consumer.receive());
  return messages;
}

const texts = async (consumer: Consumer, count: number): Promise<string[]> =>
  (await take(consumer, count)).map((message) => message.text());

const HARMS: Readonly<Record<PitfallCode, (scene: Scene) => Promise<void>>> = {
  async "mixed-key-batch"({ client, topic }) {
    const owners: string[] = [];
    for (const consumerName of ["one", "two"]) {
      const consumer = await client.subscribe({ topic, subscription: "s", type: "Key_Shared", consumerName });
      void consumer.run(({ key }) => void (key === "same" && owners.push(consumerName)));
    }
    const producer = await client.createProducer({ topic, batchingType: "Default" });
    for (const i of range(40))
      await Promise.all([`first-${i}`, "same"].map((key) => producer.send({ key, data: "x" })));
    await expect.poll(() => owners.length, { timeout: 60_000 }).toBe(40);
    expect(new Set(owners).size).toBe(2);
  },

  async "delay-ignored"({ client, topic }) {
    const consumer = await client.subscribe({ topic, subscription: "s", type: "Exclusive" });
    await (await client.createProducer({ topic })).send({ data: "tomorrow", deliverAfterMs: 86_400_000 });
    expect(await texts(consumer, 1)).toEqual(["tomorrow"]);
  },

  async "dead-letters-not-kept"({ client, admin, topic }) {
    const deadLetterTopic = `${topic}-failed`;
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      type: "Shared",
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic, keepLetters: false },
    });
    await admin.topics.create(deadLetterTopic);
    await (await client.createProducer({ topic })).send("bad");
    for (const _ of range(2)) consumer.negativeAcknowledge(await consumer.receive());
    const stored = async (): Promise<number> => (await admin.topics.internalStats(deadLetterTopic)).numberOfEntries;
    await expect.poll(stored, { timeout: 60_000 }).toBe(1);
    await consumer.close();
    // A broker does both in time: it closes the ledger, and looks for ledgers to delete.
    await admin.topics.unload(deadLetterTopic);
    await expect.poll(() => admin.topics.trim(deadLetterTopic).then(stored), { timeout: 60_000 }).toBe(0);
  },

  async "deduplication-off"({ client, topic }) {
    const consumer = await client.subscribe({ topic, subscription: "s" });
    for (const _ of range(2)) {
      await using producer = await client.createProducer({ topic, producerName: "outbox" });
      await producer.send({ data: "row 7", sequenceId: 7 });
    }
    expect(await texts(consumer, 2)).toEqual(["row 7", "row 7"]);
  },

  async "restarted-sequence-ids"({ client, admin, topic }) {
    const consumer = await client.subscribe({ topic, subscription: "s" });
    await admin.topics.setPolicy(topic, "deduplicationEnabled", true);
    const hasCursor = async () => "pulsar.dedup" in (await admin.topics.internalStats(topic)).cursors;
    await expect.poll(hasCursor, { timeout: 30_000 }).toBe(true);
    for (const run of [1, 2]) {
      await using producer = await client.createProducer({ topic, producerName: "checkout" });
      for (const sequenceId of range(run)) await producer.send({ data: `${run}.${sequenceId}`, sequenceId });
    }
    expect(await texts(consumer, 2)).toEqual(["1.0", "2.1"]);
  },

  async "key-in-two-partitions"({ client, admin, topic }) {
    await admin.topics.createPartitioned(topic, 4);
    const partitions: number[] = [];
    for (const hashingScheme of ["JavaStringHash", "Murmur3_32Hash"] as const) {
      const producer = await client.createProducer({ topic, hashingScheme });
      if (partitions.length === 0) await admin.subscriptions.create(topic, "s");
      partitions.push((await producer.send({ key: "key-1", data: hashingScheme })).partition);
    }
    // The consumer of the second partition gets the later message while the earlier one still waits.
    const second = await client.subscribe({ topic: `${topic}-partition-${partitions[1]}`, subscription: "s" });
    expect(await texts(second, 1)).toEqual(["Murmur3_32Hash"]);
  },

  async "missed-before-subscription"({ client, topic }) {
    const producer = await client.createProducer({ topic });
    await producer.send("early");
    const consumer = await client.subscribe({ topic, subscription: "s", initialPosition: "Latest" });
    await producer.send("late");
    expect(await texts(consumer, 1)).toEqual(["late"]);
  },

  async "never-acknowledged"({ client, admin, topic }) {
    await admin.subscriptions.create(topic, "s");
    const producer = await client.createProducer({ topic });
    for (const data of ["a", "b"]) await producer.send(data);
    for (const _ of range(2)) {
      await using consumer = await client.subscribe({ topic, subscription: "s" });
      expect(await texts(consumer, 2)).toEqual(["a", "b"]);
    }
    expect((await admin.topics.stats(topic)).subscriptions.s?.msgBacklog).toBe(2);
  },

  async "producer-per-message"({ client, admin, topic }) {
    const entries = async (): Promise<number> => (await admin.topics.internalStats(topic)).numberOfEntries;
    await admin.subscriptions.create(topic, "s");
    const shared = await client.createProducer({ topic });
    await Promise.all(range(20).map(() => shared.send("x")));
    const batched = await entries();
    await Promise.all(range(20).map(async () => (await client.createProducer({ topic })).send("x")));
    expect(batched).toBeLessThan(20);
    expect(await entries()).toBe(batched + 20);
    expect((await admin.topics.stats(topic)).publishers).toHaveLength(21);
  },
};

export function testHarms(server: () => ServerAddress): void {
  it.each(Object.entries(HARMS))("%s", async (code, show) => {
    const { serviceUrl, adminUrl } = server();
    await using client = new PulsarClient({ serviceUrl });
    await show({ client, admin: new PulsarAdmin({ serviceUrl: adminUrl }), topic: `pitfall-${code}` });
  });
}
