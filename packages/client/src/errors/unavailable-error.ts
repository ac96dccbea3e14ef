import { shareIdentity } from "@pulsewire/runtime";

/** Options of an `UnavailableError`. */
export interface UnavailableErrorOptions extends ErrorOptions {
  /**
   * Time in ms until the next try, for example from a `Retry-After` header. Without a positive number of at most one day,
   * the consumer waits longer after each try, up to 15 seconds.
   */
  retryAfterMs?: number | undefined;
}

/**
 * An error of the application that no message is to blame for, such as a database outage or a rate limit. If a handler
 * throws it, the message keeps its attempt. The consumer pauses, tries one message, and resumes once that works.
 *
 * Where messages have an order, the message keeps its place. On a Shared subscription, it lets other messages have the next
 * tries, and a queue puts it off like a `PostponeError`. Throw that error for trouble that concerns only one job.
 *
 * @example
 * await consumer.run(async (message) => {
 *   const response = await fetch(url, { method: "POST", body: message.data });
 *   if (response.status === 429) throw new UnavailableError("the rate limit is reached", { retryAfterMs: 5000 });
 * });
 */
export class UnavailableError extends Error {
  static {
    shareIdentity(UnavailableError, "UnavailableError");
  }

  /** The requested time in ms until the next try, if any. */
  readonly retryAfterMs: number | undefined;

  /** Creates an error with a description, and optionally its `cause` and the time until the next try. */
  constructor(message: string, options?: UnavailableErrorOptions) {
    super(message, options);
    this.name = new.target.name;
    this.retryAfterMs = options?.retryAfterMs;
  }
}
