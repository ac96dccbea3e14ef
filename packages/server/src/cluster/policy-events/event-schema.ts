import type { Json } from "@pulsewire/schemas";

/**
 * The Avro schema of Pulsar's class `PulsarEvent`. As text, it is identical to the one that Pulsar stores, so that Java
 * clients find a known schema.
 */
export const POLICY_EVENT_SCHEMA: Json = record(
  "PulsarEvent",
  [
    optional("actionType", choice("ActionType", ["INSERT", "DELETE", "UPDATE", "NONE"])),
    optional(
      "eventType",
      choice("EventType", [
        "TOPIC_POLICY",
        "TRANSACTION_BUFFER_SNAPSHOT",
        "TRANSACTION_BUFFER_SNAPSHOT_SEGMENTS",
        "TRANSACTION_BUFFER_SNAPSHOT_INDEXES",
      ]),
    ),
    optional("replicateTo", list("string", "java.util.HashSet")),
    optional(
      "topicPoliciesEvent",
      record("TopicPoliciesEvent", [
        optional("domain", "string"),
        optional("namespace", "string"),
        optional(
          "policies",
          record(
            "TopicPolicies",
            [
              optional(
                "autoSubscriptionCreationOverride",
                record(
                  "AutoSubscriptionCreationOverrideImpl",
                  [{ name: "allowAutoSubscriptionCreation", type: "boolean" }],
                  "org.apache.pulsar.common.policies.data.impl",
                ),
              ),
              optional(
                "backLogQuotaMap",
                map(
                  record(
                    "BacklogQuotaImpl",
                    [
                      { name: "limit", type: "long" },
                      optional("limitSize", "long"),
                      { name: "limitTime", type: "int" },
                      optional(
                        "policy",
                        choice(
                          "RetentionPolicy",
                          ["producer_request_hold", "producer_exception", "consumer_backlog_eviction"],
                          "org.apache.pulsar.common.policies.data.BacklogQuota",
                        ),
                      ),
                    ],
                    "org.apache.pulsar.common.policies.data.impl",
                  ),
                ),
              ),
              optional("compactionThreshold", "long"),
              optional("deduplicationEnabled", "boolean"),
              optional("deduplicationSnapshotIntervalSeconds", "int"),
              optional("delayedDeliveryEnabled", "boolean"),
              optional("delayedDeliveryMaxDelayInMillis", "long"),
              optional("delayedDeliveryTickTimeMillis", "long"),
              optional(
                "dispatchRate",
                record(
                  "DispatchRateImpl",
                  [
                    { name: "dispatchThrottlingRateInByte", type: "long" },
                    { name: "dispatchThrottlingRateInMsg", type: "int" },
                    { name: "ratePeriodInSecond", type: "int" },
                    { name: "relativeToPublishRate", type: "boolean" },
                  ],
                  "org.apache.pulsar.common.policies.data.impl",
                ),
              ),
              optional("dispatcherPauseOnAckStatePersistentEnabled", "boolean"),
              optional("entryFilters", record("EntryFilters", [optional("entryFilterNames", "string")])),
              optional(
                "inactiveTopicPolicies",
                record("InactiveTopicPolicies", [
                  { name: "deleteWhileInactive", type: "boolean" },
                  optional(
                    "inactiveTopicDeleteMode",
                    choice("InactiveTopicDeleteMode", [
                      "delete_when_no_subscriptions",
                      "delete_when_subscriptions_caught_up",
                    ]),
                  ),
                  { name: "maxInactiveDurationSeconds", type: "int" },
                ]),
              ),
              optional("isGlobal", "boolean"),
              optional("maxConsumerPerTopic", "int"),
              optional("maxConsumersPerSubscription", "int"),
              optional("maxMessageSize", "int"),
              optional("maxProducerPerTopic", "int"),
              optional("maxSubscriptionsPerTopic", "int"),
              optional("maxUnackedMessagesOnConsumer", "int"),
              optional("maxUnackedMessagesOnSubscription", "int"),
              optional("messageTTLInSeconds", "int"),
              optional(
                "offloadPolicies",
                record("OffloadPoliciesImpl", [
                  optional("fileSystemProfilePath", "string"),
                  optional("fileSystemURI", "string"),
                  optional("gcsManagedLedgerOffloadBucket", "string"),
                  optional("gcsManagedLedgerOffloadMaxBlockSizeInBytes", "int"),
                  optional("gcsManagedLedgerOffloadReadBufferSizeInBytes", "int"),
                  optional("gcsManagedLedgerOffloadRegion", "string"),
                  optional("gcsManagedLedgerOffloadServiceAccountKeyFile", "string"),
                  optional("managedLedgerExtraConfigurations", map("string")),
                  optional("managedLedgerOffloadBucket", "string"),
                  optional("managedLedgerOffloadDeletionLagInMillis", "long"),
                  optional("managedLedgerOffloadDriver", "string"),
                  optional("managedLedgerOffloadMaxBlockSizeInBytes", "int"),
                  optional("managedLedgerOffloadMaxThreads", "int"),
                  optional("managedLedgerOffloadPrefetchRounds", "int"),
                  optional("managedLedgerOffloadReadBufferSizeInBytes", "int"),
                  optional("managedLedgerOffloadReadThreads", "int"),
                  optional("managedLedgerOffloadRegion", "string"),
                  optional("managedLedgerOffloadServiceEndpoint", "string"),
                  optional("managedLedgerOffloadThresholdInBytes", "long"),
                  optional("managedLedgerOffloadThresholdInSeconds", "long"),
                  optional(
                    "managedLedgerOffloadedReadPriority",
                    choice("OffloadedReadPriority", ["BOOKKEEPER_FIRST", "TIERED_STORAGE_FIRST"]),
                  ),
                  optional("offloadersDirectory", "string"),
                  optional("s3ManagedLedgerOffloadBucket", "string"),
                  optional("s3ManagedLedgerOffloadCredentialId", "string"),
                  optional("s3ManagedLedgerOffloadCredentialSecret", "string"),
                  optional("s3ManagedLedgerOffloadMaxBlockSizeInBytes", "int"),
                  optional("s3ManagedLedgerOffloadReadBufferSizeInBytes", "int"),
                  optional("s3ManagedLedgerOffloadRegion", "string"),
                  optional("s3ManagedLedgerOffloadRole", "string"),
                  optional("s3ManagedLedgerOffloadRoleSessionName", "string"),
                  optional("s3ManagedLedgerOffloadServiceEndpoint", "string"),
                ]),
              ),
              optional(
                "persistence",
                record("PersistencePolicies", [
                  { name: "bookkeeperAckQuorum", type: "int" },
                  { name: "bookkeeperEnsemble", type: "int" },
                  { name: "bookkeeperWriteQuorum", type: "int" },
                  { name: "managedLedgerMaxMarkDeleteRate", type: "double" },
                  optional("managedLedgerStorageClassName", "string"),
                ]),
              ),
              optional(
                "publishRate",
                record("PublishRate", [
                  { name: "publishThrottlingRateInByte", type: "long" },
                  { name: "publishThrottlingRateInMsg", type: "int" },
                ]),
              ),
              optional("replicationClusters", list("string", "java.util.List")),
              optional("replicatorDispatchRate", "org.apache.pulsar.common.policies.data.impl.DispatchRateImpl"),
              optional(
                "retentionPolicies",
                record("RetentionPolicies", [
                  { name: "retentionSizeInMB", type: "long" },
                  { name: "retentionTimeInMinutes", type: "int" },
                ]),
              ),
              optional(
                "schemaCompatibilityStrategy",
                choice("SchemaCompatibilityStrategy", [
                  "UNDEFINED",
                  "ALWAYS_INCOMPATIBLE",
                  "ALWAYS_COMPATIBLE",
                  "BACKWARD",
                  "FORWARD",
                  "FULL",
                  "BACKWARD_TRANSITIVE",
                  "FORWARD_TRANSITIVE",
                  "FULL_TRANSITIVE",
                ]),
              ),
              optional("schemaValidationEnforced", "boolean"),
              optional("shadowTopics", list("string", "java.util.List")),
              optional(
                "subscribeRate",
                record("SubscribeRate", [
                  { name: "ratePeriodInSecond", type: "int" },
                  { name: "subscribeThrottlingRatePerConsumer", type: "int" },
                ]),
              ),
              optional("subscriptionDispatchRate", "org.apache.pulsar.common.policies.data.impl.DispatchRateImpl"),
              optional("subscriptionExpirationTimeInMinutes", "int"),
              optional(
                "subscriptionPolicies",
                map(
                  record("SubscriptionPolicies", [
                    optional("dispatchRate", "org.apache.pulsar.common.policies.data.impl.DispatchRateImpl"),
                  ]),
                ),
              ),
              optional(
                "subscriptionTypesEnabled",
                list(
                  choice(
                    "SubType",
                    ["Exclusive", "Shared", "Failover", "Key_Shared"],
                    "org.apache.pulsar.common.api.proto.CommandSubscribe",
                  ),
                  "java.util.List",
                ),
              ),
            ],
            "org.apache.pulsar.common.policies.data",
          ),
        ),
        optional("tenant", "string"),
        optional("topic", "string"),
      ]),
    ),
  ],
  "org.apache.pulsar.common.events",
);

function optional(name: string, type: Json): Json {
  return { name, type: ["null", type], default: null };
}

function record(name: string, fields: Json[], namespace?: string): Json {
  return { type: "record", name, ...(namespace === undefined ? {} : { namespace }), fields };
}

function choice(name: string, symbols: string[], namespace?: string): Json {
  return { type: "enum", name, ...(namespace === undefined ? {} : { namespace }), symbols };
}

function list(items: Json, javaClass: string): Json {
  return { type: "array", items, "java-class": javaClass };
}

function map(values: Json): Json {
  return { type: "map", values };
}
