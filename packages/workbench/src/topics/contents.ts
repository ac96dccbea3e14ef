/** Reads what a topic holds. No function here creates a topic, a partition or a subscription. */
import type {
  InternalStats,
  PulsarAdmin,
  RequestOptions,
  SubscriptionStats,
  TopicStats,
} from "@pulsewire/client/admin";
import { adminPath } from "@pulsewire/protocol/rest-paths";
import { each, ifExists } from "../admin/requests.ts";
import { UsageError } from "../usage-error.ts";
import { compactedOf } from "./stored-data.ts";
import { isCompacted, readersIn, subscriptionsIn } from "./subscriptions.ts";
import { partitionNames } from "./topic-name.ts";

/** A topic without partitions, one partition, or all segments of a scalable topic. */
export interface Part {
  readonly name: string;
  readonly stats: TopicStats;
}

/** A topic that exists. */
export interface TopicContents {
  readonly name: string;
  /** 0 for a topic without partitions. */
  readonly partitions: number;
  readonly parts: readonly Part[];
  /** The names of the partitions that do not exist. Brokers delete idle partitions, and keep the topic. */
  readonly missing: readonly string[];
}

export interface ReadOptions extends RequestOptions {
  /** The number of partitions, if the caller has already asked for it. */
  readonly partitions?: number;
  /** Whether `oldestWaitingTime` gets what it needs. The broker then reads an entry for each subscription. */
  readonly withTimes?: boolean;
}

export function isScalable(name: string): boolean {
  return name.startsWith("topic://");
}

/** Resolves with the number of partitions, or with `undefined` if the cluster answers that the topic is missing. */
export async function partitionsOf(admin: PulsarAdmin, name: string): Promise<number | undefined> {
  if (isScalable(name)) return 0;
  const partitions = await ifExists(admin.topics.partitions(name).then((count) => count ?? Number.NaN));
  if (partitions === undefined || Number.isInteger(partitions)) return partitions;
  throw new UsageError(
    "The answer is not from Pulsar's admin API, so check the admin URL. Expected a number of partitions",
  );
}

/**
 * Reads the statistics of every part of a topic. Resolves with `undefined` only if the cluster answers that the topic
 * is missing. Rejects if any part is unreadable, so that no sum is too small.
 */
export async function readTopic(
  admin: PulsarAdmin,
  name: string,
  { partitions: known, withTimes = false, ...request }: ReadOptions = {},
): Promise<TopicContents | undefined> {
  const partitions = known ?? (await partitionsOf(admin, name));
  if (partitions === undefined) return undefined;
  const statsOf = (part: string): Promise<TopicStats> =>
    withTimes
      ? admin.request("GET", `${adminPath(part)}/stats`, { ...request, query: { getEarliestTimeInBacklog: true } })
      : admin.topics.stats(part, request);
  // The statistics of the whole topic can leave out a partition that fails, and can create a missing one.
  const found = await each(partitionNames({ name }, partitions), async (part) => ({
    name: part,
    stats: await ifExists(statsOf(part)),
  }));
  const parts: Part[] = [];
  const missing: string[] = [];
  for (const { name, stats } of found) {
    if (stats === undefined) missing.push(name);
    else parts.push({ name, stats: isScalable(name) ? regularStats(stats) : stats });
  }
  // Older brokers report 0 partitions for a missing topic too.
  return partitions === 0 && parts.length === 0 ? undefined : { name, partitions, parts, missing };
}

/** The statistics of a scalable topic sum up its segments, also the sealed ones, and have other names. */
function regularStats(stats: TopicStats): TopicStats {
  return { ...stats, publishers: (stats.producers ?? []) as TopicStats["publishers"] };
}

export function sumOf<T>(items: Iterable<T>, of: (item: T) => number): number {
  return [...items].reduce((sum, item) => sum + of(item), 0);
}

/** Returns the statistics of each subscription in all parts that have it. */
export function subscriptionsOf({ parts }: Pick<TopicContents, "parts">): Map<string, SubscriptionStats[]> {
  const all = new Map<string, SubscriptionStats[]>();
  for (const [name, stats] of parts.flatMap((part) => [...subscriptionsIn(part.stats)])) {
    all.getOrInsert(name, []).push(stats);
  }
  return all;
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
