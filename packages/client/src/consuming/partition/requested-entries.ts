import type { Clock } from "@pulsewire/runtime";
import type { AckPlace } from "./acknowledging/ack-tracker.ts";

/** Time in ms for which an entry counts as requested. After this time, another consumer may have received the entry. */
const REQUESTED_MS = 1000;

/**
 * Remembers entries whose redelivery has just been requested. The messages of a batch can be due at slightly different
 * times. Separate requests for them would redeliver the batch several times, and the broker would count several
 * redeliveries for one failure.
 */
export class RequestedEntries {
  readonly #clock: Clock;
  /** Time of the request by entry, oldest first. */
  readonly #requestedAtMs = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns the positions whose entries have not been requested yet, and marks these entries as requested. */
  request<T extends AckPlace>(places: readonly T[]): T[] {
    const nowMs = this.#clock.monotonicMs();
    for (const [key, requestedAtMs] of this.#requestedAtMs) {
      if (requestedAtMs + REQUESTED_MS > nowMs) break;
      this.#requestedAtMs.delete(key);
    }
    const fresh = places.filter((place) => !this.#requestedAtMs.has(entryKey(place)));
    for (const place of fresh) this.#requestedAtMs.set(entryKey(place), nowMs);
    return fresh;
  }

  onDelivered(place: { readonly ledgerId: number; readonly entryId: number }): void {
    if (this.#requestedAtMs.size > 0) this.#requestedAtMs.delete(entryKey(place));
  }

  clear(): void {
    this.#requestedAtMs.clear();
  }
}

export function entryKey(place: { readonly ledgerId: number; readonly entryId: number }): string {
  return `${place.ledgerId}:${place.entryId}`;
}
