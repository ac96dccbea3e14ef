import type { Clock, Timer } from "@pulsewire/runtime";

/** The key of the group whose callbacks have no delay. */
const AT_ONCE = -1;

/** The callbacks that are due in the same millisecond. */
interface Group {
  readonly callbacks: Set<() => void>;
  readonly timer: Timer;
}

/**
 * Uses one timer for all callbacks that are due in the same millisecond. They run in the same turn of the event loop, so
 * their entries reach each bookie in one request.
 */
export class SharedTimers {
  readonly #clock: Clock;
  readonly #groups = new Map<number, Group>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Calls back at a time of the monotonic clock, or soon if that time has passed.
   * @param callback Must not throw, and must not belong to another pending timer.
   */
  setTimerAt(dueMs: number, callback: () => void): Timer {
    const delayMs = Math.max(0, dueMs - this.#clock.monotonicMs());
    const key = delayMs === 0 ? AT_ONCE : Math.ceil(dueMs);
    const group = this.#groups.get(key) ?? this.#open(key, delayMs);
    group.callbacks.add(callback);
    return { cancel: () => this.#leave(key, group, callback) };
  }

  #open(key: number, delayMs: number): Group {
    const callbacks = new Set<() => void>();
    const timer = this.#clock.setTimer(delayMs, () => {
      this.#groups.delete(key);
      for (const callback of callbacks) callback();
    });
    const group = { callbacks, timer };
    this.#groups.set(key, group);
    return group;
  }

  #leave(key: number, group: Group, callback: () => void): void {
    group.callbacks.delete(callback);
    if (group.callbacks.size > 0 || this.#groups.get(key) !== group) return;
    group.timer.cancel();
    this.#groups.delete(key);
  }
}
