/**
 * How consumers of a subscription share its messages.
 *
 * - `Exclusive`: one consumer receives all messages. Others are rejected with code `ConsumerBusy`.
 * - `Failover`: one consumer of each partition is active. When it disconnects, another consumer takes over.
 * - `Shared`: each message goes to one of the consumers, in no particular order.
 * - `Key_Shared`: all messages of a key go to the same consumer, in order.
 */
export type SubscriptionType = "Exclusive" | "Shared" | "Failover" | "Key_Shared";

/** Returns whether several consumers of a subscription receive messages at the same time. */
export function isShared(type: SubscriptionType): boolean {
  return type === "Shared" || type === "Key_Shared";
}

/** Returns whether `run` moves a failed message to the retry topic by default. On Key_Shared, it keeps its key's order. */
export function waitsInRetryTopic(options: {
  readonly type: SubscriptionType;
  readonly retryPolicy: unknown;
}): boolean {
  return options.retryPolicy !== undefined && options.type !== "Key_Shared";
}
