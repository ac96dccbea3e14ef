import type { Allows } from "../../allowance-counter.ts";
import { ACKNOWLEDGING_MS, isFinal, mayRepeat, type Violation, violationBy } from "../checkers/evidence.ts";
import { isInRepeatedBatch } from "../checkers/version-limits.ts";
import { type Attempt, type Job, NEVER, type WorkerHistory } from "../worker-history.ts";
import { attemptsMax } from "../worker-plan.ts";
import { attemptsOf, freedMs, isDisturbed, isFailure, numberOf, ROUNDING_MS } from "./queue-evidence.ts";
import { delayMsOf } from "./queue-features.ts";
import { retryDelayMs } from "./queue-plan.ts";

/** Returns the failures of a job's attempt with this number up to a time. */
function failuresOf({ attempts }: Job, number: number, untilMs: number): Attempt[] {
  return attempts.filter((one) => numberOf(one) === number && isFailure(one) && freedMs(one) <= untilMs);
}

/** Each failure uses one attempt, whichever worker has the next one, and nothing else does. The last one makes a dead letter. */
export function* attemptsRiseByOne(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  const last = attemptsMax(history.plan);
  for (const one of history.attempts) {
    const { job, startMs, told } = one;
    const number = numberOf(one);
    if (number > last || told?.isLastAttempt !== (number === last))
      yield violationBy(one, `in attempt ${number} of ${last}, and isLastAttempt is ${told?.isLastAttempt}`);
    if (number !== 1 && failuresOf(job, number - 1, startMs).length === 0)
      yield violationBy(one, `in attempt ${number}, although the one before has not failed`);
    if (failuresOf(job, number, startMs).every((failed) => failed === one)) continue;
    if (mayRepeat(history, one) && allows("lostAcknowledgement")) continue;
    if (!(isInRepeatedBatch(history, one) && allows("repeatedBatch")))
      yield violationBy(one, `in attempt ${number}, which has already failed`);
  }
  for (const job of history.jobs) {
    const isDeserved = failuresOf(job, last, NEVER).length > 0 || job.attempts.some(isFinal);
    if (!isDeserved && job.letters.some(({ properties }) => !properties.DEAD_LETTER_MESSAGE?.includes("crash")))
      yield { text: `job ${job.id} is a dead letter before its last attempt has failed`, jobs: [job] };
  }
}

/** No delayed job and no retry starts before its time, although the broker can deliver it earlier. */
export function* noJobStartsEarly(history: WorkerHistory): Iterable<Violation> {
  for (const one of history.attempts) {
    const { job, startMs, retries } = one;
    // A negative acknowledgement takes effect at the end of the call too.
    const failedMs = Math.min(...failuresOf(job, retries, startMs).map(freedMs));
    const dueMs =
      retries === 0 ? job.sentMs + delayMsOf(history.plan, job) : failedMs + retryDelayMs(history.plan, retries);
    if (startMs < dueMs - ROUNDING_MS) yield violationBy(one, `instead of ${dueMs.toFixed(0)} ms`);
  }
}

/** A worker never starts a job that it is running already. */
export function* runningJobIsNotStarted({ attempts }: WorkerHistory, allows: Allows): Iterable<Violation> {
  for (const one of attempts) {
    const { job, worker, startMs } = one;
    const earlier = job.attempts.slice(0, job.attempts.indexOf(one));
    const running = earlier.filter((other) => other.worker === worker && other.endMs > startMs);
    if (running.some(({ call }) => call.expiresMs > startMs || !allows("timedOutCall")))
      yield violationBy(one, "although it is running that job");
  }
}

/** A worker whose calls all succeed within their time limit logs no warning, however long they take. */
export function* longCallsAreQuiet(history: WorkerHistory): Iterable<Violation> {
  for (const worker of history.workers) {
    const { name, warnings, killedMs } = worker;
    const attempts = attemptsOf(history, worker);
    const joinMs = history.incidents.find(({ what }) => what.startsWith(`${name} joins`))?.fromMs ?? 0;
    if (attempts.some((one) => isFailure(one) || one.job.isBatched) || isDisturbed(history, joinMs, killedMs)) continue;
    // The application has asked for these, and a job that has crashed others becomes a letter without a call.
    const hasCause = history.incidents.some(
      ({ what }) => what === `${name} closes` || what === `${name} pauses its consumer`,
    );
    const isExpected = (text: string): boolean =>
      text.includes("crashed in") ||
      (text.includes("the queue is paused") && history.queue.pauses.length > 0) ||
      (/unavailable|the outage has ended/i.test(text) &&
        attempts.some(({ putOff }) => putOff?.error === "UnavailableError"));
    for (const text of hasCause ? [] : warnings)
      if (!isExpected(text)) yield { text: `${name} logs "${text}"`, jobs: [] };
  }
}

/** A drain without `timeoutMs` waits until the running jobs end or reach their time limit, and then ends. */
export function* drainWaitsForJobs(history: WorkerHistory): Iterable<Violation> {
  for (const worker of history.workers) {
    const { name, drain, killedMs } = worker;
    if (drain === undefined) continue;
    const attempts = attemptsOf(history, worker);
    const untilMs = Math.min(drain.untilMs, killedMs);
    for (const { job, endMs, call } of attempts) {
      if (drain.untilMs < Math.min(endMs, call.expiresMs))
        yield { text: `the drain of ${name} cuts job ${job.id} off at ${untilMs.toFixed(0)} ms`, jobs: [job] };
    }
    const idleMs = Math.max(drain.fromMs, ...attempts.map(({ endMs }) => endMs));
    if (untilMs > idleMs + 4 * ACKNOWLEDGING_MS && !isDisturbed(history, drain.fromMs, untilMs))
      yield { text: `${name} is idle at ${idleMs.toFixed(0)} ms, but drains until ${untilMs.toFixed(0)} ms`, jobs: [] };
  }
}
