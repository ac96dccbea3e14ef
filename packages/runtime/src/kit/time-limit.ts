import type { Clock, Timer, TimerOptions } from "../clock.ts";
import { soonTimer } from "./soon-timer.ts";

const STEPS_MAX = 8;
const STEP_MS_MIN = 250;
/** A timer that is later than this shows that the process could not run. */
const LATE_MS = 100;

/**
 * Limits a wait for a peer. It counts only the time in which this process could run, and reads the input that has
 * arrived before it expires.
 *
 * The limit passes in up to eight steps, and a step that ends late counts with its planned length. A blocked event loop
 * or a frozen process therefore uses up one step at most, and a process that is always busy still reaches the end.
 *
 * One instance can serve a queue: `add` each item, and ask `endsWaitOf` for the oldest one when the limit expires.
 */
export class TimeLimit implements Timer {
  readonly #clock: Clock;
  readonly #limitMs: number;
  readonly #onExpired: (() => void) | undefined;
  readonly #options: TimerOptions | undefined;
  #timer: Timer | undefined;
  /** The time in which the process could not run. */
  #stalledMs = 0;
  /** The end of the last step. It counts as reached even if the clock has rounded down. */
  #reachedMs = Number.NEGATIVE_INFINITY;
  #stepEndMs = Number.POSITIVE_INFINITY;
  #dueMs = Number.POSITIVE_INFINITY;

  constructor(clock: Clock, limitMs: number, onExpired?: () => void, options?: TimerOptions) {
    this.#clock = clock;
    this.#limitMs = limitMs;
    this.#onExpired = onExpired;
    this.#options = options;
  }

  get isRunning(): boolean {
    return this.#timer !== undefined;
  }

  /** The time that is left of the last `start`, or 0. */
  get remainingMs(): number {
    return Math.max(0, this.#dueMs - this.nowMs());
  }

  /** Returns the time that this limit counts. It is not comparable with that of a clock or of another limit. */
  nowMs(): number {
    const ranMs = this.#clock.monotonicMs() - this.#stalledMs;
    return Math.max(this.#reachedMs, ranMs > this.#stepEndMs + LATE_MS ? this.#stepEndMs : ranMs);
  }

  /** Returns whether a wait that began at `sinceMs` has used up the limit. */
  isOver(sinceMs: number): boolean {
    return sinceMs + this.#limitMs <= this.nowMs();
  }

  /** Notes a wait that began `waitedMs` ago, and expires at its end or earlier. Returns when the wait began. */
  add(waitedMs = 0): number {
    const sinceMs = this.nowMs() - waitedMs;
    const dueMs = this.#timer === undefined ? Number.POSITIVE_INFINITY : this.#dueMs;
    if (sinceMs + this.#limitMs < dueMs) this.start(sinceMs);
    return sinceMs;
  }

  /** Same as `isOver`, but continues to run for a wait that is not over. `Infinity` stands for an empty queue. */
  endsWaitOf(sinceMs: number): boolean {
    if (this.isOver(sinceMs)) return true;
    if (Number.isFinite(sinceMs)) this.start(sinceMs);
    return false;
  }

  /** Starts the limit for a wait that began at `sinceMs` or begins now, in place of an earlier one. */
  start(sinceMs?: number): this {
    this.cancel();
    this.#dueMs = (sinceMs ?? this.nowMs()) + this.#limitMs;
    this.#step(true);
    return this;
  }

  cancel(): void {
    if (this.#timer === undefined) return;
    this.#timer.cancel();
    this.#timer = undefined;
    this.#endStep();
  }

  #step(mayExtend: boolean): void {
    const nowMs = this.nowMs();
    const leftMs = Math.max(0, this.#dueMs - nowMs);
    const fullMs = Math.max(STEP_MS_MIN, Math.ceil(this.#limitMs / STEPS_MAX));
    const isLast = leftMs < fullMs + STEP_MS_MIN;
    const endMs = isLast ? Math.max(nowMs, this.#dueMs) : nowMs + fullMs;
    this.#stepEndMs = endMs;
    const onEnd = (): void => {
      const lateMs = this.#endStep();
      this.#reachedMs = endMs;
      if (!isLast) this.#step(mayExtend);
      else if (lateMs > 0 && mayExtend) {
        // The stall can have begun before the request was written, so the peer gets this step once more.
        this.#dueMs = endMs + Math.min(fullMs, this.#limitMs);
        this.#step(false);
      } else this.#timer = soonTimer(this.#clock, () => this.#expire());
    };
    this.#timer = this.#clock.setTimer(isLast ? Math.min(leftMs, this.#limitMs) : fullMs, onEnd, this.#options);
  }

  /** Returns the time for which the process has stalled beyond the current step. */
  #endStep(): number {
    const lateMs = this.#clock.monotonicMs() - this.#stalledMs - this.#stepEndMs;
    this.#stepEndMs = Number.POSITIVE_INFINITY;
    if (lateMs <= LATE_MS) return 0;
    this.#stalledMs += lateMs;
    return lateMs;
  }

  #expire(): void {
    this.#timer = undefined;
    this.#onExpired?.();
  }
}
