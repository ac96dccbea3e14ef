import {
  count,
  flag,
  INT_MAX,
  orUnlimited,
  parseSettingsOf,
  positive,
  positiveOrOff,
  type SettingTable,
} from "../../setting-table.ts";
import { ACCESS_SETTINGS, type AccessSettings } from "./access-settings.ts";
import { DELIVERY_SETTINGS, type DeliverySettings } from "./delivery-settings.ts";
import { ENTRY_SETTINGS, type EntrySettings } from "./entry-settings.ts";
import { LIMIT_SETTINGS, type LimitSettings } from "./limit-settings.ts";
import { LISTENER_SETTINGS, type ListenerSettings } from "./listener-settings.ts";
import { LOAD_SETTINGS, type LoadSettings } from "./load-settings.ts";
import { METRIC_SETTINGS, type MetricSettings } from "./metric-settings.ts";
import { OFFLOAD_SETTINGS, type OffloadSettings } from "./offload-settings.ts";
import {
  POLICY_SETTINGS,
  type PolicySettings,
  SCHEMA_COMPATIBILITY_STRATEGIES,
  type SchemaCompatibilityStrategy,
} from "./policy-settings.ts";
import { PULSAR_VERSIONS, type PulsarVersion } from "./profiles.ts";
import { REPLICATION_SETTINGS, type ReplicationSettings } from "./replication-settings.ts";
import { SCALABLE_SETTINGS, type ScalableSettings } from "./scalable-settings.ts";
import { TRANSACTION_SETTINGS, type TransactionSettings } from "./transaction-settings.ts";
import { WEB_SOCKET_SETTINGS, type WebSocketSettings } from "./web-socket-settings.ts";

/** Settings of a broker, with Pulsar's names. */
export interface BrokerSettings
  extends AccessSettings,
    EntrySettings,
    DeliverySettings,
    ListenerSettings,
    PolicySettings,
    LimitSettings,
    LoadSettings,
    MetricSettings,
    OffloadSettings,
    ReplicationSettings,
    ScalableSettings,
    TransactionSettings,
    WebSocketSettings {
  /** The version of Pulsar that the server behaves as. It changes other defaults. Pulsewire only. Default: `none`. */
  pulsarVersion: PulsarVersion;
  /** Maximum size of a message, in bytes. Default: 5 MiB. */
  maxMessageSize: number;
  /** Seconds between pings. The broker closes a connection that does not answer a ping. Default: 30. */
  keepAliveIntervalSeconds: number;
  /**
   * Number of unstored messages from a connection at which the broker stops reading from that connection. Default:
   * 1000.
   */
  maxPendingPublishRequestsPerConnection: number;
  /**
   * Megabytes of received but unstored messages above which a broker stops reading from all connections. Default: 128.
   */
  maxMessagePublishBufferSizeInMB: number;
  /** Maximum number of concurrent lookups and partition metadata requests in a broker. Default: 50,000. */
  maxConcurrentLookupRequest: number;
  /** Maximum number of topics that load at the same time in a broker. Default: 5000. */
  maxConcurrentTopicLoadRequest: number;
  /** Seconds after which loading a topic fails. Default: 60. */
  topicLoadTimeoutSeconds: number;
  /** Creates a missing topic when a client uses it. Default: true. */
  allowAutoTopicCreation: boolean;
  /** Type of automatically created topics. Those ending in `-DLQ` or `-RETRY` get no partitions. Default: `non-partitioned`. */
  allowAutoTopicCreationType: "non-partitioned" | "partitioned";
  /** Creates a missing subscription when a consumer subscribes. Default: true. */
  allowAutoSubscriptionCreation: boolean;
  /** Number of partitions of an automatically created partitioned topic. Default: 1. */
  defaultNumPartitions: number;
  /** Maximum number of partitions of a topic. Default: 0, which means 10,000. */
  maxNumPartitionsPerPartitionedTopic: number;
  /** Number of bundles in a new namespace. Default: 4. */
  defaultNumberOfNamespaceBundles: number;
  /** Discards messages that a producer has already sent. Default: false. */
  brokerDeduplicationEnabled: boolean;
  /** Number of entries between two snapshots of the deduplication state, for each 250 producer names in it. Default: 1000. */
  brokerDeduplicationEntriesInterval: number;
  /** Seconds between two snapshots of the deduplication state. Default: 120. */
  brokerDeduplicationSnapshotIntervalSeconds: number;
  /** Number of producers per topic above which deduplication forgets disconnected ones. Default: 10,000. */
  brokerDeduplicationMaxNumberOfProducers: number;
  /** Minutes after which deduplication forgets the last sequence id of a disconnected producer. Default: 360. */
  brokerDeduplicationProducerInactivityTimeoutMinutes: number;
  /**
   * Number of unacknowledged messages at which a consumer stops receiving messages. 0 means no limit. Default: 50,000.
   */
  maxUnackedMessagesPerConsumer: number;
  /**
   * Number of unacknowledged messages at which a subscription stops delivering messages. 0 means no limit. Default:
   * 200,000.
   */
  maxUnackedMessagesPerSubscription: number;
  /** Milliseconds that a new active consumer of a Failover subscription waits for its first messages. Default: 1000. */
  activeConsumerFailoverDelayTimeMillis: number;
  /** Seconds between two updates of the message rates in statistics. Default: 60. */
  statsUpdateFrequencyInSecs: number;
  /** Maximum number of producers of a topic. Default: 0, no limit. */
  maxProducersPerTopic: number;
  /** Maximum number of consumers of a topic. Default: 0, no limit. */
  maxConsumersPerTopic: number;
  /** Maximum number of consumers of a subscription. Default: 0, no limit. */
  maxConsumersPerSubscription: number;
  /** Maximum number of subscriptions of a topic. Default: 0, no limit. */
  maxSubscriptionsPerTopic: number;
  /** Maximum number of topics in a namespace. Default: 0, no limit. */
  maxTopicsPerNamespace: number;
  /**
   * Maximum length of a topic pattern that the broker evaluates. Clients evaluate longer patterns themselves. Default:
   * 50.
   */
  subscriptionPatternMaxLength: number;
  /** Maximum number of producers, and of consumers, on one connection. Default: 10,000. */
  maxProducersAndConsumersPerConnection: number;
  /** Maximum number of connections of a broker. 0 means no limit. Default: 50,000. */
  brokerMaxConnections: number;
  /** Maximum number of connections of a broker from one IP address. Default: 0, no limit. */
  brokerMaxConnectionsPerIp: number;
  /**
   * Rejects HTTP requests for the metadata of a topic with several partitions if they have no `User-Agent`, or that of a
   * C++ client before 1.21. Default: false.
   */
  clientLibraryVersionCheckEnabled: boolean;
  /** Compatibility that a new schema must have with earlier versions. Default: `FULL`. */
  schemaCompatibilityStrategy: Exclude<SchemaCompatibilityStrategy, "UNDEFINED">;
  /** Rejects producers without a schema if the topic has one. Default: false. */
  isSchemaValidationEnforced: boolean;
  /** Accepts JSON schemas that are defined in the JSON Schema format of Pulsar 2.0, not in Avro's. Default: false. */
  schemaJsonAllowLegacyJacksonFormat: boolean;
  /** Registers the new schemas of producers and consumers, unless a namespace decides otherwise. Default: true. */
  isAllowAutoUpdateSchemaEnabled: boolean;
  /** Rejects new subscriptions whose names contain characters other than letters, digits and `-=:._`. Default: false. */
  strictlyVerifySubscriptionName: boolean;
  /** Allows reading and changing the policies of individual topics. Stored policies always apply. Default: true. */
  topicLevelPoliciesEnabled: boolean;
  /** If false, topics have no policies of their own, and Pulsar 2.10 has no transactions. Default: true. */
  systemTopicEnabled: boolean;
  /** Allows reading and changing the permissions of topics that do not exist. Default: false. */
  allowAclChangesOnNonExistentTopics: boolean;
  /** Maximum number of entries that one analysis of a subscription's backlog reads. Default: 10,000. */
  subscriptionBacklogScanMaxEntries: number;
  /** Milliseconds after which an analysis of a subscription's backlog stops. Default: 120,000. */
  subscriptionBacklogScanMaxTimeMs: number;
  /** Seconds that a client has to answer a request for new credentials. Default: 60. */
  authenticationRefreshCheckSeconds: number;
  /** Allows deleting a namespace together with its topics. Default: false. */
  forceDeleteNamespaceAllowed: boolean;
  /** Allows deleting a tenant together with its namespaces. Default: false. */
  forceDeleteTenantAllowed: boolean;
  /** Number of bookies that store a ledger's entries (E). Default: 3 (Pulsar: 2). */
  managedLedgerDefaultEnsembleSize: number;
  /** Number of copies of each entry (Qw). Default: 3 (Pulsar: 2). */
  managedLedgerDefaultWriteQuorum: number;
  /** Number of copies that bookies must store before an entry is acknowledged (Qa). Default: 2. */
  managedLedgerDefaultAckQuorum: number;
  /** Largest ensemble that the policy of a namespace or topic can set. Default: 5. */
  managedLedgerMaxEnsembleSize: number;
  /** Largest write quorum that the policy of a namespace or topic can set. Default: 5. */
  managedLedgerMaxWriteQuorum: number;
  /** Largest ack quorum that the policy of a namespace or topic can set. Default: 5. */
  managedLedgerMaxAckQuorum: number;
  /**
   * Milliseconds after which the metadata session of a silent node expires, so that others take over its work. Values
   * below 500 count as 500. Default: 30,000.
   */
  metadataStoreSessionTimeoutMillis: number;
  /** The former name of `metadataStoreSessionTimeoutMillis`. A positive value takes precedence. Default: -1. */
  zooKeeperSessionTimeoutMillis: number;
  /** Megabytes of recent entries that a broker caches for all its topics. Default: 64. */
  managedLedgerCacheSizeMB: number;
  /**
   * Whether subscriptions and readers skip entries of which no bookie has an intact copy. Includes
   * `managedLedgerForceRecovery`. Default: false.
   */
  autoSkipNonRecoverableData: boolean;
  /**
   * Whether a topic loads although the end of its last ledger or the state of a cursor is lost. The lost entries of that
   * ledger are given up for good. Default: false.
   */
  managedLedgerForceRecovery: boolean;
  /** Number of entries after which a topic continues in a new ledger. Default: 50,000. */
  managedLedgerMaxEntriesPerLedger: number;
  /** Megabytes after which a topic continues in a new ledger. Default: 2048. */
  managedLedgerMaxSizePerLedgerMbytes: number;
  /** Minimum number of minutes that a topic uses a ledger, even if the ledger is full. Default: 10. */
  managedLedgerMinLedgerRolloverTimeMinutes: number;
  /** Minutes after which a topic continues in a new ledger. Default: 240. */
  managedLedgerMaxLedgerRolloverTimeMinutes: number;
  /**
   * Maximum number of ranges of individually acknowledged messages that are stored per subscription. The default stores
   * all. Default: 2,147,483,647 (Pulsar 4.2: 10,000).
   */
  managedLedgerMaxUnackedRangesToPersist: number;
  /**
   * Stores the acknowledgements of whole ledgers, until they cover more entries than
   * `managedLedgerMaxUnackedRangesToPersist`. Only applies with `pulsarVersion` 4.0 or 4.2.
   * Default: false (Pulsar 4.2: true).
   */
  managedLedgerPersistIndividualAckAsLongArray: boolean;
  /** Maximum number of times per second that a subscription's position is stored. 0 means no limit. Default: 1. */
  managedLedgerDefaultMarkDeleteRateLimit: number;
  /** Number of records after which a subscription's position continues in a new ledger. Default: 50,000. */
  managedLedgerCursorMaxEntriesPerLedger: number;
  /** Seconds after which a subscription's position continues in a new ledger. Default: 14,400. */
  managedLedgerCursorRolloverTimeInSeconds: number;
  /** Seconds between two checks for ledgers that can be deleted. Default: 120. */
  retentionCheckIntervalInSeconds: number;
  /** Minutes between two checks for expired messages. Default: 5. */
  messageExpiryCheckIntervalInMinutes: number;
  /** Seconds after which unacknowledged messages expire, unless a policy sets a different time. Default: 0, never. */
  ttlDurationDefaultInSeconds: number;
  /** Minutes that acknowledged messages are retained. -1 means forever. Default: 0. */
  defaultRetentionTimeInMinutes: number;
  /** Megabytes of acknowledged messages that are retained per topic. -1 means no limit. Default: 0. */
  defaultRetentionSizeInMB: number;
}

export const BROKER_SETTINGS: SettingTable<BrokerSettings> = {
  ...ACCESS_SETTINGS,
  ...DELIVERY_SETTINGS,
  ...LISTENER_SETTINGS,
  ...POLICY_SETTINGS,
  ...ENTRY_SETTINGS,
  ...LIMIT_SETTINGS,
  ...LOAD_SETTINGS,
  ...METRIC_SETTINGS,
  ...TRANSACTION_SETTINGS,
  ...WEB_SOCKET_SETTINGS,
  ...OFFLOAD_SETTINGS,
  ...REPLICATION_SETTINGS,
  ...SCALABLE_SETTINGS,
  maxMessageSize: [{ kind: "integer", min: 1, max: 2 ** 30 }, 5 * 1024 * 1024],
  pulsarVersion: [{ kind: "choice", of: PULSAR_VERSIONS }, "none"],
  keepAliveIntervalSeconds: [positiveOrOff, 30],
  maxPendingPublishRequestsPerConnection: [positive, 1000],
  maxMessagePublishBufferSizeInMB: [positiveOrOff, 128],
  maxConcurrentLookupRequest: [count, 50_000],
  maxConcurrentTopicLoadRequest: [positive, 5000],
  topicLoadTimeoutSeconds: [positive, 60],
  allowAutoTopicCreation: [flag, true],
  allowAutoTopicCreationType: [{ kind: "choice", of: ["non-partitioned", "partitioned"] }, "non-partitioned"],
  allowAutoSubscriptionCreation: [flag, true],
  defaultNumPartitions: [positive, 1],
  maxNumPartitionsPerPartitionedTopic: [count, 0],
  defaultNumberOfNamespaceBundles: [{ kind: "integer", min: 1, max: 4096 }, 4],
  brokerDeduplicationEnabled: [flag, false],
  brokerDeduplicationEntriesInterval: [positive, 1000],
  brokerDeduplicationSnapshotIntervalSeconds: [positiveOrOff, 120],
  brokerDeduplicationMaxNumberOfProducers: [positive, 10_000],
  brokerDeduplicationProducerInactivityTimeoutMinutes: [positiveOrOff, 360],
  maxUnackedMessagesPerConsumer: [count, 50_000],
  maxUnackedMessagesPerSubscription: [count, 200_000],
  activeConsumerFailoverDelayTimeMillis: [count, 1000],
  statsUpdateFrequencyInSecs: [positive, 60],
  maxProducersPerTopic: [count, 0],
  maxConsumersPerTopic: [count, 0],
  maxConsumersPerSubscription: [count, 0],
  maxSubscriptionsPerTopic: [count, 0],
  maxTopicsPerNamespace: [count, 0],
  subscriptionPatternMaxLength: [count, 50],
  maxProducersAndConsumersPerConnection: [positive, 10_000],
  brokerMaxConnections: [count, 50_000],
  brokerMaxConnectionsPerIp: [count, 0],
  clientLibraryVersionCheckEnabled: [flag, false],
  schemaCompatibilityStrategy: [
    { kind: "choice", of: SCHEMA_COMPATIBILITY_STRATEGIES.filter((strategy) => strategy !== "UNDEFINED") },
    "FULL",
  ],
  isSchemaValidationEnforced: [flag, false],
  schemaJsonAllowLegacyJacksonFormat: [flag, false],
  isAllowAutoUpdateSchemaEnabled: [flag, true],
  strictlyVerifySubscriptionName: [flag, false],
  topicLevelPoliciesEnabled: [flag, true],
  systemTopicEnabled: [flag, true],
  allowAclChangesOnNonExistentTopics: [flag, false],
  subscriptionBacklogScanMaxEntries: [positive, 10_000],
  subscriptionBacklogScanMaxTimeMs: [positive, 120_000],
  authenticationRefreshCheckSeconds: [positiveOrOff, 60],
  forceDeleteNamespaceAllowed: [flag, false],
  forceDeleteTenantAllowed: [flag, false],
  managedLedgerDefaultEnsembleSize: [positive, 3],
  managedLedgerDefaultWriteQuorum: [positive, 3],
  managedLedgerDefaultAckQuorum: [positive, 2],
  managedLedgerMaxEnsembleSize: [positive, 5],
  managedLedgerMaxWriteQuorum: [positive, 5],
  managedLedgerMaxAckQuorum: [positive, 5],
  metadataStoreSessionTimeoutMillis: [positive, 30_000],
  zooKeeperSessionTimeoutMillis: [orUnlimited, -1],
  managedLedgerCacheSizeMB: [count, 64],
  autoSkipNonRecoverableData: [flag, false],
  managedLedgerForceRecovery: [flag, false],
  managedLedgerMaxEntriesPerLedger: [positive, 50_000],
  managedLedgerMaxSizePerLedgerMbytes: [positive, 2048],
  managedLedgerMinLedgerRolloverTimeMinutes: [count, 10],
  managedLedgerMaxLedgerRolloverTimeMinutes: [positive, 240],
  managedLedgerMaxUnackedRangesToPersist: [positive, INT_MAX],
  managedLedgerPersistIndividualAckAsLongArray: [flag, false],
  managedLedgerDefaultMarkDeleteRateLimit: [{ kind: "number", min: 0, max: INT_MAX }, 1],
  managedLedgerCursorMaxEntriesPerLedger: [positive, 50_000],
  managedLedgerCursorRolloverTimeInSeconds: [positive, 14_400],
  retentionCheckIntervalInSeconds: [positiveOrOff, 120],
  messageExpiryCheckIntervalInMinutes: [positive, 5],
  ttlDurationDefaultInSeconds: [count, 0],
  defaultRetentionTimeInMinutes: [orUnlimited, 0],
  defaultRetentionSizeInMB: [orUnlimited, 0],
};

/** Returns the names of all settings of a broker, sorted. */
export function settingNames(): (keyof BrokerSettings)[] {
  return (Object.keys(BROKER_SETTINGS) as (keyof BrokerSettings)[]).sort();
}

/** Checks settings and adds defaults. Throws a `TypeError` for an invalid value. */
export function parseSettings(given: Readonly<Record<string, unknown>> = {}): BrokerSettings {
  return parseSettingsOf(BROKER_SETTINGS, given);
}
