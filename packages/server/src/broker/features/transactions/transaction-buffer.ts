import { encodeEntry, MarkerType } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import {
  comparePositions,
  type Entry,
  type ManagedLedger,
  ManagedLedgerError,
  type Position,
} from "../../../managed-ledger/index.ts";
import { readRemaining } from "../../../managed-ledger/read-remaining.ts";
import type { TransactionSettings } from "../../settings/transaction-settings.ts";
import {
  formatTransactionId,
  parseTransactionId,
  type TransactionAction,
  type TransactionId,
  transactionIdOf,
} from "../../subscription/transaction-id.ts";
import type { TransactionCounts } from "../../topic/topic-statistics.ts";
import { BufferSnapshots, type CurrentState } from "./buffer-snapshots.ts";

/** The producer name in Pulsar's markers. */
const MARKER_PRODUCER = "pulsar.txn.marker";
const NO_PAYLOAD = new Uint8Array(0);

export interface TransactionBufferOptions {
  ledger: ManagedLedger;
  clock: Clock;
  settings: TransactionSettings;
  /** Called with the first message of a transaction, and for each open transaction when the topic loads. */
  onJoined(id: TransactionId): void;
  /** Called when consumers may be able to read more entries. */
  onReadable(): void;
}

/** The aborted messages of a transaction. */
interface AbortedMessages {
  /** The first aborted message. Earlier messages with the same id were committed before. */
  readonly first: Position;
  readonly marker: Position;
}

/**
 * The messages of transactions in one topic. They are stored like all others. Consumers can read up to the first message
 * of the oldest open transaction. A marker after the messages commits or aborts them, and consumers skip aborted ones.
 */
export class TransactionBuffer {
  readonly snapshots: BufferSnapshots;
  readonly #options: TransactionBufferOptions;
  /** The position of the first message of each open transaction, in order of position. */
  readonly #open = new Map<string, Position>();
  readonly #aborted = new Map<string, AbortedMessages>();
  /** Committed transactions without a marker, because the topic was terminated. */
  readonly #unmarked = new Set<string>();
  /** Transactions that ended without a marker, and are not in a stored snapshot yet. */
  readonly #unsaved = new Set<string>();
  /** The first ledger of the topic when aborted transactions were last forgotten. */
  #firstLedgerId = -1;
  readonly #endings = new Map<string, Promise<void>>();
  /** The last position that consumers can read. Undefined if no transaction is open. */
  #maxRead: Position | undefined;
  #committedCount = 0;
  #abortedCount = 0;

  constructor(options: TransactionBufferOptions) {
    this.#options = options;
    const { ledger, clock, settings } = options;
    this.snapshots = new BufferSnapshots({ ledger, clock, settings, current: () => this.#current() });
  }

  /** The last position that consumers can read. */
  get maxReadPosition(): Position {
    return this.#maxRead ?? this.#options.ledger.lastConfirmed;
  }

  get counts(): TransactionCounts {
    return { ongoing: this.#open.size, committed: this.#committedCount, aborted: this.#abortedCount };
  }

  /** Number of aborted transactions whose messages are still stored. */
  get abortedStored(): number {
    return this.#aborted.size;
  }

  /** Returns the first message of an open transaction, and whether the transaction was aborted. */
  stateOf(id: TransactionId): { first: Position | undefined; aborted: boolean } {
    const key = formatTransactionId(id);
    return { first: this.#open.get(key), aborted: this.#aborted.has(key) };
  }

  /** Restores the transactions of a topic that has been used in one. */
  async recover(): Promise<void> {
    const { cursor } = this.snapshots;
    if (cursor === undefined) return;
    const { aborted, committed } = this.snapshots.read();
    for (const { id, first, marker } of aborted) this.#aborted.set(id, { first, marker });
    for (const key of committed) this.#unmarked.add(key);
    await readRemaining(cursor, (entry) => this.#replay(entry));
    this.#limitReads();
    this.snapshots.start();
    for (const key of this.#open.keys()) this.#options.onJoined(parseTransactionId(key));
  }

  /** Called when a message of a transaction has been stored. */
  stored(id: TransactionId, position: Position): void {
    if (this.hold(id, position)) this.#options.onJoined(id);
  }

  /** Holds back consumers from a message on, until its transaction ends. Returns whether it is the first message. */
  hold(id: TransactionId, position: Position): boolean {
    const isFirst = this.#add(formatTransactionId(id), position);
    if (isFirst) this.#limitReads();
    return isFirst;
  }

  /**
   * Commits or aborts the messages of a transaction. Does nothing if the topic has no messages of it, or if they are
   * already committed or aborted. Rejects with a `ManagedLedgerError`.
   */
  end(id: TransactionId, action: TransactionAction): Promise<void> {
    const key = formatTransactionId(id);
    if (!this.has(id)) return Promise.resolve();
    return this.#endings.getOrInsertComputed(key, () =>
      this.#end(id, key, action).finally(() => this.#endings.delete(key)),
    );
  }

  /** Returns whether the topic has messages of a transaction that has not ended. */
  has(id: TransactionId): boolean {
    const key = formatTransactionId(id);
    return this.#open.has(key) || this.#unsaved.has(key);
  }

  /** Returns whether a message belongs to an aborted transaction. */
  isAborted(entry: Entry): boolean {
    if (this.#aborted.size === 0 || entry.metadata.txnidLeastBits === undefined) return false;
    const id = transactionIdOf(entry.metadata);
    const aborted = id && this.#aborted.get(formatTransactionId(id));
    return aborted !== undefined && comparePositions(entry, aborted.first) >= 0;
  }

  async #end(id: TransactionId, key: string, action: TransactionAction): Promise<void> {
    if (!this.#unsaved.has(key)) {
      const position = await this.#appendMarker(id, action);
      this.#finish(key, action, position);
      if (position === undefined) this.#unsaved.add(key);
    }
    if (this.#unsaved.has(key)) {
      // Without a marker, only the snapshot contains the result. If it cannot be stored, the coordinator tries again.
      await this.snapshots.save();
      this.#unsaved.delete(key);
    }
    this.#limitReads();
    this.snapshots.finished();
    this.#options.onReadable();
  }

  /** Appends a marker. Returns undefined if the topic is terminated, because it then accepts no further entries. */
  async #appendMarker(id: TransactionId, action: TransactionAction): Promise<Position | undefined> {
    const { ledger, clock } = this.#options;
    const marker = encodeEntry(
      {
        producerName: MARKER_PRODUCER,
        sequenceId: 0,
        publishTime: clock.now(),
        markerType: action === "commit" ? MarkerType.TXN_COMMIT : MarkerType.TXN_ABORT,
        txnidMostBits: id.mostSigBits,
        txnidLeastBits: id.leastSigBits,
      },
      NO_PAYLOAD,
    );
    try {
      return await new Promise<Position>((resolve, reject) => {
        ledger.append(marker, { onAppended: resolve, onAppendFailed: reject });
      });
    } catch (error) {
      if (error instanceof ManagedLedgerError && error.code === "Terminated") return undefined;
      throw error;
    }
  }

  #finish(key: string, action: TransactionAction, marker: Position | undefined): void {
    if (action === "commit") {
      this.#open.delete(key);
      this.#committedCount++;
      if (marker === undefined) this.#unmarked.add(key);
    } else {
      this.#abortedCount++;
      this.#abort(key, marker ?? this.#options.ledger.lastConfirmed);
    }
  }

  #abort(key: string, { ledgerId, entryId }: Position): void {
    const marker = { ledgerId, entryId };
    // When the topic loads, the snapshot can already contain a transaction whose entries are read again.
    const first = this.#aborted.get(key)?.first ?? this.#open.get(key) ?? marker;
    this.#aborted.set(key, { first, marker });
    this.#open.delete(key);
  }

  /** Adds a message. Returns whether it is the first one of an open transaction. */
  #add(key: string, { ledgerId, entryId }: Position): boolean {
    if (this.#open.has(key) || this.#aborted.has(key) || this.#unmarked.has(key)) return false;
    this.#open.set(key, { ledgerId, entryId });
    return true;
  }

  #replay(entry: Entry): void {
    const { metadata } = entry;
    const id = transactionIdOf(metadata);
    if (id === undefined) return;
    const key = formatTransactionId(id);
    if (metadata.markerType === undefined) this.#add(key, entry);
    else if (metadata.markerType === MarkerType.TXN_ABORT) this.#abort(key, entry);
    else this.#open.delete(key);
  }

  #limitReads(): void {
    const [first] = this.#open.values();
    this.#maxRead = first && this.#options.ledger.previousPosition(first);
  }

  #current(): CurrentState {
    this.#forgetDeleted();
    return {
      aborted: this.#aborted.size,
      position: this.maxReadPosition,
      snapshot: () => ({
        aborted: Array.from(this.#aborted, ([id, { first, marker }]) => ({ id, first, marker })),
        committed: [...this.#unmarked],
      }),
    };
  }

  /** Forgets the aborted transactions whose messages are deleted. */
  #forgetDeleted(): void {
    const { firstPosition } = this.#options.ledger;
    if (firstPosition.ledgerId === this.#firstLedgerId) return;
    this.#firstLedgerId = firstPosition.ledgerId;
    for (const [id, { marker }] of this.#aborted)
      if (comparePositions(marker, firstPosition) < 0) this.#aborted.delete(id);
  }
}
