import type { Allows } from "../../allowance-counter.ts";
import { mayBeRemoved } from "../job-states.ts";
import { type Attempt, type Job, NEVER, type TransactionAck, type WorkerHistory } from "../worker-history.ts";
import { firstArrivalMs, isBatch, pairs, type Violation, violationBy } from "./evidence.ts";

/** An attempt whose worker has asked for the commit of its transaction. */
interface Commit {
  readonly attempt: Attempt;
  readonly atMs: number;
  /** The answered requests of the transaction that name the attempt's entry. */
  readonly acks: readonly TransactionAck[];
}

/** Returns the commits of some attempts, in the order of their requests. */
function commitsOf(attempts: readonly Attempt[]): Commit[] {
  const commits = attempts.flatMap((attempt) => {
    const { acks = [], commitMs = NEVER } = attempt.worker.transactions.get(attempt.transaction ?? "") ?? {};
    const own = acks.filter(({ entries, answeredMs }) => entries.includes(attempt.entry) && answeredMs <= commitMs);
    return commitMs < NEVER ? [{ attempt, atMs: commitMs, acks: own }] : [];
  });
  return commits.sort((a, b) => a.atMs - b.atMs);
}

/** A broker cannot take back a message that a transaction holds, so a loss after its confirmation does not count. */
function knowsOfLoss({ attempt, acks }: Commit): boolean {
  return acks.some(({ answeredMs }) => attempt.copy.attachment.lostMs < answeredMs);
}

function knowsOfConflict({ acks }: Commit): boolean {
  return acks.some(({ isConflict }) => isConflict);
}

/** No transaction commits a delivery after its worker has learned that it lost the connection or the active role. */
export function* lostCopiesAreNotCommitted({ attempts }: WorkerHistory): Iterable<Violation> {
  for (const { attempt, atMs } of commitsOf(attempts).filter(knowsOfLoss)) {
    const text = `and commits it at ${atMs.toFixed(0)} ms, although it lost its copy at ${attempt.copy.attachment.lostMs.toFixed(0)} ms`;
    yield { ...violationBy(attempt, text), atMs };
  }
}

/** No transaction commits after the broker has answered one of its acknowledgements with a conflict. */
export function* conflictsAreFinal({ attempts }: WorkerHistory): Iterable<Violation> {
  for (const { attempt, atMs } of commitsOf(attempts).filter(knowsOfConflict))
    yield { ...violationBy(attempt, `and commits it at ${atMs.toFixed(0)} ms after a conflict`), atMs };
}

/** With transactions, a job has one result, unless it is a dead letter or an operator has removed or replayed it. */
export function* resultsAreExact(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  if (!history.plan.transactional) return;
  for (const job of history.jobs) {
    const mayLack = job.letters.length > 0 || mayBeRemoved(history, job);
    const surplus = job.results - 1 - resetsDuring(history, job);
    if (job.results === 0 ? mayLack : surplus <= 0) continue;
    if (surplus > 0 && surplus <= missedConflicts(history, job) && allows("missedConflict")) continue;
    yield { text: `job ${job.id} has ${job.results} results`, jobs: [job] };
  }
}

/** Counts the resets of the cursor between the first and the last attempt of a job. */
function resetsDuring({ incidents }: WorkerHistory, job: Job): number {
  const lastMs = job.attempts.at(-1)?.startMs ?? 0;
  return incidents.filter(
    ({ what, fromMs, untilMs }) =>
      what.includes("resets the cursor") && fromMs <= lastMs && untilMs >= firstArrivalMs(job),
  ).length;
}

/** Counts the commits of a batched job whose worker could not know that another worker was committing it too. */
function missedConflicts(history: WorkerHistory, job: Job): number {
  if (history.plan.pulsarVersion === undefined) return 0;
  const isUnaware = (commit: Commit): boolean => !knowsOfLoss(commit) && !knowsOfConflict(commit);
  return pairs(commitsOf(job.attempts)).filter(
    ([first, second]) =>
      first.attempt.worker !== second.attempt.worker &&
      first.attempt.entry === second.attempt.entry &&
      isBatch(history, first.attempt.entry) &&
      isUnaware(first) &&
      isUnaware(second),
  ).length;
}
