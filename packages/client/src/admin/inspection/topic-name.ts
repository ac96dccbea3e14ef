import { KEEPING_SUBSCRIPTION, RETURNED, retryLetterTopic } from "@pulsewire/protocol/letters";
import { topicParts } from "@pulsewire/protocol/rest-paths";
import { partitionIndexOf, partitionName, TopicName, withoutPartition } from "@pulsewire/protocol/topic-name";

export { partitionIndexOf as partitionIndex, partitionName, withoutPartition as wholeName };

/** The parts of a topic's name. */
export interface TopicRef {
  /** The full name, such as `persistent://public/default/orders`. */
  readonly name: string;
  readonly isPersistent: boolean;
  /** The tenant and the namespace, such as `public/default`. */
  readonly namespace: string;
  /** The last part, such as `orders`. */
  readonly localName: string;
}

/** Parses a full name, or a short one such as `orders` or `public/default/orders`. Returns undefined for other texts. */
export function parseTopic(text: string): TopicRef | undefined {
  let name: string;
  try {
    // `shortName` only omits the domain, however many slashes follow.
    name = TopicName.parse(text.includes("/") && !/^[^/]*:\/\//.test(text) ? `persistent://${text}` : text).toString();
  } catch {
    return undefined;
  }
  const [domain, tenant, namespace, localName] = topicParts(name);
  if (domain === "segment") return undefined;
  return { name, isPersistent: domain === "persistent", namespace: `${tenant}/${namespace}`, localName };
}

/** Returns the name without `persistent://`, as URLs contain it. */
export function shortName({ name }: TopicRef): string {
  return name.replace(/^persistent:\/\//, "");
}

/** A topic in the list of a namespace. */
export interface ListedTopic extends TopicRef {
  readonly isPartitioned: boolean;
}

/**
 * Returns the topics of a namespace in alphabetical order. The cluster lists a partitioned topic by its partitions, so
 * these are replaced by the topic itself.
 */
export function listTopics(names: readonly string[], partitioned: readonly string[]): ListedTopic[] {
  const whole = new Set(partitioned);
  const single = names.filter((name) => !whole.has(withoutPartition(name)));
  const listed = [...whole, ...single].flatMap((name) => {
    const topic = parseTopic(name);
    return topic === undefined ? [] : { ...topic, isPartitioned: whole.has(name) };
  });
  return listed.sort((a, b) => (a.localName < b.localName ? -1 : a.localName > b.localName ? 1 : 0));
}

/** Returns whether the cluster itself uses a topic, for example for policies and transactions. */
export function isSystemTopic({ namespace, localName }: TopicRef): boolean {
  return localName.startsWith("__") || namespace === "pulsar/system" || localName.startsWith("loadbalancer-");
}

/** Returns whether a topic has the name of a dead-letter topic, or one of its subscriptions. Lists go by these signs. */
export function isLetterTopic(topic: TopicRef, subscriptions: readonly string[] = []): boolean {
  const { localName } = topic;
  if (subscriptions.includes(KEEPING_SUBSCRIPTION) || subscriptions.includes(RETURNED)) return topic.isPersistent;
  if (partitionIndexOf(localName) >= 0 || isRetryTopic(topic)) return false;
  return /(^|[-_.])(dl[qt]|dead[-_.]?letters?)([-_.]|$)/i.test(localName);
}

/** Returns whether a topic has the name of a retry topic. */
export function isRetryTopic({ localName }: TopicRef): boolean {
  return /retry$|retries$/i.test(localName);
}

/** Returns the default retry topic of a subscription, or `undefined` if a slash would put it into another namespace. */
export function retryTopicOf(topic: string, subscription: string): TopicRef | undefined {
  return subscription.includes("/") ? undefined : parseTopic(retryLetterTopic(withoutPartition(topic), subscription));
}

/** Returns the names of a topic's partitions, or its own name if it has none. */
export function partitionNames({ name }: Pick<TopicRef, "name">, partitions: number): string[] {
  return partitions === 0 ? [name] : Array.from({ length: partitions }, (_, i) => partitionName(name, i));
}
