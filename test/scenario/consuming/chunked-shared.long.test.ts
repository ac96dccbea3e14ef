import { type Consumer, PulsarClient } from "@pulsewire/client";
import { expect, test } from "vitest";
import { startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";

const MESSAGES = 40;

test("two consumers of a Shared subscription receive only complete chunked messages", async () => {
  await using cluster = await startRunningCluster();
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const subscribe = (): Promise<Consumer> => client.subscribe({ topic: "t", subscription: "s", type: "Shared" });
  const consumers = [await subscribe(), await subscribe()];
  const producer = await client.createProducer({ topic: "t", chunkingEnabled: true, chunkMaxMessageSize: 1000 });
  const texts = Array.from({ length: MESSAGES }, (_, i) => `${i}:`.padEnd(5000, "x"));
  const sending = Promise.all(texts.map((text) => producer.send(text)));
  const got: string[] = [];
  const receive = async (consumer: Consumer): Promise<void> => {
    while (got.length < MESSAGES) {
      const message = await consumer.receive({ timeoutMs: 200 }).catch(() => undefined);
      if (message === undefined) continue;
      got.push(message.text());
      await consumer.acknowledge(message);
    }
  };
  await Promise.all([sending, ...consumers.map(receive)]);
  expect(got.sort()).toEqual([...texts].sort());
  for (const consumer of consumers) await consumer.close();
  const [topic] = cluster.brokers[0]?.topics.loaded.values() ?? [];
  expect(topic?.stats().subscriptions.get("s")?.msgBacklog).toBe(0);
});

test("a Shared subscription continues after a consumer with half a chunked message closes", async () => {
  await using cluster = await startRunningCluster();
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const subscribe = (receiverQueueSize: number): Promise<Consumer> =>
    client.subscribe({ topic: "t", subscription: "s", type: "Shared", receiverQueueSize });
  const leaving = await subscribe(1);
  const producer = await client.createProducer({ topic: "t", chunkingEnabled: true, chunkMaxMessageSize: 100 });
  const texts = Array.from({ length: 10 }, (_, i) => `${i}:`.padEnd(450, "x"));
  // The receiver queue has room for one chunk, so the consumer closes in the middle of a message.
  const sending = Promise.all(texts.map((text) => producer.send(text)));
  await leaving.receive();
  await leaving.close();
  const remaining = await subscribe(1);
  const got = new Set<string>();
  while (got.size < texts.length) {
    const message = await remaining.receive({ timeoutMs: 5000 });
    got.add(message.text());
    await remaining.acknowledge(message);
  }
  await sending;
  expect([...got].sort()).toEqual([...texts].sort());
});
