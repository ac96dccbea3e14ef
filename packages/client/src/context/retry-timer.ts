import { Backoff, type Timer, type TimerOptions } from "@pulsewire/runtime";
import { isRefusal, type PulsarError } from "../errors/errors.ts";
import type { ClientContext } from "./client-context.ts";

/** The longest delay in ms while a call of the application waits. */
const AWAITED_MS_MAX = 1000;
/** Time in ms before the end of a call's time limit at which a refused request is tried for the last time. */
export const LAST_ATTEMPT_MS = 500;

/**
 * The delays between the attempts of one operation. They grow as the client's options say. A delay ends when an address
 * answers again, or with `client.reconnect()`.
 *
 * Without a connection, they stay short while a call waits, because the `Dialer` protects the cluster. Each refusal costs
 * a broker work, so those delays keep growing. A waiting send keeps them short, unless the broker is overloaded.
 */
export class RetryTimer {
  readonly #context: Pick<ClientContext, "runtime" | "pool">;
  readonly #backoff: Backoff;
  /** Separate, so that the first refusal of a broker that is starting does not inherit the delay of its outage. */
  readonly #refusals: Backoff;
  readonly #isForSends: boolean;
  /** The error before the current delay, if it is a refusal. */
  #refusal: PulsarError | undefined;
  #attempts = 0;
  /** Limits the current delay, counted from its start. */
  #shorten: ((delayMs: number) => void) | undefined;

  constructor(context: Pick<ClientContext, "runtime" | "pool">, isForSends = false) {
    this.#context = context;
    this.#isForSends = isForSends;
    this.#refusals = new Backoff(context.runtime.random, context.pool.backoff);
    this.#backoff = new Backoff(context.runtime.random, context.pool.backoff);
  }

  /** The level at which to log a failed attempt. Warnings become rarer, even while the delays stay short. */
  get logLevel(): "warn" | "debug" {
    return (this.#attempts & (this.#attempts - 1)) === 0 ? "warn" : "debug";
  }

  /**
   * Returns the next delay. After the error of a dial, it lasts at least until the next dial of that address.
   * @param remainingMs The time until a waiting call times out.
   */
  nextMs(isAwaited: boolean, error?: PulsarError, remainingMs?: number): number {
    this.#attempts++;
    const dialMs = error && this.#context.pool.waitMsAfter(error);
    if (dialMs !== undefined) this.#refusals.reset();
    this.#refusal = error && dialMs === undefined && isRefusal(error) ? error : undefined;
    const backoff = this.#refusal === undefined ? this.#backoff : this.#refusals;
    return Math.max(backoff.nextMs(isAwaited ? this.#awaitedMsMax(remainingMs) : undefined), dialMs ?? 0);
  }

  #awaitedMsMax(remainingMs = 0): number {
    const refusal = this.#refusal;
    if (refusal === undefined || (this.#isForSends && refusal.code !== "TooManyRequests")) return AWAITED_MS_MAX;
    return remainingMs > 2 * LAST_ATTEMPT_MS ? remainingMs - LAST_ATTEMPT_MS : Number.POSITIVE_INFINITY;
  }

  reset(): void {
    this.#attempts = 0;
    this.#refusal = undefined;
    this.#backoff.reset();
    this.#refusals.reset();
  }

  /** Calls `retry` after `delayMs` at the latest, with the delay as it was shortened. */
  setTimer(delayMs: number, retry: (delayMs: number) => void, options?: TimerOptions): Timer {
    const { clock } = this.#context.runtime;
    const sinceMs = clock.monotonicMs();
    const cancel = (): void => {
      timer.cancel();
      stopListening();
      if (this.#shorten === shorten) this.#shorten = undefined;
    };
    const run = (): void => {
      cancel();
      retry(plannedMs);
    };
    let plannedMs = delayMs;
    let timer = clock.setTimer(delayMs, run, options);
    const shorten = (ms: number): void => {
      if (ms >= plannedMs) return;
      plannedMs = ms;
      timer.cancel();
      timer = clock.setTimer(Math.max(0, sinceMs + ms - clock.monotonicMs()), run, options);
    };
    const stopListening = this.#context.pool.onRecovered(() => shorten(0));
    this.#shorten = shorten;
    return { cancel };
  }

  /** Shortens the current delay, because a call has begun to wait. The first such call gets an attempt even after a refusal. */
  hurry(isFirst = false): void {
    this.#shorten?.(isFirst ? AWAITED_MS_MAX : this.#awaitedMsMax());
  }
}
