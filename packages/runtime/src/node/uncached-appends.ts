import { BLOCK_BYTES } from "../disk.ts";
import { alignedMemory, isDeclined, openDirectly } from "./direct-writer.ts";
import type { OpenFile } from "./reopen.ts";

/** A smaller write is cheaper in the page cache, and consumers can then read it from there. */
const UNCACHED_BYTES_MIN = 1024 * 1024;

/**
 * Writes the whole blocks of a large append past the page cache of Linux, straight from the caller's buffer.
 *
 * Unlike `DirectWriter`, it neither repeats bytes nor adds zeros, and leaves the sync to its caller. The file therefore has
 * the same content as after an ordinary append.
 */
export class UncachedAppends {
  readonly #buffers = new WeakSet<ArrayBufferLike>();

  /** Implements `Disk.allocate`. */
  allocate(lengthBytes: number): Uint8Array {
    const memory = lengthBytes >= UNCACHED_BYTES_MIN ? alignedMemory(lengthBytes) : undefined;
    if (memory === undefined) return new Uint8Array(lengthBytes);
    this.#buffers.add(memory);
    return new Uint8Array(memory, 0, lengthBytes);
  }

  /** Returns whether `bytes` are large enough, and have the same place within a block in memory as in the file. */
  accepts(bytes: Uint8Array, offset: number): boolean {
    const isAligned = this.#buffers.has(bytes.buffer) && bytes.byteOffset % BLOCK_BYTES === offset % BLOCK_BYTES;
    return isAligned && bytes.length >= UNCACHED_BYTES_MIN;
  }

  /**
   * Writes the whole blocks at the start of `bytes`, and resolves with their length. Resolves with less if the disk is full
   * or has no direct writes. The caller writes the rest in the ordinary way, which reports the reason.
   * @param offset The start of a block.
   */
  async write(file: OpenFile, bytes: Uint8Array, offset: number): Promise<number> {
    // Each write has its own handle, because a bookie keeps thousands of files open that it no longer writes.
    const handle = await openDirectly(file);
    if (handle === undefined) return 0;
    try {
      return (await handle.write(bytes, 0, bytes.length - (bytes.length % BLOCK_BYTES), offset)).bytesWritten;
    } catch (error) {
      if (isDeclined(error as Error)) return 0;
      throw error;
    } finally {
      await handle.close();
    }
  }
}
