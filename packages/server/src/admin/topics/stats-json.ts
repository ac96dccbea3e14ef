import { CommandSubscribeSubType, ProducerAccessMode } from "@pulsewire/protocol";
import type { MetricSettings } from "../../broker/settings/metric-settings.ts";
import {
  type ConsumerStats,
  type DrainingHashes,
  NOT_DRAINING,
  type SubscriptionStats,
} from "../../broker/subscription/contracts.ts";
import type {
  ConnectionInfo,
  ProducerStats,
  ReplicationStats,
  TopicStats,
} from "../../broker/topic/topic-statistics.ts";
import { formatPosition, type ManagedCursor, type ManagedLedger } from "../../managed-ledger/index.ts";
import { partOf, type RateSampler, type TopicRates } from "../../metrics/rate-sampler.ts";
import { consumerKey } from "../../metrics/topic-counters.ts";
import { bytesAfter } from "./backlog-bytes.ts";

type Json = Record<string, unknown>;

const NO_ENTRY_FILTERS = {
  filterProcessedMsgCount: 0,
  filterAcceptedMsgCount: 0,
  filterRejectedMsgCount: 0,
  filterRescheduledMsgCount: 0,
};

/** Returns the number of key hashes that wait for acknowledgements, and of these acknowledgements. */
function drainingJson(consumers: readonly DrainingHashes[]): Json {
  const sum = (of: (draining: DrainingHashes) => number): number => consumers.reduce((total, c) => total + of(c), 0);
  return {
    drainingHashesCount: sum(({ hashes }) => hashes.length),
    drainingHashesClearedTotal: sum(({ clearedTotal }) => clearedTotal),
    drainingHashesUnackedMessages: sum(({ hashes }) => hashes.reduce((total, { unackMsgs }) => total + unackMsgs, 0)),
  };
}

/** Where the statistics of a topic come from. */
export interface StatsSources {
  stats: TopicStats;
  rates: Pick<RateSampler, "ratesOf">;
  settings: Pick<MetricSettings, "aggregatePublisherStatsByProducerName">;
  /** The id of the broker that serves the topic. */
  ownerBroker: string;
  /** The maximum backlog in bytes and seconds. -1 means no limit. */
  quota: { limitSize: number; limitTime: number };
  /** When the last message was published, in ms since 1970. 0 if the topic is empty. */
  lastPublishedMs: number;
  /** Undefined for a non-persistent topic. */
  ledger: ManagedLedger | undefined;
  /** When the oldest unacknowledged message of each subscription was published. Empty if this was not requested. */
  earliestMs: ReadonlyMap<string, number>;
}

const nameOf = (values: Record<string, number>, value: number | undefined): string =>
  Object.entries(values).find(([, v]) => v === value)?.[0] ?? "None";

const isoTime = (ms: number): string => new Date(ms).toISOString();

function publisherJson(topic: string, p: ProducerStats, { rates, settings }: StatsSources): Json {
  const { msgRateIn, msgThroughputIn } = rates.ratesOf(partOf(topic, "producer", p.producerName));
  return {
    accessMode: nameOf(ProducerAccessMode, p.accessMode),
    msgRateIn,
    msgThroughputIn,
    averageMsgSize: p.msgInCounter === 0 ? 0 : p.bytesInCounter / p.msgInCounter,
    chunkedMessageRate: 0,
    producerId: p.producerId,
    supportsPartialProducer: settings.aggregatePublisherStatsByProducerName && p.supportsPartialProducer,
    producerName: p.producerName,
    // Java writes addresses without a host name in this way.
    address: `/${p.address}`,
    connectedSince: isoTime(p.connectedSinceMs),
    clientVersion: p.clientVersion,
    metadata: p.metadata,
  };
}

/** Returns the rates that consumers and subscriptions have. */
function deliveryRates({ msgRateOut, msgThroughputOut, msgRateRedeliver, messageAckRate }: TopicRates): Json {
  return { msgRateOut, msgThroughputOut, msgRateRedeliver, messageAckRate };
}

function consumerJson(
  topic: string,
  subscription: SubscriptionStats,
  [c, draining]: readonly [ConsumerStats, DrainingHashes],
  { rates }: StatsSources,
): Json {
  const { lastConsumedTimestamp, lastAckedTimestamp } = c.times;
  return {
    ...deliveryRates(rates.ratesOf(consumerKey(topic, subscription.name, c))),
    ...drainingJson([draining]),
    chunkedMessageRate: 0,
    avgMessagesPerEntry: c.messagesPerEntry,
    ...c.times,
    lastConsumedTime: isoTime(lastConsumedTimestamp),
    lastAckedTime: isoTime(lastAckedTimestamp),
    bytesOutCounter: c.bytesOutCounter,
    msgOutCounter: c.msgOutCounter,
    consumerName: c.consumerName,
    ...(c.role === undefined ? {} : { appId: c.role }),
    availablePermits: c.availablePermits,
    unackedMessages: c.unackedMessages,
    blockedConsumerOnUnackedMsgs: c.blockedOnUnackedMessages,
    address: `/${c.address}`,
    connectedSince: isoTime(c.connectedSinceMs),
    clientVersion: c.clientVersion,
    metadata: c.metadata,
    ...keySharingJson(c, draining, subscription),
  };
}

/** Classic Key_Shared subscriptions write each range as a string, and have no draining hashes. */
function keySharingJson(
  { keyHashRanges, joinedAt }: ConsumerStats,
  { hashes }: DrainingHashes,
  { keySharing }: SubscriptionStats,
): Json {
  if (keyHashRanges === undefined) return {};
  if (keySharing?.waiting === undefined) return { keyHashRangeArrays: keyHashRanges, drainingHashes: hashes };
  return {
    keyHashRanges: keyHashRanges.map(([start, end]) => `[${start}, ${end}]`),
    readPositionWhenJoining: joinedAt && formatPosition(joinedAt),
  };
}

function subscriptionJson(topic: string, s: SubscriptionStats, sources: StatsSources): Json {
  const { ledger, rates, earliestMs } = sources;
  const cursor: ManagedCursor | undefined = ledger?.cursors.get(s.name);
  const consumers = s.consumers.map((consumer) => [consumer, consumer.drainingHashes?.() ?? NOT_DRAINING] as const);
  const own = rates.ratesOf(partOf(topic, "subscription", s.name));
  const ranges = cursor?.deletedRanges ?? [];
  const earliest = earliestMs.get(s.name);
  return {
    ...deliveryRates(own),
    ...(ledger === undefined ? { msgDropRate: own.msgDropRate } : {}),
    ...drainingJson(consumers.map(([, draining]) => draining)),
    chunkedMessageRate: 0,
    ...NO_ENTRY_FILTERS,
    bytesOutCounter: s.bytesOutCounter,
    msgOutCounter: s.msgOutCounter,
    msgBacklog: s.msgBacklog,
    backlogSize: ledger === undefined ? 0 : backlogBytes(ledger, cursor, s.backlogEntries),
    earliestMsgPublishTimeInBacklog: earliest !== undefined && s.msgBacklog === 0 ? -1 : (earliest ?? 0),
    msgBacklogNoDelayed: s.msgBacklog - s.msgDelayed,
    blockedSubscriptionOnUnackedMsgs: s.blockedOnUnackedMessages,
    msgDelayed: s.msgDelayed,
    msgInReplay: s.waitingEntries,
    unackedMessages: s.unackedMessages,
    type: nameOf(CommandSubscribeSubType, s.type),
    ...(s.activeConsumerName === undefined ? {} : { activeConsumerName: s.activeConsumerName }),
    msgRateExpired: own.msgRateExpired,
    msgExpired: own.msgExpired,
    totalMsgExpired: s.expiredCounter,
    lastExpireTimestamp: s.lastExpireTimestamp,
    lastConsumedFlowTimestamp: Math.max(0, ...s.consumers.map(({ times }) => times.lastConsumedFlowTimestamp)),
    lastConsumedTimestamp: s.lastConsumedTimestamp,
    lastAckedTimestamp: s.lastAckedTimestamp,
    lastMarkDeleteAdvancedTimestamp: cursor?.markDeletedMs ?? 0,
    consumers: consumers.map((consumer) => consumerJson(topic, s, consumer, sources)),
    isDurable: s.durable,
    durable: s.durable,
    isReplicated: s.isReplicated,
    replicated: s.isReplicated,
    allowOutOfOrderDelivery: s.keySharing?.allowOutOfOrderDelivery ?? false,
    ...(s.keySharing === undefined ? {} : { keySharedMode: s.keySharing.mode }),
    consumersAfterMarkDeletePosition: Object.fromEntries(
      (s.keySharing?.waiting ?? []).map(({ options, position }) => [options.consumerName, formatPosition(position)]),
    ),
    nonContiguousDeletedMessagesRanges: ranges.length,
    nonContiguousDeletedMessagesRangesSerializedSize: serializedBytes(ranges),
    delayedMessageIndexSizeInBytes: 0,
    subscriptionProperties: s.properties,
    ...s.throttled,
  };
}

/** Estimates the bytes of a backlog. For a reader, which has no stored cursor, uses its share of the entries. */
function backlogBytes(ledger: ManagedLedger, cursor: ManagedCursor | undefined, entries: number): number {
  if (entries === 0 || ledger.entryCount === 0) return 0;
  if (cursor !== undefined) return bytesAfter(ledger, cursor.markDeleted);
  return Math.round((ledger.sizeBytes * entries) / ledger.entryCount);
}

/** Returns the size of ranges in Pulsar's format: four varints each, and ten bytes of tags and lengths. */
function serializedBytes(ranges: ManagedCursor["deletedRanges"]): number {
  let bytes = 10 * ranges.length;
  for (const { lowerExclusive: from, upperInclusive: to } of ranges) {
    for (const id of [from.ledgerId, from.entryId, to.ledgerId, to.entryId]) {
      bytes += id < 0 ? 10 : Math.max(1, Math.ceil(Math.log2(id + 1) / 7));
    }
  }
  return bytes;
}

/** Returns the statistics of a topic as `/stats` does. */
export function topicStatsJson(sources: StatsSources): Json {
  const { stats, rates, quota, earliestMs, ledger } = sources;
  const { msgRateIn, msgThroughputIn, msgRateOut, msgThroughputOut } = rates.ratesOf(stats.name);
  const subscriptions = [...stats.subscriptions].map(
    ([name, s]) => [name, subscriptionJson(stats.name, s, sources)] as const,
  );
  const sum = (field: string): number => subscriptions.reduce((total, [, s]) => total + (s[field] as number), 0);
  const oldest = stats.backlog?.oldest;
  const earliest = [...earliestMs.values()].filter((ms) => ms > 0);
  return {
    msgRateIn,
    msgThroughputIn,
    msgRateOut,
    msgThroughputOut,
    ...(ledger === undefined ? { msgDropRate: sum("msgDropRate") } : {}),
    compaction: {
      lastCompactionRemovedEventCount: stats.compaction?.lastCompactionRemovedEventCount ?? 0,
      lastCompactionSucceedTimestamp: stats.compaction?.lastCompactionSucceedTimestamp ?? 0,
      lastCompactionFailedTimestamp: stats.compaction?.lastCompactionFailedTimestamp ?? 0,
      lastCompactionDurationTimeInMills: stats.compaction?.lastCompactionDurationTimeInMills ?? 0,
    },
    offloadedStorageSize: stats.offloadedStorageSize,
    lastOffloadLedgerId: ledger?.tiered.lastLedgerId ?? 0,
    lastOffloadSuccessTimeStamp: ledger?.tiered.lastSuccessMs ?? 0,
    lastOffloadFailureTimeStamp: ledger?.tiered.lastFailureMs ?? 0,
    ongoingTxnCount: stats.transactions?.ongoing ?? 0,
    abortedTxnCount: stats.transactions?.aborted ?? 0,
    committedTxnCount: stats.transactions?.committed ?? 0,
    bytesInCounter: stats.bytesInCounter,
    msgInCounter: stats.msgInCounter,
    systemTopicBytesInCounter: 0,
    bytesOutCounter: stats.bytesOutCounter,
    msgOutCounter: stats.msgOutCounter,
    bytesOutInternalCounter: 0,
    averageMsgSize: stats.msgInCounter === 0 ? 0 : stats.bytesInCounter / stats.msgInCounter,
    msgChunkPublished: stats.publishers.some((p) => p.chunkedMessageCounter > 0),
    storageSize: stats.storageSize,
    backlogSize: Math.max(0, ...subscriptions.map(([, s]) => s.backlogSize as number)),
    backlogQuotaLimitSize: quota.limitSize,
    backlogQuotaLimitTime: quota.limitTime,
    oldestBacklogMessageAgeSeconds: oldest === undefined ? -1 : oldest.ageSeconds,
    ...(oldest === undefined ? {} : { oldestBacklogMessageSubscriptionName: oldest.subscription }),
    publishRateLimitedTimes: stats.publishRateLimitedTimes,
    earliestMsgPublishTimeInBacklogs: earliest.length === 0 ? 0 : Math.min(...earliest),
    publishers: stats.publishers.map((producer) => publisherJson(stats.name, producer, sources)),
    waitingPublishers: stats.waitingPublishers,
    replication: replicationJson(stats, rates),
    subscriptions: Object.fromEntries(subscriptions),
    deduplicationStatus: stats.deduplicationStatus,
    ...(stats.topicEpoch === undefined ? {} : { topicEpoch: stats.topicEpoch }),
    nonContiguousDeletedMessagesRanges: sum("nonContiguousDeletedMessagesRanges"),
    nonContiguousDeletedMessagesRangesSerializedSize: sum("nonContiguousDeletedMessagesRangesSerializedSize"),
    delayedMessageIndexSizeInBytes: 0,
    ownerBroker: sources.ownerBroker,
    topicCreationTimeStamp: stats.createdMs,
    lastPublishTimeStamp: sources.lastPublishedMs,
  };
}

/** Returns the statistics of the replication to and from each other cluster. */
function replicationJson({ name, replication }: TopicStats, rates: Pick<RateSampler, "ratesOf">): Json {
  const ofCluster = ([cluster, stats]: [string, ReplicationStats]): [string, Json] => {
    const { msgRateIn, msgThroughputIn, msgRateOut, msgThroughputOut, msgRateExpired } = rates.ratesOf(
      partOf(name, "replication", cluster),
    );
    const { inbound, outbound, msgExpiredCount: _expired, ...shown } = stats;
    return [
      cluster,
      {
        ...{ msgRateIn, msgThroughputIn, msgRateOut, msgThroughputOut, msgRateExpired },
        ...shown,
        ...connectionJson("inbound", inbound),
        ...connectionJson("outbound", outbound),
        // Pulsar counts these messages only in the rate.
        msgExpiredCount: 0,
      },
    ];
  };
  return Object.fromEntries([...replication].map(ofCluster));
}

function connectionJson(direction: "inbound" | "outbound", connection: ConnectionInfo | undefined): Json {
  if (connection === undefined) return {};
  const { address, sinceMs } = connection;
  return { [`${direction}Connection`]: address, [`${direction}ConnectedSince`]: new Date(sinceMs).toISOString() };
}
