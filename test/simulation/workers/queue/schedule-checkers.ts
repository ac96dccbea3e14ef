import { ACKNOWLEDGING_MS, pairs, type Violation } from "../checkers/evidence.ts";
import { mayBeRemoved, mayBeWithdrawn } from "../job-states.ts";
import { type Job, NEVER, type Tick, type WorkerHistory } from "../worker-history.ts";
import { isDisturbed, isPutOff, knownPauseAt, putOffMsMin, ROUNDING_MS } from "./queue-evidence.ts";
import { featuresOf } from "./queue-features.ts";
import { freePeriodsOf, LONG_MS } from "./slot-checkers.ts";

/** The number of its jobs that can wait for their first call when a schedule stores the next one. A worker can only guess it. */
const WAITING_MAX = 1;

type TickJob = Job & { readonly tick: Tick };

/** Returns the stored jobs of each schedule, in the order of the topic. */
function schedulesIn({ plan, queue }: WorkerHistory): { everyMs: number; jobs: TickJob[] }[] {
  return featuresOf(plan).scheduleSeconds.map((seconds, schedule) => ({
    everyMs: seconds * 1000,
    jobs: queue.stored.flatMap(({ job, state }) =>
      job.tick?.schedule === schedule && state === "waiting" ? (job as TickJob) : [],
    ),
  }));
}

function violationOf(job: TickJob, text: string, others: readonly Job[] = []): Violation {
  const { worker, timeMs, schedule } = job.tick;
  const what = `${worker.name} stores job ${job.id} for tick ${timeMs} of s${schedule} at ${job.sentMs.toFixed(0)} ms`;
  return { text: `${what} ${text}`, jobs: [job, ...others], atMs: job.sentMs };
}

/** Each tick is stored at most once, when it is due, and `previousTime` leaves no gap. A new schedule does not fire for the past. */
export function* ticksAreStoredOnce(history: WorkerHistory): Iterable<Violation> {
  const firstMs = Math.min(...history.workers.map(({ createdMs }) => createdMs));
  for (const { everyMs, jobs } of schedulesIn(history)) {
    for (const [i, job] of jobs.entries()) {
      const { timeMs, previousMs } = job.tick;
      const lastMs = jobs[i - 1]?.tick.timeMs;
      const isTick = (history.queue.epochMs + timeMs) % everyMs === 0;
      if (!isTick || timeMs < firstMs - ROUNDING_MS || timeMs > job.sentMs + ROUNDING_MS)
        yield violationOf(job, "although that tick is not due");
      if (lastMs !== undefined && timeMs <= lastMs) yield violationOf(job, `after the job for tick ${lastMs}`);
      if (previousMs !== lastMs) yield violationOf(job, `with the previous time ${previousMs} instead of ${lastMs}`);
    }
  }
}

/** A tick gets its job while a healthy worker has a free slot, unless a job of its schedule is put off. */
export function* ticksAreNotMissed(history: WorkerHistory): Iterable<Violation> {
  const { epochMs, schedulesEndMs = NEVER } = history.queue;
  for (const [schedule, { everyMs, jobs }] of schedulesIn(history).entries()) {
    for (const worker of history.workers) {
      for (const [freeMs, busyMs] of freePeriodsOf(history, worker)) {
        const tickMs = Math.ceil((epochMs + freeMs + ACKNOWLEDGING_MS) / everyMs) * everyMs - epochMs;
        const lastMs = jobs.findLast(({ sentMs }) => sentMs < tickMs)?.sentMs ?? 0;
        // The longer a schedule has waited for its previous job, the less often it looks.
        const atMs = tickMs + LONG_MS + (tickMs - lastMs) / 2;
        if (atMs >= Math.min(busyMs, schedulesEndMs) || isDisturbed(history, lastMs, atMs)) continue;
        if (jobs.some((job) => (job.sentMs > freeMs && job.sentMs <= atMs) || mayBePutOff(job, lastMs, atMs))) continue;
        const text = `tick ${tickMs} of s${schedule} has no job at ${atMs.toFixed(0)} ms, although ${worker.name} has a free slot`;
        yield { text, jobs: jobs.filter(({ sentMs }) => sentMs === lastMs), atMs };
      }
    }
  }
}

/** Returns whether a job was put off before the end of a period, and had not succeeded at its start. */
function mayBePutOff({ attempts }: Job, fromMs: number, untilMs: number): boolean {
  const last = attempts.findLast((one) => isPutOff(one) && one.endMs <= untilMs);
  return last !== undefined && !attempts.some(({ writtenMs }) => writtenMs > last.endMs && writtenMs < fromMs);
}

/** Ticks do not pile up behind jobs that have not started, or behind one that is put off. A paused or draining worker stores none. */
export function* ticksDoNotPileUp(history: WorkerHistory): Iterable<Violation> {
  for (const { jobs } of schedulesIn(history)) {
    for (const job of jobs) {
      const { worker } = job.tick;
      if (knownPauseAt(history, worker, job.sentMs)) yield violationOf(job, "although the queue is paused");
      if (job.sentMs > (worker.drain?.fromMs ?? NEVER)) yield violationOf(job, "although it drains");
    }
    for (const [last, job] of pairs(jobs)) {
      const { sentMs } = job;
      const earlier = jobs.slice(0, jobs.indexOf(last) + 1);
      const waiting = earlier.filter(
        (one) =>
          (one.attempts[0]?.startMs ?? NEVER) > sentMs &&
          (one.attempts.length > 0 || !(mayBeRemoved(history, one) || mayBeWithdrawn(history, one))) &&
          !isDisturbed(history, one.sentMs, sentMs),
      );
      if (waiting.length > WAITING_MAX) yield violationOf(job, `although ${waiting.length} jobs wait`, waiting);
      const putOff = earlier
        .flatMap(({ attempts }) => attempts.filter((one) => isPutOff(one) && one.endMs < sentMs))
        .sort((a, b) => a.endMs - b.endMs)
        .at(-1);
      if (putOff === undefined || sentMs < putOff.endMs + ACKNOWLEDGING_MS) continue;
      const { endMs, job: cause } = putOff;
      const isOver = sentMs > endMs + putOffMsMin(putOff) || cause.attempts.some((one) => one.writtenMs <= sentMs);
      const isKnown = putOff.worker.killedMs > endMs + ACKNOWLEDGING_MS && !isDisturbed(history, endMs, sentMs);
      const isRemoved = history.queue.withdrawals.some(
        ({ of, fromMs, untilMs }) => (of === "retrying" || of === cause) && fromMs < sentMs && untilMs > endMs,
      );
      if (!isOver && !isRemoved && isKnown) yield violationOf(job, `although job ${cause.id} is put off`, [cause]);
    }
  }
}
