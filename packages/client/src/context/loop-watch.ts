import type { Timer } from "@pulsewire/runtime";
import type { ClientContext } from "./client-context.ts";

const LOOK_MS = 500;
/** Time in ms between two looks from which the event loop has stood still. */
const STILL_MS = 2000;
/** Time in ms after a standstill within which a lost connection is its result. */
const NOTICED_MS = 5000;

/**
 * Notices when the event loop stands still during some work, so that a broker's pings stay unanswered. It needs the
 * system's date, because the timers of a test clock or a page are also late for other reasons.
 */
export class LoopWatch {
  readonly #context: Pick<ClientContext, "runtime" | "warnings">;
  readonly #isWorking: () => boolean;
  #timer: Timer | undefined;
  #lookedMs = 0;
  #standstills = 0;
  #latest = { lastedMs: 0, endMs: Number.NEGATIVE_INFINITY };

  constructor(context: Pick<ClientContext, "runtime" | "warnings">, isWorking: () => boolean) {
    this.#context = context;
    this.#isWorking = isWorking;
  }

  onWork(): void {
    const { clock } = this.#context.runtime;
    if (this.#timer !== undefined || clock.systemMs === undefined) return;
    this.#lookedMs = clock.systemMs();
    this.#timer = clock.setTimer(LOOK_MS, this.#onDue, { recurring: true });
  }

  /** Warns if a standstill has cost the consumer of a topic its connection. Returns the number of standstills so far. */
  onConnectionLost(topic: string): number {
    if (this.#timer !== undefined) this.#look();
    const { lastedMs, endMs } = this.#latest;
    if (this.#nowMs - endMs <= NOTICED_MS) {
      this.#context.warnings.once(
        `${topic}: the event loop was blocked for ${Math.round(lastedMs / 1000)} s, and the connection to the broker was ` +
          "lost, so messages can be processed again; move long synchronous work to a worker thread",
        "blocked event loop",
      );
    }
    return this.#standstills;
  }

  close(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  get #nowMs(): number {
    return this.#context.runtime.clock.systemMs?.() ?? 0;
  }

  readonly #onDue = (): void => {
    this.#look();
    this.#timer = undefined;
    if (this.#isWorking()) this.onWork();
  };

  #look(): void {
    const endMs = this.#nowMs;
    const lastedMs = endMs - this.#lookedMs;
    this.#lookedMs = endMs;
    if (lastedMs < STILL_MS) return;
    this.#standstills++;
    this.#latest = { lastedMs, endMs };
  }
}
