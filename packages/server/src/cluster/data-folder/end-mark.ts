import { crc32c } from "@pulsewire/protocol";
import type { Clock, Disk, DiskFile, Timer } from "@pulsewire/runtime";
import { replaceFile } from "../../bookkeeper/index.ts";

/** A position in an append-only store. Positions are ordered by the first number, then by the second. */
export type Place = readonly [number, number];

/** Size of a record, which consists of two numbers and a checksum. */
const RECORD_BYTES = 20;
/** File size at which the file is replaced with a new one that contains a single record. */
const FILE_BYTES_MAX = 64 * 1024;
/** Minimum time between two writes, in ms. */
const INTERVAL_MS = 20;

export interface EndMarkOptions {
  disk: Disk;
  path: string;
  clock: Clock;
}

/**
 * Records the end position of a store in a separate file. If the latest data of the store is lost, the store ends
 * before this position. The store alone cannot show that, because a truncated store or an old backup is consistent in
 * itself.
 *
 * The file is written in the background, after the store. After a crash, it can be behind the store, but never ahead.
 */
export class EndMark {
  readonly #options: EndMarkOptions;
  #file: DiskFile | undefined;
  #wanted: Place | undefined;
  #writing: Promise<void> | undefined;
  #timer: Timer | undefined;

  constructor(options: EndMarkOptions) {
    this.#options = options;
  }

  /**
   * Returns the last stored position, or `undefined` if the file is missing or contains no position. Does not change
   * the file.
   */
  static async read(disk: Disk, path: string): Promise<Place | undefined> {
    const at = path.lastIndexOf("/");
    if (!(await disk.list(path.slice(0, Math.max(0, at)))).includes(path.slice(at + 1))) return undefined;
    const file = await disk.open(path);
    try {
      const bytes = await file.read(0, file.sizeBytes);
      for (let offset = bytes.length - (bytes.length % RECORD_BYTES); offset > 0; offset -= RECORD_BYTES) {
        const place = decode(bytes.subarray(offset - RECORD_BYTES, offset));
        if (place !== undefined) return place;
      }
      return undefined;
    } finally {
      await file.close();
    }
  }

  /** Replaces the file with one that contains only this position. Resolves when the new file is durable. */
  async begin(place: Place): Promise<void> {
    const { disk, path } = this.#options;
    await this.#file?.close();
    this.#file = undefined;
    await replaceFile(disk, path, [encode(place)]);
    this.#file = await disk.open(path);
  }

  /** Sets the new end position, which is written in the background. */
  move(place: Place): void {
    this.#wanted = place;
    if (this.#timer === undefined && this.#writing === undefined) this.#arm();
  }

  /** Writes the last position and closes the file. */
  async close(): Promise<void> {
    this.#timer?.cancel();
    await this.#writing;
    this.#timer?.cancel();
    await this.#write();
    await this.#file?.sync().catch(() => undefined);
    await this.#file?.close();
    this.#file = undefined;
  }

  #arm(): void {
    this.#timer = this.#options.clock.setTimer(INTERVAL_MS, () => {
      this.#timer = undefined;
      this.#writing = this.#write().then((written) => {
        this.#writing = undefined;
        if (written && this.#wanted !== undefined) this.#arm();
      });
    });
  }

  /**
   * Writes the latest position. Returns false if the write failed. The error is ignored, because the store reports disk
   * failures itself, and an old position does no harm.
   */
  async #write(): Promise<boolean> {
    const place = this.#wanted;
    if (place === undefined) return true;
    this.#wanted = undefined;
    try {
      if (this.#file === undefined || this.#file.sizeBytes >= FILE_BYTES_MAX) await this.begin(place);
      else await this.#file.append(encode(place));
      return true;
    } catch {
      this.#wanted ??= place;
      // Close the file, so that the next write replaces it. The file may now end in a partial record.
      await this.#file?.close().catch(() => undefined);
      this.#file = undefined;
      return false;
    }
  }
}

function encode([first, second]: Place): Uint8Array {
  const bytes = new Uint8Array(RECORD_BYTES);
  const view = new DataView(bytes.buffer);
  view.setFloat64(0, first);
  view.setFloat64(8, second);
  view.setUint32(16, crc32c(bytes, 0, 16));
  return bytes;
}

function decode(bytes: Uint8Array): Place | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (view.getUint32(16) !== crc32c(bytes, 0, 16)) return undefined;
  return [view.getFloat64(0), view.getFloat64(8)];
}
