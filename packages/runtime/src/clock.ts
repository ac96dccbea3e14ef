/** A timer or ticker that was set on a clock. */
export interface Timer {
  /** Stops the timer. Has no effect if the timer has already expired or been cancelled. */
  cancel(): void;
}

/** Options of a timer or ticker. */
export interface TimerOptions {
  /** Whether a pending timer keeps the process alive. Default: false. */
  keepAlive?: boolean;
  /**
   * Whether the timer is a periodic check, which sets its timer again each time. If a manual clock is advanced by a
   * long time, it can skip such checks, as it skips the ticks of a ticker. Default: false.
   */
  recurring?: boolean;
  /**
   * Whether the periodic check starts or counts a waiting time, which a late check would distort. A manual clock then skips
   * as few checks as it can. Default: false.
   */
  startsWaits?: boolean;
  /**
   * Whether the callback should rather run early than late. A hidden browser tab runs timers only once a second, and runs
   * such a callback in its next task. Default: false.
   */
  ratherEarly?: boolean;
  /**
   * Whether the timer ends a wait for more messages or acknowledgements. A test cluster is not settled before such a timer
   * has expired, however long it is. Default: false.
   */
  collects?: boolean;
}

/** The source of time: the system, a test or a simulator. */
export interface Clock {
  /** Returns the wall-clock time in ms since 1970. */
  now(): number;
  /**
   * Returns a time in ms, with fractions, that never decreases. Only the difference between two values is meaningful.
   */
  monotonicMs(): number;
  /**
   * @internal Returns the system's date, which also passes while the process or its machine is frozen. Test clocks lack
   * it, because their moves skip pings. So do pages, whose timers a browser slows down.
   */
  systemMs?(): number;
  /** Calls back once after `delayMs`. */
  setTimer(delayMs: number, callback: () => void, options?: TimerOptions): Timer;
  /** Calls back every `periodMs` until the returned timer is cancelled. The first call is after one period. */
  setTicker(periodMs: number, callback: () => void, options?: TimerOptions): Timer;
  /** Calls back once the pending work of this turn of the event loop, including I/O, is done. */
  soon(callback: () => void): void;
}
