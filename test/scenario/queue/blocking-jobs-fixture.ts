import { defineQueue, stringSchema } from "@pulsewire/client";
import { SHORT_BLOCK_MS } from "../simulated-fixture.ts";

export const jobs = defineQueue("jobs", { schema: stringSchema(), attempts: 2, handlerTimeoutMs: 600_000 });

/** Starts a worker in which each job named `heavy…` blocks the event loop, and then succeeds. */
export async function work({ client, block }, calls: string[], { blockMs = SHORT_BLOCK_MS, ...options } = {}) {
  const worker = await client.subscribe(jobs);
  void worker.run(({ value }, { attempt }) => {
    calls.push(attempt === 1 ? value : `${value}#${attempt}`);
    if (value.startsWith("heavy")) block(blockMs);
  }, options);
}

/** Returns the number of jobs in the queue, in its retry topic and in its dead-letter topic. */
export const left = async ({ backlog }) =>
  (await backlog("workers", "jobs", "jobs-workers-RETRY")) + (await backlog("alerts", "jobs-workers-DLQ"));
