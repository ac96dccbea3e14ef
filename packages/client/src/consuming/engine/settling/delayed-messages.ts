import { type AckPlace, comparePlaces, placeOf } from "../../partition/entries/places.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { remainingDelayMs } from "../../subscription/letters/letter.ts";
import type { Loan } from "../loans/loan.ts";
import type { Loans } from "../loans/loans.ts";

/** Time in ms by which a sender's clock can be ahead before its delivery times are corrected, which can reorder equal ones. */
const CLOCKS_APART_MS = 1000;

/**
 * Decides which messages of one partition wait for their delivery time, and remembers which later ones have overtaken
 * them. They wait outside the receiver queue and hold no key. Each returns to its place in the queue when it is due.
 */
export class DelayedMessages {
  /** Whether a message has ever waited. */
  hasHeld = false;
  readonly #loans: Loans;
  /** The furthest message that has left the receiver queue since the first delay. */
  #furthest: AckPlace | undefined;

  constructor(loans: Loans) {
    this.#loans = loans;
  }

  /** Returns the date that a message from the broker has to wait for, if any. */
  awaitedDateOf(message: ReceivedMessage): number | undefined {
    const { partition, parts, scheduled } = this.#loans;
    const { deliverAtTime, publishTime } = message.entry.metadata;
    // A retry letter has a delay of its own, whatever the type of the subscription.
    if (deliverAtTime === undefined || !partition.options.awaitsDelays || partition.isRetryTopic) return undefined;
    const nowMs = parts.context.runtime.clock.now();
    const delayMs = remainingDelayMs(message, nowMs);
    const dateMs = publishTime - nowMs > CLOCKS_APART_MS ? nowMs + delayMs : deliverAtTime;
    // An earlier message can be due while its timer has yet to fire. If this message went straight to the receiver queue, it
    // would overtake that one, so it waits for the same timer.
    return delayMs > 0 || scheduled.firstDueMs <= Math.min(dateMs, nowMs) ? dateMs : undefined;
  }

  /** Lets a message wait until a date. */
  hold(loan: Loan, dateMs: number): void {
    const message = loan.message as ReceivedMessage;
    this.hasHeld = true;
    this.#furthest ??= placeOf(message);
    this.#loans.parts.hooks.arrived([message]);
    loan.link(message.again(message.redeliveryCount));
    this.#loans.enter(loan, "early");
    this.#loans.scheduled.addAt(loan, dateMs, loan);
  }

  /** Records a message that leaves the receiver queue. Returns whether later ones have overtaken it during its delay. */
  onTaken(message: ReceivedMessage): boolean {
    const furthest = this.#furthest;
    if (furthest === undefined) return false;
    if (comparePlaces(message, furthest) >= 0) {
      this.#furthest = placeOf(message);
      return false;
    }
    const loan = message.note as Loan | undefined;
    if (loan === undefined || loan.failure !== undefined || message.entry.metadata.deliverAtTime === undefined)
      return false;
    loan.overtakenUpTo = furthest;
    return true;
  }

  /** Called when the subscription starts again at another position. */
  onMoved(): void {
    this.#furthest = undefined;
  }

  /** Returns whether the application has received the message at `place` before an earlier one that was delayed. */
  hasOvertaken(place: AckPlace, earlier: Loan | undefined): boolean {
    return earlier?.overtakenUpTo !== undefined && comparePlaces(place, earlier.overtakenUpTo) <= 0;
  }
}
