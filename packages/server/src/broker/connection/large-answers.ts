import { type Clock, Serial } from "@pulsewire/runtime";
import { TimeSlices } from "../turns/time-slices.ts";
import type { ReadPauses } from "./read-pauses.ts";

/** Number of waiting requests at which the broker stops reading from the connection. */
const WAITING_MAX = 100;
const REASON = "waiting requests";

export interface LargeAnswersOptions {
  clock: Clock;
  pauses: ReadPauses;
  /** Returns whether the connection's output has room. */
  hasRoom: () => boolean;
}

/**
 * Sends large answers one at a time. So a client that does not read its answers only occupies the memory of one answer.
 */
export class LargeAnswers {
  readonly #options: LargeAnswersOptions;
  readonly #slices: TimeSlices;
  readonly #answers = new Serial();
  #waiting = 0;
  /** Resolves when the previous answer has been sent. Undefined if no answer is being sent. */
  #leaving: PromiseWithResolvers<void> | undefined;
  #closed = false;

  constructor(options: LargeAnswersOptions) {
    this.#options = options;
    this.#slices = new TimeSlices(options.clock);
  }

  /** Waits until the previous answer has been sent, then calls `answer` to send the next one. */
  async make(answer: () => Promise<void>): Promise<void> {
    if (++this.#waiting === WAITING_MAX) this.#options.pauses.add(REASON);
    try {
      await this.#answers.run(() => this.#make(answer));
    } finally {
      if (--this.#waiting === WAITING_MAX >> 1) this.#options.pauses.remove(REASON);
    }
  }

  /** Called when all output has been sent. */
  onDrain(): void {
    this.#leaving?.resolve();
    this.#leaving = undefined;
  }

  /** Called when the connection has closed. Later answers do not wait, because no output leaves any more. */
  close(): void {
    this.#closed = true;
    this.onDrain();
  }

  async #make(answer: () => Promise<void>): Promise<void> {
    await this.#leaving?.promise;
    await answer();
    if (!this.#closed && !this.#options.hasRoom()) this.#leaving = Promise.withResolvers();
    if (this.#waiting > 1 && this.#slices.over) await this.#slices.pause();
  }
}
