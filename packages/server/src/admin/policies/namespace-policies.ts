import type { Policies } from "../../broker/policies/policies.ts";
import { SCHEMA_COMPATIBILITY_STRATEGIES } from "../../broker/settings/policy-settings.ts";
import {
  checkAutoTopicCreation,
  checkEntryFilters,
  checkLabelNames,
  checkPersistence,
  checkRetention,
  notNegative,
  retentionFitsQuota,
} from "./checks.ts";
import { offloadField } from "./offload-policies.ts";
import { clusterField, field, type Policy } from "./policy.ts";
import * as values from "./policy-values.ts";
import { choice, flag, integer, listOf, long, type Read, text, textMap } from "./values.ts";

type NamespacePolicy = Policy<Policies>;
type Names = NamespacePolicy["names"];

/** A policy whose value is an object. An empty body removes it. */
function object(path: string, names: Names, slot: NamespacePolicy["slot"], read: Read): NamespacePolicy {
  return { path, names, slot, read, mayBeEmpty: true };
}

/** A number of at least 0. */
function count(path: string, name: keyof Policies & string, names: Names, reason: string): NamespacePolicy {
  return { path, names, slot: field(name), read: integer, check: notNegative(reason) };
}

function flagPolicy(path: string, name: keyof Policies & string, names: Names, unset?: boolean): NamespacePolicy {
  return { path, names, slot: field(name), read: flag, unset };
}

const maximum = (path: string, name: keyof Policies & string, names: Names): NamespacePolicy =>
  count(path, name, names, `${path} must be 0 or more`);

/** Adds properties, or replaces those with the same names. */
const PROPERTIES: NamespacePolicy["slot"] = {
  ...field("properties"),
  set: (record, added, cluster) =>
    field<Policies>("properties").set(record, added && { ...record.properties, ...(added as object) }, cluster),
};

/** The policies of namespaces. Backlog quotas, permissions and clusters have operations of their own. */
export const NAMESPACE_POLICIES: readonly NamespacePolicy[] = [
  {
    ...object(
      "retention",
      ["getRetention", "setRetention", "removeRetention"],
      field("retention_policies"),
      values.retention,
    ),
    check: checkRetention,
    fits: (value, { backlog_quota_map }) => retentionFitsQuota(value, backlog_quota_map, "namespace"),
  },
  {
    ...object(
      "persistence",
      ["getPersistence", "setPersistence", "deletePersistence"],
      field("persistence"),
      values.persistence,
    ),
    check: checkPersistence,
  },
  object(
    "dispatchRate",
    ["getDispatchRate", "setDispatchRate", "deleteDispatchRate"],
    clusterField("topicDispatchRate"),
    values.dispatchRate,
  ),
  object(
    "subscriptionDispatchRate",
    ["getSubscriptionDispatchRate", "setSubscriptionDispatchRate", "deleteSubscriptionDispatchRate"],
    clusterField("subscriptionDispatchRate"),
    values.dispatchRate,
  ),
  object(
    "replicatorDispatchRate",
    ["getReplicatorDispatchRate", "setReplicatorDispatchRate", "removeReplicatorDispatchRate"],
    clusterField("replicatorDispatchRate"),
    values.dispatchRate,
  ),
  object(
    "publishRate",
    ["getPublishRate", "setPublishRate", "removePublishRate"],
    clusterField("publishMaxMessageRate"),
    values.publishRate,
  ),
  object(
    "subscribeRate",
    ["getSubscribeRate", "setSubscribeRate", "deleteSubscribeRate"],
    clusterField("clusterSubscribeRate"),
    values.subscribeRate,
  ),
  object(
    "inactiveTopicPolicies",
    ["getInactiveTopicPolicies", "setInactiveTopicPolicies", "removeInactiveTopicPolicies"],
    field("inactive_topic_policies"),
    values.inactiveTopics,
  ),
  {
    ...object(
      "delayedDelivery",
      ["getDelayedDeliveryPolicies", "setDelayedDeliveryPolicies", "removeDelayedDeliveryPolicies"],
      field("delayed_delivery_policies"),
      values.delayedDelivery,
    ),
    permissions: ["namespace READ", "super user"],
  },
  {
    ...object(
      "autoTopicCreation",
      ["getAutoTopicCreation", "setAutoTopicCreation", "removeAutoTopicCreation"],
      field("autoTopicCreationOverride"),
      values.autoTopicCreation,
    ),
    check: checkAutoTopicCreation,
  },
  object(
    "autoSubscriptionCreation",
    ["getAutoSubscriptionCreation", "setAutoSubscriptionCreation", "removeAutoSubscriptionCreation"],
    field("autoSubscriptionCreationOverride"),
    values.autoSubscriptionCreation,
  ),
  {
    path: "entryFilters",
    names: ["getEntryFiltersPerTopic", "setEntryFiltersPerTopic", "removeNamespaceEntryFilters"],
    slot: field("entryFilters"),
    read: values.entryFilters,
    check: checkEntryFilters,
    mayBeEmpty: true,
  },
  flagPolicy("deduplication", "deduplicationEnabled", [
    "getDeduplication",
    "modifyDeduplication",
    "removeDeduplication",
  ]),
  flagPolicy("encryptionRequired", "encryption_required", ["getEncryptionRequired", "modifyEncryptionRequired"], false),
  {
    ...flagPolicy(
      "schemaValidationEnforced",
      "schema_validation_enforced",
      ["getSchemaValidtionEnforced", "setSchemaValidationEnforced"],
      false,
    ),
    isForced: ({ context }) => context.settings.isSchemaValidationEnforced,
  },
  {
    ...flagPolicy("isAllowAutoUpdateSchema", "is_allow_auto_update_schema", [
      "getIsAllowAutoUpdateSchema",
      "setIsAllowAutoUpdateSchema",
    ]),
    unsetSetting: "isAllowAutoUpdateSchemaEnabled",
  },
  {
    ...count(
      "deduplicationSnapshotInterval",
      "deduplicationSnapshotIntervalSeconds",
      ["getDeduplicationSnapshotInterval", "setDeduplicationSnapshotInterval"],
      "interval must be greater than or equal to 0",
    ),
    mayBeEmpty: true,
  },
  count(
    "messageTTL",
    "message_ttl_in_seconds",
    ["getNamespaceMessageTTL", "setNamespaceMessageTTL", "removeNamespaceMessageTTL"],
    "Invalid value for message TTL, message TTL must >= 0",
  ),
  count(
    "subscriptionExpirationTime",
    "subscription_expiration_time_minutes",
    ["getSubscriptionExpirationTime", "setSubscriptionExpirationTime", "removeSubscriptionExpirationTime"],
    "Invalid value for subscription expiration time",
  ),
  {
    ...maximum("maxTopicsPerNamespace", "max_topics_per_namespace", [
      "getMaxTopicsPerNamespace",
      "setMaxTopicsPerNamespace",
      "removeMaxTopicsPerNamespace",
    ]),
    unset: 0,
  },
  maximum("maxProducersPerTopic", "max_producers_per_topic", [
    "getMaxProducersPerTopic",
    "setMaxProducersPerTopic",
    "removeMaxProducersPerTopic",
  ]),
  maximum("maxConsumersPerTopic", "max_consumers_per_topic", [
    "getMaxConsumersPerTopic",
    "setMaxConsumersPerTopic",
    "removeMaxConsumersPerTopic",
  ]),
  maximum("maxConsumersPerSubscription", "max_consumers_per_subscription", [
    "getMaxConsumersPerSubscription",
    "setMaxConsumersPerSubscription",
    "removeMaxConsumersPerSubscription",
  ]),
  maximum("maxSubscriptionsPerTopic", "max_subscriptions_per_topic", [
    "getMaxSubscriptionsPerTopic",
    "setMaxSubscriptionsPerTopic",
    "removeMaxSubscriptionsPerTopic",
  ]),
  maximum("maxUnackedMessagesPerConsumer", "max_unacked_messages_per_consumer", [
    "getMaxUnackedMessagesPerConsumer",
    "setMaxUnackedMessagesPerConsumer",
    "removeMaxUnackedmessagesPerConsumer",
  ]),
  maximum("maxUnackedMessagesPerSubscription", "max_unacked_messages_per_subscription", [
    "getMaxUnackedmessagesPerSubscription",
    "setMaxUnackedMessagesPerSubscription",
    "removeMaxUnackedmessagesPerSubscription",
  ]),
  {
    ...maximum("compactionThreshold", "compaction_threshold", [
      "getCompactionThreshold",
      "setCompactionThreshold",
      "deleteCompactionThreshold",
    ]),
    read: long,
    method: "PUT",
  },
  {
    path: "schemaCompatibilityStrategy",
    names: ["getSchemaCompatibilityStrategy", "setSchemaCompatibilityStrategy"],
    slot: field("schema_compatibility_strategy"),
    read: choice(SCHEMA_COMPATIBILITY_STRATEGIES),
    method: "PUT",
    mayBeEmpty: true,
    unset: "UNDEFINED",
  },
  {
    path: "schemaAutoUpdateCompatibilityStrategy",
    names: ["getSchemaAutoUpdateCompatibilityStrategy", "setSchemaAutoUpdateCompatibilityStrategy"],
    slot: field("schema_auto_update_compatibility_strategy"),
    read: choice([
      "AutoUpdateDisabled",
      "Backward",
      "Forward",
      "Full",
      "AlwaysCompatible",
      "BackwardTransitive",
      "ForwardTransitive",
      "FullTransitive",
    ]),
    method: "PUT",
    mayBeEmpty: true,
    unsetStatus: 204,
  },
  {
    path: "subscriptionAuthMode",
    names: ["getSubscriptionAuthMode", "setSubscriptionAuthMode"],
    slot: field("subscription_auth_mode"),
    read: choice(["None", "Prefix"]),
    mayBeEmpty: true,
    unset: "None",
  },
  {
    path: "subscriptionTypesEnabled",
    names: ["getSubscriptionTypesEnabled", "setSubscriptionTypesEnabled", "removeSubscriptionTypesEnabled"],
    slot: field("subscription_types_enabled"),
    read: listOf(values.subscriptionType),
    unset: [],
  },
  {
    path: "allowedTopicPropertyKeysForMetrics",
    names: [
      "getAllowedTopicPropertyKeysForMetrics",
      "setAllowedTopicPropertyKeysForMetrics",
      "removeAllowedTopicPropertyKeysForMetrics",
    ],
    slot: field("allowed_topic_property_keys_for_metrics"),
    read: listOf(text),
    check: checkLabelNames,
    mayBeEmpty: true,
  },
  {
    path: "properties",
    names: ["getProperties", "setProperties", "clearProperties"],
    permissions: ["tenant ADMINISTER", "tenant ADMINISTER"],
    slot: PROPERTIES,
    read: textMap,
    method: "PUT",
    unset: {},
  },
  {
    path: "offloadThreshold",
    names: ["getOffloadThreshold", "setOffloadThreshold"],
    slot: offloadField("managedLedgerOffloadThresholdInBytes"),
    read: long,
    method: "PUT",
    unset: -1,
  },
  {
    path: "offloadThresholdInSeconds",
    names: ["getOffloadThresholdInSeconds", "setOffloadThresholdInSeconds"],
    slot: offloadField("managedLedgerOffloadThresholdInSeconds"),
    read: long,
    method: "PUT",
    status: 200,
    unset: -1,
  },
  {
    path: "offloadDeletionLagMs",
    names: ["getOffloadDeletionLag", "setOffloadDeletionLag", "clearOffloadDeletionLag"],
    slot: offloadField("managedLedgerOffloadDeletionLagInMillis"),
    read: long,
    method: "PUT",
  },
];
