import { ServerError } from "@pulsewire/protocol";
import { DEDUPLICATION_CURSOR } from "@pulsewire/protocol/reserved-names";
import type { Clock } from "@pulsewire/runtime";
import type { ManagedLedger, ManagedLedgerError, Position } from "../../../managed-ledger/index.ts";
import type { AppendListener } from "../../../managed-ledger/managed-ledger.ts";
import { isPlain } from "../../../managed-ledger/position.ts";
import type { PublishBuffer } from "../../limits/publish-buffer.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import { profileOf } from "../../settings/profiles.ts";
import { type TransactionId, transactionIdOf } from "../../subscription/transaction-id.ts";
import { Deduplication } from "./deduplication.ts";
import { deduplicationIdOf } from "./deduplication-ids.ts";
import { EntryHistograms } from "./entry-histograms.ts";
import type { Publication } from "./producer.ts";

/** The position in the receipt of a duplicate. */
const NOT_STORED: Position = { ledgerId: -1, entryId: -1 };

type DeduplicationSettings = Pick<
  BrokerSettings,
  "brokerDeduplicationEntriesInterval" | "brokerDeduplicationMaxNumberOfProducers" | "pulsarVersion"
>;

/** What a publisher needs from its broker. */
export interface PublisherContext {
  /** The name of this cluster. */
  readonly clusterName: string;
  readonly clock: Clock;
  readonly publishBuffer: Pick<PublishBuffer, "add" | "remove">;
}

/** Events that a publisher reports to its topic. */
export interface PublisherEvents {
  /** Called when a message of a transaction has been stored. */
  storedInTransaction(id: TransactionId, position: Position): void;
  /** Called when a publication with `heldBy` has been stored. */
  heldByTransaction(id: TransactionId, position: Position): void;
  /** Called when a write fails, unless an earlier failure is still being handled. */
  writeFailed(error: ManagedLedgerError): void;
  /** Called after a failed write, once the results of all pending writes are known. */
  drained(): void;
}

/** Stores messages and reports the results, in order and without a promise per message. */
export class Publisher {
  readonly #ledger: ManagedLedger;
  readonly #events: PublisherEvents;
  readonly #buffer: Pick<PublishBuffer, "add" | "remove">;
  readonly #clock: Clock;
  readonly #clusterName: string;
  readonly entries: EntryHistograms = new EntryHistograms();
  #deduplication: Deduplication | undefined;
  #underWay = 0;
  #failing = false;
  #idle: PromiseWithResolvers<void> | undefined;
  /** Acknowledged messages and bytes, including discarded duplicates, as in Pulsar. */
  msgInCounter = 0;
  bytesInCounter = 0;
  /** Acknowledged markers of other clusters, which `msgInCounter` includes. */
  markers = 0;

  constructor(ledger: ManagedLedger, { publishBuffer, clock, clusterName }: PublisherContext, events: PublisherEvents) {
    this.#ledger = ledger;
    this.#buffer = publishBuffer;
    this.#clock = clock;
    this.#clusterName = clusterName;
    this.#events = events;
  }

  /** Number of messages whose result is pending. */
  get underWay(): number {
    return this.#underWay;
  }

  /** Resolves when no result is pending. */
  async whenIdle(): Promise<void> {
    if (this.#underWay === 0) return;
    this.#idle ??= Promise.withResolvers();
    await this.#idle.promise;
  }

  /** The deduplication state. Undefined while deduplication is disabled. */
  get deduplication(): Deduplication | undefined {
    return this.#deduplication;
  }

  /** Enables or disables deduplication. */
  async configureDeduplication(
    enabled: boolean,
    settings: DeduplicationSettings,
    isConnected: (producerName: string) => boolean,
  ): Promise<void> {
    const isWritable = this.#ledger.terminatedAt === undefined && !this.#ledger.readOnly;
    if (enabled && isWritable && this.#deduplication === undefined) {
      this.#deduplication = await Deduplication.open({
        ledger: this.#ledger,
        clusterName: this.#clusterName,
        entriesInterval: settings.brokerDeduplicationEntriesInterval,
        producersMax: settings.brokerDeduplicationMaxNumberOfProducers,
        checksEachChunk: profileOf(settings).deduplicatesEachChunk,
        isConnected,
      });
    } else if ((!enabled || this.#deduplication === undefined) && this.#ledger.cursors.has(DEDUPLICATION_CURSOR)) {
      // Also delete the cursor of a terminated topic, where it would keep the last ledger forever.
      this.#deduplication = undefined;
      await this.#ledger.deleteCursor(DEDUPLICATION_CURSOR);
    }
  }

  publish(publication: Publication): void {
    const { producer, metadata, entry } = publication;
    if (producer.state !== "attached" || this.#failing) {
      producer.session.publishDropped();
      return;
    }
    if (this.#deduplication !== undefined && !this.#isNew(publication, this.#deduplication)) return;
    const messages = metadata.numMessagesInBatch ?? 1;
    producer.msgInCounter += messages;
    producer.bytesInCounter += entry.length;
    if (metadata.chunkId !== undefined) producer.chunkedMessageCounter++;
    this.#underWay++;
    this.#buffer.add(entry.length);
    const pending = new PendingAppend(this, publication, this.#clock.monotonicMs());
    this.#ledger.append(entry, pending, isPlain(metadata) ? messages : undefined);
  }

  /** Returns whether an entry has to be stored. Acknowledges a duplicate, and rejects an entry that may be one. */
  #isNew(publication: Publication, deduplication: Deduplication): boolean {
    const { producer, sequenceId } = publication;
    const id = deduplicationIdOf(publication, deduplication.checksEachChunk);
    if (id === undefined) return true;
    const verdict = deduplication.check(producer.name, producer.remoteCluster === undefined ? sequenceId : id, id);
    if (verdict === "duplicate") {
      this.#count(publication);
      producer.session.published(publication, NOT_STORED);
    } else if (verdict === "unknown") {
      const message = "Cannot determine whether the message is a duplicate at this time";
      producer.session.publishFailed(publication, ServerError.PersistenceError, message);
    }
    return verdict === "new";
  }

  /** @param receivedMs When the broker received the entry, on a clock that never goes back. */
  stored(publication: Publication, position: Position, receivedMs: number): void {
    const { producer, metadata, entry } = publication;
    const transaction = transactionIdOf(metadata);
    if (transaction !== undefined) this.#events.storedInTransaction(transaction, position);
    else if (publication.heldBy !== undefined) this.#events.heldByTransaction(publication.heldBy, position);
    this.#underWay--;
    this.#buffer.remove(entry.length);
    this.#count(publication);
    if (metadata.markerType !== undefined) this.markers++;
    this.entries.add(entry.length, this.#clock.monotonicMs() - receivedMs);
    const deduplication = this.#deduplication;
    if (deduplication !== undefined) {
      const id = deduplicationIdOf(publication, deduplication.checksEachChunk);
      if (id === undefined) deduplication.chunkPersisted();
      else deduplication.persisted(producer.name, id);
      // Ignore a failure, because the next snapshot replaces this one.
      if (deduplication.snapshotDue) deduplication.snapshot().catch(() => undefined);
    }
    producer.session.published(publication, position);
    this.#settle();
  }

  storingFailed(publication: Publication, error: ManagedLedgerError): void {
    const { session } = publication.producer;
    this.#underWay--;
    this.#buffer.remove(publication.entry.length);
    if (error.code === "Terminated") {
      session.publishFailed(publication, ServerError.TopicTerminatedError, "Topic was already terminated");
    } else if (error.code === "ReadOnly") {
      session.publishFailed(publication, ServerError.NotAllowedError, "Cannot send messages to a shadow topic");
    } else {
      const first = !this.#failing;
      this.#failing = true;
      // Disconnect the producers instead of sending SEND_ERROR, which makes clients close the whole connection. The
      // clients reconnect and resend all messages without a receipt.
      if (first) this.#events.writeFailed(error);
      session.publishDropped();
    }
    this.#settle();
  }

  // Reports `drained` once no results are pending after a failed write. Example: message 5 fails while 6 and 7 are
  // pending. Only their results show whether a resent message 6 is a duplicate, so producers cannot publish until then.
  #settle(): void {
    if (this.#underWay > 0) return;
    this.#idle?.resolve();
    this.#idle = undefined;
    if (!this.#failing) return;
    this.#failing = false;
    this.#deduplication?.forgetPushed();
    this.#events.drained();
  }

  #count({ metadata, entry }: Publication): void {
    this.msgInCounter += metadata.numMessagesInBatch ?? 1;
    this.bytesInCounter += entry.length;
  }
}

/** Passes the result of one append to the publisher. */
class PendingAppend implements AppendListener {
  readonly #publisher: Publisher;
  readonly #publication: Publication;
  readonly #receivedMs: number;

  constructor(publisher: Publisher, publication: Publication, receivedMs: number) {
    this.#publisher = publisher;
    this.#publication = publication;
    this.#receivedMs = receivedMs;
  }

  onAppended(position: Position): void {
    this.#publisher.stored(this.#publication, position, this.#receivedMs);
  }

  onAppendFailed(error: ManagedLedgerError): void {
    this.#publisher.storingFailed(this.#publication, error);
  }
}
