/** Reads what a topic holds. No function here creates a topic, a partition or a subscription. */
import type { InternalStats, PulsarAdmin, SubscriptionStats, TopicStats } from "@pulsewire/client/admin";
import type { Part, TopicContents } from "@pulsewire/client/inspection/contents";
import { each, ifExists } from "../admin/requests.ts";
import { compactedOf } from "./stored-data.ts";
import { isCompacted, readersIn } from "./subscriptions.ts";

export * from "@pulsewire/client/inspection/contents";

export function sumOf<T>(items: Iterable<T>, of: (item: T) => number): number {
  return [...items].reduce((sum, item) => sum + of(item), 0);
}

/** Counts producers and readers. Each connects to all partitions that it uses, and can have another name in each. */
export function clientsOf({ parts }: TopicContents): { producers: number; readers: number } {
  const most = (of: (stats: TopicStats) => number): number =>
    parts.reduce((count, { stats }) => Math.max(count, of(stats)), 0);
  return { producers: most(({ publishers }) => publishers.length), readers: most(readersIn) };
}

/**
 * Returns when the oldest waiting message of a subscription was published, in ms since 1970. Returns `undefined` if no
 * message waits, or if a broker does not tell.
 * @param subscription The statistics in each part, read `withTimes`.
 */
export function oldestWaitingTime(subscription: readonly SubscriptionStats[]): number | undefined {
  const times = subscription.flatMap((own) => (own.msgBacklog > 0 ? Number(own.earliestMsgPublishTimeInBacklog) : []));
  return times.length > 0 && times.every((timeMs) => timeMs > 0) ? Math.min(...times) : undefined;
}

/** Resolves with the size of a topic's messages, including the compacted ones. */
export async function storedBytesOf(admin: PulsarAdmin, { parts }: TopicContents): Promise<number> {
  const compacted = await readLogs(
    admin,
    parts.filter(({ stats }) => isCompacted(stats)),
  );
  return sumOf(parts, bytesOf) + sumOf(compacted, ({ log }) => (log ? compactedOf(log).bytes : 0));
}

/** Returns the size of a part's log. The statistics of a non-persistent topic can lack it. */
export function bytesOf({ stats }: Part): number {
  return stats.storageSize ?? 0;
}

/** A part with its ledgers and cursors. */
export interface LoggedPart extends Part {
  /** Undefined for a non-persistent topic, which has none, and for a scalable topic, which does not show them. */
  readonly log: InternalStats | undefined;
}

/** Reads the ledgers and cursors of parts. Leaves out a part that has been deleted in the meantime. */
export async function readLogs(admin: PulsarAdmin, parts: readonly Part[]): Promise<LoggedPart[]> {
  const logged = await each(parts, async (part): Promise<LoggedPart[]> => {
    if (!part.name.startsWith("persistent:")) return [{ ...part, log: undefined }];
    const log = await ifExists(admin.topics.internalStats(part.name));
    return log === undefined ? [] : [{ ...part, log }];
  });
  return logged.flat();
}
