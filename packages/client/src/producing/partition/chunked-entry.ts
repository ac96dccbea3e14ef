import { PulsarError } from "../../errors/errors.ts";
import type { ChunkPlace } from "../../messages/message-id.ts";
import type { Frame } from "./frame.ts";

/** Encodes one chunk. Each attempt has its own uuid, so that consumers never mix the chunks of two attempts. */
export type EncodeChunk = (index: number, attempt: number) => Frame;

/**
 * The chunks of one message, until all have been confirmed.
 *
 * The last chunk is written only after the receipts of all other chunks. A receipt does not identify its chunk, so
 * receipts can only be counted. Otherwise a lost chunk could go unnoticed:
 *
 *     client                          broker
 *     chunks 0, 1, 2 of 3       -->   stores 0 and 2, never received 1
 *                               <--   two receipts
 *     the connection ends; one chunk seems to be missing
 *     chunk 2                   -->   stores it; the third receipt confirms a message without its middle
 *
 * Until the last chunk is stored, the message is incomplete and a broker that deduplicates does not record its sequence
 * id. All chunks can therefore be sent again.
 */
export class ChunkedEntry {
  readonly #count: number;
  readonly #encode: EncodeChunk;
  #attempts = 0;
  #places: ChunkPlace[] = [];
  #unanswered = 0;

  constructor(count: number, encode: EncodeChunk) {
    this.#count = count;
    this.#encode = encode;
  }

  /** The positions of the chunks of this attempt that are stored. */
  get places(): readonly ChunkPlace[] {
    return this.#places;
  }

  /** The number of chunks sent on this connection without a receipt. */
  get unanswered(): number {
    return this.#unanswered;
  }

  /** Whether every chunk has its receipt. */
  get stored(): boolean {
    return this.#places.length === this.#count;
  }

  /** Whether the last chunk is waiting for the receipts of the others. No other entry can be sent in the meantime. */
  get lastWaits(): boolean {
    return this.#places.length < this.#count - 1;
  }

  /**
   * Starts on a new connection. Returns the last chunk if all others are stored, and otherwise all chunks except the
   * last.
   */
  begin(): Frame[] {
    this.#unanswered = 0;
    if (this.#places.length === this.#count - 1) return [this.#last()];
    this.#attempts++;
    this.#places = [];
    return Array.from({ length: this.#count - 1 }, (_, index) => this.#write(index));
  }

  /** Forgets the stored chunks, because the topic may have been replaced by one that lacks them. */
  restart(): void {
    this.#places = [];
  }

  /** Records that a chunk was stored. Returns the last chunk if it can be sent now. */
  onStored(place: ChunkPlace): Frame | undefined {
    this.#places.push(place);
    this.#unanswered--;
    return this.#places.length === this.#count - 1 ? this.#last() : undefined;
  }

  #last(): Frame {
    return this.#write(this.#count - 1);
  }

  #write(index: number): Frame {
    this.#unanswered++;
    return this.#encode(index, this.#attempts);
  }
}

/** Returns the error for a message of which the broker has dropped a chunk as a duplicate. */
export function droppedChunkError(topic: string): PulsarError {
  const detail = `${topic}: the broker dropped a chunk as a duplicate, so the message is not stored`;
  return new PulsarError("Unsupported", `${detail}; turn off deduplication or chunking, or use Pulsar 3.0.7 or later`);
}
