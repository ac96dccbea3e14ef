// A worker of the trials' queue. It prints the start and the outcome of each call, and each change of its stalls.
import { existsSync, rmSync, writeSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { FinalError, PostponeError, PulsarClient, tokenFileAuthentication } from "@pulsewire/client";
import { trialQueue } from "./trial-queue.ts";

const { serviceUrl, caFile, tokenFile, name, isScheduled, concurrency, folder } = JSON.parse(process.argv[2] as string);
const say = (event: object): void => void writeSync(1, `${JSON.stringify(event)}\n`);
const isClosed = (gate: string | undefined): boolean => gate !== undefined && existsSync(join(folder, gate));

/** Removes a file. Only one worker succeeds. */
function take(file: string): boolean {
  try {
    rmSync(join(folder, file));
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    return false;
  }
}

/** Random faults would rarely meet the few ms in which a worker stores a tick. */
function onTick(): void {
  if (take("freeze")) {
    say({ type: "frozen" });
    process.kill(process.pid, "SIGSTOP");
  } else if (take("crash")) {
    say({ type: "crashing" });
    setTimeout(() => process.kill(process.pid, "SIGKILL"), 1);
  }
}

const access = tokenFile && { tls: { caFile }, authentication: tokenFileAuthentication(tokenFile) };
const client = new PulsarClient({ serviceUrl, ...access });
const worker = await client.subscribe(trialQueue(name, isScheduled, onTick));

void worker.run(
  async ({ value: job, topic }, { attempt, jobId }) => {
    // All processes of a machine share the monotonic clock.
    const beganNs = Number(process.hrtime.bigint());
    const call = { name: job.name, key: job.key, attempt, jobId, topic, beganNs, beganAt: Date.now() };
    say({ type: "start", ...call });
    if (job.ms !== undefined) await sleep(job.ms);
    while (isClosed(job.heldBy)) await sleep(50);
    if (job.isHopeless || attempt <= (job.failures ?? 0)) {
      say({ type: "failed", ...call });
      throw job.isHopeless ? new FinalError("no such customer") : new Error("no paper");
    }
    if (isClosed(job.postponedBy) || Math.random() < (job.postponedShare ?? 0)) {
      say({ type: "postponed", ...call });
      throw new PostponeError("status 429", { retryAfterMs: 1000 });
    }
    say({ type: "done", ...call });
  },
  { concurrency },
);

let reported = "";
setInterval(() => {
  const stalls = (client.health().stalls ?? []).map(({ kind, topic }) => ({ kind, topic }));
  if (JSON.stringify(stalls) === reported) return;
  reported = JSON.stringify(stalls);
  say({ type: "health", stalls });
}, 100);
say({ type: "ready" });
