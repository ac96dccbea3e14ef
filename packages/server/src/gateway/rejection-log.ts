import type { Clock } from "@pulsewire/runtime";

/** Maximum number of lines in a second. Otherwise, clients could fill the disk with them. */
const LINES_MAX = 10;
const LENGTH_MAX = 1000;
const SECOND_MS = 1000;

/** Prints why clients were rejected. */
export class RejectionLog {
  readonly #clock: Clock;
  readonly #print: (line: string) => void;
  #sinceMs = Number.NEGATIVE_INFINITY;
  #lines = 0;
  #omitted = 0;

  constructor(clock: Clock, print: (line: string) => void) {
    this.#clock = clock;
    this.#print = print;
  }

  add(reason: string): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#sinceMs >= SECOND_MS) {
      this.#sinceMs = nowMs;
      this.#lines = 0;
    }
    if (this.#lines++ < LINES_MAX) this.#print(`Rejected ${reason.slice(0, LENGTH_MAX)}`);
    else if (this.#omitted++ === 0) this.#clock.setTimer(this.#sinceMs + SECOND_MS - nowMs, () => this.#printOmitted());
  }

  #printOmitted(): void {
    this.#print(`Rejected ${this.#omitted} more clients`);
    this.#omitted = 0;
  }
}
