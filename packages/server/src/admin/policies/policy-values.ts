import { SUBSCRIPTION_TYPES } from "../../broker/settings/limit-settings.ts";
import { BACKLOG_QUOTA_ACTIONS, INACTIVE_TOPIC_DELETE_MODES } from "../../broker/settings/policy-settings.ts";
import { AdminError } from "../admin-error.ts";
import { choice, double, flag, integer, long, object, type Read, text } from "./values.ts";

/** The types of policies that both namespaces and topics have. */

export const retention: Read = object({ retentionTimeInMinutes: [integer, 0], retentionSizeInMB: [long, 0] });

export const persistence: Read = object({
  // Missing sizes are 2, as in Pulsar.
  bookkeeperEnsemble: [integer, 2],
  bookkeeperWriteQuorum: [integer, 2],
  bookkeeperAckQuorum: [integer, 2],
  managedLedgerMaxMarkDeleteRate: [double, -1, 0],
});

export const dispatchRate: Read = object({
  dispatchThrottlingRateInMsg: [integer, 0],
  dispatchThrottlingRateInByte: [long, 0],
  relativeToPublishRate: [flag, false],
  ratePeriodInSecond: [integer, 0],
});

export const publishRate: Read = object({
  publishThrottlingRateInMsg: [integer, -1],
  publishThrottlingRateInByte: [long, -1],
});

export const subscribeRate: Read = object({
  subscribeThrottlingRatePerConsumer: [integer, -1],
  ratePeriodInSecond: [integer, 30],
});

export const inactiveTopics: Read = object({
  inactiveTopicDeleteMode: [choice(INACTIVE_TOPIC_DELETE_MODES)],
  maxInactiveDurationSeconds: [integer, 0],
  deleteWhileInactive: [flag, false],
});

export const delayedDelivery: Read = object({
  tickTime: [long, 0],
  active: [flag, false],
  maxDeliveryDelayInMillis: [long, 0],
});

export const autoSubscriptionCreation: Read = object({ allowAutoSubscriptionCreation: [flag, false] });

export const autoTopicCreation: Read = object({
  allowAutoTopicCreation: [flag, false],
  topicType: [text],
  defaultNumPartitions: [integer],
});

export const entryFilters: Read = object({ entryFilterNames: [text] });

const quota = object({
  limitSize: [long],
  limitTime: [integer, 0],
  policy: [choice(BACKLOG_QUOTA_ACTIONS)],
  limit: [long, 0],
});

/** Older clients send the size as `limit`. */
export const backlogQuota: Read = (value, what) => {
  const { limit, limitSize = limit, limitTime, policy } = quota(value, what) as Record<string, unknown>;
  return { limitSize, limitTime, ...(policy === undefined ? {} : { policy }) };
};

/** Unlike other names, an unknown subscription type is an error. */
export const subscriptionType: Read<string> = (value, what) => {
  const known = SUBSCRIPTION_TYPES.find((name) => name === value);
  if (known !== undefined) return known;
  throw new AdminError(400, `${what} must be one of ${SUBSCRIPTION_TYPES.join(", ")}, not ${JSON.stringify(value)}`);
};
