import { InvalidConfigurationError } from "../../errors/errors.ts";
import { checkOptions, delay, describe, duration } from "../../options/check-options.ts";

/** Returns the delay in ms before a message is redelivered. `redeliveryCount` is the number of earlier redeliveries. */
export type RedeliveryBackoff = (redeliveryCount: number) => number;

/** Options of `multiplierRedeliveryBackoff`. */
export interface MultiplierBackoffOptions {
  /** The first delay in ms. Default 1000. */
  minDelayMs?: number;
  /** The longest delay in ms. Default 600,000 (10 minutes). */
  maxDelayMs?: number;
  /** The factor by which the delay grows with each redelivery. Default 2. */
  multiplier?: number;
}

/**
 * Returns a backoff whose delay grows by a factor with each redelivery. Throws `InvalidConfigurationError` for an invalid
 * option.
 *
 * @example
 * await client.subscribe({
 *   topic: "orders",
 *   subscription: "billing",
 *   type: "Shared",
 *   negativeAckRedeliveryBackoff: multiplierRedeliveryBackoff({ minDelayMs: 500, maxDelayMs: 60_000 }),
 * });
 */
export function multiplierRedeliveryBackoff(options: MultiplierBackoffOptions = {}): RedeliveryBackoff {
  checkOptions("multiplierRedeliveryBackoff", options, { minDelayMs: true, maxDelayMs: true, multiplier: true });
  const { multiplier = 2 } = options;
  const minDelayMs = delay("minDelayMs", options.minDelayMs, 1000);
  const maxDelayMs = duration("maxDelayMs", delay("maxDelayMs", options.maxDelayMs, 600_000), 0, minDelayMs);
  if (!(Number.isFinite(multiplier) && multiplier >= 1)) {
    throw new InvalidConfigurationError(`multiplier must be a number of at least 1, not ${describe(multiplier)}`);
  }
  return (redeliveryCount) => {
    // Limit the power, which may otherwise become Infinity. `0 * Infinity` is not a number.
    const factor = Math.min(multiplier ** Math.max(0, redeliveryCount), Number.MAX_VALUE);
    return Math.min(minDelayMs * factor, maxDelayMs);
  };
}

/** Returns a backoff, or `undefined`. Throws `InvalidConfigurationError` for any other value. */
export function optionalBackoff(name: string, backoff: RedeliveryBackoff | undefined): RedeliveryBackoff | undefined {
  if (backoff === undefined || typeof backoff === "function") return backoff;
  throw new InvalidConfigurationError(
    `${name} must be a function, such as multiplierRedeliveryBackoff({ minDelayMs, maxDelayMs }), not ${describe(backoff)}`,
  );
}

/**
 * Returns the time from the application's backoff, rounded up. Returns `negativeMs` for a negative time, and `otherwiseMs`
 * if the backoff throws or returns no finite number.
 */
function backoffMs(
  backoff: RedeliveryBackoff,
  redeliveryCount: number,
  { otherwiseMs, negativeMs = otherwiseMs }: { otherwiseMs: number; negativeMs?: number },
): number {
  try {
    const delayMs = backoff(redeliveryCount);
    if (!Number.isFinite(delayMs)) return otherwiseMs;
    return delayMs < 0 ? negativeMs : Math.ceil(delayMs);
  } catch {
    // Use the default, so that an error in the backoff does not lose a message or fail a receive.
    return otherwiseMs;
  }
}

/** Ack timeout in ms if the application's backoff returns an invalid value. */
const ACK_TIMEOUT_MS = 60_000;

/** The options of a consumer that decide when a message is delivered again. */
export interface RedeliveryDelays {
  readonly ackTimeoutMs: number;
  readonly ackTimeoutRedeliveryBackoff: RedeliveryBackoff | undefined;
  readonly negativeAckRedeliveryDelayMs: number;
  readonly negativeAckRedeliveryBackoff: RedeliveryBackoff | undefined;
  /** Whether the application has chosen the delay of negative acknowledgements. It then also applies after an abort. */
  readonly delaysAborted: boolean;
}

/** Returns the time in ms between a negative acknowledgement and the redelivery. */
export function negativeAckDelayMs(options: RedeliveryDelays, redeliveryCount: number): number {
  const { negativeAckRedeliveryBackoff: backoff, negativeAckRedeliveryDelayMs: delayMs } = options;
  return backoff === undefined ? delayMs : backoffMs(backoff, redeliveryCount, { otherwiseMs: delayMs, negativeMs: 0 });
}

/** Returns the time in ms that the application has for a message, or `undefined` if there is no limit. */
export function ackTimeoutMsOf(options: RedeliveryDelays, redeliveryCount: number): number | undefined {
  const { ackTimeoutMs, ackTimeoutRedeliveryBackoff: backoff } = options;
  if (backoff === undefined || (redeliveryCount === 0 && ackTimeoutMs > 0)) return ackTimeoutMs || undefined;
  return backoffMs(backoff, redeliveryCount, { otherwiseMs: ackTimeoutMs || ACK_TIMEOUT_MS });
}
