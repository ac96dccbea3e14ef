import type { Random } from "@pulsewire/runtime";
import { pick } from "../pick.ts";

export const PREFIX = "persistent://public/default/";
/** The topic that all applications use, and the second topic of lists and patterns. */
export const MAIN = "feed-a";
export const OTHER = "feed-b";
/** The topic for whose exclusive access applications compete. */
export const LEASE = "lease";

export const CONNECTION_TIMEOUT_MS = 4_000;
/** The interval at which an automatic failover checks a cluster. */
export const PROBE_EVERY_MS = 2_000;
/** The memory limit of an application that sends large messages. */
export const FLOOD_LIMIT_BYTES = 32_768;

const FAULT_NAMES = [
  "connectionsCut",
  "connectionsStalled",
  "clientCutOff",
  "processFrozen",
  "loopBlocked",
  "processRestarted",
  "clusterSwitched",
  "clusterUnreachable",
  "clusterWiped",
  "brokerCrashed",
  "topicUnloaded",
  "topicMoved",
  "topicGrown",
  "topicTrimmed",
  "topicCompacted",
  "topicRecreated",
  "keysRotated",
  "issuerDown",
] as const;
export type FaultName = (typeof FAULT_NAMES)[number];

const STARTS = ["earliest", "latest", "latest", "last", "time", "id", "idInclusive"] as const;
/** `last` is `MessageId.latest` with `startMessageIdInclusive`. */
export type StartKind = (typeof STARTS)[number];

interface Receiving {
  receiverQueueSize: number;
  /** The longest time that the application needs for a message. */
  workMsMax: number;
}

export interface ReaderPlan extends Receiving {
  role: "reader";
  start: StartKind;
  way: "readNext" | "available" | "iterator" | "listener";
  seeks: boolean;
  readCompacted: boolean;
  hasOnGap: boolean;
}

export interface ConsumerPlan extends Receiving {
  role: "consumer";
  durable: boolean;
  start: "earliest" | "latest";
  topics: "one" | "list" | "pattern";
  type: "Exclusive" | "Failover" | "Shared" | "Key_Shared";
  way: "run" | "receive";
}

export interface SenderPlan {
  role: "sender";
  way: "producer" | "lazy" | "send" | "flood";
  sendTimeoutMs: number;
}

export interface LeaderPlan {
  role: "leader";
  accessMode: "Exclusive" | "WaitForExclusive" | "ExclusiveWithFencing";
}

/** Sends many rows at once to a broker with a publish rate. */
export interface BulkPlan {
  /** An importer has a name, and repeats the same rows until all are confirmed. A burster sends new rows each time. */
  role: "importer" | "burster";
  rows: number;
  blockIfQueueFull: boolean;
  sendTimeoutMs: number;
}

type RolePlan =
  ReaderPlan | ConsumerPlan | SenderPlan | LeaderPlan | BulkPlan | { role: "table"; receiverQueueSize: number };
export type ApplicationPlan = RolePlan & { name: string };

export interface ClientPlan {
  pulsarVersion: "none" | "2.10" | "3.0" | "4.0" | "4.2";
  clusters: string[];
  brokers: number;
  failover: "manual" | "automatic";
  credentials: "none" | "supplier" | "oauth2";
  topics: string[];
  partitions: number;
  /** Whether a topic that is created again gets another number of partitions. */
  reshapes: boolean;
  autoCreation: boolean;
  entriesPerLedger: number;
  packing: "single" | "batches" | "chunks";
  hasSchema: boolean;
  hasBacklog: boolean;
  /** Average time between two bursts of a cluster's source. */
  burstEveryMs: number;
  /** Interval of the checks for new partitions and topics. */
  discoveryMs: number;
  operationTimeoutMs: number;
  networkDelayMsMax: number;
  /** Messages a second that each partition accepts. Only with it do brokers deduplicate. */
  publishRate?: number;
  faults: FaultName[];
  faultEveryMs: number;
  applications: ApplicationPlan[];
}

/** The faults that leave a topic its messages and its partitions, on which a repeated import relies. */
const BULK_FAULTS: readonly FaultName[] = [
  "connectionsCut",
  "connectionsStalled",
  "clientCutOff",
  "processFrozen",
  "processRestarted",
  "clusterUnreachable",
  "brokerCrashed",
  "topicUnloaded",
  "topicMoved",
];

export function drawClientPlan(random: Random, seed: number): ClientPlan {
  const plan = drawFeedPlan(random);
  return seed % 8 === 0 ? withBulkSends(plan, random) : plan;
}

/** Replaces the applications of a plan with an importer and a burster. */
function withBulkSends(plan: ClientPlan, random: Random): ClientPlan {
  const faults = [pick(random, BULK_FAULTS), ...BULK_FAULTS.filter(() => random.float() < 0.15)];
  const bulk = (role: BulkPlan["role"], rows: number[], blockIfQueueFull: boolean): ApplicationPlan => ({
    name: role,
    role,
    rows: pick(random, rows),
    blockIfQueueFull,
    sendTimeoutMs: pick(random, [3_000, 5_000]),
  });
  return {
    ...plan,
    clusters: ["east"],
    brokers: faults.includes("topicMoved") ? 2 : 1,
    topics: [MAIN],
    partitions: pick(random, [0, 2, 3]),
    reshapes: false,
    autoCreation: false,
    entriesPerLedger: pick(random, [300, 50_000]),
    packing: pick(random, ["single", "batches", "batches"] as const),
    publishRate: pick(random, [100, 200]),
    faults,
    faultEveryMs: pick(random, [4_000, 15_000]),
    applications: [bulk("importer", [100, 600], true), bulk("burster", [800, 2_500], random.float() < 0.5)],
  };
}

function drawFeedPlan(random: Random): ClientPlan {
  const packing = pick(random, ["single", "batches", "batches", "chunks"] as const);
  // A seed with few kinds of faults leaves few excuses. Compaction does not support chunks.
  const share = pick(random, [0.1, 0.25, 0.5]);
  const possible = FAULT_NAMES.filter((name) => name !== "topicCompacted" || packing !== "chunks");
  const faults = [
    ...new Set([
      pick(random, possible),
      ...possible.filter((name) => random.float() < (name === "clusterSwitched" ? 0.4 : share)),
    ]),
  ];
  const roles = drawRoles(random, faults.includes("topicCompacted"));
  if (roles.some((one) => one.role === "sender" && one.way === "flood")) faults.push("connectionsStalled");
  // A dead connection keeps its share of a shared subscription for a while, which leaves no order to check.
  if (faults.includes("connectionsStalled") || faults.includes("clientCutOff")) {
    for (const one of roles)
      if (one.role === "consumer" && !one.durable && one.type.endsWith("Shared")) one.type = "Exclusive";
  }
  if (roles.some(({ role }) => role === "leader")) faults.push("topicUnloaded");
  const partitions = pick(random, [0, 0, 1, 2, 3]) || Number(faults.includes("topicGrown"));
  const fences = roles.some((one) => one.role === "leader" && one.accessMode === "ExclusiveWithFencing");
  // Pulsar 2.10 spreads the chunks of a message over the consumers of a Shared subscription.
  const sharesChunks = packing === "chunks" && roles.some((one) => one.role === "consumer" && one.type === "Shared");
  const oldest = fences || sharesChunks ? "3.0" : "2.10";
  const needsCredentials = faults.includes("keysRotated") || faults.includes("issuerDown");
  return {
    pulsarVersion: random.float() < 0.35 ? pick(random, [oldest, "3.0", "4.0", "4.2"] as const) : "none",
    clusters: faults.includes("clusterSwitched") ? ["east", "west"] : ["east"],
    brokers: faults.includes("topicMoved") ? 2 : 1,
    failover: faults.includes("clusterSwitched") && random.float() < 0.25 ? "automatic" : "manual",
    credentials: needsCredentials ? pick(random, ["supplier", "oauth2"] as const) : "none",
    topics: [
      MAIN,
      ...(roles.some((one) => one.role === "consumer" && one.topics !== "one") ? [OTHER] : []),
      ...(roles.some(({ role }) => role === "leader") ? [LEASE] : []),
    ],
    partitions,
    autoCreation: partitions === 0 && random.float() < 0.5,
    entriesPerLedger: faults.includes("topicTrimmed") ? pick(random, [2, 5]) : pick(random, [7, 50_000]),
    packing,
    hasSchema: random.float() < 0.35,
    hasBacklog: random.float() < 0.7,
    burstEveryMs: pick(random, [1_000, 2_000, 5_000]),
    discoveryMs: pick(random, [5_000, 60_000]),
    operationTimeoutMs: pick(random, [8_000, 30_000]),
    networkDelayMsMax: pick(random, [1, 5, 30]),
    faults,
    faultEveryMs: pick(random, [700, 1_500, 4_000]),
    reshapes: partitions > 0 && faults.includes("topicRecreated") && random.float() < 0.4,
    applications: roles.map((role, i) => ({ name: `${role.role}${i}`, ...role })),
  };
}

function drawRoles(random: Random, compacts: boolean): RolePlan[] {
  const receiving = (): Receiving => ({
    receiverQueueSize: pick(random, [1, 4, 1000, 1000]),
    workMsMax: pick(random, [0, 50, 600]),
  });
  const reader = (): RolePlan => ({
    role: "reader",
    start: pick(random, STARTS),
    way: pick(random, ["readNext", "available", "iterator", "listener"] as const),
    seeks: random.float() < 0.4,
    readCompacted: compacts && random.float() < 0.5,
    hasOnGap: random.float() < 0.85,
    ...receiving(),
  });
  const consumer = (): RolePlan => ({
    role: "consumer",
    durable: random.float() < 0.5,
    start: pick(random, ["earliest", "latest"] as const),
    topics: pick(random, ["one", "list", "pattern"] as const),
    type: pick(random, ["Exclusive", "Failover", "Shared", "Key_Shared"] as const),
    way: pick(random, ["run", "receive"] as const),
    ...receiving(),
  });
  const table = (): RolePlan => ({ role: "table", receiverQueueSize: pick(random, [2, 1000]) });
  const sender = (): RolePlan => {
    const way = pick(random, ["producer", "producer", "lazy", "send", "send", "flood"] as const);
    return { role: "sender", way, sendTimeoutMs: way === "flood" ? 1_000 : pick(random, [1_000, 5_000, 30_000]) };
  };
  const leaders = (): RolePlan[] => [
    { role: "leader", accessMode: "WaitForExclusive" },
    {
      role: "leader",
      accessMode: pick(random, ["WaitForExclusive", "WaitForExclusive", "Exclusive", "ExclusiveWithFencing"] as const),
    },
  ];
  const any = (): RolePlan => pick(random, [reader, consumer, consumer, table, sender, sender])();
  return [reader(), ...(random.float() < 0.15 ? leaders() : [any()]), ...(random.float() < 0.3 ? [any()] : [])];
}
