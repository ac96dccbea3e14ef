import { type Clock, Timeout } from "@pulsewire/runtime";
import type { PulsarError } from "../errors/errors.ts";

/**
 * Limits how long the client waits for retries and for the application's code, such as functions that return
 * credentials or keys. All waits end when the client is closed.
 */
export class Waits {
  readonly #clock: Clock;
  readonly #waiting = new Set<(error: PulsarError) => void>();
  #ended: PulsarError | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Why the waits have ended, or `undefined` while the client is open. */
  get ended(): PulsarError | undefined {
    return this.#ended;
  }

  /**
   * Resolves with the result of a promise. Rejects with the error from `timeoutError` after `timeoutMs`. Also rejects when the
   * client is closed.
   */
  async bounded<T>(asked: Promise<T>, timeoutMs: number, timeoutError: () => PulsarError): Promise<T> {
    const onLate = (): never => {
      throw timeoutError();
    };
    const timeout = new Timeout(this.#clock, timeoutMs, onLate, { skipsStalls: true });
    const over = this.onEnd((error) => timeout.fail(error));
    if (this.#ended !== undefined) timeout.fail(this.#ended);
    try {
      return await timeout.run(() => asked);
    } finally {
      over();
    }
  }

  /**
   * Resolves after a delay, and rejects when the client is closed. Keeps the process alive, because a caller is waiting
   * for the retry.
   */
  pause(ms: number, timers: Pick<Clock, "setTimer"> = this.#clock): Promise<void> {
    return new Promise((resolve, reject) => {
      const over = this.onEnd((error) => {
        timer.cancel();
        reject(error);
      });
      const done = (): void => {
        over();
        resolve();
      };
      const timer = timers.setTimer(ms, done, { keepAlive: true });
      if (this.#ended !== undefined) {
        timer.cancel();
        over();
        reject(this.#ended);
      }
    });
  }

  /** Calls a listener when the client is closed. Returns a function that removes it. */
  onEnd(listener: (error: PulsarError) => void): () => void {
    this.#waiting.add(listener);
    return () => void this.#waiting.delete(listener);
  }

  /** Rejects all current and later waits. */
  end(error: PulsarError): void {
    this.#ended = error;
    for (const fail of [...this.#waiting]) fail(error);
    this.#waiting.clear();
  }
}
