import type { Random } from "../random.ts";

export interface BackoffOptions {
  /** First delay in ms. Default: 100. */
  initialMs?: number;
  /** Maximum delay in ms. Default: 60,000. */
  maxMs?: number;
  /** Maximum fraction by which a delay is randomly reduced, from 0 to 1. Default: 0.1. */
  jitter?: number;
}

/** Computes the delays between retries. Each delay is twice the previous one, from `initialMs` to `maxMs`. */
export class Backoff {
  readonly #random: Random;
  readonly #initialMs: number;
  readonly #maxMs: number;
  readonly #jitter: number;
  #nextMs: number;

  constructor(random: Random, options: BackoffOptions = {}) {
    this.#random = random;
    this.#initialMs = options.initialMs ?? 100;
    this.#maxMs = options.maxMs ?? 60_000;
    this.#jitter = options.jitter ?? 0.1;
    this.#nextMs = this.#initialMs;
  }

  /** Returns the next delay. `limitMs` limits only this one, and keeps its jitter. */
  nextMs(limitMs: number = Number.POSITIVE_INFINITY): number {
    const delay = Math.min(this.#nextMs, limitMs);
    this.#nextMs = Math.min(this.#nextMs * 2, this.#maxMs);
    return delay - delay * this.#jitter * this.#random.float();
  }

  reset(): void {
    this.#nextMs = this.#initialMs;
  }
}
