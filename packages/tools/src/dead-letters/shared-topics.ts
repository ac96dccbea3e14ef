// With `retryEnable`, a consumer of several topics names its dead-letter topic and its retry topic after the first one.
// The cluster does not store which topics that consumer has, so only the letters tell.
import { PulsarError } from "@pulsewire/client";
import { deadLetterTopic, hasCredibleOrigin, LETTER, retryLetterTopic } from "@pulsewire/protocol/letters";
import { QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import { each } from "@pulsewire/workbench/admin/requests";
import type { Cluster } from "@pulsewire/workbench/cluster";
import { isLetterTopicOf, type Origin, sourceWithin } from "@pulsewire/workbench/letters/letter-topics";
import { lettersIn, stretchesOf } from "@pulsewire/workbench/letters/stretches";
import { isReadBy, type RetryWay, retryWay, workersOf } from "@pulsewire/workbench/letters/way-back";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { queuesAmong } from "@pulsewire/workbench/topics/queues";
import { parseTopic, partitionNames, type TopicRef, wholeName } from "@pulsewire/workbench/topics/topic-name";
import type { FoundTopic } from "../target/find-topic.ts";

/** The dead-letter topic that another topic has for a subscription of the same name. */
export interface SharedTopic extends FoundTopic {
  /** The retry topic beside it, if that has the subscription. */
  readonly way: RetryWay | undefined;
  /** Whether it has open letters of the origin. */
  readonly hasLetters: boolean;
  /**
   * Whether more than the letters shows that the origin's workers use the topic. Any producer can write an origin into
   * a message, and an imported letter keeps its own. So the topic needs its retry topic, and in another namespace a
   * connected worker of the origin must read that.
   */
  readonly isConfirmed: boolean;
}

export interface SharedTopics {
  readonly topics: readonly SharedTopic[];
  /** Names what the cluster has refused or failed to show. */
  readonly skipped: readonly string[];
}

/** Returns where a message of a shared topic returns to, or `undefined` unless it names the origin. */
export function sourceInShared(origin: Origin, way: RetryWay | undefined, message: SeenMessage): TopicRef | undefined {
  const { [LETTER.topic]: topic, [LETTER.subscription]: subscription } = message.properties;
  // Older clients do not name the subscription, and `orders-eu-billing-DLQ` can belong to `eu-billing`.
  if (!topic || (subscription === undefined && way === undefined) || !hasCredibleOrigin(message)) return undefined;
  return sourceWithin({ ...origin, ownsAll: false }, message);
}

/** Looks into the dead-letter topics of other topics, in all namespaces that the role may list. Creates no topic. */
export async function findSharedTopics(cluster: Cluster, origin: Origin): Promise<SharedTopics> {
  const { admin } = cluster;
  const skipped: string[] = [];
  // A failure elsewhere must not keep the user from the topic's own letters.
  const orSkip = <T>(place: string, search: Promise<readonly T[]>): Promise<readonly T[]> =>
    search.catch((error: unknown) => {
      if (!(error instanceof PulsarError)) throw error;
      skipped.push(place);
      return [];
    });
  const { namespace } = origin.topic;
  const tenants = new Set([namespace.replace(/\/.*/, ""), ...(await orSkip("other tenants", admin.tenants.list()))]);
  const namespaces = await each(tenants, (name) => orSkip(`the namespaces of ${name}`, admin.namespaces.list(name)));
  const lists = await each(new Set([namespace, ...namespaces.flat()]), (name) =>
    orSkip(name, admin.topics.list(name, "persistent")),
  );
  const names = new Set(lists.flat().map(wholeName));
  const queues = origin.subscription === QUEUE_SUBSCRIPTION ? await queuesAmong(admin, names) : undefined;
  const isQueue = (name: string): boolean => queues?.get(name)?.part === "waiting";
  const topics = await each(firstTopicsIn(names, origin, isQueue), (first) =>
    orSkip(deadLetterTopic(first, origin.subscription), examine(cluster, origin, first)),
  );
  return { topics: topics.flat(), skipped: skipped.sort() };
}

/** Returns the other topics after which a dead-letter topic of the subscription is named. */
function firstTopicsIn(names: ReadonlySet<string>, origin: Origin, isQueue: (name: string) => boolean): string[] {
  const suffix = deadLetterTopic("", origin.subscription);
  return [...names].sort().flatMap((name) => {
    const topic = name.endsWith(suffix) ? parseTopic(name) : undefined;
    if (topic === undefined || isLetterTopicOf(topic, origin)) return [];
    const first = name.slice(0, -suffix.length);
    // No client shares the topic of a partition. A consumer of letters makes copies of them, with the first origin.
    if (wholeName(first) !== first || first.endsWith(suffix)) return [];
    // The workers of a queue consume only that queue, although all name their subscription alike.
    if (isQueue(first) && isQueue(wholeName(origin.topic.name))) return [];
    const isNear = topic.namespace === origin.topic.namespace;
    return isNear || names.has(retryLetterTopic(first, origin.subscription)) ? [first] : [];
  });
}

async function examine(cluster: Cluster, origin: Origin, first: string): Promise<SharedTopic[]> {
  const { subscription } = origin;
  const topic = parseTopic(deadLetterTopic(first, subscription)) as TopicRef;
  const partitions = await cluster.admin.topics.partitions(topic.name);
  const way = await retryWay(cluster, parseTopic(retryLetterTopic(first, subscription)) as TopicRef, subscription);
  const stretches = await stretchesOf(cluster, partitionNames(topic, partitions));
  await using letters = lettersIn(cluster, stretches, (message) => sourceInShared(origin, way, message));
  const hasLetters = (await letters.next()).done !== true;
  const isConfirmed =
    way !== undefined &&
    (topic.namespace === origin.topic.namespace ||
      isReadBy(way, (await workersOf(cluster, origin.topic, subscription)) ?? []));
  return [{ topic, partitions, way, hasLetters, isConfirmed }];
}
