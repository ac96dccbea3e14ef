/** Counts what the move of a subscription repeats and drops, and moves it. */
import type { PulsarAdmin } from "@pulsewire/client/admin";
import { each, ifExists } from "../admin/requests.ts";
import type { Cluster } from "../cluster.ts";
import { readTopic, sumOf } from "../topics/contents.ts";
import { entriesBefore } from "../topics/entries-before.ts";
import { cursorOf, entriesIn, entriesOf, ledgerSizes, openRuns } from "../topics/positions.ts";
import { partitionNames, type TopicRef } from "../topics/topic-name.ts";
import type { OpenEntries } from "./backlog.ts";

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
): Promise<SeekEffect> {
  const effects = await each(partitionNames(topic, partitions), (name) => effectIn(admin, name, subscription, target));
  const total = (field: keyof SeekEffect): number => sumOf(effects, (effect) => effect?.[field] ?? 0);
  return { again: total("again"), skipped: total("skipped"), kept: total("kept") };
}

/** Resolves with `undefined` if the partition is missing or lacks the subscription. */
async function effectIn(
  admin: PulsarAdmin,
  name: string,
  subscription: string,
  target: SeekTarget,
): Promise<SeekEffect | undefined> {
  const log = await ifExists(admin.topics.internalStats(name));
  const cursor = log && cursorOf(log.cursors, subscription);
  if (log === undefined || cursor === undefined) return undefined;
  const sizes = ledgerSizes(log);
  const ends = { earliest: 0, latest: entriesOf(sizes) };
  const start = typeof target === "number" ? await entriesBefore(admin, name, log, target) : ends[target];
  return effectAt({ sizes, runs: openRuns(sizes, cursor) }, start);
}

/** Moves a subscription on all partitions that have it. Brokers delete idle partitions, and keep the topic. */
export async function seek(
  { admin }: Cluster,
  topic: TopicRef,
  partitions: number,
  subscription: string,
  target: SeekTarget,
): Promise<void> {
  const parts = (await readTopic(admin, topic.name, { partitions }))?.parts ?? [];
  const own = parts.filter(({ stats }) => Object.hasOwn(stats.subscriptions, subscription));
  // If no partition has the subscription, the cluster's answer says what is missing.
  const names = own.length > 0 ? own.map(({ name }) => name) : partitionNames(topic, partitions);
  await each(names, (name) => admin.subscriptions.resetCursor(name, subscription, target));
}
