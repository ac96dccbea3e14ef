// Finds the messages that a limit of a version of Pulsar has hit. `allowances.ts` describes the limits.
import type { Attempt, Job, WorkerHistory, WorkerRecord } from "../worker-history.ts";
import { isOldPulsar, isShared, lacksBatchIndexes, type WorkerPlan } from "../worker-plan.ts";
import {
  ACKNOWLEDGING_MS,
  copiesAt,
  entriesOf,
  entryIn,
  failuresUntil,
  groups,
  hasSucceeded,
  isBatch,
  jobsIn,
} from "./evidence.ts";

/** Returns the batches that a worker has begun before its drain. */
function begunBatches(history: WorkerHistory, worker: WorkerRecord): string[] {
  const { plan, attempts } = history;
  const fromMs = worker.drain?.fromMs ?? 0;
  // With a transaction, an entry has started before its handler is called. The beginning takes up to two round trips.
  const begunMs = plan.transactional ? fromMs + 4 * plan.networkDelayMsMax : 0;
  const started = attempts.filter((one) => one.worker === worker && (!one.startedInDrain || one.startMs < begunMs));
  const called = worker.calls.filter(({ startMs }) => startMs <= fromMs);
  // `runBatches` begins an entry when it collects a message. A handler that cannot decode a value records no call.
  const beginsUnseen = worker.way === "runBatches" || (plan.trouble === "registry" && plan.isUnclear === true);
  const held = beginsUnseen ? [...worker.copies.keys()] : [];
  const collected = held.filter((entry) => copiesAt(worker, entry, fromMs).length > 0);
  const entries = [...started.map(({ entry }) => entry), ...called.flatMap((call) => call.entries), ...collected];
  return [...new Set(entries)].filter((entry) => isBatch(history, entry));
}

/** Returns a test for whether a draining worker needs an attempt to finish a batch. With an order, it needs earlier entries too. */
export function finishesBatchOf(history: WorkerHistory, worker: WorkerRecord): (attempt: Attempt) => boolean {
  const batches = isOldPulsar(history.plan) ? begunBatches(history, worker) : [];
  const jobs = history.plan.ordered ? [...new Set(batches)].flatMap((batch) => jobsIn(history, batch)) : [];
  return ({ entry, job }) => batches.includes(entry) || jobs.some(({ id }) => id > job.id);
}

/** Returns whether a drain has ended before all jobs of a begun batch have succeeded. */
export function leavesBatchUnfinished(history: WorkerHistory, worker: WorkerRecord, untilMs: number): boolean {
  if (!isOldPulsar(history.plan) || history.plan.packing !== "batches") return false;
  return begunBatches(history, worker).some((batch) => !isFinishedBy(history, worker, batch, untilMs));
}

function isFinishedBy(history: WorkerHistory, worker: WorkerRecord, entry: string, atMs: number): boolean {
  const finishes = (one: Attempt): boolean =>
    one.worker === worker &&
    one.entry === entry &&
    one.endMs < atMs - ACKNOWLEDGING_MS &&
    hasSucceeded(history.plan, one);
  return jobsIn(history, entry).every(({ attempts }) => attempts.some(finishes));
}

/** Returns whether a redelivery repeats the acknowledged messages of a batch. */
function repeatsBatches(plan: WorkerPlan): boolean {
  return lacksBatchIndexes(plan) && (!isShared(plan) || plan.pulsarVersion === "2.10");
}

/**
 * Returns whether a job has been handled again, up to an attempt, from a new copy of a batch that no worker had finished.
 * Retry letters also come in batches.
 */
export function isInRepeatedBatch(history: WorkerHistory, { job, startMs }: Attempt): boolean {
  if (!repeatsBatches(history.plan)) return false;
  const calls = job.calls.filter((call) => call.startMs <= startMs);
  return groups(calls, (call) => entryIn(call, job)).some(([first, ...later]) => {
    const last = later.at(-1);
    if (first === undefined || last === undefined) return false;
    const entry = entryIn(first, job);
    const copy = copiesAt(last.worker, entry, last.startMs).at(-1);
    if (copy === undefined || copy === copiesAt(first.worker, entry, first.startMs)[0]) return false;
    return isBatch(history, entry) && !history.workers.some((one) => isFinishedBy(history, one, entry, copy.arrivedMs));
  });
}

/** Returns whether a batch can stay in the backlog after several workers have each acknowledged a part. */
export function keepsSplitBatches({ plan }: WorkerHistory): boolean {
  return isShared(plan) && repeatsBatches(plan) && (plan.packing === "batches" || plan.retryEnable);
}

/** Returns whether an attempt is from a new copy of a batch with several keys. */
export function repeatsMixedBatch(history: WorkerHistory, { entry, copy, job }: Attempt): boolean {
  const isRepeated = job.attempts.some((one) => one.entry === entry && one.copy.arrivedMs < copy.arrivedMs);
  const isMixed = jobsIn(history, entry).some(({ key }) => key !== job.key);
  const { pulsarVersion, packing, defined, type } = history.plan;
  // Other producers batch by key, so a batch with several keys would be a fault.
  const mixesKeys = packing === "batches" && !defined && type !== "Key_Shared";
  return pulsarVersion !== undefined && mixesKeys && isRepeated && isMixed;
}

/** Returns the number of attempts that a job has lost up to a time, because consumers have left with it. */
export function attemptsLostByLeaving(history: WorkerHistory, job: Job, untilMs: number): number {
  const { plan, workers, incidents } = history;
  if (plan.pulsarVersion !== "2.10" || !isShared(plan)) return 0;
  // A broker forgets its counts with its last consumer. On a stalled connection, it keeps one beside its successor.
  const hasStalled = incidents.some(({ what, fromMs }) => what === "connectionsStalled" && fromMs <= untilMs);
  if (workers.length === 1 && !hasStalled) return 0;
  const held = workers.flatMap((worker) =>
    entriesOf(job).flatMap((entry) => copiesAt(worker, entry, untilMs).map((copy) => ({ worker, ...copy }))),
  );
  const left = held.filter(({ worker, attachment }) => Math.min(attachment.lostMs, worker.stoppedMs) <= untilMs);
  // A copy that is on its way to a leaving consumer never arrives. Only the broker's count shows it.
  const surplus = held.map(
    ({ redeliveryCount, arrivedMs }) => redeliveryCount - failuresUntil(plan, job, arrivedMs - 1),
  );
  const departures =
    workers.filter(({ stoppedMs }) => stoppedMs <= untilMs).length +
    incidents.filter((one) => one.effect === "disruption" && one.fromMs <= untilMs && one.untilMs >= job.sentMs).length;
  const seen = workers.length === 1 ? 0 : new Set(left.map(({ attachment }) => attachment)).size;
  return Math.max(seen, Math.min(departures, Math.max(...surplus)));
}

function hasClassicKeyShared({ pulsarVersion, type }: WorkerPlan): boolean {
  return pulsarVersion !== undefined && pulsarVersion < "4" && type === "Key_Shared";
}

/** Returns whether a worker of a classic Key_Shared subscription has got a job while another one held an earlier job. */
export function overtakesHeldJob(history: WorkerHistory, { worker, copy }: Attempt, earlier: Job): boolean {
  const { plan, workers } = history;
  const holds = (other: WorkerRecord): boolean =>
    entriesOf(earlier).some((entry) => copiesAt(other, entry, copy.arrivedMs + plan.networkDelayMsMax).length > 0);
  // On a stalled connection, the broker keeps a worker's earlier consumer, with its messages, beside the new one.
  const isKept = history.incidents.some(
    ({ what, fromMs, untilMs }) =>
      what === "connectionsStalled" && fromMs <= copy.arrivedMs && copy.arrivedMs <= untilMs,
  );
  const own = entriesOf(earlier).flatMap((entry) => copiesAt(worker, entry, copy.arrivedMs));
  const isHeldByFormer = isKept && own.length > 0 && own.every(({ attachment }) => attachment !== copy.attachment);
  // A message that the broker has sent into a stalled connection reaches no worker.
  const isHeldUnseen = isKept && !workers.some(holds);
  const isHeldByOther = workers.some((other) => other !== worker && holds(other));
  return hasClassicKeyShared(plan) && (isHeldByFormer || isHeldUnseen || isHeldByOther);
}

/** Returns whether a classic Key_Shared subscription with several workers still keeps a job from them at a time. */
export function waitsForJoiner({ plan, workers }: WorkerHistory, job: Job, atMs: number): boolean {
  const holds = (worker: WorkerRecord): boolean =>
    worker.stoppedMs > atMs &&
    copiesAt(worker, entriesOf(job).at(-1) as string, atMs).some(({ attachment }) => attachment.lostMs > atMs);
  return hasClassicKeyShared(plan) && workers.length > 1 && !workers.some(holds);
}
