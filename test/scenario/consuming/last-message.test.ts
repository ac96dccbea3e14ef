import { MessageId, PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { expect, test } from "vitest";

test.each([
  ["alone", {}, ["a", "b"]],
  ["in a batch", { batchingMaxPublishDelayMs: 1000 }, ["a", "b"]],
  ["in chunks", { chunkingEnabled: true, chunkMaxMessageSize: 1000 }, ["a".repeat(5000), "b".repeat(9000)]],
])("an inclusive seek or reader at the end starts with the last message, sent %s", async (_, how, texts) => {
  await using cluster = await startCluster();
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const topic = "t";
  const producers = [await client.createProducer({ topic, ...how }), await client.createProducer({ topic, ...how })];
  const consumer = await client.subscribe({ topic, subscription: "s" });
  // The chunks of two producers alternate, so the first chunk is further away than the number of chunks suggests.
  const sends = texts.map((text, i) => (producers[i] ?? producers[0])?.send(text));
  await Promise.all([...producers.map((producer) => producer.flush()), ...sends]);
  const options = { topic, startMessageId: MessageId.latest, startMessageIdInclusive: true };
  const reader = await client.createReader(options);
  expect(await reader.hasMessageAvailable()).toBe(true);
  const last = (await reader.readNext(2000)).text();
  expect(texts).toContain(last);
  expect(await reader.hasMessageAvailable()).toBe(false);
  await consumer.seek(MessageId.latest, { inclusive: true });
  expect((await consumer.receive(2000)).text()).toBe(last);
});
