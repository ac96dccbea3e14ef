import type { Allows } from "../../allowance-counter.ts";
import { mayBeRemoved, removedMs } from "../job-states.ts";
import { type Attempt, type Job, NEVER, type WorkerHistory } from "../worker-history.ts";
import { attemptsMax, delayMsMax } from "../worker-plan.ts";
import {
  groups,
  happened,
  hasFailed,
  hasTimedOut,
  isFinal,
  isQuiet,
  isTransactional,
  pairs,
  type Violation,
  violationBy,
} from "./evidence.ts";
import { RESUME_MS } from "./outage-checkers.ts";
import { countedRefusals, resumedMs } from "./probe-answers.ts";
import { overtakesHeldJob, repeatsMixedBatch, waitsForJoiner } from "./version-limits.ts";

/** Time in ms in which the client notices a removal, besides the retry delay: five seconds, and one for the network. */
const NOTICE_MS = 6_000;

/** No attempt starts from a copy after its worker has learned that it lost the connection or the active role. */
export function* lostCopiesAreDropped({ attempts }: WorkerHistory): Iterable<Violation> {
  for (const attempt of attempts) {
    const { lostMs } = attempt.copy.attachment;
    if (lostMs < attempt.startMs) yield violationBy(attempt, `from a copy that it lost at ${lostMs.toFixed(0)} ms`);
  }
}

/** A Shared subscription keeps an order only while the broker knows a single consumer. */
function promisesOrder(history: WorkerHistory): boolean {
  const { plan } = history;
  const isAlone = plan.workers === 1 && plan.faults.every((fault) => fault === "topicUnloaded");
  return plan.ordered && (plan.type !== "Shared" || isAlone);
}

/** A job starts only after the previous one of its key is written, has used up its attempts, or is removed. */
export function* keysStartInOrder(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  if (!promisesOrder(history)) return;
  for (const [earlier, later] of groups(history.jobs, ({ key }) => key).flatMap(pairs)) {
    const [first] = later.attempts;
    if (first === undefined || mayOvertake(history, first, earlier, allows)) continue;
    yield { ...violationBy(first, `before job ${earlier.id} of ${earlier.key} is finished`), jobs: [earlier, later] };
  }
}

function mayOvertake(history: WorkerHistory, attempt: Attempt, earlier: Job, allows: Allows): boolean {
  const { plan, attempts } = history;
  const isBefore = (other: Attempt): boolean => attempts.indexOf(other) < attempts.indexOf(attempt);
  const before = earlier.attempts.filter(isBefore);
  if (mayBeRemoved(history, earlier) || before.some(({ writtenMs }) => writtenMs <= attempt.startMs)) return true;
  // `deadLettersAreDeserved` reports a dead letter that came too early.
  const isDead = earlier.letters.some(({ atMs }) => atMs <= attempt.startMs);
  const failures = before.length + countedRefusals(plan, earlier, attempt.startMs).length;
  if (failures >= attemptsMax(plan) || before.some(isFinal) || isDead) return true;
  const isFormer = (other: Attempt): boolean => other.worker !== attempt.worker || hasTimedOut(plan, other);
  if (before.some((other) => isTransactional(other) && isFormer(other)) && allows("openTransaction")) return true;
  return overtakesHeldJob(history, attempt, earlier) && allows("classicKeyOvertakes");
}

/** The database ends with the newest version of each key that a handler has written. */
export function* keysEndWithNewest(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  if (!promisesOrder(history)) return;
  for (const [key, last] of history.database) {
    const newer = history.attempts.findLast(
      ({ job, writtenMs }) => job.key === key && job.id > last.job.id && writtenMs < NEVER,
    );
    if (newer === undefined || mayOverwrite(history, last, newer, allows)) continue;
    if (repeatsBeforeCommits(history, last) && allows("committedIsNotRepeated")) continue;
    const text = `${key} ends with job ${last.job.id} instead of job ${newer.job.id}`;
    yield { text, jobs: [last.job, newer.job], atMs: last.writtenMs };
  }
}

/** Returns whether a job returns after a plain acknowledgement, and transactions have acknowledged all later ones of its key. */
function repeatsBeforeCommits({ attempts }: WorkerHistory, { job, copy }: Attempt): boolean {
  const writes = attempts.filter((one) => one.job.key === job.key && one.writtenMs < NEVER);
  const isRepeated = writes.some(
    (one) => one.job === job && one.copy.attachment !== copy.attachment && !isTransactional(one),
  );
  return isRepeated && writes.every((one) => one.job.id <= job.id || isTransactional(one));
}

/** A worker that repeats a job also repeats the later ones of its key, which could have been the last. */
export function* repeatsIncludeLaterJobs(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  if (!promisesOrder(history)) return;
  const writes = history.attempts.filter(({ writtenMs }) => writtenMs < NEVER);
  for (const [newer, older] of groups(writes, ({ job }) => job.key).flatMap(pairs)) {
    if (newer.job.id <= older.job.id || newer.job.attempts.at(-1) !== newer || newer.worker !== older.worker) continue;
    if (mayBeRemoved(history, newer.job) || mayOverwrite(history, older, newer, allows)) continue;
    if (isTransactional(newer) && allows("committedIsNotRepeated")) continue;
    yield { ...violationBy(older, `but does not repeat job ${newer.job.id}`), jobs: [older.job, newer.job] };
  }
}

function mayOverwrite(history: WorkerHistory, last: Attempt, newer: Attempt, allows: Allows): boolean {
  const { job, copy, worker, startMs, writtenMs } = last;
  if (copy.attachment.lostMs < startMs) return false;
  if (mayBeRemoved(history, job)) return true;
  if (repeatsMixedBatch(history, last) && allows("repeatedMixedBatch")) return true;
  if (overtakesHeldJob(history, newer, job) && allows("classicKeyOvertakes")) return true;
  if (hasTimedOut(history.plan, last) && allows("timedOutCall")) return true;
  const isInTransaction = job.attempts.some((other) => isTransactional(other) && other.worker !== newer.worker);
  if (isInTransaction && allows("openTransaction")) return true;
  const hasNewOwner = newer.worker !== worker && happened(history, "disruption", copy.arrivedMs, writtenMs);
  return (hasNewOwner || worker.drain?.drained === false) && allows("formerOwner");
}

/** A worker stops retrying its copy of a message that an operator has removed. */
export function* removedIsNotRetried(history: WorkerHistory): Iterable<Violation> {
  for (const job of history.jobs) {
    for (const attempts of groups(
      job.attempts.filter(({ retries }) => retries === 0),
      ({ copy }) => copy,
    )) {
      const first = attempts[0] as Attempt;
      const goneMs = removedMs(history, job, first.copy.arrivedMs);
      const sinceMs = Math.max(goneMs, first.endMs);
      // Judge by the previous attempt, because a retry that was due in time can wait for a free handler.
      const late = pairs(attempts).find(
        ([{ startMs }]) => startMs > sinceMs + NOTICE_MS && isQuiet(history, startMs - NOTICE_MS, startMs),
      );
      if (late !== undefined) yield violationBy(late[1], `although it was removed at ${goneMs.toFixed(0)} ms`);
    }
  }
}

/** The next job of a key starts soon after an operator has removed the failing one. */
export function* removedFreesItsKey(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  const { plan, attempts } = history;
  if (!promisesOrder(history)) return;
  for (const [failed, next] of groups(attempts, ({ job }) => job.key).flatMap(pairs)) {
    if (!hasFailed(failed) || failed.job === next.job || failed.copy.attachment !== next.copy.attachment) continue;
    const goneMs = Math.max(removedMs(history, failed.job, failed.copy.arrivedMs), failed.endMs);
    const sinceMs = Math.max(goneMs, next.job.storedMs);
    if (sinceMs > next.startMs || !isQuiet(history, sinceMs, next.startMs)) continue;
    const busyMs = attempts
      .filter(({ worker, startMs, endMs }) => worker === next.worker && endMs > sinceMs && startMs < next.startMs)
      .reduce((sum, { startMs, endMs }) => sum + endMs - startMs + 2 * plan.networkDelayMsMax, 0);
    // A failed call keeps its slot until the probe has answered.
    const probingMs = next.worker.probes
      .filter(({ endMs }) => endMs > sinceMs && endMs <= next.startMs)
      .reduce((sum, { startMs, endMs }) => sum + endMs - startMs, 0);
    // A call that meets an outage also shows that the key is free. It can start before its producer has the receipt.
    const isLater = ({ key, id }: Job): boolean => key === failed.job.key && id > failed.job.id;
    const calledMs =
      next.worker.calls.find(
        ({ startMs, jobs }) => startMs >= goneMs && jobs.some((job) => job === next.job || isLater(job)),
      )?.startMs ?? next.startMs;
    // Without a coordinator, no handler is called.
    const outage = plan.trouble === "coordinator" ? history.trouble : undefined;
    const coordinatedMs = outage !== undefined && outage.fromMs <= calledMs ? outage.untilMs + RESUME_MS : 0;
    const freeMs = Math.max(sinceMs, resumedMs(next.worker, calledMs), coordinatedMs);
    if (calledMs <= freeMs + delayMsMax(plan) + NOTICE_MS + busyMs + probingMs) continue;
    if (waitsForJoiner(history, next.job, sinceMs + NOTICE_MS) && allows("classicJoinerWaits")) continue;
    const text = `although the removed job ${failed.job.id} has not held its key since ${sinceMs.toFixed(0)} ms`;
    yield { ...violationBy(next, text), jobs: [failed.job, next.job] };
  }
}
