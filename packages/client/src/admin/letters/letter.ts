import {
  DEAD_LETTER_SUFFIX,
  FOREIGN_LETTER_PROPERTIES,
  hasCredibleOrigin,
  LETTER,
  withoutLetterProperties,
} from "@pulsewire/protocol/letters";
import type { MessageId } from "../../messages/message-id.ts";
import { cursorOf } from "../inspection/positions.ts";
import type { ReadMessage } from "../inspection/read-message.ts";
import { isLetterTopic, isRetryTopic, parseTopic, type TopicRef, wholeName } from "../inspection/topic-name.ts";
import { parseId, type WrittenId } from "../inspection/written-id.ts";
import { subscriptionInName } from "./letter-topics.ts";

/** A message in a dead-letter topic. */
export type AddressedMessage<M extends ReadMessage = ReadMessage> = M & {
  /** The topic or partition that the letter returns to. */
  readonly source: TopicRef;
};

/** A letter that can be acknowledged. */
export type Letter<M extends ReadMessage = ReadMessage> = AddressedMessage<M> & {
  /** The id with the positions of all chunks. */
  readonly messageId: MessageId;
  /** The id of its job, if it is the letter of a queue. */
  readonly jobId: string;
};

/** The topic and the subscription in which a letter has failed. */
export interface Failure {
  /** The whole topic, also for letters of a partition. */
  readonly source: TopicRef;
  /** Undefined if neither the letters nor the name of their topic say it. */
  readonly subscription: string | undefined;
}

/** Returns the topic that a message returns to, or `undefined` to leave the message out. */
export type Addressing<M extends ReadMessage = ReadMessage> = (message: M) => TopicRef | undefined;

/** Returns the topic and the subscription in which a letter has failed. */
export function groupOf(letter: AddressedMessage): Failure {
  const source = parseTopic(wholeName(letter.source.name)) ?? letter.source;
  const subscription =
    letter.properties[LETTER.subscription] ?? subscriptionInName(wholeName(letter.topic), source.name);
  return { source, subscription };
}

/** Identifies a letter. A cluster that has started afresh uses the same ids for other letters, so the name has the time too. */
export function nameOf({ id, publishTime }: ReadMessage): string {
  return `${id}@${publishTime}`;
}

/** Returns the id that a letter contains if it is a copy of another message. */
export function originOf({ properties }: Pick<ReadMessage, "properties">): string | undefined {
  return properties[LETTER.originId] ?? properties[LETTER.oldOriginId];
}

/**
 * Returns the parts of the original's id. Most clients write `7:12:3`, and those that are built on C++ `(7,12,3,-1)`. Go's
 * client omits the index in the batch, and has the partition 0 for a topic without partitions. For a message in chunks,
 * the result is the last chunk.
 */
export function originalIdOf(letter: Pick<ReadMessage, "properties">): WrittenId | undefined {
  const last = originOf(letter)?.split(/;|->/).at(-1) ?? "";
  return parseId(last.replace(/^\((.*)\)$/, "$1").replaceAll(",", ":"), true);
}

/** What tells whether a message is a letter. */
export type Marked = Pick<ReadMessage, "topic" | "properties"> & { readonly producerName?: string | undefined };

/** Returns the origin that a message names, or undefined if it names none or is stored there. */
export function sourceOf(message: Marked): TopicRef | undefined {
  const { [LETTER.topic]: name = "" } = message.properties;
  const source = name === "" || originOf(message) === undefined ? undefined : parseTopic(name);
  return source && wholeName(source.name) !== wholeName(message.topic) ? source : undefined;
}

/**
 * Returns whether a message is a dead letter. A retry topic with any name has the subscription that has failed.
 * @param cursors The subscriptions or the cursors of the message's topic.
 */
export function isLetter(message: Marked, cursors: Readonly<Record<string, unknown>>): boolean {
  const { properties, producerName = "" } = message;
  const topic = parseTopic(wholeName(message.topic));
  if (!topic?.isPersistent || sourceOf(message) === undefined || topic.name.endsWith("-RETRY")) return false;
  // Java's client names only the producer of dead letters like this.
  if (LETTER.attempts in properties || producerName.endsWith(DEAD_LETTER_SUFFIX)) return true;
  if (isLetterTopic(topic, Object.keys(cursors))) return true;
  const failed = properties[LETTER.subscription];
  const isRetried = LETTER.retries in properties && (failed === undefined || cursorOf(cursors, failed) !== undefined);
  return !isRetried && !isRetryTopic(topic);
}

/**
 * Returns whether a letter credibly came from the namespace of its dead-letter topic. Any producer can write another topic
 * into a letter, which the console would then send with the rights of its user.
 */
export function isFromHere(letter: AddressedMessage, { namespace }: TopicRef): boolean {
  return letter.source.namespace === namespace && hasCredibleOrigin(letter);
}

/** Returns the properties that a message had before it became a letter. */
export function ownPropertiesOf({ properties }: ReadMessage): Record<string, string> {
  return withoutLetterProperties(properties, FOREIGN_LETTER_PROPERTIES);
}

/** Returns the number of the partition that a letter came from, if it names only the whole topic. */
export function originalPartition(letter: Letter): number | undefined {
  if (sourceOf(letter)?.name !== letter.source.name) return undefined;
  const partition = originalIdOf(letter)?.partition;
  return partition === -1 ? undefined : partition;
}
