import { type Clock, deferred } from "@pulsewire/runtime";
import { checkOptions, trueOrFalse, wholeNumber } from "../../options/check-options.ts";

/** Time in ms after the limit of a drain in which a working broker confirms the close. */
export const CLOSING_MS = 500;

/** Options of `consumer.close` and `client.close`. */
export interface CloseOptions {
  /**
   * Finishes the messages in progress before closing, so that they are not delivered again. Waits until every received
   * message is acknowledged, negatively acknowledged or retried later, and until the broker has confirmed this. Default
   * false.
   */
  drain?: boolean;
  /**
   * Maximum time in ms to wait with `drain`. Afterwards, logs the number of unfinished messages, closes anyway and
   * resolves with `drained: false`. The broker then delivers these messages again. Default: the client's
   * `operationTimeoutMs`.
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
  /** Whether everything was finished in time. If false, the broker may deliver some messages again. */
  readonly drained: boolean;
}

/** Returns the time limit for draining, or `undefined` to close immediately. Throws for an invalid option. */
export function resolveDrainMs(options: CloseOptions | undefined, otherwiseMs: number): number | undefined {
  checkOptions("close", options, { drain: true, timeoutMs: true });
  const drain = trueOrFalse("drain", options?.drain, false);
  const timeoutMs = wholeNumber("timeoutMs", options?.timeoutMs, otherwiseMs);
  return drain ? timeoutMs : undefined;
}

/** Resolves with the result of a drain, or with `drained: false` after a time. */
export function within(clock: Clock, timeoutMs: number, draining: Promise<CloseResult>): Promise<CloseResult> {
  const late = deferred<CloseResult>();
  const timer = clock.setTimer(timeoutMs, () => late.resolve({ drained: false }), { keepAlive: true });
  return Promise.race([draining, late.promise]).finally(() => timer.cancel());
}
