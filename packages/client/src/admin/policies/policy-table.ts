import { InvalidConfigurationError } from "../../errors/errors.ts";
import { describe, suggestion, text } from "../../options/check-options.ts";
import type {
  AutoSubscriptionCreation,
  AutoTopicCreation,
  DelayedDeliveryPolicies,
  DispatchRate,
  InactiveTopicPolicies,
  NamespacePolicyValues,
  PersistencePolicies,
  PublishRate,
  RetentionPolicies,
  SharedPolicyValues,
  SubscribeRate,
  SubscriptionPolicyValues,
  TopicPolicyValues,
} from "./policies.ts";
import {
  amount,
  anyFields,
  type Check,
  choice,
  count,
  fields,
  flag,
  limit,
  listOf,
  optional,
  textMap,
} from "./value-checks.ts";

/** How a policy is checked and sent. */
interface PolicyRule {
  readonly check: Check;
  /** The method that sets the policy. Default: POST. */
  readonly method?: "PUT";
  /**
   * Where the value is sent. `method` means that POST turns the policy on and DELETE turns it off. Default: in the body,
   * which brokers ignore for the other two kinds.
   */
  readonly valueIn?: "query" | "method";
  /** The method that removes the policy. Default: DELETE. */
  readonly removalMethod?: "POST";
  /** The path that removes the policy, if it differs from the path that sets it. */
  readonly removalPath?: string;
}

/** The rules of all policies, by name. */
type PolicyTable<T> = { readonly [P in keyof T]-?: PolicyRule };

const dispatchRate = fields<DispatchRate>({
  dispatchThrottlingRateInMsg: limit,
  dispatchThrottlingRateInByte: limit,
  ratePeriodInSecond: count,
  relativeToPublishRate: optional(flag),
});

const autoSubscriptionCreation = fields<AutoSubscriptionCreation>({ allowAutoSubscriptionCreation: flag });

const SHARED: PolicyTable<SharedPolicyValues> = {
  messageTTL: { check: count },
  retention: { check: fields<RetentionPolicies>({ retentionTimeInMinutes: limit, retentionSizeInMB: limit }) },
  persistence: {
    check: fields<PersistencePolicies>({
      bookkeeperEnsemble: count,
      bookkeeperWriteQuorum: count,
      bookkeeperAckQuorum: count,
      managedLedgerMaxMarkDeleteRate: optional((what, value) => (value === -1 ? undefined : amount(what, value))),
    }),
  },
  maxConsumersPerSubscription: { check: count },
  maxSubscriptionsPerTopic: { check: count },
  dispatchRate: { check: dispatchRate },
  subscriptionDispatchRate: { check: dispatchRate },
  replicatorDispatchRate: { check: dispatchRate },
  publishRate: {
    check: fields<PublishRate>({ publishThrottlingRateInMsg: limit, publishThrottlingRateInByte: limit }),
  },
  subscribeRate: {
    check: fields<SubscribeRate>({ subscribeThrottlingRatePerConsumer: limit, ratePeriodInSecond: count }),
  },
  inactiveTopicPolicies: {
    check: fields<InactiveTopicPolicies>({
      inactiveTopicDeleteMode: choice("delete_when_no_subscriptions", "delete_when_subscriptions_caught_up"),
      maxInactiveDurationSeconds: count,
      deleteWhileInactive: flag,
    }),
  },
  delayedDelivery: {
    check: fields<DelayedDeliveryPolicies>({
      active: flag,
      tickTime: count,
      maxDeliveryDelayInMillis: optional(count),
    }),
  },
  deduplicationSnapshotInterval: { check: count },
  compactionThreshold: { check: count },
  schemaCompatibilityStrategy: {
    check: choice<SharedPolicyValues["schemaCompatibilityStrategy"]>(
      "UNDEFINED",
      "ALWAYS_INCOMPATIBLE",
      "ALWAYS_COMPATIBLE",
      "BACKWARD",
      "FORWARD",
      "FULL",
      "BACKWARD_TRANSITIVE",
      "FORWARD_TRANSITIVE",
      "FULL_TRANSITIVE",
    ),
    method: "PUT",
  },
  schemaValidationEnforced: { check: flag },
  offloadPolicies: { check: anyFields },
  replication: { check: listOf(text) },
  subscriptionTypesEnabled: { check: listOf(choice("Exclusive", "Shared", "Failover", "Key_Shared")) },
  subscriptionExpirationTime: { check: count },
  dispatcherPauseOnAckStatePersistent: { check: flag, valueIn: "method" },
  entryFilters: { check: fields({ entryFilterNames: text }) },
};

/** The policies of namespaces. */
const NAMESPACE_POLICIES: PolicyTable<NamespacePolicyValues> = {
  ...SHARED,
  compactionThreshold: { check: count, method: "PUT" },
  offloadPolicies: { check: anyFields, removalPath: "removeOffloadPolicies" },
  deduplication: { check: flag },
  maxProducersPerTopic: { check: count },
  maxConsumersPerTopic: { check: count },
  maxTopicsPerNamespace: { check: count },
  maxUnackedMessagesPerConsumer: { check: count },
  maxUnackedMessagesPerSubscription: { check: count },
  deduplicationSnapshotInterval: { check: count, removalMethod: "POST" },
  schemaAutoUpdateCompatibilityStrategy: {
    check: choice(
      "AutoUpdateDisabled",
      "AlwaysCompatible",
      "Backward",
      "Forward",
      "Full",
      "BackwardTransitive",
      "ForwardTransitive",
      "FullTransitive",
    ),
    method: "PUT",
  },
  allowedTopicPropertyKeysForMetrics: { check: listOf(text) },
  offloadThreshold: { check: limit, method: "PUT" },
  offloadThresholdInSeconds: { check: limit, method: "PUT" },
  offloadDeletionLagMs: { check: limit, method: "PUT" },
  isAllowAutoUpdateSchema: { check: flag },
  encryptionRequired: { check: flag },
  autoTopicCreation: {
    check: fields<AutoTopicCreation>({
      allowAutoTopicCreation: flag,
      topicType: optional(choice("partitioned", "non-partitioned")),
      defaultNumPartitions: optional(count),
    }),
  },
  autoSubscriptionCreation: { check: autoSubscriptionCreation },
  subscriptionAuthMode: { check: choice("None", "Prefix") },
  properties: { check: textMap, method: "PUT" },
};

/** The policies of topics. */
const TOPIC_POLICIES: PolicyTable<TopicPolicyValues> = {
  ...SHARED,
  messageTTL: { check: count, valueIn: "query" },
  subscriptionExpirationTime: { check: count, valueIn: "query" },
  deduplicationEnabled: { check: flag },
  maxProducers: { check: count },
  maxConsumers: { check: count },
  maxMessageSize: { check: count },
  maxUnackedMessagesOnConsumer: { check: count },
  maxUnackedMessagesOnSubscription: { check: count },
  autoSubscriptionCreation: { check: autoSubscriptionCreation },
};

const SUBSCRIPTION_POLICIES: PolicyTable<SubscriptionPolicyValues> = { dispatchRate: { check: dispatchRate } };

/** What a policy belongs to. */
export type PolicyScope = "namespace" | "topic" | "subscription";

const POLICIES: Readonly<Record<PolicyScope, Readonly<Record<string, PolicyRule>>>> = {
  namespace: NAMESPACE_POLICIES,
  topic: TOPIC_POLICIES,
  subscription: SUBSCRIPTION_POLICIES,
};

/**
 * Returns the names of all policies that `getPolicy` accepts. Throws a `PulsarError` for an unknown scope.
 *
 * @example
 * policyNames("subscription"); // ["dispatchRate"]
 */
export function policyNames(scope: PolicyScope): string[] {
  return Object.keys(tableOf(scope));
}

/** Returns the rule of a policy. Throws for an unknown policy. */
export function ruleOf(scope: PolicyScope, policy: string): PolicyRule {
  const table = tableOf(scope);
  if (typeof policy === "string" && Object.hasOwn(table, policy)) return table[policy] as PolicyRule;
  throw new InvalidConfigurationError(`a ${scope} has no policy ${describe(policy)}${hintFor(policy, table)}`);
}

function tableOf(scope: PolicyScope): Readonly<Record<string, PolicyRule>> {
  choice(...Object.keys(POLICIES))("the scope of a policy", scope);
  return POLICIES[scope];
}

/** Suggests a similar name. Some names differ only in their end, such as `maxProducers` and `maxProducersPerTopic`. */
function hintFor(policy: unknown, table: PolicyTable<unknown>): string {
  if (typeof policy !== "string" || policy === "") return "";
  const longer = Object.keys(table).find((name) => name.startsWith(policy) || policy.startsWith(name));
  return longer === undefined ? suggestion(policy, table) : `; did you mean ${longer}?`;
}
