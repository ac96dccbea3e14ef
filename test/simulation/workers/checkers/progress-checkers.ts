import type { Allows } from "../../allowance-counter.ts";
import { openJobs, poisonJobs } from "../job-states.ts";
import { type Attempt, type Job, NEVER, type WorkerHistory } from "../worker-history.ts";
import { delayMsMin, hasHandler, isShared, partitionsOf } from "../worker-plan.ts";
import { copiesAt, groups, hasFailed, type Violation } from "./evidence.ts";
import { keepsSplitBatches, waitsForJoiner } from "./version-limits.ts";

/** Number of entries of each partition that can be on the wire beyond the memory limit. */
const ENTRIES_ON_WIRE = 4;

/** Every job ends written, as a dead letter, or removed by the operator. `eachJobGetsACall` judges those that merge. */
export function* everyJobEnds(history: WorkerHistory): Iterable<Violation> {
  for (const job of openJobs(history))
    if (job.mergeKey === undefined) yield { text: `job ${job.id} is neither written nor a dead letter`, jobs: [job] };
}

/** The backlog and the receiver queues end empty. */
export function* nothingIsLeft(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  const { left } = history;
  if (left === undefined) return;
  const split = keepsSplitBatches(history) && allows("splitBatch") ? splitEntries(history) : 0;
  if (left.backlog <= split && left.queuedMessages === 0) return;
  yield {
    text: `${left.backlog} entries stay in the backlog, and ${left.queuedMessages} messages in receiver queues`,
    jobs: [],
  };
}

/** Counts the entries that several workers have started, and of which no worker has finished all jobs. */
function splitEntries({ attempts }: WorkerHistory): number {
  const jobsOf = (some: readonly Attempt[]): number => new Set(some.map(({ job }) => job)).size;
  return groups(attempts, ({ entry }) => entry).filter((ofEntry) => {
    const parts = groups(ofEntry, ({ worker }) => worker);
    return parts.length > 1 && parts.every((part) => jobsOf(part.filter((one) => !hasFailed(one))) < jobsOf(ofEntry));
  }).length;
}

/** A poison message holds back only its key. If that key fills the memory, `health()` and the log name it. */
export function* poisonHoldsOnlyItsKey(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  const { plan, stall, jobs, workers } = history;
  if (stall === undefined) return;
  const poison = poisonJobs(history);
  const isExcused = (job: Job): boolean =>
    (waitsForJoiner(history, job, stall.atMs) && allows("classicJoinerWaits")) ||
    (waitsBehindDueRetries(history, job, stall.atMs) && allows("dueRetriesComeFirst"));
  const [first, ...others] = stall.jobs.filter((job) => !isExcused(job));
  if (first === undefined) return;
  const heldBytes = jobs.filter((job) => poison.some(({ key }) => key === job.key)).length * plan.payloadBytes;
  const isFull = plan.ordered && heldBytes >= (plan.memoryLimitBytes ?? Number.POSITIVE_INFINITY) / 2;
  const warnings = workers.flatMap((worker) => [...worker.warnings]).join("\n");
  const isNamed = poison.some(
    ({ key }) => stall.blockedKeys.includes(key) && new RegExp(`\\b${key}\\b`).test(warnings),
  );
  if (isFull && isNamed && allows("failingKeyFillsMemory")) return;
  const why = isFull ? "health() and the log do not both name the failing key" : "the memory is not full";
  yield {
    text: `job ${first.id} and ${others.length} others wait, and ${why}`,
    jobs: [first, ...poison],
    atMs: stall.atMs,
  };
}

/** Returns whether a job can wait for a loop on Exclusive or Failover in which a poison message is always due. */
function waitsBehindDueRetries(history: WorkerHistory, { entry }: Job, atMs: number): boolean {
  const { plan, workers } = history;
  const poison = poisonJobs(history);
  if (isShared(plan) || poison.length < 2 || poison.some(({ workMs }) => workMs < delayMsMin(plan))) return false;
  const holder = workers.find(
    (one) => one.stoppedMs > atMs && copiesAt(one, entry, atMs).some(({ attachment }) => attachment.lostMs > atMs),
  );
  const busy = poison.flatMap(({ attempts }) => attempts.findLast(({ startMs }) => startMs <= atMs)?.worker ?? []);
  return busy.some((worker) => !hasHandler(worker.way) && (holder ?? worker) === worker);
}

/**
 * A worker keeps no more payloads than its memory limit and the wire hold. A message counts as kept while it is in the
 * receiver queue, and from the arrival of a copy to the last attempt from that copy. The checker therefore misses a
 * payload that the client keeps but never uses.
 */
export function* memoryIsBounded({ plan, workers, attempts }: WorkerHistory, allows: Allows): Iterable<Violation> {
  const { memoryLimitBytes, payloadBytes, packing, batchMessagesMax, retryEnable } = plan;
  if (memoryLimitBytes === undefined) return;
  const entryBytes = payloadBytes * (packing === "batches" ? batchMessagesMax : 1);
  const partitions = partitionsOf(plan).length + (retryEnable ? 1 : 0);
  // Permits count messages, but a broker can answer each of them with a whole batch.
  const permittedBytes = (memoryLimitBytes * entryBytes) / payloadBytes;
  const wireBytes = allows("permitsCountMessages") ? permittedBytes + ENTRIES_ON_WIRE * partitions * entryBytes : 0;
  const bytesMax = memoryLimitBytes + wireBytes;
  for (const worker of workers) {
    const { kept, atMs } = peakOf(attempts.filter((attempt) => attempt.worker === worker));
    const bytes = Math.max(kept, worker.queuedMessagesMax) * payloadBytes;
    const batchBytes = worker.way === "runBatches" ? plan.maxMessages * plan.concurrency * payloadBytes : 0;
    if (bytes <= bytesMax || (bytes <= bytesMax + batchBytes && allows("runningBatchesAreFree"))) continue;
    const detail = `${kept} messages at ${atMs.toFixed(0)} ms, and up to ${worker.queuedMessagesMax} in its queue`;
    yield { text: `${worker.name} keeps ${bytes} bytes instead of at most ${bytesMax}: ${detail}`, jobs: [], atMs };
  }
}

/** Returns the most messages that a worker kept at once. It must have kept each from its arrival to its last attempt. */
function peakOf(attempts: readonly Attempt[]): { kept: number; atMs: number } {
  const changes = groups(attempts, ({ job }) => job)
    .flatMap((ofJob) => groups(ofJob, ({ copy }) => copy))
    .map((ofCopy) => ofCopy.at(-1) as Attempt)
    .flatMap(({ copy, startMs }) => [
      { atMs: copy.arrivedMs, by: 1 },
      { atMs: startMs, by: -1 },
    ]);
  let peak = { kept: 0, atMs: 0 };
  let kept = 0;
  for (const { atMs, by } of changes.sort((a, b) => a.atMs - b.atMs || a.by - b.by)) {
    kept += by;
    if (kept > peak.kept) peak = { kept, atMs };
  }
  return peak;
}

/** A loop that catches the errors of `receive` lets the event loop turn. */
export function* loopsDoNotFreeze({ workers }: WorkerHistory): Iterable<Violation> {
  for (const { name, way, frozenMs } of workers) {
    if (frozenMs < NEVER) yield { text: `the ${way} loop of ${name} freezes at ${frozenMs.toFixed(0)} ms` };
  }
}

/** No fault ends `run`, a loop or a stream, and every payload arrives intact. */
export function* workersSurvive({ workers }: WorkerHistory): Iterable<Violation> {
  for (const { name, errors } of workers) for (const error of errors) yield { text: `${name}: ${error}`, jobs: [] };
}
