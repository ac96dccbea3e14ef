import { BoundedMap } from "@pulsewire/runtime";
import type { ChunkPlace } from "../../../messages/message-id.ts";

/** Maximum number of messages to remember. */
const MESSAGES_MAX = 1000;

/**
 * Remembers chunks that were dropped because they arrived before their preceding chunks. This happens on Key_Shared
 * subscriptions when a key moves to another consumer. The broker delivers the last chunk to the new consumer while the
 * previous consumer still has the other chunks.
 */
export class EarlyChunks {
  readonly #byMessage = new BoundedMap<Map<number, ChunkPlace>>(MESSAGES_MAX);

  add(uuid: string, chunkId: number, place: ChunkPlace): void {
    this.#byMessage.getOrInsertComputed(uuid, () => new Map()).set(chunkId, place);
  }

  /**
   * Removes and returns the early chunks of a message if the next chunk is among them. Otherwise returns an empty
   * array.
   */
  takeFrom(uuid: string, nextChunkId: number): readonly ChunkPlace[] {
    const chunks = this.#byMessage.get(uuid);
    if (chunks?.has(nextChunkId) !== true) return [];
    this.#byMessage.delete(uuid);
    return [...chunks].filter(([chunkId]) => chunkId >= nextChunkId).map(([, place]) => place);
  }

  clear(): void {
    this.#byMessage.clear();
  }
}
