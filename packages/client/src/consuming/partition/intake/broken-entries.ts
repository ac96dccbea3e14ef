import { CommandAckAckType, type CommandMessage } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { OpenChunks } from "../acknowledging/open-chunks.ts";
import type { Redelivery } from "../acknowledging/redelivery.ts";
import { BrokenEntryError } from "../entries/entry-reader.ts";
import type { ConsumerWire } from "../wire/consumer-wire.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import type { Permits } from "../wire/permits.ts";

export interface BrokenEntriesParts {
  readonly wire: ConsumerWire;
  readonly permits: Permits;
  readonly redelivery: Redelivery;
  readonly openChunks: OpenChunks;
}

/** Handles entries that cannot be read. */
export class BrokenEntries {
  readonly #scope: PartitionScope;
  readonly #parts: BrokenEntriesParts;

  constructor(scope: PartitionScope, parts: BrokenEntriesParts) {
    this.#scope = scope;
    this.#parts = parts;
  }

  /**
   * Handles an entry that cannot be read. If no client can read the entry, acknowledges it with the reason, so that the
   * broker does not redeliver it forever. If only this client cannot read it, leaves it unacknowledged. The broker then
   * redelivers it after the ack timeout.
   *
   * `permits` is the number of permits the broker deducted for the entry. Throws `error` if it is not a
   * `BrokenEntryError`.
   */
  handle(command: CommandMessage, error: unknown, permits: number): void {
    if (!(error instanceof BrokenEntryError)) throw error;
    const { context, topic, consumer } = this.#scope;
    const { ledgerId, entryId } = command.messageId;
    const outcome =
      error.reason === undefined ? "cannot be read by this client and stays unacknowledged" : "is dropped";
    context.logger.error(`${topic}: entry ${ledgerId}:${entryId} ${outcome}: ${error.message}`);
    this.#settle(command, error);
    consumer.onPassed(command.messageId);
    this.#parts.permits.onReleased(permits);
    consumer.demand();
    if (error.miscounted > 0) this.#onMiscounted(error.miscounted);
  }

  #settle({ messageId, redeliveryCount = 0 }: CommandMessage, { reason, chunks }: BrokenEntryError): void {
    const { ledgerId, entryId } = messageId;
    if (reason === undefined) {
      if (this.#scope.options.durable) this.#parts.openChunks.onUnreadable(chunks?.[0] ?? messageId, messageId);
      this.#parts.redelivery.onUnreadable({ ledgerId, entryId, chunks }, redeliveryCount);
      return;
    }
    const { consumerId } = this.#scope;
    const places = (chunks ?? [{ ledgerId, entryId }]).map((place) => ({ ...place }));
    this.#parts.openChunks.close(places);
    const body = { consumerId, ackType: CommandAckAckType.Individual, messageId: places, validationError: reason };
    this.#parts.wire.connection?.send({ type: CommandType.ACK, body });
  }

  /**
   * Records that the permit counts of the broker and the client may differ by this many messages. Subscribes again if
   * the difference becomes too large.
   */
  #onMiscounted(messages: number): void {
    const { options, consumer } = this.#scope;
    // Do not resubscribe without a durable subscription, because the broker would deliver the same entries again.
    if (!this.#parts.permits.onMiscounted(messages) || !options.durable) return;
    void consumer.reattach("the broker counts permits differently");
  }
}
