import type { SpareBuffers } from "@pulsewire/runtime";
import { type ProducerMessage, payloadOf } from "../../messages/producer-message.ts";

const utf8 = new TextEncoder();
const BUFFER_BYTES_MAX = 16_384;
/** UTF-8 needs at most three bytes for each UTF-16 unit, so a text of this length also fits into a new buffer. */
const POOLED_LENGTH_MAX = 4096;

/**
 * Holds the payloads that a partition keeps after a call. Short ones share a buffer, because allocating one takes longer
 * than filling it. The application must not get these bytes, because it could transfer their buffer.
 */
export class PayloadPool {
  readonly #spares: SpareBuffers | undefined;
  /** The copies that have a buffer to themselves. */
  readonly #long = new WeakSet<Uint8Array>();
  #bytes: Uint8Array = new Uint8Array(0);
  /** The buffer of `#bytes`. The constructor creates a view of it three times faster than `subarray`. */
  #buffer = this.#bytes.buffer;
  #used = 0;

  constructor(spares?: SpareBuffers) {
    this.#spares = spares;
  }

  /** Returns the payload of a message, which can be the application's bytes. Throws a `PulsarError` for invalid data. */
  payloadOf(message: ProducerMessage): Uint8Array {
    const { data } = message;
    if (typeof data !== "string" || data.length > POOLED_LENGTH_MAX) return payloadOf(message);
    this.#makeRoom(data.length * 3);
    return this.#take(utf8.encodeInto(data, new Uint8Array(this.#buffer, this.#used)).written);
  }

  /** Returns the payload in bytes that the application cannot change. The message releases the application's bytes. */
  keep(message: ProducerMessage, payload: Uint8Array): Uint8Array {
    const kept = payload === message.data ? this.#copy(payload) : payload;
    if (message.data) message.data = kept;
    return kept;
  }

  /** Reuses the buffer of a long payload that nothing reads any more. */
  release({ data }: ProducerMessage): void {
    if (typeof data !== "object" || data === null || data.length <= POOLED_LENGTH_MAX) return;
    if (this.#long.delete(data)) this.#spares?.add(data.buffer);
  }

  #copyLong(payload: Uint8Array): Uint8Array {
    const { length } = payload;
    const spare = this.#spares?.take(length);
    const copy = spare && spare.byteLength >= length ? new Uint8Array(spare, 0, length) : new Uint8Array(length);
    copy.set(payload);
    this.#long.add(copy);
    return copy;
  }

  #copy(payload: Uint8Array): Uint8Array {
    if (payload.length > POOLED_LENGTH_MAX) return this.#copyLong(payload);
    this.#makeRoom(payload.length);
    if (payload.length > 0) this.#bytes.set(payload, this.#used);
    return this.#take(payload.length);
  }

  /** The buffers start small, because a client can have thousands of partitions with few messages. */
  #makeRoom(bytes: number): void {
    if (this.#used + bytes <= this.#bytes.length) return;
    this.#bytes = new Uint8Array(Math.min(BUFFER_BYTES_MAX, this.#bytes.length * 2 + bytes));
    this.#buffer = this.#bytes.buffer;
    this.#used = 0;
  }

  #take(bytes: number): Uint8Array {
    this.#used += bytes;
    return new Uint8Array(this.#buffer, this.#used - bytes, bytes);
  }
}
