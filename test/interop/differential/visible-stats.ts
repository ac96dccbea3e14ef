import type { PulsarAdmin, TopicStats } from "@pulsewire/client/admin";
import { adminPath } from "../client/kit.ts";
import { SUBSCRIPTION } from "./side.ts";

/** Fields of a subscription's statistics that have to be the same on both servers. */
const SUBSCRIPTION_FIELDS = [
  "msgBacklog",
  "msgBacklogNoDelayed",
  "unackedMessages",
  "blockedSubscriptionOnUnackedMsgs",
  "activeConsumerName",
  "isDurable",
] as const;
/** These stay from the last consumers, and chance decides whether one came back between an unload and its close. */
const FIELDS_OF_CONSUMERS = ["type", "keySharedMode", "allowOutOfOrderDelivery"] as const;
/**
 * Pulsar recovers a topic's transactions with a cursor of this name while it turns all cursors into subscriptions. If the
 * recovery is first, the statistics list the cursor until the next unload.
 */
const RECOVERY_CURSOR = "transaction-buffer-sub";

/** What statistics say of a topic and its subscription, without rates, times and addresses. */
export async function visibleStats(adminUrl: string, topic: string): Promise<Readonly<Record<string, unknown>>> {
  // After a move, the estimate of Pulsar 3.2 still leaves out entries that were acknowledged individually.
  const response = await fetch(`${adminUrl}${adminPath(topic)}/stats?getPreciseBacklog=true`);
  if (!response.ok) return { status: response.status };
  const stats = (await response.json()) as TopicStats;
  const subscription = stats.subscriptions[SUBSCRIPTION];
  const consumers = [...(subscription?.consumers ?? [])].sort((a, b) =>
    String(a.consumerName).localeCompare(String(b.consumerName)),
  );
  const fields = consumers.length > 0 ? [...SUBSCRIPTION_FIELDS, ...FIELDS_OF_CONSUMERS] : SUBSCRIPTION_FIELDS;
  return {
    msgInCounter: stats.msgInCounter,
    deduplicationStatus: stats.deduplicationStatus,
    subscriptions: Object.keys(stats.subscriptions)
      .filter((name) => name !== RECOVERY_CURSOR)
      .sort(),
    ...Object.fromEntries(fields.map((field) => [field, subscription?.[field]])),
    consumers: consumers.map(({ consumerName }) => consumerName),
    keyHashRanges: consumers.map(({ keyHashRangeArrays, keyHashRanges }) => keyHashRangeArrays ?? keyHashRanges),
  };
}

/** Fields that count entries. A producer that connects again may leave chunks of duplicates in the topic twice. */
export const ENTRY_COUNTS: readonly string[] = ["msgInCounter", "msgBacklog", "msgBacklogNoDelayed"];

/** Names the fields that differ, with both values. */
export function differences(
  ours: Readonly<Record<string, unknown>>,
  real: Readonly<Record<string, unknown>>,
  ignored: readonly string[] = [],
): readonly string[] {
  const text = (value: unknown): string => JSON.stringify(value) ?? "missing";
  return Object.keys({ ...ours, ...real })
    .filter((field) => !ignored.includes(field) && text(ours[field]) !== text(real[field]))
    .map((field) => `${field}: ours ${text(ours[field])}, real ${text(real[field])}`);
}

/** Shows how many messages each consumer can take, to explain why one gets none. */
export async function consumerPermits(admin: PulsarAdmin, topic: string): Promise<string> {
  const consumers = (await admin.topics.stats(topic)).subscriptions[SUBSCRIPTION]?.consumers ?? [];
  return consumers.map((c) => `${c.consumerName} ${c.availablePermits}`).join(", ");
}
