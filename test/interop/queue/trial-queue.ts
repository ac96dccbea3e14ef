// The queue that the senders and the worker processes of a trial share.
import { defineQueue, jsonSchema, type QueueDefinition } from "@pulsewire/client";

/** A gate is a file in the trial's folder. It is closed while that file exists. */
export interface Job {
  readonly name: string;
  /** The duration of a call. */
  readonly ms?: number;
  /** A call lasts until this gate opens. */
  readonly heldBy?: string;
  /** The number of attempts that fail. */
  readonly failures?: number;
  /** Each later call postpones the job until this gate opens. */
  readonly postponedBy?: string;
  /** The share of calls that postpone the job at random. */
  readonly postponedShare?: number;
  readonly isHopeless?: boolean;
  readonly key?: string;
}

/** The distance in ms between the ticks of each schedule. */
export const TICK_MS = { interval: 1000, cron: 2000 } as const;

/**
 * Returns the definition of the queue.
 *
 * @param isScheduled Whether the queue has schedules and merges duplicates.
 * @param onTick Called while a worker holds the lock of a schedule, just before it sends the job.
 */
export function trialQueue(name: string, isScheduled: boolean, onTick?: () => void): QueueDefinition<Job> {
  const common = { schema: jsonSchema<Job>(), retryDelayMs: 300 };
  if (!isScheduled) return defineQueue(name, { ...common, attempts: 3, handlerTimeoutMs: 600_000 });
  const jobOf = (schedule: string) => (tick: { time: number }) => {
    onTick?.();
    // All ticks have one merge key, which must not apply to them.
    return { name: `${schedule} ${tick.time}`, key: "tick", ms: 100, ...tick };
  };
  return defineQueue<Job>(name, {
    ...common,
    attempts: 20,
    handlerTimeoutMs: 10_000,
    mergeBy: ({ key }) => key,
    mergeWindowMs: 500,
    schedules: {
      interval: { everyMs: TICK_MS.interval, job: jobOf("interval") },
      cron: { cron: "*/2 * * * * *", job: jobOf("cron") },
    },
  });
}
