import type { Clock } from "@pulsewire/runtime";

/** Time in ms for which a host of the service URL can refuse all requests before the client leaves it. */
const REFUSING_MS_MAX = 1000;

/** Tells a sick host from a healthy one, which also refuses lookups for a moment while a topic moves. */
export class HostPatience {
  readonly #clock: Clock;
  #failingSinceMs: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  onAnswer(): void {
    this.#failingSinceMs = undefined;
  }

  /** Records a failed request, and returns whether to leave the host. */
  onFailure(): boolean {
    const nowMs = this.#clock.monotonicMs();
    this.#failingSinceMs ??= nowMs;
    return nowMs - this.#failingSinceMs >= REFUSING_MS_MAX;
  }
}
