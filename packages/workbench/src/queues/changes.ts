// The changes of a queue. Each is planned first, which only reads, so that the user can confirm its effect.
import type { OutgoingMessage } from "@pulsewire/client/inspection/outgoing";
import {
  clearJobs,
  FailedJobs,
  type JobChoice,
  type ParsedJobId,
  type QueueAccess,
  removeJob,
  removeJobs,
  storePause,
  surveyOf,
} from "@pulsewire/client/queues";
import { counted } from "@pulsewire/runtime/units";
import { each } from "../admin/requests.ts";
import { sumOf } from "../topics/contents.ts";
import { parseRanges } from "../topics/positions.ts";
import { shortName } from "../topics/topic-name.ts";
import { type JobState, jobsOf, jobWithId, type Reading, type SeenJob, selectedIn } from "./jobs.ts";

export { storePause };

/** How to follow and end a change. */
export interface Following extends Pick<JobChoice, "signal" | "onDone"> {
  /** For a retry: what to change in each job. New `data` needs its `schema`. */
  readonly correction?: Partial<OutgoingMessage>;
}

/** A change that has been counted. It leaves out the jobs that arrive later. */
export interface Plan {
  readonly jobs: number;
  /** Whether `jobs` is only the most that the change can affect. */
  readonly isBound: boolean;
  /** The selected jobs that stay as they are, because they are encrypted. */
  readonly sealed: number;
  /** Sentences that say what happens, and what is lost. */
  readonly effect: string;
  /** Resolves with the number of changed jobs. That is less than `jobs` if some have left their state meanwhile. */
  carryOut(following?: Following): Promise<number>;
}

type Selecting = Omit<Reading, "stretches">;

const RUNNING =
  "That can include running jobs. A job that is running goes on, and returns for its next attempt if it fails.";

/** With its default settings, Pulsar keeps this number of acknowledgements behind an open entry, if they have many gaps. */
const KEPT = { entriesMax: 10_000, gapsMax: 1000 };

const SCATTERED: string =
  " With its default managedLedgerMaxUnackedRangesToPersist, Apache Pulsar stores only 10,000 such changes between jobs that stay." +
  " If the broker restarts or moves the queue before those jobs are gone, some of the changed jobs are back in their old state.";

/** Plans fresh attempts for the selected failed jobs. Reads all failed jobs. */
export async function planRetry(queue: QueueAccess, selecting: Selecting = {}): Promise<Plan> {
  const { status } = await surveyOf(queue);
  const canCopy = ({ content }: SeenJob): boolean => content.kind !== "encrypted";
  const { jobs, others: sealed, choice, doubt } = await countJobs(queue, "failed", selecting, canCopy);
  const idle = status.workers === 0 ? " No worker is connected, so the jobs will wait." : "";
  return {
    jobs,
    isBound: false,
    sealed,
    effect: `This gives ${counted(jobs, "failed job")} of ${nameOf(queue)} fresh attempts.${idle}${doubt}`,
    carryOut: ({ correction, ...following } = {}) =>
      counting(following, (more) => new FailedJobs(queue).retry({ ...choice, ...more }, correction)),
  };
}

/** Plans to remove the selected jobs of a state. Reads all its jobs, unless the selection has a `count`. */
export async function planRemoval(queue: QueueAccess, state: JobState, selecting: Selecting): Promise<Plan> {
  await queue.requireQueue();
  const { jobs, choice, doubt } = await countJobs(queue, state, selecting, () => true);
  return {
    jobs,
    isBound: false,
    sealed: 0,
    effect: lossOf(queue, counted(jobs, `${state} job`), [state]) + doubt,
    carryOut: (following = {}) =>
      counting(following, (more) => removeJobs(queue, new FailedJobs(queue), state, { ...choice, ...more })),
  };
}

/** Plans to remove jobs by their ids, in whichever state they are by then. `found` has the job of each id, if there is one. */
export async function planRemovalOf(
  queue: QueueAccess,
  ids: readonly ParsedJobId[],
): Promise<Plan & { readonly found: readonly (SeenJob | undefined)[] }> {
  await queue.requireQueue();
  const found = await each(ids, (id) => jobWithId(queue, id));
  // Two ids with one stamp name the same job.
  const wanted = new Map(found.flatMap((job, index) => (job ? [[job.jobId, ids[index] as ParsedJobId] as const] : [])));
  const states = [...new Set(found.flatMap((job) => job?.state ?? []))];
  return {
    found,
    jobs: wanted.size,
    isBound: false,
    sealed: 0,
    effect: lossOf(queue, counted(wanted.size, states.length === 1 ? `${states[0]} job` : "job"), states),
    carryOut: (following = {}) =>
      counting(following, async ({ signal, onDone }) => {
        const failed = new FailedJobs(queue);
        for (const id of wanted.values()) if (!signal?.aborted && (await removeJob(queue, failed, id))) onDone(1);
      }),
  };
}

/** Plans to remove all jobs of a state. Reads no job. */
export async function planClear(queue: QueueAccess, state: JobState): Promise<Plan> {
  await queue.requireQueue();
  const stretches = await queue.stretchesOf(state);
  const jobs = stretches[0]?.entries ?? 0;
  // Jobs keep finishing, and the running ones are among them.
  const isBound = state !== "failed";
  const spared = state === "waiting" ? " Jobs that other clients have stored here with a long delay stay." : "";
  return {
    jobs,
    isBound,
    sealed: 0,
    effect: `${lossOf(queue, `${isBound ? "up to " : ""}${counted(jobs, `${state} job`)}`, [state])}${spared}`,
    carryOut: (following = {}) =>
      counting(following, (more) => clearJobs(queue, new FailedJobs(queue), state, { stretches, ...more })),
  };
}

/** Returns the sentences that say what a pause, or its end, does. */
export function pauseEffect(queue: QueueAccess, isPaused: boolean): string {
  return isPaused
    ? `The workers of ${nameOf(queue)} start no more jobs, and neither do later workers. Running jobs go on, and senders can still add jobs.`
    : `The workers of ${nameOf(queue)} start jobs again. A worker that has paused itself stays paused.`;
}

function nameOf({ topic }: QueueAccess): string {
  return shortName(topic).replace(/^public\/default\/(?!.*\/)/, "");
}

function lossOf(queue: QueueAccess, jobs: string, states: readonly JobState[]): string {
  const canRun = states.some((state) => state !== "failed");
  return `This removes ${jobs} from ${nameOf(queue)}, and cannot be undone.${canRun ? ` ${RUNNING}` : ""}`;
}

/** Counts the selected jobs that a change accepts. The choice ends at the last of them, so no later job can take a place. */
async function countJobs(
  queue: QueueAccess,
  state: JobState,
  selecting: Selecting,
  accepts: (job: SeenJob) => boolean,
): Promise<{ jobs: number; others: number; choice: JobChoice; doubt: string }> {
  const stretches = await queue.stretchesOf(state);
  let jobs = 0;
  let others = 0;
  let last: SeenJob | undefined;
  // The acknowledgements that the cursor will have behind an open entry. Positions in two ledgers give a lower bound.
  const ranges = parseRanges(stretches[0]?.cursor.individuallyDeletedMessages ?? "");
  let gaps = ranges.length;
  let behindGap = sumOf(
    ranges,
    ({ after, upTo }) => upTo.entryId - (after.ledgerId === upTo.ledgerId ? after.entryId : -1),
  );
  let unselected = 0;
  const onRead = (): void => {
    unselected++;
    selecting.onRead?.();
  };
  for await (const job of jobsOf(queue, state, { ...selecting, stretches, onRead })) {
    if (accepts(job)) jobs++;
    else others++;
    last = job;
    if (unselected > 1) gaps++;
    if (gaps > 0) behindGap++;
    unselected = 0;
  }
  const end = last?.messageId;
  const choice: JobChoice = {
    stretches: end === undefined ? [] : stretches.map((stretch) => ({ ...stretch, last: end })),
    isWanted: (stored) =>
      !(stored.ledgerId === end?.ledgerId && stored.entryId === end.entryId && stored.batchIndex > end.batchIndex) &&
      selectedIn(stored, state, selecting).some(accepts),
  };
  return { jobs, others, choice, doubt: behindGap > KEPT.entriesMax && gaps > KEPT.gapsMax ? SCATTERED : "" };
}

/** Runs a change, and resolves with the number of its jobs. */
async function counting(
  { signal, onDone }: Following,
  change: (following: { signal: AbortSignal | undefined; onDone(jobs: number): void }) => Promise<unknown>,
): Promise<number> {
  let done = 0;
  await change({
    signal,
    onDone(jobs) {
      done += jobs;
      onDone?.(jobs);
    },
  });
  return done;
}
