import type { Clock, Timer } from "@pulsewire/runtime";

/**
 * Time limit for a client to prove that it is alive when another client claims its name, in ms
 * (`connectionLivenessCheckTimeoutMillis`).
 */
const LIVENESS_TIMEOUT_MS = 5000;
const NO_PONG = "the client did not answer a ping; answer each PING with PONG";

export interface KeepAliveEvents {
  sendPing(): void;
  /** Whether the broker itself has stopped reading from the client. The client's answer then cannot arrive. */
  isPaused(): boolean;
  /** Called if the client has not answered a ping or has not completed the handshake in time. */
  onSilence(reason: string): void;
}

/** Sends pings periodically and detects connections that stopped answering. */
export class KeepAlive {
  readonly #clock: Clock;
  readonly #events: KeepAliveEvents;
  readonly #ticker: Timer;
  #connected = false;
  #waiting = false;
  #checks: ((alive: boolean) => void)[] = [];
  #checkTimer: Timer | undefined;

  constructor(clock: Clock, periodMs: number, events: KeepAliveEvents) {
    this.#clock = clock;
    this.#events = events;
    this.#ticker = clock.setTicker(periodMs, () => this.#tick());
  }

  /** Called when the handshake is complete. */
  connected(): void {
    this.#connected = true;
  }

  /**
   * Called when bytes arrive. Even a part of a command shows that the client is alive. A busy client may queue its PONG
   * behind many messages, or omit the PONG.
   */
  onRead(): void {
    this.#waiting = false;
    if (this.#checks.length > 0) this.#answerChecks(true);
  }

  /**
   * Sends a ping now. Resolves with true if any data arrives within 5 s, or if the broker has stopped reading.
   * Otherwise, resolves with false and calls `onSilence`.
   */
  check(): Promise<boolean> {
    return new Promise((resolve) => {
      this.#checks.push(resolve);
      if (this.#checks.length > 1) return;
      this.#events.sendPing();
      // If the process was busy, the answer may have arrived without being read. So read once more before deciding.
      this.#checkTimer = this.#clock.setTimer(LIVENESS_TIMEOUT_MS, () => {
        const checks = this.#checks;
        this.#clock.soon(() => this.#checkTimedOut(checks));
      });
    });
  }

  stop(): void {
    this.#ticker.cancel();
    this.#answerChecks(false);
  }

  #tick(): void {
    if (!this.#connected)
      this.#events.onSilence("the client did not send CONNECT in time; send it right after opening the connection");
    else if (this.#waiting) {
      // Send another ping during a pause, because the client would otherwise close the silent connection.
      if (this.#events.isPaused()) this.#events.sendPing();
      else this.#events.onSilence(NO_PONG);
    } else {
      this.#waiting = true;
      this.#events.sendPing();
    }
  }

  #checkTimedOut(checks: unknown): void {
    if (checks !== this.#checks) return;
    const alive = this.#events.isPaused();
    this.#answerChecks(alive);
    if (!alive) this.#events.onSilence(NO_PONG);
  }

  #answerChecks(alive: boolean): void {
    this.#checkTimer?.cancel();
    this.#checkTimer = undefined;
    const checks = this.#checks;
    this.#checks = [];
    for (const answer of checks) answer(alive);
  }
}
