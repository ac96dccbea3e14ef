import type { SpareBuffers } from "../runtime.ts";

/** Smaller buffers are cheap to allocate. */
const BUFFER_BYTES_MIN = 32_000;
const TOTAL_BYTES_MAX = 8_000_000;

/** Keeps a few megabytes of large buffers. Reusing them saves a busy producer a third of its CPU time. */
export class NodeSpareBuffers implements SpareBuffers {
  readonly #buffers: ArrayBufferLike[] = [];
  #bytes = 0;

  add(buffer: ArrayBufferLike): void {
    if (buffer.byteLength < BUFFER_BYTES_MIN || this.#bytes + buffer.byteLength > TOTAL_BYTES_MAX) return;
    this.#bytes += buffer.byteLength;
    this.#buffers.push(buffer);
  }

  take(bytes: number): ArrayBufferLike {
    const spare = bytes < BUFFER_BYTES_MIN ? undefined : this.#buffers.pop();
    this.#bytes -= spare?.byteLength ?? 0;
    return spare ?? new ArrayBuffer(bytes);
  }

  clear(): void {
    this.#buffers.length = 0;
    this.#bytes = 0;
  }
}
