import type { Clock, Timer } from "@pulsewire/runtime";
import type { SimulatedNode } from "./simulated-node.ts";
import type { Timeline } from "./timeline.ts";

/** The timer that a crashed node gets. It never expires. */
const NEVER: Timer = { cancel: () => undefined };

/** The clock of one node. Without a node, the clock of the simulation itself, which is never paused. */
export class SimulatedClock implements Clock {
  readonly #timeline: Timeline;
  readonly #startMs: number;
  readonly #node: SimulatedNode | undefined;
  readonly #incarnation: number;

  constructor(timeline: Timeline, startMs: number, node?: SimulatedNode) {
    this.#timeline = timeline;
    this.#startMs = startMs;
    this.#node = node;
    this.#incarnation = node?.incarnation ?? 0;
  }

  now(): number {
    return Math.floor(this.#startMs + this.monotonicMs() + (this.#node?.skewMs ?? 0));
  }

  systemMs(): number {
    return this.now();
  }

  monotonicMs(): number {
    return this.#timeline.elapsedMs + this.#aheadMs;
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    if (this.#ended) return NEVER;
    const event = this.#timeline.after(this.#aheadMs + Math.max(0, delayMs), callback, this.#node);
    return {
      cancel: () => {
        event.cancelled = true;
      },
    };
  }

  setTicker(periodMs: number, callback: () => void): Timer {
    let timer: Timer;
    const tick = (): void => {
      timer = this.setTimer(periodMs, tick);
      callback();
    };
    timer = this.setTimer(periodMs, tick);
    return { cancel: () => timer.cancel() };
  }

  soon(callback: () => void): void {
    // After a blocked event loop, this callback precedes the overdue timers and the input, as `setImmediate` does.
    if (!this.#ended) this.#timeline.after(0, callback, this.#node);
  }

  get #aheadMs(): number {
    return this.#node?.aheadMs ?? 0;
  }

  /** Whether the process that uses this clock has crashed. */
  get #ended(): boolean {
    return this.#node !== undefined && this.#node.incarnation !== this.#incarnation;
  }
}
