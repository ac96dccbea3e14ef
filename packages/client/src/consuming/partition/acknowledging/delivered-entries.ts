import { BoundedMap } from "@pulsewire/runtime";
import { InvalidConfigurationError } from "../../../errors/errors.ts";
import type { AckPlace } from "../entries/places.ts";
import type { EntryContext } from "../entries/received-message.ts";
import { DeliveredChunks } from "./delivered-chunks.ts";

/**
 * Remembers details of delivered messages that an id may lack. For example, an application can create the id of a
 * batched message without the batch size.
 */
export class DeliveredEntries {
  /** The delivered chunked messages. */
  readonly chunks: DeliveredChunks = new DeliveredChunks();
  readonly #batchSizes = new BoundedMap<number>();
  readonly #ledgers = new BoundedMap<true>();
  #ledgerId = -1;

  /** Records a delivered entry. */
  add({ ledgerId, entryId, batchSize, chunks }: EntryContext): void {
    if (ledgerId !== this.#ledgerId) this.#ledgers.set(String(ledgerId), true);
    this.#ledgerId = ledgerId;
    if (batchSize > 0) this.#batchSizes.set(`${ledgerId}:${entryId}`, batchSize);
    else this.chunks.add(ledgerId, entryId, chunks);
  }

  /** Forgets all entries, because the topic was migrated to another cluster with other ids. */
  clear(): void {
    this.chunks.clear();
    this.#batchSizes.clear();
    this.#ledgers.clear();
    this.#ledgerId = -1;
  }

  /** Returns whether a message of this ledger has been delivered. Each ledger belongs to only one topic. */
  hasLedger(ledgerId: number): boolean {
    return ledgerId === this.#ledgerId || this.#ledgers.get(String(ledgerId)) !== undefined;
  }

  /**
   * Returns the position with all known details. Throws `InvalidConfigurationError` if the size of the message's batch
   * is unknown, because the acknowledgement would then include other messages.
   */
  complete(place: AckPlace): AckPlace {
    const { ledgerId, entryId, batchIndex, batchSize } = place;
    if (batchIndex < 0) return this.chunks.complete(place);
    if (batchSize > 0) return place;
    const size = this.#batchSizes.get(`${ledgerId}:${entryId}`);
    if (size !== undefined) return { ledgerId, entryId, batchIndex, batchSize: size };
    const id = `${ledgerId}:${entryId}`;
    throw new InvalidConfigurationError(
      `the id of message ${batchIndex} in batch ${id} has no batchSize; create the id with its batchSize`,
    );
  }
}
