/**
 * Determines when messages move to the dead-letter topic. On Shared and Key_Shared subscriptions, the broker counts
 * redeliveries. On other subscriptions, each consumer counts them itself, unless `retryEnable` stores the count in a
 * retry letter. Once the dead-letter topic exists, a durable consumer also reads `<topic>-<subscription>-RETRY`, through
 * which the tools return its letters.
 *
 * @typeParam Topic - how the policy gives its topics: by name, or also as results of `defineTopic`
 */
export interface DeadLetterPolicy<Topic = string> {
  /**
   * Number of redeliveries or retries before a message moves to the dead-letter topic. With 0, the first failure moves
   * it. On a Shared subscription, or with `receive`, the message first waits for the retry delay once more, unless it
   * uses the retry topic.
   */
  maxRedeliverCount: number;
  /**
   * The dead-letter topic. Of a definition, only the name counts. Set it if the subscription's name has a slash.
   * `subscribe` rejects a topic that the consumer reads itself. Default `<topic>-<subscription>-DLQ`.
   */
  deadLetterTopic?: Topic;
  /**
   * The topic that stores messages for `reconsumeLater`. Needs `retryEnable`. Of a definition, only the name counts.
   * Give each subscription its own, or the subscriptions receive each other's letters. Set it if the subscription's
   * name has a slash. Default `<topic>-<subscription>-RETRY`.
   */
  retryLetterTopic?: Topic;
  /**
   * A subscription to create together with the dead-letter topic, so that its messages are kept. Default: `dead-letters`
   * with `keepLetters`, otherwise none.
   */
  initialSubscriptionName?: string;
  /**
   * Creates a subscription on the dead-letter topic before the first letter, because Pulsar deletes messages that have
   * neither a subscription nor a retention. That subscription keeps the letters. Read them with another one. This option
   * needs the permission to consume the dead-letter topic. If the cluster refuses the subscription, the failed message
   * waits. Default true. Pulsewire only.
   */
  keepLetters?: boolean;
  /**
   * Adds the reason to each dead letter, in the properties `DEAD_LETTER_ERROR`, `DEAD_LETTER_MESSAGE`,
   * `DEAD_LETTER_ATTEMPTS`, `DEAD_LETTER_TIME` and `DEAD_LETTER_CONSUMER`. To redact the error and its causes, pass a function
   * that returns the text to store, or `undefined` for none. The text loses credentials as logs do, and is cut after 1000
   * characters. Encrypted messages never get a reason. Default true. Pulsewire only.
   *
   * @example
   * const deadLetterPolicy = { maxRedeliverCount: 3, reason: (text: string) => text.replace(/\d{12,}/g, "…") };
   */
  reason?: boolean | ((text: string, error: unknown) => string | undefined);
}

/** A dead-letter policy with the names of both topics. */
export type RetryPolicy = Required<
  Pick<DeadLetterPolicy, "maxRedeliverCount" | "retryLetterTopic" | "deadLetterTopic">
> &
  DeadLetterPolicy;
