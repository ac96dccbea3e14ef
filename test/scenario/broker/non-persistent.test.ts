import { PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";

const topic = "non-persistent://public/default/t";

test.each(["Exclusive", "Shared"] as const)(
  "a negative acknowledgement on a non-persistent topic loses no other message (%s)",
  async (type) => {
    await using cluster = await startCluster();
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    const consumer = await client.subscribe({ topic, subscription: "s", type });
    const producer = await client.createProducer({ topic, batchingEnabled: false });
    const received: string[] = [];
    for (let i = 0; i < 30; i++) {
      await producer.send(`${i}`);
      const message = await consumer.receive(5000);
      received.push(message.text());
      if (i === 0) consumer.negativeAcknowledge(message);
      else await consumer.acknowledge(message);
    }
    expect(received).toEqual(Array.from({ length: 30 }, (_, i) => `${i}`));
  },
);

test("a request to redeliver everything drops no queued messages of a non-persistent topic", async () => {
  await using cluster = await startCluster();
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const consumer = await client.subscribe({ topic, subscription: "s" });
  const producer = await client.createProducer({ topic });
  await producer.send("a");
  await producer.send("b");
  await consumer.receive(5000);
  consumer.redeliverUnacknowledgedMessages();
  expect((await consumer.receive(5000)).text()).toBe("b");
});

test("a non-durable consumer of a non-persistent topic goes on after an unload", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  const consumer = await t.client.subscribe({ topic, subscription: "s", subscriptionMode: "NonDurable" });
  await t.client.send(topic, "before");
  await consumer.receive();
  await t.admin.topics.unload(topic);
  await t.time.advance(5000);
  await t.client.send(topic, "after");
  await t.settle();
  expect(consumer.queuedMessages).toBe(1);
});
