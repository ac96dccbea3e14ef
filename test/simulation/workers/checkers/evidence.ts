import type { Attempt, Incident, Job, WorkerHistory } from "../worker-history.ts";
import { isShared, settlesItself, usesTransaction, type WorkerPlan } from "../worker-plan.ts";

/** A broken promise. */
export interface Violation {
  readonly text: string;
  /** The jobs whose timeline explains it. */
  readonly jobs?: readonly Job[];
  /** The time at which the timeline ends. */
  readonly atMs?: number;
}

export type Checker = (history: WorkerHistory) => Iterable<Violation>;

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

export function hasFailed({ outcome }: Attempt): boolean {
  return outcome !== "success" && outcome !== "running" && outcome !== "unconfirmed";
}

export function hasTimedOut({ ackTimeoutMs }: WorkerPlan, { startMs, endMs, outcome }: Attempt): boolean {
  return outcome === "silence" || (ackTimeoutMs !== undefined && endMs - startMs >= ackTimeoutMs);
}

export function hasSucceeded(plan: WorkerPlan, attempt: Attempt): boolean {
  return attempt.outcome === "success" && !hasTimedOut(plan, attempt);
}

export function isTransactional({ outcome, job }: Attempt): boolean {
  return usesTransaction(outcome) || (job.commits && (outcome === "success" || outcome === "unconfirmed"));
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

/** Returns whether a neighbour's failure can send a batch to a second worker while the first still has it. */
export function sharesBatches({ plan, workers }: WorkerHistory): boolean {
  return plan.packing === "batches" && isShared(plan) && workers.length > 1;
}

/** Returns the values of each group, in their order. */
export function groups<T>(values: readonly T[], keyOf: (value: T) => unknown): T[][] {
  const found = new Map<unknown, T[]>();
  for (const value of values) {
    const group = found.get(keyOf(value)) ?? [];
    group.push(value);
    found.set(keyOf(value), group);
  }
  return [...found.values()];
}

/** Returns each value with its successor. */
export function pairs<T>(values: readonly T[]): [T, T][] {
  return values.slice(1).map((value, i) => [values[i] as T, value]);
}
