import { type Clock, microtask, type Page, soonTimer, type Timer } from "@pulsewire/runtime";

/** Time in ms that batches wait while earlier entries are in flight, unless the user has set a delay. */
const DELAY_MS = 1;

/** The open batches of one partition. */
export interface Flushable {
  flush(): void;
}

/**
 * Decides when the open batches of a producer are sent. All its partitions share one timer, so that their batches leave in
 * one write.
 *
 * If `batchingMaxPublishDelayMs` is not set and nothing is in flight, batches wait only for the end of this turn of the
 * event loop. An application that awaits each send has nothing to add to them.
 */
export class BatchTimer {
  readonly #clock: Clock;
  readonly #page: Page | undefined;
  readonly #delayMs: number | undefined;
  readonly #waiting = new Set<Flushable>();
  #timer: Timer | undefined;
  /** The number of open batches and of entries in flight. */
  #entries = 0;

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
    this.#waiting.add(partition);
    // A hidden page may get no further task.
    if (this.#page?.isHidden) microtask(() => partition.flush());
    this.#timer ??=
      this.#delayMs === undefined && this.#entries === 1
        ? soonTimer(this.#clock, this.#flush)
        : this.#clock.setTimer(this.#delayMs ?? DELAY_MS, this.#flush, { ratherEarly: true });
  }

  delete(partition: Flushable): void {
    if (!this.#waiting.delete(partition) || this.#waiting.size > 0) return;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  readonly #flush = (): void => {
    this.#timer = undefined;
    for (const partition of [...this.#waiting]) partition.flush();
  };
}
