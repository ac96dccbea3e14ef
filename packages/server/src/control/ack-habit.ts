import type { AckObserver, ObservedPlace, UnsettledMessage } from "@pulsewire/runtime";

/**
 * Finds out which unsettled messages the application has forgotten. That is known only if the application
 * acknowledges messages as it gets them. An application that has collected messages before may be doing so again.
 */
export class AckHabit implements AckObserver {
  /** Returns whether the application waits for its next message. */
  #isWaiting: () => boolean;
  #latest: ObservedPlace | undefined;
  #habit: "unknown" | "prompt" | "collects" = "unknown";

  constructor(isWaiting: () => boolean) {
    this.#isWaiting = isWaiting;
  }

  onTaken({ ledgerId, entryId, batchIndex }: ObservedPlace): void {
    this.#latest = { ledgerId, entryId, batchIndex };
  }

  onAcknowledged(place: ObservedPlace, cumulative: boolean): void {
    const isPrompt = this.#habit !== "collects" && !cumulative && this.#isLatest(place) && !this.#isWaiting();
    this.#habit = isPrompt ? "prompt" : "collects";
  }

  onClosing(): void {
    if (this.#isWaiting()) this.#isWaiting = () => true;
  }

  markForgotten(messages: UnsettledMessage[]): UnsettledMessage[] {
    // A test that calls `receive` itself can hold some messages on purpose, and then does not wait for more.
    if (this.#habit !== "prompt" || !this.#isWaiting()) return messages;
    return messages.map((message) => ({ ...message, isForgotten: !message.timesOut }));
  }

  #isLatest({ ledgerId, entryId, batchIndex }: ObservedPlace): boolean {
    const latest = this.#latest;
    return latest?.ledgerId === ledgerId && latest.entryId === entryId && latest.batchIndex === batchIndex;
  }
}
