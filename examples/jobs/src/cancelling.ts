// Cancelling. Each worker follows a table of the cancelled ids, so the caller need not know where a job runs.
import { defineTopic, type PulsarClient, stringSchema } from "@pulsewire/client";

/** The key is a job's id. The retention must cover the longest time for which a job can wait. */
export const cancellations = defineTopic("cancellations", {
  schema: stringSchema(),
  setup: { policies: { retention: { retentionTimeInMinutes: 7 * 24 * 60, retentionSizeInMB: -1 } } },
});

export async function cancel(client: PulsarClient, id: string): Promise<void> {
  await client.send(cancellations, "cancelled", { key: id });
}

type Work = (signal: AbortSignal) => Promise<unknown>;

/** Returns a function that skips the work of a cancelled job, or aborts its signal. Such a job is not retried. */
export async function followCancellations(client: PulsarClient) {
  const cancelled = await client.createTableView({ topic: cancellations });
  const running = new Map<AbortController, string>();
  cancelled.forEachAndListen((key) => {
    for (const [call, id] of running) if (id === key) call.abort();
  });

  return async function unlessCancelled(id: string, signal: AbortSignal, work: Work): Promise<void> {
    if (cancelled.has(id)) return;
    const call = new AbortController();
    running.set(call, id);
    try {
      await work(AbortSignal.any([signal, call.signal]));
    } catch (error) {
      if (!call.signal.aborted) throw error;
    } finally {
      running.delete(call);
    }
  };
}
