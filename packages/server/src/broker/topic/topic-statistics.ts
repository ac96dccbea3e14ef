import type { SubscriptionStats } from "../subscription/contracts.ts";
import type { EntryHistograms } from "./publishing/entry-histograms.ts";
import type { AttachedProducer } from "./publishing/producer.ts";

export interface ProducerStats {
  producerId: number;
  producerName: string;
  accessMode: number;
  address: string;
  clientVersion: string;
  connectedSinceMs: number;
  metadata: Readonly<Record<string, string>>;
  msgInCounter: number;
  bytesInCounter: number;
  chunkedMessageCounter: number;
  /** Whether the client can connect a producer to only some partitions of a topic. */
  supportsPartialProducer: boolean;
}

export interface TopicStats {
  name: string;
  persistent: boolean;
  msgInCounter: number;
  bytesInCounter: number;
  /** The producers of clients. */
  publishers: readonly ProducerStats[];
  /** The replication to and from other clusters, by cluster. */
  replication: Map<string, ReplicationStats>;
  subscriptions: ReadonlyMap<string, SubscriptionStats>;
  /** Messages delivered since the topic was loaded, including those of deleted subscriptions. */
  msgOutCounter: number;
  bytesOutCounter: number;
  /** Bytes of one copy. */
  storageSize: number;
  /** Bytes of the ledgers in tiered storage. */
  offloadedStorageSize: number;
  /** Bytes of all copies. */
  storedBytes: number;
  /** Bytes stored since the first ledger that the slowest subscription still needs. */
  backlogSize: number;
  /** The backlog quotas and their effects. Undefined if the topic has had none. */
  backlog: BacklogStats | undefined;
  /** Number of times that producers had to wait because of the topic's publish rate. */
  publishRateLimitedTimes: number;
  /** The sizes of the entries, and the time to store them. Undefined for a non-persistent topic. */
  entries: EntryHistograms | undefined;
  /** Number of entries read from ledgers, and not from the cache. Default: 0. */
  entriesRead?: number;
  /** Undefined if the topic does not use compaction. */
  compaction: CompactionStats | undefined;
  /** The transactions with messages in the topic. Undefined if the topic does not use transactions. */
  transactions: TransactionCounts | undefined;
  topicEpoch: number | undefined;
  /** The number of producers that wait for exclusive access. */
  waitingPublishers: number;
  deduplicationStatus: "Enabled" | "Disabled";
  createdMs: number;
}

export interface BacklogStats {
  /** The oldest unacknowledged message at the last check. Undefined if no quota by age applies. */
  oldest: { subscription: string; ageSeconds: number } | undefined;
  /** Number of times that messages were evicted because of each quota. */
  evictionsBySize: number;
  evictionsByAge: number;
  /** The bytes that count towards the quota by size. 0 without that quota. */
  sizeBytes: number;
  /** The quota by size, in bytes. -1 means no limit. */
  limitSize: number;
  /** The quota by age, in seconds. -1 means no limit. */
  limitTime: number;
}

/** The compactions of a topic since it was loaded. */
export interface CompactionStats {
  readonly lastCompactionRemovedEventCount: number;
  readonly lastCompactionSucceedTimestamp: number;
  readonly lastCompactionFailedTimestamp: number;
  readonly lastCompactionDurationTimeInMills: number;
  readonly removed: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly entries: number;
  readonly sizeBytes: number;
}

/** The transactions with messages in a topic. Finished ones are counted since the topic was loaded. */
export interface TransactionCounts {
  readonly ongoing: number;
  readonly committed: number;
  readonly aborted: number;
}

/** The statistics of the replication between a topic and another cluster, with Pulsar's names. */
export interface ReplicationStats {
  /** Messages and bytes received from the other cluster since the topic was loaded. */
  msgInCount: number;
  bytesInCount: number;
  /** Messages and bytes sent to the other cluster since the topic was loaded. */
  msgOutCount: number;
  bytesOutCount: number;
  /** Messages that were too old to be sent. */
  msgExpiredCount: number;
  /** Number of entries that the other cluster has not stored yet. */
  replicationBacklog: number;
  /** Whether the topic is connected to the other cluster. */
  connected: boolean;
  /** Why the replication does not continue. Pulsewire only. */
  lastError?: string | undefined;
  /** Age of the oldest message that the other cluster has not stored yet, in seconds. */
  replicationDelayInSeconds: number;
  /** The connection of the other cluster to this topic. */
  inbound: ConnectionInfo | undefined;
  /** The connection of this topic to the other cluster. */
  outbound: ConnectionInfo | undefined;
}

/** The address of a connection, and when it was opened, in ms since 1970. */
export interface ConnectionInfo {
  address: string;
  sinceMs: number;
}

export const NO_REPLICATION: ReplicationStats = {
  msgInCount: 0,
  bytesInCount: 0,
  msgOutCount: 0,
  bytesOutCount: 0,
  msgExpiredCount: 0,
  replicationBacklog: 0,
  connected: false,
  replicationDelayInSeconds: 0,
  inbound: undefined,
  outbound: undefined,
};

export function producerStatsOf(producer: AttachedProducer): ProducerStats {
  return {
    producerId: producer.producerId,
    producerName: producer.name,
    accessMode: producer.accessMode,
    address: producer.session.remoteAddress,
    clientVersion: producer.session.clientVersion,
    connectedSinceMs: producer.connectedSinceMs,
    metadata: producer.metadata,
    msgInCounter: producer.msgInCounter,
    bytesInCounter: producer.bytesInCounter,
    chunkedMessageCounter: producer.chunkedMessageCounter,
    supportsPartialProducer: producer.session.supportsPartialProducer ?? false,
  };
}

/** Adds what the producers of other clusters have sent, also for clusters that this one does not replicate to. */
export function addInbound(replication: Map<string, ReplicationStats>, producers: Iterable<AttachedProducer>): void {
  for (const { remoteCluster, msgInCounter, bytesInCounter, session, connectedSinceMs } of producers) {
    if (remoteCluster === undefined) continue;
    const own = replication.get(remoteCluster) ?? NO_REPLICATION;
    const inbound = { address: `/${session.remoteAddress}`, sinceMs: connectedSinceMs };
    replication.set(remoteCluster, { ...own, msgInCount: msgInCounter, bytesInCount: bytesInCounter, inbound });
  }
}
