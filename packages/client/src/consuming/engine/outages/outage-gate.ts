import type { Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../../../context/client-context.ts";
import { isUnavailable, type Outage, outageOf } from "../../../errors/outage.ts";
import { LASTING_MS, type StallReport } from "../../../observability/stalls.ts";
import type { InTrace } from "../../../observability/telemetry.ts";
import type { ResolvedCircuitBreaker } from "../../options/circuit-breaker-options.ts";
import type { MessageOwner, ReceivedMessage } from "../../partition/entries/received-message.ts";
import { isFinalFor } from "../failure-policy.ts";
import { statesOf } from "../settling/message-states.ts";
import { AsideMessages } from "./aside-messages.ts";
import { OutageProbe, type ProbeFailure } from "./outage-probe.ts";
import { type GatedCall, reportedOutage } from "./outage-report.ts";

/** The limits of the time between two trials, in ms. */
const TRIAL_MS = { min: 100, max: 15_000 };
/** Time in ms for which a trial waits for a message that the consumer has yet to fetch, before it takes one that stands aside. */
const FETCH_MS = 3000;
/** Time in ms for which an outage that a call has reported after its time limit explains other timeouts. */
const LATE_REPORT_MS = 120_000;

/** What says that there is an outage: an error, or the application's probe. */
type Source = "report" | "probe";

const REASONS: Readonly<Record<Source, string>> = {
  report: " and tries one message at a time, because the handler failed for something that is unavailable",
  probe: ", because its probe fails",
};

export interface OutageGateParts {
  readonly context: ClientContext;
  readonly breaker: ResolvedCircuitBreaker;
  /** Calls the application's code outside the async context of any message. */
  isolated(call: () => unknown): unknown;
  /** Called when more messages may start. */
  wake(): void;
  /** Returns whether any message waits or is in progress. */
  hasWork(): boolean;
  /** Returns these messages. */
  messages(): ReceivedMessage[];
}

interface Pause {
  source: Source;
  /** The wait for a trial is as long as the time since then, so it doubles. */
  readonly sinceMs: number;
  /** The serial number above which a call can end the outage. */
  endsAfter: number;
  /** The time before which an error has asked for no further call. */
  requestedMs: number;
  /** Whether one message may start, to see whether the outage is over. */
  isTrial: boolean;
}

/**
 * Decides for some workers whether a failure is an outage, and which messages start during one. A pause has trials, ever
 * further apart. Each trial calls the probe if that has found the outage, and otherwise starts one message.
 */
export class OutageGate {
  readonly #parts: OutageGateParts;
  readonly #probe: OutageProbe | undefined;
  readonly #aside = new AsideMessages();
  /** The answers of the probe for calls with several messages. */
  readonly #answers = new WeakMap<object, Promise<Outage | undefined>>();
  /** The partition and the trace of the latest failure. */
  #partition: MessageOwner | undefined;
  #inTrace: InTrace | undefined;
  #pause: Pause | undefined;
  #timer: Timer | undefined;
  /** The serial number of the latest call. */
  #started = 0;
  /** `left`: one of the consumers of an operator has drained or closed. */
  #state: "working" | "left" | "stopped" = "working";
  /** Whether a message has succeeded after its own report since the last pause began, as under a rate limit. */
  #hasRecovered = false;
  #lateReportMs = Number.NEGATIVE_INFINITY;

  constructor(parts: OutageGateParts) {
    const { breaker, context, isolated } = parts;
    this.#parts = parts;
    if (breaker !== false) {
      const probe: typeof breaker.probe = (call) => isolated(() => breaker.probe(call));
      this.#probe = new OutageProbe({ ...breaker, probe, context, onAnswer: this.#onAnswer, onSlow: this.#onSlow });
    }
  }

  get isOn(): boolean {
    return this.#pause !== undefined;
  }

  get hasFailedProbe(): boolean {
    return this.#pause?.source === "probe";
  }

  get isProbing(): boolean {
    return this.#probe?.isRunning === true;
  }

  /** The number of messages that may start now. */
  get room(): number {
    const pause = this.#pause;
    if (pause === undefined) return Number.POSITIVE_INFINITY;
    return this.#state !== "stopped" && pause.isTrial ? 1 : 0;
  }

  /** Records the start of a call, and returns its serial number. */
  onStarted(): number {
    // A call that hangs must not be the last one.
    if (this.#pause !== undefined) this.#nextTrialIn(TRIAL_MS.max, this.#pause);
    return ++this.#started;
  }

  onSuccess(call: GatedCall): void {
    this.#hasRecovered ||= this.#hasReported(call);
    if (this.#pause !== undefined && call.serial > this.#pause.endsAfter) this.#resume();
  }

  /**
   * Returns the outage that has failed a call, if its error or the probe shows one. The promise never rejects. The
   * failures of one `batch` share an answer.
   */
  onFailure(
    call: GatedCall,
    error: unknown,
    isExpired: boolean,
    batch?: object,
  ): Outage | undefined | Promise<Outage | undefined> {
    const { message } = call;
    this.#remember(message);
    const isExplained = isExpired && this.isOn && this.#nowMs() - this.#lateReportMs < LATE_REPORT_MS;
    const reported = reportedOutage(call, error, this.#parts.breaker !== false) ?? (isExplained ? {} : undefined);
    if (reported !== undefined) this.#onReport(call, error);
    if (reported !== undefined || this.#probe === undefined || isFinalFor(message, error)) return reported;
    const known = batch && this.#answers.get(batch);
    if (known !== undefined) return known;
    if (this.#pause?.source === "probe") return {};
    // A probe could hold the drain, and the application may have closed what it needs.
    const isEnding = this.#state === "stopped" || statesOf(message).isDraining;
    const answer = isEnding ? Promise.resolve({}) : this.#probe.ask();
    if (batch !== undefined) this.#answers.set(batch, answer);
    return answer;
  }

  /** Called with the error of a call that has already failed by its time limit. */
  onLateFailure(call: GatedCall, error: unknown): void {
    if (outageOf(error, this.#parts.breaker !== false) === undefined) return;
    this.#lateReportMs = this.#nowMs();
    this.#remember(call.message);
    this.#onReport(call, error);
  }

  /**
   * Returns whether the message of a failed call can leave the next trials to others. The trials of a probe start none, and
   * an outage that the client has found concerns all messages.
   */
  takesAside({ loan }: GatedCall, error: unknown): boolean {
    const isReported = this.#pause === undefined ? this.#aside.isAlone(loan) : this.#pause.source === "report";
    return isReported && isUnavailable(error) && this.#state !== "stopped";
  }

  /** Returns the time in ms for which that message waits, unless the gate needs it earlier. */
  setAside(call: GatedCall, error: unknown): number {
    return this.#aside.add(call, error, this.isOn, this.#parts.context);
  }

  /**
   * A message that has reported an outage before can prolong a pause. If it could begin one, a few such messages would stop all
   * work for good. The success of such a message shows that their trouble can be shared, and allows one more pause.
   */
  #onReport(call: GatedCall, error: unknown): void {
    const isAlone = this.#hasReported(call) && isUnavailable(error);
    if (!this.isOn && isAlone && !this.#hasRecovered) return;
    this.#hasRecovered = false;
    this.#pauseFor("report", error, call);
  }

  #hasReported({ loan, message }: GatedCall): boolean {
    return statesOf(message).jobs?.wasPostponed(loan, message) ?? this.#aside.isAlone(loan);
  }

  /** Records a call that has neither succeeded nor met an outage. `counts` tells whether it has used an attempt. */
  onEnded({ serial }: GatedCall, counts: boolean): void {
    const pause = this.#pause;
    if (pause === undefined || serial <= pause.endsAfter) return;
    if (counts) this.#resume();
    else this.#nextTrialIn(TRIAL_MS.min, pause);
  }

  /** Ends the wait for the probe, because a consumer drains or closes. The workers may have other consumers. */
  onLeaving(): void {
    if (this.#state === "working") this.#state = "left";
    this.#probe?.cancel();
    if (this.#pause?.source === "probe") this.#nextTrialIn(TRIAL_MS.min, this.#pause);
  }

  /** Makes this outage, or a later one, last until the workers end. */
  stop(): void {
    this.#state = "stopped";
    this.#timer?.cancel();
    this.#probe?.cancel();
    this.#aside.release(Number.POSITIVE_INFINITY);
    this.#parts.context.stalls.forget(this);
  }

  #remember(message: ReceivedMessage): void {
    this.#partition = message.entry.owner;
    this.#inTrace = this.#partition.observer.traceOf(message);
  }

  readonly #onAnswer = (failure: ProbeFailure): void => {
    const pause = this.#pause;
    if (failure !== undefined) this.#pauseFor("probe", failure.error);
    else if (pause?.source === "probe") {
      // While the probe ran, a call from before the outage can have thrown an `UnavailableError` that asks for a wait.
      // The probe then succeeds, but that wait is not over.
      const waitMs = pause.requestedMs - this.#nowMs();
      if (waitMs > TRIAL_MS.min) this.#nextTrialIn(waitMs, pause);
      else this.#resume();
    }
  };

  readonly #onSlow = (): void => {
    if (!this.isOn)
      this.#report(this.#probe as OutageProbe, {
        kind: "slowHandler",
        reason: "waits for its probe",
        ageMs: LASTING_MS,
      });
  };

  /** Begins or continues a pause. */
  #pauseFor(source: Source, error: unknown, call?: GatedCall): void {
    const nowMs = this.#nowMs();
    this.#pause ??= { source, sinceMs: nowMs, endsAfter: 0, requestedMs: nowMs, isTrial: false };
    const pause = this.#pause;
    if (pause.source !== "probe") pause.source = source;
    // Under a rate limit, the calls in progress can still succeed.
    pause.endsAfter = this.#started;
    pause.requestedMs = Math.max(pause.requestedMs, nowMs + (outageOf(error)?.retryAfterMs ?? 0));
    const requestedMs = pause.requestedMs - nowMs;
    const jitter = 1 - this.#parts.context.runtime.random.float() / 10;
    const backoffMs = Math.max(TRIAL_MS.min, Math.min(TRIAL_MS.max, nowMs - pause.sinceMs) * jitter);
    if (source === pause.source || requestedMs > 0) this.#nextTrialIn(requestedMs || backoffMs, pause);
    if (source !== pause.source || this.#state === "stopped") return;
    const wait = requestedMs > 0 ? ` for ${Math.round(requestedMs)} ms` : "";
    this.#report(this, {
      kind: "outage",
      reason: `pauses${wait}${REASONS[source]}`,
      error,
      ...(call && { message: call.message }),
    });
  }

  #report(owner: object, stall: Omit<StallReport, "topic">): void {
    const { base, options } = this.#partition as MessageOwner;
    const topic = options.isQueue ? (options.topics[0] as string) : base;
    const { subscription } = options;
    const reason = `the consumer of ${subscription} ${stall.reason}`;
    this.#parts.context.stalls.report(owner, { topic, subscription, inTrace: this.#inTrace, ...stall, reason });
  }

  #nextTrialIn(delayMs: number, pause: Pause): void {
    pause.isTrial = false;
    this.#timer?.cancel();
    if (this.#state === "stopped") return;
    this.#timer = this.#parts.context.runtime.clock.setTimer(delayMs, () => this.#onTrial(pause));
  }

  #onTrial(pause: Pause): void {
    const awaitsOther = !pause.isTrial && !this.#aside.isEmpty;
    const fetches = this.#partition?.options.receiverQueueSize === 0;
    const hasOther = awaitsOther && (fetches || this.#parts.hasWork());
    const hasWork = hasOther || this.#aside.release(1) || this.#parts.hasWork();
    // The messages have gone to another consumer, or were skipped, so no call can tell how things are.
    if ((pause.isTrial || this.#state === "left") && !hasWork) this.#resume();
    else if (pause.source === "probe") this.#probeAgain(pause);
    else {
      this.#nextTrialIn(hasOther ? (fetches ? FETCH_MS : TRIAL_MS.min) : TRIAL_MS.max, pause);
      pause.isTrial = true;
      this.#parts.wake();
    }
  }

  /** Skips the trial if only a draining consumer has messages, because the application may have closed what the probe needs. */
  #probeAgain(pause: Pause): void {
    const isEnding = this.#state === "left" && this.#parts.messages().every((message) => statesOf(message).isDraining);
    if (isEnding) this.#nextTrialIn(TRIAL_MS.min, pause);
    else void this.#probe?.ask();
  }

  #resume(): void {
    if (this.#state === "stopped") return;
    this.#parts.context.stalls.resolve(this);
    this.#timer?.cancel();
    this.#pause = undefined;
    this.#aside.release(Number.POSITIVE_INFINITY, true);
    void Promise.resolve().then(this.#parts.wake);
  }

  #nowMs(): number {
    return this.#parts.context.runtime.clock.monotonicMs();
  }
}
