import type { ClientContext } from "../../../context/client-context.ts";
import { outageOf } from "../../../errors/outage.ts";
import type { Loan } from "../loans/loan.ts";
import { statesOf } from "../settling/message-states.ts";
import type { GatedCall } from "./outage-report.ts";

const DELAY_MS = { min: 1000, max: 60_000 };
/** Time in ms after which a message gets its next attempt even if the outage lasts, so that none is forgotten. */
const ASIDE_MS_MAX = 3_600_000;

/**
 * Returns the time in ms for which a message waits on its own, if it has already waited a number of `times`.
 *
 * @param jitter Lengthens the wait by a share of up to 1. Messages that a rate limit has refused together would otherwise return together.
 */
export function ownDelayMs(times: number, askedMs: number | undefined, jitter: number): number {
  const backoffMs = Math.min(DELAY_MS.max, Math.ceil(DELAY_MS.min * 2 ** times * (1 + jitter)));
  return Math.max(DELAY_MS.min, askedMs ?? backoffMs);
}

/**
 * The messages of a Shared subscription that have reported an outage, and leave the trials to others. The error can concern
 * only its message. Once another message has ended the outage, a further report shows that, and the message waits on its own.
 */
export class AsideMessages {
  /** The messages that wait for the end of the outage, the oldest first. */
  readonly #waiting = new Set<Loan>();
  /** The messages that have outlasted an outage, with the number of their later reports. */
  readonly #reports = new WeakMap<Readonly<Loan>, number>();

  get isEmpty(): boolean {
    return this.#waiting.size === 0;
  }

  /** Returns whether other messages have gone on since this one reported an outage. */
  isAlone(loan: Readonly<Loan>): boolean {
    return this.#reports.has(loan);
  }

  /** Returns the time in ms for which the message of a failed call waits. */
  add({ loan, message }: GatedCall, error: unknown, isInOutage: boolean, { stalls, runtime }: ClientContext): number {
    if (isInOutage) {
      this.#waiting.add(loan as Loan);
      return ASIDE_MS_MAX;
    }
    const times = this.#reports.get(loan) ?? 0;
    const { base: topic, options } = message.entry.owner;
    const reason = `${message.messageId} keeps reporting an outage while other messages go on`;
    const lasts = (): boolean => !loan.isOver;
    this.#reports.set(loan, times + 1);
    stalls.report(loan, {
      kind: "postponed",
      topic,
      subscription: options.subscription,
      reason,
      error,
      message,
      lasts,
    });
    return ownDelayMs(times, outageOf(error)?.retryAfterMs, runtime.random.float());
  }

  /** Gives the oldest messages their next attempts, and returns whether there were any. `isOver`: the outage has ended. */
  release(count: number, isOver = false): boolean {
    const loans = [...this.#waiting].filter((loan) => loan.stage === "waiting" || !this.#waiting.delete(loan));
    const released = loans.slice(0, count);
    for (const loan of released) {
      this.#waiting.delete(loan);
      if (isOver) this.#reports.getOrInsert(loan, 0);
    }
    for (const [states, due] of Map.groupBy(released, ({ message }) => message && statesOf(message)))
      states?.failures.retry(due);
    return released.length > 0;
  }
}
