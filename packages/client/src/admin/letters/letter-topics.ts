import { DEAD_LETTER_SUFFIX, deadLetterTopic, LETTER, retryLetterTopic } from "@pulsewire/protocol/letters";
import type { ReadMessage } from "../inspection/read-message.ts";
import { parseTopic, type TopicRef, wholeName } from "../inspection/topic-name.ts";

/** The subscription whose consumers have failed. */
export interface Origin {
  /** A topic, or one of its partitions. */
  readonly topic: TopicRef;
  readonly subscription: string;
  /** Whether letters that name another origin are its own too. Clients keep the first origin of a message. */
  readonly ownsAll?: boolean;
}

/** Returns whether a topic has one of the names that clients give to the dead-letter topic of a subscription. */
export function isLetterTopicOf({ name }: TopicRef, origin: Origin): boolean {
  const suffix = deadLetterTopic("", origin.subscription);
  // Java's and C++'s clients have one for each partition, unless retries are enabled.
  const isOwn = name.endsWith(suffix) && wholeName(name.slice(0, -suffix.length)) === wholeName(origin.topic.name);
  return isOwn || name === sharedNameOf(origin);
}

/** Returns the subscription in the default name of a topic's retry or dead-letter topic, or `undefined` for other names. */
export function subscriptionInName(name: string, topic: string): string | undefined {
  const rest = name.startsWith(topic) ? name.slice(topic.length) : "";
  return /^(?:-partition-\d+)?-(.+)-(?:DLQ|RETRY)$/s.exec(rest)?.[1];
}

/** Before Pulsar 2.8, all topics of a namespace shared this one. Java's and Go's clients still use it if it exists. */
function sharedNameOf({ topic, subscription }: Origin): string {
  return `persistent://${topic.namespace}/${subscription}${DEAD_LETTER_SUFFIX}`;
}

/**
 * Returns where a message of a dead-letter topic returns to, or `undefined` if it belongs to another topic or
 * subscription. Whatever the message says, the result is the origin's topic or one of its partitions.
 */
export function sourceWithin(origin: Origin, message: ReadMessage): TopicRef | undefined {
  return namedSource(origin, message) ?? (origin.ownsAll ? origin.topic : undefined);
}

function namedSource(origin: Origin, message: ReadMessage): TopicRef | undefined {
  const { topic, subscription } = origin;
  const { [LETTER.topic]: named = "", [LETTER.subscription]: failed = subscription } = message.properties;
  if (failed !== subscription) return undefined;
  const whole = wholeName(topic.name);
  // Older clients do not name the topic in a letter.
  if (named === "") return wholeName(message.topic) === sharedNameOf(origin) ? undefined : topic;
  const source = parseTopic(named);
  if (source === undefined) return undefined;
  if (wholeName(source.name) === retryLetterTopic(whole, subscription)) return topic;
  return source.name === topic.name || wholeName(source.name) === topic.name ? source : undefined;
}
