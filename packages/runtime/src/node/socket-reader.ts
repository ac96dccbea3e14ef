import type { OnReadOpts } from "node:net";

const READ_BYTES = 64 * 1024;

/**
 * Receives the bytes of an outgoing connection in a reused buffer. A stream would allocate and shrink a buffer for each
 * read, which takes longer than handling a small frame.
 */
export class SocketReader implements OnReadOpts {
  /** Receives each chunk, and can keep it. The socket must be paused until this is set. */
  onData: ((chunk: Uint8Array) => void) | undefined;
  #buffer: Buffer = Buffer.allocUnsafeSlow(READ_BYTES);

  /** Returns `undefined` on Bun and Deno, whose sockets only imitate those of Node. */
  static create(): SocketReader | undefined {
    return "bun" in process.versions || "deno" in process.versions ? undefined : new SocketReader();
  }

  readonly buffer = (): Uint8Array => this.#buffer;

  readonly callback = (length: number): boolean => {
    this.onData?.(this.#take(length));
    return true;
  };

  /** Returns the buffer itself if it is full, and otherwise a copy of its start. */
  #take(length: number): Buffer {
    const read = this.#buffer;
    if (length === READ_BYTES) {
      this.#buffer = Buffer.allocUnsafeSlow(READ_BYTES);
      return read;
    }
    // A message in Node's shared pool could not be transferred to a worker, and would keep other data in memory.
    const chunk = Buffer.allocUnsafeSlow(length);
    chunk.set(new Uint8Array(read.buffer, 0, length));
    return chunk;
  }
}
