import type { ConsumerStats, SubscriptionStats } from "@pulsewire/client/admin";

/** The statistics of a subscription on one partition. Older brokers do not report `msgInReplay`. */
export type Holding = Pick<SubscriptionStats, "type" | "activeConsumerName" | "msgDelayed"> & {
  readonly consumers: readonly Pick<ConsumerStats, "consumerName" | "unackedMessages">[];
  readonly msgInReplay?: number;
};

/**
 * Returns the consumer that holds all unacknowledged entries before the cursor's read position, or undefined if the
 * statistics do not prove that one does. They count the messages of each consumer, but do not list them.
 */
export function soleHolder({
  type,
  activeConsumerName,
  consumers,
  msgDelayed,
  msgInReplay,
}: Holding): string | undefined {
  if (type === "Exclusive" || type === "Failover") return activeConsumerName;
  // The cursor has also passed the entries that are delayed or wait to be delivered again.
  if (msgDelayed > 0 || msgInReplay !== 0) return undefined;
  const [holder, ...others] = consumers.filter(({ unackedMessages }) => unackedMessages > 0);
  return others.length === 0 ? holder?.consumerName : undefined;
}
