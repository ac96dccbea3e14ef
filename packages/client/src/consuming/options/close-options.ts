import { InvalidConfigurationError } from "../../errors/errors.ts";
import { delay, isStrayArgument, suggestion, trueOrFalse } from "../../options/check-options.ts";

const OPTIONS: Readonly<Record<keyof CloseOptions, true>> = { drain: true, timeoutMs: true };
const USAGE = "write close() or close({ drain: true, timeoutMs: 20_000 })";

/** Options of `consumer.close` and `client.close`. */
export interface CloseOptions {
  /**
   * Finishes the messages in progress before closing, so that they are not delivered again. Waits until every received
   * message is acknowledged, negatively acknowledged or retried later, and until the broker has confirmed this. A client
   * also waits for its transactions and sends. Without `drain`, a close still waits for running handlers. Default false.
   */
  drain?: boolean;
  /**
   * Maximum time in ms to wait for running work. Afterwards, closes anyway, and the broker delivers the unfinished messages
   * again. A drain then resolves with `drained: false`, at most half a second later. Without `drain`, a client still waits
   * for the sends of its connected producers. A fraction is rounded up, and a negative time means now. Default: the
   * client's `operationTimeoutMs`, or for a drain until the jobs of a queue end or reach their `handlerTimeoutMs`, if that
   * is later.
   */
  timeoutMs?: number;
}

/** The options of a `close` that drains. Its promise has a `CloseResult`. */
export interface DrainOptions extends CloseOptions {
  /** Waits until all received messages are settled. */
  drain: true;
}

/** The result of `close({ drain: true })`. */
export interface CloseResult {
  /** Whether the close has cut off no work. If false, the broker may deliver some messages again. */
  readonly drained: boolean;
}

/** Returns the options with defaults. Throws for an invalid option. */
export function resolveCloseOptions(
  given: CloseOptions | undefined,
  operationTimeoutMs: number,
  consumers: readonly { readonly handlers: { drainMs?(): number } | undefined }[] = [],
): Required<CloseOptions> {
  const options = isStrayArgument(given, "drain") ? {} : (given as CloseOptions);
  const unknown = Object.keys(options).find((name) => !Object.hasOwn(OPTIONS, name));
  if (unknown !== undefined) {
    const fix = suggestion(unknown, OPTIONS) || `; ${USAGE}`;
    throw new InvalidConfigurationError(`close has no option ${JSON.stringify(unknown)}${fix}`);
  }
  const drain = trueOrFalse("drain", options.drain, false);
  const neededMs = consumers.map(({ handlers }) => (drain && handlers?.drainMs?.()) || 0);
  return { drain, timeoutMs: delay("timeoutMs", options.timeoutMs, Math.max(operationTimeoutMs, ...neededMs)) };
}
