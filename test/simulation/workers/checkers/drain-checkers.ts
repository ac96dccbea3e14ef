import type { Allows } from "../../allowance-counter.ts";
import type { Attempt, WorkerHistory } from "../worker-history.ts";
import { DRAIN_MS_MAX, hasHandler, usesTransaction } from "../worker-plan.ts";
import {
  ACKNOWLEDGING_MS,
  firstArrivalMs,
  happened,
  hasSucceeded,
  hasTimedOut,
  isInSharedBatch,
  mayBeRewound,
  mayRepeat,
  pairs,
  type Violation,
  violationBy,
} from "./evidence.ts";
import { finishesBatchOf, isInRepeatedBatch, leavesBatchUnfinished } from "./version-limits.ts";

/** No handler starts and no receive returns a message once a drain has begun. */
export function* drainStartsNothing(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  for (const worker of history.workers) {
    const started = history.attempts.filter((one) => one.worker === worker && one.startedInDrain);
    if (started.length === 0) continue;
    const finishesBatch = finishesBatchOf(history, worker);
    for (const attempt of started)
      if (!(finishesBatch(attempt) && allows("drainFinishesBatch"))) yield violationBy(attempt, "although it drains");
  }
}

/** A drain waits for the running handlers, and succeeds if they finish in time and the connection holds. */
export function* drainFinishes(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  for (const worker of history.workers) {
    const { name, drain } = worker;
    if (drain === undefined) continue;
    const { fromMs, untilMs, drained, wasConnected } = drain;
    const running = history.attempts.filter(
      (one) => one.worker === worker && one.endMs >= fromMs && !one.startedInDrain,
    );
    const about = { jobs: running.map(({ job }) => job), atMs: untilMs };
    const calls = worker.calls.filter(({ startMs, endMs }) => startMs <= fromMs && endMs >= fromMs);
    const isAbandoned = (attempt: Attempt): boolean =>
      attempt.endMs > untilMs && !(hasTimedOut(history.plan, attempt) && allows("timedOutCall"));
    const isRunning = hasHandler(worker.way) ? calls.some(({ endMs }) => endMs > untilMs) : running.some(isAbandoned);
    if (drained && isRunning) yield { text: `${name} has drained while a handler runs`, ...about };
    const isInTime = calls.every(({ endMs }) => endMs < fromMs + DRAIN_MS_MAX - 5_000);
    if (drained || !isInTime) continue;
    // The acknowledgement of a handler that has outlived its connection can be dropped.
    const sinceMs = Math.min(fromMs, ...running.map(({ startMs }) => startMs));
    if ((!wasConnected || happened(history, "disruption", sinceMs, untilMs)) && allows("lostAcknowledgement")) continue;
    if (leavesBatchUnfinished(history, worker, untilMs) && allows("drainFinishesBatch")) continue;
    yield { text: `${name} has not drained, although its handlers finished in time`, ...about };
  }
}

/** A message whose handler has succeeded returns only if its acknowledgement can have been lost. A drain loses none. */
export function* successIsFinal(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  for (const [done, next] of history.jobs.flatMap(({ attempts }) => pairs(attempts))) {
    if (!hasSucceeded(history.plan, done) || mayReturn(history, done, next, allows)) continue;
    yield violationBy(next, `although it succeeds on ${done.worker.name} at ${done.endMs.toFixed(0)} ms`);
  }
}

function mayReturn(history: WorkerHistory, done: Attempt, next: Attempt, allows: Allows): boolean {
  const { plan, workers } = history;
  const isUndrained = done.job.attempts.some(({ worker }) => worker.drain?.drained === false);
  if ((mayRepeat(history, next) || isUndrained) && allows("lostAcknowledgement")) return true;
  if (isInRepeatedBatch(history, next) && allows("repeatedBatch")) return true;
  const crossesAcknowledgement = next.copy.arrivedMs < done.endMs + ACKNOWLEDGING_MS;
  if (mayBeRewound(plan, done) && crossesAcknowledgement && allows("rewind")) return true;
  const mayRewind = plan.type === "Failover" && workers.length > 1 && done.worker === next.worker;
  const isHandedOver = happened(history, "handover", firstArrivalMs(done.job), next.copy.arrivedMs);
  if (mayRewind && crossesAcknowledgement && isHandedOver && allows("failoverRewind")) return true;
  if (plan.type === "Failover" && done.entry !== next.entry && wasRefusedTwiceAtOnce(done) && allows("formerOwner"))
    return true;
  if (!isInSharedBatch(history, next)) return false;
  // Another worker has failed its copy of the batch, and sent the job to the retry topic.
  const isForked = done.entry !== next.entry;
  // An abort gives the batch to another worker, although the first one still has its other messages.
  const isMoved = done.worker !== next.worker && (crossesAcknowledgement || plan.kinds.some(usesTransaction));
  return (isForked || isMoved) && allows("sharedBatch");
}

/** Returns whether the old and the new owner have failed a job at the same time. Each then stores a retry letter. */
function wasRefusedTwiceAtOnce({ job }: Attempt): boolean {
  const refused = job.calls.filter(({ fate }) => fate === "refused");
  return pairs(refused).some(([first, second]) => first.worker !== second.worker && second.startMs < first.endMs);
}
