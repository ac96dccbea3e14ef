import { BoundedMap } from "@pulsewire/runtime";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { type AckPlace, compareEntries, placeKey } from "../../partition/entries/places.ts";
import type { Loan } from "./loan.ts";

/** Maximum number of acknowledgements to remember. They matter only until the broker has received them. */
const ACKNOWLEDGED_MAX = 10_000;
/** Maximum number of failed messages to remember. By default, a broker lends a consumer half as many. */
const FAILED_MAX = 100_000;

type Failed = ChunkPlace & Pick<Loan, "failures" | "failure" | "redeliveries">;

/** What a consumer remembers of one partition's messages after their loans have ended. It contains no payload. */
export class DeliveryHistory {
  /** The furthest entry that has arrived. */
  readonly last: { ledgerId: number; entryId: number } = { ledgerId: -1, entryId: -1 };
  #acknowledged: BoundedMap<true> | undefined;
  /**
   * The ledger, entry and index of each acknowledgement that is not in `#acknowledged` yet. A transactional worker records every
   * message, but only a redelivery looks one up. The keys of the map are therefore built only then.
   */
  #recent: number[] = [];
  readonly #failed = new Map<string, Failed>();
  /** No failed message is in a later entry, so that most new messages need no lookup. */
  #lastFailed: ChunkPlace = { ledgerId: -1, entryId: -1 };

  get failedCount(): number {
    return this.#failed.size;
  }

  /** Records an entry. Returns whether it can have been delivered before. */
  onEntry(entry: AckPlace): boolean {
    if (compareEntries(entry, this.last) <= 0) return true;
    this.last.ledgerId = entry.ledgerId;
    this.last.entryId = entry.entryId;
    return false;
  }

  /** Records an acknowledgement that a redelivery can cross on its way to the broker. */
  onAcknowledged({ ledgerId, entryId, batchIndex }: AckPlace): void {
    const kept = 3 * ACKNOWLEDGED_MAX;
    if (this.#recent.push(ledgerId, entryId, batchIndex) > 2 * kept) this.#recent = this.#recent.slice(-kept);
  }

  forgetAcknowledgement(place: AckPlace): void {
    this.#allAcknowledged()?.delete(placeKey(place));
  }

  isAcknowledged(place: AckPlace): boolean {
    return this.#allAcknowledged()?.get(placeKey(place)) === true;
  }

  #allAcknowledged(): BoundedMap<true> | undefined {
    const recent = this.#recent;
    for (let at = 0; at < recent.length; at += 3) {
      const [ledgerId = 0, entryId = 0, batchIndex = 0] = recent.slice(at, at + 3);
      this.#acknowledged ??= new BoundedMap(ACKNOWLEDGED_MAX);
      this.#acknowledged.set(placeKey({ ledgerId, entryId, batchIndex, batchSize: 0 }), true);
    }
    recent.length = 0;
    return this.#acknowledged;
  }

  /** Called before the broker starts again. An administrator may have moved the subscription back. */
  forgetAcknowledged(): void {
    this.#acknowledged = undefined;
    this.#recent = [];
  }

  /** Remembers the failures of a message, so that its next delivery neither resets nor hurries its retries. */
  remember({ place, failures, failure, redeliveries }: Loan): void {
    const { ledgerId, entryId } = place;
    if (compareEntries(place, this.#lastFailed) > 0) this.#lastFailed = { ledgerId, entryId };
    this.#failed.set(placeKey(place), { ledgerId, entryId, failures, failure, redeliveries });
    if (this.#failed.size <= FAILED_MAX) return;
    // Remove many at once. A `BoundedMap` of this size is slow if `take` deletes a key between any two of its drops.
    for (const key of this.#failed.keys()) if (this.#failed.size > 0.9 * FAILED_MAX) this.#failed.delete(key);
  }

  get(place: AckPlace): Failed | undefined {
    if (this.#failed.size === 0 || compareEntries(place, this.#lastFailed) > 0) return undefined;
    return this.#failed.get(placeKey(place));
  }

  /** Removes and returns the failures of a message. */
  take(place: AckPlace): Failed | undefined {
    const failed = this.get(place);
    if (failed !== undefined) this.#failed.delete(placeKey(place));
    return failed;
  }

  forgetUpTo(entry: ChunkPlace): void {
    for (const [key, failed] of this.#failed) if (compareEntries(failed, entry) <= 0) this.#failed.delete(key);
  }
}
