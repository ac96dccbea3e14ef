import type { Clock } from "@pulsewire/runtime";

export const DAY_MS: number = 24 * 60 * 60_000;
/** A stop looks like a jump, so this is longer than a long weekend. */
const FAR_MS = 4 * DAY_MS;

/** A jump of the date to the future. */
export interface ClockJump {
  readonly sizeMs: number;
  /** For how much more running time the jump is ignored. */
  readonly leftMs: number;
}

export interface ClockJumpsOptions {
  clock: Clock;
  /** For how long a new jump is ignored. */
  waitMs: number;
  /** The last date of the previous run, and the jumps that it still ignored. */
  seenMs: number;
  jumps: readonly ClockJump[];
}

/** Notices when the date moves far beyond the running time. Each jump has its own wait, which later ones do not extend. */
export class ClockJumps {
  readonly #options: ClockJumpsOptions;
  #jumps: readonly ClockJump[];
  #seenMs: number;
  #ranMs: number;
  /** The number of jumps in this run. */
  count = 0;

  constructor(options: ClockJumpsOptions) {
    this.#options = options;
    this.#jumps = options.jumps;
    this.#seenMs = options.seenMs;
    this.#ranMs = options.clock.monotonicMs();
  }

  /** Reads the clock, and returns the jumps to ignore now. */
  pending(): readonly ClockJump[] {
    const { clock, waitMs } = this.#options;
    const elapsedMs = clock.monotonicMs() - this.#ranMs;
    const jumpMs = clock.now() - this.#seenMs - elapsedMs;
    this.#ranMs += elapsedMs;
    this.#seenMs += elapsedMs + jumpMs;
    // Setting the clock back corrects earlier jumps.
    this.#jumps = this.#jumps
      .map(({ sizeMs, leftMs }) => ({ sizeMs: sizeMs + (jumpMs < -DAY_MS ? jumpMs : 0), leftMs: leftMs - elapsedMs }))
      .filter(({ sizeMs, leftMs }) => sizeMs > FAR_MS && leftMs > 0);
    if (jumpMs > FAR_MS) {
      this.#jumps = [...this.#jumps, { sizeMs: jumpMs, leftMs: waitMs }];
      this.count++;
    }
    return this.#jumps;
  }

  /** Returns how far the date is ahead because of these jumps. */
  readonly leadMs = (): number => this.pending().reduce((sum, { sizeMs }) => sum + sizeMs, 0);

  /** Stops ignoring the jumps so far. */
  accept(): void {
    this.#jumps = [];
  }
}
