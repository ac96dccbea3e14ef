import { BoundedMap } from "@pulsewire/runtime";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import type { AckPlace } from "../entries/places.ts";

/** Maximum number of early acknowledgements to remember. */
const ACKNOWLEDGED_MAX = 1000;

/**
 * Remembers the chunks of delivered messages, because all of them have to be acknowledged. A deserialized id contains
 * only the first and last chunk.
 */
export class DeliveredChunks {
  readonly #chunks = new BoundedMap<readonly ChunkPlace[] | undefined>();
  /** Messages that were acknowledged before they were delivered. */
  readonly #acknowledged = new Map<string, AckPlace>();

  clear(): void {
    this.#chunks.clear();
    this.#acknowledged.clear();
  }

  /**
   * Records a delivered message. The position is that of its last chunk. A cluster that has lost its data repeats ids, so
   * a message without chunks replaces an earlier one with them.
   */
  add(ledgerId: number, entryId: number, chunks: readonly ChunkPlace[] | undefined): void {
    if (chunks === undefined && this.#chunks.size === 0) return;
    const key = `${ledgerId}:${entryId}`;
    if (chunks !== undefined || this.#chunks.get(key) !== undefined) this.#chunks.set(key, chunks);
  }

  /** Returns the position with all known chunks. */
  complete(place: AckPlace): AckPlace {
    if (this.#chunks.size === 0) return place;
    const { ledgerId, entryId, batchIndex, batchSize, chunks } = place;
    const all = this.#chunks.get(`${ledgerId}:${entryId}`) ?? chunks;
    return all === chunks ? place : { ledgerId, entryId, batchIndex, batchSize, chunks: all };
  }

  /**
   * Postpones an acknowledgement until the message is delivered, if the id lacks some of the message's chunks. Returns
   * false for any other id.
   */
  acknowledgeLater({ ledgerId, entryId, chunks }: AckPlace): boolean {
    if (chunks?.length !== 2) return false;
    const [first, last] = chunks as [ChunkPlace, ChunkPlace];
    const adjacent = first.ledgerId === last.ledgerId && first.entryId + 1 === last.entryId;
    const key = `${ledgerId}:${entryId}`;
    if (adjacent || this.#chunks.get(key) !== undefined) return false;
    if (this.#acknowledged.size >= ACKNOWLEDGED_MAX) return false;
    this.#acknowledged.set(key, { ledgerId, entryId, batchIndex: -1, batchSize: 0, chunks });
    return true;
  }

  /** Returns whether a message was acknowledged before its delivery. Called once per delivery. */
  takeAcknowledged(ledgerId: number, entryId: number): boolean {
    return this.#acknowledged.size > 0 && this.#acknowledged.delete(`${ledgerId}:${entryId}`);
  }

  /** Removes and returns the postponed acknowledgements of messages that have not been delivered. */
  takeUndelivered(): readonly AckPlace[] {
    const places = [...this.#acknowledged.values()];
    this.#acknowledged.clear();
    return places;
  }
}
