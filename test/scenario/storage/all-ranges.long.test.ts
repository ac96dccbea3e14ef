import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { expect, it } from "vitest";

const SUBSCRIPTION = { topic: "t", subscription: "s", type: "Shared" };
/** More than Pulsar stores, of ranges and of partly acknowledged batches. */
const HOLES = 10_200;

/** Receives all messages up to a new one, and resolves with them. */
async function backlogOf(client, consumer) {
  await client.send("t", "end");
  const messages = [];
  for (let message = await consumer.receive(); message.text() !== "end"; message = await consumer.receive())
    messages.push(message);
  return messages;
}

const isEven = (message) => Number(message.text()) % 2 === 0;
const evenNumbers = Array.from({ length: HOLES }, (_, i) => `${2 * i}`);

/** Leaves every second message unacknowledged. */
async function makeHoles(cluster, batching) {
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const consumer = await client.subscribe(SUBSCRIPTION);
  const producer = await client.createProducer({ topic: "t", ...batching });
  await Promise.all(Array.from({ length: 2 * HOLES }, (_, i) => producer.send(`${i}`)));
  const messages = await backlogOf(client, consumer);
  await Promise.all(messages.filter((message) => !isEven(message)).map((message) => consumer.acknowledge(message)));
}

async function waitingTexts(cluster) {
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  return (await backlogOf(client, await client.subscribe(SUBSCRIPTION))).map((message) => message.text());
}

const unload = (cluster) => fetch(`${cluster.adminUrl}/admin/v2/persistent/public/default/t/unload`, { method: "PUT" });

const KINDS = [
  ["ranges", { batchingEnabled: false }],
  ["partly acknowledged batches", { batchingMaxMessages: 2 }],
];

it.each(KINDS)("an unload keeps all %s", async (_, batching) => {
  await using cluster = await startCluster();
  await makeHoles(cluster, batching);
  expect((await unload(cluster)).status).toBe(204);
  expect(await waitingTexts(cluster)).toEqual(evenNumbers);
});

it.each(KINDS)("a data directory keeps all %s", async (_, batching) => {
  await using folder = await mkdtempDisposable(join(tmpdir(), "pulsewire-ranges-"));
  {
    await using cluster = await startCluster({ dataDir: folder.path });
    await makeHoles(cluster, batching);
  }
  await using cluster = await startCluster({ dataDir: folder.path });
  expect(await waitingTexts(cluster)).toEqual(evenNumbers);
});
