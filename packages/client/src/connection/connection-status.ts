import { type Clock, TimeLimit } from "@pulsewire/runtime";
import type { PulsarError } from "../errors/errors.ts";

/** Whether a client is connected. Emitted by `status$`. */
export interface ConnectionStatus {
  /** Whether `state` is `connected`. */
  readonly connected: boolean;
  /**
   * - `idle`: nothing has needed a connection yet, or nothing needs one any more.
   * - `connecting`: the first producer, consumer or reader is being opened.
   * - `connected`: all of them are connected.
   * - `disconnected`: one of them has no connection.
   * - `closed`: the client is closed.
   */
  readonly state: "idle" | "connecting" | "connected" | "disconnected" | "closed";
  /** Why the client is disconnected. */
  readonly error?: PulsarError;
}

const AGAIN_MS = 1000;

/** Tells listeners about changes of the status. It only computes the status while it has listeners. */
export class StatusFeed {
  readonly #current: () => ConnectionStatus;
  readonly #clock: Clock;
  /** No event tells when a failure no longer matters. */
  readonly #again: TimeLimit;
  readonly #listeners = new Map<(status: ConnectionStatus) => void, ConnectionStatus>();
  #isDue = false;

  constructor(current: () => ConnectionStatus, clock: Clock) {
    this.#current = current;
    this.#clock = clock;
    this.#again = new TimeLimit(clock, AGAIN_MS, () => this.check(), { recurring: true });
  }

  /** Calls a listener now and after each change. Returns a function that removes it. */
  listen(listener: (status: ConnectionStatus) => void): () => void {
    const status = this.#current();
    this.#listeners.set(listener, status);
    this.check();
    listener(status);
    return () => void this.#listeners.delete(listener);
  }

  /** Checks the status once the current event has had all its effects. */
  readonly check = (): void => {
    if (this.#isDue || this.#listeners.size === 0) return;
    this.#isDue = true;
    this.#clock.soon(() => {
      this.#isDue = false;
      const status = this.#current();
      if (status.state === "disconnected") this.#again.start();
      else this.#again.cancel();
      for (const [listener, known] of this.#listeners) {
        if (known.state === status.state && known.error?.retryable === status.error?.retryable) continue;
        this.#listeners.set(listener, status);
        listener(status);
      }
    });
  };
}
