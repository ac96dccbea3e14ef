import type { SpareBuffers } from "../runtime.ts";
import { system } from "./system-timers.ts";

/** Smaller buffers are cheap to allocate. */
const BUFFER_BYTES_MIN = 4096;
/** The default memory limit of a client. A broker can confirm that much at once. */
const TOTAL_BYTES_MAX = 64 * 1024 * 1024;
/** A buffer is dropped when no batch has needed it for one such period. */
const PERIOD_MS = 30_000;

/** Keeps the large buffers that producers have recently needed. Reusing them costs less than allocating new ones. */
export class NodeSpareBuffers implements SpareBuffers {
  /** The most recently used buffer is last. */
  readonly #buffers: ArrayBufferLike[] = [];
  #bytes = 0;
  /** Number of buffers at the start of the list that were not taken in this period. */
  #unused = 0;
  #ticker: NodeJS.Timeout | undefined;
  readonly #bytesMax: number;
  /** Stays false if all producers batch by key, because they take no buffers. */
  #isWanted = false;

  /** @param memoryLimitBytes The limit of the client, or 0 for none. */
  constructor(memoryLimitBytes: number) {
    this.#bytesMax = Math.min(memoryLimitBytes || TOTAL_BYTES_MAX, TOTAL_BYTES_MAX);
  }

  add(buffer: ArrayBufferLike): void {
    if (!this.#isWanted) return;
    if (buffer.byteLength < BUFFER_BYTES_MIN || this.#bytes + buffer.byteLength > this.#bytesMax) return;
    this.#bytes += buffer.byteLength;
    this.#buffers.push(buffer);
    if (this.#ticker !== undefined) return;
    this.#ticker = system.setInterval(() => this.#dropOldest(this.#unused), PERIOD_MS);
    this.#ticker.unref();
  }

  take(bytes: number): ArrayBufferLike {
    this.#isWanted = true;
    const spare = bytes < BUFFER_BYTES_MIN ? undefined : this.#buffers.pop();
    this.#bytes -= spare?.byteLength ?? 0;
    this.#unused = Math.min(this.#unused, this.#buffers.length);
    return spare ?? new ArrayBuffer(bytes);
  }

  clear(): void {
    this.#dropOldest(this.#buffers.length);
  }

  /** Drops buffers and starts the next period. */
  #dropOldest(count: number): void {
    for (const { byteLength } of this.#buffers.splice(0, count)) this.#bytes -= byteLength;
    this.#unused = this.#buffers.length;
    if (this.#buffers.length > 0 || this.#ticker === undefined) return;
    system.clearInterval(this.#ticker);
    this.#ticker = undefined;
  }
}
