import type { Allows } from "../../allowance-counter.ts";
import type { Attempt, Call, Copy, Incident, Job, WorkerHistory, WorkerRecord } from "../worker-history.ts";
import { isShared, settlesItself, usesTransaction, type WorkerPlan } from "../worker-plan.ts";

/** A broken promise. */
export interface Violation {
  readonly text: string;
  /** The jobs whose timeline explains it. */
  readonly jobs?: readonly Job[];
  /** The time at which the timeline ends. */
  readonly atMs?: number;
}

export type Checker = (history: WorkerHistory, allows: Allows) => Iterable<Violation>;

/** Time in ms by which a worker and a broker can disagree about the time of an incident. */
const MARGIN_MS = 150;
/** Time in ms in which an acknowledgement reaches the broker, and its earlier deliveries reach the workers. */
export const ACKNOWLEDGING_MS = 250;

export function violationBy({ worker, job, startMs }: Attempt, text: string): Violation {
  return {
    text: `${worker.name} starts job ${job.id} at ${startMs.toFixed(0)} ms ${text}`,
    jobs: [job],
    atMs: startMs,
  };
}

/** Returns whether an incident with this effect overlaps a period. */
export function happened(
  { incidents }: WorkerHistory,
  effect: Incident["effect"],
  fromMs: number,
  untilMs: number,
): boolean {
  return incidents.some(
    (one) => one.effect === effect && one.fromMs <= untilMs + MARGIN_MS && one.untilMs >= fromMs - MARGIN_MS,
  );
}

export function isQuiet(history: WorkerHistory, fromMs: number, untilMs: number): boolean {
  return !happened(history, "disruption", fromMs, untilMs) && !happened(history, "handover", fromMs, untilMs);
}

/** Returns when the job first reached one of the workers that have started it. */
export function firstArrivalMs({ attempts }: Job): number {
  return Math.min(...attempts.map(({ worker, entry, copy }) => (worker.copies.get(entry)?.[0] ?? copy).arrivedMs));
}

/** Returns whether an acknowledgement of the job can have been lost or undone before an attempt. */
export function mayRepeat(history: WorkerHistory, { job, startMs }: Attempt): boolean {
  return happened(history, "disruption", firstArrivalMs(job), startMs);
}

const NO_FAILURES = new Set<Attempt["outcome"]>(["success", "running", "unconfirmed", "interrupted", "put off"]);

export function hasFailed({ outcome }: Attempt): boolean {
  return !NO_FAILURES.has(outcome);
}

export function hasTimedOut({ ackTimeoutMs }: WorkerPlan, { startMs, endMs, outcome }: Attempt): boolean {
  return outcome === "silence" || (ackTimeoutMs !== undefined && endMs - startMs >= ackTimeoutMs);
}

export function hasSucceeded(plan: WorkerPlan, attempt: Attempt): boolean {
  return attempt.outcome === "success" && !hasTimedOut(plan, attempt);
}

export function isTransactional({ outcome, job }: Attempt): boolean {
  return (
    usesTransaction(outcome) ||
    outcome === "interrupted" ||
    (job.commits && (outcome === "success" || outcome === "unconfirmed"))
  );
}

/** Returns whether an attempt has thrown a `FinalError`. */
export function isFinal({ job, outcome }: Attempt): boolean {
  return job.isFinal && outcome === "throw";
}

/** Returns the number of attempts up to a time that may count toward the dead-letter limit. */
export function failuresUntil(plan: WorkerPlan, job: Job, untilMs: number): number {
  return job.attempts.filter((attempt) => attempt.startMs <= untilMs && !hasSucceeded(plan, attempt)).length;
}

/**
 * Returns whether the application holds the message unacknowledged while another one can fail. An Exclusive or Failover
 * broker then redelivers both.
 */
export function mayBeRewound(plan: WorkerPlan, { worker: { way }, outcome, startMs, endMs }: Attempt): boolean {
  if (isShared(plan) || settlesItself(way)) return false;
  return outcome === "silence" || (!way.endsWith("listener") && endMs > startMs);
}

/** Returns the entries in which a job is known to be stored: its original, and its retry letters. */
export function entriesOf(job: Job): string[] {
  return [...new Set([job.entry, ...job.calls.map((call) => entryIn(call, job))])];
}

export function entryIn({ jobs, entries }: Call, job: Job): string {
  return entries[jobs.indexOf(job)] as string;
}

/** Returns the jobs that are known to be stored in an entry. */
export function jobsIn(history: WorkerHistory, entry: string): Job[] {
  let byEntry = jobsByEntry.get(history);
  if (byEntry === undefined) {
    byEntry = new Map();
    for (const job of history.jobs) {
      for (const own of new Set([job.entry, ...job.calls.map((call) => entryIn(call, job))]))
        byEntry.set(own, [...(byEntry.get(own) ?? []), job]);
    }
    jobsByEntry.set(history, byEntry);
  }
  return byEntry.get(entry) ?? [];
}

/** Checkers run once a history is complete, so its index stays valid. */
const jobsByEntry = new WeakMap<WorkerHistory, Map<string, Job[]>>();

export function isBatch(history: WorkerHistory, entry: string): boolean {
  return jobsIn(history, entry).length > 1;
}

/** Returns the copies of an entry that have reached a worker up to a time. */
export function copiesAt({ copies }: WorkerRecord, entry: string, untilMs: number): Copy[] {
  return copies.get(entry)?.filter(({ arrivedMs }) => arrivedMs <= untilMs) ?? [];
}

/** Returns whether a batch with the job has reached two workers of a shared subscription before an attempt. */
export function isInSharedBatch(history: WorkerHistory, { job, startMs }: Attempt): boolean {
  const { plan, workers } = history;
  if (plan.packing !== "batches" || !isShared(plan)) return false;
  return entriesOf(job).some(
    (entry) => workers.filter((one) => copiesAt(one, entry, startMs).length > 0).length > 1 && isBatch(history, entry),
  );
}

/** Returns the values of each group, in their order. */
export function groups<T>(values: readonly T[], keyOf: (value: T) => unknown): T[][] {
  return [...Map.groupBy(values, (value) => keyOf(value)).values()];
}

/** Returns each value with its successor. */
export function pairs<T>(values: readonly T[]): [T, T][] {
  return values.slice(1).map((value, i) => [values[i] as T, value]);
}

/**
 * Returns whether a call with several jobs has named a failure that must not count. `fail` has no effect after the time
 * limit, and a negative acknowledgement has none once the job is in its next call.
 */
export function isNamedTooLate({ call, job, worker, outcome }: Attempt): boolean {
  if (call.jobs.length === 1 || call.endMs < call.expiresMs) return false;
  if (outcome !== "negative") return outcome === "throw";
  return job.calls.some((next) => next.worker === worker && next.startMs > call.startMs && next.startMs < call.endMs);
}
