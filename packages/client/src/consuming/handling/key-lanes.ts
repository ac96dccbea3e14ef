import { Ring } from "@pulsewire/runtime";

/** The values of one key that have not been started. */
export interface Lane<T> {
  readonly key: unknown;
  readonly waiting: T[];
}

/**
 * Orders work by key: of each key, at most one value is in progress, and values start in the order they were added.
 * Values with the key `undefined` have no order.
 */
export class KeyLanes<T> {
  /** The lanes of all keys with unfinished values. */
  readonly #lanes = new Map<unknown, Lane<T>>();
  /** Lanes whose next value can start. */
  readonly #ready = new Ring<Lane<T>>();

  push(key: unknown, value: T): void {
    const lane = key === undefined ? undefined : this.#lanes.get(key);
    if (lane !== undefined) {
      lane.waiting.push(value);
      return;
    }
    const made: Lane<T> = { key, waiting: [value] };
    if (key !== undefined) this.#lanes.set(key, made);
    this.#ready.push(made);
  }

  /** Returns a lane whose first value can start, if any. The caller removes the value and later calls `finished`. */
  next(): Lane<T> | undefined {
    for (;;) {
      const lane = this.#ready.shift();
      if (lane === undefined || lane.waiting.length > 0) return lane;
      // All values of this lane have been removed.
      this.#lanes.delete(lane.key);
    }
  }

  /** Records that the value in progress has finished, so that the next value of its key can start. */
  finished(lane: Lane<T>): void {
    if (lane.waiting.length > 0) this.#ready.push(lane);
    else if (lane.key !== undefined) this.#lanes.delete(lane.key);
  }

  /** Whether no value can start. */
  get blocked(): boolean {
    return this.#ready.length === 0;
  }

  /** Returns all values that have not been started. */
  *waiting(): Generator<T> {
    for (const { waiting } of this.#all()) yield* waiting;
  }

  /** Removes and returns all waiting values for which `picked` returns true. */
  remove(picked: (value: T) => boolean): T[] {
    const removed: T[] = [];
    for (const { waiting } of this.#all()) {
      const kept = waiting.filter((value) => !picked(value));
      if (kept.length === waiting.length) continue;
      removed.push(...waiting.filter(picked));
      waiting.splice(0, waiting.length, ...kept);
    }
    return removed;
  }

  #all(): Set<Lane<T>> {
    return new Set([...this.#ready, ...this.#lanes.values()]);
  }
}
