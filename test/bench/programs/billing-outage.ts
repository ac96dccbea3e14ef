// Prints how a worker gets through an hour without its database. Its clock is virtual, and the broker is another process.
// node --expose-gc billing-outage.js SERVICE_URL WAY UnavailableError|probe
import { PulsarClient, UnavailableError } from "@pulsewire/client";
import { ManualClock } from "@pulsewire/runtime";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { bill, subscribe } from "./billing.ts";
import { usedBytes } from "./used-bytes.ts";

const STEP_MS = 500;
const MINUTE_MS = 60_000;
/** Number of stored orders that shows that the worker is at work, and not only trying. */
const AT_WORK = 1000;

const [serviceUrl = "", way = "", signal] = process.argv.slice(2);
const clock = new ManualClock({ startMs: Date.now() });
let logEntries = 0;
const log = (): void => void logEntries++;
const logger = { debug: () => undefined, info: () => undefined, warn: log, error: log };
await using client = new PulsarClient({ serviceUrl, logger, runtime: { ...createNodeRuntime(), clock } });
const consumer = await subscribe(client, `outage-${process.pid}`);
let storedMax = AT_WORK;
let stored = 0;
let calls = 0;
function query(): void {
  if (stored < storedMax) return;
  calls++;
  throw new (signal === "UnavailableError" ? UnavailableError : Error)("the database is down");
}
void bill(consumer, way, signal === "probe" && { probe: query }, async ({ length }) => {
  query();
  stored += length;
});

/** Advances the clock by at most `limitMs`, and returns by how much. A request after each step lets the broker keep up. */
async function advance(limitMs: number, isDone = (): boolean => false): Promise<number> {
  let ms = 0;
  for (; ms < limitMs && !isDone(); ms += STEP_MS) {
    await clock.advance(STEP_MS);
    await consumer.getLastMessageIds();
  }
  return ms;
}

await advance(60 * MINUTE_MS, () => calls > 0);
const bytes: number[] = [];
for (let minutes = 0; minutes < 60; minutes += 5) {
  await advance(5 * MINUTE_MS);
  bytes.push(await usedBytes());
}
const hour = { calls, logEntries, bytes };
// The worst time for the database to return is just after a try.
await advance(10 * MINUTE_MS, () => calls > hour.calls);
const resumed = stored + AT_WORK;
storedMax = Number.POSITIVE_INFINITY;
const resumedMs = await advance(10 * MINUTE_MS, () => stored >= resumed);
await consumer.unsubscribe();
console.log(JSON.stringify({ ...hour, resumedMs }));
