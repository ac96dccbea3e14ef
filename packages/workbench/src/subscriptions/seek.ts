/** Counts what the move of a subscription repeats and drops, and moves it. */
import type { PulsarAdmin, SubscriptionStats } from "@pulsewire/client/admin";
import { subscriptionAdminPath } from "@pulsewire/protocol/rest-paths";
import { each } from "../admin/requests.ts";
import type { Cluster } from "../cluster.ts";
import { readLogs, readTopic, sumOf } from "../topics/contents.ts";
import { type PublishTimes, publishTimes } from "../topics/entry-reads.ts";
import {
  cursorOf,
  entriesIn,
  entriesOf,
  type LedgerSize,
  ledgerSizes,
  openRuns,
  positionAt,
} from "../topics/positions.ts";
import { subscriptionsIn } from "../topics/subscriptions.ts";
import { partitionIndex, partitionNames, type TopicRef } from "../topics/topic-name.ts";
import type { OpenEntries } from "./backlog.ts";
import { doubtsIn, searchTime } from "./time-search.ts";

/** Where to move a subscription: to an end of the topic, or to a time in ms since 1970. */
export type SeekTarget = "earliest" | "latest" | number;

/** What happens when a subscription moves. */
export interface SeekEffect {
  /** The number of acknowledged entries that consumers receive again. */
  readonly again: number;
  /** The number of entries that consumers never receive. */
  readonly skipped: number;
  /** The number of entries that stay unacknowledged. The move forgets which messages of them were acknowledged. */
  readonly kept: number;
}

/** The move of a subscription in one partition. */
export interface Rewind extends SeekEffect {
  readonly place: { readonly name: string; readonly stats: SubscriptionStats };
}

/** The effect in all partitions. `doubts` are sentences that say why a search by time can be wrong. */
export type SeekPreview = SeekEffect & { readonly doubts: readonly string[]; readonly parts: readonly Rewind[] };

/** Returns what happens in one partition when a subscription continues at the entry with a number, counted from 0. */
export function effectAt({ sizes, runs }: OpenEntries, start: number): SeekEffect {
  const skipped = entriesIn(runs, start);
  const kept = entriesIn(runs) - skipped;
  return { again: entriesOf(sizes) - start - kept, skipped, kept };
}

/** Resolves with what happens when a subscription moves, summed up over all partitions. */
export async function seekEffect(
  { admin }: Cluster,
  topic: TopicRef,
  partitions: number,
  subscription: string,
  target: SeekTarget,
  times: PublishTimes = publishTimes(admin),
): Promise<SeekPreview> {
  const logs = await readLogs(admin, (await readTopic(admin, topic.name, { partitions }))?.parts ?? []);
  const found = await each(logs, async ({ name, stats: all, log }) => {
    const stats = subscriptionsIn(all).get(subscription);
    const cursor = log && cursorOf(log.cursors, subscription);
    if (stats === undefined || log === undefined || cursor === undefined) return [];
    const sizes = ledgerSizes(log);
    const search =
      typeof target === "number"
        ? await searchTime(admin, { name, log }, target, times)
        : { start: target === "earliest" ? 0 : entriesOf(sizes) };
    return { ...search, place: { name, stats }, ...effectAt({ sizes, runs: openRuns(sizes, cursor) }, search.start) };
  });
  const parts = found.flat();
  const total = (field: keyof SeekEffect): number => sumOf(parts, (effect) => effect[field]);
  return { again: total("again"), skipped: total("skipped"), kept: total("kept"), doubts: doubtsIn(parts), parts };
}

/** Moves a subscription on all partitions that have it. Brokers delete idle partitions, and keep the topic. */
export async function seek(
  { admin }: Cluster,
  topic: TopicRef,
  partitions: number,
  subscription: string,
  target: SeekTarget,
  times: PublishTimes = publishTimes(admin),
): Promise<void> {
  const parts = (await readTopic(admin, topic.name, { partitions }))?.parts ?? [];
  const own = parts.filter(({ stats }) => Object.hasOwn(stats.subscriptions, subscription));
  // If no partition has the subscription, the cluster's answer says what is missing.
  const names = own.length > 0 ? own.map(({ name }) => name) : partitionNames(topic, partitions);
  await each(names, async (name) => {
    if (typeof target !== "number") return admin.subscriptions.resetCursor(name, subscription, target);
    const log = await admin.topics.internalStats(name);
    const { start } = await searchTime(admin, { name, log }, target, times);
    await seekToEntry(admin, { name, sizes: ledgerSizes(log) }, subscription, start);
  });
}

/** Moves a subscription in one partition to the entry with a number, or behind the last one that `sizes` counts. */
export async function seekToEntry(
  admin: PulsarAdmin,
  { name, sizes }: { readonly name: string; readonly sizes: readonly LedgerSize[] },
  subscription: string,
  start: number,
): Promise<void> {
  const entry = positionAt(sizes, start);
  const last = sizes.at(-1);
  // A consumer can still wait for compacted messages, which lie before the first entry of the log.
  if (!last || (entry && start === 0)) return admin.subscriptions.resetCursor(name, subscription, "earliest");
  const body = {
    ...(entry ?? { ledgerId: last.ledgerId, entryId: last.entries }),
    partitionIndex: partitionIndex(name),
  };
  await admin.request("POST", `${subscriptionAdminPath(name, subscription)}/resetcursor`, { body });
}
