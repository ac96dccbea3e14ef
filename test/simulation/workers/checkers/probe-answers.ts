// Derives from the recorded answers of the probe which failures count. This needs no allowance.
import type { Attempt, Call, Job, Probe, WorkerRecord } from "../worker-history.ts";
import type { WorkerPlan } from "../worker-plan.ts";
import { hasSucceeded, isFinal, isNamedTooLate, pairs } from "./evidence.ts";

/** Returns when the client has learned that a call has failed. */
export function failedMs({ endMs, expiresMs }: Call): number {
  return Math.min(endMs, expiresMs);
}

/** Returns whether the latest probe before a time has failed. */
export function isPaused({ probes }: WorkerRecord, atMs: number): boolean {
  const latest = probes.findLast(({ endMs, answer }) => (answer === "up" ? endMs <= atMs : endMs < atMs));
  return latest !== undefined && latest.answer !== "up";
}

/** Returns when a probe has last ended a pause up to a time, or 0. */
export function resumedMs({ probes }: WorkerRecord, untilMs: number): number {
  const resuming = pairs(probes).filter(([one, next]) => one.answer !== "up" && next.answer === "up");
  return resuming.findLast(([, { endMs }]) => endMs <= untilMs)?.[1].endMs ?? 0;
}

/** Returns the first probe after the failure of a call. */
function probeAfter(call: Call): Probe | undefined {
  const { worker, endMs, expiresMs } = call;
  const { probes, calls } = worker;
  if (endMs < expiresMs) return probes[call.probesBeforeEnd];
  // A timer can be half a millisecond early.
  const [first, second] = probes.filter(({ startMs }) => startMs >= expiresMs - 0.5);
  // Calls with the same time limit fail in their order. The first one starts a probe that is too early for the others.
  const isFirst = calls.find((other) => other.expiresMs === expiresMs && other.endMs >= expiresMs) === call;
  return isFirst || (first?.startMs ?? 0) > expiresMs ? first : second;
}

/** Returns whether the first probe after the failure of a call has succeeded, and no other one has failed meanwhile. */
function isConfirmed(call: Call): boolean {
  const probe = probeAfter(call);
  return probe?.answer === "up" && !isPaused(call.worker, probe.startMs);
}

function needsProbe(attempt: Attempt): boolean {
  const { worker, call, outcome } = attempt;
  return worker.hasProbe && (outcome === "throw" ? !isFinal(attempt) : outcome !== "negative" && call.hasThrown);
}

/** Returns whether the probe has had to decide about a failure, and has not confirmed it. */
export function isOutageByProbe(attempt: Attempt): boolean {
  return needsProbe(attempt) && !isConfirmed(attempt.call);
}

/** Returns the refused calls that use an attempt, because the database was back before their probes. */
export function countedRefusals({ trouble }: WorkerPlan, { calls }: Job, untilMs: number): Call[] {
  if (trouble === "unavailable") return [];
  return calls.filter(
    (call) => call.fate === "refused" && call.jobs.length === 1 && call.startMs <= untilMs && isConfirmed(call),
  );
}

/** Returns the number of attempts that a job may have used up to a time. */
export function attemptsUsed(plan: WorkerPlan, job: Job, untilMs: number): number {
  const own = job.attempts.filter(
    (one) => one.startMs <= untilMs && !hasSucceeded(plan, one) && !isOutageByProbe(one) && !isNamedTooLate(one),
  );
  return own.length + countedRefusals(plan, job, untilMs).length;
}
