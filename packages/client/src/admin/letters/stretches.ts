import { RETURNED } from "@pulsewire/protocol/letters";
import type { ReceivedMessage } from "../../consuming/partition/entries/received-message.ts";
import { jobIdOf } from "../../queue/stored-job-id.ts";
import type { Cluster } from "../inspection/cluster.ts";
import {
  type CursorPlace,
  comparePositions,
  cursorOf,
  entriesIn,
  entriesOf,
  entriesUpTo,
  entryStates,
  ledgerSizes,
  openRuns,
  type Position,
  positionIn,
} from "../inspection/positions.ts";
import type { ReadMessage } from "../inspection/read-message.ts";
import { each, ifExists } from "../inspection/requests.ts";
import type { Addressing, Letter } from "./letter.ts";
import type { LetterAccess } from "./letter-access.ts";
import { isReturnedPart, partsIn, propertiesOf, type ReturnedParts } from "./returned-letters.ts";

/** The part of a topic or partition that contains letters which are neither returned nor dismissed. */
export interface Stretch {
  readonly name: string;
  /** The subscription that acknowledges a letter to close it. For copies in a retry topic, it is that of the workers. */
  readonly subscription: string;
  readonly first: Position;
  readonly last: Position;
  readonly cursor: CursorPlace;
  readonly parts: ReturnedParts;
}

/** A stretch with the number of its open entries, and its estimated size, which includes the returned ones between them. */
export interface MeasuredStretch extends Stretch {
  readonly entries: number;
  readonly bytes: number;
  /** The numbers of the first open entries in the log, counted from 1. At most `SAMPLE_MAX`. */
  readonly sample: readonly number[];
}

export const SAMPLE_MAX = 20;

const NOTHING_RETURNED: CursorPlace = { markDeletePosition: "", readPosition: "", individuallyDeletedMessages: "" };

/** Returns a stretch that includes the returned and dismissed letters. */
export function wholeStretch(name: string, first: Position, last: Position): Stretch {
  return { name, subscription: RETURNED, first, last, cursor: NOTHING_RETURNED, parts: {} };
}

/** Resolves with the stretches of those topics or partitions that exist and have open letters. */
export async function stretchesOf(
  cluster: Cluster,
  names: readonly string[],
  subscription: string = RETURNED,
): Promise<MeasuredStretch[]> {
  return (await each(names, (name) => stretchOf(cluster, name, subscription))).flat();
}

async function stretchOf(cluster: Cluster, name: string, subscription: string): Promise<MeasuredStretch[]> {
  // Brokers delete unused partitions, and keep their topic.
  const stats = await ifExists(cluster.admin.topics.internalStats(name));
  if (stats === undefined) return [];
  const returned = cursorOf(stats.cursors, subscription);
  const { markDeletePosition, individuallyDeletedMessages } = returned ?? NOTHING_RETURNED;
  const cursor = { ...NOTHING_RETURNED, markDeletePosition, individuallyDeletedMessages };
  const sizes = ledgerSizes(stats);
  const runs = openRuns(sizes, cursor);
  const entries = entriesIn(runs);
  const [first, last] = [positionIn(sizes, runs, 0), positionIn(sizes, runs, entries - 1)];
  if (first === undefined || last === undefined) return [];
  const parts = returned === undefined ? {} : partsIn(await propertiesOf(cluster, name, subscription));
  const share = (entriesUpTo(sizes, last) - entriesUpTo(sizes, first) + 1) / entriesOf(sizes);
  const sample = Array.from({ length: Math.min(entries, SAMPLE_MAX) }, (_, n) =>
    entriesUpTo(sizes, positionIn(sizes, runs, n) ?? last),
  );
  return [{ name, subscription, first, last, cursor, parts, entries, bytes: stats.totalSize * share, sample }];
}

/** Tells whether a letter is open, which means neither returned nor dismissed. */
export type Openness = (id: Position & { readonly batchIndex: number }) => boolean;

/** Resolves with the openness in a topic or partition with these cursors. The letters that arrive later are open. */
export async function opennessOf(
  cluster: Cluster,
  name: string,
  cursors: Record<string, CursorPlace>,
): Promise<Openness> {
  const cursor = cursorOf(cursors, RETURNED);
  const parts = cursor === undefined ? {} : partsIn(await propertiesOf(cluster, name, RETURNED));
  return opennessIn({ cursor: cursor ?? NOTHING_RETURNED, parts });
}

/**
 * Returns the openness in a stretch.
 * @param stretch That of the letter's topic or partition, read after the letter. A topic without one has no open letters.
 */
export function opennessIn(stretch: Pick<Stretch, "cursor" | "parts"> | undefined): Openness {
  if (stretch === undefined) return () => false;
  const { cursor, parts } = stretch;
  const stateOf = entryStates(cursor);
  return (id) => stateOf(id) !== "acknowledged" && !isReturnedPart(parts, id);
}

/** Number of messages that the readers of all stretches fetch ahead. */
const QUEUED_MAX = 1000;
const QUEUED_MIN = 10;

/**
 * Reads the open letters of stretches, merged by their publish times. Changes nothing in the cluster. The earlier
 * stretch wins a tie, so each pass has the same order, and the letters of a batch stay together.
 */
export async function* lettersIn<M extends ReadMessage>(
  cluster: LetterAccess<M>,
  stretches: readonly Stretch[],
  addressing: Addressing<M>,
): AsyncGenerator<Letter<M>> {
  const queueSize = Math.max(QUEUED_MIN, Math.floor(QUEUED_MAX / stretches.length));
  const sources = stretches.map((stretch) => lettersOf(cluster, stretch, addressing, queueSize));
  const nextOf = async (source: AsyncGenerator<Letter<M>, void>): Promise<Letter<M> | undefined> =>
    (await source.next()).value ?? undefined;
  try {
    const heads: (Letter<M> | undefined)[] = await Promise.all(sources.map(nextOf));
    const timeAt = (at: number): number => heads[at]?.publishTime ?? Number.POSITIVE_INFINITY;
    for (;;) {
      let oldest = 0;
      for (let at = 1; at < heads.length; at++) if (timeAt(at) < timeAt(oldest)) oldest = at;
      const [letter, source] = [heads[oldest], sources[oldest]];
      if (letter === undefined || source === undefined) return;
      yield letter;
      heads[oldest] = await nextOf(source);
    }
  } finally {
    await Promise.all(sources.map((source) => source.return()));
  }
}

async function* lettersOf<M extends ReadMessage>(
  cluster: LetterAccess<M>,
  stretch: Stretch,
  addressing: Addressing<M>,
  receiverQueueSize: number,
): AsyncGenerator<Letter<M>, void> {
  const { name, first, last } = stretch;
  const isOneEntry = comparePositions(first, last) === 0;
  await using reader = await cluster.openReader(name, first, isOneEntry ? QUEUED_MIN : receiverQueueSize);
  const isOpen = opennessIn(stretch);
  while (await reader.hasMessageAvailable()) {
    const message = await reader.readNext({ timeoutMs: 10_000 });
    const { messageId } = message;
    if (comparePositions(messageId, last) > 0) return;
    if (!isOpen(messageId)) continue;
    const seen = cluster.see(message);
    const source = addressing(seen);
    if (source === undefined) continue;
    yield Object.assign(seen, { messageId, source, jobId: jobIdOf(message as ReceivedMessage, true) });
  }
}
