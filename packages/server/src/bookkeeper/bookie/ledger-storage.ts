import type { LedgerEntry } from "../wire/ledger-entry.ts";
import type { ResultCode } from "../wire/result-code.ts";
import type { StorageError } from "./storage-error.ts";

/** Receives the result of a batch of adds. An object avoids creating a closure for every batch. */
export interface AddListener {
  /**
   * Called when the entries are stored or have been rejected.
   * @param codes One code for all entries, or one code per entry if the codes differ.
   */
  onStored(codes: ResultCode | readonly ResultCode[]): void;
}

/** Metrics of a storage on disk. Counters start at 0 when the storage is opened. */
export interface StorageFigures {
  /** Number of groups of adds that have been synced to disk. */
  readonly journalSyncs: number;
  readonly journalBytes: number;
  /** Number of batches of adds that are waiting for the journal. */
  readonly journalQueue: number;
  /** Memory used by entries that are in the journal but not in entry logs yet. */
  readonly writeCacheBytes: number;
  /** Memory used by cached entries from entry logs. */
  readonly readCacheBytes: number;
  /** Number of batches of adds that are waiting for space in the write cache. */
  readonly throttledAdds: number;
  /** Size of the journal's files. */
  readonly journalFileBytes: number;
  readonly entryLogs: number;
  readonly entryLogBytes: number;
  /** Size of the index's files at the last clean-up. */
  readonly indexBytes: number;
  /** Space that compactions have freed. */
  readonly reclaimedBytes: number;
  /** Size and free space of the disk at its last check. */
  readonly diskBytes: number;
  readonly freeBytes: number;
}

/**
 * Stores the entries of a bookie. Methods that may access the disk return their result through a callback or a promise.
 * A storage in memory returns results synchronously.
 *
 * A ledger is in limbo if the storage may have lost some of its entries. A missing entry of such a ledger is reported
 * as `StorageFailed` instead of `NoSuchEntry`.
 */
export interface LedgerStorage {
  /** Total size of the stored payloads. */
  readonly storedBytes: number;
  readonly ledgerCount: number;
  /** Metrics of the storage, or `undefined` for a storage in memory. */
  readonly figures?: StorageFigures;
  /** The reason the storage cannot write, or `undefined` if it can. */
  readonly failure?: StorageError | undefined;
  /** Returns the ids of all known ledgers, including ledgers that were fenced but have no entries. */
  ledgerIds(): Iterable<number>;
  /** How many times the storage has detected lost entries. */
  readonly losses: number;
  /** Returns whether a ledger is in limbo. */
  isInLimbo(ledgerId: number): boolean;
  /** Returns the ids of the ledgers in limbo. */
  limboIds(): Iterable<number>;
  /**
   * Stores a batch of entries. Replaces entries that already exist. Rejects entries of fenced ledgers with
   * `LedgerFenced` unless `recovery` is set.
   */
  add(entries: readonly LedgerEntry[], recovery: boolean, listener: AddListener): void;
  /**
   * Adds entries of a recovery like `add`, but does not write those again that are already stored. Slower than `add`, and
   * used while the disk is full.
   */
  addMissing?(entries: readonly LedgerEntry[], listener: AddListener): void;
  /** Returns an entry, or the code `NoSuchLedger`, `NoSuchEntry` or `StorageFailed`. */
  read(ledgerId: number, entryId: number): LedgerEntry | ResultCode | Promise<LedgerEntry | ResultCode>;
  /**
   * Returns the highest LAC in the entries of a ledger, or -1 if no entry has been confirmed. Returns `NoSuchLedger` if
   * the ledger has no entries.
   */
  lastAddConfirmed(ledgerId: number): number | ResultCode | Promise<number | ResultCode>;
  /** Rejects further adds to a ledger, even if it is unknown. Resolves when the fence is durable. */
  fence(ledgerId: number): void | Promise<void>;
  /**
   * Ends the limbo of a ledger, because all its entries have been restored. Resolves when this change is durable.
   * @param fenced Whether to fence the ledger too, because its fence may have been lost.
   */
  endLimbo(ledgerId: number, fenced: boolean): void | Promise<void>;
  /**
   * Returns whether a ledger is unknown and may have been deleted long ago. If so, the caller must check the ledger in
   * the metadata before it adds entries. A ledger that no longer exists must be deleted, and a closed one fenced.
   */
  mayBeForgotten(ledgerId: number): boolean;
  /**
   * Deletes a ledger and remembers its id, so that later adds are rejected. Has no effect if the ledger has already
   * been deleted.
   */
  delete(ledgerId: number): void | Promise<void>;
  close(): void | Promise<void>;
}
