// A queue as the console and the command line show it. The rules about its jobs are those of `QueueAdmin`.
import type { PulsarAdmin } from "@pulsewire/client/admin";
import {
  countFailed,
  QueueAccess,
  type QueueCluster,
  type QueueSchedule,
  type QueueStatus,
  type QueueSurvey,
  type QueueWorker,
  RecordsView,
  surveyOf,
} from "@pulsewire/client/queues";
import { queueTopics } from "@pulsewire/protocol/queues";
import { counted, formatDuration } from "@pulsewire/runtime/units";
import type { Cluster } from "../cluster.ts";
import { accessTo } from "../letters/letter-access.ts";
import type { TopicRef } from "../topics/topic-name.ts";

export type { QueueAccess, QueueSchedule, QueueStatus, QueueWorker };
export { surveyOf };

/**
 * Returns what the functions of this folder need of a queue. Sends no request.
 * @param clock Its `now` is the time of the cluster.
 */
export function openQueue(
  cluster: Cluster,
  { name }: Pick<TopicRef, "name">,
  clock: QueueCluster["clock"],
): QueueAccess {
  const { admin, openReader, send } = accessTo(cluster);
  return new QueueAccess(name, { admin, openReader, send, clock, client: () => cluster.client() });
}

/** Resolves with the number of a queue's failed jobs. It takes one request, and does not load the client. */
export function failedJobsOf(admin: PulsarAdmin, { name }: TopicRef): Promise<number> {
  return countFailed({ admin, topics: queueTopics(name) });
}

/** A queue at one moment. */
export interface QueueLook {
  readonly status: QueueStatus;
  /** `undefined` if the records of the workers cannot be read. */
  readonly isPaused: boolean | undefined;
  /** Why they cannot be read. */
  readonly recordsError?: Error;
  /** Whether the queue has the mark of `pulsewire apply`. */
  readonly isMarked: boolean;
  readonly workers: readonly QueueWorker[];
  readonly schedules: readonly QueueSchedule[];
}

/**
 * Looks at a queue, also repeatedly. A look takes 5 to 8 requests of the admin API, however many jobs the queue has. The first
 * look opens a reader of the workers' records, which later looks share. Close the watch to close it.
 */
export class QueueWatch implements AsyncDisposable {
  readonly #queue: QueueAccess;
  readonly #records: RecordsView;

  constructor(queue: QueueAccess) {
    this.#queue = queue;
    this.#records = new RecordsView(queue);
  }

  /** Rejects with the code `TopicNotFound` or `SubscriptionNotFound` if the queue is missing. */
  async look(): Promise<QueueLook> {
    const unknown = (recordsError: Error): Omit<QueueLook, keyof QueueSurvey> => ({
      isPaused: undefined,
      schedules: [],
      recordsError,
    });
    const [survey, records] = await Promise.all([surveyOf(this.#queue), this.#records.read().catch(unknown)]);
    return { ...survey, ...records };
  }

  /** A later `look` opens the reader again. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#records[Symbol.asyncDispose]();
  }
}

/** Time in ms after which a pause counts as unknown. */
const PAUSE_MS = 3000;

/** Resolves with whether a queue is paused, or with `undefined` if the cluster does not tell soon. It opens a reader. */
export async function pauseOf(
  cluster: Cluster,
  name: string,
  clock: QueueCluster["clock"],
): Promise<boolean | undefined> {
  const read = async (): Promise<boolean> => {
    await using records = new RecordsView(openQueue(cluster, { name }, clock));
    return (await records.read()).isPaused;
  };
  const late = Promise.withResolvers<undefined>();
  const timer = clock.setTimer(PAUSE_MS, () => late.resolve(undefined));
  return Promise.race([read().catch(() => undefined), late.promise]).finally(() => timer.cancel());
}

/** Time in ms for which a job must have waited until its queue counts as behind. */
const BEHIND_MS = 60_000;

/** What an operator should notice first. */
export type QueueTrouble = "paused" | "no workers" | "behind" | "failing";

/** Returns what is unusual about a queue, the most important first. */
export function troublesOf({ status, isPaused }: QueueLook): QueueTrouble[] {
  const { waiting, delayed, retrying, failed, oldestWaitingMs = 0, workers } = status;
  const all: Record<QueueTrouble, boolean> = {
    paused: isPaused === true,
    "no workers": workers === 0 && waiting + delayed + retrying > 0,
    behind: oldestWaitingMs >= BEHIND_MS,
    failing: failed > 0,
  };
  return (Object.keys(all) as QueueTrouble[]).filter((trouble) => all[trouble]);
}

/** Says what a queue without the mark needs. */
export const UNMARKED: string =
  "has no mark of `pulsewire apply`, so it may lack topics and protections. Run that command with the queue's definition.";

/** Returns a sentence about the workers that may go on during a pause, if there are any. */
export function pauseDoubtOf({ workers }: Pick<QueueLook, "workers">): string | undefined {
  const others = workers.filter(({ readsDelayed }) => !readsDelayed).length;
  if (others === 0) return undefined;
  const who = `${counted(others, "worker")} ${others === 1 ? "does" : "do"} not read the queue's delayed jobs`;
  return `${who}, and may ignore the pause. Workers of Pulsewire 0.7.0 and of other clients do that.`;
}

/** Returns when a schedule ticks, such as `every 5 min` or `0 3 * * * europe/berlin`. */
export function ruleText({ rule }: QueueSchedule): string {
  return /^\d+$/.test(rule) ? `every ${formatDuration(Number(rule))}` : rule;
}
