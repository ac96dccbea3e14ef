import { startTestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";

test.each([
  ["maxUnackedMessagesOnConsumer", 0],
  ["maxUnackedMessagesOnConsumer", 100],
  ["maxUnackedMessagesOnSubscription", 0],
  ["maxUnackedMessagesOnSubscription", 100],
])("a blocked consumer continues when %s changes to %i", async (policy, limit) => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type: "Shared" });
  const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
  const limitTo = async (body: number): Promise<void> => {
    await t.admin.request("POST", `/admin/v2/persistent/public/default/t/${policy}`, { body });
    await t.settle();
  };
  await limitTo(5);
  for (let i = 0; i < 20; i++) await producer.send("x");
  await t.settle();
  expect(consumer.queuedMessages).toBe(5);
  await limitTo(limit);
  expect(consumer.queuedMessages).toBe(20);
});

test.each(["Shared", "Key_Shared"] as const)("a %s consumer gets no more of a backlog than its limit", async (type) => {
  const settings = { maxUnackedMessagesPerConsumer: 10 };
  await using t = await startTestCluster({ network: "memory", clock: "virtual", settings });
  const messages = Array.from({ length: 50 }, (_, i) => ({ key: `k${i}`, value: "x" }));
  await t.cluster.seed([{ topic: "t", subscriptions: ["s"], messages }]);
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type });
  await t.settle();
  expect(consumer.queuedMessages).toBe(10);
  for (let i = 0; i < 5; i++) await consumer.acknowledge(await consumer.receive());
  await t.time.advance(1000);
  expect(consumer.queuedMessages).toBe(10);
});
