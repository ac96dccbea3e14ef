import { Buffer } from "node:buffer";
import type { OnReadOpts } from "node:net";

/** All connections can share this buffer, because each read is copied before other code runs. */
const SCRATCH: Buffer = Buffer.allocUnsafeSlow(256 * 1024);
/** V8 keeps a buffer of this size, such as a receipt, on its heap. A loop fills it faster than a native call. */
const TINY_BYTES = 64;

/**
 * Receives the bytes of an outgoing connection in a reused buffer. A stream would allocate and shrink a buffer for each
 * read, which takes longer than handling a small frame.
 */
export class SocketReader implements OnReadOpts {
  /** Receives each chunk, and can keep it. The socket must be paused until this is set. */
  onData: ((chunk: Uint8Array) => void) | undefined;
  readonly buffer: Buffer = SCRATCH;

  /** Returns `undefined` on Bun, Deno and workerd, whose sockets only imitate those of Node. */
  static create(): SocketReader | undefined {
    const isWorkerd = "WebSocketPair" in globalThis;
    return isWorkerd || "bun" in process.versions || "deno" in process.versions ? undefined : new SocketReader();
  }

  readonly callback = (length: number): boolean => {
    const { buffer } = this;
    // A message in Node's shared pool could not be transferred to a worker, and would keep other data in memory.
    const chunk = Buffer.allocUnsafeSlow(length);
    if (length > TINY_BYTES) buffer.copy(chunk, 0, 0, length);
    else for (let i = 0; i < length; i++) chunk[i] = buffer[i] as number;
    this.onData?.(chunk);
    return true;
  };
}
