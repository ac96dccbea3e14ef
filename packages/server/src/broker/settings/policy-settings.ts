import { count, flag, orUnlimited, positive, positiveOrOff, type SettingTable } from "../../setting-table.ts";

/** What happens when a backlog exceeds its quota. */
export const BACKLOG_QUOTA_ACTIONS = [
  "producer_request_hold",
  "producer_exception",
  "consumer_backlog_eviction",
] as const;

/** When an inactive topic is deleted: if it has no subscriptions, or if its subscriptions have no backlog. */
export const INACTIVE_TOPIC_DELETE_MODES = [
  "delete_when_no_subscriptions",
  "delete_when_subscriptions_caught_up",
] as const;

/** All strategies. */
export const SCHEMA_COMPATIBILITY_STRATEGIES = [
  "UNDEFINED",
  "ALWAYS_INCOMPATIBLE",
  "ALWAYS_COMPATIBLE",
  "BACKWARD",
  "FORWARD",
  "FULL",
  "BACKWARD_TRANSITIVE",
  "FORWARD_TRANSITIVE",
  "FULL_TRANSITIVE",
] as const;

/** The compatibility that a new schema must have with earlier versions. The names are Pulsar's. */
export type SchemaCompatibilityStrategy = (typeof SCHEMA_COMPATIBILITY_STRATEGIES)[number];

/** Broker settings that apply to topics without a policy of their own or of their namespace. */
export interface PolicySettings {
  /** Maximum backlog of a topic, in bytes. -1 means no limit. Default: -1. */
  backlogQuotaDefaultLimitBytes: number;
  /** Maximum age of the oldest message in a topic's backlog, in seconds. -1 means no limit. Default: -1. */
  backlogQuotaDefaultLimitSecond: number;
  /** What happens when a backlog exceeds its quota. Default: `producer_request_hold`. */
  backlogQuotaDefaultRetentionPolicy: (typeof BACKLOG_QUOTA_ACTIONS)[number];
  /** Maximum number of messages per second that producers can publish to a topic. Default: 0, no limit. */
  maxPublishRatePerTopicInMessages: number;
  /** Maximum number of bytes per second that producers can publish to a topic. Default: 0, no limit. */
  maxPublishRatePerTopicInBytes: number;
  /** Maximum number of messages per second that a topic delivers. Default: 0, no limit. */
  dispatchThrottlingRatePerTopicInMsg: number;
  /** Maximum number of bytes per second that a topic delivers. Default: 0, no limit. */
  dispatchThrottlingRatePerTopicInByte: number;
  /** Maximum number of messages per second that a subscription delivers. Default: 0, no limit. */
  dispatchThrottlingRatePerSubscriptionInMsg: number;
  /** Maximum number of bytes per second that a subscription delivers. Default: 0, no limit. */
  dispatchThrottlingRatePerSubscriptionInByte: number;
  /** Maximum number of messages per second that a topic sends to another cluster. Default: 0, no limit. */
  dispatchThrottlingRatePerReplicatorInMsg: number;
  /** Maximum number of bytes per second that a topic sends to another cluster. Default: 0, no limit. */
  dispatchThrottlingRatePerReplicatorInByte: number;
  /** Adds the rate at which producers publish to the dispatch rates. Default: false. */
  dispatchThrottlingRateRelativeToPublishRate: boolean;
  /** Maximum number of times that a consumer can subscribe in one period. Default: 0, no limit. */
  subscribeThrottlingRatePerConsumer: number;
  /** The period of `subscribeThrottlingRatePerConsumer`, in seconds. Default: 30. */
  subscribeRatePeriodPerConsumerInSecond: number;
  /** Minutes after which a subscription without consumers is deleted. Default: 0, never. */
  subscriptionExpirationTimeMinutes: number;
  /** Deletes topics without producers and consumers. Default: false (Pulsar: true). */
  brokerDeleteInactiveTopicsEnabled: boolean;
  /** Which inactive topics are deleted. Default: `delete_when_no_subscriptions`. */
  brokerDeleteInactiveTopicsMode: (typeof INACTIVE_TOPIC_DELETE_MODES)[number];
  /** Seconds between two checks for inactive topics. Default: 60. */
  brokerDeleteInactiveTopicsFrequencySeconds: number;
  /**
   * Seconds after which an inactive topic is deleted. Default: 0, which means the value of
   * `brokerDeleteInactiveTopicsFrequencySeconds`.
   */
  brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: number;
  /** Delivers delayed messages at their time instead of immediately. Default: true. */
  delayedDeliveryEnabled: boolean;
  /**
   * Milliseconds that a delayed message can arrive early if `isDelayedDeliveryDeliverAtTimeStrict` is false. Default:
   * 1000.
   */
  delayedDeliveryTickTimeMillis: number;
  /** Maximum delay of a message, in ms. Default: 0, no limit. */
  delayedDeliveryMaxDelayInMillis: number;
  /** Number of unread bytes after which a topic is compacted. Default: 0, never. */
  brokerServiceCompactionThresholdInBytes: number;
  /** Seconds between two checks for topics to compact. Default: 60. */
  brokerServiceCompactionMonitorIntervalInSeconds: number;
  /** Keeps messages without a key when a topic is compacted. Default: false. */
  topicCompactionRetainNullKey: boolean;
  /** Stops the delivery while a subscription's acknowledgements cannot be stored completely. Default: false. */
  dispatcherPauseOnAckStatePersistentEnabled: boolean;
}

export const POLICY_SETTINGS: SettingTable<PolicySettings> = {
  backlogQuotaDefaultLimitBytes: [{ kind: "integer", min: -1, max: Number.MAX_SAFE_INTEGER }, -1],
  backlogQuotaDefaultLimitSecond: [orUnlimited, -1],
  backlogQuotaDefaultRetentionPolicy: [{ kind: "choice", of: BACKLOG_QUOTA_ACTIONS }, "producer_request_hold"],
  maxPublishRatePerTopicInMessages: [count, 0],
  maxPublishRatePerTopicInBytes: [{ kind: "integer", min: 0, max: Number.MAX_SAFE_INTEGER }, 0],
  dispatchThrottlingRatePerTopicInMsg: [count, 0],
  dispatchThrottlingRatePerTopicInByte: [{ kind: "integer", min: 0, max: Number.MAX_SAFE_INTEGER }, 0],
  dispatchThrottlingRatePerSubscriptionInMsg: [count, 0],
  dispatchThrottlingRatePerSubscriptionInByte: [{ kind: "integer", min: 0, max: Number.MAX_SAFE_INTEGER }, 0],
  dispatchThrottlingRatePerReplicatorInMsg: [count, 0],
  dispatchThrottlingRatePerReplicatorInByte: [{ kind: "integer", min: 0, max: Number.MAX_SAFE_INTEGER }, 0],
  dispatchThrottlingRateRelativeToPublishRate: [flag, false],
  subscribeThrottlingRatePerConsumer: [count, 0],
  subscribeRatePeriodPerConsumerInSecond: [positive, 30],
  subscriptionExpirationTimeMinutes: [count, 0],
  brokerDeleteInactiveTopicsEnabled: [flag, false],
  brokerDeleteInactiveTopicsMode: [{ kind: "choice", of: INACTIVE_TOPIC_DELETE_MODES }, "delete_when_no_subscriptions"],
  brokerDeleteInactiveTopicsFrequencySeconds: [positive, 60],
  brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: [count, 0],
  delayedDeliveryEnabled: [flag, true],
  delayedDeliveryTickTimeMillis: [positive, 1000],
  delayedDeliveryMaxDelayInMillis: [{ kind: "integer", min: 0, max: Number.MAX_SAFE_INTEGER }, 0],
  brokerServiceCompactionMonitorIntervalInSeconds: [positiveOrOff, 60],
  topicCompactionRetainNullKey: [flag, false],
  brokerServiceCompactionThresholdInBytes: [{ kind: "integer", min: 0, max: Number.MAX_SAFE_INTEGER }, 0],
  dispatcherPauseOnAckStatePersistentEnabled: [flag, false],
};
