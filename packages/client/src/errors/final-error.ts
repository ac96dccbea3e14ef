import { shareIdentity } from "@pulsewire/runtime";

/**
 * An error of the application that another attempt cannot fix. If a handler throws it, the message moves to the
 * dead-letter topic at once. A consumer without a `deadLetterPolicy` or `retryEnable` treats it like any other error, so
 * that the message is not lost.
 *
 * @example
 * await consumer.run(async (message) => {
 *   if (message.value.amount < 0) throw new FinalError("the amount is negative");
 *   await charge(message.value);
 * });
 */
export class FinalError extends Error {
  static {
    shareIdentity(FinalError, "FinalError");
  }

  /** Creates an error with a description, and optionally its `cause`. */
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = new.target.name;
  }
}
