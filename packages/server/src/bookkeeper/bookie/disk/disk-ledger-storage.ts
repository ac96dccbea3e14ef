import { type Clock, Ring, type Timer } from "@pulsewire/runtime";
import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import type { ResultCode } from "../../wire/result-code.ts";
import type { Checkpointer, StorageSnapshot } from "../checkpoint/checkpointer.ts";
import { settingsWithin } from "../disk-space.ts";
import type { EntryLogs } from "../entry-log/entry-logs.ts";
import type { Journal } from "../journal/journal.ts";
import type { JournalWaiter } from "../journal/journal-group.ts";
import type { AddListener, LedgerStorage, StorageFigures } from "../ledger-storage.ts";
import type { LedgerTable } from "../ledgers/ledger-table.ts";
import { RecordKind } from "../records/entry-record.ts";
import { StorageError } from "../storage-error.ts";
import { type BookieSettings, parseBookieSettings } from "../storage-settings.ts";
import { CleanUp } from "./clean-up.ts";
import type { DiskGauges, DiskLedgerStorageOptions } from "./disk-storage-options.ts";
import type { EntryReader } from "./entry-reader.ts";
import type { StorageHealth } from "./storage-health.ts";
import type { StorageParts } from "./storage-parts.ts";
import { recoverStorage } from "./storage-recovery.ts";

/** A batch of adds that is waiting for the journal. */
class AddBatch implements JournalWaiter {
  readonly #listener: AddListener;
  readonly #codes: ResultCode | readonly ResultCode[];

  constructor(listener: AddListener, codes: ResultCode | readonly ResultCode[]) {
    this.#listener = listener;
    this.#codes = codes;
  }

  onDurable(): void {
    this.#listener.onStored(this.#codes);
  }

  onFailed(): void {
    this.#listener.onStored("StorageFailed");
  }
}

/** An add waiting for space in the write cache. */
interface WaitingAdd {
  entries: readonly LedgerEntry[];
  recovery: boolean;
  listener: AddListener;
  sinceMs: number;
}

/** Milliseconds between a failed checkpoint and the next attempt. */
const RETRY_MS = 1000;

/** Fraction of live entries below which an entry log is compacted while the disk is full. */
const RECLAIM_THRESHOLD = 0.8;

/** Milliseconds between checks for adds that have waited too long. */
const THROTTLE_CHECK_MS = 100;

/**
 * Stores entries on disk. An added entry is written to the write cache and the journal, and is reported as stored once
 * the journal is synced. Checkpoints move the cached entries to entry logs. Reads never use the journal.
 */
export class DiskLedgerStorage implements LedgerStorage {
  readonly #clock: Clock;
  readonly #settings: BookieSettings;
  readonly #table: LedgerTable;
  readonly #journal: Journal;
  readonly #checkpointer: Checkpointer;
  readonly #logs: EntryLogs;
  readonly #gauges: DiskGauges | undefined;
  readonly #cleanUp: CleanUp;
  readonly #reader: EntryReader;
  readonly #health: StorageHealth;
  readonly #onError: (error: unknown) => void;
  readonly #waiting = new Ring<WaitingAdd>();
  readonly #tickers: Timer[];
  #throttleTimer: Timer | undefined;
  #retryTimer: Timer | undefined;
  /** Resolves when ledgers can be deleted again. */
  #deletions: PromiseWithResolvers<void> | undefined;
  #closing: Promise<void> | undefined;

  constructor(parts: StorageParts) {
    const { clock, settings, table, journal, checkpointer, reader, health, onError } = parts;
    this.#clock = clock;
    this.#settings = settings;
    this.#table = table;
    this.#journal = journal;
    this.#checkpointer = checkpointer;
    this.#reader = reader;
    this.#health = health;
    this.#onError = onError;
    this.#logs = parts.logs;
    this.#gauges = parts.gauges;
    this.#cleanUp = new CleanUp(parts, {
      checkpoint: () => this.#checkpointSoon(),
      onStep: () => this.#storeWaiting(),
    });
    // Earlier processes may have ended before their first periodic clean-up.
    if (journal.position.fileId > 1) this.#cleanUp.runSoon();
    this.#tickers = [clock.setTicker(settings.flushInterval, () => void this.cleanUp())];
    const { minorCompactionInterval, minorCompactionThreshold } = settings;
    this.#compactEvery(minorCompactionInterval, minorCompactionThreshold);
    this.#compactEvery(settings.majorCompactionInterval, settings.majorCompactionThreshold);
  }

  /**
   * Opens the storage on a disk, or creates it. After a crash, replays the journal from the last checkpoint. Reports
   * missing and damaged files, and uses the remaining data.
   * @throws StorageError `Foreign` if the files have an unknown format.
   */
  static async open(options: DiskLedgerStorageOptions): Promise<DiskLedgerStorage> {
    const { space } = options;
    const settings = parseBookieSettings({ ...options.settings });
    return new DiskLedgerStorage(await recoverStorage(options, space ? settingsWithin(settings, space) : settings));
  }

  /** The current failure of the journal or of checkpoints, or `undefined` if both work. */
  get failure(): StorageError | undefined {
    return this.#health.failure;
  }

  get storedBytes(): number {
    return this.#table.bytes;
  }

  get ledgerCount(): number {
    return this.#table.size;
  }

  ledgerIds(): Iterable<number> {
    return this.#table.ids();
  }

  /** The highest id of a ledger that the storage has stored, fenced or deleted, or -1. */
  get lastLedgerId(): number {
    return this.#table.snapshot().reduce((last, [ledgerId]) => Math.max(last, ledgerId), -1);
  }

  get losses(): number {
    return this.#table.losses;
  }

  isInLimbo(ledgerId: number): boolean {
    return this.#table.isInLimbo(ledgerId);
  }

  mayBeForgotten(ledgerId: number): boolean {
    return this.#table.mayBeForgotten(ledgerId);
  }

  limboIds(): Iterable<number> {
    return this.#table.limboIds();
  }

  get figures(): StorageFigures {
    const { totalBytes = 0, usedBytes = 0 } = this.#gauges?.usage() ?? {};
    return {
      journalSyncs: this.#journal.syncs,
      journalBytes: this.#journal.writtenBytes,
      journalQueue: this.#journal.waiting,
      writeCacheBytes: this.#checkpointer.cachedBytes,
      readCacheBytes: this.#reader.cachedBytes,
      throttledAdds: this.#waiting.length,
      journalFileBytes: this.#journal.fileBytes,
      entryLogs: this.#logs.size,
      entryLogBytes: this.#logs.fileBytes,
      indexBytes: this.#cleanUp.indexBytes,
      reclaimedBytes: this.#checkpointer.reclaimedBytes,
      diskBytes: totalBytes,
      freeBytes: totalBytes - usedBytes,
    };
  }

  add(entries: readonly LedgerEntry[], recovery: boolean, listener: AddListener): void {
    if (this.#closing !== undefined || !this.#journal.open) listener.onStored("StorageFailed");
    else if (this.#waiting.length > 0 || this.#checkpointer.full) this.#throttle(entries, recovery, listener);
    else this.#store(entries, recovery, listener);
  }

  addMissing(entries: readonly LedgerEntry[], listener: AddListener): void {
    this.#missingOf(entries).then(
      (missing) => {
        if (this.#closing !== undefined || !this.#journal.open) listener.onStored("StorageFailed");
        // Wait for the journal, because a cached entry may still be on its way to the disk.
        else if (missing.length === 0) this.#journal.wait(new AddBatch(listener, "Ok"));
        // Do not wait for space in the write cache. No checkpoint may fit on the disk until the recovery has ended.
        else this.#store(missing, true, { onStored: (codes) => listener.onStored(firstFailureOf(codes)) });
      },
      () => listener.onStored("StorageFailed"),
    );
  }

  async #missingOf(entries: readonly LedgerEntry[]): Promise<readonly LedgerEntry[]> {
    const found = await Promise.all(entries.map(({ ledgerId, entryId }) => this.#reader.read(ledgerId, entryId)));
    // The cache can contain entries that a failed journal did not store.
    return this.#journal.hasFailedBefore ? entries : entries.filter((_, i) => typeof found[i] === "string");
  }

  read(ledgerId: number, entryId: number): LedgerEntry | ResultCode | Promise<LedgerEntry | ResultCode> {
    return this.#reader.read(ledgerId, entryId);
  }

  lastAddConfirmed(ledgerId: number): number | ResultCode {
    const ledger = this.#table.get(ledgerId);
    if (ledger === undefined) return this.#table.limboByDefault ? "StorageFailed" : "NoSuchLedger";
    if (!ledger.empty) return ledger.lac;
    return ledger.limbo ? "StorageFailed" : "NoSuchLedger";
  }

  fence(ledgerId: number): void | Promise<void> {
    const ledger = this.#table.fence(ledgerId);
    if (ledger.fenced === "durable") return;
    return this.#record(RecordKind.Fence, ledgerId).then(() => {
      ledger.fenced = "durable";
    });
  }

  endLimbo(ledgerId: number, fenced: boolean): void | Promise<void> {
    if (this.#table.get(ledgerId)?.limbo !== true) return;
    // Write the fence before the end of the limbo. Otherwise a crash could leave the ledger without its fence.
    const fencing = fenced ? this.fence(ledgerId) : undefined;
    this.#table.endLimbo(ledgerId);
    const ending = this.#record(RecordKind.EndOfLimbo, ledgerId);
    return Promise.all([fencing, ending]).then(() => undefined);
  }

  delete(ledgerId: number): void | Promise<void> {
    if (this.#deletions !== undefined) return this.#deletions.promise.then(() => this.delete(ledgerId));
    const known = this.#table.get(ledgerId) !== undefined;
    if (!known && this.#table.isDeleted(ledgerId)) return;
    this.#cleanUp.onDeleted(this.#table.get(ledgerId)?.bytes ?? 0);
    this.#table.delete(ledgerId);
    if (known) {
      this.#checkpointer.deleteLedger(ledgerId);
      this.#reader.deleteLedger(ledgerId);
    }
    return this.#record(RecordKind.DeleteLedger, ledgerId);
  }

  /** Postpones the deletion of ledgers until the returned function is called. */
  postponeDeletions(): () => void {
    const postponed = Promise.withResolvers<void>();
    this.#deletions = postponed;
    return () => {
      if (this.#deletions === postponed) this.#deletions = undefined;
      postponed.resolve();
    };
  }

  /** Returns the state at the moment of the call, for a backup. Rejects if the storage is closed or cannot write. */
  async snapshot(): Promise<StorageSnapshot> {
    if (this.#closing !== undefined) throw new StorageError("Closed", "the storage is closed");
    return this.#checkpointer.snapshot();
  }

  /** Moves all cached entries to entry logs immediately, and deletes the journal files that are no longer needed. */
  checkpoint(): Promise<void> {
    return this.#checkpointer.checkpoint();
  }

  /**
   * Compacts entry logs with few live entries: copies these entries and deletes the logs.
   * @param threshold Fraction of live entries below which a log is compacted, from 0 to 1.
   */
  compact(threshold: number): Promise<void> {
    return this.#cleanUp.compact(() => ({ threshold, alsoCurrent: false }));
  }

  /** Writes a checkpoint, and frees the space that is worth the work. Reports failures, and never rejects. */
  cleanUp(): Promise<void> {
    return this.#cleanUp.run();
  }

  /**
   * Frees the space of deleted ledgers now, also in the journal file and the entry log that are being written. Used while
   * the disk is full. Never rejects.
   */
  async reclaim(): Promise<void> {
    if (this.#closing !== undefined) return;
    this.#journal.rollWithNextGroup();
    if (!(await this.#checkpointSoon()) || this.#closing !== undefined) return;
    await this.#cleanUp.compact(() => ({ threshold: RECLAIM_THRESHOLD, alsoCurrent: true })).catch(this.#onError);
  }

  /** Closes the storage. First writes a checkpoint, so that the next start does not have to replay the journal. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    for (const ticker of this.#tickers) ticker.cancel();
    this.#throttleTimer?.cancel();
    this.#retryTimer?.cancel();
    for (let add = this.#waiting.shift(); add !== undefined; add = this.#waiting.shift()) {
      add.listener.onStored("StorageFailed");
    }
    try {
      await this.#cleanUp.stop();
      await this.#checkpointer.checkpoint();
    } catch (error) {
      // Report the error but continue to close. The next start replays the journal.
      this.#onError(error);
    }
    await this.#journal.close();
    await this.#checkpointer.close();
  }

  #store(entries: readonly LedgerEntry[], recovery: boolean, listener: AddListener): void {
    let codes: ResultCode[] | undefined;
    let stored = 0;
    for (let i = 0; i < entries.length; i++) {
      const entry = entries[i] as LedgerEntry;
      const code = this.#table.admit(entry, recovery);
      if (code === "Ok") {
        this.#journal.appendEntry(entry, recovery);
        this.#table.added(entry, this.#checkpointer.put(entry), recovery);
        stored++;
      } else codes ??= new Array<ResultCode>(entries.length).fill("Ok");
      if (codes !== undefined) codes[i] = code;
    }
    if (stored === 0) listener.onStored(codes ?? "Ok");
    else this.#journal.wait(new AddBatch(listener, codes ?? "Ok"));
    if (!this.#checkpointer.due) return;
    this.#cleanUp.onCacheFull();
    void this.#checkpointSoon();
  }

  #record(kind: RecordKind, ledgerId: number): Promise<void> {
    this.#journal.appendRecord(kind, ledgerId);
    return new Promise((resolve, reject) => this.#journal.wait({ onDurable: resolve, onFailed: reject }));
  }

  /** Writes a checkpoint, and repeats a failed one later. Resolves with whether it succeeded. */
  #checkpointSoon(): Promise<boolean> {
    return this.#checkpointer.checkpoint().then(
      () => {
        this.#health.works("checkpoint");
        this.#storeWaiting();
        return true;
      },
      (error: unknown) => {
        this.#checkpointFailed(error);
        return false;
      },
    );
  }

  #checkpointFailed(cause: unknown): void {
    if (this.#closing !== undefined) return;
    this.#retryTimer?.cancel();
    this.#retryTimer = this.#clock.setTimer(RETRY_MS, () => void this.#checkpointSoon());
    const reason =
      cause instanceof StorageError ? cause.detail : cause instanceof Error ? cause.message : String(cause);
    this.#health.failed("checkpoint", new StorageError("Failed", `writing a checkpoint failed: ${reason}`, { cause }));
  }

  #compactEvery(seconds: number, threshold: number): void {
    if (seconds === 0 || threshold === 0) return;
    const compact = (): void => {
      this.compact(threshold).catch((error: unknown) => this.#onError(error));
    };
    this.#tickers.push(this.#clock.setTicker(seconds * 1000, compact));
  }

  #throttle(entries: readonly LedgerEntry[], recovery: boolean, listener: AddListener): void {
    this.#cleanUp.onCacheFull();
    this.#waiting.push({ entries, recovery, listener, sinceMs: this.#clock.monotonicMs() });
    this.#throttleTimer ??= this.#clock.setTicker(THROTTLE_CHECK_MS, () => this.#failOverdue(), { keepAlive: true });
  }

  #storeWaiting(): void {
    while (this.#waiting.length > 0 && !this.#checkpointer.full) {
      const add = this.#waiting.shift() as WaitingAdd;
      this.#store(add.entries, add.recovery, add.listener);
    }
    this.#stopThrottleTimer();
  }

  #failOverdue(): void {
    const overdueMs = this.#clock.monotonicMs() - this.#settings.dbStorage_maxThrottleTimeMs;
    while ((this.#waiting.at(0)?.sinceMs ?? Number.POSITIVE_INFINITY) <= overdueMs) {
      this.#waiting.shift()?.listener.onStored("StorageFailed");
    }
    this.#stopThrottleTimer();
    // Write a checkpoint soon if adds are still waiting, because the previous checkpoint has failed.
    if (this.#waiting.length > 0) void this.#checkpointSoon();
  }

  #stopThrottleTimer(): void {
    if (this.#waiting.length > 0) return;
    this.#throttleTimer?.cancel();
    this.#throttleTimer = undefined;
  }
}

function firstFailureOf(codes: ResultCode | readonly ResultCode[]): ResultCode {
  return typeof codes === "string" ? codes : (codes.find((code) => code !== "Ok") ?? "Ok");
}
