import type { HandlerContext } from "../options/run-options.ts";
import type { ReceivedMessage } from "../partition/intake/received-message.ts";
import { retriesOf } from "../subscription/letters/letter.ts";
import { statesOf } from "../subscription/message-states.ts";
import type { Tracked } from "../subscription/tracked-messages.ts";

/** One call of the application's code for a message. */
export class Attempt implements HandlerContext {
  readonly tracked: Tracked;
  readonly message: ReceivedMessage;
  readonly #failures: number;
  /** Created on first access, because most handlers do not need the signal. */
  #controller: AbortController | undefined;

  /** Starts an attempt for a claimed or ready message. */
  constructor(tracked: Tracked) {
    this.tracked = tracked;
    this.message = statesOf(tracked.message as ReceivedMessage).start(tracked, this);
    this.#failures = tracked.failures;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    return this.#controller.signal;
  }

  get attempt(): number {
    return this.#failures + retriesOf(this.message) + 1;
  }

  /** Whether the result of this attempt decides about the message, because nothing else has settled it. */
  get decides(): boolean {
    return this.tracked.attempt === this && this.tracked.stage === "application";
  }

  /** Whether a success acknowledges the message. It does not after a transaction has failed to do so. */
  get acknowledges(): boolean {
    return this.decides && this.tracked.failure === undefined;
  }

  /** Whether an error fails the message. In a transaction, it takes effect unless the transaction commits. */
  get fails(): boolean {
    return this.decides || (this.tracked.attempt === this && this.tracked.stage === "transaction");
  }

  abort(reason: unknown): void {
    this.#controller ??= new AbortController();
    this.#controller.abort(reason);
  }
}
