// Prints how a client with a waiting send on each of 1,000 topics gets through an outage.
// outage.js SERVICE_URL OUTAGE MS
import { subscribe } from "node:diagnostics_channel";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { type Outage, openLink } from "../link.ts";

const [serviceUrl = "", outage, ms] = process.argv.slice(2);
using link = await openLink(serviceUrl);
await using client = new PulsarClient({ serviceUrl: link.url });
const opening = Array.from({ length: 1000 }, (_, index) =>
  client.createProducer({ topic: `outage-${index}`, sendTimeoutMs: 0 }),
);
const producers = await Promise.all(opening);
await Promise.all(producers.map((producer) => producer.send("before")));

let dials = 0;
subscribe("net.client.socket", () => dials++);
link.fail(outage as Outage);
const sending = Promise.all(producers.map((producer) => producer.send("during")));
await sleep(Number(ms));
const dialsPerSecond = (1000 * dials) / Number(ms);
link.heal();
const healedMs = performance.now();
await sending;
console.log(JSON.stringify({ dialsPerSecond, storedMs: performance.now() - healedMs }));
