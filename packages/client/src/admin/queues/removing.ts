import { LETTER } from "@pulsewire/protocol/letters";
import { LONG_DELAY_MS, QUEUE_SUBSCRIPTION, REMOVING_CONSUMER, SCHEDULE_PROPERTY } from "@pulsewire/protocol/queues";
import type { Consumer } from "../../consuming/options/consumer.ts";
import { PulsarError, TimeoutError } from "../../errors/errors.ts";
import type { ParsedJobId } from "../../messages/job-id.ts";
import type { MessageId } from "../../messages/message-id.ts";
import { type CursorPlace, comparePositions, cursorOf, entryStates } from "../inspection/positions.ts";
import { acknowledgeEntries } from "../letters/acknowledging.ts";
import type { Letter } from "../letters/letter.ts";
import { choiceOf, type FailedJobs } from "./failed-jobs.ts";
import { findJob } from "./finding.ts";
import type { JobChoice } from "./job-choice.ts";
import type { JobState } from "./job-states.ts";
import type { QueueAccess } from "./queue-access.ts";
import { releaseSchedules } from "./records.ts";
import type { StoredJob } from "./stored-job.ts";

/** Number of jobs that are acknowledged together. */
const GROUP_MAX = 1000;
/** Number of times that a removal is sent to a broker that keeps losing it. */
const TRIES_MAX = 5;
/** Time in ms between two looks at a cursor that is not ready, and the number of looks. */
const LOOK_MS = 50;
const LOOKS_MAX = 200;

/** What a group keeps of a job. The payloads of a whole group could fill the memory. */
type Removal = Pick<Letter, "messageId" | "properties">;

/** Removes a job, and resolves with whether it was found. Searches in the order in which a job passes the states. */
export async function removeJob(queue: QueueAccess, failed: FailedJobs, id: ParsedJobId): Promise<boolean> {
  for (const state of ["waiting", "delayed"] as const) {
    // A job that has not left its first topic has no letters, and a search for them would read two topics.
    if ((await removeIn(queue, id, state)).length > 0) return true;
  }
  let isFound = false;
  for (let tries = 0; tries < TRIES_MAX; tries++) {
    const removed = await removeIn(queue, id, "retrying");
    isFound ||= removed.length > 0;
    // A job that has become due meanwhile can already have its next letter.
    if (removed.every(({ dueAt }) => dueAt > queue.clock.now())) break;
  }
  const dead = await findJob(queue, id, "failed");
  for (const job of dead) requireAlone(job, "failed");
  return (dead.length > 0 && (await failed.dismiss(choiceOf(dead))) > 0) || isFound;
}

/** Resolves with the messages that it has removed. */
async function removeIn(queue: QueueAccess, id: ParsedJobId, state: JobState): Promise<StoredJob[]> {
  const found = await findJob(queue, id, state);
  for (const job of found) requireAlone(job, state);
  await removeGroup(queue, state, found);
  return found;
}

/** Removes the chosen jobs of a state. Rejects with the code `Unsupported` at a batch of which only a part is wanted. */
export async function removeJobs(
  queue: QueueAccess,
  failed: FailedJobs,
  state: JobState,
  choice: JobChoice,
): Promise<void> {
  if (state === "failed") return void (await failed.dismiss(choice));
  const { stretches = await queue.stretchesOf(state), isWanted = () => true, signal, onDone } = choice;
  const group: Removal[] = [];
  let jobs = 0;
  const flush = async (): Promise<void> => {
    await removeGroup(queue, state, group.splice(0));
    onDone?.(jobs);
    jobs = 0;
  };
  let wantedInEntry = 0;
  for await (const job of stretches.length === 0 ? [] : queue.jobsIn(stretches)) {
    if (signal?.aborted) break;
    const { batchIndex, jobsInEntry } = job;
    if (batchIndex <= 0) wantedInEntry = 0;
    if (isWanted(job)) wantedInEntry += batchIndex < 0 ? jobsInEntry : 1;
    if (wantedInEntry === 0 || (batchIndex >= 0 && batchIndex < jobsInEntry - 1)) continue;
    if (wantedInEntry < jobsInEntry) {
      await flush();
      requireAlone(job, state);
    }
    group.push({ messageId: job.messageId, properties: job.properties });
    jobs += jobsInEntry;
    if (group.length === GROUP_MAX) await flush();
  }
  await flush();
}

/** Removes all jobs of a state, or all that it had in some stretches. */
export async function clearJobs(
  queue: QueueAccess,
  failed: FailedJobs,
  state: JobState,
  choice: Omit<JobChoice, "isWanted"> = {},
): Promise<void> {
  if (state === "failed") return removeJobs(queue, failed, state, choice);
  if (state === "waiting") {
    // Some senders store reminders among the waiting jobs, and `skipAll` would delete those too.
    const nowMs = queue.clock.now();
    const isWanted = ({ dueAt, publishTime }: StoredJob): boolean =>
      dueAt <= nowMs || dueAt - publishTime < LONG_DELAY_MS;
    return removeJobs(queue, failed, state, { ...choice, isWanted });
  }
  if (choice.stretches !== undefined) {
    const [counted] = choice.stretches;
    const [now] = await queue.stretchesOf(state);
    if (counted === undefined || now === undefined) return;
    if (comparePositions(now.last, counted.last) > 0) return removeJobs(queue, failed, state, choice);
    await skipAll(queue, state);
    choice.onDone?.(now.entries);
  } else if (await queue.subscriptionIn(state)) await skipAll(queue, state);
}

/** Reads nothing, and also empties the broker's list of delayed messages, which acknowledgements leave as it is. */
async function skipAll(queue: QueueAccess, state: JobState): Promise<void> {
  await queue.admin.subscriptions.skipAll(queue.topics[state], QUEUE_SUBSCRIPTION);
  if (state === "retrying") await releaseSchedules(queue);
}

/** Removes the entries of some jobs, and lets the schedules go on that wait for them. */
async function removeGroup(queue: QueueAccess, state: JobState, jobs: readonly Removal[]): Promise<void> {
  await removeEntries(
    queue,
    state,
    jobs.map(({ messageId }) => messageId),
  );
  const postponed = state === "retrying" ? jobs.filter(({ properties }) => LETTER.postponed in properties) : [];
  await releaseSchedules(
    queue,
    postponed.flatMap(({ properties }) => properties[SCHEDULE_PROPERTY] ?? []),
  );
}

/** Only dead letters have a record of single messages in a batch, and only if the reader can tell them apart. */
function requireAlone({ jobsInEntry, batchIndex, id, topic }: StoredJob, state: JobState): void {
  if (jobsInEntry === 1 || (state === "failed" && batchIndex >= 0)) return;
  throw new PulsarError(
    "Unsupported",
    `message ${id} of ${topic} is in a batch of ${jobsInEntry} jobs, which the broker can only remove together; ` +
      "disable batching in the producer of these jobs",
  );
}

/**
 * Acknowledges entries until the workers' cursor keeps that. Pulsar confirms the first acknowledgement after it has loaded
 * a topic, and only then creates the cursor's ledger. If it unloads the topic before that ledger exists, it stores the
 * earlier position, and the jobs return.
 */
async function removeEntries(queue: QueueAccess, state: JobState, ids: readonly MessageId[]): Promise<void> {
  const name = queue.topics[state];
  let open = ids;
  for (let tries = 0; open.length > 0; tries++) {
    if (tries === TRIES_MAX) throw notKept(name);
    await using consumer = await openRemover(queue, state);
    await acknowledgeEntries(consumer, open, queue.clock);
    const stateOf = entryStates(await settledCursor(queue, name));
    open = open.filter((id) => stateOf(id) !== "acknowledged");
  }
}

/** Resolves with the workers' cursor once it is neither creating a ledger nor closing. */
async function settledCursor({ admin, clock }: QueueAccess, name: string): Promise<CursorPlace> {
  for (let looks = 0; looks < LOOKS_MAX; looks++) {
    const cursor = cursorOf((await admin.topics.internalStats(name)).cursors, QUEUE_SUBSCRIPTION);
    if (cursor?.state === "Open" || cursor?.state === "NoLedger") return cursor;
    await new Promise<void>((resolve) => clock.setTimer(LOOK_MS, resolve));
  }
  throw notKept(name);
}

function notKept(name: string): TimeoutError {
  return new TimeoutError(`the broker of ${name} has not stored the removal; repeat the call when the cluster is back`);
}

/** Pulsar cannot skip a chosen message, but any consumer can acknowledge it. This one has no permits, so it receives nothing. */
async function openRemover(queue: QueueAccess, state: JobState): Promise<Consumer> {
  return (await queue.client()).subscribe({
    topic: queue.topics[state],
    subscription: QUEUE_SUBSCRIPTION,
    type: "Shared",
    consumerName: REMOVING_CONSUMER,
    receiverQueueSize: 0,
    ackReceiptEnabled: true,
    acknowledgmentGroupTimeMs: 1,
  });
}
