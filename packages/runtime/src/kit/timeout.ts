import type { Clock, Timer, TimerOptions } from "../clock.ts";
import { TimeLimit } from "./time-limit.ts";

export interface TimeoutOptions extends TimerOptions {
  /** Counts only the time in which this process could run, as a `TimeLimit` does. Default: false. */
  readonly skipsStalls?: boolean;
  /** Called after the waits have been rejected, so that the way in which aborted work ends cannot replace the error. */
  readonly onFailed?: (error: unknown) => void;
}

/**
 * Limits the wait for a promise. The time starts at once. When it is over, the wait resolves with the result of `late`,
 * or rejects with the error that `late` throws. The work itself goes on.
 *
 * @example
 * const stats = await new Timeout(clock, 500, () => undefined).run(() => readStats());
 */
export class Timeout<L> {
  isExpired = false;
  readonly #late: () => L;
  readonly #ended: PromiseWithResolvers<L> = Promise.withResolvers();
  readonly #onFailed: TimeoutOptions["onFailed"];
  readonly #start: () => Timer;
  #timer: Timer;

  constructor(clock: Clock, timeoutMs: number, late: () => L, options?: TimeoutOptions) {
    const expire = (): void => this.expire();
    this.#late = late;
    this.#onFailed = options?.onFailed;
    this.#start = () =>
      options?.skipsStalls
        ? new TimeLimit(clock, timeoutMs, expire, options).start()
        : clock.setTimer(timeoutMs, expire, options);
    this.#timer = this.#start();
  }

  /** Calls `work`, waits for its result, and stops the timer. */
  async run<T>(work: () => T | PromiseLike<T>): Promise<T | L> {
    try {
      return await this.race(work());
    } finally {
      this.cancel();
    }
  }

  /** Waits for one of several steps that share the time. Call `cancel` after the last one. */
  race<T>(step: T | PromiseLike<T>): Promise<T | L> {
    return Promise.race([this.#ended.promise, step]);
  }

  /** Starts the time again. */
  restart(): void {
    this.cancel();
    this.#timer = this.#start();
  }

  /** Ends the wait as if the time were over. */
  expire(): void {
    this.isExpired = true;
    this.cancel();
    try {
      this.#ended.resolve(this.#late());
    } catch (error) {
      this.fail(error);
    }
  }

  /** Rejects the wait with an error. */
  fail(error: unknown): void {
    this.cancel();
    this.#ended.reject(error);
    this.#onFailed?.(error);
  }

  cancel(): void {
    this.#timer.cancel();
  }
}
