import { type Clock, Heap, type Timer } from "@pulsewire/runtime";

interface Delayed<K, T> {
  readonly dueMs: number;
  readonly order: number;
  readonly key: K;
  readonly item: T;
}

/** The time in which items are due, and its timers. */
type DelayClock = Pick<Clock, "monotonicMs" | "setTimer">;

/** Number of removed items that stay in the heap before it is rebuilt. */
const REMOVED_MAX = 64;

/**
 * A queue of items that are due at different times, with at most one item per key. Calls `onDue` with all items that
 * are due together. Uses a single timer, and a heap, so adding and removing is fast even with many items.
 */
export class DelayQueue<K, T> {
  readonly #clock: DelayClock;
  readonly #onDue: (items: T[]) => void;
  readonly #heap = new Heap<Delayed<K, T>>(before);
  readonly #byKey = new Map<K, Delayed<K, T>>();
  #order = 0;
  #timer: Timer | undefined;
  #timerDueMs = 0;

  constructor(clock: DelayClock, onDue: (items: T[]) => void) {
    this.#clock = clock;
    this.#onDue = onDue;
  }

  get size(): number {
    return this.#byKey.size;
  }

  /** The number of items in memory, including removed ones that are still in the heap. */
  get held(): number {
    return this.#heap.size;
  }

  /** No item is due before this time. */
  get firstDueMs(): number {
    return this.#heap.peek()?.dueMs ?? Number.POSITIVE_INFINITY;
  }

  has(key: K): boolean {
    return this.#byKey.has(key);
  }

  /** Adds an item, which replaces any item with the same key. */
  add(key: K, delayMs: number, item: T): void {
    this.addAt(key, this.#clock.monotonicMs() + delayMs, item);
  }

  /** Same as `add`, with a time of the clock. Items with equal times keep their order. */
  addAt(key: K, dueMs: number, item: T): void {
    const delayed = { dueMs, order: this.#order++, key, item };
    this.#byKey.set(key, delayed);
    this.#heap.push(delayed);
    this.#compact();
    this.#arm();
  }

  /** Leaves the item in the heap, which skips it when it is due. */
  delete(key: K): void {
    if (!this.#byKey.delete(key)) return;
    if (this.#byKey.size === 0) this.clear();
    else this.#compact();
  }

  clear(): void {
    this.#byKey.clear();
    this.#heap.clear();
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** Rebuilds the heap once most of its items are removed ones, so that they do not fill the memory. */
  #compact(): void {
    if (this.#heap.size <= 2 * this.#byKey.size + REMOVED_MAX) return;
    this.#heap.clear();
    // Add each item again, because the map is not ordered by time.
    for (const delayed of this.#byKey.values()) this.#heap.push(delayed);
  }

  #arm(): void {
    const first = this.#heap.peek();
    if (first === undefined) return;
    if (this.#timer !== undefined) {
      if (this.#timerDueMs <= first.dueMs) return;
      this.#timer.cancel();
    }
    this.#timerDueMs = first.dueMs;
    this.#timer = this.#clock.setTimer(first.dueMs - this.#clock.monotonicMs(), () => this.#fire());
  }

  #fire(): void {
    this.#timer = undefined;
    const nowMs = this.#clock.monotonicMs();
    const due: T[] = [];
    for (;;) {
      const first = this.#heap.peek();
      if (first === undefined) break;
      const stale = this.#byKey.get(first.key) !== first;
      // Also return items that are due within half a millisecond, because platform timers are not more precise.
      if (!stale && first.dueMs > nowMs + 0.5) break;
      this.#heap.pop();
      if (stale) continue;
      this.#byKey.delete(first.key);
      due.push(first.item);
    }
    this.#arm();
    if (due.length > 0) this.#onDue(due);
  }
}

function before<K, T>(a: Delayed<K, T>, b: Delayed<K, T>): boolean {
  return a.dueMs < b.dueMs || (a.dueMs === b.dueMs && a.order < b.order);
}
