import { type Consumer, MessageId } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";
import { everyMessage, REST, Received, sendDuringChanges, TOPIC } from "./scalable-load.ts";

/** Receives and acknowledges messages until the consumer is closed. */
async function consume(consumer: Consumer, received: Received): Promise<void> {
  for await (const message of consumer) {
    received.add(message);
    // Let other consumers run while this message is being processed.
    await new Promise((resolve) => setImmediate(resolve));
    await consumer.acknowledge(message);
  }
}

async function received(all: Received, count: number): Promise<void> {
  while (all.count < count) await new Promise((resolve) => setImmediate(resolve));
}

test.each([1, 2])("%i queue consumers receive each message once while segments are replaced", async (consumers) => {
  await using t = await startTestCluster();
  const all = new Received();
  const options = { topic: TOPIC, subscription: "s", type: "Shared" } as const;
  const opened = await Promise.all(Array.from({ length: consumers }, () => t.client.subscribe(options)));
  const running = opened.map((consumer) => consume(consumer, all));
  const count = await sendDuringChanges(t);
  await received(all, count);
  await Promise.all(opened.map((consumer) => consumer.close({ drain: true })));
  await Promise.all(running);
  for (const numbers of all.byKey.values()) numbers.sort((a, b) => a - b);
  expect(all.byKey).toEqual(everyMessage(count));
});

test.each([1, 2, 3])("%i stream consumers receive each key in order while segments are replaced", async (consumers) => {
  await using t = await startTestCluster();
  const all = new Received();
  const opened: Consumer[] = [];
  for (let i = 0; i < consumers; i++) opened.push(await t.client.subscribe({ topic: TOPIC, subscription: "s" }));
  const running = opened.map((consumer) => consume(consumer, all));
  const count = await sendDuringChanges(t);
  await received(all, count);
  await Promise.all(opened.map((consumer) => consumer.close({ drain: true })));
  await Promise.all(running);
  expect(all.byKey).toEqual(everyMessage(count));
});

test("stream consumers receive each key in order while others join and leave", async () => {
  await using t = await startTestCluster();
  const all = new Received();
  const running: Promise<void>[] = [];
  const opened: Consumer[] = [];
  const join = async (): Promise<void> => {
    const consumer = await t.client.subscribe({ topic: TOPIC, subscription: "s" });
    opened.push(consumer);
    running.push(consume(consumer, all));
  };
  await join();
  const count = await sendDuringChanges(t, {}, async (changes) => {
    if (changes < 4) await join();
    else await opened.shift()?.close({ drain: true });
  });
  await received(all, count);
  await Promise.all(opened.map((consumer) => consumer.close({ drain: true })));
  await Promise.all(running);
  expect(all.byKey).toEqual(everyMessage(count));
});

test.each(["Key_Shared", "Shared"] as const)("%s consumers lose no message when brokers restart", async (type) => {
  await using t = await startTestCluster({ brokers: 2 });
  const all = new Received();
  const opened: Consumer[] = [];
  for (let i = 0; i < 2; i++) opened.push(await t.client.subscribe({ topic: TOPIC, subscription: "s", type }));
  const running = opened.map((consumer) => consume(consumer, all));
  const count = await sendDuringChanges(t, {}, async (changes) => {
    if (changes === 2 || changes === 3) await t.cluster.faults.broker(changes - 2).restart();
  });
  const expected = everyMessage(count);
  const first = (key: string): number[] => [...new Set(all.byKey.get(key))];
  const isComplete = (): boolean => [...expected].every(([key, numbers]) => first(key).length === numbers.length);
  while (!isComplete()) await new Promise((resolve) => setImmediate(resolve));
  await Promise.all(opened.map((consumer) => consumer.close({ drain: true })));
  await Promise.all(running);
  // Messages can arrive twice, because a restart loses receipts and acknowledgements.
  if (type === "Key_Shared") for (const [key, numbers] of expected) expect(first(key)).toEqual(numbers);
});

test("a reader reads each key in order, also from segments that were replaced", async () => {
  await using t = await startTestCluster();
  const live = new Received();
  const reader = await t.client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const reading = (async () => {
    for await (const message of reader) live.add(message);
  })();
  const count = await sendDuringChanges(t);
  await received(live, count);
  await reader.close();
  await reading;
  expect(live.byKey).toEqual(everyMessage(count));

  const later = new Received();
  await using second = await t.client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  while (await second.hasMessageAvailable()) later.add(await second.readNext());
  expect(later.byKey).toEqual(everyMessage(count));
});

test("one unacknowledged message in a sealed segment blocks all keys of its successors", async () => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  const consumer = await t.client.subscribe({ topic: TOPIC, subscription: "s" });
  await t.client.send(TOPIC, "held", { key: "a" });
  const held = await consumer.receive();
  await t.admin.request("POST", `${REST}/split/0`);
  const sending = [..."abcdefgh"].map((key) => t.client.send(TOPIC, key, { key }));
  await Promise.all([...sending, t.time.advance(10_000)]);
  expect(consumer.queuedMessages).toBe(0);
  await consumer.acknowledge(held);
  await t.time.advance(10_000);
  expect(consumer.queuedMessages).toBe(8);
});
