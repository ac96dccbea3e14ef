import type { Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../../context/client-context.ts";
import { type Outage, outageOf } from "../../errors/outage.ts";
import { LASTING_MS, type StallReport } from "../../observability/stalls.ts";
import type { InTrace } from "../../observability/telemetry.ts";
import type { ResolvedCircuitBreaker } from "../options/circuit-breaker-options.ts";
import type { MessageOwner, ReceivedMessage } from "../partition/entries/received-message.ts";
import { isFinalFor } from "./failure-policy.ts";
import type { Loan } from "./loan.ts";
import { statesOf } from "./message-states.ts";
import { causeOf, OutageGuess } from "./outage-guess.ts";
import { OutageProbe, type ProbeFailure } from "./outage-probe.ts";
import { type GatedCall, reportedOutage } from "./outage-report.ts";

/** The limits of the time between two turns, in ms. */
const TURN_MS = { min: 100, max: 15_000 };
/** The part of a suspicion in which the client is unready. It ends, because an unready service may get no good message. */
const UNREADY_MS = { from: LASTING_MS, until: 30_000 };
/** Time in ms between the starts of two untried messages while the worker is cut off. */
const UNTRIED_GAP_MS = 200;
/** Maximum number of different errors that restart the backoff of one suspicion. */
const CAUSES_MAX = 5;
/** Time in ms for which an outage that a call has reported after its time limit explains other timeouts. */
const LATE_REPORT_MS = 120_000;

/** What says that there is an outage: an error, the application's probe, or the guess of `circuitBreaker: true`. */
type Source = "report" | "probe" | "guess";

const REASONS: Readonly<Record<Source, string>> = {
  report: " and tries one message at a time, because the handler failed for something that is unavailable",
  probe: ", because its probe fails",
  guess: " and tries one message at a time, because messages keep failing and none succeeds",
};

export interface OutageGateParts {
  readonly context: ClientContext;
  readonly breaker: ResolvedCircuitBreaker;
  readonly concurrency: number;
  /** Calls the application's code outside the async context of any message. */
  isolated(call: () => unknown): unknown;
  /** Called when more messages may start. */
  wake(): void;
  /** Returns the number of messages that wait. */
  waiting(): number;
  /** Returns whether any message waits or is in progress. */
  hasWork(): boolean;
  /** Returns these messages. */
  messages(): ReceivedMessage[];
}

interface Pause {
  source: Source;
  readonly sinceMs: number;
  /** The wait for a turn is as long as the time since then, so it doubles. */
  backoffFromMs: number;
  /** The serial number above which a call can end the outage. */
  endsAfter: number;
  /** The time before which an error has asked for no further call. */
  requestedMs: number;
  /** Whether one message may start, to see whether the outage is over. */
  isTurn: boolean;
  /** In a suspicion, the serial number of the running call for an untried message. Otherwise 0. */
  untried: number;
  /** The errors of a suspicion, without their numbers. */
  readonly causes: Set<string>;
}

/**
 * Decides for some workers whether a failure is an outage, and which messages start during one. A pause has turns, ever
 * further apart. Each turn calls the probe if that has found the outage, and otherwise starts one message. A suspicion,
 * which is a guessed outage, also starts untried messages between its turns. It does that slowly once the worker seems to
 * be cut off, because each message that it tries is one that its healthy peers do not get.
 */
export class OutageGate {
  readonly #parts: OutageGateParts;
  readonly #probe: OutageProbe | undefined;
  readonly #guess: OutageGuess | undefined;
  /** The answers of the probe for calls with several messages. */
  readonly #answers = new WeakMap<object, Promise<Outage | undefined>>();
  /** The partition and the trace of the latest failure. */
  #partition: MessageOwner | undefined;
  #inTrace: InTrace | undefined;
  #pause: Pause | undefined;
  #timer: Timer | undefined;
  /** Set while no untried message may start. */
  #gap: Timer | undefined;
  /** The serial number of the latest call. */
  #started = 0;
  /** `left`: one of the consumers of an operator has drained or closed. */
  #state: "working" | "left" | "stopped" = "working";
  #lateReportMs = Number.NEGATIVE_INFINITY;

  constructor(parts: OutageGateParts) {
    const { breaker, context, concurrency, isolated } = parts;
    this.#parts = parts;
    if (breaker === true) this.#guess = new OutageGuess(concurrency);
    else if (breaker !== false) {
      const probe: typeof breaker.probe = (call) => isolated(() => breaker.probe(call));
      this.#probe = new OutageProbe({ ...breaker, probe, context, onAnswer: this.#onAnswer, onSlow: this.#onSlow });
    }
  }

  get isOn(): boolean {
    return this.#pause !== undefined;
  }

  /** Whether failed messages have to make way for untried ones. */
  get isSuspected(): boolean {
    return this.#pause?.source === "guess";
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
    const mayTry = this.isSuspected && pause.untried === 0 && this.#gap === undefined;
    return this.#state !== "stopped" && (pause.isTurn || mayTry) ? 1 : 0;
  }

  /** Returns whether a message may take the `room`. */
  readonly mayStart = (loan: Loan): boolean =>
    !this.isSuspected || (loan.hasFailed ? this.#pause?.isTurn === true : this.#gap === undefined);

  /** Records the start of a call, and returns its serial number. */
  onStarted(loan: Loan): number {
    const pause = this.#pause;
    const serial = ++this.#started;
    if (pause === undefined) return serial;
    const isUntried = this.isSuspected && !loan.hasFailed;
    if (isUntried && this.#guess?.isCutOff === true) {
      this.#gap = this.#parts.context.runtime.clock.setTimer(UNTRIED_GAP_MS, this.#endGap);
    }
    if (isUntried && pause.untried === 0) pause.untried = serial;
    // A call that hangs must not be the last one.
    else this.#nextTurnIn(TURN_MS.max, pause);
    return serial;
  }

  onSuccess(call: GatedCall): void {
    const pause = this.#pause;
    if (pause !== undefined && call.serial <= pause.endsAfter) return;
    this.#guess?.onSuccess(call);
    if (pause !== undefined) this.#resume();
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
    if (reported !== undefined) this.#pauseFor("report", error, call);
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

  /** Returns the outage that the guess sees behind a failure. Called after `onFailure`, unless `onError` gives the message up. */
  guess(call: GatedCall, error: unknown): Outage | undefined {
    if (this.#guess === undefined || isFinalFor(call.message, error)) return undefined;
    const { isSuspected } = this;
    const pause = this.#pause;
    const isOutage = this.#guess.onFailure(call, error, {
      started: this.#started,
      waiting: this.#parts.waiting(),
      isSuspected,
    });
    // A reported outage explains the failures of the calls that were running at that time.
    if (pause?.source === "report" && call.serial <= pause.endsAfter) return {};
    if (isOutage) this.#pauseFor("guess", error, call);
    else if (isSuspected) this.#resume();
    if (isOutage) return {};
    return !this.isOn && this.#guess.needsOthers(call, this.#parts.messages) ? { isUndecided: true } : undefined;
  }

  /** Called with the error of a call that has already failed by its time limit. */
  onLateFailure(call: GatedCall, error: unknown): void {
    if (outageOf(error, this.#parts.breaker !== false) === undefined) return;
    this.#lateReportMs = this.#nowMs();
    this.#remember(call.message);
    this.#pauseFor("report", error, call);
  }

  /** Records a call that has neither succeeded nor met an outage. `counts` tells whether it has used an attempt. */
  onEnded({ serial }: GatedCall, counts: boolean): void {
    const pause = this.#pause;
    if (pause === undefined || serial <= pause.endsAfter) return;
    if (serial === pause.untried) pause.untried = 0;
    else if (counts && !this.isSuspected) this.#resume();
    else this.#nextTurnIn(TURN_MS.min, pause);
  }

  /** Ends the wait for the probe, because a consumer drains or closes. The workers may have other consumers. */
  onLeaving(): void {
    if (this.#state === "working") this.#state = "left";
    this.#probe?.cancel();
    if (this.#pause?.source === "probe") this.#nextTurnIn(TURN_MS.min, this.#pause);
  }

  /** Makes this outage, or a later one, last until the workers end. */
  stop(): void {
    this.#state = "stopped";
    this.#timer?.cancel();
    this.#gap?.cancel();
    this.#probe?.cancel();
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
      // A call can have asked for a wait while the probe ran.
      const waitMs = pause.requestedMs - this.#nowMs();
      if (waitMs > TURN_MS.min) this.#nextTurnIn(waitMs, pause);
      else this.#resume();
    }
  };

  readonly #endGap = (): void => {
    this.#gap = undefined;
    this.#parts.wake();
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
    this.#pause ??= {
      source,
      sinceMs: nowMs,
      backoffFromMs: nowMs,
      endsAfter: call?.serial ?? 0,
      requestedMs: nowMs,
      isTurn: false,
      untried: 0,
      causes: new Set(),
    };
    const pause = this.#pause;
    if (pause.source !== "probe") pause.source = source;
    // Under a rate limit, the calls in progress can still succeed.
    if (source !== "guess") pause.endsAfter = this.#started;
    // Another error can mean that the outage is over, and that this message is bad.
    else if (isNewCause(error, pause.causes)) pause.backoffFromMs = nowMs;
    pause.requestedMs = Math.max(pause.requestedMs, nowMs + (outageOf(error)?.retryAfterMs ?? 0));
    const requestedMs = pause.requestedMs - nowMs;
    const jitter = 1 - this.#parts.context.runtime.random.float() / 10;
    const backoffMs = Math.max(TURN_MS.min, Math.min(TURN_MS.max, nowMs - pause.backoffFromMs) * jitter);
    if (source === "guess" && call?.serial === pause.untried) pause.untried = 0;
    else if (source === pause.source || requestedMs > 0) this.#nextTurnIn(requestedMs || backoffMs, pause);
    if (source === pause.source && this.#state !== "stopped")
      this.#reportPause(pause, requestedMs, error, call?.message);
  }

  #reportPause(
    { source, sinceMs }: Pause,
    requestedMs: number,
    error: unknown,
    message: ReceivedMessage | undefined,
  ): void {
    const wait = requestedMs > 0 ? ` for ${Math.round(requestedMs)} ms` : "";
    const isUnready = (): boolean => {
      const ageMs = this.#nowMs() - sinceMs;
      return ageMs >= UNREADY_MS.from && ageMs < UNREADY_MS.until;
    };
    this.#report(this, {
      kind: "outage",
      reason: `pauses${wait}${REASONS[source]}`,
      error,
      ...(message && { message }),
      ...(source === "guess" && { isUnready }),
    });
  }

  #report(owner: object, stall: Omit<StallReport, "topic">): void {
    const { base: topic, options } = this.#partition as MessageOwner;
    const { subscription } = options;
    const reason = `the consumer of ${subscription} ${stall.reason}`;
    this.#parts.context.stalls.report(owner, { topic, subscription, inTrace: this.#inTrace, ...stall, reason });
  }

  #nextTurnIn(delayMs: number, pause: Pause): void {
    pause.isTurn = false;
    this.#timer?.cancel();
    if (this.#state === "stopped") return;
    this.#timer = this.#parts.context.runtime.clock.setTimer(delayMs, () => this.#onTurn(pause));
  }

  #onTurn(pause: Pause): void {
    // The messages have gone to another consumer, or were skipped, so no call can tell how things are.
    if ((pause.isTurn || this.#state === "left") && !this.#parts.hasWork()) this.#resume();
    else if (pause.source === "probe") this.#probeAgain(pause);
    else {
      this.#nextTurnIn(TURN_MS.max, pause);
      pause.isTurn = true;
      // An untried message that hangs must not hold back the others.
      pause.untried = 0;
      this.#parts.wake();
    }
  }

  /** Skips the turn if only a draining consumer has messages, because the application may have closed what the probe needs. */
  #probeAgain(pause: Pause): void {
    const isEnding = this.#state === "left" && this.#parts.messages().every((message) => statesOf(message).isDraining);
    if (isEnding) this.#nextTurnIn(TURN_MS.min, pause);
    else void this.#probe?.ask();
  }

  #resume(): void {
    if (this.#state === "stopped") return;
    this.#parts.context.stalls.resolve(this);
    this.#timer?.cancel();
    this.#pause = undefined;
    void Promise.resolve().then(this.#parts.wake);
  }

  #nowMs(): number {
    return this.#parts.context.runtime.clock.monotonicMs();
  }
}

/** Adds an error to the known causes, and returns whether it was missing. */
function isNewCause(error: unknown, causes: Set<string>): boolean {
  const { size } = causes;
  return size < CAUSES_MAX && causes.add(causeOf(error)).size > size;
}
