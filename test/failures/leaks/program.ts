// Runs one case in a process of its own, so that the test runner's memory and handles do not count. Prints one line of
// JSON. Exits with 1 if something keeps the process alive after that.
// node --expose-gc program.ts NAME SERVICE_URL
import assert from "node:assert/strict";
import { PulsarClient } from "@pulsewire/client";
import { CASES } from "./cases.ts";
import { holdings, moreHandles } from "./measure.ts";

export interface Outcome {
  /** Growth of the heap in the second half of the work. */
  growthBytes: number;
  /** Handles that are open after the client has closed. */
  leftOpen: string;
}

/** Maximum time until the process ends after everything is closed, in ms. */
const LINGER_MS = 5000;

const [name, serviceUrl] = process.argv.slice(2);
const one = CASES.find((other) => other.name === name);
assert(one !== undefined && serviceUrl !== undefined);

// Node opens these streams on first use, and they would then count as handles of the client.
void [process.stdout, process.stderr];
const before = await holdings();
const client = new PulsarClient({ serviceUrl });
await one.half(client, serviceUrl, 0);
const middle = await holdings();
await one.half(client, serviceUrl, 1);
const end = await holdings();
await client.close();
const outcome: Outcome = { growthBytes: end.bytes - middle.bytes, leftOpen: moreHandles(before, await holdings()) };
console.log(JSON.stringify(outcome));

setTimeout(() => {
  console.error(`The process does not end: ${process.getActiveResourcesInfo().join(", ")}`);
  process.exit(1);
}, LINGER_MS).unref();
