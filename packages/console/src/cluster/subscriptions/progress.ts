import type { InternalStats } from "@pulsewire/client/admin";
import { deadLetterTopic, retryLetterTopic } from "@pulsewire/protocol/letters";
import { each, ifAllowed, ifExists } from "@pulsewire/workbench/admin/requests";
import { isLetterTopicOf } from "@pulsewire/workbench/letters/letter-topics";
import { type Openness, opennessOf } from "@pulsewire/workbench/letters/stretches";
import { cursorOf } from "@pulsewire/workbench/topics/positions";
import {
  isLetterTopic,
  isRetryTopic,
  type ListedTopic,
  listTopics,
  parseTopic,
  partitionNames,
  type TopicRef,
} from "@pulsewire/workbench/topics/topic-name";
import type { Cluster } from "../access/cluster.ts";
import { problemOf } from "../access/problem.ts";
import { type Copies, readCopies } from "./letter-copies.ts";

/** Number of retry and dead-letter topics without a default name that the console searches. */
const OTHERS_MAX = 10;

export interface ProgressQuery {
  /** The whole topic, also if the page shows one partition. */
  readonly topic: TopicRef;
  readonly partitions: readonly string[];
  readonly subscriptions: readonly string[];
  /** A dead-letter topic that the user has named. */
  readonly named: TopicRef | undefined;
}

/** The cursors of a topic or partition, or why they are unknown. */
export type Cursors = Omit<LetterPartition, "copies"> | { readonly problem: string };

/** A retry or dead-letter topic without partitions, or one partition. */
interface LetterPartition extends Pick<InternalStats, "cursors"> {
  readonly copies: Copies;
  readonly isOpen: Openness;
}

/** A retry or dead-letter topic. */
export interface LetterPlace {
  readonly topic: TopicRef;
  readonly isRetry: boolean;
  readonly partitions: ReadonlyMap<string, LetterPartition>;
  /** Why the topic cannot be read. Undefined if it can. */
  readonly problem: string | undefined;
}

/** What a cluster tells about the work of subscriptions. */
export interface Progress {
  readonly topic: TopicRef;
  readonly partitions: ReadonlyMap<string, Cursors>;
  readonly places: readonly LetterPlace[];
  /** The number of topics in the namespace. */
  readonly listed: number;
}

/**
 * Reads the cursors, then the retry topics, and then the dead-letter topics. A client stores a letter before it
 * acknowledges the original, so in this order no failed message looks like one that has succeeded.
 */
export async function readProgress(
  cluster: Cluster,
  query: ProgressQuery,
  signal: AbortSignal,
  before: Progress | undefined,
): Promise<Progress> {
  const { topic, subscriptions } = query;
  const cursorsOf = async (name: string): Promise<Cursors> => {
    const { cursors } = await cluster.admin.topics.internalStats(name, { signal });
    return { cursors, isOpen: await opennessOf(cluster, name, cursors) };
  };
  const partitions = new Map<string, Cursors>();
  await each(query.partitions, async (name) =>
    partitions.set(name, await cursorsOf(name).catch((error) => ({ problem: problemOf(error).message }))),
  );
  const places: LetterPlace[] = [];
  let listed: ListedTopic[] | undefined;
  for (const isRetry of [true, false]) {
    // A client creates the dead-letter topic with its first letter, which can have come from the retry topic just now.
    if (isRetry || places.length > 0) listed = await ifAllowed(storedTopics(cluster, topic.namespace, signal));
    const read = (candidate: TopicRef): Promise<LetterPlace[]> => {
      const known = before?.places.find((place) => place.topic.name === candidate.name);
      return readPlace(cluster, { topic: candidate, isRetry, subscriptions }, signal, known);
    };
    places.push(...(await Promise.all(candidatesOf(query, listed, isRetry).map(read))).flat());
  }
  return { topic, partitions, places, listed: listed?.length ?? 0 };
}

async function storedTopics({ admin }: Cluster, namespace: string, signal: AbortSignal): Promise<ListedTopic[]> {
  const [names, partitioned] = await Promise.all([
    admin.topics.list(namespace, "persistent", { signal }),
    admin.topics.listPartitioned(namespace, "persistent", { signal }),
  ]);
  return listTopics(names, partitioned).filter(({ isPersistent }) => isPersistent);
}

/** Returns the topics that can have letters, by their names. Only a consumer knows which ones it uses. */
function candidatesOf(
  { topic, subscriptions, named }: ProgressQuery,
  listed: readonly TopicRef[] | undefined,
  isRetry: boolean,
): TopicRef[] {
  const names = subscriptions.map((name) => (isRetry ? retryLetterTopic : deadLetterTopic)(topic.name, name));
  const all = listed ?? names.flatMap((name) => parseTopic(name) ?? []);
  const alike = all.filter((other) => (isRetry ? isRetryTopic : isLetterTopic)(other));
  const isDefault = (candidate: TopicRef): boolean =>
    names.includes(candidate.name) ||
    subscriptions.some((subscription) => isLetterTopicOf(candidate, { topic, subscription }));
  const others = new Set(all.map(({ name }) => name).filter((name) => name !== topic.name));
  // A name such as `refunds-bank-DLQ` belongs to the topic `refunds`, if that exists.
  const isOfOther = ({ name }: TopicRef): boolean =>
    [...name.matchAll(/-(?=.+-(?:DLQ|RETRY)$)/gs)].some(({ index }) => others.has(name.slice(0, index)));
  const found = [
    ...alike.filter(isDefault),
    ...alike.filter((candidate) => !isDefault(candidate) && !isOfOther(candidate)).slice(0, OTHERS_MAX),
  ].filter(({ name }) => name !== named?.name);
  return [...found, ...(named === undefined || isRetry ? [] : [named])].filter(({ name }) => name !== topic.name);
}

/** Resolves with no place if the topic is missing, or if it is a retry topic that none of the subscriptions reads. */
async function readPlace(
  cluster: Cluster,
  { topic, isRetry, subscriptions }: Pick<LetterPlace, "topic" | "isRetry"> & Pick<ProgressQuery, "subscriptions">,
  signal: AbortSignal,
  before: LetterPlace | undefined,
): Promise<LetterPlace[]> {
  const { topics } = cluster.admin;
  const partitions = new Map<string, LetterPartition>();
  const readPartition = async (name: string): Promise<void> => {
    // The statistics come first, because a reader would create a missing topic.
    const stats = await ifExists(topics.internalStats(name, { signal }));
    if (stats === undefined || (isRetry && !subscriptions.some((own) => cursorOf(stats.cursors, own)))) return;
    const copies = await readCopies(cluster, { ...topic, name }, stats, signal, before?.partitions.get(name)?.copies);
    partitions.set(name, { cursors: stats.cursors, copies, isOpen: await opennessOf(cluster, name, stats.cursors) });
  };
  try {
    const count = await ifExists(topics.partitions(topic.name, { signal }));
    if (count !== undefined) await Promise.all(partitionNames(topic, count).map(readPartition));
    return partitions.size === 0 ? [] : [{ topic, isRetry, partitions, problem: undefined }];
  } catch (error) {
    signal.throwIfAborted();
    return [{ topic, isRetry, partitions: new Map(), problem: problemOf(error).message }];
  }
}
