// Repeats a day, in a process of its own. Prints a line of JSON for each day of two weeks: the first one after the lists of
// deleted ledgers have been full, and the last one. It runs for more than DAYS if those weeks need that.
// node --expose-gc program.ts LIFE DAYS SEED FOLDER
import { join } from "node:path";
import { PulsarClient } from "@pulsewire/client";
import { createSeededRandom } from "@pulsewire/runtime";
import { holdings } from "../measure.ts";
import { AgedServer, transferredBytes } from "./aged-server.ts";
import { fail, HOUR_MS, setPolicies, work } from "./day.ts";

const BASELINE_DAY_MAX = 100;

const [life, days, seed, folder = ""] = process.argv.slice(2);
const random = createSeededRandom(Number(seed));
const server = new AgedServer(life === "reset" ? undefined : join(folder, "data"));
await server.start();
await setPolicies(server.t);
let baselineDay = Number.POSITIVE_INFINITY;
const dayCount = (): number => Math.max(Number(days), baselineDay + 14);
for (let day = 0; day < dayCount(); day++) {
  if (day < baselineDay && server.hasForgottenLedgers) baselineDay = day;
  if (day < baselineDay && day > BASELINE_DAY_MAX) throw new Error("the lists of deleted ledgers do not fill");
  const client = new PulsarClient(server.t.clientOptions);
  const messageBytes = await work(server.t, day, client);
  await client.close();
  if (life === "reset") await server.reset();
  if (life === "restarted") await (random.integer(2) === 0 ? server.restart() : server.crash());
  if (random.integer(5) === 0) await fail(server.t, random);
  const before = transferredBytes().written;
  for (const hours of [1, 11, 12]) await server.t.time.advance(hours * HOUR_MS);
  await server.t.settle();
  const idleBytes = transferredBytes().written - before;
  if (day < baselineDay || (day >= baselineDay + 7 && day < dayCount() - 7)) continue;
  console.log(
    JSON.stringify({ day, heapBytes: (await holdings()).bytes, messageBytes, idleBytes, ...server.measure() }),
  );
}
await server.t.close();
