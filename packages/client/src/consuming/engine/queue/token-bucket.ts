import type { Clock } from "@pulsewire/runtime";

/** Time in ms in which a bucket gains one token. */
const REFILL_MS = 10_000;

/** Allows a burst, and afterwards one event in ten seconds. */
export class TokenBucket {
  readonly #clock: Clock;
  readonly #size: number;
  /** The time at which the bucket was empty, or would have been. */
  #emptyMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, size: number) {
    this.#clock = clock;
    this.#size = size;
  }

  /** Uses a token. Returns false if none is left. */
  take(): boolean {
    const nowMs = Math.floor(this.#clock.monotonicMs());
    if (nowMs - this.#emptyMs < REFILL_MS) return false;
    this.#emptyMs = Math.max(this.#emptyMs, nowMs - this.#size * REFILL_MS) + REFILL_MS;
    return true;
  }
}
