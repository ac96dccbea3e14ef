import { type Clock, TimeLimit } from "@pulsewire/runtime";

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
  /** Whether sends without room must be rejected until the broker confirms a message again. */
  isStalled = false;
  readonly #grace: TimeLimit;
  #progressMs = 0;

  constructor({ clock, graceMs, isExcused, onStalled }: BurstWatchOptions) {
    this.#grace = new TimeLimit(clock, graceMs, () => {
      if (isExcused()) this.#progressMs = this.#grace.nowMs();
      this.isStalled = this.#grace.endsWaitOf(this.#progressMs);
      if (this.isStalled) onStalled();
    });
  }

  /** Called when a send begins to wait. */
  onWait(): void {
    if (!this.#grace.isRunning) this.#progressMs = this.#grace.add();
  }

  /** Called when an entry has left the queue, and when an excuse ends. */
  onProgress(): void {
    this.isStalled = false;
    if (this.#grace.isRunning) this.#progressMs = this.#grace.nowMs();
  }

  /** Called when no send waits any more. */
  stop(): void {
    this.#grace.cancel();
  }
}
