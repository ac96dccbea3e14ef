import type { Clock } from "@pulsewire/runtime";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import type { SubscriptionTypeName } from "../settings/limit-settings.ts";
import type { OffloadPolicies } from "../settings/offload-settings.ts";
import type { SchemaCompatibilityStrategy } from "../settings/policy-settings.ts";
import type { ResourceGroup } from "./cluster-data.ts";
import type { ClusterUrls } from "./cluster-migration.ts";
import type { DelayedDeliveryPolicies, InactiveTopicPolicies } from "./delivery-policies.ts";
import { effectiveRates, type RatePolicies } from "./effective-rates.ts";
import { mergedOffloadPolicies } from "./offload-policies.ts";
import { ownValue } from "./own-value.ts";
import type { AutoTopicCreation, BacklogQuotas, Policies, RetentionPolicies, TopicPolicies } from "./policies.ts";

const GIGABYTE = 1024 ** 3;

/**
 * The policies that apply to a topic. Each value comes from the topic's policies if set there, otherwise from the
 * namespace's policies, otherwise from the broker's settings.
 */
export interface EffectivePolicies extends RatePolicies {
  /** The resource group of the namespace, if any. */
  resourceGroup?: { name: string; rates: ResourceGroup };
  /** The cluster that the topic was migrated to. Undefined if it was not migrated. */
  migratedTo?: ClusterUrls | undefined;
  replicationClusters: readonly string[];
  /** The shadow topics that get the topic's new messages. */
  shadowTopics: readonly string[];
  deduplicationEnabled: boolean;
  /** Seconds between two snapshots of the deduplication state. */
  deduplicationSnapshotSeconds: number;
  retention: RetentionPolicies;
  /** Whether the retention comes from the topic or its namespace, and not from the settings. */
  hasRetentionPolicy: boolean;
  ensembleSize: number;
  writeQuorum: number;
  ackQuorum: number;
  maxUnackedMessagesPerConsumer: number;
  maxUnackedMessagesPerSubscription: number;
  maxProducers: number;
  maxConsumers: number;
  maxConsumersPerSubscription: number;
  maxSubscriptions: number;
  maxTopicsPerNamespace: number;
  /** Maximum size of a message, in bytes. */
  maxMessageSize: number;
  autoTopicCreation: Required<AutoTopicCreation>;
  autoSubscriptionCreation: boolean;
  /** The types that a subscription of the topic can have. */
  subscriptionTypes: readonly SubscriptionTypeName[];
  schemaCompatibility: SchemaCompatibilityStrategy;
  schemaValidationEnforced: boolean;
  autoUpdateSchema: boolean;
  /** Whether producers must encrypt their messages. */
  encryptionRequired: boolean;
  messageTtlSeconds: number;
  /** Minutes after which a subscription without consumers is deleted. 0 means never. */
  subscriptionExpirationMinutes: number;
  backlogQuotas: Required<BacklogQuotas>;
  inactiveTopics: InactiveTopicPolicies;
  delayedDelivery: DelayedDeliveryPolicies;
  /** Number of unread bytes after which the topic is compacted. 0 means never. */
  compactionThresholdBytes: number;
  dispatcherPauseOnAckStatePersistent: boolean;
  /** The policies of tiered storage. Undefined if neither the topic nor its namespace has any. */
  offload: OffloadPolicies | undefined;
  /** Maximum number of times per second that a cursor is stored. 0 means no limit. */
  markDeleteRate: number;
  /** Returns by how much the clock may be ahead after a jump, in ms. Default: 0. */
  clockLeadMs?: (() => number) | undefined;
}

/** Returns the date by which policies delete, in ms since 1970. */
export function deletionTimeMs(
  { clockLeadMs }: Pick<EffectivePolicies, "clockLeadMs">,
  clock: Pick<Clock, "now">,
): number {
  return clock.now() - (clockLeadMs?.() ?? 0);
}

/** @param cluster The name of the cluster that the broker belongs to. Namespaces have a rate for each cluster. */
export function effectivePolicies(
  settings: BrokerSettings,
  namespace: Partial<Policies> = {},
  own: TopicPolicies = {},
  cluster = "",
): EffectivePolicies {
  const topic = mergedTopicPolicies(own);
  const persistence = topic.persistence ?? namespace.persistence;
  const markDeleteRate = persistence?.managedLedgerMaxMarkDeleteRate ?? -1;
  const others = {
    replicationClusters: topic.replicationClusters ?? namespace.replication_clusters ?? [],
    shadowTopics: topic.shadowTopics ?? [],
    deduplicationEnabled:
      topic.deduplicationEnabled ?? namespace.deduplicationEnabled ?? settings.brokerDeduplicationEnabled,
    deduplicationSnapshotSeconds:
      topic.deduplicationSnapshotIntervalSeconds ??
      namespace.deduplicationSnapshotIntervalSeconds ??
      settings.brokerDeduplicationSnapshotIntervalSeconds,
    ensembleSize: persistence?.bookkeeperEnsemble || settings.managedLedgerDefaultEnsembleSize,
    writeQuorum: persistence?.bookkeeperWriteQuorum || settings.managedLedgerDefaultWriteQuorum,
    ackQuorum: persistence?.bookkeeperAckQuorum || settings.managedLedgerDefaultAckQuorum,
    markDeleteRate: markDeleteRate >= 0 ? markDeleteRate : settings.managedLedgerDefaultMarkDeleteRateLimit,
    autoTopicCreation: {
      allowAutoTopicCreation: settings.allowAutoTopicCreation,
      topicType: settings.allowAutoTopicCreationType,
      defaultNumPartitions: settings.defaultNumPartitions,
      ...namespace.autoTopicCreationOverride,
    },
    autoSubscriptionCreation: (
      topic.autoSubscriptionCreationOverride ??
      namespace.autoSubscriptionCreationOverride ?? {
        allowAutoSubscriptionCreation: settings.allowAutoSubscriptionCreation,
      }
    ).allowAutoSubscriptionCreation,
    offload: mergedOffloadPolicies(namespace, topic),
    encryptionRequired: namespace.encryption_required || settings.encryptionRequireOnProducer,
    delayedDelivery: delayedDelivery(settings, namespace, topic),
    dispatcherPauseOnAckStatePersistent:
      topic.dispatcherPauseOnAckStatePersistentEnabled ??
      namespace.dispatcherPauseOnAckStatePersistentEnabled ??
      settings.dispatcherPauseOnAckStatePersistentEnabled,
  };
  // Several spreads in one literal would take ten times as long, and each topic needs its policies several times.
  return Object.assign(
    others,
    effectiveRates(settings, namespace, topic, cluster),
    limits(settings, namespace, topic),
    schemaPolicies(settings, namespace, topic),
    cleanupPolicies(settings, namespace, topic),
  );
}

/** Returns the policies of a topic in this cluster. They replace those for all clusters one by one. */
function mergedTopicPolicies({ global = {}, ...own }: TopicPolicies): TopicPolicies {
  const policies: TopicPolicies = { ...global, ...own };
  if (global.backLogQuotaMap) policies.backLogQuotaMap = { ...global.backLogQuotaMap, ...own.backLogQuotaMap };
  if (global.subscriptionPolicies) {
    policies.subscriptionPolicies = { ...global.subscriptionPolicies, ...own.subscriptionPolicies };
  }
  return policies;
}

type Limits = Pick<
  EffectivePolicies,
  | "maxUnackedMessagesPerConsumer"
  | "maxUnackedMessagesPerSubscription"
  | "maxProducers"
  | "maxConsumers"
  | "maxConsumersPerSubscription"
  | "maxSubscriptions"
  | "maxTopicsPerNamespace"
  | "maxMessageSize"
  | "subscriptionTypes"
>;

function limits(settings: BrokerSettings, namespace: Partial<Policies>, topic: TopicPolicies): Limits {
  // An empty list allows all types.
  const types = [topic.subscriptionTypesEnabled, namespace.subscription_types_enabled].find((t) => t?.length);
  return {
    maxUnackedMessagesPerConsumer:
      topic.maxUnackedMessagesOnConsumer ??
      namespace.max_unacked_messages_per_consumer ??
      settings.maxUnackedMessagesPerConsumer,
    maxUnackedMessagesPerSubscription:
      topic.maxUnackedMessagesOnSubscription ??
      namespace.max_unacked_messages_per_subscription ??
      settings.maxUnackedMessagesPerSubscription,
    maxProducers: topic.maxProducerPerTopic ?? namespace.max_producers_per_topic ?? settings.maxProducersPerTopic,
    maxConsumers: topic.maxConsumerPerTopic ?? namespace.max_consumers_per_topic ?? settings.maxConsumersPerTopic,
    maxConsumersPerSubscription:
      topic.maxConsumersPerSubscription ??
      namespace.max_consumers_per_subscription ??
      settings.maxConsumersPerSubscription,
    maxSubscriptions:
      topic.maxSubscriptionsPerTopic ?? namespace.max_subscriptions_per_topic ?? settings.maxSubscriptionsPerTopic,
    maxTopicsPerNamespace: namespace.max_topics_per_namespace ?? settings.maxTopicsPerNamespace,
    maxMessageSize: topic.maxMessageSize || settings.maxMessageSize,
    subscriptionTypes: types ?? settings.subscriptionTypesEnabled,
  };
}

/** The strategies that correspond to Pulsar's older policy `schema_auto_update_compatibility_strategy`. */
const FROM_AUTO_UPDATE: Readonly<Record<string, SchemaCompatibilityStrategy>> = {
  AutoUpdateDisabled: "ALWAYS_INCOMPATIBLE",
  AlwaysCompatible: "ALWAYS_COMPATIBLE",
  Backward: "BACKWARD",
  Forward: "FORWARD",
  Full: "FULL",
  BackwardTransitive: "BACKWARD_TRANSITIVE",
  ForwardTransitive: "FORWARD_TRANSITIVE",
  FullTransitive: "FULL_TRANSITIVE",
};

type SchemaPolicies = Pick<EffectivePolicies, "schemaCompatibility" | "schemaValidationEnforced" | "autoUpdateSchema">;

function schemaPolicies(settings: BrokerSettings, namespace: Partial<Policies>, topic: TopicPolicies): SchemaPolicies {
  const strategies = [
    topic.schemaCompatibilityStrategy,
    namespace.schema_compatibility_strategy,
    ownValue(FROM_AUTO_UPDATE, String(namespace.schema_auto_update_compatibility_strategy)),
  ];
  return {
    schemaCompatibility:
      strategies.find((s) => s !== undefined && s !== "UNDEFINED") ?? settings.schemaCompatibilityStrategy,
    schemaValidationEnforced:
      settings.isSchemaValidationEnforced ||
      (topic.schemaValidationEnforced ?? namespace.schema_validation_enforced ?? false),
    autoUpdateSchema: namespace.is_allow_auto_update_schema ?? settings.isAllowAutoUpdateSchemaEnabled,
  };
}

type CleanupPolicies = Pick<
  EffectivePolicies,
  | "retention"
  | "hasRetentionPolicy"
  | "messageTtlSeconds"
  | "subscriptionExpirationMinutes"
  | "backlogQuotas"
  | "inactiveTopics"
  | "compactionThresholdBytes"
>;

function cleanupPolicies(
  settings: BrokerSettings,
  namespace: Partial<Policies>,
  topic: TopicPolicies,
): CleanupPolicies {
  const quota = {
    limitSize:
      settings.backlogQuotaDefaultLimitGB > 0
        ? Math.floor(settings.backlogQuotaDefaultLimitGB * GIGABYTE)
        : settings.backlogQuotaDefaultLimitBytes,
    limitTime: settings.backlogQuotaDefaultLimitSecond,
    policy: settings.backlogQuotaDefaultRetentionPolicy,
  };
  return {
    retention: topic.retentionPolicies ??
      namespace.retention_policies ?? {
        retentionTimeInMinutes: settings.defaultRetentionTimeInMinutes,
        retentionSizeInMB: settings.defaultRetentionSizeInMB,
      },
    hasRetentionPolicy: Boolean(topic.retentionPolicies ?? namespace.retention_policies),
    messageTtlSeconds:
      topic.messageTTLInSeconds ?? namespace.message_ttl_in_seconds ?? settings.ttlDurationDefaultInSeconds,
    subscriptionExpirationMinutes:
      topic.subscriptionExpirationTimeInMinutes ??
      namespace.subscription_expiration_time_minutes ??
      settings.subscriptionExpirationTimeMinutes,
    backlogQuotas: {
      destination_storage: quota,
      message_age: quota,
      ...namespace.backlog_quota_map,
      ...topic.backLogQuotaMap,
    },
    inactiveTopics: topic.inactiveTopicPolicies ??
      namespace.inactive_topic_policies ?? {
        inactiveTopicDeleteMode: settings.brokerDeleteInactiveTopicsMode,
        maxInactiveDurationSeconds:
          settings.brokerDeleteInactiveTopicsMaxInactiveDurationSeconds ||
          settings.brokerDeleteInactiveTopicsFrequencySeconds,
        deleteWhileInactive: settings.brokerDeleteInactiveTopicsEnabled,
      },
    compactionThresholdBytes:
      topic.compactionThreshold ?? namespace.compaction_threshold ?? settings.brokerServiceCompactionThresholdInBytes,
  };
}

function delayedDelivery(
  settings: BrokerSettings,
  namespace: Partial<Policies>,
  topic: TopicPolicies,
): DelayedDeliveryPolicies {
  const shared = namespace.delayed_delivery_policies;
  return {
    tickTime: topic.delayedDeliveryTickTimeMillis ?? shared?.tickTime ?? settings.delayedDeliveryTickTimeMillis,
    active: topic.delayedDeliveryEnabled ?? shared?.active ?? settings.delayedDeliveryEnabled,
    maxDeliveryDelayInMillis:
      topic.delayedDeliveryMaxDelayInMillis ??
      shared?.maxDeliveryDelayInMillis ??
      settings.delayedDeliveryMaxDelayInMillis,
  };
}
