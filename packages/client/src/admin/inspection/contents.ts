/** Reads what a topic holds. No function here creates a topic, a partition or a subscription. */
import { adminPath } from "@pulsewire/protocol/rest-paths";
import type { RequestOptions } from "../http/admin-http.ts";
import type { SubscriptionStats, TopicStats } from "../resources/stats.ts";
import type { Admin } from "./cluster.ts";
import { each, ifExists } from "./requests.ts";
import { subscriptionsIn } from "./subscriptions.ts";
import { partitionNames } from "./topic-name.ts";
import { UsageError } from "./usage-error.ts";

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
export async function partitionsOf(admin: Admin, name: string): Promise<number | undefined> {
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
  admin: Admin,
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

/** Returns the statistics of each subscription in all parts that have it. */
export function subscriptionsOf({ parts }: Pick<TopicContents, "parts">): Map<string, SubscriptionStats[]> {
  const all = new Map<string, SubscriptionStats[]>();
  for (const [name, stats] of parts.flatMap((part) => [...subscriptionsIn(part.stats)])) {
    all.getOrInsert(name, []).push(stats);
  }
  return all;
}
