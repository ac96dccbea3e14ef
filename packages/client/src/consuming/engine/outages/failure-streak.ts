import type { ClientContext } from "../../../context/client-context.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";

/** Time in ms without a success after which failures are a stall, and without a failure after which they no longer are. */
const STREAK_MS = { reported: 10_000, over: 120_000 };
const REPORT_AGAIN_MS = 1000;

/** Names workers that do not pause although all their calls fail. */
export class FailureStreak {
  readonly #context: ClientContext;
  readonly #matters: () => boolean;
  #streak: { readonly sinceMs: number; latestMs: number; reportsAtMs: number } | undefined;

  /** `matters` returns whether the workers have messages, and no other stall explains their failures. */
  constructor(context: ClientContext, matters: () => boolean) {
    this.#context = context;
    this.#matters = matters;
  }

  onFailure(message: ReceivedMessage, error: unknown): void {
    const { runtime, stalls } = this.#context;
    const nowMs = runtime.clock.monotonicMs();
    if (!this.#isRecent) this.end();
    this.#streak ??= { sinceMs: nowMs, latestMs: nowMs, reportsAtMs: nowMs + STREAK_MS.reported };
    const streak = this.#streak;
    streak.latestMs = nowMs;
    if (nowMs < streak.reportsAtMs) return;
    streak.reportsAtMs = nowMs + REPORT_AGAIN_MS;
    const {
      base: topic,
      options: { subscription },
    } = message.entry.owner;
    const reason = `all calls of the handler of ${subscription} fail`;
    const lasts = (): boolean => this.#isRecent && this.#matters();
    stalls.report(this, {
      kind: "failingHandler",
      topic,
      subscription,
      reason,
      error,
      message,
      ageMs: nowMs - streak.sinceMs,
      lasts,
    });
  }

  end(): void {
    if (this.#streak === undefined) return;
    this.#streak = undefined;
    this.#context.stalls.forget(this);
  }

  get #isRecent(): boolean {
    return (
      this.#streak !== undefined && this.#context.runtime.clock.monotonicMs() - this.#streak.latestMs < STREAK_MS.over
    );
  }
}
