import { isStandstill, type WorkerHistory } from "../worker-history.ts";
import { groups, type Violation, violationBy } from "./evidence.ts";

/**
 * The first lost connection repeats a call, and the second one ends it. It takes a third if the acknowledgement of an earlier
 * message has arrived, because the key then starts again as it would after another worker's write.
 */
const CALLS_MAX = 3;

/**
 * A job that blocks the event loop stops repeating once the faults are over. Each worker gets three calls of it for each
 * such job, because the block of another job can lose its acknowledgement too.
 */
export function* blockingJobsStopRepeating({ jobs, faultsEndMs = 0 }: WorkerHistory): Iterable<Violation> {
  const blockers = jobs.filter(({ blocks }) => blocks);
  const callsMax = CALLS_MAX * blockers.length;
  for (const { attempts } of blockers) {
    const late = attempts.filter(({ startMs, outcome }) => startMs >= faultsEndMs && outcome !== "throw");
    for (const ofWorker of groups(late, ({ worker }) => worker)) {
      const surplus = ofWorker[callsMax];
      if (surplus !== undefined) yield violationBy(surplus, `although the job has blocked it ${callsMax} times`);
    }
  }
}

/** The log blames the event loop only in a worker that has stood still. */
export function* onlyStandstillsAreBlamed({ workers, incidents }: WorkerHistory): Iterable<Violation> {
  for (const { name, warnings } of workers) {
    const text = [...warnings].find((warning) => warning.includes("event loop"));
    if (text !== undefined && !incidents.some((one) => isStandstill(one, name)))
      yield { text: `${name} has never stood still, but logs "${text}"`, jobs: [] };
  }
}
