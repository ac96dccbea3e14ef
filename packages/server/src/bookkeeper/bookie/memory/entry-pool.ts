import type { ScratchFile } from "@pulsewire/runtime";
import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import type { ResultCode } from "../../wire/result-code.ts";
import type { AddListener } from "../ledger-storage.ts";
import { BLOCK_ENTRIES_MAX, EntryBlock } from "./entry-block.ts";
import { GARBAGE_BYTES_MIN, OverflowFiles, type OverflowPlace } from "./overflow-files.ts";

/** Identifies a stored entry by its block and its index in the block. */
export type EntryReference = number;

const INDEX_BITS: number = Math.log2(BLOCK_ENTRIES_MAX);
const INDEX_MASK = BLOCK_ENTRIES_MAX - 1;
/** Size of the table of recent entries. The table is used to find an entry that another bookie has already stored. */
const RECENT = 1 << 16;
/** Fraction by which memory can exceed its limit before adds must wait for entries to be moved to files. */
const WAITING_SHARE = 1 / 8;

export interface EntryPoolOptions {
  /**
   * Maximum memory for entries. Above this limit, the oldest entries are moved to temporary files. Default: no limit.
   */
  bytesMax?: number;
  /** Opens a temporary file. Default: no disk is available, so the pool is full when its memory is full. */
  openScratchFile?: (() => Promise<ScratchFile>) | undefined;
  /** Called when entries could not be written to a temporary file. The entries stay in memory. */
  onError?: (error: unknown) => void;
}

/**
 * The entries of all bookies without a data directory. The bookies share one copy of each entry, in memory or in a
 * temporary file.
 */
export class EntryPool {
  readonly #bytesMax: number;
  readonly #overflow: OverflowFiles | undefined;
  readonly #onError: (error: unknown) => void;
  readonly #blocks: (EntryBlock | undefined)[] = [];
  readonly #freeIds: number[] = [];
  /** Full blocks that can be moved to a file, oldest first. */
  readonly #full = new Set<EntryBlock>();
  readonly #recent: Int32Array = new Int32Array(RECENT);
  #current: EntryBlock;
  /** Reused for each block, which saves garbage collections. Only one block is written at a time. */
  #buffer = new ArrayBuffer(0);
  #memoryBytes = 0;
  #moving = false;
  /** Size of the records that were released since the last search for files to rewrite. */
  #releasedBytes = 0;
  #compacting = false;
  #closed = false;
  /**
   * Whether no entries can be moved to files, because no disk is available, the disk is full, or all entries are
   * already in files.
   */
  #stuck = false;
  #waiting: [AddListener, ResultCode | readonly ResultCode[]][] = [];

  constructor({ bytesMax = Number.POSITIVE_INFINITY, openScratchFile, onError }: EntryPoolOptions = {}) {
    this.#bytesMax = bytesMax;
    this.#overflow = openScratchFile === undefined ? undefined : new OverflowFiles(openScratchFile);
    this.#onError = onError ?? (() => undefined);
    this.#current = this.#openBlock();
  }

  /** Memory used by entries, including their overhead. */
  get memoryBytes(): number {
    return this.#memoryBytes;
  }

  /** Total size of the entries in temporary files. */
  get fileBytes(): number {
    return this.#overflow?.usedBytes ?? 0;
  }

  /**
   * Returns whether the pool can accept more messages. Returns false if memory exceeds its limit and no entries can be
   * moved to files.
   */
  hasRoom(): boolean {
    if (this.#memoryBytes <= this.#bytesMax) {
      this.#stuck = false;
      return true;
    }
    // Try again to move entries to files, because the disk may have free space again.
    if (!this.#moving) void this.#moveOldest();
    return !this.#stuck;
  }

  /** Stores an entry for a bookie. If another bookie has already stored the same entry, both share it. */
  add(entry: LedgerEntry): EntryReference {
    const slot = (entry.ledgerId * 31 + entry.entryId) & (RECENT - 1);
    const recent = this.#recent[slot] as number;
    const block = this.#blocks[recent >> INDEX_BITS];
    if (block?.holds(recent & INDEX_MASK, entry)) {
      block.retain(recent & INDEX_MASK);
      return recent;
    }
    const reference = this.#store(entry);
    this.#recent[slot] = reference;
    return reference;
  }

  /** Returns an entry. Resolves with `undefined` if the entry is damaged in its temporary file. */
  get(reference: EntryReference): LedgerEntry | Promise<LedgerEntry | undefined> {
    const block = this.#blockOf(reference);
    return block.entryAt(reference & INDEX_MASK) ?? block.read(reference & INDEX_MASK);
  }

  payloadBytes(reference: EntryReference): number {
    return this.#blockOf(reference).payloadBytes(reference & INDEX_MASK);
  }

  /** Keeps an entry until `release` is called once more. */
  retain(reference: EntryReference): void {
    this.#blockOf(reference).retain(reference & INDEX_MASK);
  }

  /** Releases an entry that a bookie no longer stores. The entry is freed when no bookie stores it. */
  release(reference: EntryReference): void {
    const block = this.#blockOf(reference);
    const before = block.memoryBytes;
    const { liveBytes } = block;
    block.release(reference & INDEX_MASK);
    this.#memoryBytes -= before - block.memoryBytes;
    if (block.isDead && (block.place !== undefined || this.#full.delete(block))) this.#drop(block);
    if (this.fileBytes > 0) this.#onGarbage(liveBytes - block.liveBytes);
  }

  /**
   * Reports to a bookie that its entries are stored. If memory is far above its limit, delays the report until entries
   * have been moved to files.
   */
  stored(listener: AddListener, codes: ResultCode | readonly ResultCode[]): void {
    if (this.hasRoom() && this.#mustWait) this.#waiting.push([listener, codes]);
    else listener.onStored(codes);
  }

  /** Closes the temporary files. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#reportWaiting();
    await this.#overflow?.close();
  }

  get #mustWait(): boolean {
    return this.#memoryBytes > this.#bytesMax * (1 + WAITING_SHARE);
  }

  #blockOf(reference: EntryReference): EntryBlock {
    return this.#blocks[reference >> INDEX_BITS] as EntryBlock;
  }

  #store(entry: LedgerEntry): EntryReference {
    if (this.#current.isFull) this.#endBlock();
    const block = this.#current;
    const before = block.memoryBytes;
    const index = block.add(entry);
    this.#memoryBytes += block.memoryBytes - before;
    return (block.id << INDEX_BITS) | index;
  }

  /** Ends the current block and starts a new one. */
  #endBlock(): void {
    if (this.#current.isDead) this.#drop(this.#current);
    else this.#full.add(this.#current);
    this.#current = this.#openBlock();
  }

  #openBlock(): EntryBlock {
    const block = new EntryBlock(this.#freeIds.pop() ?? this.#blocks.length);
    this.#blocks[block.id] = block;
    return block;
  }

  #drop(block: EntryBlock): void {
    block.place?.free();
    this.#memoryBytes -= block.memoryBytes;
    this.#blocks[block.id] = undefined;
    this.#freeIds.push(block.id);
  }

  /** Moves the oldest blocks to files until memory is within its limit. */
  async #moveOldest(): Promise<void> {
    this.#moving = true;
    try {
      while (this.#memoryBytes > this.#bytesMax) {
        if (this.#full.size === 0 && !this.#current.isDead) this.#endBlock();
        const [block] = this.#full;
        if (block === undefined || this.#overflow === undefined) {
          this.#stuck = true;
          return;
        }
        await this.#move(block, this.#overflow);
        this.#stuck = false;
        if (!this.#mustWait) this.#reportWaiting();
      }
    } catch (error) {
      if (!this.#stuck && !this.#closed) this.#onError(error);
      this.#stuck = true;
    } finally {
      this.#moving = false;
      this.#reportWaiting();
    }
  }

  async #move(block: EntryBlock, overflow: OverflowFiles): Promise<void> {
    this.#full.delete(block);
    try {
      if (this.#buffer.byteLength < block.encodedBytes) this.#buffer = new ArrayBuffer(block.encodedBytes);
      const place = await overflow.write(block.encode(this.#buffer));
      const before = block.memoryBytes;
      block.moveTo(place);
      this.#memoryBytes -= before - block.memoryBytes;
      if (block.isDead) this.#drop(block);
      this.#onGarbage(block.encodedBytes - block.liveBytes);
    } catch (error) {
      this.#full.add(block);
      throw error;
    }
  }

  #onGarbage(bytes: number): void {
    this.#releasedBytes += bytes;
    if (this.#releasedBytes >= GARBAGE_BYTES_MIN && !this.#compacting && this.#overflow !== undefined)
      void this.#compactFiles(this.#overflow);
  }

  /** Rewrites the files that are mostly garbage, because a single live entry would keep a whole file. */
  async #compactFiles(overflow: OverflowFiles): Promise<void> {
    this.#compacting = true;
    // Let the bookie release the other entries of its ledger first.
    await undefined;
    const write = (bytes: Uint8Array): Promise<OverflowPlace> =>
      this.#closed ? Promise.reject(new Error("the entry pool is closed")) : overflow.write(bytes);
    try {
      while (this.#releasedBytes >= GARBAGE_BYTES_MIN) {
        this.#releasedBytes = 0;
        for (const block of overflow.retireSparse(this.#blocks)) await block.rewrite(write);
      }
    } catch (error) {
      // The entries stay where they are, and the next release tries again.
      this.#releasedBytes = GARBAGE_BYTES_MIN;
      if (!this.#closed) this.#onError(error);
    } finally {
      this.#compacting = false;
    }
  }

  #reportWaiting(): void {
    for (const [listener, codes] of this.#waiting.splice(0)) listener.onStored(codes);
  }
}
