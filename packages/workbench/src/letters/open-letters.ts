import type { Cluster } from "../cluster.ts";
import { partitionNames, type TopicRef } from "../topics/topic-name.ts";
import { isFromHere, type Letter, sourceOf } from "./letter.ts";
import { lettersIn, type Stretch, stretchesOf } from "./stretches.ts";

/** The letters of a dead-letter topic that are neither returned nor dismissed. */
export interface OpenLetters {
  readonly total: number;
  /** The number of letters for which `isReturnable` holds. */
  readonly returnable: number;
  /** The oldest letters, as many as a page can keep. */
  readonly oldest: readonly Letter[];
  readonly stretches: readonly Stretch[];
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
  let [total, returnable, bytes] = [0, 0, 0];
  for await (const letter of lettersIn(cluster, stretches, sourceOf)) {
    signal.throwIfAborted();
    total++;
    if (isReturnable(letter, topic)) returnable++;
    if (oldest.length < KEPT_MAX && bytes < KEPT_BYTES_MAX) oldest.push(letter);
    bytes += letter.data.length;
  }
  return { total, returnable, oldest, stretches };
}
