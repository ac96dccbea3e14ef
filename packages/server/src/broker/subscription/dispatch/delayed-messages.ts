import { Heap, type Timer } from "@pulsewire/runtime";
import type { Position } from "../../../managed-ledger/position.ts";
import { setDateTimer } from "../../turns/date-timer.ts";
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
  readonly #heap = new Heap<DelayedEntry>((a, b) => a.deliverAtMs < b.deliverAtMs);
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
    this.#heap.push({ deliverAtMs, position: { ledgerId: position.ledgerId, entryId: position.entryId }, hash });
    this.#arm();
  }

  clear(): void {
    this.#known.clear();
    this.#heap.clear();
    this.#timer?.timer.cancel();
    this.#timer = undefined;
  }

  #arm(): void {
    const first = this.#heap.peek();
    if (first === undefined || (this.#timer !== undefined && this.#timer.dueMs <= first.deliverAtMs)) return;
    this.#timer?.timer.cancel();
    const dueMs = first.deliverAtMs;
    this.#timer = { dueMs, timer: setDateTimer(this.#timing.clock, dueMs, () => this.#onTimer()) };
  }

  #onTimer(): void {
    this.#timer = undefined;
    this.#release();
  }

  #release(): void {
    const due: DelayedEntry[] = [];
    for (let entry = this.#heap.peek(); entry && this.isDue(entry.deliverAtMs); entry = this.#heap.peek()) {
      this.#heap.pop();
      if (this.#known.delete(entry.position)) due.push(entry);
    }
    this.#arm();
    if (due.length > 0) this.#onDue(due);
  }
}
