// Reads the jobs of a queue, decoded with their registered schemas.
import type { Message } from "@pulsewire/client";
import type * as letters from "@pulsewire/client/letters/letter";
import {
  findJob,
  JOB_STATES,
  type JobState,
  type ParsedJobId,
  parseJobId,
  type QueueAccess,
  type StoredJob,
} from "@pulsewire/client/queues";
import type { Letter } from "../letters/letter.ts";
import { opennessIn, type Stretch } from "../letters/stretches.ts";
import { type CauseGroup, Causes } from "../messages/letter-reason.ts";
import { seenMessage, type Written } from "../messages/seen-message.ts";
import { UsageError } from "../usage-error.ts";

export { JOB_STATES, type JobState };

/** A decoded job. Its `id` is that of its message, and `jobId` stays the same through all attempts. */
export interface SeenJob extends Letter {
  /** A running job has the state from which it has started. */
  readonly state: JobState;
  /** The number of attempts that have failed. */
  readonly failures: number;
  /** The time from which the job can start, in ms since 1970. For a failed job, the time at which it has failed. */
  readonly dueAt: number;
}

/** Which jobs of a state are meant. Default: all. */
export interface JobSelection {
  /** Only the jobs with one of these ids, as `jobIdsOf` returns them. */
  readonly ids?: readonly ParsedJobId[] | undefined;
  readonly matches?: ((job: SeenJob) => boolean) | undefined;
  /** Only this number of the oldest selected jobs. */
  readonly count?: number | undefined;
}

/** Throws a `UsageError` for a text that is no job's id. */
export function jobIdsOf(texts: readonly string[]): ParsedJobId[] {
  return texts.map((text) => {
    const id = parseJobId(text.trim());
    if (id !== undefined) return id;
    const kind = /^\s*-?\d+:-?\d+/.test(text) ? "the id of a message, and not" : "not";
    throw new UsageError(`${JSON.stringify(text)} is ${kind} the id of a job, such as 0mxh3k2qa1b2c3d-12-7`);
  });
}

/** Returns the selected jobs of a message. It is one job, unless it is a batch that cannot be decrypted. */
export function selectedIn(
  stored: letters.Letter<StoredJob>,
  state: JobState,
  { ids, matches }: JobSelection,
): SeenJob[] {
  if (ids?.some((id) => stored.has(id, state)) === false) return [];
  const { source, messageId } = stored;
  // A filter decides which jobs are removed, so it needs the fields of large values too.
  const seen = seenMessage(stored.message as Message<Written>, matches && Number.POSITIVE_INFINITY);
  const jobs = stored
    .listed(state)
    .map(({ id, failures, dueAt }): SeenJob => ({ ...seen, source, messageId, jobId: id, state, failures, dueAt }));
  return matches === undefined ? jobs : jobs.filter(matches);
}

/** How to follow, limit and end the reading of jobs. */
export interface Reading extends JobSelection {
  /** Default: those of the state at the start. */
  readonly stretches?: readonly Stretch[];
  readonly signal?: AbortSignal | undefined;
  /** Called for each message that has been read, selected or not. */
  readonly onRead?: (() => void) | undefined;
}

/** Lists the selected jobs of a state in their stored order. Reads only as far as the loop goes. */
export async function* jobsOf(
  queue: QueueAccess,
  state: JobState,
  reading: Reading = {},
): AsyncGenerator<SeenJob, void> {
  let left = reading.count ?? Number.POSITIVE_INFINITY;
  for await (const stored of queue.jobsIn(reading.stretches ?? (await queue.stretchesOf(state)))) {
    reading.signal?.throwIfAborted();
    reading.onRead?.();
    for (const job of selectedIn(stored, state, reading)) {
      yield job;
      if (--left === 0) return;
    }
  }
}

/** Resolves with the job that has an id. Finds a waiting or delayed job at once, and otherwise reads the retrying and failed ones. */
export async function jobWithId(
  queue: QueueAccess,
  id: ParsedJobId,
  states: readonly JobState[] = JOB_STATES,
): Promise<SeenJob | undefined> {
  for (const state of states) {
    const stored = (await findJob(queue, id, state)).at(-1);
    if (stored !== undefined) return selectedIn(stored, state, {})[0];
  }
  return undefined;
}

/** Resolves with whether a job is still where it was read. Opens no reader. */
export async function isInState(queue: QueueAccess, { state, messageId }: SeenJob): Promise<boolean> {
  const [stretch] = await queue.stretchesOf(state);
  return opennessIn(stretch)(messageId);
}

/** The start of the list of a state. */
export interface JobList {
  /** The oldest selected jobs, as many as were asked for and as a page can keep. */
  readonly oldest: readonly SeenJob[];
  /** The number of selected jobs among those that were read. */
  readonly total: number;
  /** Whether all jobs of the state were read. Otherwise, `total` and `causes` are lower bounds. */
  readonly isWhole: boolean;
  /** The causes of failed jobs, the most frequent first. */
  readonly causes: readonly CauseGroup[];
  readonly stretches: readonly Stretch[];
  /** The number of messages that were read, selected or not. */
  readonly read: number;
}

/** Total size in bytes of the jobs that a list keeps. */
const KEPT_BYTES_MAX = 64 * 1024 * 1024;

export interface Listing extends Pick<Reading, "matches" | "signal" | "onRead"> {
  /** The number of jobs to keep in `oldest`. */
  readonly keptMax: number;
  /** The number of selected jobs after which the reading ends. Default: `keptMax`. */
  readonly countedMax?: number;
  /** An earlier result with the same options. It is returned, without a reader, if the state has not changed since. */
  readonly before?: JobList | undefined;
}

/** Reads the start of a state's jobs. Without a filter, the time does not depend on the number of the later ones. */
export async function listJobs(queue: QueueAccess, state: JobState, listing: Listing): Promise<JobList> {
  const { keptMax, countedMax = keptMax, before } = listing;
  const stretches = await queue.stretchesOf(state);
  if (before !== undefined && JSON.stringify(stretches) === JSON.stringify(before.stretches)) return before;
  const oldest: SeenJob[] = [];
  const causes = new Causes();
  let total = 0;
  let bytes = 0;
  let isWhole = true;
  let read = 0;
  const onRead = (): void => {
    read++;
    listing.onRead?.();
  };
  for await (const job of jobsOf(queue, state, { ...listing, stretches, onRead })) {
    isWhole = total < countedMax;
    if (!isWhole) break;
    total++;
    if (state === "failed") causes.add(job);
    if (oldest.length < keptMax && bytes < KEPT_BYTES_MAX) oldest.push(job);
    bytes += job.data.length;
  }
  return { oldest, total, isWhole, causes: causes.groups(), stretches, read };
}
