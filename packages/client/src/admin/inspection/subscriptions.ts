/** Tells a topic's subscriptions from the other cursors that its statistics list among them. */

import { COMPACTION_CURSOR } from "@pulsewire/protocol/reserved-names";
import type { SubscriptionStats, TopicStats } from "../resources/stats.ts";

type Listing = Pick<TopicStats, "subscriptions">;

/**
 * A reader's cursor ends with its connection, and keeps no messages. Pulsar 2.10 calls the field `durable`. The
 * statistics of a non-persistent topic, which have `msgDropRate`, call no subscription durable, so they show no reader.
 */
function isReader({ isDurable, durable, msgDropRate }: SubscriptionStats): boolean {
  return (isDurable ?? durable) === false && msgDropRate === undefined;
}

/** Returns the subscriptions of a topic or partition by their names, without its readers and its compaction. */
export function subscriptionsIn({ subscriptions }: Listing): Map<string, SubscriptionStats> {
  return new Map(Object.entries(subscriptions).filter(([name, own]) => name !== COMPACTION_CURSOR && !isReader(own)));
}

/** Returns the number of readers that are connected to a topic or partition. */
export function readersIn({ subscriptions }: Listing): number {
  return Object.values(subscriptions).reduce((sum, own) => sum + (isReader(own) ? own.consumers.length : 0), 0);
}

/** Returns whether a topic or partition has been compacted. */
export function isCompacted({ subscriptions }: Listing): boolean {
  return Object.hasOwn(subscriptions, COMPACTION_CURSOR);
}

/** Returns a subscription's properties without the broker's own, which Pulsar lists but refuses to get back. */
export function settablePropertiesOf(subscription: SubscriptionStats | undefined): Record<string, string> {
  const all = Object.entries(subscription?.subscriptionProperties ?? {});
  return Object.fromEntries(all.filter(([key]) => !key.startsWith("#pulsar.internal.")));
}
