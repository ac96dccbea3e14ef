import { Buffer } from "node:buffer";
import type { OnReadOpts } from "node:net";

/** All connections can share this buffer, because each read is copied before the next one starts. */
const SCRATCH: Buffer = Buffer.allocUnsafeSlow(256 * 1024);
/** V8 keeps a buffer of this size, such as a receipt, on its heap. A loop fills it faster than a native call. */
const TINY_BYTES = 64;
const PREFIX_BYTES = 4;
/** A larger frame is passed on in pieces, so that the receiver can reject its size before it takes any memory. */
const COLLECTED_BYTES_MAX = 1024 * 1024;

/** Returns false on Bun, Deno and workerd, whose sockets only imitate those of Node. */
export function hasNodeSockets(): boolean {
  return !("WebSocketPair" in globalThis || "bun" in process.versions || "deno" in process.versions);
}

/**
 * Receives the bytes of an outgoing connection in a reused buffer. A stream would allocate and shrink a buffer for each
 * read, which takes longer than handling a small frame.
 *
 * If the bytes are frames, a frame that spans several reads is collected in one buffer. This saves the receiver a second
 * copy, and fewer allocated bytes mean fewer garbage collections. The receiver still checks all sizes. The frame decoder
 * does not do this work, because a broker must not reserve memory for bytes that a client has only announced.
 */
export class SocketReader implements OnReadOpts {
  /** Receives each chunk, and can keep it. The socket must be paused until this is set. */
  onData: ((chunk: Uint8Array) => void) | undefined;
  /** See `ChannelSink.framed`. */
  framed = false;
  readonly buffer: Buffer = SCRATCH;
  /** The frame that is being collected, whose last `#missingBytes` bytes are uninitialized. */
  #frame: Buffer | undefined;
  /** Bytes of the current frame that have not been read yet. */
  #missingBytes = 0;
  /** The value of the first `#prefixBytes` bytes of the next size. */
  #prefix = 0;
  #prefixBytes = 0;

  /** Returns `undefined` without the sockets of Node. */
  static create(): SocketReader | undefined {
    return hasNodeSockets() ? new SocketReader() : undefined;
  }

  readonly callback = (length: number): boolean => {
    const start = this.#frame === undefined ? 0 : this.#collect(this.#frame, length);
    const end = this.framed ? this.#scan(start, length) : length;
    // An empty chunk tells the receiver that a slow connection is alive.
    if (end > start || this.#frame !== undefined) this.onData?.(this.#copy(start, end));
    return true;
  };

  /** Adds the first bytes of a read to the frame, and passes it on once it is complete. Returns the bytes used. */
  #collect(frame: Buffer, length: number): number {
    const used = this.buffer.copy(frame, frame.length - this.#missingBytes, 0, length);
    this.#missingBytes -= used;
    if (this.#missingBytes === 0) {
      this.#frame = undefined;
      this.onData?.(frame);
    }
    return used;
  }

  /** Starts to collect the last frame if it is incomplete. Returns the offset up to which the read can be passed on. */
  #scan(start: number, length: number): number {
    let offset = start + this.#missingBytes;
    // Stays negative if the last frame began in an earlier read.
    let lastStart = -1;
    while (offset < length) {
      this.#prefix = this.#prefix * 256 + (this.buffer[offset++] as number);
      if (++this.#prefixBytes < PREFIX_BYTES) continue;
      lastStart = offset - PREFIX_BYTES;
      offset += this.#prefix;
      this.#prefix = 0;
      this.#prefixBytes = 0;
    }
    this.#missingBytes = offset - length;
    if (offset === length || lastStart < 0 || offset - lastStart > COLLECTED_BYTES_MAX) return length;
    this.#frame = Buffer.allocUnsafeSlow(offset - lastStart);
    this.buffer.copy(this.#frame, 0, lastStart, length);
    return lastStart;
  }

  #copy(start: number, end: number): Buffer {
    const { buffer } = this;
    // A message in Node's shared pool could not be transferred to a worker, and would keep other data in memory.
    const chunk = Buffer.allocUnsafeSlow(end - start);
    if (chunk.length > TINY_BYTES) buffer.copy(chunk, 0, start, end);
    else for (let i = start; i < end; i++) chunk[i - start] = buffer[i] as number;
    return chunk;
  }
}
