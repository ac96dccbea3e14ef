import { microtask, type NodeId, Ring, type Timer } from "@pulsewire/runtime";
import type { LedgerEntry } from "../wire/ledger-entry.ts";
import type { ResultCode } from "../wire/result-code.ts";
import type { BookieLink } from "./bookie-link.ts";
import type { BookiePool } from "./bookie-pool.ts";
import { BookKeeperError } from "./bookkeeper-error.ts";
import { EnsembleChange } from "./ensemble-change.ts";
import { type LedgerMetadata, lastFragment, withMovedCopies } from "./ledger-metadata.ts";
import type { LedgerMetadataStore, VersionedLedgerMetadata } from "./ledger-metadata-store.ts";
import { type AddOwner, type LedgerAppendListener, PendingAdd } from "./pending-add.ts";

export interface LedgerWriterOptions {
  pool: BookiePool;
  store: LedgerMetadataStore;
  ledger: VersionedLedgerMetadata;
  /**
   * The last confirmed entry and the total payload size up to that entry. Set only by a ledger recovery. Default: an
   * empty ledger.
   */
  recovery?: { lastConfirmed: number; lengthBytes: number };
}

/**
 * - `changing`: the writer is replacing bookies. Appends are accepted, but no entry is acknowledged.
 * - `closed`, `failed`: the writer never accepts appends again. A failed writer can still close its ledger.
 */
type WriterState =
  | { kind: "open" }
  | { kind: "changing" }
  | { kind: "closing" }
  | { kind: "closed" }
  | { kind: "failed"; error: BookKeeperError };

const OPEN: WriterState = { kind: "open" };
const CHANGING: WriterState = { kind: "changing" };

/**
 * The only writer of a ledger.
 *
 * Entry n is stored on `writeQuorum` consecutive members of the ensemble, starting at index n mod ensemble size. The
 * writer acknowledges an entry once `ackQuorum` bookies have confirmed it and all earlier entries are acknowledged.
 */
export class LedgerWriter implements AddOwner {
  readonly ledgerId: number;
  readonly recovery: boolean;
  readonly #pool: BookiePool;
  readonly #store: LedgerMetadataStore;
  readonly #pending = new Ring<PendingAdd>();
  /** Members of the ensemble that must be replaced. */
  readonly #failedBookies = new Set<NodeId>();
  /** The failed bookies that stay in the ensemble if no replacement is available. */
  readonly #suspects = new Set<NodeId>();
  readonly #bookieWatch: Disposable;
  readonly #writeQuorum: number;
  readonly #ackQuorum: number;
  /**
   * The LAC when a recovery first replaced a bookie. Later entries carry it, or they could leave too few copies:
   * 1. A recovery replaces a bookie, but stores the new ensemble only when it closes the ledger.
   * 2. It confirms entries with the help of the new bookie, and fails before the close.
   * 3. The next recovery trusts the higher LAC, and does not copy these entries to the stored ensemble.
   */
  #recoveryLac: number | undefined;
  #ledger: VersionedLedgerMetadata;
  #ensemble: readonly NodeId[];
  #links: readonly BookieLink[];
  #state: WriterState = OPEN;
  #nextEntryId: number;
  #lastConfirmed: number;
  #lengthBytes: number;
  #acknowledgedBytes: number;
  #change: Promise<void> = Promise.resolve();
  #closing: Promise<void> | undefined;
  readonly #quorumTimeoutMs: number;
  #quorumTimer: Timer | undefined;
  #onFailed: (error: BookKeeperError) => void = () => undefined;

  constructor(options: LedgerWriterOptions) {
    this.#pool = options.pool;
    this.#store = options.store;
    this.#ledger = options.ledger;
    this.ledgerId = options.ledger.ledgerId;
    this.recovery = options.recovery !== undefined;
    this.#quorumTimeoutMs = options.pool.addQuorumTimeoutMs;
    this.#writeQuorum = this.metadata.writeQuorum;
    this.#ackQuorum = this.metadata.ackQuorum;
    this.#lastConfirmed = options.recovery?.lastConfirmed ?? -1;
    this.#nextEntryId = this.#lastConfirmed + 1;
    this.#lengthBytes = options.recovery?.lengthBytes ?? 0;
    this.#acknowledgedBytes = this.#lengthBytes;
    this.#ensemble = lastFragment(this.metadata).bookies;
    this.#links = this.#ensemble.map((bookie) => this.#pool.link(bookie));
    // Watch for lost bookies, because an idle writer sends no requests and would not notice the loss. The bookie would
    // stay in the ledger's ensemble, and auto-recovery would treat the writer as dead.
    this.#bookieWatch = this.#pool.onBookieLost((bookie) => this.suspect(bookie));
  }

  /** The ledger's metadata as last read or written by this writer. */
  get metadata(): LedgerMetadata {
    return this.#ledger.metadata;
  }

  /** The last add confirmed (LAC): the id of the last acknowledged entry, or -1 if no entry has been acknowledged. */
  get lastConfirmed(): number {
    return this.#lastConfirmed;
  }

  /** Total payload size of all acknowledged entries. */
  get lengthBytes(): number {
    return this.#acknowledgedBytes;
  }

  /** Number of appends that are not acknowledged yet. */
  get pendingCount(): number {
    return this.#pending.length;
  }

  /** The error that stopped the writer, or `undefined` if it has not failed. */
  get failure(): BookKeeperError | undefined {
    return this.#state.kind === "failed" ? this.#state.error : undefined;
  }

  /**
   * Sets the function to call when the writer fails. It is called once, after all pending appends have failed. If the
   * writer has already failed, it is called immediately.
   */
  onFailed(listener: (error: BookKeeperError) => void): void {
    this.#onFailed = listener;
    if (this.#state.kind === "failed") listener(this.#state.error);
  }

  /**
   * Appends one entry. Returns its id, or -1 if the writer no longer accepts appends. Notifies the listener when the
   * entry has been acknowledged or has failed. Entries are acknowledged in the order of the calls.
   * @param payload The array is not copied, so it must not be modified afterwards.
   */
  append(payload: Uint8Array, listener: LedgerAppendListener): number {
    if (this.#state !== OPEN && this.#state !== CHANGING) return this.#rejectAppend(listener);
    const entryId = this.#nextEntryId++;
    const ledgerId = this.ledgerId;
    const lac = this.#recoveryLac ?? this.#lastConfirmed;
    this.#lengthBytes += payload.length;
    const lengthBytes = this.#lengthBytes;
    const crc32c = this.#pool.digest.of(ledgerId, entryId, lac, lengthBytes, payload);
    const entry: LedgerEntry = { ledgerId, entryId, lac, lengthBytes, crc32c, payload };
    const add = new PendingAdd(entry, this, listener);
    this.#pending.push(add);
    this.#send(add);
    if (this.#quorumTimeoutMs >= 0 && this.#quorumTimer === undefined) this.#watchQuorum();
    return entryId;
  }

  /** Handles a bookie's response to an add. */
  onAddResult(add: PendingAdd, link: BookieLink, code: ResultCode): void {
    const slot = this.#links.indexOf(link);
    // Ignore the response of a bookie that has been replaced.
    if (slot < 0) return;
    if (code !== "Ok") {
      this.#bookieFailed(link.bookie, code);
      return;
    }
    const place = this.#placeOf(slot, add.entry.entryId);
    if (place >= this.#writeQuorum) return;
    add.addCopy(place);
    if (add.copies >= this.#ackQuorum) this.#acknowledge();
  }

  /**
   * Replaces a lost or slow bookie if another bookie is available. Responses of the old bookie count until it is
   * replaced.
   */
  suspect(bookie: NodeId): void {
    if (!this.#ensemble.includes(bookie) || this.#failedBookies.has(bookie)) return;
    if (this.#state !== OPEN && this.#state !== CHANGING) return;
    this.#failedBookies.add(bookie);
    this.#suspects.add(bookie);
    if (this.#state === OPEN) this.#startEnsembleChange();
  }

  /**
   * Closes the ledger at the LAC. Pending appends fail with `LedgerClosed`.
   *
   * Rejects with a `BookKeeperError`:
   * - `LedgerFenced`: another client is recovering the ledger, or has closed or deleted it.
   * - `LedgerClosed`: the writer was abandoned.
   * - `MetadataUnavailable`: the metadata store did not confirm the change. If the ledger is still open, the writer
   *   continues, and otherwise it fails. The caller can retry in both cases.
   */
  close(): Promise<void> {
    this.#closing ??= this.#close().catch((error: unknown) => {
      this.#closing = undefined;
      throw error;
    });
    return this.#closing;
  }

  /**
   * Stops writing without closing the ledger. Used if the ledger has been deleted or has another owner. Pending appends
   * fail with `LedgerClosed`, and the ledger's metadata stays unchanged.
   */
  abandon(): void {
    if (this.#state.kind === "closed" || this.#state.kind === "failed") return;
    this.#stopWatching();
    this.#state = { kind: "closed" };
    if (this.#pending.length === 0) return;
    const detail = `cannot append to ledger ${this.ledgerId}: its writer was abandoned`;
    this.#failPending(new BookKeeperError("LedgerClosed", detail));
  }

  async #close(): Promise<void> {
    while (this.#state === CHANGING) await this.#change;
    const before = this.#state;
    // Reject if the writer was abandoned. Such a writer no longer decides where the ledger ends, so it must not report
    // the ledger as closed.
    if (before.kind === "closed") {
      const detail = `cannot close ledger ${this.ledgerId}: its writer was abandoned; open the ledger to recover it`;
      throw new BookKeeperError("LedgerClosed", detail);
    }
    this.#state = { kind: "closing" };
    try {
      await this.#writeClosed();
    } catch (error) {
      await this.#handleFailedClose(this.#writerErrorOf(error), before);
    }
    this.#stopWatching();
    this.#state = { kind: "closed" };
    if (this.#pending.length === 0) return;
    const reason = "the ledger was closed before the entry was confirmed; append to a new ledger";
    this.#failPending(new BookKeeperError("LedgerClosed", `cannot append to ledger ${this.ledgerId}: ${reason}`));
  }

  /**
   * Handles a failed attempt to close the ledger. Returns normally if the ledger is closed nevertheless, and throws
   * otherwise.
   *
   * The writer must read the ledger's state before it acknowledges another entry. Otherwise it could lose an entry:
   * 1. The metadata store closes the ledger, but its response is lost.
   * 2. The writer continues and acknowledges another entry.
   * 3. That entry is after the end of the closed ledger, so no reader can read it.
   */
  async #handleFailedClose(failure: BookKeeperError, before: WriterState): Promise<void> {
    if (before.kind === "failed") {
      this.#state = before;
      throw failure;
    }
    if (failure.code !== "MetadataUnavailable") this.#fail(failure);
    else {
      try {
        const found = await this.#store.read(this.ledgerId);
        if (this.#adoptIfClosed(found)) return;
      } catch (error) {
        this.#fail(this.#writerErrorOf(error));
        throw failure;
      }
      // Do not continue if the writer has failed or was abandoned meanwhile. Its failed entries would leave a gap.
      if (this.#state.kind !== "closing") throw failure;
      this.#state = before;
      if (this.#failedBookies.size > 0) this.#startEnsembleChange();
      else this.#acknowledge();
    }
    throw failure;
  }

  #send(add: PendingAdd): void {
    const links = this.#links;
    const first = add.entry.entryId % links.length;
    for (let i = 0; i < this.#writeQuorum; i++) {
      const slot = first + i;
      (links[slot < links.length ? slot : slot - links.length] as BookieLink).add(add);
    }
  }

  /**
   * Returns a slot's place in an entry's write quorum. The result is at least `writeQuorum` if the slot does not store
   * the entry.
   */
  #placeOf(slot: number, entryId: number): number {
    const size = this.#ensemble.length;
    const place = slot - (entryId % size);
    return place < 0 ? place + size : place;
  }

  #acknowledge(): void {
    // Check the state on every pass, because a listener may close the ledger.
    while (this.#state === OPEN) {
      const add = this.#pending.at(0);
      if (add === undefined || add.copies < this.#ackQuorum) return;
      this.#pending.shift();
      this.#lastConfirmed = add.entry.entryId;
      this.#acknowledgedBytes = add.entry.lengthBytes;
      add.listener.onAcknowledged(add.entry.entryId);
    }
  }

  /** Starts the timeout of the oldest pending append. If that append is still pending afterwards, the writer fails. */
  #watchQuorum(): void {
    const timeoutMs = this.#quorumTimeoutMs;
    const first = this.#pending.at(0)?.entry.entryId;
    if (first === undefined) return;
    this.#quorumTimer = this.#pool.clock.setTimer(timeoutMs, () => {
      this.#quorumTimer = undefined;
      const waiting = this.#pending.at(0)?.entry.entryId;
      if (waiting !== first) this.#watchQuorum();
      else
        this.#fail(
          new BookKeeperError(
            "AddQuorumTimeout",
            `cannot store entry ${this.ledgerId}:${first}: fewer than ${this.#ackQuorum} bookies confirmed it ` +
              `within ${timeoutMs} ms; check that enough bookies are running`,
          ),
        );
    });
  }

  #rejectAppend(listener: LedgerAppendListener): number {
    const error =
      this.#state.kind === "failed"
        ? this.#state.error
        : new BookKeeperError(
            "LedgerClosed",
            `cannot append to ledger ${this.ledgerId}: its writer is ${this.#state.kind}; append to a new ledger`,
          );
    microtask(() => listener.onFailed(error));
    return -1;
  }

  #bookieFailed(bookie: NodeId, code: ResultCode): void {
    if (this.#state.kind === "failed" || this.#state.kind === "closed") return;
    if (code === "LedgerFenced" || code === "NoSuchLedger") {
      const answer = `bookie ${bookie} responded with ${code}`;
      const detail = `cannot append to ledger ${this.ledgerId}: another client has taken over the ledger (${answer})`;
      this.#fail(new BookKeeperError("LedgerFenced", detail));
      return;
    }
    this.#failedBookies.add(bookie);
    this.#suspects.delete(bookie);
    if (this.#state === OPEN) this.#startEnsembleChange();
  }

  #startEnsembleChange(): void {
    this.#state = CHANGING;
    this.#change = this.#changeEnsemble().catch((error: unknown) => {
      if (this.#state === CHANGING) this.#fail(this.#writerErrorOf(error));
    });
  }

  // Replaces the failed bookies. The writer acknowledges no entries in the meantime, because the new fragment starts
  // directly after the current LAC.
  async #changeEnsemble(): Promise<void> {
    const [pool, store, writeQuorum, recovery] = [this.#pool, this.#store, this.#writeQuorum, this.recovery];
    const change = new EnsembleChange({ pool, store, writeQuorum, recovery });
    const before = this.#ensemble;
    let ensemble = before;
    // Repeat for bookies that fail during the change. `replace` skips those that are no longer in the ensemble.
    while (this.#failedBookies.size > 0) {
      const [failed, suspects] = [new Set(this.#failedBookies), new Set(this.#suspects)];
      this.#failedBookies.clear();
      this.#suspects.clear();
      const next = await change.replace(ensemble, failed, suspects);
      if (next === undefined) continue;
      ensemble = next;
      if (recovery) this.#recoveryLac ??= this.#lastConfirmed;
      const ledger = await change.commit(this.#ledger, { firstEntryId: this.#lastConfirmed + 1, bookies: ensemble });
      if (this.#state !== CHANGING) return;
      this.#ledger = ledger;
    }
    this.#useEnsemble(before, ensemble);
  }

  #useEnsemble(before: readonly NodeId[], ensemble: readonly NodeId[]): void {
    this.#ensemble = ensemble;
    this.#links = ensemble.map((bookie) => this.#pool.link(bookie));
    for (const add of this.#pending) {
      for (let slot = 0; slot < ensemble.length; slot++) {
        if (ensemble[slot] === before[slot]) continue;
        const place = this.#placeOf(slot, add.entry.entryId);
        if (place >= this.#writeQuorum) continue;
        add.removeCopy(place);
        (this.#links[slot] as BookieLink).add(add);
      }
    }
    this.#state = OPEN;
    this.#acknowledge();
  }

  async #writeClosed(): Promise<void> {
    for (;;) {
      const closed: LedgerMetadata = {
        ...this.metadata,
        state: "CLOSED",
        lastEntryId: this.#lastConfirmed,
        lengthBytes: this.#acknowledgedBytes,
      };
      const ledger = await this.#store.update(this.#ledger, closed);
      if (ledger !== undefined) {
        this.#ledger = ledger;
        return;
      }
      const found = await this.#store.read(this.ledgerId);
      if (this.#adoptIfClosed(found)) return;
      const metadata = withMovedCopies(this.metadata, found.metadata);
      this.#ledger = { ...this.#ledger, metadata, version: found.version };
    }
  }

  /**
   * Returns whether the ledger is already closed at the expected entry. If so, adopts the stored metadata. Throws
   * `LedgerFenced` if another client is recovering the ledger or has closed it at a different entry.
   */
  #adoptIfClosed(found: VersionedLedgerMetadata): boolean {
    const { state, lastEntryId } = found.metadata;
    if (state === "CLOSED" && (this.recovery || lastEntryId === this.#lastConfirmed)) {
      // Adopt the stored end, because the first client to close a ledger decides where it ends.
      this.#ledger = found;
      this.#lastConfirmed = lastEntryId ?? -1;
      this.#acknowledgedBytes = found.metadata.lengthBytes;
      return true;
    }
    if (state === this.metadata.state) return false;
    const detail = `cannot close ledger ${this.ledgerId}: another client has changed the ledger's state to ${state}`;
    throw new BookKeeperError("LedgerFenced", detail);
  }

  /**
   * Converts an error from the metadata store. A missing ledger becomes `LedgerFenced`, because only a client that has
   * taken over the ledger would delete it. `#bookieFailed` handles a bookie's response in the same way.
   */
  #writerErrorOf(cause: unknown): BookKeeperError {
    const error = BookKeeperError.from(cause);
    if (error.code !== "NoSuchLedger" || this.recovery) return error;
    const detail = `cannot write to ledger ${this.ledgerId}: another client has deleted the ledger`;
    return new BookKeeperError("LedgerFenced", detail, { cause });
  }

  #fail(error: BookKeeperError): void {
    if (this.#state.kind === "failed") return;
    this.#stopWatching();
    this.#state = { kind: "failed", error };
    this.#failPending(error);
    this.#onFailed(error);
    this.#pool.observer?.onWriterFailed(error);
  }

  #stopWatching(): void {
    this.#bookieWatch[Symbol.dispose]();
    this.#quorumTimer?.cancel();
  }

  #failPending(error: BookKeeperError): void {
    for (;;) {
      const add = this.#pending.shift();
      if (add === undefined) return;
      add.listener.onFailed(error);
    }
  }
}
