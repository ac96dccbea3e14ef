import type { ClientContext } from "../../context/client-context.ts";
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
   * Maximum time in ms to wait with `drain`. Afterwards, logs the number of unfinished messages, closes anyway and
   * resolves with `drained: false`, at most half a second later. The broker then delivers these messages again. A fraction
   * is rounded up, and a negative time means now. Default: the client's `operationTimeoutMs`.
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

/** Returns the time limit for draining, or `undefined` for a close without a drain. Throws for an invalid option. */
export function resolveDrainMs(given: CloseOptions | undefined, context: ClientContext): number | undefined {
  const options = isStrayArgument(given, "drain") ? {} : (given as CloseOptions);
  const unknown = Object.keys(options).find((name) => !Object.hasOwn(OPTIONS, name));
  if (unknown !== undefined) {
    const fix = suggestion(unknown, OPTIONS) || `; ${USAGE}`;
    throw new InvalidConfigurationError(`close has no option ${JSON.stringify(unknown)}${fix}`);
  }
  const drain = trueOrFalse("drain", options.drain, false);
  const timeoutMs = delay("timeoutMs", options.timeoutMs, context.operationTimeoutMs);
  if (!("drain" in options) && options.timeoutMs !== undefined) {
    context.warnings.once(`close ignores timeoutMs without drain; ${USAGE}`);
  }
  return drain ? timeoutMs : undefined;
}
