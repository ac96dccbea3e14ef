import type { Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../../context/client-context.ts";
import { textOf } from "../../errors/errors.ts";
import { type Outage, outageOf } from "../../errors/outage.ts";
import type { NumberedCall } from "./circuit-breaker.ts";

/** The limits of the time between two probes, in ms. */
const PROBE_MS_MIN = 100;
export const PROBE_MS_MAX = 15_000;
/**
 * The time between two probes of the circuit breaker, as a part of the outage so far. It grows slowly, so that a row of
 * poison messages is soon passed. After a reported outage, the time doubles.
 */
const SUSPECTED_PACE = 1 / 10;
/** How many kinds of errors count as new in one outage, and for how many probes. */
const NEW_ERRORS = { kinds: 10, probes: 6 };
/** Time in ms for which an outage that a call has reported after its time limit explains other timeouts. */
const LATE_REPORT_MS = 120_000;

export interface OutageParts {
  readonly context: ClientContext;
  /** Called when a probe can start, and when the outage has ended. */
  wake(): void;
  /** Returns whether any message waits or is in progress. */
  hasWork(): boolean;
}

interface Pause {
  readonly sinceMs: number;
  /** Whether the circuit breaker has inferred the outage. Otherwise, an error has reported it. */
  isSuspected: boolean;
  /** The serial number above which a success ends the outage. */
  endsAfter: number;
  /** The time before which an error has asked for no further call. */
  requestedMs: number;
  /** How often each of the first kinds of errors has occurred. */
  readonly errors: Map<string, number>;
}

/** Pauses some workers while no message can succeed, and lets them try one from time to time. */
export class OutageGate {
  /** The number of messages that can start now. */
  allowed: number = Number.POSITIVE_INFINITY;
  /** The serial number of the latest call. */
  started = 0;
  readonly #parts: OutageParts;
  #pause: Pause | undefined;
  #timer: Timer | undefined;
  #isStopped = false;
  #lateReportMs = Number.NEGATIVE_INFINITY;

  constructor(parts: OutageParts) {
    this.#parts = parts;
  }

  get isOn(): boolean {
    return this.#pause !== undefined;
  }

  get isSuspected(): boolean {
    return this.#pause?.isSuspected === true;
  }

  /** Whether calls have recently reported this outage only after their time limit. */
  get explainsTimeouts(): boolean {
    return this.isOn && this.#parts.context.runtime.clock.monotonicMs() - this.#lateReportMs < LATE_REPORT_MS;
  }

  /** Called with the error of a call that has already failed by its time limit. */
  onLateFailure(call: NumberedCall, error: unknown): void {
    const trouble = outageOf(error);
    if (trouble === undefined) return;
    this.#lateReportMs = this.#parts.context.runtime.clock.monotonicMs();
    this.onFailure(call, error, trouble);
  }

  /** Returns whether the outage explains an ordinary error. A reported one does not for a probe, which would report it again. */
  explains({ serial }: NumberedCall): boolean {
    return this.#pause !== undefined && (this.#pause.isSuspected || serial <= this.#pause.endsAfter);
  }

  /** Records the start of a call, and returns its serial number. */
  onStarted(): number {
    // A probe that hangs must not be the last one.
    if (this.#pause !== undefined) this.#probeIn(PROBE_MS_MAX);
    return ++this.started;
  }

  /** Begins or continues the outage. Without `trouble`, it is the conclusion of the circuit breaker. */
  onFailure({ message, serial }: NumberedCall, error: unknown, trouble: Outage | undefined): void {
    const { runtime, stalls } = this.#parts.context;
    const nowMs = runtime.clock.monotonicMs();
    const isSuspected = trouble === undefined;
    const isProbe = this.#pause === undefined || serial > this.#pause.endsAfter;
    const pause = this.#pause ?? {
      sinceMs: nowMs,
      isSuspected,
      endsAfter: serial,
      requestedMs: nowMs,
      errors: new Map(),
    };
    this.#pause = pause;
    if (isProbe || !isSuspected) pause.isSuspected = isSuspected;
    // Under a rate limit, the calls in progress can still succeed.
    if (!isSuspected) pause.endsAfter = this.started;
    pause.requestedMs = Math.max(pause.requestedMs, nowMs + (trouble?.retryAfterMs ?? 0));
    // A new kind of error can mean that the outage is over, and that the probe was poison.
    const paceMs =
      isSuspected && isNew(error, pause.errors) ? 0 : (nowMs - pause.sinceMs) * (isSuspected ? SUSPECTED_PACE : 1);
    const backoffMs = Math.max(PROBE_MS_MIN, Math.min(PROBE_MS_MAX, paceMs) * (1 - runtime.random.float() / 10));
    this.#probeIn(pause.requestedMs > nowMs ? pause.requestedMs - nowMs : backoffMs);
    if (this.#isStopped) return;
    const { base: topic, options } = message.entry.owner;
    const { subscription } = options;
    const why = pause.isSuspected
      ? "messages keep failing and none succeeds"
      : "the handler failed for something that is unavailable";
    const wait = pause.requestedMs > nowMs ? ` for ${Math.round(pause.requestedMs - nowMs)} ms` : "";
    const reason = `the consumer of ${subscription} pauses${wait} and tries one message at a time, because ${why}`;
    stalls.report(this, { kind: "outage", topic, subscription, reason, error, payload: message.payload });
  }

  /** Records a call that the outage has not failed. `failed` means that its message has got the blame. */
  onEnded({ serial }: NumberedCall, outcome: "succeeded" | "failed" | "unknown"): void {
    const pause = this.#pause;
    if (pause === undefined || serial <= pause.endsAfter || this.#isStopped) return;
    if (outcome === "succeeded" || (outcome === "failed" && !pause.isSuspected)) {
      this.#resume();
    } else this.#probeIn(PROBE_MS_MIN);
  }

  /** Makes this outage, or a later one, last until the workers end. */
  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    if (this.#pause !== undefined) this.allowed = 0;
    this.#parts.context.stalls.forget(this);
  }

  #probeIn(delayMs: number): void {
    this.allowed = 0;
    this.#setTimer(delayMs);
  }

  #setTimer(delayMs: number): void {
    this.#timer?.cancel();
    if (!this.#isStopped) this.#timer = this.#parts.context.runtime.clock.setTimer(delayMs, this.#onDue);
  }

  readonly #onDue = (): void => {
    // The messages have gone to another consumer, or were skipped, so no probe can tell how things are.
    if (this.allowed > 0 && !this.#parts.hasWork()) {
      this.#resume();
      return;
    }
    this.allowed = 1;
    this.#setTimer(PROBE_MS_MAX);
    this.#parts.wake();
  };

  #resume(): void {
    this.#parts.context.stalls.resolve(this);
    this.#timer?.cancel();
    this.#pause = undefined;
    this.allowed = Number.POSITIVE_INFINITY;
    void Promise.resolve().then(this.#parts.wake);
  }
}

/** Counts an error by its text without numbers, and returns whether its kind is new. */
function isNew(error: unknown, counts: Map<string, number>): boolean {
  const kind = textOf(error).slice(0, 100).replace(/\d+/g, "");
  const count = counts.get(kind) ?? 0;
  if (count === 0 && counts.size >= NEW_ERRORS.kinds) return false;
  counts.set(kind, count + 1);
  return count < NEW_ERRORS.probes;
}
