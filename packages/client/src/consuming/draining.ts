import { type Clock, type Deferred, deferred, type Timer } from "@pulsewire/runtime";
import type { CloseResult } from "./options/close-options.ts";

export interface DrainingParts {
  readonly clock: Clock;
  /** Resolves when no handler is running. */
  whenFinished(): Promise<void>;
  /** Returns whether all received messages are settled and no handler is running. */
  isIdle(): boolean;
  /** Returns the number of messages that the application still has to receive, because it has started their batches. */
  remaining(): number;
  /** Resolves with whether the broker has confirmed all acknowledgements. */
  confirm(): Promise<boolean>;
  /** Resolves with whether the calls that have exceeded their time limits have ended. */
  whenLateEnded(): Promise<boolean>;
  /** Called once if draining takes long. */
  onSlow(): void;
}

/**
 * How draining has ended. `incomplete` means that the application has stopped in the middle of a batch, that a
 * call hangs, or that the broker has not confirmed all acknowledgements. `late` means that the time limit has passed.
 */
export type DrainOutcome = "drained" | "incomplete" | "late";

/** Maximum time in ms to wait for the application to receive the next message of a batch. */
const NEXT_RECEIVE_MS = 1000;
/** Time in ms after which draining takes long, unless the time limit is short. */
const SLOW_MS = 5000;

/** Resolves with the result of a drain, or with `drained: false` after a time. */
export function within(clock: Clock, timeoutMs: number, draining: Promise<CloseResult>): Promise<CloseResult> {
  const late = deferred<CloseResult>();
  const timer = clock.setTimer(timeoutMs, () => late.resolve({ drained: false }), { keepAlive: true });
  return Promise.race([draining, late.promise]).finally(() => timer.cancel());
}

/** Waits until the application has finished its messages, but not longer than a time limit. */
export class Draining {
  readonly #parts: DrainingParts;
  readonly #over: Deferred<"late"> = deferred();
  readonly #timers: Timer[] = [];
  #settled: Deferred<void> = deferred();

  constructor(parts: DrainingParts, timeoutMs: number) {
    this.#parts = parts;
    this.limit(timeoutMs);
    this.#timers.push(parts.clock.setTimer(Math.min(SLOW_MS, timeoutMs / 2), () => parts.onSlow()));
  }

  /** Adds a time limit. The shortest one applies. */
  limit(timeoutMs: number): void {
    this.#timers.push(this.#parts.clock.setTimer(timeoutMs, () => this.stop(), { keepAlive: true }));
  }

  /** Called when a received message has been settled. */
  onSettled(): void {
    this.#settled.resolve();
  }

  /** Ends the wait immediately. */
  stop(): void {
    this.#over.resolve("late");
  }

  /** Resolves once all messages are finished, but not later than the time limit. */
  async run(): Promise<DrainOutcome> {
    const outcome = await Promise.race([this.#drain(), this.#over.promise]);
    for (const timer of this.#timers) timer.cancel();
    return outcome;
  }

  async #drain(): Promise<DrainOutcome> {
    const { whenFinished, isIdle, remaining, confirm } = this.#parts;
    for (;;) {
      this.#settled = deferred();
      await whenFinished();
      if (!isIdle()) await this.#settled.promise;
      else if (remaining() === 0 || !(await this.#receivesAgain())) break;
    }
    const results = await Promise.all([confirm(), this.#parts.whenLateEnded()]);
    return results.every(Boolean) && remaining() === 0 ? "drained" : "incomplete";
  }

  /** Resolves with whether the application receives and settles another message of its last batch. */
  async #receivesAgain(): Promise<boolean> {
    const late = deferred<boolean>();
    const timer = this.#parts.clock.setTimer(NEXT_RECEIVE_MS, () => late.resolve(!this.#parts.isIdle()));
    const again = await Promise.race([this.#settled.promise.then(() => true), late.promise]);
    timer.cancel();
    return again;
  }
}
