import { TimeoutError } from "../../errors/errors.ts";
import type { AttemptObserver } from "../../observability/attempt-observer.ts";
import { resolveReconsume } from "../options/reconsume-options.ts";
import { ackTimeoutMsOf } from "../options/redelivery-backoff.ts";
import { UNCONFIRMED } from "../partition/acknowledging/ack-tracker.ts";
import type { ReceivedMessage } from "../partition/entries/received-message.ts";
import { retriesOf } from "../subscription/letters/letter.ts";
import { type Choice, choiceOf, consequenceOf, type FailedAttempt } from "./failure-policy.ts";
import type { Loan } from "./loan.ts";
import { type MessageStates, statesOf } from "./message-states.ts";
import type { Attempt, Reservation, Settler, Work, WorkFailure } from "./way-in.ts";

/** The workers of an attempt. */
export interface AttemptOwner {
  readonly work: Work;
  stop(interrupted: readonly LoanAttempt[], failure: WorkFailure): void;
  /** Makes the end of the work wait for the broker to confirm an acknowledgement. */
  awaitReceipt(message: ReceivedMessage, sent: Promise<void> | undefined): void;
}

/** Turns the verbs of an attempt into changes of its loan. */
export class LoanAttempt implements Attempt {
  readonly message: ReceivedMessage;
  /** The number of failed attempts before this one. */
  readonly failures: number;
  // Private, because applications log this object.
  readonly #loan: Loan;
  readonly #owner: AttemptOwner;
  readonly #states: MessageStates;
  readonly #reservation: Reservation | undefined;
  #controller: AbortController | undefined;
  #settler: Settler | undefined;
  /** Set while the handler has not been called, because its transaction has yet to begin. */
  declare awaitsTransaction?: boolean;

  /** Starts an attempt for a message that waits for a worker. */
  constructor(loan: Loan, owner: AttemptOwner) {
    this.#loan = loan;
    this.#owner = owner;
    this.#states = statesOf(loan.message as ReceivedMessage);
    this.#reservation = loan.takeReservation();
    this.failures = loan.failures;
    this.message = this.#states.start(loan, this);
  }

  get loan(): Readonly<Loan> {
    return this.#loan;
  }

  get reservation(): Reservation | undefined {
    return this.#reservation;
  }

  get observer(): AttemptObserver {
    return this.#states.partition.observer;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    return this.#controller.signal;
  }

  get attempt(): number {
    return this.failures + retriesOf(this.message) + 1;
  }

  /** Whether the result of this attempt decides about the message, because nothing else has settled it. */
  get decides(): boolean {
    return this.#loan.attempt === this && this.#loan.isWithApplication;
  }

  /** Whether a success acknowledges the message. It does not after a transaction has failed to do so. */
  get canSucceed(): boolean {
    return this.#loan.attempt === this && this.#loan.stage === "application";
  }

  /** Whether an error fails the message. In a transaction, it takes effect unless the transaction commits. */
  get canFail(): boolean {
    return this.decides || (this.#loan.attempt === this && this.#loan.stage === "transaction");
  }

  /** The time limit of the call in ms, if it has one. A call cannot succeed after its transaction has timed out. */
  get limitMs(): number | undefined {
    const { handlerTimeoutMs, transactionTimeoutMs } = this.#owner.work;
    const ms = handlerTimeoutMs === undefined ? this.#ackTimeoutMs() : handlerTimeoutMs || undefined;
    return transactionTimeoutMs === undefined ? ms : Math.min(ms ?? transactionTimeoutMs, transactionTimeoutMs);
  }

  /** Returns the error for a call that has exceeded its time limit. */
  timeoutError(limitMs: number): TimeoutError {
    const { topic, messageId } = this.message;
    return new TimeoutError(`the handler did not finish ${messageId} of ${topic} within ${limitMs} ms`);
  }

  succeed(): Promise<void> | undefined {
    // A call that outlasts its ack timeout can still acknowledge its message.
    const isOpen = this.canSucceed || this.#states.failures.overdue.has(this);
    return isOpen && this.#settler?.isSettled !== true ? this.#acknowledge() : undefined;
  }

  /** `isExpired` tells whether the call has exceeded its time limit. */
  fail(error: unknown, isExpired = false): Promise<void> | undefined {
    const { way, onError, reportsErrors = false } = this.#owner.work;
    if (this.awaitsTransaction === true) return this.#settle(error, isExpired, undefined);
    if (this.canFail) this.#states.failures.onError(this.#loan, this.message, error);
    this.observer.threw(this, way === "listener", error, reportsErrors || onError !== undefined);
    return onError === undefined ? this.#settle(error, isExpired, undefined) : this.#ask(onError, error, isExpired);
  }

  settleThrough(settler: Settler): void {
    this.#settler = settler;
  }

  /** Replaces the signal by that of a call for several messages. */
  useSignalOf(controller: AbortController): void {
    this.#controller = controller;
  }

  abort(reason: unknown): void {
    this.#controller ??= new AbortController();
    this.#controller.abort(reason);
  }

  async #ask(onError: NonNullable<Work["onError"]>, error: unknown, isExpired: boolean): Promise<void> {
    let choice: Choice | undefined;
    try {
      choice = choiceOf(await onError(error, this.message, this), this.#states.partition.options);
    } catch (failure) {
      this.observer.onErrorThrew(this, failure);
    }
    await this.#settle(error, isExpired, choice);
  }

  /** Does what the failure policy says. */
  #settle(error: unknown, isExpired: boolean, choice: Choice | undefined): Promise<void> | undefined {
    const states = this.#states;
    const { work } = this.#owner;
    const { message, attempt, failures } = this;
    const { verdict } = this.#loan;
    const isAckTimeout = isExpired && work.handlerTimeoutMs === undefined && this.limitMs === this.#ackTimeoutMs();
    const failed = {
      state: this.#state(),
      attempt,
      failures,
      isFinal: verdict?.isFinal === true,
      isAckTimeout,
      choice,
    };
    const next = consequenceOf(failed, work, states.partition.options);
    switch (next.action) {
      case "nothing":
        return undefined;
      case "giveBack":
        return void states.putBack(this.decides ? [message] : []);
      case "stop":
        return void this.#owner.stop([this], { error });
      case "acknowledge":
        states.failures.onDropped(this.#loan);
        return void this.#owner.awaitReceipt(message, this.#acknowledge());
      case "timeOut":
        return void states.failures.onDue([this.#loan]);
      case "negativeAcknowledge":
        if (verdict !== undefined) verdict.isFinal = next.isFinal;
        if (this.#settler !== undefined) return void this.#settler.negativeAcknowledge();
        return void states.negativeAcknowledge(message, next.delayMsMax);
      case "deadLetter":
        return this.#stored("dead-letter", () => states.deadLetter(message));
      case "reconsumeLater":
        return this.#stored("retry", () => states.reconsumeLater(message, resolveReconsume(next.reconsume), false));
    }
  }

  #state(): FailedAttempt["state"] {
    const { stage } = this.#loan;
    if (this.awaitsTransaction === true) return "unstarted";
    if (this.#settler?.isSettled === true || !this.canFail) return "settled";
    return stage === "transaction" || stage === "aborted" ? stage : "open";
  }

  #ackTimeoutMs(): number | undefined {
    return ackTimeoutMsOf(this.#states.partition.options, this.failures);
  }

  #acknowledge(): Promise<void> | undefined {
    const states = this.#states;
    const sent =
      this.#settler?.acknowledge() ??
      states.hooks.acknowledged("onAcknowledge", this.message, states.acknowledge(this.message));
    return sent === UNCONFIRMED ? undefined : sent;
  }

  /** Waits until the message is in the retry or dead-letter topic. If that fails, the message gets another attempt. */
  async #stored(topic: "retry" | "dead-letter", store: () => Promise<void>): Promise<void> {
    try {
      await store();
    } catch (error) {
      this.observer.notStored(this.message, topic, error);
    }
  }
}
