import type { Clock, Timer } from "@pulsewire/runtime";
import {
  comparePositions,
  type ManagedCursor,
  type ManagedLedger,
  type Position,
} from "../../../managed-ledger/index.ts";
import { bytesAfter } from "../../limits/backlog-size.ts";
import type { TransactionSettings } from "../../settings/transaction-settings.ts";

/** The cursor that stores the snapshots. It exists only if the topic has been used in a transaction. */
export const TRANSACTION_CURSOR = "pulsar.transactions";

const PROPERTY = "finished";
/** The approximate size of an aborted transaction in a snapshot, in bytes. */
const ABORTED_BYTES = 100;
/** The size up to which a snapshot is always worth storing, in bytes. */
const SMALL_BYTES = 1000;

/** What a topic has to know about transactions whose messages it does not read again when it loads. */
export interface BufferSnapshot {
  /** The aborted transactions, each with the positions of its first aborted message and of its marker. */
  readonly aborted: readonly { readonly id: string; readonly first: Position; readonly marker: Position }[];
  /** Committed transactions without a marker, because the topic was terminated. */
  readonly committed: readonly string[];
}

/** The state of a topic that the next snapshot stores. */
export interface CurrentState {
  /** The last entry that the topic does not have to read again. */
  readonly position: Position;
  /** Number of aborted transactions. */
  readonly aborted: number;
  snapshot(): BufferSnapshot;
}

export interface BufferSnapshotsOptions {
  ledger: ManagedLedger;
  clock: Clock;
  settings: TransactionSettings;
  current(): CurrentState;
}

/**
 * Stores the finished transactions of a topic in the properties of a cursor. The position of the cursor is the last
 * entry that the snapshot covers. When the topic loads, it reads only the later entries.
 *
 * A snapshot contains all aborted transactions whose messages are still stored. So a large one is only written again
 * when the topic has grown by its size, has started another ledger, or closes.
 */
export class BufferSnapshots {
  readonly #options: BufferSnapshotsOptions;
  #cursor: ManagedCursor | undefined;
  #opening: Promise<void> | undefined;
  #timer: Timer | undefined;
  #watch: Disposable | undefined;
  #finishedSince = 0;
  #savedMs = 0;
  /** What the stored snapshot covers. Undefined before `start`. */
  #stored: Pick<CurrentState, "position" | "aborted"> | undefined;

  constructor(options: BufferSnapshotsOptions) {
    this.#options = options;
    this.#cursor = options.ledger.cursors.get(TRANSACTION_CURSOR);
  }

  /** The cursor, which starts at the first entry that the last snapshot does not cover. */
  get cursor(): ManagedCursor | undefined {
    return this.#cursor;
  }

  /** When the last snapshot was stored, in ms since 1970. 0 if none was stored since the topic was loaded. */
  get savedMs(): number {
    return this.#savedMs;
  }

  /** Returns the stored snapshot. */
  read(): BufferSnapshot {
    const stored = this.#cursor?.properties[PROPERTY];
    return stored === undefined ? { aborted: [], committed: [] } : (JSON.parse(stored) as BufferSnapshot);
  }

  /** Creates the cursor if necessary. Rejects with a `ManagedLedgerError`. */
  async prepare(): Promise<void> {
    if (this.#cursor !== undefined) return;
    this.#opening ??= this.#open().finally(() => {
      this.#opening = undefined;
    });
    await this.#opening;
  }

  async #open(): Promise<void> {
    this.#cursor = await this.#options.ledger.openCursor(TRANSACTION_CURSOR, { initialPosition: "latest" });
    this.#savedMs = this.#options.clock.now();
    this.start();
  }

  /** Starts to store snapshots when the topic changes. */
  start(): void {
    const { ledger, current } = this.#options;
    const cursor = this.#cursor as ManagedCursor;
    this.#stored = { position: cursor.markDeleted, aborted: current().aborted };
    cursor.storeFrom(() => {
      const { position, snapshot } = current();
      const finished = snapshot();
      const isEmpty = finished.aborted.length + finished.committed.length === 0;
      return { position, properties: isEmpty ? {} : { [PROPERTY]: JSON.stringify(finished) } };
    });
    this.#watch ??= ledger.onAdvance(() => this.#saveLater());
  }

  /** Called when a transaction has finished. */
  finished(): void {
    this.#finishedSince++;
    if (this.#finishedSince >= this.#options.settings.transactionBufferSnapshotMaxTransactionCount) this.#saveNow();
  }

  /** Releases the entries of finished transactions, and stores a snapshot if that pays. Rejects with a `ManagedLedgerError`. */
  async update(): Promise<void> {
    const cursor = this.#cursor;
    const stored = this.#stored;
    if (cursor === undefined || stored === undefined) return;
    const { ledger, current } = this.#options;
    const { position, aborted } = current();
    this.#finishedSince = 0;
    if (comparePositions(position, cursor.markDeleted) > 0) cursor.acknowledgeCumulative(position);
    const grownBytes = bytesAfter(ledger.ledgers, stored.position) - bytesAfter(ledger.ledgers, position);
    // The next owner should not need a closed ledger, which can be in tiered storage.
    const isInClosedLedger = ledger.nextPosition(stored.position).ledgerId !== ledger.ledgers.at(-1)?.ledgerId;
    const hasGrown = grownBytes > 0 && (isInClosedLedger || aborted * ABORTED_BYTES <= grownBytes + SMALL_BYTES);
    if (hasGrown || aborted < stored.aborted / 2) await this.save();
  }

  /** Stores a snapshot. Rejects with a `ManagedLedgerError`. */
  async save(): Promise<void> {
    const { position, aborted } = this.#options.current();
    await this.#cursor?.flush();
    this.#stored = { position, aborted };
    this.#savedMs = this.#options.clock.now();
  }

  close(): void {
    this.#watch?.[Symbol.dispose]();
    this.#timer?.cancel();
  }

  #saveLater(): void {
    const { clock, settings } = this.#options;
    this.#timer ??= clock.setTimer(settings.transactionBufferSnapshotMinTimeInMillis, () => this.#saveNow());
  }

  #saveNow(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    // Ignore a failure, because the periodic check tries again.
    this.update().catch(() => undefined);
  }
}
