import { LETTER } from "@pulsewire/protocol/letters";
import { LONG_DELAY_MS, QUEUE_SUBSCRIPTION, REMOVING_CONSUMER, SCHEDULE_PROPERTY } from "@pulsewire/protocol/queues";
import type { Consumer } from "../../consuming/options/consumer.ts";
import { PulsarError, TimeoutError } from "../../errors/errors.ts";
import type { ParsedJobId } from "../../messages/job-id.ts";
import type { MessageId } from "../../messages/message-id.ts";
import { type CursorPlace, cursorOf, entryStates } from "../inspection/positions.ts";
import { acknowledgeEntries } from "../letters/acknowledging.ts";
import type { FailedJobs } from "./failed-jobs.ts";
import { findJob } from "./finding.ts";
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

/** Removes a job, and resolves with whether it was found. Searches in the order in which a job passes the states. */
export async function removeJob(queue: QueueAccess, failed: FailedJobs, id: ParsedJobId): Promise<boolean> {
  for (const state of ["waiting", "delayed"] as const) {
    // A job that has not left its first topic has no letters, and a search for them would read two topics.
    if ((await removeIn(queue, id, state)).length > 0) return true;
  }
  let isFound = false;
  for (let tries = 0; tries < TRIES_MAX; tries++) {
    const removed = await removeIn(queue, id, "retrying");
    const postponed = removed.filter(({ properties }) => LETTER.postponed in properties);
    await releaseSchedules(
      queue,
      postponed.flatMap(({ properties }) => properties[SCHEDULE_PROPERTY] ?? []),
    );
    isFound ||= removed.length > 0;
    // A job that has become due meanwhile can already have its next letter.
    if (removed.every(({ dueAt }) => dueAt > queue.clock.now())) break;
  }
  const dead = await findJob(queue, id, "failed");
  for (const job of dead) requireAlone(job, "failed");
  return (dead.length > 0 && (await failed.dismiss(dead)) > 0) || isFound;
}

/** Resolves with the messages that it has removed. */
async function removeIn(queue: QueueAccess, id: ParsedJobId, state: JobState): Promise<StoredJob[]> {
  const found = await findJob(queue, id, state);
  for (const job of found) requireAlone(job, state);
  await removeEntries(
    queue,
    state,
    found.map(({ messageId }) => messageId),
  );
  return found;
}

/** Removes all jobs of a state. */
export async function clearJobs(queue: QueueAccess, failed: FailedJobs, state: JobState): Promise<void> {
  if (state === "failed") await failed.dismiss();
  else if (state === "waiting") await clearWaiting(queue);
  else if (await queue.subscriptionIn(state))
    await queue.admin.subscriptions.skipAll(queue.topics[state], QUEUE_SUBSCRIPTION);
  if (state === "retrying") await releaseSchedules(queue);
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

/** Some senders store reminders among the waiting jobs, and `skipAll` would delete those too. */
async function clearWaiting(queue: QueueAccess): Promise<void> {
  const stretches = await queue.stretchesOf("waiting");
  if (stretches.length === 0) return;
  const nowMs = queue.clock.now();
  const ids: MessageId[] = [];
  for await (const { dueAt, publishTime, batchIndex, messageId } of queue.jobsIn(stretches)) {
    const isReminder = dueAt > nowMs && dueAt - publishTime >= LONG_DELAY_MS;
    if (!isReminder && batchIndex <= 0) ids.push(messageId);
    if (ids.length === GROUP_MAX) await removeEntries(queue, "waiting", ids.splice(0));
  }
  await removeEntries(queue, "waiting", ids);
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
