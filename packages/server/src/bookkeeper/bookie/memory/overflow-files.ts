import { type ScratchFile, Serial } from "@pulsewire/runtime";

/** Size at which no more blocks are written to a file. The file is deleted once all its blocks have been freed. */
const FILE_BYTES_MAX = 256 * 1024 * 1024;
/** Number of bytes to read at once. The records around a small record are often needed next. */
const WINDOW_BYTES = 64 * 1024;
const WINDOWS_MAX = 32;

/** Less garbage is not worth rewriting a file. */
export const GARBAGE_BYTES_MIN: number = 4 * 1024 * 1024;

interface PlacedBlock {
  readonly place: OverflowPlace | undefined;
  readonly liveBytes: number;
}

interface OverflowFile {
  readonly file: ScratchFile;
  sizeBytes: number;
  blocks: number;
}

/** The location of a block of bytes in a temporary file. */
export class OverflowPlace {
  readonly #files: OverflowFiles;
  readonly file: OverflowFile;
  readonly #offset: number;
  readonly #sizeBytes: number;

  constructor(files: OverflowFiles, file: OverflowFile, offset: number, sizeBytes: number) {
    this.#files = files;
    this.file = file;
    this.#offset = offset;
    this.#sizeBytes = sizeBytes;
  }

  /** Reads a part of the block. */
  async read(start: number, length: number): Promise<Uint8Array> {
    const from = start - (start % WINDOW_BYTES);
    const { file } = this.file;
    if (start + length > from + WINDOW_BYTES) return file.read(this.#offset + start, length);
    const windowBytes = Math.min(WINDOW_BYTES, this.#sizeBytes - from);
    const offset = this.#offset + from;
    const window = await this.#files.window(this, from, () => file.read(offset, windowBytes));
    return window.slice(start - from, start - from + length);
  }

  /** Frees the space of the block. */
  free(): void {
    this.#files.freed(this.file, this.#sizeBytes);
  }
}

/** The temporary files for blocks that do not fit in memory. */
export class OverflowFiles {
  readonly #open: () => Promise<ScratchFile>;
  readonly #files = new Set<OverflowFile>();
  #current: OverflowFile | undefined;
  readonly #writes = new Serial();
  #usedBytes = 0;
  /** Recently read parts of blocks, oldest first. */
  #windows: { place: OverflowPlace; from: number; bytes: Promise<Uint8Array> }[] = [];

  constructor(open: () => Promise<ScratchFile>) {
    this.#open = open;
  }

  /** Total size of all blocks in files. */
  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** Writes a block. Rejects with the system error. */
  write(bytes: Uint8Array): Promise<OverflowPlace> {
    return this.#writes.run(async () => {
      const into = this.#current ?? (await this.#openNext());
      // Count the block first, so that the file stays open if its other blocks are freed during the write.
      into.blocks++;
      const offset = await into.file.append(bytes).catch((error: unknown) => {
        this.freed(into, 0);
        throw error;
      });
      into.sizeBytes = offset + bytes.length;
      this.#usedBytes += bytes.length;
      if (into.sizeBytes >= FILE_BYTES_MAX) this.#current = undefined;
      return new OverflowPlace(this, into, offset, bytes.length);
    });
  }

  /** Stops writing to the files that are mostly garbage, and returns their blocks, file by file. */
  retireSparse<Block extends PlacedBlock>(blocks: Iterable<Block | undefined>): Block[] {
    const blocksByFile = new Map<OverflowFile, Block[]>(Array.from(this.#files, (file) => [file, []]));
    for (const block of blocks) if (block?.place !== undefined) blocksByFile.get(block.place.file)?.push(block);
    return [...blocksByFile].flatMap(([file, own]) => {
      const liveBytes = own.reduce((sum, block) => sum + block.liveBytes, 0);
      if (file.sizeBytes - liveBytes < Math.max(liveBytes, GARBAGE_BYTES_MIN)) return [];
      if (file === this.#current) this.#current = undefined;
      return own;
    });
  }

  /** Returns a part of a block. Reads the part from the file unless it has been read recently. */
  window(place: OverflowPlace, from: number, read: () => Promise<Uint8Array>): Promise<Uint8Array> {
    const known = this.#windows.find((window) => window.place === place && window.from === from);
    if (known !== undefined) return known.bytes;
    const bytes = read();
    this.#windows.push({ place, from, bytes });
    if (this.#windows.length > WINDOWS_MAX) this.#windows.shift();
    // Forget a failed read, so that the next caller tries again.
    bytes.catch(() => {
      this.#windows = this.#windows.filter((window) => window.bytes !== bytes);
    });
    return bytes;
  }

  freed(file: OverflowFile, bytes: number): void {
    this.#usedBytes -= bytes;
    file.blocks--;
    if (file.blocks === 0) this.#close(file);
  }

  async close(): Promise<void> {
    // A pending write can still open a file.
    await this.#writes.run(async () => undefined);
    this.#current = undefined;
    this.#windows = [];
    const files = [...this.#files];
    this.#files.clear();
    await Promise.all(files.map(({ file }) => file.close()));
  }

  async #openNext(): Promise<OverflowFile> {
    const next = { file: await this.#open(), sizeBytes: 0, blocks: 0 };
    this.#files.add(next);
    this.#current = next;
    return next;
  }

  #close(file: OverflowFile): void {
    if (!this.#files.delete(file)) return;
    if (file === this.#current) this.#current = undefined;
    // Ignore a failure here. The operating system frees the space when the process ends.
    file.file.close().catch(() => undefined);
  }
}
