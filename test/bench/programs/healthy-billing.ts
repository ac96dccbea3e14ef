// Prints the CPU time of a service whose handler always succeeds, in ns for each message.
// healthy-billing.js SERVICE_URL WAY probe|off MESSAGES
import { PulsarClient } from "@pulsewire/client";
import { bill, subscribe } from "./billing.ts";

const WARM_UP = 100_000;

const [serviceUrl = "", way = "", breaker, messages] = process.argv.slice(2);
await using client = new PulsarClient({ serviceUrl });
const consumer = await subscribe(client, `healthy-${process.pid}`);
let handled = 0;
let start: { usage: NodeJS.CpuUsage; handled: number } | undefined;
const cpuNs = await new Promise<number>((resolve, reject) => {
  const probe = (): void => reject(new Error("a healthy service has called its probe"));
  bill(consumer, way, breaker === "probe" && { probe }, async ({ length }) => {
    handled += length;
    if (handled < WARM_UP) return;
    start ??= { usage: process.cpuUsage(), handled };
    if (handled < WARM_UP + Number(messages)) return;
    const { user, system } = process.cpuUsage(start.usage);
    resolve((1000 * (user + system)) / (handled - start.handled));
  }).catch(reject);
});
await consumer.unsubscribe();
console.log(JSON.stringify({ cpuNs }));
