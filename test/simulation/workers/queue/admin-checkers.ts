import type { QueueStatus } from "@pulsewire/client/admin";
import type { Allows } from "../../allowance-counter.ts";
import { ACKNOWLEDGING_MS, firstArrivalMs, happened, type Violation, violationBy } from "../checkers/evidence.ts";
import { isFinished, mayBeRemoved, mayBeWithdrawn } from "../job-states.ts";
import {
  type Attempt,
  isStandstill,
  NEVER,
  type StoredJob,
  type Withdrawal,
  type WorkerHistory,
} from "../worker-history.ts";
import { knownPauseAt } from "./queue-evidence.ts";
import { delayMsOf, LONG_DELAY_MS } from "./queue-features.ts";

/** No job starts once a pause has had time to reach a connected worker, and none in a worker that starts later. */
export function* pauseHoldsWorkers(history: WorkerHistory): Iterable<Violation> {
  for (const one of history.attempts) {
    const pause = knownPauseAt(history, one.worker, one.startMs);
    if (pause !== undefined)
      yield violationBy(one, `although the queue is paused since ${pause.storedMs.toFixed(0)} ms`);
  }
}

/** After `remove` or `clear`, a job starts only in a worker that had received it. */
export function* removedJobsDoNotStart(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  const { withdrawals, stored } = history.queue;
  for (const withdrawal of withdrawals) {
    const { fromMs, untilMs } = withdrawal;
    for (const { job, entry } of stored.filter((one) => mustRemove(history, withdrawal, one))) {
      for (const one of job.attempts) {
        if (one.entry !== entry || mayHaveBeenOnItsWay(history, one, untilMs)) continue;
        const isUndone = history.incidents.some(
          (fault) =>
            /brokerCrashed|powerCut|resets the cursor/.test(fault.what) &&
            fault.untilMs >= fromMs &&
            fault.fromMs <= one.startMs,
        );
        if (!(isUndone && allows("lostAcknowledgement")))
          yield violationBy(one, `although the operator has removed it at ${untilMs.toFixed(0)} ms`);
      }
    }
  }
}

function mustRemove(history: WorkerHistory, { of, fromMs, untilMs }: Withdrawal, stored: StoredJob): boolean {
  const { job, state, publishedMs } = stored;
  if ((of !== job && of !== state) || (of === "waiting" && isReminderAt(history, stored, fromMs))) return false;
  if (state !== "retrying" && job.tick === undefined) return job.storedMs < fromMs;
  // `remove` takes a job from the first topic in which it finds it, and a lost acknowledgement leaves it in two.
  if (of === job && happened(history, "disruption", firstArrivalMs(job), untilMs)) return false;
  return publishedMs + ACKNOWLEDGING_MS < fromMs && !happened(history, "disruption", publishedMs, fromMs);
}

/** Returns whether a message is a long delay among the waiting jobs that is not due, which `clear` has to keep. */
function isReminderAt({ plan }: WorkerHistory, { job, state }: StoredJob, atMs: number): boolean {
  const delayMs = delayMsOf(plan, job);
  return state === "waiting" && delayMs >= LONG_DELAY_MS && job.sentMs + delayMs > atMs;
}

/** Returns whether a broker can have sent the job of an attempt before a time. */
function mayHaveBeenOnItsWay({ incidents }: WorkerHistory, { copy, worker }: Attempt, atMs: number): boolean {
  let arrivedMs = atMs + ACKNOWLEDGING_MS;
  for (const one of incidents) {
    const delays = isStandstill(one, worker.name) || /clientCutOff|connectionsStalled/.test(one.what);
    if (delays && one.fromMs <= arrivedMs) arrivedMs = Math.max(arrivedMs, one.untilMs + ACKNOWLEDGING_MS);
  }
  return copy.arrivedMs <= arrivedMs;
}

/** `remove` takes only its own job, and `clear` only the jobs of its state. */
export function* noOtherJobDisappears(history: WorkerHistory): Iterable<Violation> {
  const { withdrawals, stored } = history.queue;
  for (const [job, messages] of Map.groupBy(stored, (one) => one.job)) {
    if (isFinished(history, job) || mayBeRemoved(history, job) || !mayBeWithdrawn(history, job)) continue;
    const last = messages.at(-1) as StoredJob;
    const takesIt = ({ of, untilMs }: Withdrawal): boolean =>
      of === job || (of === last.state && last.publishedMs <= untilMs + 1 && !isReminderAt(history, last, untilMs));
    if (!withdrawals.some(takesIt))
      yield { text: `job ${job.id} disappears from the ${last.state} jobs, although no call removes it`, jobs: [job] };
  }
}

/** `status` counts each job and each worker of a quiet queue once. */
export function* statusAddsUp({ jobs, queue }: WorkerHistory): Iterable<Violation> {
  let [failedMin, failedMax] = [0, 0];
  for (const job of jobs) {
    const calls = queue.withdrawals.filter(({ of }) => of === job || of === "failed");
    const clears = calls.filter(({ of, untilMs }) => of === "failed" && untilMs < NEVER);
    for (const { atMs, seenMs } of job.letters) {
      if (calls.every(({ untilMs }) => untilMs < atMs - 1)) failedMin++;
      if (clears.every(({ fromMs }) => fromMs <= seenMs)) failedMax++;
    }
  }
  for (const { status, expected } of queue.statuses) {
    const text = `status returns ${JSON.stringify(status)}`;
    if (Object.entries(expected).some(([name, count]) => status[name as keyof QueueStatus] !== count))
      yield { text: `${text} instead of ${JSON.stringify(expected)}` };
    if (status.failed < failedMin || status.failed > failedMax)
      yield { text: `${text}, although ${failedMin} to ${failedMax} jobs have failed` };
  }
}
