import type { Timer } from "@pulsewire/runtime";

/** Something that collects commands. Its `flush` must call `FlushTimer.delete`. */
export interface Flushable {
  flush(): void;
}

/** Flushes several partitions with one timer, so that the process wakes up once and their commands leave in one write. */
export class FlushTimer {
  readonly #start: (flush: () => void) => Timer;
  readonly #waiting = new Set<Flushable>();
  #timer: Timer | undefined;

  /** @param start Starts the timer for the first partition that waits. */
  constructor(start: (flush: () => void) => Timer) {
    this.#start = start;
  }

  add(partition: Flushable): void {
    this.#waiting.add(partition);
    this.#timer ??= this.#start(this.#flush);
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
