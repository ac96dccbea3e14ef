/**
 * Determines when messages move to the dead-letter topic. On Shared and Key_Shared subscriptions, the broker counts
 * redeliveries. On other subscriptions, only retries by `reconsumeLater` count, so the policy needs `retryEnable`.
 */
export interface DeadLetterPolicy {
  /** Number of redeliveries or retries before a message moves to the dead-letter topic. At least 1. */
  maxRedeliverCount: number;
  /** The dead-letter topic. Default `<topic>-<subscription>-DLQ`. */
  deadLetterTopic?: string;
  /** The topic that stores messages for `reconsumeLater`. Needs `retryEnable`. Default `<topic>-<subscription>-RETRY`. */
  retryLetterTopic?: string;
  /** A subscription to create together with the dead-letter topic, so that its messages are kept. Default: none. */
  initialSubscriptionName?: string;
}

/** A dead-letter policy with the names of both topics. */
export type RetryPolicy = Required<
  Pick<DeadLetterPolicy, "maxRedeliverCount" | "retryLetterTopic" | "deadLetterTopic">
> &
  DeadLetterPolicy;

/** Returns the default name of a dead-letter topic, as in Pulsar's clients. */
export function deadLetterTopic(topic: string, subscription: string): string {
  return `${topic}-${subscription}-DLQ`;
}

/** Returns the default name of a retry topic, as in Pulsar's clients. */
export function retryLetterTopic(topic: string, subscription: string): string {
  return `${topic}-${subscription}-RETRY`;
}
