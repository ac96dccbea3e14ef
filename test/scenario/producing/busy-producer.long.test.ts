import { PulsarClient } from "@pulsewire/client";
import { CommandType } from "@pulsewire/protocol";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, onTestFinished, test, vi } from "vitest";
import { FakeBroker } from "../../../packages/client/src/testing/fake-broker.ts";
import { NodeSpareBuffers } from "../../../packages/runtime/src/node/node-spare-buffers.ts";

const textOf = (i: number) => `${i};`.repeat(700 + ((i * 7) % 400));

/** Keeps batches pending all the time, so that the producer can reuse the buffers of stored ones. Returns how many it kept. */
async function expectUnchanged(client: PulsarClient) {
  const kept = vi.spyOn(NodeSpareBuffers.prototype, "add");
  onTestFinished(() => kept.mockRestore());
  const consumer = await client.subscribe({ topic: "busy", subscription: "s" });
  const producer = await client.createProducer({ topic: "busy", batchingMaxMessages: 10 });
  const texts = Array.from({ length: 1000 }, (_, i) => textOf(i));
  const sends: Promise<unknown>[] = [];
  for (const text of texts) {
    sends.push(producer.send(text));
    if (sends.length > 35) await sends.shift();
  }
  await producer.flush();
  await consumer.seek(0);
  const received: string[] = [];
  while (received.length < texts.length) received.push((await consumer.receive()).text());
  expect(received).toEqual(texts);
  return kept.mock.calls.length;
}

test("later batches do not change earlier ones that were sent over TCP", async () => {
  await using cluster = await startCluster();
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  expect(await expectUnchanged(client)).toBeGreaterThan(0);
});

test("later batches do not change earlier ones that a cluster in the same process still holds", async () => {
  await using cluster = await startTestCluster({ network: "memory" });
  expect(await expectUnchanged(cluster.client)).toBe(0);
});

test("a batch that was sent twice keeps its buffer, which an earlier write can still need", async () => {
  const kept = vi.spyOn(NodeSpareBuffers.prototype, "add");
  const broker = await FakeBroker.start(createNodeRuntime().network, "127.0.0.1");
  onTestFinished(() => {
    kept.mockRestore();
    return broker.stop();
  });
  broker.autoReceipts = false;
  await using client = new PulsarClient({ serviceUrl: broker.url });
  const producer = await client.createProducer({ topic: "busy", batchingMaxMessages: 2 });
  const sendBatch = () => Promise.all([producer.send("a"), producer.send("b")]);
  const batches = [sendBatch()];
  await broker.arrival(CommandType.SEND);
  broker.connection.drop();
  await broker.arrival(CommandType.SEND);
  batches.push(sendBatch(), sendBatch());
  await expect.poll(() => broker.sent).toHaveLength(4);
  const counts: number[] = [];
  for (const [entryId, { body }] of broker.sent.slice(1).entries()) {
    broker.connection.receipt(body.producerId, Number(body.sequenceId), entryId);
    await batches[entryId];
    counts.push(kept.mock.calls.length);
  }
  expect(counts).toEqual([0, 1, 2]);
});

test("a client keeps its buffers between bursts, until it is closed", async () => {
  using cleared = vi.spyOn(NodeSpareBuffers.prototype, "clear");
  await using cluster = await startCluster();
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  await expectUnchanged(client);
  expect(cleared).not.toHaveBeenCalled();
  await client.close();
  expect(cleared).toHaveBeenCalledOnce();
});
