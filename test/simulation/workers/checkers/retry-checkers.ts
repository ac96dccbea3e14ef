import type { Allows } from "../../allowance-counter.ts";
import { mayBeRemoved } from "../job-states.ts";
import { type Attempt, type Incident, type Job, NEVER, type WorkerHistory } from "../worker-history.ts";
import {
  attemptsMax,
  delayMsMin,
  hasHandler,
  isCalm,
  isCompat,
  usesTransaction,
  type WorkerPlan,
} from "../worker-plan.ts";
import {
  ACKNOWLEDGING_MS,
  failuresUntil,
  groups,
  happened,
  hasFailed,
  hasTimedOut,
  isFinal,
  isInSharedBatch,
  isNamedTooLate,
  isTransactional,
  mayBeRewound,
  mayRepeat,
  pairs,
  type Violation,
  violationBy,
} from "./evidence.ts";
import { attemptsUsed, countedRefusals, isOutageByProbe } from "./probe-answers.ts";
import { attemptsLostByLeaving, isInRepeatedBatch } from "./version-limits.ts";

/** A message is a dead letter only after all of its own attempts have failed. */
export function* deadLettersAreDeserved(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  const { plan, jobs } = history;
  // `outageMakesNoDeadLetter` judges the plans with a trouble.
  if (plan.trouble !== undefined) return;
  for (const job of jobs) {
    const [letter] = job.letters;
    if (letter === undefined) continue;
    const failures = attemptsUsed(plan, job, letter.atMs);
    if (failures >= attemptsMax(plan) || job.attempts.some(isFinal)) continue;
    const lost = attemptsLostByLeaving(history, job, letter.atMs);
    if (failures + lost >= attemptsMax(plan) && allows("leavingCounts")) continue;
    const text = `job ${job.id} is a dead letter after ${failures} of ${attemptsMax(plan)} failed attempts`;
    yield { text, jobs: [job], atMs: letter.atMs };
  }
}

/** A dead letter is encrypted if its original was. */
export function* deadLettersKeepEncryption({ plan, jobs }: WorkerHistory): Iterable<Violation> {
  for (const job of jobs.filter(({ letters }) => letters.some(({ encrypted }) => encrypted !== plan.encrypted))) {
    yield { text: `the dead letter of job ${job.id} is ${plan.encrypted ? "not " : ""}encrypted`, jobs: [job] };
  }
}

/** A dead letter says why, unless it is encrypted or comes from `compat`. An error is that of its own job. */
export function* deadLettersSayWhy({ plan, jobs }: WorkerHistory): Iterable<Violation> {
  const mayHaveReason = !plan.encrypted && !plan.ways.every(isCompat);
  const mayLackReason = plan.encrypted || plan.ways.some(isCompat);
  for (const job of jobs) {
    for (const { properties } of job.letters) {
      const { DEAD_LETTER_MESSAGE: text } = properties;
      const isOwn = text === `job ${job.id}` || (text !== undefined && !text.startsWith("job "));
      if (text === undefined ? mayLackReason : mayHaveReason && isOwn) continue;
      yield { text: `the dead letter of job ${job.id} has the reason ${text}`, jobs: [job] };
    }
  }
}

/** With one worker and no faults, each failure counts once, and each job ends once. */
export function* calmCountsAreExact(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  const { plan, jobs } = history;
  if (!isCalm(plan)) return;
  for (const job of jobs) {
    const { attempts, letters, failures } = job;
    // A hanging call can fail without a plan.
    if (job.calls.some(({ fate }) => fate === "hangs")) continue;
    // A call whose commit the coordinator has delayed is repeated. `outageMakesNoDeadLetter` judges its count.
    if (plan.trouble === "coordinator" && attempts.some(({ outcome }) => outcome === "unconfirmed")) continue;
    if (
      attempts.some(
        (one, i) => (i + 1 >= attemptsMax(plan) || isFinal(one)) && hasFailed(one) && lacksLetterTopic(history, one),
      ) &&
      allows("letterCannotBeStored")
    )
      continue;
    if (attempts.some(isFinal)) {
      const isOnce = letters.length === 1 && attempts.findIndex(isFinal) === attempts.length - 1;
      if (!isOnce) yield { text: `job ${job.id} does not end with its final error`, jobs: [job] };
      continue;
    }
    const limit =
      attemptsMax(plan) + attempts.filter(isOutageByProbe).length - countedRefusals(plan, job, NEVER).length;
    const dies = plan.maxRedeliverCount !== undefined && failures >= limit;
    const successes = attempts.filter(({ outcome }) => outcome === "success").length;
    const expected = Math.min(failures + 1, limit);
    // A retry letter counts only the attempts that went through the retry topic.
    const isMixed = attempts.some(
      ({ retries, outcome }, i) =>
        (retries < i && retries > (attempts[i - 1]?.retries ?? 0)) || (retries > 0 && outcome === "negative"),
    );
    const isRewound = attempts.some((attempt) => mayBeRewound(plan, attempt)) && allows("rewind");
    const isExact = Number.isFinite(expected) && !(isMixed && allows("separateRetryCounts")) && !isRewound;
    // An attempt that does not count can give a job the additional one that it needs to succeed.
    const mayEndEitherWay = dies && !isExact && Number.isFinite(failures);
    // With slow handlers, a redelivery can cross the acknowledgement. `successIsFinal` judges that case.
    const mayCross =
      isRewound &&
      plan.profile !== "solo" &&
      attempts.some((one) => one.outcome === "success" && mayBeRewound(plan, one));
    if (letters.length + (mayCross ? 1 : successes) !== 1 || (letters.length > 0 !== dies && !mayEndEitherWay)) {
      yield { text: `job ${job.id} has ${successes} successes and ${letters.length} dead letters`, jobs: [job] };
    } else if (isExact && attempts.length !== expected) {
      yield { text: `job ${job.id} has ${attempts.length} attempts instead of ${expected}`, jobs: [job] };
    }
  }
}

/** Returns whether the job can exist twice, as an original and in the retry topic, each with its own count and delay. */
function mayBeForked(history: WorkerHistory, attempt: Attempt, allows: Allows): boolean {
  return attempt.job.attempts.some(({ retries }) => retries > 0) && mayBeDuplicated(history, attempt, allows);
}

/** Returns whether a broker can have delivered the job again before an attempt, without a request for this job. */
function mayBeDuplicated(history: WorkerHistory, attempt: Attempt, allows: Allows): boolean {
  return (
    (mayRepeat(history, attempt) && allows("lostAcknowledgement")) ||
    (isInSharedBatch(history, attempt) && allows("sharedBatch")) ||
    (isInRepeatedBatch(history, attempt) && allows("repeatedBatch"))
  );
}

/** A consumer forgets a removed message, which a reset of the cursor can bring back. */
function mayBeRestored(history: WorkerHistory, job: Job): boolean {
  return history.plan.faults.includes("cursorReset") && mayBeRemoved(history, job);
}

/** Returns whether the coordinator was unreachable from a failure until the call's time limit, which is an outage. */
function missesCoordinator({ plan, incidents }: WorkerHistory, { endMs, call }: Attempt): boolean {
  const covers = ({ effect, fromMs, untilMs }: Incident): boolean =>
    effect === "disruption" && fromMs <= endMs && untilMs >= call.expiresMs;
  return plan.transactional === true && endMs < call.expiresMs && incidents.some(covers);
}

/** The application can get a message again whose dead letter cannot be stored. */
function lacksLetterTopic({ plan, trouble }: WorkerHistory, { startMs }: Attempt): boolean {
  return plan.trouble === "dead-letter topic" && startMs < (trouble?.untilMs ?? 0);
}

/** A consumer gives up a message after its last permitted attempt, unless the acknowledgement is lost. */
export function* attemptsAreBounded(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  for (const attempts of history.jobs.flatMap((job) => groups(job.attempts, ({ worker }) => worker))) {
    const surplus = surplusOf(history, attempts, allows);
    if (surplus !== undefined)
      yield violationBy(surplus, `after it has failed there ${attemptsMax(history.plan)} times`);
  }
}

function surplusOf(history: WorkerHistory, attempts: readonly Attempt[], allows: Allows): Attempt | undefined {
  const { plan } = history;
  let failures = 0;
  for (const [previous, next] of pairs(attempts)) {
    // A message that has been acknowledged, or is a dead letter, starts a new count if it returns.
    const isDead = next.job.letters.some(({ atMs }) => atMs >= previous.startMs && atMs <= next.startMs + 1);
    // A reconnection ends the ack timeout of a message that a loop has left unsettled.
    const isCutOff = previous.outcome === "silence" && previous.copy.attachment !== next.copy.attachment;
    const isRewound = mayBeRewound(plan, previous) && allows("rewind");
    const isExcused = isOutageByProbe(previous) || missesCoordinator(history, previous);
    if (hasFailed(previous) && !isCutOff && !isRewound && !isExcused && !isNamedTooLate(previous)) failures++;
    // A retry letter counts only the attempts that went through the retry topic.
    if (next.retries > previous.retries && allows("separateRetryCounts")) failures = Math.min(failures, next.retries);
    // As in Java, the redeliveries of one retry letter can have a count of their own.
    const hasOwnCount = next.entry === previous.entry && next.retries > 0 && allows("separateRetryCounts");
    const isExhausted = failures - (hasOwnCount ? next.retries : 0) >= attemptsMax(plan);
    const isDisrupted = happened(history, "disruption", previous.copy.arrivedMs, next.startMs);
    const mayReturn = (): boolean =>
      (isDisrupted && allows("lostAcknowledgement")) || mayBeForked(history, next, allows);
    const mayBeOver = isDead || isExhausted || mayBeRestored(history, next.job);
    if (!hasFailed(previous) || (mayBeOver && mayReturn())) failures = 0;
    else if (isExhausted && !(lacksLetterTopic(history, previous) && allows("letterCannotBeStored"))) return next;
  }
  return undefined;
}

/** The configured delay passes between a failure and the next attempt. */
export function* retriesWait(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  for (const { attempts } of history.jobs) {
    const within = groups(attempts, ({ worker }) => worker).flatMap(pairs);
    const across = pairs(attempts).filter(([a, b]) => a.worker !== b.worker && !mayHaveMoved(history, a, b, allows));
    for (const [failed, next] of [...within, ...across]) {
      const earlyMs = dueMs(history.plan, failed) - (next.startMs + (next.blockedMs ?? 0));
      // A retry letter has its time in whole milliseconds, and a timer can be half of one early.
      if (!hasFailed(failed) || earlyMs <= 1.5 || mayComeEarly(history, failed, next, allows)) continue;
      yield violationBy(next, `which is ${earlyMs.toFixed(0)} ms before its retry is due`);
    }
  }
}

function dueMs(plan: WorkerPlan, failed: Attempt): number {
  const { startMs, endMs, worker, outcome, job } = failed;
  const delayMs = delayMsMin(plan);
  const expires = hasTimedOut(plan, failed) || (worker.way === "listener" && outcome !== "negative");
  const timeoutMs = (expires ? plan.ackTimeoutMs : undefined) ?? Number.POSITIVE_INFINITY;
  // The timeout of its transaction fails a call that still runs.
  const overMs = plan.transactional ? Math.min(endMs, failed.call.expiresMs) : endMs;
  // A transaction ends at an unknown time of the attempt. The default delay does not apply to it.
  const retryMs = isTransactional(failed) ? startMs + job.workMs + (plan.delayMs ?? 0) : overMs + delayMs;
  return Math.min(retryMs, startMs + timeoutMs);
}

/** Returns whether the first worker can have lost the message before its delay ended. */
function mayHaveMoved(history: WorkerHistory, failed: Attempt, next: Attempt, allows: Allows): boolean {
  const { type, kinds, ways } = history.plan;
  if (isTransactional(failed) && allows("abortRedelivers")) return true;
  // An abort also moves the rest of a batch, and so does a loop that still has one of its messages.
  const isMovedByNeighbour = kinds.some(usesTransaction) || kinds.includes("silence") || !ways.every(hasHandler);
  if (type === "Shared" && isMovedByNeighbour && isInSharedBatch(history, next) && allows("sharedBatch")) return true;
  const isLost = happened(history, "disruption", failed.copy.arrivedMs, next.startMs);
  const isDrained = (failed.worker.drain?.fromMs ?? Number.POSITIVE_INFINITY) <= next.startMs;
  // On the other types, a second worker gets a message only as its new owner.
  return (isLost || isDrained || (type !== "Shared" && next.entry === failed.entry)) && allows("newOwner");
}

/** Returns whether a worker has started over with `seek`. That takes effect with the broker's answer. */
function hasSoughtBetween({ worker, copy }: Attempt, next: Attempt): boolean {
  const isBetween = (ms: number): boolean => ms >= copy.arrivedMs - ACKNOWLEDGING_MS && ms <= next.copy.arrivedMs;
  return worker === next.worker && worker.seeksMs.some(isBetween);
}

function mayComeEarly(history: WorkerHistory, failed: Attempt, next: Attempt, allows: Allows): boolean {
  const { plan } = history;
  const { job } = failed;
  if (isOutageByProbe(failed) || missesCoordinator(history, failed)) return true;
  if (hasSoughtBetween(failed, next)) return true;
  const isUnsettled = failed.outcome === "silence" || next.startMs < failed.endMs;
  if (mayBeRewound(plan, failed) && isUnsettled && allows("rewind")) return true;
  if (!mayBeDuplicated(history, next, allows)) return false;
  if (mayBeRestored(history, job)) return true;
  const isOnlyLetter =
    next.retries === failed.retries + 1 &&
    job.attempts.filter(({ retries }) => retries === failed.retries).length === 1;
  if (mayBeForked(history, next, allows) && !isOnlyLetter) return true;
  const wasWritten = job.attempts.some(({ writtenMs }) => writtenMs >= failed.startMs && writtenMs < next.startMs);
  const wasExhausted = job.attempts.some(isFinal) || failuresUntil(plan, job, failed.startMs) >= attemptsMax(plan);
  return wasWritten || wasExhausted || isUnsettled;
}
