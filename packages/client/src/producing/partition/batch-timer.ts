import { type Clock, microtask, type Page, soonTimer, type Timer } from "@pulsewire/runtime";
import { type Flushable, FlushTimer } from "../../kit/flush-timer.ts";

/** Time in ms that the batches of a busy producer wait, unless the user has set a delay. */
const DELAY_MS = 1;
/** The number of messages in `DELAY_MS` from which a producer is busy. */
const BUSY_MESSAGES = 2;

/**
 * Decides when the open batches of a producer are sent.
 *
 * If `batchingMaxPublishDelayMs` is not set, batches wait beyond this turn of the event loop only if more messages are
 * likely to join them. That is not the case if nothing is in flight, as when an application awaits each send, or if the
 * recent messages were far apart.
 */
export class BatchTimer {
  readonly #clock: Clock;
  readonly #page: Page | undefined;
  readonly #delayMs: number | undefined;
  readonly #timer = new FlushTimer((flush) => this.#start(flush));
  /** The number of open batches and of entries in flight. */
  #entries = 0;
  /** When the timer last started. */
  #startedMs = 0;
  /** The number of messages in the batches that have closed since then. */
  #messages = 0;

  constructor(clock: Clock, delayMs: number | undefined, page?: Page) {
    this.#page = page;
    this.#clock = clock;
    this.#delayMs = delayMs;
  }

  onCreated(): void {
    this.#entries++;
  }

  /** Called once for each created entry, when it is stored or rejected. */
  onSettled(): void {
    this.#entries--;
  }

  /** Flushes a partition that has opened its first batch, when the time has come. Its `flush` must call `delete`. */
  add(partition: Flushable): void {
    // A hidden page may get no further task.
    if (this.#page?.isHidden) microtask(() => partition.flush());
    this.#timer.add(partition);
  }

  delete(partition: Flushable, messages: number): void {
    this.#messages += messages;
    this.#timer.delete(partition);
  }

  #start(flush: () => void): Timer {
    const nowMs = this.#clock.monotonicMs();
    const isBusy = this.#entries > 1 && this.#messages * DELAY_MS >= BUSY_MESSAGES * (nowMs - this.#startedMs);
    this.#startedMs = nowMs;
    this.#messages = 0;
    return this.#delayMs === undefined && !isBusy
      ? soonTimer(this.#clock, flush)
      : this.#clock.setTimer(this.#delayMs ?? DELAY_MS, flush, { ratherEarly: true });
  }
}
