import { constants, writev } from "node:fs";
import { type FileHandle, statfs } from "node:fs/promises";
import { type OpenFile, reopen } from "./reopen.ts";

/** Offsets, lengths and addresses of a direct write are multiples of this size. */
const BLOCK_BYTES = 4096;
const PAGE_BYTES = 64 * 1024;
/**
 * Maximum size of one write, without its zeros. Most groups of a journal need only one write. The system provides
 * the memory only when it is used.
 */
export const BUFFER_BYTES: number = 12 * 1024 * 1024;
/** ext4 and XFS. Other file systems reject direct writes, ignore them, or make other promises for them. */
const FILE_SYSTEMS: ReadonlySet<number> = new Set([0xef53, 0x58465342]);
/** Errors after which an ordinary write can still succeed, or reports the reason better. */
const DECLINED: ReadonlySet<string | undefined> = new Set(["EINVAL", "ENOSPC", "EDQUOT", "EFBIG"]);

// TypeScript declares WebAssembly only for browsers.
declare const WebAssembly: { Memory: new (pages: { initial: number; maximum: number }) => { buffer: ArrayBuffer } };

/**
 * Appends durably to a file, bypassing the page cache of Linux. That saves filling the cache with data that is not read again,
 * and shortens small writes.
 *
 * It writes whole blocks. Each write therefore repeats the start of its first block, and ends in zeros.
 */
export class DirectWriter {
  readonly #handle: FileHandle;
  readonly #buffer: Uint8Array;
  readonly #zeros: Uint8Array;
  /** The offset at which the last write ended. The buffer starts with the incomplete block before it. */
  #end = -1;
  /** Whether the system has rejected the alignment, for example because the disk has larger blocks. */
  #isUnsupported = false;

  /** @param memory The buffer, followed by a page of zeros. */
  constructor(handle: FileHandle, memory: ArrayBuffer) {
    this.#handle = handle;
    this.#buffer = new Uint8Array(memory, 0, memory.byteLength - PAGE_BYTES);
    this.#zeros = new Uint8Array(memory, this.#buffer.length);
  }

  /** Returns `undefined` if the platform or the file system is not suitable. Never rejects. */
  static async open(file: OpenFile): Promise<DirectWriter | undefined> {
    const { O_WRONLY, O_DSYNC, O_DIRECT } = constants;
    try {
      if (O_DIRECT === undefined || !FILE_SYSTEMS.has((await statfs(file.path)).type)) return undefined;
      // The memory of WebAssembly starts at a page boundary, as `O_DIRECT` requires.
      const pages = BUFFER_BYTES / PAGE_BYTES + 1;
      const { buffer } = new WebAssembly.Memory({ initial: pages, maximum: pages });
      return new DirectWriter(await reopen(file, O_WRONLY | O_DSYNC | O_DIRECT), buffer);
    } catch {
      // The caller writes in the ordinary way, which reports any problem with the file itself.
      return undefined;
    }
  }

  /** Must be called when the file is changed in another way. */
  invalidateTail(): void {
    this.#end = -1;
  }

  /**
   * Writes bytes and about `roomBytes` zeros at the end of a file. Resolves with false if the caller must write them in the
   * ordinary way instead, for example because the disk has no space for whole blocks.
   * @param read Reads from the file.
   */
  async write(
    bytes: Uint8Array,
    offset: number,
    roomBytes: number,
    read: (offset: number, length: number) => Promise<Uint8Array>,
  ): Promise<boolean> {
    if (this.#isUnsupported) return false;
    const buffer = this.#buffer;
    let kept = offset % BLOCK_BYTES;
    if (this.#end !== offset) {
      const start = await read(offset - kept, kept);
      if (start.length < kept) return false;
      buffer.set(start);
    }
    this.invalidateTail();
    for (let done = 0; done < bytes.length;) {
      const piece = bytes.subarray(done, done + buffer.length - kept);
      const [blockOffset, filled] = [offset + done - kept, kept + piece.length];
      buffer.set(piece, kept);
      buffer.fill(0, filled, inBlocks(filled));
      done += piece.length;
      const room = done === bytes.length ? zeros(this.#zeros, inBlocks(roomBytes)) : [];
      if (!(await this.#writeBlocks(buffer.subarray(0, inBlocks(filled)), room, blockOffset))) return false;
      kept = filled % BLOCK_BYTES;
      buffer.copyWithin(0, filled - kept, filled);
    }
    this.#end = offset + bytes.length;
    return true;
  }

  close(): Promise<void> {
    return this.#handle.close();
  }

  #writeBlocks(blocks: Uint8Array, room: readonly Uint8Array[], offset: number): Promise<boolean> {
    return new Promise((resolve, reject) => {
      writev(this.#handle.fd, [blocks, ...room], offset, (error, written) => {
        if (error?.code === "EINVAL") this.#isUnsupported = true;
        if (error === null) resolve(written >= blocks.length);
        else if (DECLINED.has(error.code)) resolve(false);
        else reject(error);
      });
    });
  }
}

function inBlocks(bytes: number): number {
  return Math.ceil(bytes / BLOCK_BYTES) * BLOCK_BYTES;
}

/** Returns views of `source`, which contains only zeros, with a total length. */
export function zeros(source: Uint8Array, length: number): Uint8Array[] {
  const views: Uint8Array[] = [];
  for (let left = length; left > 0; left -= source.length) views.push(source.subarray(0, left));
  return views;
}
