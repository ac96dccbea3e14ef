import { type Clock, Timeout, type Timer } from "@pulsewire/runtime";

/** Time for which clients collect messages and acknowledgements, and a little more. */
export const COLLECTING_MS: number = 101;
/** Number of turns of the event loop without work after which the clock stops waiting for the application. */
const QUIET_TURNS = 3;
/** Real time without traffic after which a working application must be waiting for a disturbance to end, in ms. */
const STUCK_MS = 1000;
/** Number of timers in a row at one time after which a millisecond passes. A timer of 0 ms can set itself forever. */
const STILL_TIMERS_MAX = 1000;

interface Entry {
  readonly dueMs: number;
  readonly callback: () => void;
}

export interface SkippingClockOptions {
  /** The platform's clock. */
  readonly real: Clock;
  /** Returns whether time must stand still, because code is loading or another thread is working. */
  isComputing(): boolean;
  /** Returns whether a client in real time is connected, which could not follow a skip. */
  hasOutsiders(): boolean;
  /** Returns whether the application is working in real time, which a skip would overtake. */
  isWorking(): boolean;
  /** Called with each stretch of real time in which the cluster had nothing to do. */
  onWaited(ms: number): void;
}

/**
 * A clock that skips the waits that belong to work in progress. When nothing else runs, it jumps to the next timer, but
 * only as far as `expect` and `noteTraffic` allow. Beyond that, it passes as real time does, so that an application that
 * waits for a database sees no timeouts.
 */
export class SkippingClock implements Clock {
  expiredTimers = 0;
  readonly #options: SkippingClockOptions;
  readonly #startMs: number;
  /** In the order of their creation, which decides between equal times. */
  readonly #timers = new Set<Entry>();
  readonly #expected = new Set<{ readonly untilMs: number }>();
  #nowMs = 0;
  /** The time by which clients have sent what they have collected since the last traffic. */
  #collectedMs = 0;
  /** The time that has been skipped since the last traffic. */
  #skippedMs = COLLECTING_MS;
  #stillTimers = 0;
  #soon = 0;
  #waits = 0;
  #hasWorked = false;
  #isStopped = false;
  #idle = Promise.withResolvers<void>();
  #wake: (() => void) | undefined;
  /** The real time at which work was last done or expected. */
  #activeRealMs: number;

  constructor(options: SkippingClockOptions) {
    this.#options = options;
    this.#startMs = options.real.now();
    this.#activeRealMs = options.real.monotonicMs();
    void this.#drive();
  }

  /** Real time since a client last sent or received something, or since `expect` ended, in ms. */
  get idleRealMs(): number {
    return this.#options.real.monotonicMs() - this.#activeRealMs;
  }

  /** Whether something that `expect` has announced is still to come. */
  get isExpecting(): boolean {
    return !this.#isStopped && (this.#waits > 0 || this.#expectedUntilMs > this.#nowMs);
  }

  now(): number {
    return Math.floor(this.#startMs + this.#nowMs);
  }

  monotonicMs(): number {
    return this.#nowMs;
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    const entry = { dueMs: this.#nowMs + Math.max(0, delayMs), callback };
    this.#timers.add(entry);
    // A handler that has waited for a database starts to collect later than the traffic suggests.
    const isCollecting = delayMs < COLLECTING_MS && this.#skippedMs < COLLECTING_MS;
    if (isCollecting) this.#collectedMs = Math.max(this.#collectedMs, entry.dueMs);
    if (entry.dueMs <= this.#skipsUntilMs) this.#wake?.();
    return { cancel: () => void this.#timers.delete(entry) };
  }

  setTicker(periodMs: number, callback: () => void): Timer {
    const tick = (): void => {
      timer = this.setTimer(periodMs, tick);
      callback();
    };
    let timer = this.setTimer(periodMs, tick);
    return { cancel: () => timer.cancel() };
  }

  soon(callback: () => void): void {
    this.#soon++;
    this.#options.real.soon(() => {
      this.#soon--;
      this.#hasWorked = true;
      callback();
    });
  }

  /** Allows skipping the time for which clients collect what they send next. */
  noteTraffic(): void {
    this.#collectedMs = this.#nowMs + COLLECTING_MS;
    this.#skippedMs = 0;
    this.#hasWorked = true;
    this.noteProgress();
    this.#wake?.();
  }

  /** Restarts `idleRealMs`, because the application has made progress without traffic. */
  noteProgress(): void {
    this.#activeRealMs = this.#options.real.monotonicMs();
  }

  /** Allows skipping up to `ms`, until the result is called because the awaited thing has happened. */
  expect(ms: number): () => void {
    const expected = { untilMs: this.#nowMs + ms };
    this.#expected.add(expected);
    this.#wake?.();
    return () => void this.#expected.delete(expected);
  }

  /** Counts as expecting until a promise has resolved, without allowing to skip. */
  async waitFor(done: Promise<void>): Promise<void> {
    this.#waits++;
    await done;
    this.#waits--;
  }

  /** Resolves when nothing runs and no time is left to skip, but after `limitMs` of this clock at the latest. */
  async idle(limitMs: number): Promise<void> {
    await new Timeout(this, limitMs, () => undefined).run(() => {
      this.#wake?.();
      return this.#idle.promise;
    });
  }

  /** Stops time for good. */
  stop(): void {
    this.#isStopped = true;
    this.#timers.clear();
    this.#idle.resolve();
    this.#wake?.();
  }

  get #expectedUntilMs(): number {
    let latestMs = Number.NEGATIVE_INFINITY;
    for (const { untilMs } of this.#expected) latestMs = Math.max(latestMs, untilMs);
    return latestMs;
  }

  get #skipsUntilMs(): number {
    return Math.max(this.#nowMs, this.#collectedMs, this.#expectedUntilMs);
  }

  async #drive(): Promise<void> {
    const { real, isComputing, hasOutsiders, isWorking } = this.#options;
    for (let quiet = 0; !this.#isStopped;) {
      await new Promise<void>((resolve) => real.soon(resolve));
      quiet = this.#soon > 0 || this.#hasWorked ? 0 : quiet + 1;
      this.#hasWorked = false;
      if (quiet === 0) continue;
      if (isComputing()) {
        await this.#sleep();
        continue;
      }
      const isHeldBack = this.#skipsUntilMs > this.#nowMs && this.idleRealMs < STUCK_MS && isWorking();
      if (this.#fire(isHeldBack || hasOutsiders() ? this.#nowMs : this.#skipsUntilMs)) quiet = 0;
      else if (quiet >= QUIET_TURNS) await this.#passRealTime(isHeldBack);
    }
  }

  /** Moves to the next timer and calls it, unless it is due after `latestMs`. Returns whether it did. */
  #fire(latestMs: number): boolean {
    const next = this.#next();
    if (next === undefined || next.dueMs > latestMs) return false;
    this.#timers.delete(next);
    this.#skippedMs += Math.max(0, next.dueMs - this.#nowMs);
    this.#stillTimers = next.dueMs > this.#nowMs ? 0 : this.#stillTimers + 1;
    this.#nowMs = Math.max(this.#nowMs + (this.#stillTimers > STILL_TIMERS_MAX ? 1 : 0), next.dueMs);
    this.expiredTimers++;
    next.callback();
    return true;
  }

  #next(): Entry | undefined {
    let next: Entry | undefined;
    for (const entry of this.#timers) if (next === undefined || entry.dueMs < next.dueMs) next = entry;
    return next;
  }

  async #passRealTime(isHeldBack: boolean): Promise<void> {
    const { real, hasOutsiders, onWaited } = this.#options;
    if (this.isExpecting && hasOutsiders()) this.noteProgress();
    else if (!isHeldBack && this.#waits === 0) {
      // No timer is due in the expected time, so what was expected will not come.
      this.#expected.clear();
      const idle = this.#idle;
      this.#idle = Promise.withResolvers();
      idle.resolve();
    }
    const startMs = real.monotonicMs();
    if (await this.#sleep()) return;
    const waitedMs = real.monotonicMs() - startMs;
    const untilMs = this.#nowMs + waitedMs;
    onWaited(waitedMs);
    this.#nowMs = Math.max(this.#nowMs, Math.min(untilMs, this.#next()?.dueMs ?? untilMs));
  }

  /** Waits for a millisecond of real time. Resolves with true if new work has ended the wait. */
  #sleep(): Promise<boolean> {
    return new Promise((resolve) => {
      const end = (isWoken: boolean): void => {
        timer.cancel();
        this.#wake = undefined;
        resolve(isWoken);
      };
      const timer = this.#options.real.setTimer(1, () => end(false), { keepAlive: true });
      this.#wake = () => end(true);
    });
  }
}
