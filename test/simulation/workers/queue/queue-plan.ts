import { defineQueue, type QueueDefinition, type Schedule } from "@pulsewire/client";
import type { JobState } from "@pulsewire/client/admin";
import type { Random } from "@pulsewire/runtime";
import { pick } from "../../pick.ts";
import type { PlannedStorage } from "../../plan.ts";
import {
  attemptsMax,
  delayMsMax,
  delayMsMin,
  drawJobs,
  FAULTS,
  type JobPlan,
  QUEUE_FAULTS,
  type QueueChoices,
  retryTopicOf,
  TOPIC,
  type WorkerPlan,
} from "../worker-plan.ts";
import { featuresOf, mergeKeyOf } from "./queue-features.ts";

export const MARKS_TOPIC: string = `${TOPIC}-workers-STARTS`;

/** Returns whether a seed of `workers` runs a queue. The mutations of the other workers are found by lower seeds. */
export const runsQueue = (seed: number): boolean => seed >= 10_000 && seed % 4 === 0;

/** Returns the time in ms between a failed attempt, counted from 1, and the next one. */
export const retryDelayMs = (plan: WorkerPlan, attempt: number): number =>
  Math.min(delayMsMin(plan) * 2 ** (attempt - 1), delayMsMax(plan));

/** Returns the topics from which the workers take jobs, by the state of these jobs. */
export function topicsOf(plan: WorkerPlan): Map<JobState, string> {
  const topics = new Map<JobState, string>([["waiting", TOPIC]]);
  if (!featuresOf(plan).lacksDelayedTopic) topics.set("delayed", `${TOPIC}-workers-DELAYED`);
  return topics.set("retrying", retryTopicOf(plan));
}

export function queueOf(plan: WorkerPlan, schedules: Record<string, Schedule> = {}): QueueDefinition {
  const { mergeKeys, mergeWindowMs } = featuresOf(plan);
  const mergeBy = (job: Uint8Array): string | undefined =>
    mergeKeyOf(plan, Number.parseInt(Buffer.from(job).toString(), 10));
  return defineQueue(TOPIC, {
    ...(mergeKeys > 0 && { mergeBy, mergeWindowMs }),
    schedules,
    attempts: attemptsMax(plan),
    retryBackoff: (retries) => retryDelayMs(plan, retries + 1),
    handlerTimeoutMs: plan.ackTimeoutMs as number,
    sendTimeoutMs: 0,
    blockIfQueueFull: true,
  });
}

type Profile = (random: Random) => Partial<WorkerPlan & Omit<QueueChoices, "profile">>;

/** Each profile replaces some choices, so that a rare situation occurs often. */
const PROFILES: Readonly<Record<string, Profile>> = {
  mixed: () => ({}),
  /** Only the workers fail, so the promises about time apply throughout. */
  fleet: (random) => ({
    faults: (["workerJoins", "workerDrains", "workerKilledInDrain", "workerCrashes", "consumerPaused"] as const).filter(
      () => random.float() < 0.6,
    ),
  }),
  /** Both topics have a backlog. */
  turns: (random) => ({
    workers: pick(random, [1, 2, 3]),
    jobs: 300,
    backlogShare: 0.99,
    maxRedeliverCount: 3,
    delayMs: pick(random, [200, 1_000]),
    failures: [1, 2, 3],
    kinds: ["throw"],
    workMs: pick(random, [[50], [10, 200]]),
    crashing: 0,
    faults: pick(random, [[], ["workerDrains"]] as const),
  }),
  /** Many quick jobs keep the workers busy. */
  busy: (random) => ({ workers: pick(random, [1, 2]), jobs: 600, failures: [0], workMs: [0, 5], faults: [] }),
  /** Jobs crash their workers. */
  crashes: (random) => ({
    crashing: pick(random, [1, 2, 3]),
    faults: pick(random, [[], [], ["workerDrains"], ["topicUnloaded"]] as const),
  }),
  /** A few jobs outlast many faults, and the default limit of a drain. */
  long: (random) => ({
    workers: 2 + random.integer(3),
    jobs: 4 + random.integer(6),
    backlogShare: 0.7,
    ackTimeoutMs: 60_000,
    failures: pick(random, [[0], [0], [0, 1]]),
    poisoned: 0,
    kinds: ["throw"],
    workMs: [15_000, 45_000],
    batchedShare: 0,
    crashing: 0,
    faults: pick(random, [
      ["workerKilledInDrain"],
      ["workerDrains"],
      ["topicUnloaded", "topicMoved", "namespaceUnloaded"],
      ["connectionsCut"],
      ["workerKilledInDrain", "topicUnloaded", "connectionsCut", "brokerCrashed"],
    ] as const),
    faultEveryMs: 1_000,
  }),
};

export function drawQueuePlan(random: Random, storage?: PlannedStorage): WorkerPlan {
  const profile = pick(random, ["mixed", "mixed", "fleet", "crashes", "long", ...Object.keys(PROFILES)]);
  const drawn = pick(random, ["memory", "memory", "memory", "disks"] as const);
  const onDisks = (storage ?? drawn) === "disks";
  const faultShare = pick(random, [0.15, 0.15, 0.3, 0.6, 1]);
  const { concurrencies, delaysMs, batchedShare, crashing, ...choices } = {
    workers: 1 + random.integer(4),
    concurrencies: Array.from({ length: 3 }, () => pick(random, [1, 1, 2, 3, 5, 12])),
    ackTimeoutMs: pick(random, [3_000, 10_000]),
    delayMs: pick(random, [200, 900, 3_000]),
    backsOff: random.float() < 0.5,
    maxRedeliverCount: pick(random, [0, 1, 2, 4]),
    jobs: 20 + random.integer(60),
    backlogShare: pick(random, [0.2, 0.5, 0.9]),
    failures: pick(random, [[0], [0, 0, 0, 0, 1, 2], [0, 1]]),
    poisoned: random.integer(3),
    kinds: pick(random, [["throw"], ["throw", "throw", "negative", "silence"]] as const),
    workMs: pick(random, [[0], [0, 0, 30], [10, 200, 600], [0, 0, 30, 2_500]]),
    delaysMs: pick(random, [[0], [0, 0, 0, 700, 2_500]]),
    batchedShare: pick(random, [0, 0, 0.3]),
    crashing: pick(random, [0, 0, 1]),
    pulsarVersion: pick(random, [undefined, undefined, "3.0", "4.0", "4.2", "4.2"] as const),
    brokers: pick(random, [1, 2]),
    networkDelayMsMax: pick(random, [1, 5, 20]),
    faults: [...FAULTS, ...QUEUE_FAULTS].filter(
      (name) => random.float() < faultShare && (onDisks || name !== "powerCut"),
    ),
    faultEveryMs: pick(random, [1_000, 2_000, 5_000]),
    ...PROFILES[profile]?.(random.fork("profile")),
  };
  return { ...FIXED, ...choices, queue: { profile, concurrencies, delaysMs, batchedShare, crashing, onDisks } };
}

/** What a queue does not leave to its application. The batches are those of the foreign producer. */
const FIXED = {
  profile: "fleet",
  type: "Shared",
  ways: ["run"],
  ordered: false,
  concurrency: 0,
  receiverQueueSize: 0,
  memoryLimitBytes: undefined,
  retryEnable: true,
  defined: true,
  transactional: false,
  commits: false,
  maxMessages: 1,
  maxWaitMs: 0,
  onError: undefined,
  partitions: 0,
  packing: "batches",
  batchMessagesMax: 4,
  encrypted: false,
  keys: 1,
  payloadBytes: 20,
} as const;

export function drawQueueJobs(random: Random, plan: WorkerPlan): JobPlan[] {
  const { delaysMs, batchedShare, crashing } = plan.queue as QueueChoices;
  const crashers = Array.from({ length: crashing }, () => random.integer(plan.jobs));
  return drawJobs(random, plan).map((job) => {
    const isBatched = random.float() < batchedShare;
    return { ...job, isBatched, delayMs: isBatched ? 0 : pick(random, delaysMs), crashes: crashers.includes(job.id) };
  });
}

/** Returns the concurrency of the worker with a name such as `w3`. */
export function concurrencyOf({ queue }: WorkerPlan, name: string): number {
  const { concurrencies } = queue as QueueChoices;
  return concurrencies[Number(name.slice(1)) % concurrencies.length] as number;
}
