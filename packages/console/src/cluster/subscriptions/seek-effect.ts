import type { InternalStats } from "@pulsewire/client/admin";
import {
  cursorOf,
  entriesIn,
  entriesOf,
  entriesUpTo,
  ledgerSizes,
  openRuns,
  parsePosition,
} from "@pulsewire/workbench/topics/positions";
import { partitionNames, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { Cluster } from "../access/cluster.ts";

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

/** Resolves with what happens when a subscription moves, summed up over all partitions. */
export async function seekEffect(
  { admin }: Cluster,
  topic: TopicRef,
  partitions: number,
  subscription: string,
  target: SeekTarget,
): Promise<SeekEffect> {
  const effects = await Promise.all(
    partitionNames(topic, partitions).map(async (name) => {
      const stats = await admin.topics.internalStats(name);
      const sizes = ledgerSizes(stats);
      const cursor = cursorOf(stats.cursors, subscription);
      if (cursor === undefined) return { again: 0, skipped: 0, kept: 0 };
      const before = await entriesBefore(admin, name, stats, target);
      const runs = openRuns(sizes, cursor);
      const skipped = entriesIn(runs, before);
      const kept = entriesIn(runs) - skipped;
      return { again: entriesOf(sizes) - before - kept, skipped, kept };
    }),
  );
  const total = (field: keyof SeekEffect): number => effects.reduce((sum, effect) => sum + effect[field], 0);
  return { again: total("again"), skipped: total("skipped"), kept: total("kept") };
}

/** Moves a subscription on all partitions. */
export async function seek(
  { admin }: Cluster,
  topic: TopicRef,
  partitions: number,
  subscription: string,
  target: SeekTarget,
): Promise<void> {
  // The cluster accepts a position only for a single partition.
  const names = typeof target === "number" ? [topic.name] : partitionNames(topic, partitions);
  await Promise.all(names.map((name) => admin.subscriptions.resetCursor(name, subscription, target)));
}

/** Resolves with the number of entries before the target. */
export async function entriesBefore(
  admin: Cluster["admin"],
  name: string,
  stats: InternalStats,
  target: SeekTarget,
): Promise<number> {
  if (target === "earliest") return 0;
  const sizes = ledgerSizes(stats);
  const all = entriesOf(sizes);
  if (target === "latest" || all === 0) return all;
  const first = await admin.topics.messageIdByTime(name, target);
  // Without a message after this time, the cluster returns the last one, or the end of the topic.
  const last = parsePosition(stats.lastConfirmedEntry);
  if (last !== undefined && first.ledgerId === last.ledgerId && first.entryId >= last.entryId) {
    const [message] = await admin.subscriptions.messagesAt(name, last.ledgerId, last.entryId);
    if (message !== undefined && message.publishTime < target) return all;
  }
  return Math.max(0, entriesUpTo(sizes, first) - 1);
}
