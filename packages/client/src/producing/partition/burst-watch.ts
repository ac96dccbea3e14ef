import type { Clock, Timer } from "@pulsewire/runtime";

/**
 * Number of checks in a row that must find no progress. One long timer would not do: a long loop of sends keeps the
 * event loop busy, the timer fires right after it, and the receipts are still unread in the socket. `TimeLimit`
 * would not do either, because it counts a delay of up to 100 ms, which can be the whole grace period.
 */
const CHECKS = 10;

export interface BurstWatchOptions {
  readonly clock: Clock;
  /** Time without progress after which the broker counts as stalled. */
  readonly graceMs: number;
  /** Returns whether the broker has nothing to confirm, because the next entry waits for another party. */
  readonly isExcused: () => boolean;
  /** Rejects the sends that wait. */
  onStalled(): void;
}

/** Tells a burst of sends from an outage. In a burst, the broker keeps confirming messages, so sends can wait for room. */
export class BurstWatch {
  readonly #options: BurstWatchOptions;
  #ticker: Timer | undefined;
  #checksWithoutProgress = 0;

  constructor(options: BurstWatchOptions) {
    this.#options = options;
  }

  /** Whether sends without room must be rejected until the broker confirms a message again. */
  get isStalled(): boolean {
    return this.#checksWithoutProgress >= CHECKS;
  }

  /** Called when a send begins to wait. */
  onWait(): void {
    const { clock, graceMs } = this.#options;
    this.#ticker ??= clock.setTicker(Math.ceil(graceMs / CHECKS), this.#check, { startsWaits: true });
  }

  onProgress(): void {
    this.#checksWithoutProgress = 0;
  }

  /** Called when no send waits any more. */
  stop(): void {
    this.#ticker?.cancel();
    this.#ticker = undefined;
  }

  readonly #check = (): void => {
    if (!this.#options.isExcused()) this.#checksWithoutProgress++;
    if (!this.isStalled) return;
    this.stop();
    this.#options.onStalled();
  };
}
