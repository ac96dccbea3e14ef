import type { EffectivePolicies } from "../../broker/policies/effective-policies.ts";
import type { TopicPolicies } from "../../broker/policies/policies.ts";
import { SCHEMA_COMPATIBILITY_STRATEGIES } from "../../broker/settings/policy-settings.ts";
import { AdminError } from "../admin-error.ts";
import { checkEntryFilters, checkPersistence, checkRetention, notNegative, retentionFitsQuota } from "./checks.ts";
import { field, type Policy, type Slot } from "./policy.ts";
import * as values from "./policy-values.ts";
import { choice, flag, integer, listOf, long, type Read } from "./values.ts";

type TopicPolicy = Policy<TopicPolicies>;
type Names = TopicPolicy["names"];
type Applied = (policies: EffectivePolicies) => unknown;

function object(path: string, names: Names, slot: Slot<TopicPolicies>, read: Read, applied?: Applied): TopicPolicy {
  return { path, names, slot, read, mayBeEmpty: true, ...(applied === undefined ? {} : { applied }) };
}

/** A number of at least 0. Without `applied`, GET has status 204 if the policy is not set. */
function count(
  path: string,
  name: keyof TopicPolicies & string,
  names: Names,
  reason: string,
  applied?: Applied,
): TopicPolicy {
  const get = applied === undefined ? ({ unsetStatus: 204 } as const) : { applied };
  return { path, names, slot: field(name), read: integer, check: notNegative(reason), ...get };
}

/** Pulsar stores the parts of this policy in separate fields. */
const DELAYED_DELIVERY: Slot<TopicPolicies> = {
  field: "delayedDeliveryEnabled",
  get: ({ delayedDeliveryEnabled, delayedDeliveryTickTimeMillis, delayedDeliveryMaxDelayInMillis }) =>
    delayedDeliveryEnabled === undefined
      ? undefined
      : {
          tickTime: delayedDeliveryTickTimeMillis ?? 0,
          active: delayedDeliveryEnabled,
          maxDeliveryDelayInMillis: delayedDeliveryMaxDelayInMillis ?? 0,
        },
  set(record, value) {
    const {
      delayedDeliveryEnabled: _enabled,
      delayedDeliveryTickTimeMillis: _tick,
      delayedDeliveryMaxDelayInMillis: _max,
      ...others
    } = record;
    if (value === undefined) return others;
    const { active, tickTime, maxDeliveryDelayInMillis } = value as EffectivePolicies["delayedDelivery"];
    return {
      ...others,
      delayedDeliveryEnabled: active,
      delayedDeliveryTickTimeMillis: tickTime,
      delayedDeliveryMaxDelayInMillis: maxDeliveryDelayInMillis,
    };
  },
};

/** The policies of topics. Backlog quotas and the rates of single subscriptions have operations of their own. */
export const TOPIC_POLICIES: readonly TopicPolicy[] = [
  {
    ...object(
      "retention",
      ["getRetention", "setRetention", "removeRetention"],
      field("retentionPolicies"),
      values.retention,
      (p) => p.retention,
    ),
    check: checkRetention,
    fits: (value, { backLogQuotaMap }, { backlog_quota_map }) =>
      retentionFitsQuota(value, { ...backlog_quota_map, ...backLogQuotaMap }, "topic"),
  },
  {
    ...object(
      "persistence",
      ["getPersistence", "setPersistence", "removePersistence"],
      field("persistence"),
      values.persistence,
      (p) => ({
        bookkeeperEnsemble: p.ensembleSize,
        bookkeeperWriteQuorum: p.writeQuorum,
        bookkeeperAckQuorum: p.ackQuorum,
        managedLedgerMaxMarkDeleteRate: p.markDeleteRate,
      }),
    ),
    check: checkPersistence,
  },
  object(
    "dispatchRate",
    ["getDispatchRate", "setDispatchRate", "removeDispatchRate"],
    field("dispatchRate"),
    values.dispatchRate,
    (p) => p.dispatchRate,
  ),
  object(
    "subscriptionDispatchRate",
    ["getSubscriptionDispatchRate", "setSubscriptionDispatchRate", "removeSubscriptionDispatchRate"],
    field("subscriptionDispatchRate"),
    values.dispatchRate,
    (p) => p.subscriptionDispatchRate,
  ),
  object(
    "replicatorDispatchRate",
    ["getReplicatorDispatchRate", "setReplicatorDispatchRate", "removeReplicatorDispatchRate"],
    field("replicatorDispatchRate"),
    values.dispatchRate,
    (p) => p.replicatorDispatchRate,
  ),
  {
    ...object(
      "publishRate",
      ["getPublishRate", "setPublishRate", "removePublishRate"],
      field("publishRate"),
      values.publishRate,
    ),
    unsetStatus: 204,
  },
  object(
    "subscribeRate",
    ["getSubscribeRate", "setSubscribeRate", "removeSubscribeRate"],
    field("subscribeRate"),
    values.subscribeRate,
    (p) => p.subscribeRate,
  ),
  object(
    "inactiveTopicPolicies",
    ["getInactiveTopicPolicies", "setInactiveTopicPolicies", "deleteInactiveTopicPolicies"],
    field("inactiveTopicPolicies"),
    values.inactiveTopics,
    (p) => p.inactiveTopics,
  ),
  object(
    "delayedDelivery",
    ["getDelayedDeliveryPolicies", "setDelayedDeliveryPolicies", "deleteDelayedDeliveryPolicies"],
    DELAYED_DELIVERY,
    values.delayedDelivery,
    (p) => p.delayedDelivery,
  ),
  object(
    "autoSubscriptionCreation",
    ["getAutoSubscriptionCreation", "setAutoSubscriptionCreation", "removeAutoSubscriptionCreation"],
    field("autoSubscriptionCreationOverride"),
    values.autoSubscriptionCreation,
    (p) => ({ allowAutoSubscriptionCreation: p.autoSubscriptionCreation }),
  ),
  {
    path: "entryFilters",
    names: ["getEntryFilters", "setEntryFilters", "removeEntryFilters"],
    slot: field("entryFilters"),
    read: values.entryFilters,
    check: checkEntryFilters,
    mayBeEmpty: true,
    applied: () => ({ entryFilterNames: "" }),
  },
  {
    path: "deduplicationEnabled",
    names: ["getDeduplication", "setDeduplication", "removeDeduplication"],
    slot: field("deduplicationEnabled"),
    read: flag,
    mayBeEmpty: true,
    applied: (p) => p.deduplicationEnabled,
  },
  {
    path: "schemaValidationEnforced",
    names: ["getSchemaValidationEnforced", "setSchemaValidationEnforced"],
    slot: field("schemaValidationEnforced"),
    read: flag,
    unset: false,
    applied: (p) => p.schemaValidationEnforced,
    appliesBothLevels: true,
  },
  {
    path: "deduplicationSnapshotInterval",
    names: [
      "getDeduplicationSnapshotInterval",
      "setDeduplicationSnapshotInterval",
      "deleteDeduplicationSnapshotInterval",
    ],
    slot: field("deduplicationSnapshotIntervalSeconds"),
    read: integer,
    check: notNegative("interval must be 0 or more"),
    mayBeEmpty: true,
  },
  {
    ...count(
      "messageTTL",
      "messageTTLInSeconds",
      ["getMessageTTL", "setMessageTTL", "removeMessageTTL"],
      "Invalid value for message TTL",
      (p) => p.messageTtlSeconds,
    ),
    inQuery: true,
  },
  {
    ...count(
      "subscriptionExpirationTime",
      "subscriptionExpirationTimeInMinutes",
      ["getSubscriptionExpirationTime", "setSubscriptionExpirationTime", "removeSubscriptionExpirationTime"],
      "Invalid value for subscription expiration time",
      (p) => p.subscriptionExpirationMinutes,
    ),
    inQuery: true,
  },
  count(
    "maxProducers",
    "maxProducerPerTopic",
    ["getMaxProducers", "setMaxProducers", "removeMaxProducers"],
    "maxProducers must be 0 or more",
    (p) => p.maxProducers,
  ),
  count(
    "maxConsumers",
    "maxConsumerPerTopic",
    ["getMaxConsumers", "setMaxConsumers", "removeMaxConsumers"],
    "maxConsumers must be 0 or more",
    (p) => p.maxConsumers,
  ),
  count(
    "maxConsumersPerSubscription",
    "maxConsumersPerSubscription",
    ["getMaxConsumersPerSubscription", "setMaxConsumersPerSubscription", "removeMaxConsumersPerSubscription"],
    "Invalid value for maxConsumersPerSubscription",
  ),
  count(
    "maxSubscriptionsPerTopic",
    "maxSubscriptionsPerTopic",
    ["getMaxSubscriptionsPerTopic", "setMaxSubscriptionsPerTopic", "removeMaxSubscriptionsPerTopic"],
    "maxSubscriptionsPerTopic must be 0 or more",
  ),
  {
    ...count(
      "maxUnackedMessagesOnConsumer",
      "maxUnackedMessagesOnConsumer",
      ["getMaxUnackedMessagesOnConsumer", "setMaxUnackedMessagesOnConsumer", "deleteMaxUnackedMessagesOnConsumer"],
      "maxUnackedNum must be 0 or more",
      (p) => p.maxUnackedMessagesPerConsumer,
    ),
    mayBeEmpty: true,
  },
  {
    ...count(
      "maxUnackedMessagesOnSubscription",
      "maxUnackedMessagesOnSubscription",
      [
        "getMaxUnackedMessagesOnSubscription",
        "setMaxUnackedMessagesOnSubscription",
        "deleteMaxUnackedMessagesOnSubscription",
      ],
      "maxUnackedNum must be 0 or more",
      (p) => p.maxUnackedMessagesPerSubscription,
    ),
    mayBeEmpty: true,
  },
  {
    path: "maxMessageSize",
    names: ["getMaxMessageSize", "setMaxMessageSize", "removeMaxMessageSize"],
    permissions: ["tenant ADMINISTER", "tenant ADMINISTER"],
    slot: field("maxMessageSize"),
    read: integer,
    check(value, { context }) {
      if ((value as number) >= 0 && (value as number) <= context.settings.maxMessageSize) return;
      throw new AdminError(
        412,
        "topic-level maxMessageSize must be greater than or equal to 0 and must be smaller than that in the broker-level",
      );
    },
    unsetStatus: 204,
  },
  {
    ...count(
      "compactionThreshold",
      "compactionThreshold",
      ["getCompactionThreshold", "setCompactionThreshold", "removeCompactionThreshold"],
      "Invalid value for compactionThreshold",
      (p) => p.compactionThresholdBytes,
    ),
    read: long,
  },
  {
    path: "schemaCompatibilityStrategy",
    names: ["getSchemaCompatibilityStrategy", "setSchemaCompatibilityStrategy", "removeSchemaCompatibilityStrategy"],
    slot: field("schemaCompatibilityStrategy"),
    read: choice(SCHEMA_COMPATIBILITY_STRATEGIES),
    method: "PUT",
    mayBeEmpty: true,
    applied: (p) => p.schemaCompatibility,
    appliesBothLevels: true,
  },
  {
    path: "subscriptionTypesEnabled",
    names: ["getSubscriptionTypesEnabled", "setSubscriptionTypesEnabled", "removeSubscriptionTypesEnabled"],
    // Pulsar returns an empty list as soon as the topic has any policy.
    slot: { ...field("subscriptionTypesEnabled"), get: (record) => record.subscriptionTypesEnabled ?? [] },
    read: listOf(values.subscriptionType),
    unsetStatus: 204,
  },
];
