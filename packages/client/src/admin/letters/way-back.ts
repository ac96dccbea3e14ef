import { DEAD_LETTER_SUFFIX, retryLetterTopic } from "@pulsewire/protocol/letters";
import { REMOVING_CONSUMER } from "@pulsewire/protocol/queues";
import type { Cluster } from "../inspection/cluster.ts";
import { readTopic, subscriptionsOf } from "../inspection/contents.ts";
import { each, ifAllowed, isDenied } from "../inspection/requests.ts";
import {
  isRetryTopic,
  parseTopic,
  retryTopicOf,
  shortName,
  type TopicRef,
  wholeName,
} from "../inspection/topic-name.ts";
import { UsageError } from "../inspection/usage-error.ts";
import type { SubscriptionStats } from "../resources/stats.ts";
import type { Failure } from "./letter.ts";

/** A retry topic, through which letters reach one subscription. */
export interface RetryWay {
  readonly kind: "retry";
  readonly topic: TopicRef;
  readonly partitions: number;
  readonly subscription: string;
  /** Whether a consumer of the subscription is connected to the retry topic. */
  readonly isRead: boolean;
  /** The names of these consumers. */
  readonly readers: readonly string[];
  /** Whether the retry topic has other subscriptions too. */
  readonly isShared: boolean;
}

/** Where the copies of letters go. All subscriptions receive the copies in a plain `topic`. */
export type WayBack = RetryWay | { readonly kind: "topic"; readonly topic: TopicRef };

/** A topic that the user has chosen in place of the retry topic. `source` stands for the topic of each letter. */
export type Destination = TopicRef | "source";

/** Says what makes a worker read its retry topic. */
export const RETRY_READERS: string =
  "A worker reads that topic if it has a deadLetterPolicy, and the permission to consume there. " +
  "A worker of Pulsewire 0.5.0, of compat, of a pattern, of Java or of another client reads it only with retryEnable.";

/**
 * Finds the topic through which letters return. Changes nothing, because the subscription on a retry topic is the
 * evidence that workers read it. Rejects with a `UsageError` if the letters would not reach the subscription.
 * @param letterTopics The topics or partitions that store the letters.
 */
export async function findWayBack(
  cluster: Cluster,
  failure: Failure,
  letterTopics: readonly string[],
  to: Destination | undefined,
): Promise<WayBack> {
  const { source, subscription } = failure;
  if (to === "source" || to?.name === source.name) return { kind: "topic", topic: source };
  if (to !== undefined) {
    if (letterTopics.some((name) => wholeName(name) === wholeName(to.name))) {
      throw new UsageError(`The letters are already in ${to.name}. Name another topic`);
    }
    if (wholeName(to.name) === source.name) {
      throw new UsageError(`Each letter returns to its own partition. Name the whole topic ${source.name}`);
    }
    const way = subscription === undefined ? undefined : await retryWay(cluster, to, subscription);
    // An ordinary topic can have a subscription with the same name.
    return way !== undefined && (isRetryTopic(to) || !way.isShared) ? way : { kind: "topic", topic: to };
  }
  const otherWay = `--to TOPIC sends them to another retry topic, or to all subscriptions of ${shortName(source)}`;
  if (subscription === undefined) {
    throw new UsageError(`The letters do not name their subscription, so its retry topic is unknown. ${otherWay}`);
  }
  const refusal = (reason: string): UsageError =>
    new UsageError(`${reason}, so the letters stay open. ${RETRY_READERS} ${otherWay}`);
  const usual = retryLetterTopic(source.name, subscription);
  let denied: TopicRef | undefined;
  const found = await each(retryTopicsOf(source, subscription, letterTopics), (topic) =>
    retryWay(cluster, topic, subscription).catch((error: unknown) => {
      if (!isDenied(error)) throw error;
      denied ??= topic;
    }),
  );
  const workers = await workersOf(cluster, source, subscription);
  const existing = found.filter((way) => way !== undefined);
  // The workers of another topic can read a retry topic that they have once shared.
  const ways = existing.filter(
    (way) => way.topic.name === usual || !way.isRead || workers === undefined || isReadBy(way, workers),
  );
  const way = ways.find(({ isRead }) => isRead) ?? ways[0];
  if (way === undefined && denied !== undefined)
    throw refusal(`The role may not produce and consume on ${denied.name}`);
  if (way === undefined && existing[0] !== undefined)
    throw refusal(`The workers that read ${existing[0].topic.name} do not consume ${source.name}`);
  if (way === undefined) throw refusal(`The subscription ${subscription} does not read ${usual}`);
  // If the role may not inspect the topic, the copies are still safe in the retry topic.
  if (way.isRead || !workers?.length) return way;
  throw refusal(`The connected workers of ${subscription} do not read ${way.topic.name}`);
}

/** Returns the default names of a subscription's retry topic, the usual one first. */
export function retryTopicsOf(source: TopicRef, subscription: string, letterTopics: readonly string[]): TopicRef[] {
  // With `retryEnable`, a consumer of several topics names both of its letter topics after the first one.
  const siblings = letterTopics
    .map((name) => wholeName(name))
    .filter((name) => name.endsWith(subscription + DEAD_LETTER_SUFFIX))
    .map((name) => `${name.slice(0, -DEAD_LETTER_SUFFIX.length)}-RETRY`);
  // Some clients name the retry topic as the source of a letter.
  const usual = source.name.endsWith(retryLetterTopic("", subscription))
    ? source
    : retryTopicOf(source.name, subscription);
  const others = [...new Set(siblings)].flatMap((name) => (name === usual?.name ? [] : (parseTopic(name) ?? [])));
  return usual === undefined ? others : [usual, ...others];
}

/** Resolves with `undefined` unless every partition of a topic would keep a copy for the subscription. */
export async function retryWay(cluster: Cluster, topic: TopicRef, subscription: string): Promise<RetryWay | undefined> {
  if (!topic.isPersistent) return undefined;
  const contents = await readTopic(cluster.admin, topic.name);
  if (contents === undefined) return undefined;
  const { partitions } = contents;
  const all = subscriptionsOf(contents);
  const own = all.get(subscription) ?? [];
  if (own.length < Math.max(1, partitions)) return undefined;
  const readers = consumerNames(own);
  return {
    kind: "retry",
    topic,
    partitions,
    subscription,
    isRead: readers.length > 0,
    readers,
    isShared: all.size > 1,
  };
}

/** Resolves with the names of a subscription's consumers, or with `undefined` if the role may not inspect the topic. */
export function workersOf({ admin }: Cluster, topic: TopicRef, subscription: string): Promise<string[] | undefined> {
  return ifAllowed(
    readTopic(admin, topic.name).then((contents) =>
      consumerNames((contents && subscriptionsOf(contents).get(subscription)) ?? []),
    ),
  );
}

/** Returns whether one of these workers reads a retry topic. A consumer has the same name in all its topics. */
export function isReadBy({ readers }: RetryWay, workers: readonly string[]): boolean {
  return readers.some((name) => workers.includes(name));
}

function consumerNames(parts: readonly SubscriptionStats[]): string[] {
  const names = parts.flatMap(({ consumers }) => consumers.map(({ consumerName = "" }) => consumerName));
  return [...new Set(names)].filter((name) => name !== REMOVING_CONSUMER);
}

/**
 * Returns the sentences that say who receives letters, and when.
 * @param letters Such as `3 dead letters`.
 */
export function effectOfReturn(way: WayBack, { source, subscription }: Failure, letters: string): string {
  const topic = shortName(way.topic);
  if (way.kind === "topic") {
    const failed = subscription ?? "the one that failed";
    const warning = way.topic.name === source.name ? `, not only ${failed}` : "";
    return `This sends ${letters} to ${topic}. All subscriptions of the topic receive the copies${warning}.`;
  }
  return [
    `This returns ${letters} to the subscription ${subscription} of ${shortName(source)}, through ${topic}.`,
    ...(way.isShared ? [`The other subscriptions of ${topic} receive the copies too.`] : []),
    ...(way.isRead ? [] : [`No worker is connected, so the letters will wait in ${topic}. ${RETRY_READERS}`]),
  ].join(" ");
}
