import type { Clock, Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../../../context/client-context.ts";

/** Time in ms between two checks whether a job that waits to run alone has gone unnoticed, as after a skip. */
const REVIEW_MS = 1000;

/** The worker of one queue. */
export interface CrewMember {
  /** Whether no job runs. */
  isIdle(): boolean;
  /** Whether a job runs alone, or waits for that. */
  needsAlone(): boolean;
  wake(): void;
}

export function crewOf(context: ClientContext): Crew {
  context.crew ??= new Crew(context.runtime.clock);
  return context.crew as Crew;
}

/** The queue workers of one client. A crash ends all their jobs, so a job that runs alone must do so among all of them. */
export class Crew {
  readonly members: Set<CrewMember> = new Set();
  readonly #clock: Clock;
  #claim: { readonly member: CrewMember; readonly ticker: Timer } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns whether a worker must start no job, because one of another worker needs to run alone. */
  holdsBack(member: CrewMember): boolean {
    return this.#claim !== undefined && this.#claim.member !== member;
  }

  /** Holds the other workers back. Returns whether no job runs any more. */
  claim(member: CrewMember): boolean {
    if (this.#claim === undefined) {
      this.#claim = { member, ticker: this.#clock.setTicker(REVIEW_MS, () => this.review()) };
      for (const other of this.members) if (other !== member) other.wake();
    }
    return this.members.values().every((one) => one.isIdle());
  }

  /** Called when a job has ended or gone. Wakes the workers that may have waited for that. */
  review(): void {
    const claim = this.#claim;
    if (claim === undefined) return;
    if (!this.members.has(claim.member) || !claim.member.needsAlone()) {
      claim.ticker.cancel();
      this.#claim = undefined;
    }
    // The call that has ended still counts as running.
    this.#clock.soon(() => {
      for (const member of this.members) member.wake();
    });
  }
}
