import type { Clock, Timer, TimerOptions } from "@pulsewire/runtime";

interface Entry {
  /** Sets the timer on the current clock. */
  arm(): Timer;
  timer: Timer;
}

/** A clock that follows one clock after another. It takes its timers along, and its monotonic time never jumps. */
export class FollowingClock implements Clock {
  readonly #entries = new Set<Entry>();
  #base: Clock;
  #offsetMs = 0;

  constructor(base: Clock) {
    this.#base = base;
  }

  follow(base: Clock): void {
    if (base === this.#base) return;
    this.#offsetMs = this.monotonicMs() - base.monotonicMs();
    this.#base = base;
    for (const entry of this.#entries) {
      entry.timer.cancel();
      entry.timer = entry.arm();
    }
  }

  now(): number {
    return this.#base.now();
  }

  monotonicMs(): number {
    return this.#base.monotonicMs() + this.#offsetMs;
  }

  setTimer(delayMs: number, callback: () => void, options?: TimerOptions): Timer {
    const dueMs = this.monotonicMs() + delayMs;
    const expire = (): void => {
      timer.cancel();
      callback();
    };
    const timer = this.#add(() => this.#base.setTimer(Math.max(0, dueMs - this.monotonicMs()), expire, options));
    return timer;
  }

  setTicker(periodMs: number, callback: () => void, options?: TimerOptions): Timer {
    return this.#add(() => this.#base.setTicker(periodMs, callback, options));
  }

  soon(callback: () => void): void {
    this.#base.soon(callback);
  }

  #add(arm: () => Timer): Timer {
    let entry: Entry | undefined = { arm, timer: arm() };
    this.#entries.add(entry);
    return {
      cancel: () => {
        if (entry === undefined) return;
        this.#entries.delete(entry);
        entry.timer.cancel();
        // msw never releases a client. Its old timers would keep the clock of a closed cluster, and thereby the cluster.
        entry = undefined;
      },
    };
  }
}
