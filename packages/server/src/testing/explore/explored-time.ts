import { hasFakeTimers, type ServerRuntime, type Traffic } from "@pulsewire/runtime";
import { ClusterTime } from "../../control/cluster-time.ts";
import { type AdvanceOptions, checkAdvance } from "../../control/movable-clock.ts";
import type { ApplicationWork } from "./application-work.ts";
import type { SkippingClock } from "./skipping-clock.ts";

/** The most virtual time that passes for the backoffs of a disturbed run at once, in ms. */
const BACKOFFS_MS = 600_000;
/** Virtual time after which clients that never stop sending count as settled, in ms. */
const ENDLESS_MS = 1000;
/** The `timeoutMs` above which the default limit of `settle` grows in proportion. */
const USUAL_TIMEOUT_MS = 3000;

export interface ExploredTimeOptions {
  readonly clock: SkippingClock;
  readonly work: ApplicationWork;
  readonly traffic: Traffic | undefined;
  readonly startMs: number | undefined;
  /** The option `timeoutMs`. */
  readonly timeoutMs: number;
  /** Returns whether a disturbance has left messages that the undisturbed run had acknowledged by now. */
  isBehind(): boolean;
  /** Called when `settle` or `advance` has waited for everything. */
  onCaughtUp(call: "settle" | "advance"): void;
}

/**
 * The time of a run. `settle` and `advance` also wait for everything that a disturbance has set off. Time only moves when
 * the application has finished its work.
 */
export class ExploredTime extends ClusterTime {
  readonly #options: ExploredTimeOptions;
  #advances = 0;

  constructor(platform: ServerRuntime, options: ExploredTimeOptions) {
    super(platform, { isVirtual: true, awaitsCalls: false, traffic: options.traffic, startMs: options.startMs });
    this.#options = options;
    this.stillness.awaitsOperators = true;
  }

  get isAdvancing(): boolean {
    return this.#advances > 0;
  }

  override get settleMs(): number {
    return Math.round(super.settleMs * Math.max(1, this.#options.timeoutMs / USUAL_TIMEOUT_MS));
  }

  /** Waits for `timeoutMs` instead, and only briefly where an undisturbed run has waited in vain. */
  override async awaitAcknowledgements(): Promise<void> {
    const { work } = this.#options;
    if (!hasFakeTimers()) await work.during("advance", () => work.finished());
  }

  /** With fake timers, the application's batches only end when the test moves them, so waiting is no default. */
  override settle(timeoutMs: number, untilAcknowledged: boolean = !hasFakeTimers()): Promise<readonly string[]> {
    const { clock, work, onCaughtUp } = this.#options;
    const endMs = this.clock.monotonicMs() + BACKOFFS_MS;
    return work.during(untilAcknowledged ? "settle" : "settle handlers", async () => {
      let resumptions: number;
      do {
        resumptions = work.resumptions;
        await this.#recovered();
        let pending = await work.finished(timeoutMs);
        if (pending.length === 0) pending = await super.settle(timeoutMs);
        if (pending.length > 0) return pending;
      } while (clock.isExpecting || work.isBusy || (await this.#awaitBackoff(endMs)) || work.resumptions > resumptions);
      onCaughtUp("settle");
      return [];
    });
  }

  override get ofTest(): ClusterTime["ofTest"] {
    const { clock, work, onCaughtUp } = this.#options;
    const advance = async (ms: number, options: AdvanceOptions = {}): Promise<void> => {
      checkAdvance(ms, options);
      await this.#recovered();
      await this.#move(ms);
      do {
        await this.#recovered();
        await work.finished();
      } while (clock.isExpecting);
      onCaughtUp("advance");
    };
    return {
      now: () => this.clock.now(),
      advance: (ms, options) => work.during("advance", () => advance(ms, options)),
    };
  }

  protected override async react(limitMs: number): Promise<readonly string[]> {
    const { work } = this.#options;
    for (;;) {
      if (work.isBusy) await work.finished();
      const pending = await super.react(limitMs);
      if (pending.length > 0 || !work.isBusy) return pending;
    }
  }

  /** Lets the backoffs of a disturbed run pass. */
  async catchUp(): Promise<void> {
    const endMs = this.clock.monotonicMs() + BACKOFFS_MS;
    do await this.#recovered();
    while (await this.#awaitBackoff(endMs));
  }

  /**
   * Moves time to the next timer, if the run is behind or a client is collecting a batch, and that timer is due by
   * `endMs`. Resolves with whether it did.
   */
  async passBackoff(endMs: number = this.clock.monotonicMs() + BACKOFFS_MS): Promise<boolean> {
    if (!this.#options.isBehind() && !this.#options.work.isCollecting) return false;
    const dueMs = this.clock.dueWithin(endMs - this.clock.monotonicMs());
    if (dueMs === undefined) return false;
    await this.#move(Math.max(1, dueMs));
    return true;
  }

  /** Passes a backoff that has an end. On a busy machine, that can take longer than `timeoutMs` without any traffic. */
  async #awaitBackoff(endMs: number): Promise<boolean> {
    const hasMoved = await this.passBackoff(endMs);
    if (hasMoved) this.#options.clock.noteProgress();
    return hasMoved;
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
