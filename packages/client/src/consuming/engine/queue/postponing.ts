import { LETTER } from "@pulsewire/protocol/letters";
import type { ClientContext } from "../../../context/client-context.ts";
import { waitOf } from "../../../errors/outage.ts";
import { PostponeError } from "../../../errors/postpone-error.ts";
import { requestIn } from "../../../errors/postpone-request.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { Loan } from "../loans/loan.ts";
import { ownDelayMs } from "../outages/aside-messages.ts";

/** The number of times in a row from which a job that is put off is a stall. */
const STALL_FROM = 10;
/** Time in ms after its delay in which a job can still come back to this worker. */
const RETURN_MS = 5000;
/** Time in ms after its delay in which the job of a stall has probably gone to another worker. */
const STALL_GRACE_MS = 60_000;

/** Counts how often the jobs of one worker are put off in a row, and reports those that never get anywhere. */
export class Postponing {
  readonly #context: ClientContext;
  readonly #idOf: (message: ReceivedMessage) => string;
  /** The counts of the jobs that stay in this worker because their letters were refused, with their failures at that time. */
  readonly #unstored = new WeakMap<Readonly<Loan>, { readonly times: number; readonly failures: number }>();
  #stalled: { readonly job: string; readonly untilMs: number } | undefined;

  #awaitedMs = Number.NEGATIVE_INFINITY;

  constructor(context: ClientContext, idOf: (message: ReceivedMessage) => string) {
    this.#context = context;
    this.#idOf = idOf;
  }

  /** Returns whether the latest job that has reported an outage can still return, and tell whether that is over. */
  readonly awaitsJob = (): boolean => this.#context.runtime.clock.monotonicMs() < this.#awaitedMs;

  /** Returns how often a job has been put off since its last failure. */
  timesOf(loan: Readonly<Loan>, { entry, properties }: ReceivedMessage): number {
    const unstored = this.#unstored.get(loan);
    if (unstored?.failures === loan.failures) return unstored.times;
    const stored = entry.owner.isRetryTopic && loan.failures === 0 ? Number(properties[LETTER.postponed]) : 0;
    return Number.isSafeInteger(stored) && stored > 0 ? stored : 0;
  }

  /** Counts one more time, and returns the options of the job's letter. */
  add(
    loan: Readonly<Loan>,
    message: ReceivedMessage,
    error: unknown,
  ): { delayMs: number; properties: Record<string, string> } {
    const before = this.timesOf(loan, message);
    const times = before + 1;
    const request = requestIn(error);
    const { clock, random } = this.#context.runtime;
    const isOutage = !(request instanceof PostponeError);
    const delayMs = ownDelayMs(before, waitOf(request), isOutage ? random.float() : 0);
    if (isOutage) this.#awaitedMs = clock.monotonicMs() + delayMs + RETURN_MS;
    this.#unstored.set(loan, { times, failures: loan.failures });
    if (times >= STALL_FROM) this.#report(message, error, times, delayMs);
    return { delayMs, properties: { [LETTER.postponed]: String(times) } };
  }

  onSucceeded(message: ReceivedMessage): void {
    if (this.#stalled === undefined || this.#stalled.job !== this.#idOf(message)) return;
    this.#stalled = undefined;
    this.#context.stalls.resolve(this);
  }

  close(): void {
    this.#context.stalls.forget(this);
  }

  #report(message: ReceivedMessage, error: unknown, times: number, delayMs: number): void {
    const { runtime, stalls } = this.#context;
    const { topics, subscription } = message.entry.owner.options;
    const job = this.#idOf(message);
    const untilMs = runtime.clock.monotonicMs() + delayMs + STALL_GRACE_MS;
    this.#stalled = { job, untilMs };
    stalls.report(this, {
      kind: "postponed",
      topic: topics[0] as string,
      subscription,
      reason: `the job ${job} was put off ${times} times in a row`,
      error,
      message,
      lasts: () => runtime.clock.monotonicMs() < untilMs,
    });
  }
}
