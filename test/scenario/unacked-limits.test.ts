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
