import { startTestCluster } from "@pulsewire/server/testing";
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
