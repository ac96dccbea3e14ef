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

/** The time in which a worker holds the others back for a job that runs alone. */
interface Claim {
  readonly member: CrewMember;
  readonly ticker: Timer;
  readonly sinceMs: number;
  readonly untilMs: number;
  /** The workers that have had work meanwhile. */
  readonly delayed: Set<CrewMember>;
}

/** The time after a claim in which no other one begins. */
interface Rest {
  /** The worker that had the claim. */
  readonly member: CrewMember;
  readonly timer: Timer;
  /** The delayed workers that can still use the time. */
  readonly delayed: Set<CrewMember>;
  /** Whether `member` has met its next suspect. It then fetches no job, so that other processes can take that one. */
  isWaiting: boolean;
}

export function crewOf(context: ClientContext): Crew {
  context.crew ??= new Crew(context.runtime.clock);
  return context.crew as Crew;
}

/**
 * The queue workers of one client. A crash ends all their jobs, so a job that runs alone does so among all of them. A job
 * can wait for one of another queue, so a claim expires, after the longest time limit of the workers.
 *
 * One crash leaves a suspect for each slot. So that their claims do not add up, a claim that has delayed another worker is
 * followed by a rest of the same length.
 */
export class Crew {
  readonly members: Set<CrewMember> = new Set();
  readonly #clock: Clock;
  #claim: Claim | undefined;
  #rest: Rest | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns whether a worker must start no job, because one of another worker needs to run alone, or its own waits for a rest. */
  holdsBack(member: CrewMember): boolean {
    const claim = this.#claim;
    if (claim === undefined) return this.#rest?.member === member && this.#rest.isWaiting;
    return claim.member !== member && this.#clock.monotonicMs() < claim.untilMs;
  }

  /** Called when a worker could fetch or start a job, unless it is held back. */
  onWork(member: CrewMember): void {
    if (this.#claim !== undefined && this.holdsBack(member)) this.#claim.delayed.add(member);
  }

  leave(member: CrewMember): void {
    this.members.delete(member);
    this.#claim?.delayed.delete(member);
    this.#waiveRest(member);
    this.review();
  }

  /** Holds the other workers back. Returns whether the job can start. */
  claim(member: CrewMember): boolean {
    this.#waiveRest(member);
    if (this.#rest !== undefined) {
      if (this.#rest.member === member) this.#rest.isWaiting = true;
      return false;
    }
    if (this.#claim === undefined) {
      const lastsMs = Math.max(CLAIM_MS_MIN, ...this.members.values().map(({ limitMs }) => limitMs));
      const ticker = this.#clock.setTicker(REVIEW_MS, () => this.review());
      const sinceMs = this.#clock.monotonicMs();
      this.#claim = { member, ticker, sinceMs, untilMs: sinceMs + lastsMs, delayed: new Set() };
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
      this.#beginRest(claim);
    }
    this.#wakeSoon();
  }

  #beginRest({ member, sinceMs, untilMs, delayed }: Claim): void {
    const nowMs = this.#clock.monotonicMs();
    // The workers have already had the time since the claim expired.
    const releasedMs = Math.min(nowMs, untilMs);
    const restMs = releasedMs - sinceMs - (nowMs - releasedMs);
    if (delayed.size === 0 || restMs <= 0) return;
    // The worker goes to the end of the line, so that queues with suspects alternate.
    if (this.members.delete(member)) this.members.add(member);
    this.#rest = { member, delayed, isWaiting: false, timer: this.#clock.setTimer(restMs, () => this.#endRest()) };
  }

  /** Ends the rest if it only lasts for this worker. */
  #waiveRest(member: CrewMember): void {
    if (this.#rest?.delayed.delete(member) && this.#rest.delayed.size === 0) this.#endRest();
  }

  #endRest(): void {
    this.#rest?.timer.cancel();
    this.#rest = undefined;
    this.#wakeSoon();
  }

  #wakeSoon(): void {
    // The call that has ended still counts as running.
    this.#clock.soon(() => {
      for (const member of this.members) member.wake();
    });
  }
}
