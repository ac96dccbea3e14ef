// Sends at a fixed rate, and prints the p99 latency of the receipts.
// fixed-rate.ts URL TOPIC PER_SECOND BYTES SECONDS
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { percentile } from "../figures.ts";

const [url = "", topic = "", perSecondText = "", bytesText = "", secondsText = ""] = process.argv.slice(2);
const payload = new Uint8Array(Number(bytesText)).fill(97);
/** Time without measurement in which both sides warm up, in ms. */
const WARM_MS = 3000;

const client = new PulsarClient({ serviceUrl: url });
const producer = await client.createProducer({ topic, blockIfQueueFull: true });
const startMs = performance.now();
const latenciesMs: number[] = [];
let sent = 0;
for (let elapsedMs = 0; elapsedMs < WARM_MS + Number(secondsText) * 1000; elapsedMs = performance.now() - startMs) {
  const sentMs = startMs + elapsedMs;
  const note = (): void => void (sentMs - startMs >= WARM_MS && latenciesMs.push(performance.now() - sentMs));
  for (; sent < (elapsedMs * Number(perSecondText)) / 1000; sent++) void producer.send(payload).then(note);
  await sleep(1);
}
await producer.flush();
await client.close();
console.log(JSON.stringify({ p99Ms: percentile(latenciesMs, 99) }));
