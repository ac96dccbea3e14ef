// Fairness between tenants. Each tenant has a queue, and the jobs of all queues take turns at the places of a process.
// At most `concurrency` jobs of each tenant stand in that line, so no job waits behind another tenant's backlog.
import type { MessageHandler, PulsarClient, QueueDefinition } from "@pulsewire/client";

/** Starts a worker for each queue. Together they run `concurrency` jobs, and a lone tenant gets all of these places. */
export async function runFairly<T>(
  client: PulsarClient,
  queues: readonly QueueDefinition<never, T>[],
  handler: MessageHandler<T>,
  concurrency: number,
): Promise<void> {
  let free = concurrency;
  const line: (() => void)[] = [];

  const inTurn: MessageHandler<T> = async (job, context) => {
    if (free > 0) free--;
    else await new Promise<void>((resolve) => line.push(resolve));
    try {
      context.signal.throwIfAborted(); // The job has reached its time limit in the line.
      await handler(job, context);
    } finally {
      const next = line.shift();
      if (next === undefined) free++;
      else next();
    }
  };

  const workers = await Promise.all(queues.map((queue) => client.subscribe(queue)));
  for (const worker of workers) void worker.run(inTurn, { concurrency });
}
