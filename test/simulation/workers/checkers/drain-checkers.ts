import type { Attempt, WorkerHistory } from "../worker-history.ts";
import { DRAIN_MS_MAX, hasHandler, usesTransaction } from "../worker-plan.ts";
import {
  ACKNOWLEDGING_MS,
  firstArrivalMs,
  happened,
  hasSucceeded,
  hasTimedOut,
  mayBeRewound,
  mayRepeat,
  pairs,
  sharesBatches,
  type Violation,
  violationBy,
} from "./evidence.ts";
import { drainsWholeBatches, finishesBatch, repeatsBatches } from "./version-limits.ts";

/** No handler starts and no receive returns a message once a drain has begun. */
export function* drainStartsNothing(history: WorkerHistory): Iterable<Violation> {
  for (const attempt of history.attempts)
    if (attempt.startedInDrain && !finishesBatch(history, attempt)) yield violationBy(attempt, "although it drains");
}

/** A drain waits for the running handlers, and succeeds if they finish in time and the connection holds. */
export function* drainFinishes(history: WorkerHistory): Iterable<Violation> {
  for (const worker of history.workers) {
    const { name, drain } = worker;
    if (drain === undefined) continue;
    const { fromMs, untilMs, drained, wasConnected } = drain;
    const running = history.attempts.filter(
      (one) => one.worker === worker && one.endMs >= fromMs && !one.startedInDrain,
    );
    const about = { jobs: running.map(({ job }) => job), atMs: untilMs };
    const calls = worker.calls.filter(({ startMs, endMs }) => startMs <= fromMs && endMs >= fromMs);
    // The client cannot know that a loop still works on a message that has timed out.
    const isAbandoned = (attempt: Attempt): boolean => attempt.endMs > untilMs && !hasTimedOut(history.plan, attempt);
    const isRunning = hasHandler(worker.way) ? calls.some(({ endMs }) => endMs > untilMs) : running.some(isAbandoned);
    if (drained && isRunning) yield { text: `${name} has drained while a handler runs`, ...about };
    if (drainsWholeBatches(history.plan)) continue;
    const isInTime = calls.every(({ endMs }) => endMs < fromMs + DRAIN_MS_MAX - 5_000);
    // The acknowledgement of a handler that has outlived its connection can be dropped.
    const sinceMs = Math.min(fromMs, ...running.map(({ startMs }) => startMs));
    if (!drained && isInTime && wasConnected && !happened(history, "disruption", sinceMs, untilMs)) {
      yield { text: `${name} has not drained, although its handlers finished in time`, ...about };
    }
  }
}

/** A message whose handler has succeeded returns only if its acknowledgement can have been lost. A drain loses none. */
export function* successIsFinal(history: WorkerHistory): Iterable<Violation> {
  for (const [done, next] of history.jobs.flatMap(({ attempts }) => pairs(attempts))) {
    if (!hasSucceeded(history.plan, done) || mayReturn(history, done, next)) continue;
    yield violationBy(next, `although it succeeds on ${done.worker.name} at ${done.endMs.toFixed(0)} ms`);
  }
}

function mayReturn(history: WorkerHistory, done: Attempt, next: Attempt): boolean {
  if (mayRepeat(history, next) || done.job.attempts.some(({ worker }) => worker.drain?.drained === false)) return true;
  if (repeatsBatches(history.plan)) return true;
  const crossesAcknowledgement = next.copy.arrivedMs < done.endMs + ACKNOWLEDGING_MS;
  if (mayBeRewound(history.plan, done) && crossesAcknowledgement) return true;
  // A Failover broker can rewind without notice when a worker joins or leaves.
  const mayRewind = history.plan.type === "Failover" && history.workers.length > 1 && done.worker === next.worker;
  const { arrivedMs } = next.copy;
  if (mayRewind && crossesAcknowledgement && happened(history, "handover", firstArrivalMs(done.job), arrivedMs))
    return true;
  if (history.plan.type === "Failover" && done.entry !== next.entry && wasRefusedTwiceAtOnce(done)) return true;
  if (!sharesBatches(history)) return false;
  // Another worker has failed its copy of the batch, and sent the job to the retry topic.
  if (done.entry !== next.entry) return true;
  // An abort gives the batch to another worker, although the first one still has its other messages.
  return done.worker !== next.worker && (crossesAcknowledgement || history.plan.kinds.some(usesTransaction));
}

/** Returns whether the old and the new owner have failed a job at the same time. Each then stores a retry letter. */
function wasRefusedTwiceAtOnce({ job }: Attempt): boolean {
  const refused = job.calls.filter(({ fate }) => fate === "refused");
  return pairs(refused).some(([first, second]) => first.worker !== second.worker && second.startMs < first.endMs);
}
