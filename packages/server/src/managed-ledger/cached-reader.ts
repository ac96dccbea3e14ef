import { isHole, type LedgerReader } from "../bookkeeper/client/ledger-reader.ts";
import type { LedgerWriter } from "../bookkeeper/client/ledger-writer.ts";
import { EntryCache, type EntryCacheBudget } from "./entry-cache.ts";
import type { LedgerClient } from "./ledger-client.ts";
import { fromBookKeeperError } from "./managed-ledger-error.ts";
import { Entry, LOST_ENTRY, type Position } from "./position.ts";

export interface CachedReaderOptions {
  bookkeeper: LedgerClient;
  budget: EntryCacheBudget;
  /** Opens a closed ledger. */
  open(ledgerId: number): Promise<LedgerReader>;
  /** Returns the read position of the slowest active cursor. */
  slowestReader(): Position | undefined;
  /** Returns the position up to which all cursors have acknowledged. */
  consumed(): Position | undefined;
}

/** Reads the entries of one managed ledger from the cache or from its ledgers. */
export class CachedReader {
  /** Number of entries that `read` has returned. */
  entriesRead = 0;
  readonly #options: CachedReaderOptions;
  readonly #budget: EntryCacheBudget;
  readonly #cache: EntryCache;
  readonly #readers = new Map<number, Promise<LedgerReader>>();
  /** Readers of ledgers whose entries have moved. Reads that have already started still use them. */
  readonly #moved = new WeakSet<Promise<LedgerReader>>();

  constructor(options: CachedReaderOptions) {
    this.#options = options;
    this.#budget = options.budget;
    this.#cache = new EntryCache(options.budget, options.slowestReader, options.consumed);
  }

  /**
   * Reads an open ledger through its writer from now on, because opening the ledger for reading would fence the writer.
   */
  follow(writer: LedgerWriter): void {
    this.#readers.set(writer.ledgerId, Promise.resolve(this.#options.bookkeeper.readerOf(writer)));
  }

  added(entry: Entry): void {
    this.#cache.insert(entry);
  }

  cached(ledgerId: number, entryId: number): Entry | undefined {
    const entry = this.#cache.get(ledgerId, entryId);
    if (entry !== undefined) this.#budget.stats.hits++;
    return entry;
  }

  /**
   * Returns the entries from `first` to `last` inclusive. Does not use the cache. Rejects with a `ManagedLedgerError`.
   */
  async read(ledgerId: number, first: number, last: number): Promise<Entry[]> {
    const opening = this.#reader(ledgerId);
    try {
      const entries = await (await opening).read(first, last);
      this.#budget.stats.misses += entries.length;
      this.entriesRead += entries.length;
      return entries.map((entry) => new Entry(ledgerId, entry.entryId, isHole(entry) ? LOST_ENTRY : entry.payload));
    } catch (error) {
      // Read again if the ledger has moved in the meantime.
      if (this.#moved.has(opening)) return this.read(ledgerId, first, last);
      throw fromBookKeeperError(error, `${ledgerId}:${first}-${last}`);
    }
  }

  /** Opens a ledger again for the next read, because its entries have moved. */
  reopen(ledgerId: number): void {
    const reader = this.#readers.get(ledgerId);
    if (reader !== undefined) this.#moved.add(reader);
    this.#readers.delete(ledgerId);
  }

  dropLedger(ledgerId: number): void {
    this.#readers.delete(ledgerId);
    this.#cache.dropLedger(ledgerId);
  }

  close(): void {
    this.#readers.clear();
    this.#cache.clear();
  }

  #reader(ledgerId: number): Promise<LedgerReader> {
    let reader = this.#readers.get(ledgerId);
    if (reader === undefined) {
      reader = this.#options.open(ledgerId);
      this.#readers.set(ledgerId, reader);
      reader.catch(() => this.#readers.delete(ledgerId));
    }
    return reader;
  }
}
