import { ACKNOWLEDGING_MS, copiesAt, hasFailed } from "../checkers/evidence.ts";
import {
  type Attempt,
  type Copy,
  type Incident,
  NEVER,
  type Pause,
  type WorkerHistory,
  type WorkerRecord,
} from "../worker-history.ts";

/** Dates are whole ms, and each of two clocks rounds. */
export const ROUNDING_MS = 2;
/** The range of the time in ms for which a job is put off, unless its error asks for longer. */
const PUT_OFF_MS = { min: 1_000, max: 60_000 };
/** Time in ms in which clients are back after a fault, besides a pause that can be as long as the fault was. */
const RECONNECTING_MS = 2_000;
/** The same for faults after which a request or a connection has to time out first. */
const TIMING_OUT_MS = 35_000;

/** Returns whether a fault of the cluster, the network or the operator affects a period. The end of a process is none. */
export function isDisturbed({ incidents }: WorkerHistory, fromMs: number, untilMs: number): boolean {
  const overMs = (one: Incident): number =>
    2 * one.untilMs -
    one.fromMs +
    (/brokerCrashed|clientCutOff|powerCut/.test(one.what) ? TIMING_OUT_MS : RECONNECTING_MS);
  return incidents.some(
    (one) =>
      one.effect === "disruption" &&
      one.fromMs <= untilMs + ACKNOWLEDGING_MS &&
      (one.untilMs === NEVER || overMs(one) >= fromMs) &&
      !/ (crashes|closes)$/.test(one.what),
  );
}

/** Returns when an attempt gave up its slot: at its end, at its time limit, or with its process. */
export function freedMs({ endMs, call, worker }: Attempt): number {
  return Math.min(endMs, call.expiresMs, worker.killedMs);
}

/** Returns whether an attempt has thrown, has rejected its job, or has exceeded its time limit. */
export function isFailure(attempt: Attempt): boolean {
  const { endMs, call, worker } = attempt;
  return (hasFailed(attempt) && endMs < NEVER) || call.expiresMs <= Math.min(endMs, worker.killedMs);
}

export const numberOf = ({ told }: Attempt): number => told?.attempt ?? 0;

/** Returns whether an attempt has put off its job within its time limit. */
export const isPutOff = (attempt: Attempt): boolean => attempt.putOff !== undefined && !isFailure(attempt);

export const putOffMsMin = ({ putOff }: Attempt): number => Math.max(PUT_OFF_MS.min, putOff?.retryAfterMs ?? 0);

/** Unless the error sets the time, it doubles each time that the job is put off. That of an outage is up to twice as long. */
export function putOffMsMax(attempt: Attempt): number {
  const { putOff, job } = attempt;
  if (putOff?.retryAfterMs !== undefined) return putOffMsMin(attempt);
  const times = job.attempts.slice(0, job.attempts.indexOf(attempt)).filter(isPutOff).length;
  return Math.min(PUT_OFF_MS.max, PUT_OFF_MS.min * 2 ** times * (putOff?.error === "UnavailableError" ? 2 : 1));
}

/** Returns whether one message of a job has had two calls up to an attempt, so that the job can exist twice. */
export function isForked(attempt: Attempt): boolean {
  const { attempts } = attempt.job;
  const entries = attempts.slice(0, attempts.indexOf(attempt) + 1).map(({ entry }) => entry);
  return new Set(entries).size < entries.length;
}

/** Returns the pause of the queue that a worker has to know of at a time, if there is one. */
export function knownPauseAt(history: WorkerHistory, worker: WorkerRecord, atMs: number): Pause | undefined {
  const pause = history.queue.pauses.find(({ storedMs, resumingMs }) => storedMs <= atMs && atMs < resumingMs);
  if (pause === undefined || worker.createdMs >= pause.storedMs) return pause;
  for (let ms = pause.storedMs; ms + ACKNOWLEDGING_MS < atMs; ms += ACKNOWLEDGING_MS)
    if (!isDisturbed(history, ms, ms)) return pause;
  return undefined;
}

export const isBatch = ({ jobId }: Copy): boolean => Number.isNaN(jobId);

export function attemptsOf({ attempts }: WorkerHistory, worker: WorkerRecord): Attempt[] {
  return attempts.filter((one) => one.worker === worker);
}

/** Returns the workers that have died up to a time, and could not tell the others before that they had left an entry. */
export function diedWith(history: WorkerHistory, entry: string, untilMs: number): WorkerRecord[] {
  return history.workers.filter((worker) => {
    const { killedMs, stoppedMs, calls } = worker;
    const copy = killedMs <= untilMs ? copiesAt(worker, entry, killedMs).at(-1) : undefined;
    if (copy === undefined) return false;
    const own = calls.filter(({ entries }) => entries.includes(entry));
    const endMs = own.length === 0 || isBatch(copy) ? NEVER : Math.max(...own.map((call) => call.endMs));
    const leftMs = Math.min(stoppedMs, copy.attachment.lostMs, copy.returnedMs ?? NEVER, endMs);
    return killedMs - leftMs < ACKNOWLEDGING_MS || isDisturbed(history, leftMs, leftMs);
  });
}

/** Returns the workers that have held an entry when their event loop blocked, and cannot have withdrawn its mark at a time. */
export function blockedWith({ workers, incidents }: WorkerHistory, entry: string, atMs: number): WorkerRecord[] {
  return workers.filter((worker) =>
    incidents.some(({ what, fromMs, untilMs }) => {
      if (what !== `${worker.name} blocks its event loop` || fromMs > atMs || untilMs + ACKNOWLEDGING_MS < atMs)
        return false;
      const own = worker.calls.filter(({ entries }) => entries.includes(entry));
      const hasEnded = own.length > 0 && own.every(({ endMs }) => endMs + ACKNOWLEDGING_MS < fromMs);
      return copiesAt(worker, entry, fromMs).length > 0 && !hasEnded;
    }),
  );
}

/** Returns whether a job can have to run alone. */
export function isSuspect(history: WorkerHistory, entry: string, atMs: number): boolean {
  return diedWith(history, entry, atMs).length >= 2;
}
