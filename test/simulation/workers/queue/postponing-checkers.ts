import type { Allows } from "../../allowance-counter.ts";
import { mayRepeat, pairs, type Violation, violationBy } from "../checkers/evidence.ts";
import { isInRepeatedBatch } from "../checkers/version-limits.ts";
import type { WorkerHistory } from "../worker-history.ts";
import { isForked, isPutOff, numberOf, putOffMsMin, ROUNDING_MS } from "./queue-evidence.ts";

/** A job that is put off keeps its attempt, and is not called before its delay. A second copy of it has its own of both. */
export function* putOffJobsWait(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  for (const [last, next] of history.jobs.flatMap(({ attempts }) => pairs(attempts))) {
    if (!isPutOff(last)) continue;
    const dueMs = last.endMs + putOffMsMin(last);
    const isEarly = next.startMs + (next.blockedMs ?? 0) < dueMs - ROUNDING_MS;
    if (!isEarly && numberOf(next) === numberOf(last)) continue;
    if (isForked(next) && mayRepeat(history, next) && allows("lostAcknowledgement")) continue;
    if (isInRepeatedBatch(history, next) && allows("repeatedBatch")) continue;
    const text = `in attempt ${numberOf(next)}, although attempt ${numberOf(last)} is put off until ${dueMs.toFixed(0)} ms`;
    yield violationBy(next, text);
  }
}
