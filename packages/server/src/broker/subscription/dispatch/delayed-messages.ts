import type { Timer } from "@pulsewire/runtime";
import type { Position } from "../../../managed-ledger/position.ts";
import type { SubscriptionContext } from "../contracts.ts";
import { PositionMap } from "./position-map.ts";

/** An entry with a delivery time, and its key hash. */
export interface DelayedEntry {
  deliverAtMs: number;
  position: Position;
  hash: number;
}

type Timing = Pick<SubscriptionContext, "clock" | "deliversEarlyMs">;

/**
 * Stores entries whose delivery time is in the future, in a binary heap. A timer expires when the first entry is due.
 */
export class DelayedMessages {
  readonly #timing: Timing;
  readonly #onDue: (entries: readonly DelayedEntry[]) => void;
  readonly #known = new PositionMap<number>();
  #heap: DelayedEntry[] = [];
  #timer: { dueMs: number; timer: Timer } | undefined;

  constructor(timing: Timing, onDue: (entries: readonly DelayedEntry[]) => void) {
    this.#timing = timing;
    this.#onDue = onDue;
  }

  get size(): number {
    return this.#known.size;
  }

  /** Returns whether an entry with this delivery time can be delivered now. */
  isDue(deliverAtMs: number): boolean {
    return deliverAtMs <= this.#timing.clock.now() + (this.#timing.deliversEarlyMs ?? 0);
  }

  /** Releases the entries that may arrive before their time. Pulsar does this whenever it reads for a consumer. */
  releaseEarly(): void {
    if ((this.#timing.deliversEarlyMs ?? 0) > 0) this.#release();
  }

  add(position: Position, deliverAtMs: number, hash: number): void {
    if (this.#known.has(position)) return;
    this.#known.set(position, deliverAtMs);
    this.#push({ deliverAtMs, position: { ledgerId: position.ledgerId, entryId: position.entryId }, hash });
    this.#arm();
  }

  clear(): void {
    this.#known.clear();
    this.#heap = [];
    this.#timer?.timer.cancel();
    this.#timer = undefined;
  }

  #arm(): void {
    const first = this.#heap[0];
    if (first === undefined || (this.#timer !== undefined && this.#timer.dueMs <= first.deliverAtMs)) return;
    this.#timer?.timer.cancel();
    // Limit the delay to the maximum of a timer, 2^31 - 1 ms. When that timer expires, another one waits for the
    // remaining time.
    const { clock } = this.#timing;
    const delayMs = Math.min(Math.max(0, first.deliverAtMs - clock.now()), 2 ** 31 - 1);
    this.#timer = { dueMs: first.deliverAtMs, timer: clock.setTimer(delayMs, () => this.#onTimer()) };
  }

  #onTimer(): void {
    this.#timer = undefined;
    this.#release();
  }

  #release(): void {
    const due: DelayedEntry[] = [];
    while (this.#heap[0] !== undefined && this.isDue(this.#heap[0].deliverAtMs)) {
      const entry = this.#pop();
      if (this.#known.delete(entry.position)) due.push(entry);
    }
    this.#arm();
    if (due.length > 0) this.#onDue(due);
  }

  #push(item: DelayedEntry): void {
    const heap = this.#heap;
    let i = heap.push(item) - 1;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      if ((heap[parent] as DelayedEntry).deliverAtMs <= item.deliverAtMs) break;
      heap[i] = heap[parent] as DelayedEntry;
      i = parent;
    }
    heap[i] = item;
  }

  #pop(): DelayedEntry {
    const heap = this.#heap;
    const first = heap[0] as DelayedEntry;
    const last = heap.pop() as DelayedEntry;
    if (heap.length === 0) return first;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= heap.length) break;
      const right = heap[child + 1];
      if (right !== undefined && right.deliverAtMs < (heap[child] as DelayedEntry).deliverAtMs) child++;
      if ((heap[child] as DelayedEntry).deliverAtMs >= last.deliverAtMs) break;
      heap[i] = heap[child] as DelayedEntry;
      i = child;
    }
    heap[i] = last;
    return first;
  }
}
