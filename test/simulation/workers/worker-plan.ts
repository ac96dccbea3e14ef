import type { SubscriptionType } from "@pulsewire/client";
import type { Random } from "@pulsewire/runtime";
import { pick } from "../pick.ts";

export const TOPIC = "persistent://public/default/jobs";
export const RETRY_TOPIC = "persistent://public/default/retries";
export const DEAD_TOPIC = "persistent://public/default/dead";
export const RESULT_TOPIC = "persistent://public/default/results";
export const SUBSCRIPTION = "s";
export const WORKERS_MAX = 5;
export const DRAIN_MS_MAX = 20_000;
export const TRANSACTION_MS = 5_000;

const TYPES = ["Exclusive", "Failover", "Shared", "Key_Shared"] as const;
const VERSIONS = ["2.10", "3.0", "4.0", "4.0", "4.2"] as const;
const WAYS = [
  "run",
  "listener",
  "for await",
  "receive",
  "batchReceive",
  "RxJS",
  "RxJS with own consumer",
  "compat listener",
  "compat receive",
] as const;
const PLAIN_FAILURES = ["throw", "negative"] as const;
const TRANSACTION_FAILURES = ["abort", "abort and throw", "open transaction", "conflict"] as const;
const FAILURES = [...PLAIN_FAILURES, ...TRANSACTION_FAILURES, "silence"] as const;

const DEPLOYMENT_FAULTS = ["workerJoins", "workerDrains"] as const;
const WORKER_FAULTS = ["workerCloses", "workerCrashes", "workerPaused", "consumerPaused", "databaseDown"] as const;
const OPERATOR_FAULTS = ["backlogCleared", "messagesSkipped", "messagesExpired", "cursorReset"] as const;
/** These return to the first job, so they remove none. Only the profile `rewind` has them. */
const REWIND_FAULTS = ["cursorRewound", "workerSeeks"] as const;
const CLUSTER_FAULTS = [
  "topicUnloaded",
  "topicMoved",
  "brokerCrashed",
  "connectionsCut",
  "clientCutOff",
  "connectionsStalled",
] as const;
/** Only the plans of queues have these. */
export const QUEUE_FAULTS = ["workerKilledInDrain", "namespaceUnloaded", "powerCut"] as const;
export const FAULTS = [...DEPLOYMENT_FAULTS, ...WORKER_FAULTS, ...OPERATOR_FAULTS, ...CLUSTER_FAULTS] as const;

/** How a handler learns that its database is down. Only `unavailable` tells the client. */
export const DATABASE_TROUBLES = ["unavailable", "errors", "timeouts"] as const;
/** The troubles that begin before the workers, which would otherwise have what they need already. */
export const EARLY_TROUBLES = ["dead-letter topic", "key store", "registry"] as const;
const TROUBLES = [...DATABASE_TROUBLES, ...EARLY_TROUBLES, "hanging call", "coordinator"] as const;

/** A long fault that no message is to blame for. */
export type TroubleKind = (typeof DATABASE_TROUBLES | typeof EARLY_TROUBLES)[number] | "hanging call" | "coordinator";
/** The API through which a worker gets its messages. */
export type Way = (typeof WAYS)[number] | "runBatches";
/** How a handler fails. With `silence`, it lets the ack timeout pass. */
export type FailureKind = (typeof PLAIN_FAILURES | typeof TRANSACTION_FAILURES)[number] | "silence";
export type FaultName = (
  | typeof DEPLOYMENT_FAULTS
  | typeof WORKER_FAULTS
  | typeof OPERATOR_FAULTS
  | typeof REWIND_FAULTS
  | typeof CLUSTER_FAULTS
  | typeof QUEUE_FAULTS
)[number];

/** What a seed determines. An option of the client that is `undefined` keeps its default. */
export interface WorkerPlan {
  profile: keyof typeof PROFILE_PERCENT;
  type: SubscriptionType;
  /** Number of workers at the start. */
  workers: number;
  /** Each new worker takes the next of these. */
  ways: readonly Way[];
  ordered: boolean;
  concurrency: number;
  receiverQueueSize: number | undefined;
  memoryLimitBytes: number | undefined;
  ackTimeoutMs: number | undefined;
  delayMs: number | undefined;
  /** Whether the delay doubles with each of the first two retries. */
  backsOff: boolean;
  /** `undefined` if there is no dead-letter topic. */
  maxRedeliverCount: number | undefined;
  retryEnable: boolean;
  /** Whether the application uses `defineTopic`, `client.send`, `FinalError` and the pause of handlers. */
  defined: boolean;
  /** Whether `run` and `runBatches` call their handler in a transaction, in which it sends a result. */
  transactional: boolean;
  maxMessages: number;
  maxWaitMs: number;
  /** The decision of `run` about a failed message. */
  onError: "negativeAcknowledge" | undefined;
  partitions: number;
  packing: "single" | "batches" | "chunks";
  batchMessagesMax: number;
  encrypted: boolean;
  jobs: number;
  keys: number;
  payloadBytes: number;
  /** Share of the jobs that are sent at the start. The others follow during the faults. */
  backlogShare: number;
  /** Each job draws its number of failing attempts from these. */
  failures: readonly number[];
  /** Number of further jobs that always fail. */
  poisoned: number;
  kinds: readonly FailureKind[];
  /** Whether half of the jobs are acknowledged in a transaction. */
  commits: boolean;
  /** Each job draws the duration of its handler from these. */
  workMs: readonly number[];
  /** If set, the database confirms writes only at multiples of this time, so that the calls of all workers end together. */
  confirmEveryMs?: number;
  /** The version that the brokers behave as. Transactions are always enabled. */
  pulsarVersion: (typeof VERSIONS)[number] | undefined;
  brokers: number;
  networkDelayMsMax: number;
  faults: readonly FaultName[];
  faultEveryMs: number;
  trouble?: TroubleKind;
  troubleMs?: number;
  /** What an `UnavailableError` asks for, usable or not. */
  retryAfterMs?: unknown;
  /** Whether the errors of the key store or the registry do not say that it is down. */
  isUnclear?: boolean;
  /** What the workers' probe does while the database is down. */
  probe?: "throws" | "returns false" | "hangs";
  /** The duration of a probe. With 0, it is synchronous. */
  probeMs?: number;
  probeTimeoutMs?: number | undefined;
  /** Set if the application uses `defineQueue`. `ackTimeoutMs` is then its `handlerTimeoutMs`. */
  queue?: QueueChoices;
  /** Set together with `queue`. */
  features?: QueueFeatures;
  /** Set if some jobs block the event loop of their worker. */
  blocking?: BlockingChoices;
}

export interface BlockingChoices {
  /** Maximum number of such jobs. */
  readonly blockers: number;
  readonly blockMs: number;
  /** The keep-alive interval of the brokers. */
  readonly keepAliveMs: number;
}

export interface QueueChoices {
  readonly profile: string;
  /** Each new worker takes the next of these. */
  readonly concurrencies: readonly number[];
  /** Each job draws its delay from these. */
  readonly delaysMs: readonly number[];
  /** Share of the jobs that come from a producer with batches. */
  readonly batchedShare: number;
  /** Number of jobs that crash their worker. */
  readonly crashing: number;
  readonly onDisks: boolean;
}

/** How a call puts off its job. */
export interface PutOff {
  readonly error: "PostponeError" | "UnavailableError";
  readonly retryAfterMs: number | undefined;
}

export type Operation = "queuePaused" | "jobRemoved" | "stateCleared" | "recordsCompacted";

/** What the application uses of its queue, besides plain jobs. */
export interface QueueFeatures {
  /** The errors with which some jobs put themselves off. */
  readonly putOffErrors: readonly PutOff["error"][];
  /** Share of the jobs with a delay of about a minute. */
  readonly longShare: number;
  /** Whether the queue has no topic for long delays, as after the `apply` of version 0.7. */
  readonly lacksDelayedTopic: boolean;
  /** What an operator does at random times. */
  readonly operations: readonly Operation[];
  /** The interval of each schedule in seconds. The second schedule has a cron expression. */
  readonly scheduleSeconds: readonly number[];
  /** The number of merge keys. With 0, the queue has no `mergeBy`. */
  readonly mergeKeys: number;
  readonly mergeWindowMs: number;
}

/** A message, and what its handler does. */
export interface JobPlan {
  /** Also the version that the handler writes for the key. */
  readonly id: number;
  readonly key: string;
  /** Number of attempts that fail, over all workers. */
  readonly failures: number;
  /** How the attempts fail, in turn. */
  readonly kinds: readonly FailureKind[];
  readonly commits: boolean;
  /** Whether its errors are final. */
  readonly isFinal: boolean;
  readonly workMs: number;
  /** Whether each call that writes it then blocks the event loop. */
  readonly blocks?: boolean;
  // Only the jobs of a queue have the rest.
  readonly delayMs?: number;
  readonly isBatched?: boolean;
  /** Whether it crashes its worker after `workMs`. */
  readonly crashes?: boolean;
  /** How each of its first calls puts it off, if it does. */
  readonly putOffs?: readonly (PutOff | undefined)[] | undefined;
  /** Set if it can merge with other jobs. */
  readonly mergeKey?: string | undefined;
}

/** The number of failures of a poison message. */
export const ALWAYS: number = Number.POSITIVE_INFINITY;

export const subscriptionOf = ({ queue }: WorkerPlan): string => (queue ? "workers" : SUBSCRIPTION);
export const retryTopicOf = ({ queue }: WorkerPlan): string => (queue ? `${TOPIC}-workers-RETRY` : RETRY_TOPIC);
export const deadTopicOf = ({ queue }: WorkerPlan): string => (queue ? `${TOPIC}-workers-DLQ` : DEAD_TOPIC);
export const isShared = ({ type }: Pick<WorkerPlan, "type">): boolean => type === "Shared" || type === "Key_Shared";
/** Returns whether the brokers behave as Pulsar up to 4.0. */
export const isOldPulsar = ({ pulsarVersion }: WorkerPlan): boolean =>
  pulsarVersion !== undefined && pulsarVersion < "4.1";
/** Returns whether the brokers lack batch indexes. Transactions that acknowledge parts of batches need them. */
export function lacksBatchIndexes(plan: WorkerPlan): boolean {
  return isOldPulsar(plan) && !(plan.transactional || plan.commits || plan.kinds.some(usesTransaction));
}
export const isCompat = (way: Way): boolean => way.startsWith("compat");
/** Returns whether the client acknowledges a message whose handler returns. */
export const settlesItself = (way: Way): boolean => way.startsWith("run") || way.startsWith("RxJS");
/** Returns whether the client calls the application, and so knows when it works on a message. */
export const hasHandler = (way: Way): boolean => settlesItself(way) || way.endsWith("listener");
export const usesTransaction = (kind: string): boolean => TRANSACTION_FAILURES.some((other) => other === kind);
/** Returns whether a single worker runs without faults. A blocked event loop is a fault. */
export const isCalm = ({ workers, faults, blocking }: WorkerPlan): boolean =>
  workers === 1 && faults.length === 0 && blocking === undefined;
/** Returns whether the errors of the handler do not say that the database is down. */
export const needsProbe = ({ trouble }: WorkerPlan): boolean => trouble === "errors" || trouble === "timeouts";
export const takesBreaker = (way: Way): boolean => hasHandler(way) && !isCompat(way);
export const timeLimitMs = ({ ackTimeoutMs = Number.POSITIVE_INFINITY, transactional }: WorkerPlan): number =>
  transactional ? Math.min(ackTimeoutMs, TRANSACTION_MS) : ackTimeoutMs;
export const delayMsMin = ({ delayMs }: WorkerPlan): number => delayMs ?? 60_000;
export const delayMsMax = (plan: WorkerPlan): number => delayMsMin(plan) * (plan.backsOff ? 4 : 1);
/** Returns the number of failed attempts after which a message is a dead letter. */
export const attemptsMax = ({ maxRedeliverCount }: WorkerPlan): number => (maxRedeliverCount ?? ALWAYS) + 1;

/** The choices that do not depend on each other. */
type Choices = Omit<WorkerPlan, "profile" | "pulsarVersion" | "ways" | keyof Service>;
type Service = Pick<WorkerPlan, "defined" | "transactional" | "maxMessages" | "maxWaitMs">;

const NO_SERVICE: Service = { defined: false, transactional: false, maxMessages: 1, maxWaitMs: 0 };

/** Each profile replaces some choices, so that a rare situation occurs often. */
const PROFILES: Record<WorkerPlan["profile"], (random: Random) => Partial<Choices>> = {
  fleet: () => ({}),
  /** One worker that fails in every way. Its attempts can be counted exactly. */
  solo: (random) => ({
    workers: 1,
    jobs: 24,
    keys: 3,
    backlogShare: 1,
    batchMessagesMax: 4,
    encrypted: pick(random, [false, true]),
    ackTimeoutMs: pick(random, [undefined, 3_000]),
    delayMs: 200,
    maxRedeliverCount: 3,
    retryEnable: false,
    onError: "negativeAcknowledge",
    failures: [0, 0, 0, 1, 2, ALWAYS],
    poisoned: 0,
    kinds: drawKinds(random),
    commits: pick(random, [true, true, true, false]),
    workMs: [0, 0, 30],
    faults: pick(random, [[], [], ["topicUnloaded"]] as const),
    faultEveryMs: 1_500,
  }),
  /** Busy workers are replaced one after the other. */
  deployment: (random) => ({
    // The broker counts redeliveries only on these two types.
    type: pick(random, [...TYPES, "Shared", "Shared", "Key_Shared"] as const),
    workers: 2 + random.integer(2),
    jobs: 120,
    maxRedeliverCount: pick(random, [1, 1, 3]),
    failures: pick(random, [
      [0, 1],
      [0, 0, 0, 1],
    ]),
    backlogShare: 1,
    workMs: [300, 600],
    faults: [...DEPLOYMENT_FAULTS, ...pick(random, [[], ["topicUnloaded"]] as const)],
    faultEveryMs: 1_000,
  }),
  /** The subscription is rewound while slow handlers run, and no acknowledgement has been sent for a while. */
  rewind: (random) => ({
    type: pick(random, ["Exclusive", "Failover", "Key_Shared", "Key_Shared"] as const),
    workers: pick(random, [1, 2, 2, 3]),
    ordered: true,
    ackTimeoutMs: undefined,
    delayMs: 200,
    retryEnable: false,
    jobs: 10 + random.integer(15),
    keys: pick(random, [2, 4]),
    failures: pick(random, [[0], [0], [0, 0, 0, 1]]),
    poisoned: 0,
    kinds: PLAIN_FAILURES,
    commits: false,
    workMs: [0, 0, 30, 4_000],
    faults: [
      ...pick(random, [REWIND_FAULTS, [pick(random, REWIND_FAULTS)]]),
      ...pick(random, [[], [], ["topicUnloaded"], ["cursorReset"], DEPLOYMENT_FAULTS] as const),
    ],
    faultEveryMs: 3_000,
  }),
  /** Batches change their worker during a transaction, and the old and the new call end together. */
  takeover: (random) => ({
    type: pick(random, [...TYPES, "Failover", "Failover", "Failover"] as const),
    workers: 2,
    partitions: pick(random, [0, 2, 3, 3]),
    packing: "batches",
    batchMessagesMax: pick(random, [2, 3, 5]),
    ackTimeoutMs: undefined,
    delayMs: 200,
    jobs: 60,
    keys: 3,
    backlogShare: 1,
    failures: pick(random, [[0], [0], [0, 0, 0, 0, 0, 0, 0, 1]]),
    poisoned: 0,
    kinds: PLAIN_FAILURES,
    workMs: [0],
    confirmEveryMs: pick(random, [1_500, 3_000]),
    faults: [
      ...DEPLOYMENT_FAULTS,
      ...pick(random, [[], ["topicUnloaded"], ["connectionsCut"], ["workerPaused"]] as const),
    ],
    faultEveryMs: 1_500,
  }),
  /** A failing message stays until an operator removes it. */
  poison: (random) => ({
    maxRedeliverCount: undefined,
    poisoned: 2,
    faults: pick(random, [[], [pick(random, OPERATOR_FAULTS)], ["backlogCleared"]] as const),
    faultEveryMs: 5_000,
  }),
  /** The backlog of one key exceeds the default receiver queue. */
  backlog: (random) => ({
    jobs: 2_200 + random.integer(600),
    keys: pick(random, [2, 20]),
    backlogShare: 1,
    receiverQueueSize: undefined,
    packing: pick(random, ["single", "batches", "batches"] as const),
    batchMessagesMax: pick(random, [20, 200]),
    failures: [...Array.from({ length: 99 }, () => 0), 1],
    kinds: PLAIN_FAILURES,
    commits: false,
    workMs: [0, 0, 20],
  }),
  /** The backlog exceeds the memory limit many times. */
  memory: (random) => ({
    workers: pick(random, [1, 1, 2]),
    jobs: 300,
    payloadBytes: 2_048,
    memoryLimitBytes: 64 * 1_024,
    backlogShare: 1,
    batchMessagesMax: 4,
    delayMs: 3_000,
    failures: pick(random, [[0], [0], [1]]),
    kinds: PLAIN_FAILURES,
    commits: false,
    workMs: [0, 30],
    faults: pick(random, [[], ["databaseDown"], ["databaseDown", "topicUnloaded", "workerDrains"]] as const),
  }),
  /** Every message fails once. The queue is short, so only failed messages can fill the memory. */
  outage: (random) => ({
    ...PROFILES.memory(random),
    ordered: false,
    receiverQueueSize: 5,
    onError: "negativeAcknowledge",
    failures: [1],
    workMs: [0],
  }),
};

const PROFILE_PERCENT = {
  fleet: 36,
  rewind: 6,
  takeover: 6,
  solo: 22,
  deployment: 10,
  poison: 10,
  backlog: 4,
  memory: 4,
  outage: 2,
};

/** The share of the plans that `asService` changes. */
const SERVICE_SHARE = 0.3;

/** The share of the plans whose brokers behave as a version of Pulsar. */
const VERSION_SHARE = 1 / 3;

/** The share of the plans of the profiles `fleet` and `deployment` that `withTrouble` changes. */
const TROUBLE_SHARE = 0.55;

/** The share of the plans that get a probe although they need none. */
const PROBE_SHARE = 0.2;

/** Draws a plan. The same random numbers give the same plan. */
export function drawWorkerPlan(random: Random): WorkerPlan {
  const plan = drawWorkload(random);
  const probing = random.fork("probe");
  const hasProbe = probing.float() < PROBE_SHARE || needsProbe(plan);
  if (!hasProbe || !plan.ways.some(takesBreaker)) return plan;
  return {
    ...plan,
    probe: pick(probing, ["throws", "returns false", "hangs"] as const),
    probeMs: pick(probing, [0, 5, 5, 150, 1_500]),
    probeTimeoutMs: pick(probing, [undefined, 2_000]),
  };
}

function drawWorkload(random: Random): WorkerPlan {
  const weighted = Object.entries(PROFILE_PERCENT).flatMap(([name, percent]) => Array<string>(percent).fill(name));
  const profile = pick(random, weighted) as WorkerPlan["profile"];
  const choices = reconciled({ ...drawChoices(random.fork("choices")), ...PROFILES[profile](random.fork("profile")) });
  // `run` is the most common way, and few plans permit `compat`, so both count twice.
  const possible = ["run" as const, ...WAYS, ...WAYS.filter(isCompat)].filter((way) => supports(way, choices));
  const drawWays = (): Way[] => Array.from({ length: pick(random, [1, 1, 3]) }, () => pick(random, possible));
  const ways = profile === "outage" && random.float() < 0.5 ? ["run" as const] : drawWays();
  const pulsarVersion = drawVersion(random.fork("version"), choices);
  const plan = { profile, pulsarVersion, ways, ...choices, ...NO_SERVICE };
  const service = random.fork("service");
  const trouble = random.fork("trouble");
  if (profile === "takeover") return { ...asService(plan, service), pulsarVersion: "4.2", transactional: true };
  if ((profile === "fleet" || profile === "deployment") && trouble.float() < TROUBLE_SHARE)
    return withTrouble(plan, trouble);
  return service.float() < SERVICE_SHARE ? asService(plan, service) : plan;
}

/** Returns a plan with one long fault, which outlasts the retries of a message. */
function withTrouble(base: WorkerPlan, random: Random): WorkerPlan {
  const trouble = pick(random, [...TROUBLES, "unavailable", "unavailable", "errors", "errors"] as const);
  const isEarly = EARLY_TROUBLES.some((kind) => kind === trouble);
  const choices = reconciled({
    ...base,
    trouble,
    troubleMs: pick(random, [5_000, 40_000, 100_000, 150_000]),
    retryAfterMs:
      trouble === "unavailable"
        ? pick(random, [undefined, undefined, 2_000, 25_000, 0, -1, Number.NaN, Number.POSITIVE_INFINITY, "soon"])
        : undefined,
    workers: pick(random, [1, base.workers]),
    // A nearly idle topic gets one job at a time.
    ...(random.float() < 0.25 ? { jobs: 12, backlogShare: 0.1 } : { backlogShare: pick(random, [0.2, 0.5, 0.8]) }),
    ackTimeoutMs: trouble === "timeouts" ? 3_000 : base.ackTimeoutMs,
    delayMs: base.delayMs ?? 1_000,
    maxRedeliverCount: base.maxRedeliverCount ?? 2,
    encrypted: base.encrypted || trouble === "key store",
    failures: pick(random, [[0], [0, 0, 0, 0, 0, 0, 1, 2]]),
    poisoned: trouble === "dead-letter topic" ? 2 : base.poisoned,
    kinds: ["throw"],
    commits: false,
    faults: pick(random, [[], base.faults.filter((fault) => fault !== "databaseDown")]),
  });
  const meetsIt = (way: Way): boolean => (isCompat(way) ? trouble === "dead-letter topic" : isEarly || hasHandler(way));
  const possible = WAYS.filter((way) => supports(way, choices) && meetsIt(way));
  const ways = base.ways.map(() => pick(random, possible));
  // A loop gets an unclear error of the registry, and decides itself what it means.
  // After one of the key store, the ack timeout of a Shared subscription passes the message on.
  const passesOn = choices.type === "Shared" && choices.ackTimeoutMs !== undefined;
  const mayBeUnclear = (trouble === "key store" && !passesOn) || (trouble === "registry" && ways.every(hasHandler));
  const plan = { ...base, ...choices, ways, isUnclear: mayBeUnclear && random.fork("unclear").float() < 0.5 };
  if (trouble === "coordinator") return { ...asService(plan, random), kinds: plan.kinds, transactional: true };
  return trouble !== "registry" && random.float() < 0.4 ? { ...asService(plan, random), kinds: plan.kinds } : plan;
}

function drawVersion(random: Random, { type, packing }: Choices): WorkerPlan["pulsarVersion"] {
  if (random.float() >= VERSION_SHARE) return undefined;
  // Before 4.0, a Key_Shared consumer that joins can wait forever for the later chunks of a message.
  const version = pick(
    random,
    type === "Key_Shared" && packing === "chunks" ? VERSIONS.filter((one) => one >= "4") : VERSIONS,
  );
  // Pulsar 2.10 supports chunks neither with deduplication nor on Shared subscriptions.
  return version === "2.10" && packing === "chunks" ? "3.0" : version;
}

/** Returns a plan whose application is written the short way, which leaves acknowledgements and transactions to the client. */
function asService(plan: WorkerPlan, random: Random): WorkerPlan {
  return {
    ...plan,
    ways: pick(random, [["runBatches"], ["runBatches"], ["run"], ["run", "runBatches"]] as const),
    defined: true,
    transactional: random.float() < 0.35 && plan.jobs < 1_000,
    maxMessages: pick(random, [3, 10, 100]),
    maxWaitMs: pick(random, [0, 20, 200]),
    kinds: pick(random, [PLAIN_FAILURES, ["throw"]] as const),
    commits: false,
  };
}

function drawChoices(random: Random): Choices {
  const isPlain = random.float() < 0.85;
  const faultShare = pick(random, [0, 0.15, 0.15, 0.3, 0.3, 0.6, 1]);
  return {
    type: pick(random, TYPES),
    workers: 1 + random.integer(WORKERS_MAX),
    ordered: pick(random, [false, true]),
    concurrency: pick(random, [1, 4]),
    receiverQueueSize: pick(random, [1, 5, 20, undefined, undefined]),
    memoryLimitBytes: undefined,
    ackTimeoutMs: pick(random, [undefined, undefined, undefined, 3_000, 10_000]),
    delayMs: pick(random, [200, 1_000, 3_000, 6_000, undefined]),
    backsOff: random.float() < 0.15,
    maxRedeliverCount: pick(random, [undefined, 1, 3]),
    retryEnable: random.float() < 0.25,
    onError: pick(random, [undefined, undefined, "negativeAcknowledge"] as const),
    partitions: pick(random, [0, 0, 0, 2, 3]),
    packing: pick(random, ["single", "single", "batches", "batches", "chunks"] as const),
    batchMessagesMax: pick(random, [4, 50]),
    encrypted: random.float() < 0.1,
    jobs: 30 + random.integer(70),
    keys: pick(random, [3, 8, 20]),
    payloadBytes: 100,
    backlogShare: pick(random, [0.2, 0.5, 1]),
    failures: pick(random, [[0], [0, 0, 0, 0, 0, 0, 1, 2], [0, 1]]),
    poisoned: random.integer(3),
    kinds: isPlain ? pick(random, [PLAIN_FAILURES, ["throw"]] as const) : drawKinds(random),
    commits: !isPlain && pick(random, [false, true]),
    workMs: pick(random, [[0], [0, 0, 30], [10, 200, 600]]),
    brokers: pick(random, [1, 2]),
    networkDelayMsMax: pick(random, [1, 5, 20]),
    faults: FAULTS.filter(() => random.float() < faultShare),
    faultEveryMs: pick(random, [1_000, 2_000, 5_000]),
  };
}

function drawKinds(random: Random): readonly FailureKind[] {
  return pick(random, [FAILURES, [pick(random, FAILURES)], [pick(random, FAILURES), pick(random, FAILURES)]]);
}

/** Adjusts the choices that contradict each other. */
function reconciled(choices: Choices): Choices {
  const { type, workers, kinds, ackTimeoutMs, maxRedeliverCount, retryEnable, delayMs, backsOff } = choices;
  // Without a limit or a delay, an aborted poison message would return thousands of times.
  const needsDelay = maxRedeliverCount === undefined && kinds.some(usesTransaction);
  return {
    ...choices,
    workers: type === "Exclusive" ? 1 : workers,
    ackTimeoutMs: ackTimeoutMs ?? (kinds.includes("silence") ? 3_000 : undefined),
    retryEnable: maxRedeliverCount !== undefined && retryEnable,
    delayMs: delayMs ?? (needsDelay ? 1_000 : undefined),
    backsOff: backsOff && delayMs !== undefined,
  };
}

function supports(way: Way, choices: Choices): boolean {
  const { type, ordered, kinds, commits, ackTimeoutMs, retryEnable, backsOff, memoryLimitBytes, encrypted } = choices;
  if (ordered && !settlesItself(way)) return way === "listener" && type !== "Shared";
  const isTransactional = commits || kinds.some(usesTransaction);
  // Its handler has no consumer to call.
  if (way === "RxJS with own consumer") return !isTransactional && !kinds.includes("negative");
  if (!isCompat(way)) return true;
  const needsOwnApi = isTransactional || retryEnable || backsOff || encrypted || memoryLimitBytes !== undefined;
  // As in the official client, a dead-letter policy has no effect on the other types.
  if (choices.maxRedeliverCount !== undefined && !isShared(choices)) return false;
  return !needsOwnApi && (ackTimeoutMs === undefined || ackTimeoutMs >= 10_000);
}

export function drawJobs(random: Random, plan: WorkerPlan): JobPlan[] {
  const poisoned = Array.from({ length: plan.poisoned }, () => random.integer(20));
  return Array.from({ length: plan.jobs }, (_, id) => ({
    id,
    key: `k${random.integer(plan.keys)}`,
    failures: poisoned.includes(id) ? ALWAYS : pick(random, plan.failures),
    kinds: Array.from({ length: 4 }, () => pick(random, plan.kinds)),
    commits: plan.transactional || (plan.commits && pick(random, [false, true])),
    isFinal: plan.defined && plan.maxRedeliverCount !== undefined && id % 5 === 0,
    workMs: pick(random, plan.workMs),
  }));
}

export function partitionsOf({ partitions }: WorkerPlan): string[] {
  return partitions === 0 ? [TOPIC] : Array.from({ length: partitions }, (_, i) => `${TOPIC}-partition-${i}`);
}
