import { happened } from "./checkers/evidence.ts";
import { isFailure, ROUNDING_MS } from "./queue/queue-evidence.ts";
import { delayMsOf, firstStateOf } from "./queue/queue-features.ts";
import { type Job, NEVER, type WorkerHistory } from "./worker-history.ts";
import { ALWAYS } from "./worker-plan.ts";

export function mayBeRemoved({ plan, removals }: WorkerHistory, job: Job): boolean {
  return removals.some(
    ({ possiblyBeforeMs }) => job.sentMs <= possiblyBeforeMs && firstStateOf(plan, job) === "waiting",
  );
}

/** Returns whether a job was sent before the end of a `remove` or a `clear`. `noOtherJobDisappears` judges such a job. */
export function mayBeWithdrawn({ queue }: WorkerHistory, job: Job): boolean {
  return queue.withdrawals.some(({ untilMs }) => job.sentMs <= untilMs);
}

/**
 * Returns when the first call that stands for a job has succeeded, or `NEVER`. Such a call has the job's merge key, and began
 * after the job was stored, and at most the window before it was due.
 */
export function coveredMs(history: WorkerHistory, job: Job): number {
  const { plan, attempts } = history;
  const { mergeKey, sentMs, storedMs } = job;
  if (mergeKey === undefined) return NEVER;
  // The sender learns of it later: by the way of the receipt, or by any time after a fault.
  const receiptMs = happened(history, "disruption", sentMs, storedMs) ? NEVER : 2 * plan.networkDelayMsMax;
  const windowOpensMs = sentMs + delayMsOf(plan, job) - (plan.features?.mergeWindowMs ?? 0) - ROUNDING_MS;
  const fromMs = Math.max(sentMs, storedMs === NEVER ? 0 : storedMs - receiptMs, windowOpensMs);
  const calls = attempts.filter(
    (one) => one.job.mergeKey === mergeKey && one.startMs + (one.blockedMs ?? 0) >= fromMs && !isFailure(one),
  );
  return Math.min(...calls.map(({ writtenMs }) => writtenMs));
}

/** Returns whether a job is written, a dead letter, or merged into another call. */
export function isFinished(history: WorkerHistory, job: Job): boolean {
  if (job.letters.length > 0 || job.attempts.some(({ writtenMs }) => writtenMs < NEVER)) return true;
  return coveredMs(history, job) < NEVER;
}

/** Returns when the broker first confirmed the removal of a job after `afterMs`, or `NEVER`. */
export function removedMs({ removals }: WorkerHistory, job: Job, afterMs: number): number {
  const covering = removals.filter(({ surelyBeforeMs, doneMs }) => job.storedMs < surelyBeforeMs && doneMs > afterMs);
  return Math.min(...covering.map(({ doneMs }) => doneMs));
}

/** Returns the jobs that are neither finished nor removed. A schedule does not store each job that it makes. */
export function openJobs(history: WorkerHistory): Job[] {
  return history.jobs
    .filter(({ tick, storedMs }) => tick === undefined || storedMs < NEVER)
    .filter((job) => !isFinished(history, job) && !mayBeRemoved(history, job) && !mayBeWithdrawn(history, job));
}

/** Returns the jobs that always fail and have no dead-letter topic to go to. */
export function poisonJobs({ plan, jobs }: WorkerHistory): Job[] {
  return plan.maxRedeliverCount === undefined ? jobs.filter(({ failures }) => failures === ALWAYS) : [];
}

/** Returns the open jobs that no poison message may hold back. */
export function dueJobs(history: WorkerHistory): Job[] {
  const poison = poisonJobs(history).filter(
    (job) => removedMs(history, job, job.attempts.at(-1)?.copy.arrivedMs ?? 0) === NEVER,
  );
  const isHeld = (job: Job): boolean =>
    poison.some((other) => (history.plan.ordered ? other.key === job.key : other === job));
  return openJobs(history).filter((job) => !isHeld(job));
}
