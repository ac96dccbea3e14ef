import { Backoff, type Timer, type TimerOptions } from "@pulsewire/runtime";
import type { PulsarError } from "../errors/errors.ts";
import type { ClientContext } from "./client-context.ts";

/** The longest delay in ms while a call of the application waits. */
const AWAITED_MS_MAX = 1000;

/**
 * The delays between the attempts of one operation. They grow as the client's options say, but stay short while a call
 * waits. A delay ends when an address answers again, or with `client.reconnect()`.
 */
export class RetryTimer {
  readonly #context: Pick<ClientContext, "runtime" | "pool">;
  readonly #backoff: Backoff;
  #attempts = 0;
  /** Limits the current delay, counted from its start. */
  #shorten: ((delayMs: number) => void) | undefined;

  constructor(context: Pick<ClientContext, "runtime" | "pool">) {
    this.#context = context;
    this.#backoff = new Backoff(context.runtime.random, context.pool.backoff);
  }

  /** The level at which to log a failed attempt. Warnings become rarer, even while the delays stay short. */
  get logLevel(): "warn" | "debug" {
    return (this.#attempts & (this.#attempts - 1)) === 0 ? "warn" : "debug";
  }

  /** Returns the next delay. After the error of a dial, it lasts at least until the next dial of that address. */
  nextMs(isAwaited: boolean, error?: PulsarError): number {
    this.#attempts++;
    const delayMs = this.#backoff.nextMs(isAwaited ? AWAITED_MS_MAX : undefined);
    return error === undefined ? delayMs : Math.max(delayMs, this.#context.pool.waitMsAfter(error));
  }

  reset(): void {
    this.#attempts = 0;
    this.#backoff.reset();
  }

  /** Calls `retry` after `delayMs` at the latest. */
  setTimer(delayMs: number, retry: () => void, options?: TimerOptions): Timer {
    const { clock } = this.#context.runtime;
    const sinceMs = clock.monotonicMs();
    const cancel = (): void => {
      timer.cancel();
      stopListening();
      if (this.#shorten === shorten) this.#shorten = undefined;
    };
    const run = (): void => {
      cancel();
      retry();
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

  /** Shortens the current delay, because a call has begun to wait. */
  hurry(): void {
    this.#shorten?.(AWAITED_MS_MAX);
  }
}
