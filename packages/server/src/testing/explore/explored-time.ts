import type { ServerRuntime, Traffic } from "@pulsewire/runtime";
import { ClusterTime } from "../../control/cluster-time.ts";
import type { SkippingClock } from "./skipping-clock.ts";

/** The most virtual time that passes for the backoffs of a disturbed run at once, in ms. */
const BACKOFFS_MS = 600_000;
/** Virtual time after which clients that never stop sending count as settled, in ms. */
const ENDLESS_MS = 1000;

export interface ExploredTimeOptions {
  readonly clock: SkippingClock;
  readonly traffic: Traffic | undefined;
  readonly startMs: number | undefined;
  /** Returns whether a disturbance has left messages that the undisturbed run had acknowledged by now. */
  isBehind(): boolean;
  onSettled(): void;
}

/** The time of a run. `settle` and `advance` also wait for everything that a disturbance has set off. */
export class ExploredTime extends ClusterTime {
  readonly #options: ExploredTimeOptions;
  /** Number of calls of `settle` that have not resolved. */
  settling = 0;
  #advances = 0;

  constructor(platform: ServerRuntime, options: ExploredTimeOptions) {
    super(platform, { isVirtual: true, traffic: options.traffic, startMs: options.startMs });
    this.#options = options;
    this.stillness.awaitsOperators = true;
  }

  get isAdvancing(): boolean {
    return this.#advances > 0;
  }

  override async settle(timeoutMs: number): Promise<readonly string[]> {
    const endMs = this.clock.monotonicMs() + BACKOFFS_MS;
    this.settling++;
    try {
      do {
        await this.#recovered();
        const pending = await super.settle(timeoutMs);
        if (pending.length > 0) return pending;
      } while (this.#options.clock.isExpecting || (await this.passBackoff(endMs)));
      this.#options.onSettled();
      return [];
    } finally {
      this.settling--;
    }
  }

  override get ofTest(): ClusterTime["ofTest"] {
    const advance = async (ms: number): Promise<void> => {
      await this.#recovered();
      await this.#move(ms);
      await this.#recovered();
    };
    return { now: () => this.clock.now(), advance };
  }

  /** Lets the backoffs of a disturbed run pass, without waiting for handlers. */
  async catchUp(): Promise<void> {
    const endMs = this.clock.monotonicMs() + BACKOFFS_MS;
    do await this.#recovered();
    while (await this.passBackoff(endMs));
  }

  /** Moves time to the next timer, if the run is behind and that timer is due by `endMs`. Resolves with whether it did. */
  async passBackoff(endMs: number = this.clock.monotonicMs() + BACKOFFS_MS): Promise<boolean> {
    if (!this.#options.isBehind()) return false;
    const dueMs = this.clock.dueWithin(endMs - this.clock.monotonicMs());
    if (dueMs === undefined) return false;
    await this.#move(Math.max(1, dueMs));
    return true;
  }

  async #move(ms: number): Promise<void> {
    this.#advances++;
    await this.clock.advance(ms).finally(() => this.#advances--);
  }

  async #recovered(): Promise<void> {
    const { clock } = this.#options;
    do await clock.idle(ENDLESS_MS);
    while (clock.isExpecting);
  }
}
