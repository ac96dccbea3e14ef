import type { ChunkPlace } from "../../../messages/message-id.ts";
import { compareEntries, entryKey } from "../entries/places.ts";

/** Maximum number of complete messages to remember. Only an application that never acknowledges reaches it. */
const MESSAGES_MAX = 10_000;

/** The first and the last chunk of a message. The last one is unknown while the message is incomplete. */
interface Span {
  readonly first: ChunkPlace;
  last: ChunkPlace | undefined;
}

/**
 * The chunked messages that are not acknowledged. Other messages can lie between their chunks. A cumulative
 * acknowledgement of such a message would delete the first chunks, and the chunked message would be lost. It would also
 * delete an earlier entry that this client cannot read.
 */
export class OpenChunks {
  /** By the position of the first chunk. */
  readonly #spans = new Map<string, Span>();
  /** The range of all unreadable entries. It has one size for any number of them, so none is ever forgotten. */
  #unreadable: { first: ChunkPlace; last: ChunkPlace } | undefined;
  /** Whether an entry was unreadable since the broker last began to deliver all of them again. */
  #isStillUnreadable = false;

  /** Records an entry that stays unacknowledged for a client that can read it. `first` is its first chunk. */
  onUnreadable(first: ChunkPlace, last: ChunkPlace): void {
    this.#unreadable ??= { first, last };
    const range = this.#unreadable;
    if (compareEntries(first, range.first) < 0) range.first = first;
    if (compareEntries(last, range.last) > 0) range.last = last;
    this.#isStillUnreadable = true;
  }

  /** Ends the range once the application acknowledges its last entry, and so has received all of them. */
  onAcknowledged(place: ChunkPlace): void {
    if (this.#unreadable === undefined || this.#isStillUnreadable) return;
    if (compareEntries(place, this.#unreadable.last) === 0) this.#unreadable = undefined;
  }

  open(first: ChunkPlace): void {
    if (!this.#spans.has(entryKey(first))) this.#spans.set(entryKey(first), { first, last: undefined });
  }

  complete(chunks: readonly ChunkPlace[]): void {
    const first = chunks[0] as ChunkPlace;
    this.#spans.set(entryKey(first), { first, last: chunks.at(-1) });
    if (this.#spans.size <= MESSAGES_MAX) return;
    for (const [key, { last }] of this.#spans) if (last !== undefined && this.#spans.delete(key)) return;
  }

  /** Records acknowledged chunks. */
  close(chunks: readonly ChunkPlace[]): void {
    for (const chunk of chunks) this.#spans.delete(entryKey(chunk));
  }

  /** Called for the first entry of a redelivery. The broker has left out all earlier ones, so they are acknowledged. */
  closeBefore(place: ChunkPlace): void {
    for (const [key, { first }] of this.#spans) if (compareEntries(first, place) < 0) this.#spans.delete(key);
    if (this.#unreadable && compareEntries(this.#unreadable.last, place) < 0) this.#unreadable = undefined;
    this.#isStillUnreadable = false;
  }

  closeUpTo(place: ChunkPlace): void {
    for (const [key, { last }] of this.#spans) {
      if (last !== undefined && compareEntries(last, place) <= 0) this.#spans.delete(key);
    }
  }

  /** Returns whether a message starts before a position and ends after it, or an earlier entry can be unreadable. */
  surround(place: ChunkPlace): boolean {
    if (this.#unreadable && compareEntries(this.#unreadable.first, place) <= 0) return true;
    if (this.#spans.size === 0) return false;
    for (const { first, last } of this.#spans.values()) {
      if (compareEntries(first, place) < 0 && (last === undefined || compareEntries(last, place) > 0)) return true;
    }
    return false;
  }

  clear(): void {
    this.#spans.clear();
    this.#unreadable = undefined;
  }
}
