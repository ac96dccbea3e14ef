import { InvalidConfigurationError } from "../../../errors/errors.ts";
import { MessageValues, valuesOfCall } from "../../../kit/message-values.ts";
import type { Message } from "../../../messages/message.ts";
import type { BatchContext } from "../../options/run-options.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { LoanAttempt } from "./loan-attempt.ts";

/** One call of the application's code for several messages. */
export class BatchCall implements BatchContext {
  readonly signal: AbortSignal;
  // Private, because applications log this object.
  readonly #attempts: readonly LoanAttempt[];
  readonly #failures = new Map<LoanAttempt, unknown>();
  #byMessage: Map<Message<unknown>, LoanAttempt> | undefined;
  #values: MessageValues | undefined;
  #hasEnded = false;
  readonly #watch = { hasSeenSignal: false };

  constructor(attempts: readonly LoanAttempt[]) {
    const controller = new AbortController();
    for (const attempt of attempts) attempt.useSignalOf(controller);
    this.signal = controller.signal;
    this.#attempts = attempts;
  }

  get attempts(): readonly LoanAttempt[] {
    return this.#attempts;
  }

  get hasFailures(): boolean {
    return this.#failures.size > 0;
  }

  /** Whether the handler has used `signal` or `fail` since `watchSignal`, so that a late return proves nothing. */
  get mayHaveGivenUp(): boolean {
    return this.#watch.hasSeenSignal;
  }

  watchSignal(): void {
    const { signal } = this;
    // The getter must not refer to `this`. V8 keeps a getter in the old generation, so all messages of the call would
    // survive until a major collection.
    const watch = this.#watch;
    const get = (): AbortSignal => {
      watch.hasSeenSignal = true;
      return signal;
    };
    Object.defineProperty(this, "signal", { get });
  }

  /** Returns a new array, which the application can change. */
  messages(): ReceivedMessage[] {
    return this.#attempts.map(({ message }) => message);
  }

  readonly attemptOf = (message: Message<unknown>): number => this.#find(message, "attemptOf").attempt;

  readonly fail = (
    message: Message<unknown>,
    error: unknown = new Error("the handler has failed the message"),
  ): void => {
    const attempt = this.#find(message, "fail");
    // After its time limit, a handler no longer decides.
    if (this.signal.aborted) return;
    if (this.#hasEnded) throw new InvalidConfigurationError("fail was called after the handler had returned; await it");
    this.hideValues();
    this.#failures.getOrInsert(attempt, error);
  };

  /** Makes each report about one of the messages hide the values of all, until `releaseValues`. */
  hideValues(): void {
    if (this.#values !== undefined) return;
    this.#values = new MessageValues(this.messages());
    for (const { message } of this.#attempts) valuesOfCall.set(message, this.#values);
  }

  /** Keeps a message that waits for its retry from holding the others in memory. */
  releaseValues(): void {
    if (this.#values === undefined) return;
    for (const { message } of this.#attempts)
      if (valuesOfCall.get(message) === this.#values) valuesOfCall.delete(message);
  }

  /** Returns the errors of the messages that the handler has failed. */
  end(): Map<LoanAttempt, unknown> {
    this.#hasEnded = true;
    return this.#failures;
  }

  #find(message: Message<unknown>, call: string): LoanAttempt {
    this.#byMessage ??= new Map(this.#attempts.map((attempt) => [attempt.message, attempt]));
    const attempt = this.#byMessage.get(message);
    if (attempt === undefined) throw new InvalidConfigurationError(`${call} needs one of the messages of this batch`);
    return attempt;
  }
}
