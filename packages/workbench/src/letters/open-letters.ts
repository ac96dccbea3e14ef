import { LETTER } from "@pulsewire/protocol/letters";
import type { Cluster } from "../cluster.ts";
import { type CauseGroup, Causes } from "../messages/letter-reason.ts";
import { parseTopic, partitionNames, type TopicRef, wholeName } from "../topics/topic-name.ts";
import { isFromHere, type Letter, sourceOf } from "./letter.ts";
import { subscriptionInName } from "./letter-topics.ts";
import { lettersIn, type Stretch, stretchesOf } from "./stretches.ts";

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
export interface LetterGroup {
  /** The whole topic, also for letters of a partition. */
  readonly source: TopicRef;
  /** Undefined if neither the letters nor the name of their topic say it. */
  readonly subscription: string | undefined;
  readonly letters: number;
}

/** Counts a letter in its group, and returns the key of the group. */
export function addToGroups(groups: Map<string, LetterGroup>, letter: Letter): string {
  const source = parseTopic(wholeName(letter.source.name)) ?? letter.source;
  const subscription =
    letter.properties[LETTER.subscription] ?? subscriptionInName(wholeName(letter.topic), source.name);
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

/** Reads and counts the open letters of a topic. Resolves with `before` if nothing has changed since. */
export async function findOpenLetters(
  cluster: Cluster,
  topic: TopicRef,
  partitions: number,
  signal: AbortSignal,
  before: OpenLetters | undefined,
): Promise<OpenLetters> {
  const stretches = await stretchesOf(cluster, partitionNames(topic, partitions));
  if (before !== undefined && JSON.stringify(stretches) === JSON.stringify(before.stretches)) return before;
  const oldest: Letter[] = [];
  const groups = new Map<string, LetterGroup>();
  const causes = new Causes();
  let [total, bytes] = [0, 0];
  for await (const letter of lettersIn(cluster, stretches, sourceOf)) {
    signal.throwIfAborted();
    total++;
    causes.add(letter);
    if (isReturnable(letter, topic)) addToGroups(groups, letter);
    if (oldest.length < KEPT_MAX && bytes < KEPT_BYTES_MAX) oldest.push(letter);
    bytes += letter.data.length;
  }
  return { total, returnable: [...groups.values()], causes: causes.groups(), oldest, stretches };
}
