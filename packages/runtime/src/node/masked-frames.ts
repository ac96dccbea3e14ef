import { loadCrypto } from "./node-libraries.cjs";
import { NodeSpareBuffers } from "./node-spare-buffers.ts";

const FINAL_BINARY = 0x82;
const MASKED = 0x80;
/** The payload starts at this offset of its buffer, after room for the longest header, so that it is aligned for words. */
const PAYLOAD_AT = 16;
const KEY_BYTES = 4;
const WORD_BYTES = 8;
/** Frames of this size reuse their buffers. Smaller ones use the pool of Node. */
const LARGE_BYTES = 4096;
const SPARE_BYTES_MAX = 4 * 1024 * 1024;

/** Encodes the binary messages of a WebSocket client (RFC 6455, 5.2). Masks eight bytes at a time, where `ws` masks one. */
export class MaskedFrames {
  /** Random keys, because one call for each would cost more than a small message. Each word holds its key twice. */
  readonly #keys = new BigInt64Array(64);
  #used = this.#keys.length;
  readonly #spares = new NodeSpareBuffers(SPARE_BYTES_MAX);

  /** Returns the frame of a message that consists of one or two pieces. */
  encode(head: Uint8Array, body: Uint8Array | undefined): Uint8Array {
    const length = head.length + (body?.length ?? 0);
    const wordCount = Math.ceil(length / WORD_BYTES);
    const bytes = this.#allocate(PAYLOAD_AT + WORD_BYTES * wordCount);
    bytes.set(head, PAYLOAD_AT);
    if (body !== undefined) bytes.set(body, PAYLOAD_AT + head.length);
    const words = new BigInt64Array(bytes.buffer, bytes.byteOffset + PAYLOAD_AT - WORD_BYTES, 1 + wordCount);
    mask(words, this.#nextKey());
    return bytes.subarray(writeHeader(bytes, length), PAYLOAD_AT + length);
  }

  /** Takes back a frame that the socket has written. */
  release(frame: Uint8Array): void {
    if (frame.length >= LARGE_BYTES) this.#spares.add(frame.buffer);
  }

  close(): void {
    this.#spares.clear();
  }

  #allocate(bytes: number): Buffer {
    // Node aligns a buffer to eight bytes, also in its pool.
    if (bytes < LARGE_BYTES) return Buffer.allocUnsafe(bytes);
    const spare = this.#spares.take(bytes);
    return Buffer.from(spare.byteLength < bytes ? new ArrayBuffer(bytes + (bytes >> 3)) : spare);
  }

  #nextKey(): bigint {
    if (this.#used === this.#keys.length) {
      const halves = loadCrypto().randomFillSync(new Int32Array(this.#keys.buffer));
      for (let i = 0; i < halves.length; i += 2) halves[i + 1] = halves[i] as number;
      this.#used = 0;
    }
    return this.#keys[this.#used++] as bigint;
  }
}

/** Stores the key in the first word, and masks the others. V8 allocates no BigInts once it has optimized this. */
function mask(words: BigInt64Array, key: bigint): void {
  words[0] = key;
  for (let i = 1; i < words.length; i++) words[i] = (words[i] as bigint) ^ key;
}

/** Writes the header before the key. Returns the offset at which it starts. */
function writeHeader(bytes: Buffer, length: number): number {
  const lengthBytes = length < 126 ? 0 : length < 65_536 ? 2 : 8;
  const start = PAYLOAD_AT - KEY_BYTES - lengthBytes - 2;
  bytes[start] = FINAL_BINARY;
  bytes[start + 1] = MASKED | (lengthBytes === 0 ? length : lengthBytes === 2 ? 126 : 127);
  if (lengthBytes === 2) bytes.writeUInt16BE(length, start + 2);
  else if (lengthBytes === 8) bytes.writeBigUInt64BE(BigInt(length), start + 2);
  return start;
}
