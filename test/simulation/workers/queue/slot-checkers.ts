import type { Allows } from "../../allowance-counter.ts";
import { ACKNOWLEDGING_MS, pairs, type Violation, violationBy } from "../checkers/evidence.ts";
import { mayBeRemoved } from "../job-states.ts";
import {
  type Attempt,
  type Copy,
  isStandstill,
  type Job,
  NEVER,
  type WorkerHistory,
  type WorkerRecord,
} from "../worker-history.ts";
import {
  attemptsOf,
  freedMs,
  isBatch,
  isDisturbed,
  isFailure,
  isForked,
  isPutOff,
  isSuspect,
  putOffMsMax,
} from "./queue-evidence.ts";
import { delayMsOf } from "./queue-features.ts";
import { concurrencyOf, retryDelayMs } from "./queue-plan.ts";

/** Time in ms after which a job waits long. A broker looks for due jobs once a second. */
export const LONG_MS = 1_500;
/** Time in ms for which a job waits at most for its mark, and for other workers to withdraw theirs. */
const MARKING_MS = 3_000;

/** Time in ms in which a worker notices that it no longer runs a job that it has got once more. */
const TWIN_MS = 1_000;

/** The longest time in ms between two trials of a worker that an outage has paused, unless an error asks for longer. */
const TRIAL_MS_MAX = 15_000;

type Period = readonly [fromMs: number, untilMs: number];

/**
 * A worker starts or returns a job as soon as it is due, and runs no more jobs than it has slots. Only the jobs of a batch
 * stay, and a job that waits for its mark or for the turn of its merge key, or has to run alone.
 */
export function* noJobWaitsInWorker(history: WorkerHistory): Iterable<Violation> {
  const { plan, jobs, incidents } = history;
  for (const worker of history.workers) {
    const { name } = worker;
    const attempts = attemptsOf(history, worker);
    const runningAt = (ms: number): number => attempts.filter((one) => one.startMs <= ms && freedMs(one) > ms).length;
    for (const one of attempts)
      if (runningAt(one.startMs) > concurrencyOf(plan, name)) yield violationBy(one, "without a free slot");
    for (const { entry, copy, period } of staysIn(history, worker)) {
      const [fromMs, untilMs] = period;
      if (untilMs - fromMs <= (isDisturbed(history, fromMs, untilMs) ? MARKING_MS : 0) + ACKNOWLEDGING_MS) continue;
      const isSuspended = incidents.some(
        (one) => isStandstill(one, name) && one.fromMs < untilMs && one.untilMs > fromMs,
      );
      if (isSuspended || isBatch(copy) || mayMerge(history, copy)) continue;
      if (mayBeRemoved(history, jobs[copy.jobId ?? 0] as Job) || mayBeDropped(history, copy, fromMs)) continue;
      if (isSuspect(history, entry, untilMs) && worker.stoppedMs >= untilMs - ACKNOWLEDGING_MS) continue;
      const text = `${name} keeps ${entry} from ${copy.arrivedMs.toFixed(0)} to ${untilMs.toFixed(0)} ms`;
      yield { text, jobs: jobs.filter(({ id }) => id === copy.jobId), atMs: untilMs };
    }
  }
}

/** Returns whether the operator can have removed a job while it waited for its time in a worker, which then drops it. */
function mayBeDropped({ jobs, queue }: WorkerHistory, { jobId = 0, arrivedMs }: Copy, dueMs: number): boolean {
  return queue.withdrawals.some(
    ({ of, fromMs, untilMs }) =>
      (typeof of === "string" || of === jobs[jobId]) && fromMs < dueMs && untilMs > arrivedMs - ACKNOWLEDGING_MS,
  );
}

/** Returns whether a copy can contain a job with a merge key. */
function mayMerge({ jobs, plan }: WorkerHistory, copy: Copy): boolean {
  return isBatch(copy) ? Boolean(plan.features?.mergeKeys) : jobs[copy.jobId ?? 0]?.mergeKey !== undefined;
}

/** Yields the time for which each due copy has waited in a worker. A copy of a job that it has started does not wait. */
function* staysIn(
  history: WorkerHistory,
  worker: WorkerRecord,
): Iterable<{ entry: string; copy: Copy; period: Period }> {
  // A closed worker starts no job, and one that is cut off cannot return any.
  const { stoppedMs } = worker;
  const isCutOff = history.incidents.some(
    ({ what, fromMs, untilMs }) => what === "clientCutOff" && fromMs <= stoppedMs && untilMs > stoppedMs,
  );
  const goneMs = Math.min(worker.killedMs, isCutOff ? stoppedMs : NEVER);
  for (const [entry, copies] of worker.copies) {
    for (const copy of copies) {
      const { arrivedMs, dueMs = 0, returnedMs = NEVER, attachment, jobId = 0 } = copy;
      const jobs = isBatch(copy) ? history.jobs.filter((job) => job.entry === entry) : [history.jobs[jobId] as Job];
      const own = jobs.flatMap(({ attempts }) => attempts).filter((one) => one.worker === worker);
      const startMsOf = (job: Job): number =>
        Math.min(
          own.find((one) => one.job === job && one.entry === entry)?.startMs ?? NEVER,
          job.letters.find(({ atMs }) => atMs >= arrivedMs)?.atMs ?? NEVER,
        );
      const untilMs = Math.min(Math.max(...jobs.map(startMsOf)), returnedMs, attachment.lostMs, goneMs);
      // The retry letter of a job that two workers have had can meet the other call.
      const twins = isBatch(copy)
        ? []
        : own.filter((one) => one.entry !== entry && one.startMs < untilMs && freedMs(one) > arrivedMs);
      yield {
        entry,
        copy,
        period: [Math.max(arrivedMs, dueMs, ...twins.map((one) => freedMs(one) + TWIN_MS)), untilMs],
      };
    }
  }
}

/** No job waits long while a healthy worker has a free slot. */
export function* freeSlotsGetJobs(history: WorkerHistory): Iterable<Violation> {
  for (const { violation, followsPutOff } of idleWaitsIn(history)) if (!followsPutOff) yield violation;
}

/** The same holds beside a job that is put off. Only an `UnavailableError` pauses the worker, and not that of a job that was just put off. */
export function* noJobStopsOthers(history: WorkerHistory): Iterable<Violation> {
  for (const { violation, followsPutOff } of idleWaitsIn(history)) if (followsPutOff) yield violation;
}

function* idleWaitsIn(history: WorkerHistory): Iterable<{ violation: Violation; followsPutOff: boolean }> {
  const waits = waitsOf(history);
  for (const worker of history.workers) {
    for (const [freeMs, busyMs] of freePeriodsOf(history, worker)) {
      for (const { job, period } of waits) {
        const untilMs = Math.min(busyMs, period[1]);
        let atMs = Math.max(freeMs, period[0]) + LONG_MS;
        while (atMs < untilMs && isDisturbed(history, atMs - LONG_MS, atMs)) atMs += LONG_MS;
        if (atMs >= untilMs) continue;
        const putOff = attemptsOf(history, worker).findLast((one) => isPutOff(one) && one.endMs <= atMs);
        const text = `job ${job.id} waits at ${atMs.toFixed(0)} ms, although ${worker.name} has a free slot`;
        yield { violation: { text, jobs: putOff ? [job, putOff.job] : [job] }, followsPutOff: putOff !== undefined };
      }
    }
  }
}

/** Returns the periods in which the jobs were due, and any worker could have started them. */
function waitsOf(history: WorkerHistory): { job: Job; next: Attempt; period: Period }[] {
  const dueAfter = (last: Attempt): number =>
    freedMs(last) +
    (isFailure(last) ? retryDelayMs(history.plan, last.retries + 1) : isPutOff(last) ? putOffMsMax(last) : 0);
  return history.jobs.flatMap((job) =>
    job.attempts.flatMap((next, i) => {
      if (mayBeRemoved(history, job) || job.mergeKey !== undefined || isBatch(next.copy)) return [];
      if (isSuspect(history, next.entry, next.startMs)) return [];
      // An operator can bring a finished job back.
      if (job.letters.some(({ atMs }) => atMs < next.startMs)) return [];
      if (job.attempts.slice(0, i).some(({ writtenMs }) => writtenMs < NEVER)) return [];
      const dueMs = Math.max(job.storedMs + delayMsOf(history.plan, job), ...job.attempts.slice(0, i).map(dueAfter));
      return [{ job, next, period: [dueMs, next.startMs] as const }];
    }),
  );
}

/**
 * Returns the long periods in which a worker has had a free slot, and neither a pause nor a job that has to run alone. Each
 * call ends a period, because quick jobs end before the next ones arrive.
 */
export function freePeriodsOf(history: WorkerHistory, worker: WorkerRecord): Period[] {
  const slots = concurrencyOf(history.plan, worker.name);
  const changes: [atMs: number, by: number][] = [];
  const take = (count: number, fromMs: number, untilMs: number): void => {
    if (fromMs <= untilMs) changes.push([fromMs, count], [untilMs, -count]);
  };
  take(slots, 0, worker.joinedMs);
  take(slots, Math.min(worker.stoppedMs, worker.killedMs), NEVER);
  for (const { what, fromMs, untilMs } of history.incidents)
    if (what === `${worker.name} pauses its consumer`) take(slots, fromMs, untilMs);
  for (const { fromMs, untilMs } of history.queue.pauses) take(slots, fromMs, untilMs);
  for (const period of outagePeriodsOf(history, worker)) take(slots, ...period);
  for (const one of attemptsOf(history, worker))
    take(isSuspect(history, one.entry, one.startMs) ? slots : 1, one.startMs, freedMs(one));
  for (const { entry, period } of staysIn(history, worker))
    if (isSuspect(history, entry, period[1])) take(slots, ...period);
  let taken = 0;
  return pairs(changes.sort(([a], [b]) => a - b)).flatMap(([[fromMs, by], [untilMs]]): Period[] => {
    taken += by;
    return taken < slots && untilMs - fromMs > LONG_MS ? [[fromMs, untilMs]] : [];
  });
}

/** Yields the periods in which a worker waits for a trial after an `UnavailableError`, or for the end of that trial. */
function* outagePeriodsOf(history: WorkerHistory, worker: WorkerRecord): Iterable<Period> {
  let pause: { readonly sinceMs: number; reportedMs: number } | undefined;
  // The success of a job that was put off lets one more such job begin a pause.
  let hasRecovered = false;
  for (const one of attemptsOf(history, worker).toSorted((a, b) => freedMs(a) - freedMs(b))) {
    const { putOff, startMs, endMs, job } = one;
    if (pause !== undefined && startMs > pause.sinceMs) yield [startMs, freedMs(one)];
    const last = job.attempts[job.attempts.indexOf(one) - 1];
    const wasJustPutOff = last !== undefined && isPutOff(last) && !isForked(one);
    hasRecovered ||= wasJustPutOff && putOff === undefined && !isFailure(one);
    if (putOff?.error === "UnavailableError" && (pause !== undefined || !wasJustPutOff || hasRecovered)) {
      hasRecovered = false;
      pause = { sinceMs: pause?.sinceMs ?? endMs, reportedMs: endMs };
      yield [endMs, endMs + (putOff.retryAfterMs ?? Math.min(TRIAL_MS_MAX, endMs - pause.sinceMs))];
    } else if (pause !== undefined && putOff === undefined && startMs > pause.reportedMs) pause = undefined;
  }
}

/** A worker asks each topic once for each slot that becomes free, so the number of its returns follows that of its jobs. */
export function* jobsDoNotBounce(history: WorkerHistory): Iterable<Violation> {
  for (const worker of history.workers) {
    const { name, calls } = worker;
    const copies = [...worker.copies.values()].flat();
    const returns = copies.filter(({ returnedMs }) => returnedMs !== undefined).length;
    const early = copies.filter(({ arrivedMs, dueMs = 0 }) => arrivedMs < dueMs).length;
    // A pause, a new attachment and a job that runs alone each free all slots at once.
    const pauses = history.incidents.filter(({ what }) => what.startsWith(`${name} `)).length;
    const suspects = [...worker.copies].filter(([entry]) => isSuspect(history, entry, worker.killedMs));
    const outages = attemptsOf(history, worker).filter(({ putOff }) => putOff?.error === "UnavailableError").length;
    const rounds = 1 + pauses + history.queue.pauses.length + outages + suspects.flatMap(([, own]) => own).length;
    // A duplicate frees its slot without a call.
    const merging = copies.filter((copy) => mayMerge(history, copy)).length;
    const topics = Math.max(2, new Set(copies.map(({ topic }) => topic)).size);
    const returnsMax = topics * (calls.length + early + merging + rounds * concurrencyOf(history.plan, name));
    if (returns > returnsMax) yield { text: `${name} returns ${returns} jobs, and starts ${calls.length}`, jobs: [] };
  }
}

/** While a topic has a backlog, a worker starts only a few jobs of each other topic before one of that topic. */
export function* topicsTakeTurns(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  const slots = history.workers.reduce((sum, { name }) => sum + concurrencyOf(history.plan, name), 0);
  for (const [topic, waits] of Map.groupBy(waitsOf(history), ({ next }) => next.copy.topic)) {
    const passesBacklog = ({ copy, startMs }: Attempt): boolean =>
      copy.topic !== topic &&
      waits.filter(({ period }) => period[0] + LONG_MS < startMs && period[1] > startMs).length > slots &&
      !isDisturbed(history, startMs, startMs);
    for (const worker of history.workers) {
      const rowMax = 4 + 2 * concurrencyOf(history.plan, worker.name);
      const copies = [...worker.copies.values()].flat().filter((copy) => copy.topic === topic);
      const early = copies.filter(({ arrivedMs, dueMs = 0 }) => arrivedMs < dueMs);
      const merging = copies.filter((copy) => mayMerge(history, copy));
      const rows = new Map<string | undefined, number>();
      for (const [last, one] of pairs(attemptsOf(history, worker))) {
        const isBetween = ({ arrivedMs }: Copy): boolean => arrivedMs >= last.startMs && arrivedMs <= one.startMs;
        // A duplicate uses the turn of its topic without a call.
        if (last.copy.topic === topic || !passesBacklog(one) || merging.some(isBetween)) rows.clear();
        else if (early.some(isBetween) && allows("earlyJobTakesTurn")) continue;
        // The jobs of a batch share one turn.
        else if (last.entry !== one.entry && !isBatch(one.copy)) {
          const row = (rows.get(one.copy.topic) ?? 0) + 1;
          rows.set(one.copy.topic, row);
          if (row === rowMax)
            yield violationBy(one, `after ${row} others of its topic, although ${topic} has a backlog`);
        }
      }
    }
  }
}
