import type { Clock } from "@pulsewire/runtime";
import type { LedgerList } from "../ledger-list.ts";
import type { ManagedLedgerSettings } from "../ledger-settings.ts";
import type {
  AcknowledgeOutcome,
  AckSet,
  BatchAcks,
  DerivedState,
  ManagedCursor,
  ManagedLedger,
  PositionRange,
} from "../managed-ledger.ts";
import { ManagedLedgerError } from "../managed-ledger-error.ts";
import { comparePositions, type Entry, type Position } from "../position.ts";
import { AckState } from "./ack-state.ts";
import { CursorPersister, type PersistPacing } from "./cursor-persister.ts";
import type { CursorRecord } from "./cursor-record.ts";
import type { CursorStore } from "./cursor-store.ts";
import { readPositions } from "./positional-read.ts";
import type { SharedTimers } from "./shared-timers.ts";

/** The part of a managed ledger that its cursors use. */
export interface CursorHost {
  readonly ledger: ManagedLedger;
  readonly clock: Clock;
  readonly cursorTimers: SharedTimers;
  readonly list: LedgerList;
  readonly cursorSettings: Pick<
    ManagedLedgerSettings,
    "maxRangesToPersist" | "persistsAcksByLedger" | "batchAcks" | "combinesBatchAcks"
  > &
    PersistPacing;
  cached(ledgerId: number, entryId: number): Entry | undefined;
  readEntries(ledgerId: number, first: number, last: number): Promise<Entry[]>;
  /** Called when a durable cursor has left a ledger, or is at the last entry of a closed one. */
  onLedgerConsumed(cursor: "left" | "at-end"): void;
  onCursorClosed(cursor: LedgerCursor): void;
  /** Called when another broker has taken over the cursor, and therefore the managed ledger. */
  onCursorFenced(error: ManagedLedgerError): void;
}

export interface LedgerCursorOptions {
  name: string;
  host: CursorHost;
  record: CursorRecord;
  /** Stores the state of the cursor. Undefined for a non-durable cursor. */
  store?: CursorStore;
}

/** Milliseconds since the last read after which a cursor counts as inactive. */
const INACTIVE_AFTER_MS = 60_000;
/**
 * Number of unacknowledged entries at which a cursor counts as inactive (`managedLedgerCursorBackloggedThreshold`). The
 * cache does not keep entries for inactive cursors.
 */
const BACKLOGGED_ENTRIES = 1_000;
/** Maximum number of entries in one read from a ledger. */
const STORED_READ_ENTRIES_MAX = 1_000;

/** A cursor of a managed ledger. Reads entries from the cache if possible, and otherwise from the ledgers. */
export class LedgerCursor implements ManagedCursor {
  readonly name: string;
  readonly durable: boolean;
  markDeletedMs = 0;
  readonly storage: CursorStore | undefined;
  readonly #host: CursorHost;
  readonly #acks: AckState;
  readonly #persister: CursorPersister | undefined;
  #properties: Readonly<Record<string, string>>;
  #derivedState: (() => DerivedState) | undefined;
  #readLedgerId = -1;
  #readEntryId = 0;
  /** Incremented when the read position moves during a read, so that the read's result is discarded. */
  #readEpoch = 0;
  #reading = false;
  /** Starts as a number, so that V8 updates it without allocating memory. */
  #lastActiveMs = 0;
  #lastReadMs = Number.NEGATIVE_INFINITY;
  #closed = false;
  #maxReadPosition: () => Position = () => this.#host.ledger.lastConfirmed;
  #acknowledgedListener: (() => void) | undefined;

  constructor({ name, host, record, store }: LedgerCursorOptions) {
    this.name = name;
    this.durable = store !== undefined;
    this.storage = store;
    this.#host = host;
    this.#acks = new AckState(host.list, record.markDeleted, host.cursorSettings);
    this.#acks.restore(record);
    this.#properties = record.properties;
    this.#lastActiveMs = record.lastActiveMs;
    if (store !== undefined) {
      this.#persister = new CursorPersister({
        clock: host.clock,
        timers: host.cursorTimers,
        store,
        pacing: () => host.cursorSettings,
        record: () => this.record(),
        onFenced: (error) => host.onCursorFenced(error),
      });
    }
    this.rewind();
  }

  get closed(): boolean {
    return this.#closed;
  }

  get ledger(): ManagedLedger {
    return this.#host.ledger;
  }

  get markDeleted(): Position {
    return this.#acks.markDeleted;
  }

  get readPosition(): Position {
    return this.#host.list.atOrAfter({ ledgerId: this.#readLedgerId, entryId: this.#readEntryId });
  }

  get properties(): Readonly<Record<string, string>> {
    return this.#properties;
  }

  get backlogEntries(): number {
    return this.#acks.backlogEntries;
  }

  get deletedRanges(): readonly PositionRange[] {
    return this.#acks.ranges;
  }

  get canStoreAllAcks(): boolean {
    return !this.#acks.hasMoreRangesThan(this.#host.cursorSettings.maxRangesToPersist);
  }

  get lastActiveMs(): number {
    return this.#lastActiveMs;
  }

  /** Whether the cursor has been read recently and has a small backlog. The cache keeps entries for active cursors. */
  get isActive(): boolean {
    if (this.#closed || this.#host.clock.monotonicMs() - this.#lastReadMs > INACTIVE_AFTER_MS) return false;
    const { list } = this.#host;
    return list.count(list.previous(this.readPosition), list.lastEntry()) <= BACKLOGGED_ENTRIES;
  }

  hasMoreEntries(): boolean {
    const max = this.#maxReadPosition();
    if (this.#readLedgerId === max.ledgerId) return this.#readEntryId <= max.entryId;
    if (this.#readLedgerId > max.ledgerId) return false;
    // The ledgers in between can be empty.
    const next = this.readPosition;
    return this.#host.list.has(next) && comparePositions(next, max) <= 0;
  }

  limitReads(maxReadPosition: () => Position): void {
    this.#maxReadPosition = maxReadPosition;
  }

  onAcknowledged(listener: () => void): void {
    this.#acknowledgedListener = listener;
  }

  read(maxEntries: number, maxBytes: number): Entry[] | Promise<Entry[]> {
    if (this.#closed) throw new ManagedLedgerError("Closed", `cursor ${this.name} is closed`);
    if (this.#reading) throw new Error(`cursor ${this.name}: a read is already in progress`);
    this.#lastReadMs = this.#host.clock.monotonicMs();
    const entries: Entry[] = [];
    const isIncomplete = this.#takeCached(entries, maxEntries, maxBytes);
    if (!isIncomplete || entries.length > 0) return entries;
    return this.#readStored(maxEntries, maxBytes);
  }

  readAt(positions: readonly Position[]): Entry[] | Promise<Entry[]> {
    return readPositions(this.#host, this.#acks, positions);
  }

  averageEntryBytes(ledgerId: number): number {
    const slot = this.#host.list.get(ledgerId);
    return slot === undefined || slot.entries === 0 ? 1 : Math.max(1, slot.sizeBytes / slot.entries);
  }

  acknowledgeCumulative(position: Position, ackSet?: AckSet): void {
    const before = this.markDeleted;
    this.#acks.acknowledgeUpTo(position, ackSet);
    this.#afterAcknowledge(before);
  }

  acknowledge(
    position: Position,
    ackSet?: AckSet,
    batchSize?: number,
    kept?: BatchAcks,
    nowMs?: number,
  ): AcknowledgeOutcome {
    const before = this.markDeleted;
    const size = batchSize ?? (ackSet && this.#host.cached(position.ledgerId, position.entryId)?.messageCount);
    const outcome = this.#acks.acknowledge(position, ackSet, size, kept);
    if (outcome.completed || outcome.messages > 0) this.#afterAcknowledge(before, nowMs);
    return outcome;
  }

  isAcknowledged({ ledgerId, entryId }: Position): boolean {
    return this.#acks.has(ledgerId, entryId);
  }

  hasAllParts(position: Position): boolean {
    return this.#acks.hasAllParts(position);
  }

  ackSetOf(position: Position): AckSet | undefined {
    return this.#acks.ackSetOf(position);
  }

  rewind(): void {
    this.#readEpoch++;
    const { ledgerId, entryId } = this.#host.list.next(this.markDeleted);
    this.#readLedgerId = ledgerId;
    this.#readEntryId = this.#acks.nextUnacked(ledgerId, entryId);
  }

  continueAfter(position: Position): void {
    const next = this.#host.list.next(position);
    if (comparePositions(next, this.readPosition) <= 0) return;
    this.#readEpoch++;
    this.#readLedgerId = next.ledgerId;
    this.#readEntryId = this.#acks.nextUnacked(next.ledgerId, next.entryId);
  }

  async reset(position: Position): Promise<void> {
    const { list } = this.#host;
    const target = comparePositions(position, list.lastEntry()) > 0 ? list.next(list.lastEntry()) : position;
    this.#acks.reset(list.previous(list.atOrAfter(target)));
    this.#lastActiveMs = this.#host.clock.now();
    this.rewind();
    this.#persister?.changed();
    await this.#persister?.flush();
  }

  touch(): void {
    this.#lastActiveMs = this.#host.clock.now();
  }

  nextUnacknowledged(position: Position): Position {
    const { list } = this.#host;
    const first = list.next(this.markDeleted);
    for (let at = comparePositions(position, first) < 0 ? first : position; ;) {
      const entryId = this.#acks.nextUnacked(at.ledgerId, at.entryId);
      if (entryId === at.entryId || !list.has(at)) return at;
      at = list.next({ ledgerId: at.ledgerId, entryId: entryId - 1 });
    }
  }

  skip(count: number): void {
    if (count >= this.backlogEntries) {
      this.clearBacklog();
      return;
    }
    const { list } = this.#host;
    if (count <= 0) return;
    // Acknowledged ranges lie in between, and each moves the end by its length. A count can be too large to step through.
    let rank = list.rank(this.markDeleted) + count;
    for (const { lowerExclusive, upperInclusive } of this.deletedRanges) {
      if (list.rank(lowerExclusive) >= rank) break;
      rank += list.count(lowerExclusive, upperInclusive);
    }
    this.acknowledgeCumulative(list.atRank(rank) as Position);
  }

  clearBacklog(): void {
    this.acknowledgeCumulative(this.#host.list.lastEntry());
  }

  async setProperties(properties: Readonly<Record<string, string>>): Promise<void> {
    this.#properties = { ...properties };
    this.#persister?.changed();
    await this.#persister?.flush();
  }

  storeFrom(state: () => DerivedState): void {
    this.#derivedState = state;
  }

  async flush(): Promise<void> {
    if (this.#derivedState !== undefined) this.#persister?.changed();
    await this.#persister?.flush();
  }

  async dropHistory(): Promise<void> {
    await this.#persister?.dropHistory();
  }

  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    await this.#persister?.close();
    this.#host.onCursorClosed(this);
  }

  /** Stops storing the cursor, because another broker has taken over. */
  abandon(): void {
    this.#closed = true;
    this.#persister?.abandon();
  }

  /** Deletes the stored cursor. */
  async delete(): Promise<void> {
    this.#closed = true;
    await this.#persister?.delete();
  }

  /** Moves the cursor forward if its position is in a ledger that has been deleted from the start of the list. */
  onTrimmed(): void {
    const before = this.markDeleted;
    this.#acks.leaveDeletedLedgers();
    if (before !== this.markDeleted) {
      this.#skipAcknowledged();
      this.#moved();
    }
  }

  record(): CursorRecord {
    if (this.#derivedState !== undefined) {
      const { position, properties } = this.#derivedState();
      this.#properties = properties;
      return { markDeleted: position, acked: [], partial: [], properties, lastActiveMs: this.#lastActiveMs };
    }
    const { maxRangesToPersist, persistsAcksByLedger } = this.#host.cursorSettings;
    // List the fields, because a spread with further fields is much slower.
    const { markDeleted, acked, partial } = this.#acks.record(maxRangesToPersist, persistsAcksByLedger);
    return { markDeleted, acked, partial, properties: this.#properties, lastActiveMs: this.#lastActiveMs };
  }

  #reportConsumed(before: Position, mark: Position): void {
    const { list } = this.#host;
    if (before.ledgerId !== mark.ledgerId) this.#host.onLedgerConsumed("left");
    else if (mark.ledgerId !== list.last?.ledgerId && mark.entryId + 1 === list.get(mark.ledgerId)?.entries) {
      this.#host.onLedgerConsumed("at-end");
    }
  }

  #afterAcknowledge(before: Position, nowMs: number = this.#host.clock.now()): void {
    const mark = this.markDeleted;
    this.#lastActiveMs = nowMs;
    if (before !== mark) {
      this.markDeletedMs = this.#lastActiveMs;
      this.#skipAcknowledged();
      if (this.durable) this.#reportConsumed(before, mark);
    }
    this.#moved();
  }

  #moved(): void {
    if (this.#derivedState === undefined) this.#persister?.changed();
    this.#acknowledgedListener?.();
  }

  /** Moves the read position forward if it is behind the mark-delete position. */
  #skipAcknowledged(): void {
    const mark = this.markDeleted;
    const behind =
      this.#readLedgerId < mark.ledgerId || (this.#readLedgerId === mark.ledgerId && this.#readEntryId <= mark.entryId);
    if (behind) this.rewind();
  }

  /** Reads cached entries into `entries`. Returns true if the next entry to read is not cached. */
  #takeCached(entries: Entry[], maxEntries: number, maxBytes: number): boolean {
    const { list } = this.#host;
    const max = this.#maxReadPosition();
    let bytes = 0;
    let { ledgerId, entryId } = this.readPosition;
    let slot = list.get(ledgerId);
    while (slot !== undefined && entries.length < maxEntries) {
      entryId = this.#acks.nextUnacked(ledgerId, entryId);
      if (ledgerId > max.ledgerId || (ledgerId === max.ledgerId && entryId > max.entryId)) break;
      if (entryId >= slot.entries) {
        if (slot === list.last) break;
        ({ ledgerId, entryId } = list.next({ ledgerId, entryId: slot.entries }));
        slot = list.get(ledgerId);
        continue;
      }
      const entry = this.#host.cached(ledgerId, entryId);
      this.#readLedgerId = ledgerId;
      this.#readEntryId = entryId;
      if (entry === undefined) return true;
      if (entries.length > 0 && bytes + entry.data.length > maxBytes) return false;
      entries.push(entry);
      bytes += entry.data.length;
      entryId++;
    }
    this.#readLedgerId = ledgerId;
    this.#readEntryId = entryId;
    return false;
  }

  async #readStored(maxEntries: number, maxBytes: number): Promise<Entry[]> {
    this.#reading = true;
    try {
      for (;;) {
        const epoch = this.#readEpoch;
        const { ledgerId, entryId } = this.readPosition;
        const stored = await this.#host.readEntries(ledgerId, entryId, this.#lastToRead(maxEntries, maxBytes));
        // Discard the stored entries if the read position has moved during the read, and read again.
        const entries = epoch === this.#readEpoch ? this.#takeStored(stored, maxBytes) : [];
        if (entries.length > 0) return entries;
        const isIncomplete = this.#takeCached(entries, maxEntries, maxBytes);
        if (!isIncomplete || entries.length > 0) return entries;
      }
    } finally {
      this.#reading = false;
    }
  }

  /** Returns the last entry id to request. Limits the request to the current ledger and to about `maxBytes`. */
  #lastToRead(maxEntries: number, maxBytes: number): number {
    const { ledgerId, entryId } = this.readPosition;
    const slot = this.#host.list.get(ledgerId);
    if (slot === undefined || slot.entries === 0) return entryId;
    const averageBytes = this.averageEntryBytes(ledgerId);
    const count = Math.max(1, Math.min(maxEntries, STORED_READ_ENTRIES_MAX, Math.floor(maxBytes / averageBytes)));
    const max = this.#maxReadPosition();
    const end = ledgerId === max.ledgerId ? Math.min(slot.entries, max.entryId + 1) : slot.entries;
    return Math.max(entryId, Math.min(entryId + count, end) - 1);
  }

  #takeStored(stored: readonly Entry[], maxBytes: number): Entry[] {
    const entries: Entry[] = [];
    let bytes = 0;
    for (const entry of stored) {
      this.#readLedgerId = entry.ledgerId;
      this.#readEntryId = entry.entryId;
      if (entries.length > 0 && bytes + entry.data.length > maxBytes) return entries;
      this.#readEntryId++;
      if (this.#acks.has(entry.ledgerId, entry.entryId)) continue;
      entries.push(entry);
      bytes += entry.data.length;
    }
    return entries;
  }
}
