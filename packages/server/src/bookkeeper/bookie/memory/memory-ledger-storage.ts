import { isThenable } from "@pulsewire/runtime";
import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import type { ResultCode } from "../../wire/result-code.ts";
import type { AddListener, LedgerStorage } from "../ledger-storage.ts";
import { DeletedLedgers, type LostLedgers, NO_LOST_LEDGERS } from "../ledgers/deleted-ledgers.ts";
import { StorageError } from "../storage-error.ts";
import { EntryPool, type EntryReference } from "./entry-pool.ts";
import { EntryTable } from "./entry-table.ts";
import type { LedgerImage, StorageImage } from "./storage-image.ts";

export type SeenEntries = Map<EntryReference, ReturnType<EntryPool["get"]>>;

interface MemoryLedger {
  /** Entries of the image that the storage was created from. An entry in `entries` replaces the one in `shared`. */
  shared: ReadonlyMap<number, LedgerEntry> | undefined;
  entries: EntryTable;
  bytes: number;
  fenced: boolean;
  empty: boolean;
  lac: number;
}

/**
 * Stores entries in memory. Above the pool's limit, entries are moved to temporary files. All entries are lost when the
 * process ends.
 */
export class MemoryLedgerStorage implements LedgerStorage {
  readonly #pool: EntryPool;
  /** Ids of the ledgers in limbo. */
  readonly #lost: Set<number>;
  readonly #ledgers = new Map<number, MemoryLedger>();
  readonly #deleted: DeletedLedgers;
  #lastId = -1;
  #lastLedger: MemoryLedger | undefined;
  #storedBytes = 0;

  /**
   * @param before Ledgers that an earlier storage of this bookie had stored and then lost. Default: none.
   * @param pool The memory for entries, which the bookies of a cluster share. Default: a separate pool without a limit.
   * @param image The initial content, which the storage shares with others. Default: the storage is empty.
   */
  constructor(before: LostLedgers = NO_LOST_LEDGERS, pool: EntryPool = new EntryPool(), image?: StorageImage) {
    this.#pool = pool;
    this.#lost = new Set([...before.ids, ...(image?.lost ?? [])]);
    this.#deleted = new DeletedLedgers(image?.deleted);
    this.#deleted.forgetUpTo(before.lastId);
    for (const [ledgerId, { entries, ...state }] of image?.ledgers ?? []) {
      this.#ledgers.set(ledgerId, { ...state, shared: entries, entries: new EntryTable() });
      this.#storedBytes += state.bytes;
    }
  }

  /**
   * Returns the current content. Later changes do not affect it. Entries in temporary files are read afterwards.
   *
   * Rejects with the system error if a temporary file cannot be read, and with `Corrupt` if an entry is damaged.
   * @param seen The same map for the images that are taken of one pool at once, so that they share their entries.
   */
  async image(seen: SeenEntries = new Map()): Promise<StorageImage> {
    const ledgers = new Map<number, LedgerImage>();
    const reads: Promise<void>[] = [];
    for (const [ledgerId, { shared, entries: own, ...state }] of this.#ledgers) {
      const entries = new Map(shared);
      for (const [entryId, reference] of own.entries()) {
        const entry = seen.getOrInsertComputed(reference, () => this.#pool.get(reference));
        if (isThenable(entry)) reads.push(this.#readInto(entries, entryId, reference, entry));
        else entries.set(entryId, entry);
      }
      ledgers.set(ledgerId, { ...state, entries });
    }
    const image = { ledgers, lost: new Set(this.#lost), deleted: new DeletedLedgers(this.#deleted) };
    await Promise.all(reads);
    return image;
  }

  /** Adds an entry from a temporary file to an image. Keeps the entry until it has been read. */
  async #readInto(
    entries: Map<number, LedgerEntry>,
    entryId: number,
    reference: EntryReference,
    reading: Promise<LedgerEntry | undefined>,
  ): Promise<void> {
    this.#pool.retain(reference);
    try {
      const entry = await reading;
      if (entry === undefined) throw new StorageError("Corrupt", `entry ${entryId} is damaged in a temporary file`);
      entries.set(entryId, entry);
    } finally {
      this.#pool.release(reference);
    }
  }

  get storedBytes(): number {
    return this.#storedBytes;
  }

  get ledgerCount(): number {
    return this.#ledgers.size;
  }

  ledgerIds(): Iterable<number> {
    return new Set([...this.#ledgers.keys(), ...this.#lost]);
  }

  /** Always 0, because a storage in memory loses no entries while it exists. */
  get losses(): number {
    return 0;
  }

  isInLimbo(ledgerId: number): boolean {
    return this.#lost.has(ledgerId);
  }

  limboIds(): Iterable<number> {
    return this.#lost;
  }

  endLimbo(ledgerId: number, fenced: boolean): void {
    if (this.#lost.delete(ledgerId) && fenced) this.fence(ledgerId);
  }

  add(entries: readonly LedgerEntry[], recovery: boolean, listener: AddListener): void {
    let codes: ResultCode[] | undefined;
    for (let i = 0; i < entries.length; i++) {
      const code = this.#addOne(entries[i] as LedgerEntry, recovery);
      if (code !== "Ok") codes ??= new Array<ResultCode>(entries.length).fill("Ok");
      if (codes !== undefined) codes[i] = code;
    }
    this.#pool.stored(listener, codes ?? "Ok");
  }

  read(ledgerId: number, entryId: number): LedgerEntry | ResultCode | Promise<LedgerEntry | ResultCode> {
    const ledger = this.#ledgers.get(ledgerId);
    const reference = ledger?.entries.get(entryId);
    if (reference !== undefined) {
      const entry = this.#pool.get(reference);
      return isThenable(entry) ? entry.then((read) => read ?? "StorageFailed") : entry;
    }
    const shared = ledger?.shared?.get(entryId);
    if (shared !== undefined) return shared;
    if (this.#lost.has(ledgerId)) return "StorageFailed";
    return ledger === undefined ? "NoSuchLedger" : "NoSuchEntry";
  }

  lastAddConfirmed(ledgerId: number): number | ResultCode {
    const ledger = this.#ledgers.get(ledgerId);
    if (ledger !== undefined && !ledger.empty) return ledger.lac;
    return this.#lost.has(ledgerId) ? "StorageFailed" : "NoSuchLedger";
  }

  fence(ledgerId: number): void {
    this.#ledger(ledgerId).fenced = true;
  }

  delete(ledgerId: number): void {
    const ledger = this.#ledgers.get(ledgerId);
    if (ledger !== undefined) this.#release(ledger);
    this.#ledgers.delete(ledgerId);
    this.#lost.delete(ledgerId);
    if (this.#lastId === ledgerId) this.#lastId = -1;
    this.#deleted.add(ledgerId);
  }

  mayBeForgotten(ledgerId: number): boolean {
    if (ledgerId > this.#deleted.forgottenUpTo || this.#deleted.has(ledgerId)) return false;
    return !this.#ledgers.has(ledgerId) && !this.#lost.has(ledgerId);
  }

  close(): void {
    for (const ledger of this.#ledgers.values()) this.#release(ledger);
    this.#ledgers.clear();
    this.#lastId = -1;
    this.#lastLedger = undefined;
  }

  #release({ entries, bytes }: MemoryLedger): void {
    this.#storedBytes -= bytes;
    for (const reference of entries.references()) this.#pool.release(reference);
  }

  #addOne(entry: LedgerEntry, recovery: boolean): ResultCode {
    if (this.#deleted.has(entry.ledgerId)) return "NoSuchLedger";
    // Reject the writer of a ledger in limbo, because the ledger's fence may have been lost too. Only a recovery can
    // add entries.
    if (!recovery && this.#lost.size > 0 && this.#lost.has(entry.ledgerId)) {
      return this.#ledgers.get(entry.ledgerId)?.fenced === true ? "LedgerFenced" : "StorageFailed";
    }
    const ledger = this.#ledger(entry.ledgerId);
    if (ledger.fenced && !recovery) return "LedgerFenced";
    this.#put(ledger, entry);
    ledger.empty = false;
    if (entry.lac > ledger.lac) ledger.lac = entry.lac;
    return "Ok";
  }

  #put(ledger: MemoryLedger, entry: LedgerEntry): void {
    let growth = entry.payload.length;
    const before = ledger.entries.set(entry.entryId, this.#pool.add(entry));
    if (before !== undefined) {
      growth -= this.#pool.payloadBytes(before);
      this.#pool.release(before);
    } else growth -= ledger.shared?.get(entry.entryId)?.payload.length ?? 0;
    ledger.bytes += growth;
    this.#storedBytes += growth;
  }

  #ledger(ledgerId: number): MemoryLedger {
    if (ledgerId === this.#lastId && this.#lastLedger !== undefined) return this.#lastLedger;
    const ledger = this.#ledgers.getOrInsertComputed(ledgerId, () => ({
      shared: undefined,
      entries: new EntryTable(),
      bytes: 0,
      fenced: false,
      empty: true,
      lac: -1,
    }));
    this.#lastId = ledgerId;
    this.#lastLedger = ledger;
    return ledger;
  }
}
