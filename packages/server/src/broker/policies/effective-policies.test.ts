import { expect, it } from "vitest";
import { parseSettings } from "../settings/broker-settings.ts";
import { effectivePolicies } from "./effective-policies.ts";

// The values of the four levels: the broker, the namespace, the topic in all clusters, and the topic in this one.
// A level that turns something off must not count as one that has no value.
const COUNTS = [
  [11, 12, 13, 14],
  [11, 0, 13, 0],
  [11, 12, 0, 14],
];
const FLAGS = [
  [true, false, true, false],
  [false, true, false, true],
  [true, false, false, true],
];
const POSITIVE = COUNTS.slice(0, 1);

/** Each row has the paths of a policy in the result, the settings, the namespace and the topic, and its values. `=` repeats the first path. */
const ROWS = [
  ["maxProducers", "maxProducersPerTopic", "max_producers_per_topic", "maxProducerPerTopic"],
  ["maxConsumers", "maxConsumersPerTopic", "max_consumers_per_topic", "maxConsumerPerTopic"],
  ["maxConsumersPerSubscription", "=", "max_consumers_per_subscription", "="],
  ["maxSubscriptions", "maxSubscriptionsPerTopic", "max_subscriptions_per_topic", "maxSubscriptionsPerTopic"],
  ["maxUnackedMessagesPerConsumer", "=", "max_unacked_messages_per_consumer", "maxUnackedMessagesOnConsumer"],
  [
    "maxUnackedMessagesPerSubscription",
    "=",
    "max_unacked_messages_per_subscription",
    "maxUnackedMessagesOnSubscription",
  ],
  ["maxTopicsPerNamespace", "=", "max_topics_per_namespace"],
  ["maxMessageSize", "=", undefined, "=", POSITIVE],
  [
    "subscriptionTypes",
    "subscriptionTypesEnabled",
    "subscription_types_enabled",
    "subscriptionTypesEnabled",
    [[["Shared"], ["Failover"], ["Exclusive"], ["Key_Shared"]]],
  ],
  ["messageTtlSeconds", "ttlDurationDefaultInSeconds", "message_ttl_in_seconds", "messageTTLInSeconds"],
  [
    "subscriptionExpirationMinutes",
    "subscriptionExpirationTimeMinutes",
    "subscription_expiration_time_minutes",
    "subscriptionExpirationTimeInMinutes",
  ],
  [
    "compactionThresholdBytes",
    "brokerServiceCompactionThresholdInBytes",
    "compaction_threshold",
    "compactionThreshold",
  ],
  ["deduplicationEnabled", "brokerDeduplicationEnabled", "=", "=", FLAGS],
  [
    "deduplicationSnapshotSeconds",
    "brokerDeduplicationSnapshotIntervalSeconds",
    ...twice("deduplicationSnapshotIntervalSeconds"),
  ],
  [
    "dispatcherPauseOnAckStatePersistent",
    "dispatcherPauseOnAckStatePersistentEnabled",
    ...twice("dispatcherPauseOnAckStatePersistentEnabled"),
    FLAGS,
  ],
  ["ensembleSize", "managedLedgerDefaultEnsembleSize", ...twice("persistence.bookkeeperEnsemble"), POSITIVE],
  ["writeQuorum", "managedLedgerDefaultWriteQuorum", ...twice("persistence.bookkeeperWriteQuorum"), POSITIVE],
  ["ackQuorum", "managedLedgerDefaultAckQuorum", ...twice("persistence.bookkeeperAckQuorum"), POSITIVE],
  ["markDeleteRate", "managedLedgerDefaultMarkDeleteRateLimit", ...twice("persistence.managedLedgerMaxMarkDeleteRate")],
  [
    "autoSubscriptionCreation",
    "allowAutoSubscriptionCreation",
    ...twice("autoSubscriptionCreationOverride.allowAutoSubscriptionCreation"),
    FLAGS,
  ],
  [
    "autoTopicCreation.allowAutoTopicCreation",
    "allowAutoTopicCreation",
    "autoTopicCreationOverride.allowAutoTopicCreation",
    undefined,
    FLAGS,
  ],
  ["autoTopicCreation.defaultNumPartitions", "defaultNumPartitions", "autoTopicCreationOverride.defaultNumPartitions"],
  ["autoUpdateSchema", "isAllowAutoUpdateSchemaEnabled", "is_allow_auto_update_schema", undefined, FLAGS],
  [
    "schemaCompatibility",
    "schemaCompatibilityStrategy",
    "schema_compatibility_strategy",
    "schemaCompatibilityStrategy",
    [["BACKWARD", "FORWARD", "ALWAYS_COMPATIBLE", "FULL"]],
  ],
  ["schemaValidationEnforced", "isSchemaValidationEnforced", "schema_validation_enforced", "=", [FLAGS[1]]],
  ["encryptionRequired", "encryptionRequireOnProducer", "encryption_required", undefined, [FLAGS[1], [true, true]]],
  ["replicationClusters", undefined, "replication_clusters", "=", [[[], ["a"], ["b"], []]]],
  ["shadowTopics", undefined, undefined, "=", [[[], [], ["a"], ["b"]]]],
  [
    "delayedDelivery.active",
    "delayedDeliveryEnabled",
    "delayed_delivery_policies.active",
    "delayedDeliveryEnabled",
    FLAGS,
  ],
  [
    "delayedDelivery.tickTime",
    "delayedDeliveryTickTimeMillis",
    "delayed_delivery_policies.tickTime",
    "delayedDeliveryTickTimeMillis",
  ],
  [
    "delayedDelivery.maxDeliveryDelayInMillis",
    "delayedDeliveryMaxDelayInMillis",
    "delayed_delivery_policies.maxDeliveryDelayInMillis",
    "delayedDeliveryMaxDelayInMillis",
  ],
  ...parts("retention", "retention_policies", "retentionPolicies", COUNTS, {
    retentionTimeInMinutes: "defaultRetentionTimeInMinutes",
    retentionSizeInMB: "defaultRetentionSizeInMB",
  }),
  ...parts("inactiveTopics", "inactive_topic_policies", "inactiveTopicPolicies", COUNTS, {
    maxInactiveDurationSeconds: "brokerDeleteInactiveTopicsMaxInactiveDurationSeconds",
  }),
  ...parts("inactiveTopics", "inactive_topic_policies", "inactiveTopicPolicies", FLAGS, {
    deleteWhileInactive: "brokerDeleteInactiveTopicsEnabled",
  }),
  ...parts("backlogQuotas", "backlog_quota_map", "backLogQuotaMap", COUNTS, {
    "destination_storage.limitSize": "backlogQuotaDefaultLimitBytes",
    "message_age.limitTime": "backlogQuotaDefaultLimitSecond",
  }),
  ...parts("publishRate", "publishMaxMessageRate.east", "publishRate", POSITIVE, {
    publishThrottlingRateInMsg: "maxPublishRatePerTopicInMessages",
    publishThrottlingRateInByte: "maxPublishRatePerTopicInBytes",
  }),
  ...parts("subscribeRate", "clusterSubscribeRate.east", "subscribeRate", POSITIVE, {
    subscribeThrottlingRatePerConsumer: "subscribeThrottlingRatePerConsumer",
  }),
  ...Object.entries({
    Topic: "dispatchRate",
    Subscription: "subscriptionDispatchRate",
    Replicator: "replicatorDispatchRate",
  }).flatMap(([per, name]) =>
    parts(name, `${per.toLowerCase()}DispatchRate.east`, name, POSITIVE, {
      dispatchThrottlingRateInMsg: `dispatchThrottlingRatePer${per}InMsg`,
      dispatchThrottlingRateInByte: `dispatchThrottlingRatePer${per}InByte`,
    }),
  ),
];

function twice(path) {
  return [path, path];
}

/** Returns the rows of a policy whose fields have a setting each. */
function parts(result, namespace, topic, values, settings) {
  return Object.entries(settings).map(([field, setting]) => [
    `${result}.${field}`,
    setting,
    `${namespace}.${field}`,
    `${topic}.${field}`,
    values,
  ]);
}

const DEFAULTS = parseSettings({});
const nested = (path, value) => path.split(".").reduceRight((inner, key) => ({ [key]: inner }), value);

it.each(ROWS)("takes %s from the nearest level that has a value", (result, ...row) => {
  const [setting, ofNamespace, ofTopic] = row.slice(0, 3).map((path) => (path === "=" ? result : path));
  const paths = [setting, ofNamespace, ofTopic && `global.${ofTopic}`, ofTopic];
  const [found, expected] = [[], []];
  for (const values of row[3] ?? COUNTS) {
    const settings = { ...DEFAULTS, [setting]: values[0] };
    for (const given of [[], [1], [2], [3], [1, 2], [1, 3], [2, 3], [1, 2, 3]]) {
      const levels = given.filter((level) => paths[level] !== undefined);
      const at = (level) => (levels.includes(level) ? nested(paths[level], values[level]) : {});
      const policies = effectivePolicies(settings, at(1), { ...at(2), ...at(3) }, "east");
      found.push(result.split(".").reduce((inner, key) => inner[key], policies));
      expected.push(values[levels.at(-1) ?? 0]);
    }
  }
  expect(found).toEqual(expected);
});

it.each([
  [{ markDeleteRate: 1 }, {}, { persistence: { managedLedgerMaxMarkDeleteRate: -1 } }],
  [{ markDeleteRate: 1, hasRetentionPolicy: false, schemaValidationEnforced: false }, {}, {}],
  [{ ensembleSize: 5 }, { managedLedgerDefaultEnsembleSize: 5 }, { persistence: { bookkeeperEnsemble: 0 } }],
  [{ maxMessageSize: DEFAULTS.maxMessageSize }, {}, {}, { maxMessageSize: 0 }],
  [{ subscriptionTypes: ["Shared"] }, {}, { subscription_types_enabled: ["Shared"] }, { subscriptionTypesEnabled: [] }],
  [
    { schemaCompatibility: "FORWARD" },
    {},
    { schema_compatibility_strategy: "UNDEFINED", schema_auto_update_compatibility_strategy: "Forward" },
  ],
  [{ schemaValidationEnforced: true }, { isSchemaValidationEnforced: true }, {}, { schemaValidationEnforced: false }],
  [{ encryptionRequired: true }, { encryptionRequireOnProducer: true }, { encryption_required: false }],
  [{ hasRetentionPolicy: true }, {}, { retention_policies: {} }],
  [{ hasRetentionPolicy: true }, {}, {}, { retentionPolicies: {} }],
  [
    { backlogQuotas: { destination_storage: { limitSize: 2 ** 29 } } },
    { backlogQuotaDefaultLimitGB: 0.5, backlogQuotaDefaultLimitBytes: 7 },
  ],
  [
    { inactiveTopics: { maxInactiveDurationSeconds: 7 } },
    { brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 0, brokerDeleteInactiveTopicsFrequencySeconds: 7 },
  ],
  [
    { dispatchRate: { dispatchThrottlingRateInMsg: 7, ratePeriodInSecond: 1 } },
    { dispatchThrottlingRatePerTopicInMsg: 7 },
    { topicDispatchRate: { west: { dispatchThrottlingRateInMsg: 8 } } },
    { dispatchRate: { dispatchThrottlingRateInMsg: 0, ratePeriodInSecond: 5 } },
  ],
  [
    { backlogQuotas: { destination_storage: { limitSize: 1 }, message_age: { limitTime: 2 } } },
    {},
    {},
    {
      global: { backLogQuotaMap: { destination_storage: { limitSize: 1 } } },
      backLogQuotaMap: { message_age: { limitTime: 2 } },
    },
  ],
  [
    { dispatchRates: { a: 1, b: 3 } },
    {},
    {},
    {
      global: { subscriptionPolicies: { a: { dispatchRate: 1 }, b: { dispatchRate: 2 } } },
      subscriptionPolicies: { b: { dispatchRate: 3 } },
    },
  ],
])("combines the levels to %j", (expected, settings, namespace = {}, topic = {}) => {
  expect(effectivePolicies({ ...DEFAULTS, ...settings }, namespace, topic, "east")).toMatchObject(expected);
});
