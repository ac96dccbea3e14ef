import type { StoredMessage } from "@pulsewire/client/admin";
import { groupOf } from "@pulsewire/client/letters/letter";
import { each } from "../admin/requests.ts";
import type { Cluster } from "../cluster.ts";
import { type CauseGroup, Causes } from "../messages/letter-reason.ts";
import type { SeenMessage } from "../messages/seen-message.ts";
import { ENTRY_MS } from "../topics/entry-reads.ts";
import { partitionNames, type TopicRef } from "../topics/topic-name.ts";
import {
  type AddressedMessage,
  type Failure,
  isFromHere,
  isLetter,
  type Letter,
  type Marked,
  sourceOf,
} from "./letter.ts";
import { lettersIn, opennessIn, opennessOf, SAMPLE_MAX, type Stretch, stretchesOf } from "./stretches.ts";

export { groupOf };

/** The letters of a dead-letter topic that are neither returned nor dismissed. */
export interface OpenLetters {
  readonly total: number;
  /** The letters for which `isReturnable` holds. */
  readonly returnable: readonly LetterGroup[];
  readonly causes: readonly CauseGroup[];
  /** The oldest letters, as many as a page can keep. */
  readonly oldest: readonly Letter[];
  readonly stretches: readonly Stretch[];
}

/** The letters of one subscription. */
export interface LetterGroup extends Failure {
  readonly letters: number;
}

/** Counts a letter in its group, and returns the key of the group. */
export function addToGroups(groups: Map<string, LetterGroup>, letter: Letter): string {
  const { source, subscription } = groupOf(letter);
  const key = JSON.stringify([source.name, subscription]);
  groups.set(key, { source, subscription, letters: (groups.get(key)?.letters ?? 0) + 1 });
  return key;
}

/** Number of letters that a page keeps, and their total size in bytes. */
const KEPT_MAX = 2000;
const KEPT_BYTES_MAX = 64 * 1024 * 1024;

/** Returns whether "Return all" includes a letter. */
export function isReturnable(letter: Letter, topic: TopicRef): boolean {
  return isFromHere(letter, topic) && letter.content.kind !== "encrypted";
}

/** Reads and counts the open letters of a topic that match. Resolves with `before` if nothing has changed since. */
export async function findOpenLetters(
  cluster: Cluster,
  topic: TopicRef,
  partitions: number,
  signal: AbortSignal,
  before: OpenLetters | undefined,
  matches?: (letter: Letter) => boolean,
): Promise<OpenLetters> {
  const stretches = await stretchesOf(cluster, partitionNames(topic, partitions));
  if (before !== undefined && JSON.stringify(stretches) === JSON.stringify(before.stretches)) return before;
  const oldest: Letter[] = [];
  const groups = new Map<string, LetterGroup>();
  const causes = new Causes();
  let [total, bytes] = [0, 0];
  for await (const letter of lettersIn(cluster, stretches, sourceOf)) {
    signal.throwIfAborted();
    if (matches?.(letter) === false) continue;
    total++;
    causes.add(letter);
    if (isReturnable(letter, topic)) addToGroups(groups, letter);
    if (oldest.length < KEPT_MAX && bytes < KEPT_BYTES_MAX) oldest.push(letter);
    bytes += letter.data.length;
  }
  return { total, returnable: [...groups.values()], causes: causes.groups(), oldest, stretches };
}

/** A dead letter, and whether it is neither returned nor dismissed. */
export interface LetterState {
  readonly letter: AddressedMessage;
  readonly isOpen: boolean;
}

/** Resolves with the state of a dead letter, or with undefined for any other message. */
export async function findLetter(cluster: Cluster, message: SeenMessage): Promise<LetterState | undefined> {
  const source = sourceOf(message);
  if (source === undefined) return undefined;
  const { cursors } = await cluster.admin.topics.internalStats(message.topic);
  if (!isLetter(message, cursors)) return undefined;
  return { letter: { ...message, source }, isOpen: (await opennessOf(cluster, message.topic, cursors))(message) };
}

/** Resolves with the messages of an entry, without a reader. Resolves with `undefined` if they are not shown. */
async function peek(
  { admin }: Cluster,
  topic: string,
  from: "earliest" | "latest",
  nth: number,
): Promise<(StoredMessage & Marked)[] | undefined> {
  const messages = admin.subscriptions.examine(topic, from, nth, { timeoutMs: ENTRY_MS });
  return (await messages.catch(() => undefined))?.map((message) => {
    // Older brokers send the properties as headers, whose names lose their case.
    const properties = Object.entries(message.properties).map(([name, value]) => [name.toUpperCase(), value]);
    return { ...message, topic, properties: Object.fromEntries(properties) };
  });
}

/** Resolves with the message by which to judge a topic: the newest one of the first partition that shows one. */
export async function tellingMessage(cluster: Cluster, names: readonly string[]): Promise<Marked | undefined> {
  for (const name of names) {
    const [message] = (await peek(cluster, name, "latest", 1)) ?? [];
    if (message !== undefined) return message;
  }
  return undefined;
}

/** The number of open letters in a topic. */
export interface LetterCount {
  /** `undefined` if the topic has only other messages, and has never had a return. */
  readonly letters: number | undefined;
  /** Whether the entries beyond a sample, each of which counts as one letter, may well have another number. */
  readonly isEstimate: boolean;
  readonly stretches: readonly Stretch[];
}

/** Number and total size of the entries for which a sample can stand. */
const COUNTED_MAX = 1000;
const COUNTED_BYTES_MAX = 4 * 1024 * 1024;

/** Counts the open letters of a topic without a reader. Resolves with `before` if nothing has changed since. */
export async function countOpenLetters(
  cluster: Cluster,
  topic: TopicRef,
  partitions: number,
  before: LetterCount | undefined,
): Promise<LetterCount> {
  const stretches = await stretchesOf(cluster, partitionNames(topic, partitions));
  if (before !== undefined && JSON.stringify(stretches) === JSON.stringify(before.stretches)) return before;
  const entries = stretches.reduce((sum, stretch) => sum + stretch.entries, 0);
  const bytes = stretches.reduce((sum, stretch) => sum + stretch.bytes, 0);
  const isLarge = entries > COUNTED_MAX || bytes > COUNTED_BYTES_MAX;
  const all = stretches.flatMap((stretch) => stretch.sample.map((at) => ({ stretch, at })));
  const counts = await each(all.slice(0, isLarge ? 1 : SAMPLE_MAX), async ({ stretch, at }) => {
    const isOpen = opennessIn(stretch);
    const letters = (await peek(cluster, stretch.name, "earliest", at))?.filter(
      (one) => sourceOf(one) && isOpen(one.messageId),
    );
    return letters?.reduce((sum, { chunk }) => sum + 1 / (chunk?.count ?? 1), 0) ?? 1;
  });
  const isUnmarked = entries > 0 && stretches.every(({ cursor }) => cursor.markDeletePosition === "");
  if (isUnmarked && counts.every((count) => count === 0)) return { letters: undefined, isEstimate: false, stretches };
  const letters = Math.round(counts.reduce((sum, count) => sum + count, entries - counts.length));
  const isEstimate = entries > counts.length && (isLarge || counts.some((count) => count !== 1));
  return { letters, isEstimate, stretches };
}
