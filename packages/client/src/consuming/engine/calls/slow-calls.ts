import { Timeout, type Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../../../context/client-context.ts";
import type { LoanAttempt } from "./loan-attempt.ts";

const CHECK_MS = 1000;
/** Time in ms after which a call is reported. */
const SLOW_MS = 10_000;
/** Time in ms after its limit in which a call is still expected to end. */
export const LATE_MS_MAX = 60_000;

/** The attempts of one call of the application's code. There is at least one. */
export type Call = readonly LoanAttempt[];

/** Reports the calls that take long. It looks at them once a second, so that a quick call costs no timer. */
export class SlowCalls {
  readonly #context: ClientContext;
  readonly #check: () => readonly Call[];
  /** When each call was first seen, by its first attempt. */
  readonly #seen = new Map<LoanAttempt, number>();
  #timer: Timer | undefined;
  #isClosed = false;

  /** `check` returns the calls in progress. */
  constructor(context: ClientContext, check: () => readonly Call[]) {
    this.#context = context;
    this.#check = check;
  }

  onStarted(): void {
    if (this.#timer !== undefined || this.#isClosed) return;
    this.#timer = this.#context.runtime.clock.setTimer(CHECK_MS, this.#onDue, { recurring: true });
  }

  onEnded(first: LoanAttempt): void {
    if (this.#seen.size === 0 || !this.#seen.delete(first)) return;
    // A subscription that is gone does not resume.
    if (first.isOrphaned) this.#context.stalls.forget(first);
    else this.#context.stalls.resolve(first);
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#timer = undefined;
    for (const first of this.#seen.keys()) this.#context.stalls.forget(first);
    this.#seen.clear();
  }

  reopen(): void {
    this.#isClosed = false;
  }

  readonly #onDue = (): void => {
    const nowMs = this.#context.runtime.clock.monotonicMs();
    this.#timer = undefined;
    for (const call of this.#check()) {
      const first = call[0] as LoanAttempt;
      const sinceMs = this.#seen.getOrInsertComputed(first, () => nowMs - CHECK_MS / 2);
      if (nowMs - sinceMs >= SLOW_MS) this.#report(call, nowMs - sinceMs);
      this.onStarted();
    }
  };

  #report(call: Call, ageMs: number): void {
    const first = call[0] as LoanAttempt;
    const { topic, messageId, key, entry } = first.message;
    const { subscription } = entry.owner.options;
    const what = call.length === 1 ? `${messageId}` : `${call.length} messages from ${messageId} on`;
    const { managed } = first.loan;
    const awaitsCluster = first.awaitsTransaction || managed?.isInOutage || managed?.hasWaitedHalfOf(ageMs) === true;
    if (!awaitsCluster && ageMs < first.allowedMs + CHECK_MS) return;
    const reason = `the handler of ${subscription} ${awaitsCluster ? "waits for the transaction coordinator with" : "has not finished"} ${what}`;
    const about = { topic, subscription, ...(call.length === 1 && key !== undefined && { key }) };
    const inTrace = first.observer.traceOf(first.message);
    this.#context.stalls.report(first, { kind: "slowHandler", ...about, reason, ageMs, inTrace });
  }
}

/** The calls of one consumer that still run after their time limit. Some may never end, so only their number is kept. */
export class LateCalls {
  count = 0;
  readonly #context: ClientContext;
  readonly #expected = new Set<Promise<boolean>>();

  constructor(context: ClientContext) {
    this.#context = context;
  }

  /** Resolves with whether a call has returned without an error, but with false after `waitMs`. */
  add(result: unknown, waitMs: number = LATE_MS_MAX): Promise<boolean> {
    const ended: Promise<boolean> = new Timeout(this.#context.runtime.clock, waitMs, () => false)
      .run(async () => {
        this.count++;
        const [{ status }] = await Promise.allSettled([result]);
        this.count--;
        return status === "fulfilled";
      })
      .finally(() => this.#expected.delete(ended));
    this.#expected.add(ended);
    return ended;
  }

  /** Waits for the calls that are still expected to end. Resolves with whether none is left. */
  async whenEnded(): Promise<boolean> {
    await Promise.all(this.#expected);
    return this.count === 0;
  }
}
