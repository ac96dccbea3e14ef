import type { PartitionedTopicStats, TopicStats } from "@pulsewire/client/admin";
import { ifExists } from "@pulsewire/workbench/admin/requests";
import type { LetterCount } from "@pulsewire/workbench/letters/open-letters";
import { withoutViewers } from "@pulsewire/workbench/topics/own-subscriptions";
import { subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import { isLetterTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { Cluster } from "../access/cluster.ts";
import { type Answer, useAnswer } from "../access/use-answer.ts";
import { type Sample, withSample } from "./history.ts";

/** The state of a topic, and what the page has seen of it. */
export interface TopicState {
  readonly stats: TopicStats;
  /** The number of partitions. 0 for a topic without partitions. */
  readonly partitions: number;
  readonly history: readonly TopicSample[];
  /** Undefined unless the name or the subscriptions are those of a dead-letter topic. */
  readonly open: LetterCount | undefined;
}

/** A sample with the counters of consumers, by subscription and name. */
export interface TopicSample extends Sample {
  readonly deliveredTo: Readonly<Record<string, number>>;
}

/** Returns the backlog of the subscription that is furthest behind. */
export function backlogOf(stats: TopicStats): number {
  return Math.max(0, ...[...subscriptionsIn(stats).values()].map((s) => s.msgBacklog));
}

/** Identifies the counter of a consumer in a sample. */
export function consumerKey(subscription: string, consumer: string | undefined): string {
  return JSON.stringify([subscription, consumer]);
}

/** Resolves with the statistics of a topic, without the readers of the console itself. */
export async function statsOf(
  { admin }: Cluster,
  { name }: TopicRef,
  isPartitioned: boolean,
  signal: AbortSignal,
): Promise<TopicStats> {
  const stats = isPartitioned
    ? await admin.topics.partitionedStats(name, { perPartition: false, signal })
    : await admin.topics.stats(name, { signal });
  return withoutViewers(stats);
}

function sampleOf(stats: TopicStats): TopicSample {
  const consumers = Object.entries(stats.subscriptions).flatMap(([subscription, { consumers }]) =>
    consumers.map((c) => [consumerKey(subscription, c.consumerName), c.msgOutCounter] as const),
  );
  return {
    atMs: performance.now(),
    received: stats.msgInCounter,
    delivered: Object.values(stats.subscriptions).reduce((sum, s) => sum + s.msgOutCounter, 0),
    backlog: backlogOf(stats),
    storedBytes: stats.storageSize,
    deliveredTo: Object.fromEntries(consumers),
  };
}

/** Returns the state of a topic, and asks for it again and again. */
export function useTopic(topic: TopicRef, everyMs = 1000): Answer<TopicState> {
  return useAnswer<TopicState>(
    ["topic", topic.name],
    (cluster, signal, before) => readTopic(cluster, topic, signal, before),
    { everyMs },
  );
}

/** Resolves with the state of a topic, which continues the history of `before`. */
export async function readTopic(
  cluster: Cluster,
  topic: TopicRef,
  signal: AbortSignal,
  before: TopicState | undefined,
): Promise<TopicState> {
  const read = async (known: number): Promise<TopicState> => {
    const stats = await statsOf(cluster, topic, known > 0, signal);
    // Partitions can have been added since.
    const partitions = (stats as Partial<PartitionedTopicStats>).metadata?.partitions ?? known;
    const history = withSample(before?.history ?? [], sampleOf(stats));
    if (!isLetterTopic(topic, Object.keys(stats.subscriptions))) return { stats, partitions, history, open: undefined };
    // The first view would otherwise include the readers.
    const { countOpenLetters } = await import("@pulsewire/workbench/letters/open-letters");
    const open = await countOpenLetters(cluster, topic, partitions, before?.open).catch(() => undefined);
    return { stats, partitions, history, open };
  };
  const lookUp = async (): Promise<TopicState> => read(await cluster.admin.topics.partitions(topic.name, { signal }));
  if (before === undefined) return lookUp();
  // The topic can have been deleted and created again, with or without partitions.
  return (await ifExists(read(before.partitions))) ?? lookUp();
}
