import { ServerError } from "@pulsewire/protocol";
import { type Clock, Timeout, type Timer } from "@pulsewire/runtime";
import { BrokerError } from "../../broker-error.ts";

/** Milliseconds before the second attempt. Each further pause is twice as long, up to the maximum. */
const PAUSE_MS = 500;
const PAUSE_MAX_MS = 30_000;
/** Time limit in ms for each attempt. A broker that crashes never answers the calls that it has accepted. */
const ATTEMPT_MS_MAX = 30_000;

/** Repeats work that depends on other brokers until it succeeds or the loop is stopped. */
export class RetryLoop {
  readonly #clock: Clock;
  readonly #waiting = new Map<Timer, () => void>();
  #stopped = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Calls `work` until it succeeds. Rejects with the last error once the loop is stopped.
   * @param onFailing Called with each error once the pauses have become long.
   */
  async run(work: () => Promise<void>, onFailing?: (error: unknown) => void): Promise<void> {
    for (let pauseMs = PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MAX_MS)) {
      try {
        return await this.#attempt(work);
      } catch (error) {
        if (!this.#stopped && pauseMs === PAUSE_MAX_MS) onFailing?.(error);
        if (!this.#stopped) await this.#pause(pauseMs);
        if (this.#stopped) throw error;
      }
    }
  }

  stop(): void {
    this.#stopped = true;
    for (const [timer, proceed] of this.#waiting) {
      timer.cancel();
      proceed();
    }
    this.#waiting.clear();
  }

  async #attempt(work: () => Promise<void>): Promise<void> {
    const timeout = new Timeout(this.#clock, ATTEMPT_MS_MAX, () => {
      throw new BrokerError(ServerError.ServiceNotReady, "The other broker did not answer");
    });
    this.#waiting.set(timeout, () => timeout.expire());
    try {
      await timeout.run(work);
    } finally {
      this.#waiting.delete(timeout);
    }
  }

  #pause(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#clock.setTimer(delayMs, () => {
        this.#waiting.delete(timer);
        resolve();
      });
      this.#waiting.set(timer, resolve);
    });
  }
}
