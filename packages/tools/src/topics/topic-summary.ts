import type { Clock } from "@pulsewire/runtime";
import { ifAllowed } from "@pulsewire/workbench/admin/requests";
import type { Cluster } from "@pulsewire/workbench/cluster";
import { countOpenLetters } from "@pulsewire/workbench/letters/open-letters";
import { openQueue, type QueueStatus, surveyOf } from "@pulsewire/workbench/queues/queue";
import { clientsOf, subscriptionsOf, sumOf, type TopicContents } from "@pulsewire/workbench/topics/contents";
import { isLetterTopic, parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { RateMeter } from "./rate-meter.ts";

/** The figures of a topic, summed up over its partitions. */
export interface TopicSummary {
  readonly topic: string;
  /** 0 for a topic without partitions. */
  readonly partitions: number;
  readonly producers: number;
  readonly readers: number;
  readonly subscriptionCount: number;
  readonly messagesInPerSecond: number;
  readonly messagesOutPerSecond: number;
  /** The largest backlog of a subscription. */
  readonly backlogEntries: number;
  /** Only for a dead-letter topic, whose backlog includes the returned and dismissed letters. */
  readonly openLetters?: { readonly count: number; readonly isEstimate: boolean };
  /** For a queue in a list without the system topics, the size of all its topics. */
  readonly sizeBytes: number;
  /** Only for a queue in a list. */
  readonly queue?: QueueStatus;
}

/** Resolves with the jobs of a queue and the size of its topics. */
export async function jobsIn(
  cluster: Cluster,
  topic: TopicRef,
  clock: Clock,
): Promise<{ status: QueueStatus; sizeBytes: number }> {
  const queue = openQueue(cluster, topic, clock);
  const { status } = await surveyOf(queue);
  const all = await Promise.all(Object.values(queue.topics).map((name) => queue.statsOf(name)));
  return { status, sizeBytes: sumOf(all, (stats) => stats?.storageSize ?? 0) };
}

export async function summaryOf(cluster: Cluster, contents: TopicContents, meter: RateMeter): Promise<TopicSummary> {
  const { name: topic, partitions } = contents;
  const parts = contents.parts.map(({ stats }) => stats);
  const backlogs = [...subscriptionsOf(contents).values()].map((all) => sum(all, "msgBacklog"));
  return {
    topic,
    partitions,
    ...clientsOf(contents),
    subscriptionCount: backlogs.length,
    messagesInPerSecond: meter.rate([topic, "in"], sum(parts, "msgInCounter"), sum(parts, "msgRateIn")),
    messagesOutPerSecond: meter.rate([topic, "out"], sum(parts, "msgOutCounter"), sum(parts, "msgRateOut")),
    backlogEntries: backlogs.reduce((most, backlog) => Math.max(most, backlog), 0),
    sizeBytes: sum(parts, "storageSize"),
    ...(await openLettersOf(cluster, contents)),
  };
}

async function openLettersOf(cluster: Cluster, contents: TopicContents): Promise<Pick<TopicSummary, "openLetters">> {
  const topic = parseTopic(contents.name);
  if (!topic?.isPersistent || !isLetterTopic(topic, [...subscriptionsOf(contents).keys()])) return {};
  const open = await ifAllowed(countOpenLetters(cluster, topic, contents.partitions, undefined));
  return open?.letters === undefined ? {} : { openLetters: { count: open.letters, isEstimate: open.isEstimate } };
}

export function sum(all: readonly Readonly<Record<string, unknown>>[], field: string): number {
  return all.reduce((total, stats) => total + (Number(stats[field]) || 0), 0);
}
