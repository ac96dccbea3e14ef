import type { ChunkPlace } from "../../../messages/message-id.ts";

/** The position of an entry. */
export interface EntryPlace extends ChunkPlace {
  /** The positions of the chunks of a chunked message. The last chunk has this position itself. */
  readonly chunks?: readonly ChunkPlace[] | undefined;
}

/** The position of a message. */
export interface AckPlace extends EntryPlace {
  /** The `life` of the partition that has delivered the message, if that is known. */
  readonly life?: number | undefined;
  /** The partition's `generation` at that delivery, if that is known. */
  readonly generation?: number | undefined;
  /** -1 for a message without a batch. */
  readonly batchIndex: number;
  readonly batchSize: number;
}

export function entryKey({ ledgerId, entryId }: ChunkPlace): string {
  return `${ledgerId}:${entryId}`;
}

export function placeKey({ ledgerId, entryId, batchIndex }: AckPlace): string {
  return `${ledgerId}:${entryId}:${batchIndex}`;
}

/** Returns the position alone, so that it does not keep a payload in memory. */
export function placeOf({ ledgerId, entryId, batchIndex, batchSize, chunks }: AckPlace): AckPlace {
  return { ledgerId, entryId, batchIndex, batchSize, chunks };
}

/** Returns the position that stands for all messages of an entry. */
export function wholeEntry({ ledgerId, entryId }: ChunkPlace): AckPlace {
  return { ledgerId, entryId, batchIndex: -1, batchSize: 0 };
}

export function compareEntries(a: ChunkPlace, b: ChunkPlace): number {
  return a.ledgerId - b.ledgerId || a.entryId - b.entryId;
}

/** Compares positions. A position without a batch index comes after all messages of its entry. */
export function comparePlaces(a: AckPlace, b: AckPlace): number {
  return compareEntries(a, b) || lastIndex(a) - lastIndex(b);
}

/** Returns whether a position is in a list. */
export function isAmong(place: ChunkPlace, places: readonly ChunkPlace[]): boolean {
  return places.some((other) => compareEntries(other, place) === 0);
}

function lastIndex({ batchIndex }: AckPlace): number {
  return batchIndex < 0 ? Number.MAX_SAFE_INTEGER : batchIndex;
}
