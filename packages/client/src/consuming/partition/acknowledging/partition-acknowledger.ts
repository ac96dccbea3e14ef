import { type CoordinatedTransaction, migratedError } from "../../../transactions/coordinated-transaction.ts";
import type { UnsettledMessages } from "../../subscription/unsettled-messages.ts";
import type { ConsumerWire } from "../consumer-wire.ts";
import { ReceivedMessage } from "../intake/received-message.ts";
import type { PartitionScope } from "../partition-scope.ts";
import type { Redelivery } from "../redelivery.ts";
import { type AckPlace, type AckTracker, UNCONFIRMED } from "./ack-tracker.ts";
import type { DeliveredEntries } from "./delivered-entries.ts";

export interface PartitionAcknowledgerParts {
  readonly wire: ConsumerWire;
  readonly acks: AckTracker;
  readonly redelivery: Redelivery;
  readonly delivered: DeliveredEntries;
  readonly unsettled: UnsettledMessages;
}

/** Acknowledges and negatively acknowledges the messages of one partition. */
export class PartitionAcknowledger {
  readonly #scope: PartitionScope;
  readonly #parts: PartitionAcknowledgerParts;

  constructor(scope: PartitionScope, parts: PartitionAcknowledgerParts) {
    this.#scope = scope;
    this.#parts = parts;
  }

  acknowledge(target: AckPlace): Promise<void> {
    if (this.#isOfOldCluster(target)) return UNCONFIRMED;
    const { acks, delivered } = this.#parts;
    const place = delivered.complete(target);
    this.#acknowledged(place, false);
    // Postpone the acknowledgement of a stored id until the message is delivered. The id contains only the first and
    // last chunk, but all chunks must be acknowledged.
    if (!acks.receiptEnabled && delivered.chunks.acknowledgeLater(place)) return Promise.resolve();
    return acks.acknowledge(place);
  }

  acknowledgeCumulative(target: AckPlace): Promise<void> {
    if (this.#isOfOldCluster(target)) return UNCONFIRMED;
    const place = this.#parts.delivered.complete(target);
    this.#acknowledged(place, true);
    return this.#parts.acks.acknowledgeCumulative(place);
  }

  /** Acknowledges a message as part of a transaction. Rejects with the broker's error. */
  acknowledgeIn(transaction: CoordinatedTransaction, target: AckPlace, cumulative: boolean): Promise<void> {
    const { topic, options, consumer } = this.#scope;
    const { wire, delivered } = this.#parts;
    const place = delivered.complete(target);
    return transaction.acknowledge(topic, options.subscription, async () => {
      await consumer.whenAttached();
      if (consumer.migrations > 0) throw migratedError(topic);
      await wire.acknowledgeIn(transaction.id, place, cumulative);
      this.#acknowledged(place, cumulative);
    });
  }

  negativeAcknowledge(target: AckPlace, message: ReceivedMessage | undefined): void {
    if (this.#isOfOldCluster(target)) return;
    const place = this.#parts.delivered.complete(target);
    this.#negativelyAcknowledged(place);
    this.#parts.redelivery.onNegative(place, message);
  }

  /** Requests redelivery of a message after `forget`, because it could not be stored in another topic. */
  bringBack(place: AckPlace, message: ReceivedMessage | undefined): void {
    if (this.#isOfOldCluster(place)) return;
    this.#negativelyAcknowledged(place);
    this.#parts.redelivery.bringBack(place, message);
  }

  /** Cancels a message's redelivery and dead-lettering while it is stored in another topic. */
  forget(place: AckPlace): void {
    this.#parts.redelivery.onAcknowledged(place);
  }

  /**
   * Returns whether a message was delivered before its topic was migrated to another cluster. The subscription had no
   * backlog left then, and the message's id may belong to another message now.
   */
  #isOfOldCluster(target: AckPlace): boolean {
    return target instanceof ReceivedMessage && target.entry.migrations !== this.#scope.consumer.migrations;
  }

  #acknowledged(place: AckPlace, cumulative: boolean): void {
    const { sink, telemetry } = this.#scope;
    const { redelivery, unsettled } = this.#parts;
    sink.stats.acknowledged++;
    telemetry?.acknowledged(place, cumulative);
    if (cumulative) unsettled.settleUpTo(place);
    else unsettled.settle(place);
    sink.onSettled();
    if (cumulative) redelivery.onAcknowledgedUpTo(place);
    else redelivery.onAcknowledged(place);
  }

  #negativelyAcknowledged(place: AckPlace): void {
    const { sink, telemetry } = this.#scope;
    sink.stats.negativelyAcknowledged++;
    telemetry?.negativelyAcknowledged(place);
    this.#parts.unsettled.settle(place);
    sink.onSettled();
  }
}
