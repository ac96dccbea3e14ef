import type { Violation } from "../checkers/evidence.ts";
import { coveredMs, openJobs } from "../job-states.ts";
import type { WorkerHistory } from "../worker-history.ts";

/** Each job with a merge key is followed by a successful call with that key, unless it is a dead letter or removed. */
export function* eachJobGetsACall(history: WorkerHistory): Iterable<Violation> {
  for (const job of openJobs(history))
    if (job.mergeKey !== undefined) yield { text: `no call of ${job.mergeKey} follows job ${job.id}`, jobs: [job] };
}

/** A worker acknowledges a job without a call only after such a call. A later call could hide the loss from the checker above. */
export function* onlyCoveredJobsAreDropped(history: WorkerHistory): Iterable<Violation> {
  for (const worker of history.workers) {
    for (const [entry, copies] of worker.copies) {
      for (const { jobId = Number.NaN, acknowledgedMs } of copies) {
        const job = history.jobs[jobId];
        if (job === undefined || acknowledgedMs === undefined || job.letters.length > 0) continue;
        const isCalled = job.attempts.some((one) => one.worker === worker && one.entry === entry);
        if (isCalled || coveredMs(history, job) <= acknowledgedMs) continue;
        const text = `${worker.name} drops job ${job.id} of ${job.mergeKey} at ${acknowledgedMs.toFixed(0)} ms, but no call stands for it`;
        yield { text, jobs: [job], atMs: acknowledgedMs };
      }
    }
  }
}

/** No bid stays among the records, not even that of a crashed worker. */
export function* noBidStays({ queue }: WorkerHistory): Iterable<Violation> {
  for (const key of queue.bids) yield { text: `the bid ${key} stays`, jobs: [] };
}
