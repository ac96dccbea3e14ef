// A worker that prints each start and end of a call. The first word of a job says what it does, and the second for how many ms.
import { writeSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { defineQueue, PulsarClient, stringSchema } from "@pulsewire/client";

const { serviceUrl, name, options, concurrency } = JSON.parse(process.argv[2] as string);
const say = (event: object): void => void writeSync(1, `${JSON.stringify({ ...event, atMs: Date.now() })}\n`);
const client = new PulsarClient({ serviceUrl });
const worker = await client.subscribe(defineQueue(name, { schema: stringSchema(), ...options }));

void worker.run(
  async ({ value: job }, { attempt }) => {
    const [kind, ms] = job.split(" ");
    say({ type: "start", job, attempt });
    await sleep(Number(ms));
    if (kind === "bomb") process.kill(process.pid, "SIGKILL");
    say({ type: "end", job, attempt });
    if (kind === "bad") throw new Error("no paper");
  },
  { concurrency },
);
process.once("SIGTERM", () => {
  const closed = client.close({ drain: true });
  say({ type: "draining" });
  void closed.then(({ drained }) => process.exit(drained ? 0 : 1));
});
say({ type: "ready" });
