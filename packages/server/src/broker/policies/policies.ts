import type { SubscriptionTypeName } from "../settings/limit-settings.ts";
import type { OffloadPolicies } from "../settings/offload-settings.ts";
import type { BACKLOG_QUOTA_ACTIONS, SchemaCompatibilityStrategy } from "../settings/policy-settings.ts";
import type { DelayedDeliveryPolicies, InactiveTopicPolicies } from "./delivery-policies.ts";
import type { DispatchRate, PublishRate, SubscribeRate } from "./rates.ts";

/** The record of a tenant in the admin REST API (`TenantInfo`). */
export interface TenantInfo {
  adminRoles: readonly string[];
  allowedClusters: readonly string[];
}

/** The policy `autoTopicCreationOverride`. */
export interface AutoTopicCreation {
  allowAutoTopicCreation: boolean;
  topicType?: "non-partitioned" | "partitioned";
  defaultNumPartitions?: number;
}

/** The policy `autoSubscriptionCreationOverride`. */
export interface AutoSubscriptionCreation {
  allowAutoSubscriptionCreation: boolean;
}

export interface RetentionPolicies {
  /** -1 means forever. */
  retentionTimeInMinutes: number;
  /** -1 means no limit. */
  retentionSizeInMB: number;
}

export interface PersistencePolicies {
  bookkeeperEnsemble: number;
  bookkeeperWriteQuorum: number;
  bookkeeperAckQuorum: number;
  managedLedgerMaxMarkDeleteRate: number;
}

/** The maximum backlog of a topic. */
export interface BacklogQuota {
  /** In bytes. -1 means no limit. */
  limitSize: number;
  /** In seconds. -1 means no limit. */
  limitTime: number;
  /** What happens above the limit. */
  policy: (typeof BACKLOG_QUOTA_ACTIONS)[number];
}

/** The backlog quotas by size (`destination_storage`) and by age (`message_age`). */
export interface BacklogQuotas {
  destination_storage?: BacklogQuota;
  message_age?: BacklogQuota;
}

/** What a role can do with a namespace or topic. */
export const AUTH_ACTIONS = ["produce", "consume", "functions", "sources", "sinks", "packages"] as const;
export type AuthAction = (typeof AUTH_ACTIONS)[number];
/** The permissions of each role. */
export type RolePermissions = Readonly<Record<string, readonly AuthAction[]>>;

/** The permissions in a namespace (`AuthPolicies`). */
export interface AuthPolicies {
  /** Permissions on all topics of the namespace. */
  namespace_auth: RolePermissions;
  /** Permissions on individual topics. The keys are full topic names. */
  destination_auth: Readonly<Record<string, RolePermissions>>;
  /** The roles that can use a subscription. Other subscriptions are open to all consumers. */
  subscription_auth_roles: Readonly<Record<string, readonly string[]>>;
}

/** The names of entry filters, separated by commas. */
export interface EntryFilters {
  entryFilterNames: string;
}

/** A value for each cluster that the namespace is replicated to. */
type ByCluster<T> = Readonly<Record<string, T>>;

/**
 * The record of a namespace in the admin REST API (`Policies`). If a policy is undefined, the broker's setting applies.
 * Unknown fields are stored unchanged.
 */
export interface Policies {
  auth_policies?: AuthPolicies;
  replication_clusters: readonly string[];
  allowed_clusters?: readonly string[];
  bundles: { boundaries: readonly string[]; numBundles: number };
  backlog_quota_map?: BacklogQuotas;
  /** The dispatch rate of each topic. */
  topicDispatchRate?: ByCluster<DispatchRate>;
  /** The dispatch rate of each subscription. */
  subscriptionDispatchRate?: ByCluster<DispatchRate>;
  replicatorDispatchRate?: ByCluster<DispatchRate>;
  clusterSubscribeRate?: ByCluster<SubscribeRate>;
  /** The publish rate of each topic. */
  publishMaxMessageRate?: ByCluster<PublishRate>;
  persistence?: PersistencePolicies;
  deduplicationEnabled?: boolean;
  deduplicationSnapshotIntervalSeconds?: number;
  autoTopicCreationOverride?: AutoTopicCreation;
  autoSubscriptionCreationOverride?: AutoSubscriptionCreation;
  message_ttl_in_seconds?: number;
  subscription_expiration_time_minutes?: number;
  retention_policies?: RetentionPolicies;
  deleted?: boolean;
  encryption_required?: boolean;
  delayed_delivery_policies?: DelayedDeliveryPolicies;
  inactive_topic_policies?: InactiveTopicPolicies;
  subscription_auth_mode?: "None" | "Prefix";
  max_producers_per_topic?: number;
  max_consumers_per_topic?: number;
  max_consumers_per_subscription?: number;
  max_unacked_messages_per_consumer?: number;
  max_unacked_messages_per_subscription?: number;
  max_subscriptions_per_topic?: number;
  max_topics_per_namespace?: number;
  compaction_threshold?: number;
  schema_compatibility_strategy?: SchemaCompatibilityStrategy;
  schema_validation_enforced?: boolean;
  is_allow_auto_update_schema?: boolean;
  allowed_topic_property_keys_for_metrics?: readonly string[];
  subscription_types_enabled?: readonly SubscriptionTypeName[];
  properties?: Readonly<Record<string, string>>;
  resource_group_name?: string;
  dispatcherPauseOnAckStatePersistentEnabled?: boolean;
  entryFilters?: EntryFilters;
  offload_policies?: OffloadPolicies;
  [other: string]: unknown;
}

/**
 * The policies of a topic, with the names of Pulsar's `TopicPolicies`. If a policy is undefined, the namespace's policy
 * applies, and then the broker's setting.
 */
export interface TopicPolicies {
  backLogQuotaMap?: BacklogQuotas;
  subscriptionTypesEnabled?: readonly SubscriptionTypeName[];
  replicationClusters?: readonly string[];
  persistence?: PersistencePolicies;
  retentionPolicies?: RetentionPolicies;
  deduplicationEnabled?: boolean;
  deduplicationSnapshotIntervalSeconds?: number;
  messageTTLInSeconds?: number;
  subscriptionExpirationTimeInMinutes?: number;
  maxProducerPerTopic?: number;
  maxConsumerPerTopic?: number;
  maxConsumersPerSubscription?: number;
  maxSubscriptionsPerTopic?: number;
  maxUnackedMessagesOnConsumer?: number;
  maxUnackedMessagesOnSubscription?: number;
  maxMessageSize?: number;
  delayedDeliveryEnabled?: boolean;
  delayedDeliveryTickTimeMillis?: number;
  delayedDeliveryMaxDelayInMillis?: number;
  inactiveTopicPolicies?: InactiveTopicPolicies;
  dispatchRate?: DispatchRate;
  subscriptionDispatchRate?: DispatchRate;
  replicatorDispatchRate?: DispatchRate;
  publishRate?: PublishRate;
  subscribeRate?: SubscribeRate;
  compactionThreshold?: number;
  schemaCompatibilityStrategy?: SchemaCompatibilityStrategy;
  schemaValidationEnforced?: boolean;
  entryFilters?: EntryFilters;
  autoSubscriptionCreationOverride?: AutoSubscriptionCreation;
  dispatcherPauseOnAckStatePersistentEnabled?: boolean;
  offloadPolicies?: OffloadPolicies;
  /** The shadow topics that get the topic's new messages. */
  shadowTopics?: readonly string[];
  /** Policies for the topic in all clusters. Those of this cluster take precedence. */
  global?: TopicPolicies;
  /** The policies of individual subscriptions. */
  subscriptionPolicies?: Readonly<Record<string, { dispatchRate?: DispatchRate }>>;
  [other: string]: unknown;
}

/** Divides the hash space into equal bundles. Returns their bounds. */
export function bundleBoundaries(count: number): string[] {
  const boundaries: string[] = [];
  for (let i = 0; i < count; i++) boundaries.push(hex32(Math.floor((i * 0x100000000) / count)));
  boundaries.push("0xffffffff");
  return boundaries;
}

/** Formats a number as `0x` and eight hexadecimal digits. */
export function hex32(value: number): string {
  return `0x${value.toString(16).padStart(8, "0")}`;
}
