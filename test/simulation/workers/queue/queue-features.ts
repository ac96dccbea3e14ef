import type { JobState } from "@pulsewire/client/admin";
import type { Random } from "@pulsewire/runtime";
import { pick } from "../../pick.ts";
import type { Job } from "../worker-history.ts";
import type { JobPlan, PutOff, QueueFeatures, WorkerPlan } from "../worker-plan.ts";

/** The shortest delay in ms with which a job has to leave the topic of its queue. */
export const LONG_DELAY_MS = 60_000;

/** Returns the plan of a queue with features. A seed has none, a few or most of them. */
export function withFeatures(plan: WorkerPlan, random: Random): WorkerPlan {
  const share = pick(random, [0, 0.2, 0.2, 0.4, 0.7]);
  const draw = <T>(none: T, choices: readonly T[]): T => (random.float() < share ? pick(random, choices) : none);
  const longShare = random.float() < 0.7 ? draw(0, [0.1, 0.5]) : 0;
  const mergeKeys = draw(0, [1, 3, 10]);
  const longWindowsMs = longShare > 0 ? [LONG_DELAY_MS, LONG_DELAY_MS] : [2_000, 0];
  const features: QueueFeatures = {
    putOffErrors: draw([], [["PostponeError"], ["UnavailableError"], ["PostponeError", "UnavailableError"]]),
    longShare,
    lacksDelayedTopic: random.float() < 0.25,
    operations: (["queuePaused", "jobRemoved", "stateCleared", "recordsCompacted"] as const).filter(
      () => random.float() < share,
    ),
    scheduleSeconds: draw([], [[1], [3], [1, 2], [5, 3]]),
    mergeKeys,
    mergeWindowMs: mergeKeys > 0 ? pick(random, [0, 0, 500, ...longWindowsMs]) : 0,
  };
  return { ...plan, features };
}

export const featuresOf = ({ features }: WorkerPlan): QueueFeatures => features as QueueFeatures;

/** Returns the names of the features that are in use. */
export function namesOf({ putOffErrors, longShare, operations, scheduleSeconds, mergeKeys }: QueueFeatures): string[] {
  const counts = { "long delays": longShare, schedules: scheduleSeconds.length, merging: mergeKeys };
  return [
    ...putOffErrors,
    ...operations,
    ...Object.entries(counts).flatMap(([name, count]) => (count > 0 ? name : [])),
  ];
}

/** Returns what `mergeBy` returns for a job. Every fifth job has no key. */
export function mergeKeyOf(plan: WorkerPlan, id: number): string | undefined {
  const { mergeKeys } = featuresOf(plan);
  return mergeKeys === 0 || id % 5 === 3 ? undefined : `m${Math.floor(id / 2) % mergeKeys}`;
}

/** Returns the time in ms for which a new job waits. A schedule and a foreign producer apply no window. */
export function delayMsOf({ features }: WorkerPlan, { delayMs, isBatched, tick }: Job): number {
  return delayMs || (isBatched || tick ? 0 : (features?.mergeWindowMs ?? 0));
}

/** Returns the state whose topic has to store a new job. */
export function firstStateOf(plan: WorkerPlan, job: Job): JobState {
  return delayMsOf(plan, job) >= LONG_DELAY_MS && !plan.features?.lacksDelayedTopic ? "delayed" : "waiting";
}

/** Gives the jobs of a queue their merge keys, long delays and postponements. */
export function withJobFeatures(jobs: readonly JobPlan[], plan: WorkerPlan, random: Random): JobPlan[] {
  const { putOffErrors, longShare } = featuresOf(plan);
  const putOffShare = putOffErrors.length === 0 ? 0 : Math.min(0.5, pick(random, [2, 10]) / jobs.length);
  const drawPutOff = (): PutOff | undefined =>
    random.float() < 0.2
      ? undefined
      : { error: pick(random, putOffErrors), retryAfterMs: pick(random, [undefined, 300, 2_000, 4_000]) };
  return jobs.map((job) => {
    const isLong = !job.isBatched && random.float() < longShare;
    const putsOff = !job.blocks && job.workMs < 10_000 && random.float() < putOffShare;
    return {
      ...job,
      mergeKey: mergeKeyOf(plan, job.id),
      ...(isLong && { delayMs: LONG_DELAY_MS + pick(random, [-1, 0, 0, 4_000]) }),
      ...(putsOff && { putOffs: Array.from({ length: 1 + random.integer(4) }, drawPutOff) }),
    };
  });
}
