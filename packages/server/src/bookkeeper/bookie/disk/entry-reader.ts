import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import type { ResultCode } from "../../wire/result-code.ts";
import { ReadCache } from "../cache/read-cache.ts";
import type { Checkpointer } from "../checkpoint/checkpointer.ts";
import type { EntryLogs } from "../entry-log/entry-logs.ts";
import type { LocationIndex } from "../entry-log/location-index.ts";
import type { Run } from "../entry-log/run.ts";
import type { LedgerState, LedgerTable } from "../ledgers/ledger-table.ts";
import { StorageError } from "../storage-error.ts";

export interface EntryReaderOptions {
  table: LedgerTable;
  checkpointer: Checkpointer;
  logs: EntryLogs;
  index: LocationIndex;
  cacheBytesMax: number;
}

type Found = LedgerEntry | "moved" | "damaged" | undefined;

/**
 * Maximum number of attempts to read an entry. An attempt fails if compaction moves the entry to a different entry log
 * in the meantime.
 */
const ATTEMPTS = 3;

/**
 * Reads entries from the write cache, the read cache, or the entry logs. When an entry is read from a log, its whole
 * run is read and cached.
 */
export class EntryReader {
  readonly #options: EntryReaderOptions;
  readonly #cache: ReadCache;
  /** The runs that are being read, by their place. Requests for entries of the same run share one read. */
  readonly #reading = new Map<string, ReturnType<EntryLogs["read"]>>();

  constructor(options: EntryReaderOptions) {
    this.#options = options;
    this.#cache = new ReadCache(options.cacheBytesMax);
  }

  read(ledgerId: number, entryId: number): LedgerEntry | ResultCode | Promise<LedgerEntry | ResultCode> {
    const { table, checkpointer } = this.#options;
    const ledger = table.get(ledgerId);
    if (ledger === undefined) return table.limboByDefault ? "StorageFailed" : "NoSuchLedger";
    const cached = checkpointer.cached(ledgerId, entryId) ?? this.#cache.get(ledgerId, entryId);
    if (cached !== undefined) return cached;
    if (ledger.empty || checkpointer.isDeleted(ledgerId)) return absentFrom(ledger);
    return this.#readStored(ledger, entryId);
  }

  /** Memory used by the read cache. */
  get cachedBytes(): number {
    return this.#cache.bytes;
  }

  deleteLedger(ledgerId: number): void {
    this.#cache.deleteLedger(ledgerId);
  }

  async #readStored(ledger: LedgerState, entryId: number): Promise<LedgerEntry | ResultCode> {
    const { table } = this.#options;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const found = await this.#find(ledger, entryId);
      if (table.get(ledger.ledgerId) !== ledger) return "NoSuchLedger";
      if (found === "damaged") return "StorageFailed";
      if (found !== "moved") return found ?? absentFrom(ledger);
    }
    return "StorageFailed";
  }

  async #find({ ledgerId }: LedgerState, entryId: number): Promise<Found> {
    let outcome: Found;
    try {
      for await (const run of this.#options.index.find(ledgerId, entryId)) {
        const found = await this.#readRun(run, entryId);
        if (typeof found === "object") return found;
        // Search again after any move. A run that a crash has left looks damaged, although the entry has another copy.
        if (outcome !== "moved") outcome = found;
      }
      return outcome;
    } catch (error) {
      // Report damage instead of a missing entry, because a damaged index cannot show that an entry does not exist.
      if (error instanceof StorageError && error.code === "Corrupt") return "damaged";
      throw error;
    }
  }

  async #readRun(run: Run, entryId: number): Promise<Found> {
    // Another request may have read the run while this one searched the index.
    const cached = this.#cache.get(run.ledgerId, entryId);
    if (cached !== undefined) return cached;
    const place = `${run.logId}:${run.offset}:${run.lengthBytes}`;
    const reading = this.#reading.getOrInsertComputed(place, () =>
      this.#readAndCache(run).finally(() => this.#reading.delete(place)),
    );
    const block = await reading;
    if (block === undefined) return "moved";
    return block.entries[entryId - run.firstEntryId] ?? "damaged";
  }

  async #readAndCache(run: Run): ReturnType<EntryLogs["read"]> {
    const { logs, table } = this.#options;
    const block = await logs.read(run);
    if (block === undefined || table.get(run.ledgerId) === undefined) return block;
    const intact = block.entries.filter((entry) => entry !== undefined);
    this.#cache.put(intact, block.bytes);
    return block;
  }
}

/**
 * Returns the code for a missing entry. If the ledger is in limbo, the code is `StorageFailed`, because the entry may
 * have been lost.
 */
function absentFrom(ledger: LedgerState): ResultCode {
  return ledger.limbo ? "StorageFailed" : "NoSuchEntry";
}
