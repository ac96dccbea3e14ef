import type { ProducerMessage } from "../../messages/producer-message.ts";
import { UnsentIds } from "./unsent-ids.ts";

/**
 * How a sequence id compares with earlier ones. A broker that deduplicates drops messages whose id does not rise.
 *
 * - `rising`: higher than all earlier ids.
 * - `stored`: not higher than the highest stored id, so the message is a duplicate.
 * - `uncertain`: not higher than the highest sent id, but higher than the highest stored one.
 */
export type SequenceOrder = "rising" | "stored" | "uncertain";

/** Assigns the sequence ids of one producer and tracks which of them the broker has stored. */
export class SequenceIds {
  /** Whether a message has had its own id. The application then decides what a duplicate is. */
  hasOwnIds = false;
  readonly unsent: UnsentIds = new UnsentIds();
  #next = 0;
  /** The highest id ever assigned by this producer or an earlier one with the same name. */
  #highest = -1;
  /** The highest id that the broker is known to have stored. */
  #highestAtBroker = -1;
  #lastStored = -1;
  #started = false;

  /** The highest id with a receipt, or -1. */
  get lastStored(): number {
    return this.#lastStored;
  }

  /**
   * Called on each attachment with the highest id that the broker has stored for this producer's name. The first call
   * determines where counting starts, unless `initial` is set. In later calls, the broker's id exceeds all assigned ids
   * only if another producer has used the name. Counting then continues above the broker's id, because the broker would
   * drop lower ids as duplicates.
   */
  onAttached(atBroker: number, initial: number | undefined): void {
    this.#highestAtBroker = atBroker;
    if (!this.#started) {
      this.#started = true;
      this.#lastStored = initial ?? atBroker;
      this.#next = this.#lastStored + 1;
      this.unsent.add(0, this.#lastStored);
    } else if (atBroker > this.#highest) {
      this.#next = Math.max(this.#next, atBroker + 1);
    }
    this.#highest = Math.max(this.#highest, this.#lastStored, atBroker);
  }

  /** Continues counting above an id. */
  skipTo(taken: number): void {
    this.#next = Math.max(this.#next, taken + 1);
    this.#highest = Math.max(this.#highest, taken);
  }

  /** Returns the message's own sequence id, or the next one. */
  assign(message: ProducerMessage): number {
    const sequenceId = message.sequenceId ?? this.#next;
    if (message.sequenceId !== undefined) {
      this.hasOwnIds = true;
      this.unsent.add(this.#highest + 1, sequenceId - 1);
    }
    if (sequenceId >= this.#next) this.#next = sequenceId + 1;
    if (sequenceId > this.#highest) this.#highest = sequenceId;
    return sequenceId;
  }

  /** Compares the id that `assign` would return for a message with all earlier ids. */
  orderOf(message: ProducerMessage): SequenceOrder {
    const sequenceId = message.sequenceId ?? this.#next;
    if (sequenceId > this.#highest) return "rising";
    return sequenceId <= this.#highestAtBroker ? "stored" : "uncertain";
  }

  /** Returns whether a message with this id has been sent, or is on its way. */
  hasSent(sequenceId: number): boolean {
    return sequenceId <= this.#highest && !this.unsent.has(sequenceId);
  }

  onStored(sequenceId: number): void {
    if (sequenceId > this.#lastStored) this.#lastStored = sequenceId;
    if (sequenceId > this.#highestAtBroker) this.#highestAtBroker = sequenceId;
  }
}
