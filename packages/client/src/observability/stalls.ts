import type { Clock } from "@pulsewire/runtime";
import { textOf } from "../errors/errors.ts";
import type { Logger } from "../kit/logger.ts";
import type { Stall } from "./stall.ts";

/** What a part of the client knows about its stall. */
export interface StallReport extends Omit<Stall, "since"> {
  /** The latest error. `reason` does not repeat it. */
  readonly error?: unknown;
  /** Time in ms for which it had lasted before the first report. */
  readonly ageMs?: number;
}

/** Whatever stops progress in one client. The log, `health()` and the metrics all learn of it here. */
export class Stalls {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #open = new Map<object, Stall>();

  constructor(clock: Clock, logger: Logger) {
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Begins or updates the stall of `owner`, which can be any object. */
  report(owner: object, { error, ageMs = 0, ...about }: StallReport): void {
    const known = this.#open.get(owner);
    const reason = error === undefined ? about.reason : `${about.reason}: ${textOf(error)}`;
    this.#open.set(owner, { ...about, reason, since: known?.since ?? Math.round(this.#clock.now() - ageMs) });
    if (known === undefined && about.kind !== "paused") this.#logger.error(`${about.topic}: ${reason}`);
  }

  /** Ends the stall of `owner`, if it has one, because work goes on. */
  resolve(owner: object): void {
    this.#open.delete(owner);
  }

  /** Removes the stall of `owner`, if it has one, because the work has been closed or stopped. */
  forget(owner: object): void {
    this.#open.delete(owner);
  }

  list(): Stall[] {
    return [...this.#open.values()];
  }
}
