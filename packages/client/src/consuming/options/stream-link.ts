import type { PulsarError } from "../../errors/errors.ts";

/** Ties a consumer, a reader or a table view to the stream that uses it. Not part of the public interfaces. */
export interface StreamLink {
  /** Aborted when the stream has lost its subscriber. Opening then ends early. */
  readonly signal: AbortSignal;
  /** Called when no further message can come, if no call of the stream would report that. */
  onError(error: PulsarError): void;
}

/** Ignores a surplus argument of the application, such as the index from `Array.map`. */
export function linkOf(argument: StreamLink | undefined): StreamLink | undefined {
  return typeof argument?.onError === "function" && argument.signal !== undefined ? argument : undefined;
}
