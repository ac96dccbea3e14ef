import type { UnsettledMessage } from "@pulsewire/runtime";
import { type AckPlace, compareEntries } from "../partition/entries/places.ts";

/**
 * Tells a test cluster which unsettled messages the application has forgotten. That is known only if the application
 * acknowledges messages as it gets them. An application that has collected messages before may be doing so again.
 */
export class UnsettledReport {
  /** Returns whether the application waits for its next message. */
  #isWaiting: () => boolean;
  #latest: AckPlace | undefined;
  #habit: "unknown" | "prompt" | "collects" = "unknown";

  constructor(isWaiting: () => boolean) {
    this.#isWaiting = isWaiting;
  }

  onTaken({ ledgerId, entryId, batchIndex, batchSize }: AckPlace): void {
    this.#latest = { ledgerId, entryId, batchIndex, batchSize };
  }

  onAcknowledged(place: AckPlace, cumulative: boolean): void {
    const isPrompt = this.#habit !== "collects" && !cumulative && this.#isLatest(place) && !this.#isWaiting();
    this.#habit = isPrompt ? "prompt" : "collects";
  }

  /** Called before the consumer ends the receives that wait. */
  onClosing(): void {
    if (this.#isWaiting()) this.#isWaiting = () => true;
  }

  marked(messages: UnsettledMessage[]): UnsettledMessage[] {
    // A test that calls `receive` itself can hold some messages on purpose, and then does not wait for more.
    if (this.#habit !== "prompt" || !this.#isWaiting()) return messages;
    return messages.map((message) => ({ ...message, isForgotten: !message.timesOut }));
  }

  #isLatest(place: AckPlace): boolean {
    const latest = this.#latest;
    return latest !== undefined && compareEntries(place, latest) === 0 && place.batchIndex === latest.batchIndex;
  }
}
