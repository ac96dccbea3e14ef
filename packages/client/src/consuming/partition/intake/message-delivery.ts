import { CommandAckValidationError } from "@pulsewire/protocol";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import type { AckTracker } from "../acknowledging/ack-tracker.ts";
import type { DeliveredEntries } from "../acknowledging/delivered-entries.ts";
import type { OpenChunks } from "../acknowledging/open-chunks.ts";
import type { Redelivery } from "../acknowledging/redelivery.ts";
import {
  BrokenEntryError,
  batchSizeOf,
  checkBatchFits,
  type EntryOrigin,
  messagesOf,
  permitsOf,
  type ReceivedEntry,
} from "../entries/entry-reader.ts";
import type { ReadingPlace } from "../position/reading-place.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import type { Permits } from "../wire/permits.ts";
import type { BrokenEntries } from "./broken-entries.ts";

export interface MessageDeliveryParts {
  readonly acks: AckTracker;
  readonly permits: Permits;
  readonly place: ReadingPlace;
  readonly openChunks: OpenChunks;
  readonly delivered: DeliveredEntries;
  readonly redelivery: Redelivery;
}

/** The last stage of the intake: splits opened entries into messages, and delivers those that the application needs. */
export class MessageDelivery {
  readonly #scope: PartitionScope;
  readonly #parts: MessageDeliveryParts;
  readonly #broken: BrokenEntries;
  readonly #origin: EntryOrigin;

  constructor(scope: PartitionScope, parts: MessageDeliveryParts, broken: BrokenEntries, origin: EntryOrigin) {
    this.#scope = scope;
    this.#parts = parts;
    this.#broken = broken;
    this.#origin = origin;
  }

  /**
   * Delivers the messages of an entry with a decrypted and uncompressed payload. Throws a `BrokenEntryError` for an
   * invalid batch.
   */
  deliver(entry: ReceivedEntry, payload: Uint8Array): void {
    const { acks, permits, delivered, redelivery } = this.#parts;
    const { sink, telemetry, consumer } = this.#scope;
    const { messageId, ackSet = [] } = entry.command;
    const { ledgerId, entryId } = messageId;
    checkBatchFits(entry, payload);
    const batchSize = batchSizeOf(entry);
    // A broker without batch indexes also redelivers the acknowledged messages of a batch.
    const own = batchSize > 0 ? acks.onDelivered(messageId, batchSize, ackSet) : undefined;
    const needed = (batchIndex: number): boolean =>
      own?.isAcknowledged(batchIndex) !== true &&
      !this.#isConsumed(ledgerId, entryId, batchIndex, batchSize, entry.chunks);
    const messages = messagesOf(entry, payload, this.#origin, needed);
    const skipped = permitsOf(entry) - messages.length;
    if (skipped > 0) permits.onReleased(skipped);
    sink.stats.onReceived(messages.length, payload.length);
    telemetry?.received(messages.length, payload.length);
    const [first] = messages;
    redelivery.onDelivered(first ?? messageId);
    consumer.onPassed(messageId);
    if (first !== undefined) {
      delivered.add(first.entry);
      consumer.messages.deliver(messages);
    }
    if (skipped > 0) consumer.demand();
  }

  /** Handles a chunk that does not complete a message. The chunk takes up no place in the receiver queue. */
  onIncomplete(entry: ReceivedEntry): void {
    const { consumer, options } = this.#scope;
    const { permits } = this.#parts;
    permits.onReleased(permitsOf(entry));
    consumer.onPassed(entry.command.messageId);
    // A worker without a free slot can return a job only once it has all chunks. A letter or a foreign sender can have some.
    if (options.isQueue) permits.ensure(1);
    consumer.demand();
  }

  /** Handles an entry that could not be opened or split into messages. */
  onFailed(entry: ReceivedEntry, error: unknown): void {
    // A table view must learn that a value is outdated, unless the application has chosen to discard the update.
    const outdatesKey =
      this.#scope.options.keepsKeys &&
      error instanceof BrokenEntryError &&
      error.reason !== CommandAckValidationError.DecryptionError &&
      error.miscounted === 0;
    if (outdatesKey) this.deliver({ ...entry, failure: error }, entry.parsed.payload);
    else this.#broken.handle(entry.command, error, permitsOf(entry));
  }

  /** Returns whether a message is before the start position, or was acknowledged by a stored id before it arrived. */
  #isConsumed(
    ledgerId: number,
    entryId: number,
    batchIndex: number,
    batchSize: number,
    chunks: readonly ChunkPlace[] | undefined,
  ): boolean {
    const { delivered, place, acks } = this.#parts;
    const acknowledged = chunks !== undefined && delivered.chunks.takeAcknowledged(ledgerId, entryId);
    if (!acknowledged && !place.skips(ledgerId, entryId, batchIndex)) return false;
    // The broker reports the end of a terminated topic only once everything is acknowledged, also for a reader.
    if (chunks !== undefined) this.#parts.openChunks.close(chunks);
    void acks.acknowledge({ ledgerId, entryId, batchIndex, batchSize, chunks });
    return true;
  }
}
