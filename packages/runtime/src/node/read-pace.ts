import { system } from "./system-timers.ts";

/** Time in ms that a receiver may use between two pauses. The client's `Turn` has a separate limit for handlers. */
const READING_MS = 3;

/** The end of a connection. */
export type Side = "client" | "server";

interface Source {
  pause(): unknown;
  resume(): unknown;
}

/**
 * Pauses a socket for its owner, and for one turn of the event loop whenever its reads add up to `READING_MS`. Node reads
 * a socket up to 32 times in a row, so a backlog would otherwise block timers and other sockets. A needless pause costs
 * less than finding out whether the reads were in a row.
 */
export class ReadPace {
  readonly #source: Source;
  readonly #side: Side;
  #busyMs = 0;
  #isYielding = false;
  #isPaused = false;

  /** A server never yields, because it stores the messages of consecutive reads together. */
  constructor(source: Source, side: Side) {
    this.#source = source;
    this.#side = side;
  }

  /** Whether the owner has paused the socket. */
  get isPaused(): boolean {
    return this.#isPaused;
  }

  pause(): void {
    this.#isPaused = true;
    this.#source.pause();
  }

  resume(): void {
    this.#isPaused = false;
    if (!this.#isYielding) this.#source.resume();
  }

  /** Passes bytes to the receiver. */
  deliver(receiver: { onData(chunk: Uint8Array): void }, chunk: Uint8Array): void {
    if (this.#side === "server") {
      receiver.onData(chunk);
      return;
    }
    const startMs = system.monotonicMs();
    receiver.onData(chunk);
    this.#busyMs += system.monotonicMs() - startMs;
    if (this.#busyMs < READING_MS || this.#isYielding) return;
    this.#isYielding = true;
    this.#source.pause();
    system.setImmediate(() => {
      this.#busyMs = 0;
      this.#isYielding = false;
      if (!this.#isPaused) this.#source.resume();
    });
  }
}
