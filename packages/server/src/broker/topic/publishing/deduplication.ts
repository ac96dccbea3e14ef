import type { Decoded, Int64, MessageMetadata } from "@pulsewire/protocol";
import { DEDUPLICATION_CURSOR } from "@pulsewire/protocol/reserved-names";
import type { Entry, ManagedCursor, ManagedLedger } from "../../../managed-ledger/index.ts";
import { readRemaining } from "../../../managed-ledger/read-remaining.ts";
import { isLastChunk, larger, propertiesOf, sequenceIdsOf, sourceOrderOf } from "./deduplication-ids.ts";
import { replicatorProducerName, sourceClusterOf } from "./remote-producer.ts";

/**
 * The `uuid` of a message that carries the name of another producer, whose sequence ids it must not affect. Clients read
 * this field only in chunks.
 */
export const BORROWED_NAME = "borrowed-name";

/** A snapshot costs time for each producer name, and short-lived producers leave many. So it is rarer for a large table. */
const PRODUCERS_PER_INTERVAL = 250;

/** The result of checking a message. */
export type DeduplicationVerdict =
  | "new"
  /** The message is already stored. */
  | "duplicate"
  /** The message was sent before, but the result of the first attempt is still pending. */
  | "unknown";

export interface DeduplicationOptions {
  ledger: ManagedLedger;
  /** The name of this cluster. */
  clusterName: string;
  /** Number of entries between two snapshots. */
  entriesInterval: number;
  /** Connected producers and replicators are remembered beyond this number. */
  producersMax: number;
  /** Whether each chunk counts as a message, so that only the first one is stored. */
  checksEachChunk: boolean;
  isConnected(producerName: string): boolean;
}

/**
 * Tracks the highest sequence id of each producer name. For a replicator, the position of the message in its own cluster
 * replaces the sequence id. A snapshot is stored in the properties of a cursor, and the cursor's position is the last
 * entry that the snapshot includes. When the topic loads, later entries are read again.
 */
export class Deduplication {
  readonly #options: DeduplicationOptions;
  readonly #cursor: ManagedCursor;
  readonly #pushed = new Map<string, Int64>();
  readonly #persisted = new Map<string, Int64>();
  /** When producers have disconnected, on the monotonic clock. Lacks those that have not since the topic was loaded. */
  readonly #leftMs = new Map<string, number>();
  /** How often producers were forgotten: in all, and before the stored snapshot. */
  readonly #purges = { done: 0, stored: 0 };
  #entriesSinceSnapshot = 0;
  #snapshotUnderWay: Promise<void> | undefined;

  private constructor(options: DeduplicationOptions, cursor: ManagedCursor) {
    this.#options = options;
    this.#cursor = cursor;
  }

  /**
   * Restores the state from the snapshot and the entries after it. If deduplication was not enabled before, starts after
   * the last entry: producers may have used the same sequence ids for different messages.
   */
  static async open(options: DeduplicationOptions): Promise<Deduplication> {
    const cursor = await options.ledger.openCursor(DEDUPLICATION_CURSOR, { initialPosition: "latest" });
    const deduplication = new Deduplication(options, cursor);
    await deduplication.#recover();
    return deduplication;
  }

  get checksEachChunk(): boolean {
    return this.#options.checksEachChunk;
  }

  /** Returns the last sequence id of a producer, or -1 for an unknown producer. */
  lastSequenceId(producerName: string): Int64 {
    return this.#persisted.get(producerName) ?? -1;
  }

  /**
   * Checks a message before it is stored, and records its sequence id as sent.
   * @param highestSequenceId The last sequence id of a batch. For a single message, the same as `sequenceId`.
   */
  check(producerName: string, sequenceId: Int64, highestSequenceId: Int64): DeduplicationVerdict {
    const pushed = this.#pushed.get(producerName);
    if (pushed !== undefined && sequenceId <= pushed) {
      return sequenceId <= this.lastSequenceId(producerName) ? "duplicate" : "unknown";
    }
    this.#pushed.set(producerName, highestSequenceId);
    return "new";
  }

  /** Called when an entry is stored. */
  persisted(producerName: string, highestSequenceId: Int64): void {
    const { size } = this.#persisted;
    this.#remember(producerName, highestSequenceId);
    if (this.#persisted.size > size) this.#limitProducers();
    this.#entriesSinceSnapshot++;
  }

  /** Called when any chunk of a message except the last is stored. */
  chunkPersisted(): void {
    this.#entriesSinceSnapshot++;
  }

  /**
   * Forgets messages that were sent but not stored, so that they are accepted again. Called when publishing has failed.
   */
  forgetPushed(): void {
    this.#pushed.clear();
    for (const [name, sequenceId] of this.#persisted) this.#pushed.set(name, sequenceId);
  }

  /** Called when a producer has disconnected. */
  producerLeft(producerName: string, nowMs: number): void {
    if (this.#pushed.has(producerName)) this.#leftMs.set(producerName, nowMs);
  }

  /**
   * Forgets inactive producers, so that their names can start again with any sequence id. Keeps replicators, which repeat
   * messages after an outage of any length.
   */
  forgetProducers(isInactive: (producerName: string, leftMs: number | undefined) => boolean): void {
    for (const name of new Set([...this.#persisted.keys(), ...this.#leftMs.keys()])) {
      if (sourceClusterOf(name) !== undefined || !isInactive(name, this.#leftMs.get(name))) continue;
      this.#forget(name);
      this.#purges.done++;
    }
  }

  /**
   * Stores a snapshot: first the properties, then the position. If the broker crashes in between, some entries are read
   * twice when the topic loads, which is harmless.
   */
  snapshot(): Promise<void> {
    this.#snapshotUnderWay ??= this.#snapshot().finally(() => {
      this.#snapshotUnderWay = undefined;
    });
    return this.#snapshotUnderWay;
  }

  async #snapshot(): Promise<void> {
    // Include the markers at the end of the log. The cursor would otherwise keep their ledger forever.
    const { ledger } = this.#options;
    const position = ledger.lastConfirmed;
    const hasMoved = ledger.countEntries(this.#cursor.markDeleted, position) > 0;
    const { done, stored } = this.#purges;
    if (!hasMoved && done === stored) return;
    this.#entriesSinceSnapshot = 0;
    await this.#cursor.setProperties(propertiesOf(this.#persisted));
    this.#purges.stored = done;
    if (hasMoved) this.#cursor.acknowledgeCumulative(position);
    await this.#cursor.flush();
  }

  /** Whether enough entries were stored since the last snapshot. */
  get snapshotDue(): boolean {
    const intervals = Math.max(1, Math.ceil(this.#persisted.size / PRODUCERS_PER_INTERVAL));
    return (
      this.#entriesSinceSnapshot >= this.#options.entriesInterval * intervals && this.#snapshotUnderWay === undefined
    );
  }

  #remember(producerName: string, sequenceId: Int64): void {
    const before = this.#persisted.get(producerName);
    if (before !== undefined && before >= sequenceId) return;
    // Delete the producer and insert it again. A `Map` keeps the order of insertion, so the least recently active
    // producer is always the first, and is removed first.
    this.#persisted.delete(producerName);
    this.#persisted.set(producerName, sequenceId);
  }

  #limitProducers(): void {
    const { producersMax, isConnected } = this.#options;
    for (const name of this.#persisted.keys()) {
      if (this.#persisted.size <= producersMax) return;
      if (!isConnected(name) && sourceClusterOf(name) === undefined) this.#forget(name);
    }
  }

  #forget(producerName: string): void {
    this.#persisted.delete(producerName);
    this.#pushed.delete(producerName);
    this.#leftMs.delete(producerName);
  }

  async #recover(): Promise<void> {
    for (const [name, sequenceId] of sequenceIdsOf(this.#cursor.properties)) this.#remember(name, sequenceId);
    await readRemaining(this.#cursor, (entry) => this.#replay(entry));
    this.forgetPushed();
  }

  #replay(entry: Entry): void {
    const metadata = entry.metadata;
    const { replicatedFrom } = metadata;
    const source = replicatedFrom ? sourceOrderOf(metadata) : undefined;
    // The order of the very first message of a cluster is 0.
    if (replicatedFrom && source !== undefined)
      this.#remember(replicatorProducerName(replicatedFrom, this.#options.clusterName), source);
    else if (
      !replicatedFrom &&
      metadata.markerType === undefined &&
      metadata.uuid !== BORROWED_NAME &&
      (this.checksEachChunk || isLastChunk(metadata))
    ) {
      this.#remember(metadata.producerName, highestOf(metadata));
    }
    this.#entriesSinceSnapshot++;
  }
}

function highestOf(metadata: Decoded<MessageMetadata>): Int64 {
  return larger(metadata.highestSequenceId ?? 0, metadata.sequenceId);
}
