import type { Clock, Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../../../context/client-context.ts";

/** Time in ms between two checks whether a job that waits to run alone has gone unnoticed, or its claim has expired. */
const REVIEW_MS = 1000;

/** Time in ms for which a claim lasts at least. */
const CLAIM_MS_MIN = 60_000;

/** The worker of one queue. */
export interface CrewMember {
  /** The time limit of its calls in ms, or 0. */
  readonly limitMs: number;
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

/**
 * The queue workers of one client. A crash ends all their jobs, so a job that runs alone does so among all of them. A job
 * can wait for one of another queue, so a claim expires, after the longest time limit of the workers.
 */
export class Crew {
  readonly members: Set<CrewMember> = new Set();
  readonly #clock: Clock;
  #claim: { readonly member: CrewMember; readonly ticker: Timer; readonly untilMs: number } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns whether a worker must start no job, because one of another worker needs to run alone. */
  holdsBack(member: CrewMember): boolean {
    const claim = this.#claim;
    return claim !== undefined && claim.member !== member && this.#clock.monotonicMs() < claim.untilMs;
  }

  /** Holds the other workers back. Returns whether the job can start. */
  claim(member: CrewMember): boolean {
    if (this.#claim === undefined) {
      const lastsMs = Math.max(CLAIM_MS_MIN, ...this.members.values().map(({ limitMs }) => limitMs));
      const ticker = this.#clock.setTicker(REVIEW_MS, () => this.review());
      this.#claim = { member, ticker, untilMs: this.#clock.monotonicMs() + lastsMs };
      for (const other of this.members) if (other !== member) other.wake();
    }
    if (this.#clock.monotonicMs() >= this.#claim.untilMs) return member.isIdle();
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
