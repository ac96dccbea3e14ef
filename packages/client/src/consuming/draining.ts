import { type Clock, type Deferred, deferred, type Timer } from "@pulsewire/runtime";
import type { ConsumerEngine } from "./consumer-engine.ts";

export interface DrainingParts {
  readonly clock: Clock;
  /** Undefined for a view. */
  readonly engine: ConsumerEngine | undefined;
  /** Returns the length of the receiver queue. */
  queued(): number;
  /** Resolves with whether the broker has confirmed all acknowledgements. */
  confirm(): Promise<boolean>;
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

/** Waits until the application has finished its messages, but not longer than a time limit. */
export class Draining {
  readonly #parts: DrainingParts;
  readonly #over: Deferred<"late"> = deferred();
  readonly #timers: Timer[] = [];
  #settled: Deferred<void> = deferred();

  constructor(parts: DrainingParts, timeoutMs: number) {
    this.#parts = parts;
    this.limit(timeoutMs);
    this.#timers.push(parts.clock.setTimer(Math.min(SLOW_MS, timeoutMs / 2), () => parts.engine?.warnOfSlowHandlers()));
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
    const { engine, confirm } = this.#parts;
    for (;;) {
      this.#settled = deferred();
      await engine?.handlers.whenFinished();
      if (!this.#isIdle) await this.#settled.promise;
      else if (this.#remaining === 0 || !(await this.#receivesAgain())) break;
    }
    const results = await Promise.all([confirm(), engine?.handlers.lateCalls.whenEnded() ?? true]);
    return results.every(Boolean) && this.#remaining === 0 ? "drained" : "incomplete";
  }

  /** Whether all received messages are settled and no handler is running. */
  get #isIdle(): boolean {
    const { engine } = this.#parts;
    return engine === undefined || (engine.handlers.running === 0 && engine.unsettled === 0);
  }

  /** The number of messages that the application still has to receive, because it has started their batches. */
  get #remaining(): number {
    const { engine, queued } = this.#parts;
    return engine?.handlers.isReceiving === false ? 0 : (engine?.waiting ?? 0) + queued();
  }

  /** Resolves with whether the application receives and settles another message of its last batch. */
  async #receivesAgain(): Promise<boolean> {
    const late = deferred<boolean>();
    const timer = this.#parts.clock.setTimer(NEXT_RECEIVE_MS, () => late.resolve(!this.#isIdle));
    const again = await Promise.race([this.#settled.promise.then(() => true), late.promise]);
    timer.cancel();
    return again;
  }
}
