import { type Consumer, MessageId, PulsarClient } from "@pulsewire/client";
import { startClusters } from "@pulsewire/server/regions";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

async function receive(consumer: Consumer, count: number): Promise<string[]> {
  const texts: string[] = [];
  while (texts.length < count) texts.push((await consumer.receive(10_000)).text());
  return texts;
}

it("compaction ignores aborted messages, and leaves open transactions for the next time", async () => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  const producer = await t.client.createProducer({ topic: "t" });
  const compact = async (): Promise<string[]> => {
    await t.admin.topics.compact("t");
    await expect.poll(async () => (await t.admin.topics.compactionStatus("t")).status).toBe("SUCCESS");
    await using reader = await t.client.createReader({
      topic: "t",
      startMessageId: MessageId.earliest,
      readCompacted: true,
    });
    const found: string[] = [];
    while (await reader.hasMessageAvailable()) found.push((await reader.readNext()).text());
    return found;
  };
  await producer.send({ key: "k", data: "first" });
  const aborted = await t.client.newTransaction();
  await producer.send({ key: "k", data: "aborted", transaction: aborted });
  await aborted.abort();
  expect(await compact()).toEqual(["first"]);
  const open = await t.client.newTransaction();
  await producer.send({ key: "k", data: "committed", transaction: open });
  expect(await compact()).toEqual(["first"]);
  await open.commit();
  expect(await compact()).toEqual(["committed"]);
});

it("other regions receive the messages of a transaction after its commit, and no aborted ones", async () => {
  await using clusters = await startClusters({ regions: ["east", "west"], replicatedNamespaces: ["public/default"] });
  await using east = new PulsarClient({ serviceUrl: clusters.cluster("east").serviceUrl });
  await using west = new PulsarClient({ serviceUrl: clusters.cluster("west").serviceUrl });
  const inWest = await west.subscribe({ topic: "t", subscription: "s" });
  const producer = await east.createProducer({ topic: "t" });
  const [aborted, committed] = [await east.newTransaction(), await east.newTransaction()];
  await producer.send({ data: "aborted", transaction: aborted });
  await producer.send({ data: "committed", transaction: committed });
  await producer.send("last");
  await aborted.abort();
  await committed.commit();
  expect(await receive(inWest, 2)).toEqual(["committed", "last"]);
});

it("transactions work with an HTTP service URL", async () => {
  await using t = await startTestCluster();
  await using client = new PulsarClient({ serviceUrl: t.cluster.adminUrl });
  const consumer = await client.subscribe({ topic: "t", subscription: "s" });
  const transaction = await client.newTransaction();
  await (await client.createProducer({ topic: "t" })).send({ data: "a", transaction });
  await transaction.commit();
  expect(await receive(consumer, 1)).toEqual(["a"]);
});
