import type { Random } from "@pulsewire/runtime";
import { pick } from "../pick.ts";
import { type JobPlan, usesTransaction, type WorkerPlan } from "./worker-plan.ts";

/** The lower seeds find the mutations, so their events must stay as they are. */
const FIRST_SEED = 10_000;
/** The share of the suitable plans in which jobs block the event loop. */
const BLOCKING_SHARE = 0.3;
/** Each repeat of a blocking job can repeat the whole backlog, so large plans would take too long. */
const JOBS_MAX = 300;

/** Each block lasts more than two keep-alive intervals of the brokers. The last one also outlasts those of the client. */
const TIMES = [
  { keepAliveMs: 2_000, blockMs: 4_500 },
  { keepAliveMs: 2_000, blockMs: 7_000 },
  { keepAliveMs: 30_000, blockMs: 70_000 },
] as const;

/** Returns the plan, or the same one with jobs that block the event loop. */
export function withBlocking(plan: WorkerPlan, seed: number, random: Random): WorkerPlan {
  if (seed < FIRST_SEED || !mayBlock(plan) || random.float() >= BLOCKING_SHARE) return plan;
  return { ...plan, blocking: { blockers: pick(random, [1, 1, 2, 3]), ...pick(random, TIMES) } };
}

/** The client cannot repeat the acknowledgements of a transaction. The checkers of a trouble need a worker that can react. */
function mayBlock({ transactional, commits, kinds, trouble, jobs }: WorkerPlan): boolean {
  const hasTransactions = transactional || commits || kinds.some(usesTransaction);
  return !hasTransactions && trouble === undefined && jobs <= JOBS_MAX;
}

/** Lets some of the jobs block the event loop in each call, and then succeed. */
export function withBlockers(jobs: readonly JobPlan[], { blocking }: WorkerPlan, random: Random): JobPlan[] {
  const ids = Array.from({ length: blocking?.blockers ?? 0 }, () => random.integer(jobs.length));
  return jobs.map((job) => (ids.includes(job.id) ? { ...job, blocks: true, failures: 0, crashes: false } : job));
}
