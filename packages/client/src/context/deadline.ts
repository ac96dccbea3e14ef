import { type Clock, Timeout, type Timer } from "@pulsewire/runtime";
import { CLOSING_MS } from "../connection/connection-pool.ts";

/** Time in ms for which a drain waits for code that may be idle, or that may await this very drain. */
export const IDLE_MS = 2000;
/** Time in ms for which a close waits for messages that do not move towards their broker. It may be unreachable. */
export const STALLED_MS = 3000;

/** Resolves with whether a promise has resolved within a time. Keeps the process alive. */
export function within(clock: Clock, timeoutMs: number, promise: Promise<unknown>): Promise<boolean> {
  const timeout = new Timeout(clock, timeoutMs, () => false, { skipsStalls: true, keepAlive: true });
  return timeout.run(() => promise.then(() => true));
}

/**
 * The time that is left to a shutdown. When it has *passed*, the shutdown stops waiting for work. Half a second later, it
 * *expires*, and the shutdown stops waiting for the broker.
 */
export class Deadline {
  isPassed = false;
  isExpired = false;
  readonly #clock: Clock;
  readonly #passed = Promise.withResolvers<void>();
  readonly #expired = Promise.withResolvers<void>();
  /** `undefined` once the shutdown has ended. */
  #timers: Timer[] | undefined = [];
  #dueMs = Number.POSITIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get passed(): Promise<void> {
    return this.#passed.promise;
  }

  get expired(): Promise<void> {
    return this.#expired.promise;
  }

  get remainingMs(): number {
    return Math.max(0, Math.ceil(this.#dueMs - this.#clock.monotonicMs()));
  }

  /** Adds the time limit of a call. The earliest limit applies. Without `expires`, it only limits the wait for work. */
  limit(timeoutMs: number, expires = true): this {
    this.#dueMs = Math.min(this.#dueMs, this.#clock.monotonicMs() + timeoutMs);
    this.#after(timeoutMs, this.pass);
    if (expires) this.#after(timeoutMs + CLOSING_MS, this.#expire);
    return this;
  }

  /** Makes this deadline pass with another one at the latest. */
  follow(other: Deadline): this {
    this.#dueMs = Math.min(this.#dueMs, other.#dueMs);
    void other.passed.then(this.pass);
    return this;
  }

  readonly pass = (): void => {
    this.isPassed = true;
    this.#passed.resolve();
  };

  /** Waits for some work until the deadline passes, and at most for `timeoutMs`. */
  async wait(work: Promise<unknown> | undefined, timeoutMs?: number): Promise<void> {
    const ended = Promise.race([work, this.passed]);
    await (timeoutMs === undefined ? ended : within(this.#clock, timeoutMs, ended));
  }

  /** Stops the timers, because the shutdown has ended. */
  cancel(): void {
    for (const timer of this.#timers ?? []) timer.cancel();
    this.#timers = undefined;
  }

  readonly #expire = (): void => {
    this.isExpired = true;
    this.#expired.resolve();
  };

  #after(delayMs: number, callback: () => void): void {
    this.#timers?.push(this.#clock.setTimer(delayMs, callback, { keepAlive: true }));
  }
}
