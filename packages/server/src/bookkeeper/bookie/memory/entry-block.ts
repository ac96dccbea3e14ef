import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import { entryOf, payloadMatches, RECORD_HEAD_BYTES, readHead, writeEntry } from "../records/entry-record.ts";
import { EntryRows, ROW_BYTES } from "./entry-rows.ts";
import type { OverflowPlace } from "./overflow-files.ts";

/** Maximum number of entries in a block. */
export const BLOCK_ENTRIES_MAX = 1024;
/** Size at which a block accepts no more entries. */
const BLOCK_BYTES_MAX = 4 * 1024 * 1024;
/** Estimated memory of an entry in addition to its payload: its row, its part of the tables, and its buffer. */
const ENTRY_OVERHEAD_BYTES = 256;
/** Estimated memory of an entry that is stored in a file: its part of the tables. */
const REFERENCE_BYTES = 24;

/** A block of entries in the order in which they were stored. A block is moved to a file as a whole. */
export class EntryBlock {
  readonly id: number;
  /** For each entry, the number of bookies that store it. */
  readonly #holders = new Uint16Array(BLOCK_ENTRIES_MAX);
  /** The offset of each entry's record in the block's file, followed by the end of the last record. */
  readonly #starts = new Uint32Array(BLOCK_ENTRIES_MAX + 1);
  /** Undefined once the block is in a file. */
  #rows: EntryRows | undefined = new EntryRows(BLOCK_ENTRIES_MAX);
  #count = 0;
  #liveEntries = 0;
  #deadBytes = 0;
  #memoryBytes = 0;
  #place: OverflowPlace | undefined;

  constructor(id: number) {
    this.id = id;
  }

  get isFull(): boolean {
    return this.#count === BLOCK_ENTRIES_MAX || (this.#starts[this.#count] as number) >= BLOCK_BYTES_MAX;
  }

  /** Whether no bookie stores any entry of the block. */
  get isDead(): boolean {
    return this.#liveEntries === 0;
  }

  /** Memory used by the block. */
  get memoryBytes(): number {
    // One live entry keeps all rows of a full block.
    const keepsRows = this.#rows !== undefined && this.isFull && !this.isDead;
    return this.#memoryBytes + (keepsRows ? (BLOCK_ENTRIES_MAX - this.#liveEntries) * ROW_BYTES : 0);
  }

  /** The block's location in a file, or `undefined` while the block is in memory. */
  get place(): OverflowPlace | undefined {
    return this.#place;
  }

  /** Adds an entry that one bookie stores. Returns the index of the entry. */
  add(entry: LedgerEntry): number {
    const index = this.#count++;
    this.#rows?.set(index, entry);
    this.#holders[index] = 1;
    this.#starts[index + 1] = (this.#starts[index] as number) + RECORD_HEAD_BYTES + entry.payload.length;
    this.#liveEntries++;
    this.#memoryBytes += entry.payload.length + ENTRY_OVERHEAD_BYTES;
    return index;
  }

  entryAt(index: number): LedgerEntry | undefined {
    return this.#rows?.get(index);
  }

  holds(index: number, entry: LedgerEntry): boolean {
    return this.#rows?.holds(index, entry) === true;
  }

  payloadBytes(index: number): number {
    return (this.#starts[index + 1] as number) - (this.#starts[index] as number) - RECORD_HEAD_BYTES;
  }

  retain(index: number): void {
    (this.#holders[index] as number)++;
  }

  release(index: number): void {
    const holders = (this.#holders[index] as number) - 1;
    this.#holders[index] = holders;
    if (holders > 0) return;
    this.#liveEntries--;
    this.#deadBytes += RECORD_HEAD_BYTES + this.payloadBytes(index);
    if (this.#place !== undefined) return;
    this.#rows?.delete(index);
    this.#memoryBytes -= this.payloadBytes(index) + ENTRY_OVERHEAD_BYTES;
  }

  /** Size of the block in a file. */
  get encodedBytes(): number {
    return this.#starts[this.#count] as number;
  }

  /**
   * Returns the bytes to write to a file, as a view of `buffer`. Skips the content of entries that no bookie stores any
   * more. Their places keep the previous bytes of the buffer, and are never read.
   */
  encode(buffer: ArrayBuffer): Uint8Array {
    const bytes = new Uint8Array(buffer, 0, this.encodedBytes);
    const view = new DataView(buffer);
    for (let index = 0; index < this.#count; index++) {
      const entry = this.entryAt(index);
      if (entry !== undefined) writeEntry(bytes, view, this.#starts[index] as number, entry);
    }
    return bytes;
  }

  /** Removes the entries from memory after the block has been written to a file. */
  moveTo(place: OverflowPlace): void {
    this.#place = place;
    this.#rows = undefined;
    this.#memoryBytes = this.#count * REFERENCE_BYTES;
  }

  /** Size of the records of the entries that a bookie stores. */
  get liveBytes(): number {
    return this.encodedBytes - this.#deadBytes;
  }

  /** Moves the live records of a block in a file to a new place, and frees the old one. Rejects with the system error. */
  async rewrite(write: (bytes: Uint8Array) => Promise<OverflowPlace>): Promise<void> {
    const before = this.#place;
    if (before === undefined || this.isDead) return;
    const bytes = await before.read(0, this.encodedBytes);
    const starts = new Uint32Array(this.#count + 1);
    let end = 0;
    for (let index = 0; index < this.#count; index++) {
      if (this.#holders[index] !== 0) {
        bytes.copyWithin(end, this.#starts[index] as number, this.#starts[index + 1]);
        end += RECORD_HEAD_BYTES + this.payloadBytes(index);
      }
      starts[index + 1] = end;
    }
    const place = await write(bytes.subarray(0, end));
    // The pool has freed the old place if the last entry was released in the meantime.
    if (this.isDead) return place.free();
    this.#deadBytes -= this.encodedBytes - end;
    this.#starts.set(starts);
    this.#place = place;
    before.free();
  }

  /** Reads an entry from the block's file. Returns `undefined` if the entry is damaged. */
  async read(index: number): Promise<LedgerEntry | undefined> {
    const [start, end] = [this.#starts[index] as number, this.#starts[index + 1] as number];
    const record = await this.#place?.read(start, end - start);
    const head = record === undefined ? undefined : readHead(record, 0);
    if (record === undefined || head === undefined) return undefined;
    const payload = record.subarray(RECORD_HEAD_BYTES);
    return payloadMatches(head, payload) ? entryOf(head, payload) : undefined;
  }
}
