// Measures a reader once for each line of the input, and prints the result.
// reader.js SERVICE_URL MESSAGES
import { createInterface } from "node:readline";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { openLink } from "../link.ts";

const ROUND_TRIP_MS = 200;
const [serviceUrl = "", messages] = process.argv.slice(2);
const payload = new Uint8Array(100);
using link = await openLink(serviceUrl, ROUND_TRIP_MS / 2);
await using client = new PulsarClient({ serviceUrl });
await using distant = new PulsarClient({ serviceUrl: link.url });

/** Fills a topic, whose subscription keeps the messages. Resolves with the first id. */
async function fill(topic: string, count: number, batchingEnabled: boolean): Promise<MessageId> {
  await (await client.subscribe({ topic, subscription: "keep" })).close();
  await using producer = await client.createProducer({ topic, batchingEnabled, blockIfQueueFull: true });
  return (await Promise.all(Array.from({ length: count }, () => producer.send(payload))))[0] as MessageId;
}

async function cpuNs(topic: string, count: number): Promise<number> {
  await using reader = await client.createReader({ topic, startMessageId: MessageId.earliest });
  const before = process.cpuUsage();
  for (let read = 0; read < count; read++) await reader.readNext();
  const { user, system } = process.cpuUsage(before);
  return (1000 * (user + system)) / count;
}

/** Measures from the call of `createReader`, over an open connection, while messages keep being published. */
async function roundTrips(startMessageId: MessageId): Promise<number> {
  const publishing = setInterval(() => void client.send("live", payload), 5);
  const startMs = performance.now();
  await using reader = await distant.createReader({ topic: "live", startMessageId });
  await reader.readNext();
  clearInterval(publishing);
  return Math.round((performance.now() - startMs) / ROUND_TRIP_MS);
}

const batched = Number(messages);
const single = Math.ceil(batched / 10);
await fill("batched", batched, true);
await fill("single", single, false);
const id = await fill("live", 2, false);
await roundTrips(id);

const MEASUREMENTS = {
  "in batches": () => cpuNs("batched", batched),
  "without batches": () => cpuNs("single", single),
  latest: () => roundTrips(MessageId.latest),
  earliest: () => roundTrips(MessageId.earliest),
  "an id": () => roundTrips(id),
};
export type Measurement = keyof typeof MEASUREMENTS;

for await (const line of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify({ value: await MEASUREMENTS[line as Measurement]() }));
}
