import type { InactiveTopicPolicies, RetentionPolicies } from "../../options/topic-setup.ts";

export type { InactiveTopicPolicies, RetentionPolicies };

/** How messages are copied to bookies. */
export interface PersistencePolicies {
  /** Number of bookies that store a ledger. */
  bookkeeperEnsemble: number;
  /** Number of copies of each entry. */
  bookkeeperWriteQuorum: number;
  /** Number of copies that must be stored before a message is confirmed. */
  bookkeeperAckQuorum: number;
  /**
   * Maximum number of times per second that the position of a subscription is written to storage. 0 means no limit, and
   * -1 means the broker's setting.
   */
  managedLedgerMaxMarkDeleteRate?: number;
}

/** Limits the delivery of messages. */
export interface DispatchRate {
  /** Maximum number of messages per period. -1 means no limit. */
  dispatchThrottlingRateInMsg: number;
  /** Maximum number of bytes per period. -1 means no limit. */
  dispatchThrottlingRateInByte: number;
  /** Length of the period in seconds. */
  ratePeriodInSecond: number;
  /** Whether the limits are added to the rate at which producers send. Default false. */
  relativeToPublishRate?: boolean;
}

/** Limits the rate at which producers send. -1 means no limit. */
export interface PublishRate {
  /** Maximum number of messages per second. */
  publishThrottlingRateInMsg: number;
  /** Maximum number of bytes per second. */
  publishThrottlingRateInByte: number;
}

/** Limits how often a consumer can subscribe. */
export interface SubscribeRate {
  /** Maximum number of attempts per period. -1 means no limit. */
  subscribeThrottlingRatePerConsumer: number;
  /** Length of the period in seconds. */
  ratePeriodInSecond: number;
}

/** Whether messages can have a delivery time. */
export interface DelayedDeliveryPolicies {
  /** Whether delayed delivery is enabled. */
  active: boolean;
  /** Precision of delivery times in ms. */
  tickTime: number;
  /** Longest possible delay in ms. */
  maxDeliveryDelayInMillis?: number;
}

/** Whether topics are created on first use. */
export interface AutoTopicCreation {
  /** Whether topics are created on first use. */
  allowAutoTopicCreation: boolean;
  /** Whether these topics have partitions. */
  topicType?: "partitioned" | "non-partitioned";
  /** The number of partitions of these topics. */
  defaultNumPartitions?: number;
}

/** Whether subscriptions are created on first use. */
export interface AutoSubscriptionCreation {
  /** Whether subscriptions are created on first use. */
  allowAutoSubscriptionCreation: boolean;
}

/** Limits the unacknowledged messages of a topic. */
export interface BacklogQuota {
  /** Maximum size in bytes. -1 means no limit. */
  limitSize: number;
  /** Maximum age in seconds. -1 means no limit. */
  limitTime: number;
  /** What happens beyond the limit: producers wait, producers are rejected, or the oldest messages are dropped. */
  policy: "producer_request_hold" | "producer_exception" | "consumer_backlog_eviction";
}

/** Whether a quota limits the size or the age of messages. */
export type BacklogQuotaType = "destination_storage" | "message_age";

/** Which schema changes a topic accepts. */
export type SchemaCompatibilityStrategy =
  | "UNDEFINED"
  | "ALWAYS_INCOMPATIBLE"
  | "ALWAYS_COMPATIBLE"
  | "BACKWARD"
  | "FORWARD"
  | "FULL"
  | "BACKWARD_TRANSITIVE"
  | "FORWARD_TRANSITIVE"
  | "FULL_TRANSITIVE";

/** The type of a subscription. */
export type SubscriptionTypeName = "Exclusive" | "Shared" | "Failover" | "Key_Shared";

/** Policies that both namespaces and topics can have, by the names of their paths. */
export interface SharedPolicyValues {
  /** Time in seconds after which unacknowledged messages expire. 0 disables expiry. */
  messageTTL: number;
  /** How long acknowledged messages are kept. */
  retention: RetentionPolicies;
  /** How messages are copied to bookies. */
  persistence: PersistencePolicies;
  /** Maximum number of consumers of a subscription. 0 means no limit. */
  maxConsumersPerSubscription: number;
  /** Maximum number of subscriptions of a topic. 0 means no limit. */
  maxSubscriptionsPerTopic: number;
  /** Limits the delivery to all subscriptions of a topic together. */
  dispatchRate: DispatchRate;
  /** Limits the delivery to each subscription. */
  subscriptionDispatchRate: DispatchRate;
  /** Limits the replication to each cluster. */
  replicatorDispatchRate: DispatchRate;
  /** Limits sending to a topic. */
  publishRate: PublishRate;
  /** Limits how often a consumer can subscribe. */
  subscribeRate: SubscribeRate;
  /** Whether and when unused topics are deleted. */
  inactiveTopicPolicies: InactiveTopicPolicies;
  /** Whether messages can have a delivery time. */
  delayedDelivery: DelayedDeliveryPolicies;
  /** Seconds between two snapshots of the producers' sequence ids. */
  deduplicationSnapshotInterval: number;
  /** Backlog in bytes at which a topic is compacted. 0 disables automatic compaction. */
  compactionThreshold: number;
  /** Which schema changes are accepted. */
  schemaCompatibilityStrategy: SchemaCompatibilityStrategy;
  /** Rejects producers without a schema if the topic has one. */
  schemaValidationEnforced: boolean;
  /** When and where messages are offloaded. */
  offloadPolicies: Readonly<Record<string, unknown>>;
  /** The clusters that messages are replicated to. */
  replication: readonly string[];
  /** The allowed subscription types. Empty means all. */
  subscriptionTypesEnabled: readonly SubscriptionTypeName[];
  /** Time in minutes after which an unused subscription is deleted. 0 disables this. */
  subscriptionExpirationTime: number;
  /** Pauses the delivery while a subscription has more gaps between its acknowledgements than brokers can store. */
  dispatcherPauseOnAckStatePersistent: boolean;
  /** The plugins of the brokers that filter entries. */
  entryFilters: {
    /** Their names, with commas between them. */
    entryFilterNames: string;
  };
}

/** Policies of a namespace, by the names of their paths. */
export interface NamespacePolicyValues extends SharedPolicyValues {
  /** Whether brokers drop duplicates. */
  deduplication: boolean;
  /** Maximum number of producers of a topic. 0 means no limit. */
  maxProducersPerTopic: number;
  /** Maximum number of consumers of a topic. 0 means no limit. */
  maxConsumersPerTopic: number;
  /** Maximum number of topics. 0 means no limit. */
  maxTopicsPerNamespace: number;
  /** Maximum number of unacknowledged messages of a consumer. 0 means no limit. */
  maxUnackedMessagesPerConsumer: number;
  /** Maximum number of unacknowledged messages of a subscription. 0 means no limit. */
  maxUnackedMessagesPerSubscription: number;
  /** Size in bytes at which a topic's messages are offloaded. -1 disables this. */
  offloadThreshold: number;
  /** Age in seconds at which messages are offloaded. -1 disables this. */
  offloadThresholdInSeconds: number;
  /** Time in ms before offloaded messages are deleted from bookies. */
  offloadDeletionLagMs: number;
  /** Whether producers can register new schema versions. */
  isAllowAutoUpdateSchema: boolean;
  /** Rejects unencrypted messages. */
  encryptionRequired: boolean;
  /** Whether topics are created on first use. */
  autoTopicCreation: AutoTopicCreation;
  /** Whether subscriptions are created on first use. */
  autoSubscriptionCreation: AutoSubscriptionCreation;
  /** `Prefix` allows only subscription names that start with the client's role. */
  subscriptionAuthMode: "None" | "Prefix";
  /** The predecessor of `schemaCompatibilityStrategy`, such as `Backward`. Applies if that one is not set. */
  schemaAutoUpdateCompatibilityStrategy: string;
  /** The properties of topics that become labels of their metrics. */
  allowedTopicPropertyKeysForMetrics: readonly string[];
  /** Metadata of the namespace. */
  properties: Readonly<Record<string, string>>;
}

/** Policies of a topic, by the names of their paths. */
export interface TopicPolicyValues extends SharedPolicyValues {
  /** Whether the broker drops duplicates. */
  deduplicationEnabled: boolean;
  /** Maximum number of producers. 0 means no limit. */
  maxProducers: number;
  /** Maximum number of consumers. 0 means no limit. */
  maxConsumers: number;
  /** Maximum size of a message in bytes. */
  maxMessageSize: number;
  /** Maximum number of unacknowledged messages of a consumer. 0 means no limit. */
  maxUnackedMessagesOnConsumer: number;
  /** Maximum number of unacknowledged messages of a subscription. 0 means no limit. */
  maxUnackedMessagesOnSubscription: number;
  /** Whether subscriptions are created on first use. */
  autoSubscriptionCreation: AutoSubscriptionCreation;
}

/** Policies of a single subscription, by the names of their paths. */
export interface SubscriptionPolicyValues {
  /** Limits the delivery to the subscription. Overrides `subscriptionDispatchRate`. */
  dispatchRate: DispatchRate;
}

/** The name of a subscription policy. */
export type SubscriptionPolicy = keyof SubscriptionPolicyValues;
/** The name of a namespace policy. */
export type NamespacePolicy = keyof NamespacePolicyValues;
/** The name of a topic policy. */
export type TopicPolicy = keyof TopicPolicyValues;

/** Options of `namespaces.create`. */
export interface NamespaceOptions {
  /** Initial number of bundles. Default: the cluster's setting. */
  numBundles?: number;
  /** The clusters that messages are replicated to. Default: the tenant's clusters. */
  replicationClusters?: readonly string[];
}

/**
 * All policies of a namespace, under Pulsar's names. Responses can contain more fields, depending on the broker's
 * version.
 */
export interface Policies {
  /** The clusters that messages are replicated to. */
  readonly replication_clusters?: readonly string[];
  /** The bundles of the namespace. */
  readonly bundles?: Bundles;
  /** Whether brokers drop duplicates. */
  readonly deduplicationEnabled?: boolean;
  /** Time in seconds after which unacknowledged messages expire. */
  readonly message_ttl_in_seconds?: number;
  /** How long acknowledged messages are kept. */
  readonly retention_policies?: RetentionPolicies;
  /** How messages are copied to bookies. */
  readonly persistence?: PersistencePolicies;
  readonly [field: string]: unknown;
}

/** The bundles of a namespace. Each bundle is a range of topic hashes that one broker serves. */
export interface Bundles {
  /** The boundaries between bundles, as hexadecimal hashes. */
  readonly boundaries: readonly string[];
  /** The number of bundles. */
  readonly numBundles: number;
}
