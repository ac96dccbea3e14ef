// Prints the CPU time in ms that a tick costs a test, for each round. It includes the cluster and the call of the handler.
import { defineQueue, jsonSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";

const [kind, workers, rounds] = process.argv.slice(2);
const TICK_MS = 30_000;
const TICKS = 200;

const rule = kind === "cron" ? { cron: "*/30 * * * * *", timeZone: "Europe/Berlin" } : { everyMs: TICK_MS };
const queue = defineQueue("chores", { schema: jsonSchema(), schedules: { poll: { ...rule, job: (tick) => tick } } });
await using t = await startTestCluster({ topics: [queue], clock: "virtual", network: "memory" });
let calls = 0;
for (let i = 0; i < Number(workers); i++) void (await t.createClient().subscribe(queue)).run(() => void calls++);
await t.time.advance(1.5 * TICK_MS - (t.time.now() % TICK_MS));

for (let round = 0; round < Number(rounds); round++) {
  calls = 0;
  const before = process.cpuUsage();
  await t.time.advance(TICKS * TICK_MS);
  const { user, system } = process.cpuUsage(before);
  if (calls !== TICKS) throw new Error(`${TICKS} ticks have made ${calls} calls`);
  console.log((user + system) / 1000 / TICKS);
}
