import type { Bits64 } from "@pulsewire/protocol";
import type { CompactedLedger } from "./compacted/compacted-ledger.ts";
import type { EntrySource } from "./entry-source.ts";
import type { PendingLedgerOperations } from "./ledger-client.ts";
import type { ManagedLedgerError } from "./managed-ledger-error.ts";
import type { Entry, Position } from "./position.ts";
import type { OffloadOptions, OffloadRecord, OffloadStatus } from "./tiered/offload-options.ts";

/** Receives the result of an append. An object avoids creating closures for every message. */
export interface AppendListener {
  onAppended(position: Position): void;
  onAppendFailed(error: ManagedLedgerError): void;
}

/** Where a new cursor starts: before the first entry, after the last one, or before a position. */
export type InitialPosition = "earliest" | "latest" | Position;

export interface OpenCursorOptions {
  /** Where the cursor starts if it does not exist yet. Default: `latest`. */
  initialPosition?: InitialPosition;
  /** Properties to store with a new cursor. */
  properties?: Readonly<Record<string, string>>;
}

export interface LedgerInfo {
  ledgerId: number;
  entries: number;
  sizeBytes: number;
  createdMs: number;
  /** The time the ledger was closed, or `undefined` for the open ledger. */
  closedAtMs: number | undefined;
  /** The copy in tiered storage. Undefined if the ledger has not been offloaded. */
  offload?: OffloadRecord | undefined;
}

/** The ledgers of a topic in tiered storage. */
export interface TieredLedgers {
  /** The last request to `offloadBefore`. */
  readonly status: OffloadStatus;
  /** Total size of the offloaded ledgers, in bytes. */
  readonly offloadedBytes: number;
  /** The ledger that was offloaded last, or 0. This and the times below are reset when the topic is loaded. */
  readonly lastLedgerId: number;
  /** When a ledger was offloaded last, in ms since 1970, or 0. */
  readonly lastSuccessMs: number;
  /** When offloading failed last, in ms since 1970, or 0. */
  readonly lastFailureMs: number;
  /**
   * Starts to offload all closed ledgers before the one that contains a position. The result is in `status`, also if the
   * position does not exist.
   * @returns False if ledgers are already being offloaded.
   */
  offloadBefore(position: Position): boolean;
  /** Offloads the ledgers that the thresholds select by now. Resolves when no copy or deletion is in progress. */
  catchUp(): Promise<void>;
}

/** A summary of a log up to a position. See `ManagedCursor.storeFrom`. */
export interface DerivedState {
  readonly position: Position;
  readonly properties: Readonly<Record<string, string>>;
}

/**
 * A topic's log, stored as an ordered list of ledgers. Only the last ledger is open. A managed ledger has one owner at
 * a time. A new owner recovers and closes the last ledger, creates the next one, and adds it to the list with a
 * compare-and-set.
 */
export interface ManagedLedger {
  readonly name: string;
  /** Position of the last acknowledged entry. If no entry has been acknowledged yet: entry -1 of the first ledger. */
  readonly lastConfirmed: Position;
  /** Position of the first entry that still exists, or of the next entry if no entry exists. */
  readonly firstPosition: Position;
  readonly terminatedAt: Position | undefined;
  /** Whether the entries belong to another managed ledger. Nothing can be appended then. */
  readonly readOnly: boolean;
  readonly entryCount: number;
  /** Total size of the entries, in bytes. Each entry counts once, regardless of its number of copies. */
  readonly sizeBytes: number;
  /** Number of copies of each entry in new ledgers. 0 if the managed ledger is read-only. */
  readonly writeQuorum: number;
  /**
   * Total size of the ledger that the slowest durable cursor is in, and of all later ledgers. One unacknowledged entry
   * keeps all these ledgers from being deleted. 0 if no durable cursor has a backlog.
   */
  readonly backlogBytes: number;
  /** Number of entries appended since this owner opened the managed ledger. */
  readonly entriesAdded: number;
  /** Number of appended entries that wait for their ack quorum, or for the next ledger. */
  readonly pendingAppends: number;
  /** Number of entries read from ledgers, and not from the cache, since the managed ledger was opened. */
  readonly entriesRead: number;
  readonly cursors: ReadonlyMap<string, ManagedCursor>;
  readonly ledgers: readonly LedgerInfo[];
  /** The entries that compaction has kept. */
  readonly compacted: CompactedLedger;
  readonly tiered: TieredLedgers;
  /** The operations on the ledgers with entries, and on those with acknowledgements, that are in progress. */
  readonly pendingOperations: { readonly data: PendingLedgerOperations; readonly cursors: PendingLedgerOperations };

  /**
   * Appends one entry. Notifies the listener when the entry has been acknowledged or has failed. Entries are
   * acknowledged in the order of the calls.
   * @param data Checksum, metadata and payload as the producer sent them. The array is not copied, so it must not be
   *   modified afterwards.
   * @param messageCountIfPlain The number of messages, if the caller knows that the entry is plain. See `Entry`.
   */
  append(data: Uint8Array, listener: AppendListener, messageCountIfPlain?: number): void;

  /** Returns the durable cursor with this name. Creates the cursor if it does not exist. */
  openCursor(name: string, options?: OpenCursorOptions): Promise<ManagedCursor>;
  /** Returns a non-durable cursor, which is not stored. The cursor reads the entries after `start`. */
  newNonDurableCursor(name: string, start: Position): ManagedCursor;
  /** Deletes a durable cursor. Rejects with `CursorNotFound` if the cursor does not exist. */
  deleteCursor(name: string): Promise<void>;

  /** Returns the entry at a position, or `undefined` if the entry does not exist. */
  readEntry(position: Position): Promise<Entry | undefined>;
  /**
   * Returns the time of the entry at a position, or of the next intact entry if that one is lost. Returns the close time
   * of an archived ledger, and `undefined` if the entry does not exist.
   */
  timestampFrom(position: Position): Promise<number | undefined>;
  /** Whether the last entries of the previous owner were given up, without knowing their number. */
  readonly wasCutShort: boolean;
  /**
   * Returns the position of the last matching entry. Uses a binary search, so all entries before a matching one must
   * match too.
   */
  findNewestMatching(matches: (entry: Entry) => boolean): Promise<Position | undefined>;
  /**
   * Returns the position of the first entry at or after a time, even if that entry has not been written yet. Reads no
   * older ledger than it must. Rejects if the time lies within an archived ledger.
   */
  positionAtTime(timeMs: number): Promise<Position>;
  /**
   * Returns the position of the last entry that is not later than a time. Reads and returns only entries after `after`.
   * The entries of an archived ledger have its close time.
   */
  findNewestExpired(after: Position, timeMs: number): Promise<Position | undefined>;
  /** Returns the position of the first entry after a position, even if that entry has not been written yet. */
  nextPosition(position: Position): Position;
  previousPosition(position: Position): Position;
  /** Returns the number of entries after `from`, up to and including `to`. */
  countEntries(from: Position, to: Position): number;
  /**
   * Returns the position `count` entries after `from`. Returns `lastConfirmed` if the managed ledger has fewer entries
   * after `from`.
   */
  positionAfter(from: Position, count: number): Position;

  /** Stops accepting appends permanently. Returns the last position. */
  terminate(): Promise<Position>;
  /** Closes the open ledger and creates the next one. */
  rollover(): Promise<void>;
  /**
   * Asks the metadata store whether this broker still owns the managed ledger. Rejects with `Fenced` if another broker
   * has taken over. Appends notice this without asking.
   */
  confirmOwner(): Promise<void>;
  /**
   * Deletes closed ledgers that all durable cursors have consumed, unless the retention settings keep them. Also deletes
   * the earlier states of idle cursors.
   */
  trim(): Promise<void>;
  /** Moves all cursors to the end and deletes all closed ledgers. */
  truncate(): Promise<void>;
  /** Closes the cursors and the open ledger. Keeps all stored data. */
  close(): Promise<void>;
  /** Deletes the cursors, the ledgers and the metadata. */
  delete(): Promise<void>;
  /** Changes the given options. Options of ledgers, such as `writeQuorum`, apply only to ledgers created afterwards. */
  configure(options: ManagedLedgerOptions): void;
  /** Calls the listener when `lastConfirmed` has advanced, at most once per turn of the event loop. */
  onAdvance(listener: () => void): Disposable;
  /** Calls the listener once when another broker has taken over, or when a read-only ledger has lost its source. */
  onFenced(listener: () => void): Disposable;
  /** Calls the listener once when the managed ledger has been closed, deleted or fenced, even if this was earlier. */
  onClosed(listener: () => void): Disposable;
}

/** The unacknowledged messages of a batch. Each message has a bit, which is 1 until the message is acknowledged. */
export type AckSet = readonly Bits64[];

/** A range of acknowledged positions. */
export interface PositionRange {
  lowerExclusive: Position;
  upperInclusive: Position;
}

/** Where a durable cursor is stored, and its writes since it was opened. */
export interface CursorStorage {
  /** Id of the cursor's ledger, or -1 if its state is in the metadata. */
  readonly ledgerId: number;
  /** The last entry that this broker has written to that ledger, or -1. */
  readonly lastEntryId: number;
  readonly ledgerWrites: number;
  readonly ledgerFailures: number;
  readonly metadataWrites: number;
  readonly metadataFailures: number;
}

/**
 * The acknowledgements of one subscription: all entries up to `markDeleted`, and individual entries or messages after
 * that position.
 */
export interface ManagedCursor extends EntrySource {
  readonly name: string;
  readonly durable: boolean;
  readonly ledger: ManagedLedger;
  readonly markDeleted: Position;
  /** When `markDeleted` last moved, in ms since 1970. 0 if it has not moved since the cursor was opened. */
  readonly markDeletedMs: number;
  /** Undefined for a non-durable cursor. */
  readonly storage: CursorStorage | undefined;
  /** Position of the next entry that `read` returns. */
  readonly readPosition: Position;
  readonly properties: Readonly<Record<string, string>>;
  /** Number of unacknowledged entries. */
  readonly backlogEntries: number;
  readonly deletedRanges: readonly PositionRange[];
  /** Whether all acknowledgements can be stored, because they have at most `maxRangesToPersist` ranges. */
  readonly canStoreAllAcks: boolean;
  /** The last time that the subscription was used, in ms since 1970. */
  readonly lastActiveMs: number;

  /** Returns the average size of the entries in a ledger, and at least 1. */
  averageEntryBytes(ledgerId: number): number;
  /**
   * Limits `read` to entries up to a position. The position must not be after the ledger's `lastConfirmed`, which is
   * the default limit. `read` calls the function every time.
   */
  limitReads(maxReadPosition: () => Position): void;
  /** Calls `listener` whenever `backlogEntries` may have decreased. Replaces the previous listener. */
  onAcknowledged(listener: () => void): void;

  /**
   * Acknowledges all entries up to and including a position. If an ack set is given, only some messages of the last
   * entry are acknowledged.
   */
  acknowledgeCumulative(position: Position, ackSet?: AckSet): void;
  /**
   * Acknowledges one entry. If an ack set is given, acknowledges only the messages of the batch whose bits are 0.
   * @param kept How long such an acknowledgement is remembered at least, whatever `batchAcks` says.
   * @param nowMs The time, if the caller has read it for a group of acknowledgements.
   */
  acknowledge(
    position: Position,
    ackSet?: AckSet,
    batchSize?: number,
    kept?: BatchAcks,
    nowMs?: number,
  ): AcknowledgeOutcome;
  isAcknowledged(position: Position): boolean;
  /** Returns whether all parts of a batch are acknowledged, but not the batch. See `combinesBatchAcks`. */
  hasAllParts(position: Position): boolean;
  /**
   * Returns the first unacknowledged position at or after a position, or the position after the last entry. Skips ranges
   * of acknowledged entries at once.
   */
  nextUnacknowledged(position: Position): Position;
  /** Returns the unacknowledged messages of a partly acknowledged batch, or `undefined` for any other entry. */
  ackSetOf(position: Position): AckSet | undefined;

  /** Continues `read` after a position, without any effect on acknowledgements. Ignores an earlier position. */
  continueAfter(position: Position): void;
  /** Moves the cursor so that `read` continues at or after a position. Discards later acknowledgements. */
  reset(position: Position): Promise<void>;
  /** Updates `lastActiveMs`. The time is stored together with the next acknowledgement, or when the cursor closes. */
  touch(): void;
  /** Acknowledges the next `count` unacknowledged entries. */
  skip(count: number): void;
  /** Acknowledges all entries. */
  clearBacklog(): void;
  setProperties(properties: Readonly<Record<string, string>>): Promise<void>;
  /**
   * Makes the cursor store what `state` returns, and only when it is flushed or closed. Acknowledgements then release
   * ledgers without a write. For state that is large, and that the entries after the position restore.
   */
  storeFrom(state: () => DerivedState): void;
  /** Stores all acknowledgements made so far. */
  flush(): Promise<void>;
  close(): Promise<void>;
}

export interface AcknowledgeOutcome {
  /** Whether this call acknowledged the last unacknowledged message of the entry. */
  completed: boolean;
  /** Number of messages that this call acknowledged and that were not acknowledged before. */
  messages: number;
}

/** Statistics of the cache for recent entries. */
export interface EntryCacheInfo {
  readonly usedBytes: number;
  /** Entries found in the cache, entries read from ledgers, times that the cache was full, and evicted bytes. */
  readonly stats: {
    readonly hits: number;
    readonly misses: number;
    readonly evictions: number;
    readonly evictedBytes: number;
  };
  /** Changes the maximum size, and evicts the entries beyond it. */
  resize(bytesMax: number): void;
}

/** The managed ledger whose entries a shadow shows. */
export interface ShadowSource {
  /** Undefined if the managed ledger does not exist. The shadow is then empty. */
  readonly ledger: ManagedLedger | undefined;
  /** Whether the shadow gets new entries. */
  readonly listed: boolean;
  /** Calls `changed` when `listed` has changed, and `lost` once when another broker serves the source. */
  watch(events: { changed(): void; lost(): void }): Disposable;
}

/** Opens managed ledgers. Brokers access storage only through this interface. */
export interface ManagedLedgerFactory {
  /** The cache that all managed ledgers of this factory share. */
  readonly cache: EntryCacheInfo;
  /** Opens a managed ledger, or creates it if it does not exist. A previous owner can no longer write to it. */
  open(name: string, options?: ManagedLedgerOptions): Promise<ManagedLedger>;
  /**
   * Opens a read-only managed ledger with the entries of another one, or creates it if it does not exist. Its cursors
   * are its own.
   */
  openShadow(name: string, source: ShadowSource, options?: ManagedLedgerOptions): Promise<ManagedLedger>;
  exists(name: string): Promise<boolean>;
  delete(name: string): Promise<void>;
  close(): Promise<void>;
}

export interface ManagedLedgerOptions {
  /** Number of bookies that store each ledger. Default: 3. */
  ensembleSize?: number;
  /** Number of copies of each entry. Default: 3. */
  writeQuorum?: number;
  /** Number of copies that must be stored before an entry is acknowledged. Default: 2. */
  ackQuorum?: number;
  /** Number of entries at which a new ledger is created (`managedLedgerMaxEntriesPerLedger`). Default: 50,000. */
  maxEntriesPerLedger?: number;
  /** Size at which a new ledger is created, in bytes (`managedLedgerMaxSizePerLedgerMbytes`). Default: 2048 MiB. */
  maxSizePerLedgerBytes?: number;
  /**
   * Minimum time before a full ledger is replaced, in ms (`managedLedgerMinLedgerRolloverTimeMinutes`). Default: 10
   * minutes.
   */
  minRolloverMs?: number;
  /**
   * Maximum time before a ledger is replaced, in ms (`managedLedgerMaxLedgerRolloverTimeMinutes`). Default: 240
   * minutes.
   */
  maxRolloverMs?: number;
  /** Milliseconds to keep acknowledged ledgers, or -1 for no time limit. Default: 0. */
  retentionMs?: number;
  /** Bytes of acknowledged ledgers to keep, or -1 for no size limit. Default: 0. */
  retentionBytes?: number;
  /** Returns by how much the clock may be ahead, in ms. The retention time is that much longer. Default: 0. */
  clockLeadMs?: (() => number) | undefined;
  /**
   * Maximum number of acknowledged ranges to store per cursor (`managedLedgerMaxUnackedRangesToPersist`). Default:
   * all.
   */
  maxRangesToPersist?: number;
  /** Whether `maxRangesToPersist` counts entries and applies only between ledgers, as in Pulsar 4. Default: false. */
  persistsAcksByLedger?: boolean;
  /** Minimum ms between two writes of a cursor (`managedLedgerDefaultMarkDeleteRateLimit`). Default: 1,000. */
  cursorPersistIntervalMs?: number;
  /**
   * Milliseconds that a change of a cursor waits if it comes too soon after a write, unless a later change stores it
   * (`managedLedgerCursorPositionFlushSeconds`). Default: 0, until the interval has passed.
   */
  cursorFlushMs?: number;
  /** Default: `stored`. */
  batchAcks?: BatchAcks;
  /** Whether a batch is acknowledged once all its parts are. Default: true. */
  combinesBatchAcks?: boolean;
  /**
   * Number of entries at which a cursor gets a new ledger (`managedLedgerCursorMaxEntriesPerLedger`). Default: 50,000.
   */
  cursorMaxEntriesPerLedger?: number;
  /**
   * Time after which a cursor gets a new ledger, in ms (`managedLedgerCursorRolloverTimeInSeconds`). Default:
   * 14,400,000.
   */
  cursorRolloverMs?: number;
  /** When and where closed ledgers are offloaded. Default: they stay on the bookies. */
  offload?: OffloadOptions;
  /** What is added to each entry. Only for entries with messages. Cannot be changed later. Default: nothing. */
  stamps?: EntryStamps;
}

/** The fields of the broker entry metadata. */
export interface EntryStamps {
  /** Whether entries get the time at which they are written. */
  readonly timestamp: boolean;
  /** Whether entries get the number of their last message, counted from 0. */
  readonly index: boolean;
}

/** How long a cursor remembers the acknowledged messages of a partly acknowledged batch. */
export type BatchAcks = "stored" | "until closed" | "ignored";
