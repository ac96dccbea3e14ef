import { shareIdentity } from "@pulsewire/runtime";

/** Options of a `PostponeError`. */
export interface PostponeErrorOptions extends ErrorOptions {
  /**
   * Time in ms until the job's next call, at least a second. Without a positive number of at most one day, the time doubles
   * from a second to a minute.
   */
  retryAfterMs?: number | undefined;
}

/**
 * Puts off one job of a queue, for example because its customer has reached a rate limit. If a handler throws it, the job
 * keeps its attempt, `onError` is not called, and the worker goes on with other jobs. A job that is put off ten times in a
 * row is reported as a stall. Outside a queue, it is an error like any other.
 *
 * @example
 * await worker.run(async ({ value }) => {
 *   const response = await fetch(value.url, { method: "POST", body: value.body });
 *   if (response.status === 429) throw new PostponeError("status 429", { retryAfterMs: 30_000 });
 * });
 */
export class PostponeError extends Error {
  static {
    shareIdentity(PostponeError, "PostponeError");
  }

  /** The requested time in ms until the job's next call, if any. */
  readonly retryAfterMs: number | undefined;

  /** Creates an error with a description, and optionally its `cause` and the time until the job's next call. */
  constructor(message: string, options?: PostponeErrorOptions) {
    super(message, options);
    this.name = new.target.name;
    this.retryAfterMs = options?.retryAfterMs;
  }
}
