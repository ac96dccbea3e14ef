import type { HandlerContext } from "../options/run-options.ts";
import type { ReceivedMessage } from "../partition/entries/received-message.ts";
import { retriesOf } from "../subscription/letters/letter.ts";
import type { Loan } from "./loan.ts";
import { statesOf } from "./message-states.ts";

/** One call of the application's code for a message. */
export class Attempt implements HandlerContext {
  readonly message: ReceivedMessage;
  /** The number of failed attempts before this one. */
  readonly failures: number;
  // Private, because applications log this object.
  readonly #loan: Loan;
  #controller: AbortController | undefined;
  /** Set while the handler has not been called, because its transaction has yet to begin. */
  declare awaitsTransaction?: boolean;

  /** Starts an attempt for a message that waits for a worker. */
  constructor(loan: Loan) {
    this.#loan = loan;
    this.failures = loan.failures;
    this.message = statesOf(loan.message as ReceivedMessage).start(loan, this);
  }

  get loan(): Loan {
    return this.#loan;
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
  get acknowledges(): boolean {
    return this.#loan.attempt === this && this.#loan.stage === "application";
  }

  /** Whether an error fails the message. In a transaction, it takes effect unless the transaction commits. */
  get fails(): boolean {
    return this.decides || (this.#loan.attempt === this && this.#loan.stage === "transaction");
  }

  /** Records the error with which this attempt is about to fail. */
  onError(error: unknown): void {
    if (this.fails) statesOf(this.message).failures.onError(this.#loan, this.message, error);
  }

  /** Replaces the signal by that of a call for several messages. */
  useSignalOf(controller: AbortController): void {
    this.#controller = controller;
  }

  abort(reason: unknown): void {
    this.#controller ??= new AbortController();
    this.#controller.abort(reason);
  }
}
