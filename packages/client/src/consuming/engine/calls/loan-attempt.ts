import { TimeoutError } from "../../../errors/errors.ts";
import { isUnavailable, type Outage } from "../../../errors/outage.ts";
import type { AttemptObserver, Wait } from "../../../observability/attempt-observer.ts";
import { type ReconsumeOptions, resolveReconsume } from "../../options/reconsume-options.ts";
import { ackTimeoutMsOf } from "../../options/redelivery-backoff.ts";
import { UNCONFIRMED } from "../../partition/acknowledging/ack-tracker.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { hasRetriesLeft, retriesOf } from "../../subscription/letters/letter.ts";
import {
  type Choice,
  type Consequence,
  choiceOf,
  consequenceOf,
  type FailedAttempt,
  usesRetryTopic,
} from "../failure-policy.ts";
import type { Loan } from "../loans/loan.ts";
import type { FailureStreak } from "../outages/failure-streak.ts";
import type { OutageGate } from "../outages/outage-gate.ts";
import { reportedOutage } from "../outages/outage-report.ts";
import { forward } from "../settling/forwarding.ts";
import { type JobRules, type MessageStates, statesOf } from "../settling/message-states.ts";
import type { Attempt, Reservation, Settler, Work, WorkFailure } from "../way-in.ts";

/** The workers of an attempt. */
export interface AttemptOwner {
  readonly work: Work;
  readonly outage: OutageGate;
  /** Whether a message that an outage has failed returns to the receiver queue. */
  readonly requeues: boolean;
  readonly transactions:
    | { forward(attempt: LoanAttempt, retry: Required<ReconsumeOptions>): Promise<void> }
    | undefined;
  readonly streak: FailureStreak;
  stop(interrupted: readonly LoanAttempt[], failure: WorkFailure): void;
  /** Makes the end of the work wait for the broker to confirm an acknowledgement. */
  awaitReceipt(message: ReceivedMessage, sent: Promise<void> | undefined): void;
}

/** How a call has failed. */
interface Thrown {
  readonly error: unknown;
  readonly isExpired: boolean;
  readonly outage: Outage | undefined;
}

/** Turns the verbs of an attempt into changes of its loan. */
export class LoanAttempt implements Attempt {
  readonly message: ReceivedMessage;
  /** The number of failed attempts before this one. */
  readonly failures: number;
  // Private, because applications log this object.
  readonly #loan: Loan;
  readonly #owner: AttemptOwner;
  readonly #states: MessageStates;
  readonly #reservation: Reservation | undefined;
  #controller: AbortController | undefined;
  #settler: Settler | undefined;
  #serial: number;
  #outcome: "failed" | "outage" | "unknown" | undefined;
  /** Set while the handler has not been called, because its transaction has yet to begin. */
  declare awaitsTransaction?: boolean;
  /** Set between the failure of the call and the answer of the probe. */
  declare awaitsProbe?: boolean;
  /** Set once a close has cut the call off. The result of the call then means nothing. */
  declare isCutOff?: boolean;

  /** Starts an attempt for a message that waits for a worker. */
  constructor(loan: Loan, owner: AttemptOwner) {
    this.#loan = loan;
    this.#owner = owner;
    this.#states = statesOf(loan.message as ReceivedMessage);
    this.#reservation = loan.takeReservation();
    this.failures = loan.failures;
    this.#serial = owner.outage.onStarted();
    this.message = this.#states.start(loan, this);
  }

  get loan(): Readonly<Loan> {
    return this.#loan;
  }

  get serial(): number {
    return this.#serial;
  }

  /** What an attempt that has ended says about an outage. */
  get outcome(): "succeeded" | "failed" | "outage" | "unknown" {
    const { stage, failures } = this.#loan;
    if (this.#outcome !== undefined) return this.#outcome;
    if (failures > this.failures) return "failed";
    // This attempt can have given its message back without a result, after which another worker has started it. The stage
    // "application" then belongs to that next attempt, and is no success of this one.
    const isOwn = this.#loan.attempt === this && (stage === "application" || stage === "transaction");
    return stage === "acknowledged" || isOwn ? "succeeded" : "unknown";
  }

  /** Called before the message of a failed batch gets another call. */
  onRepeated(): void {
    this.#serial = this.#owner.outage.onStarted();
  }

  get reservation(): Reservation | undefined {
    return this.#reservation;
  }

  get observer(): AttemptObserver {
    return this.#states.partition.observer;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    return this.#controller.signal;
  }

  get attempt(): number {
    return this.failures + retriesOf(this.message) + 1;
  }

  get isLastAttempt(): boolean {
    const { options } = this.#states.partition;
    if (usesRetryTopic(this.#owner.work, options)) return !hasRetriesLeft(this.message, this.failures);
    return this.attempt > (options.deadLetterPolicy?.maxRedeliverCount ?? Number.POSITIVE_INFINITY);
  }

  get jobId(): string | undefined {
    return this.#states.jobs?.idOf(this.message);
  }

  /** The time in ms that the application itself has given the call, or 0. Within it, the call is not slow. */
  get allowedMs(): number {
    return this.#owner.work.handlerTimeoutMs ?? 0;
  }

  /** Whether the result of this attempt decides about the message, because nothing else has settled it. */
  get decides(): boolean {
    return this.#loan.attempt === this && this.#loan.isWithApplication;
  }

  /** Whether a success acknowledges the message. It does not after a transaction has failed to do so. */
  get canSucceed(): boolean {
    return this.#loan.attempt === this && this.#loan.stage === "application";
  }

  /** Whether an error fails the message. In a transaction, it takes effect unless the transaction commits. */
  get canFail(): boolean {
    return this.decides || (this.#loan.attempt === this && this.#loan.stage === "transaction");
  }

  /** Whether closing would discard the work of this attempt, or leave it running after its partition has ended. */
  get isUnfinished(): boolean {
    const { attempt, stage, managed } = this.#loan;
    if (attempt !== this) return false;
    // Once the handler has returned, only the broker can finish the consumer's transaction.
    if (stage === "transaction") return managed === undefined || this.#states.partition.connected;
    return stage === "released" ? this.isOrphaned : this.decides;
  }

  /** Whether the consumer has left the message's partition for good, as after its subscription or topic was deleted. */
  get isOrphaned(): boolean {
    return !this.#states.partition.isLive;
  }

  /** Whether the application's own transaction has acknowledged the message, and is still open. */
  get canCommit(): boolean {
    const { stage, pending } = this.#loan;
    return stage === "transaction" && pending?.transaction.state === "OPEN" && !pending.transaction.isOfConsumer;
  }

  /** The time limit of the call in ms, if it has one. A call cannot succeed after its transaction has timed out. */
  get limitMs(): number | undefined {
    const { handlerTimeoutMs, transactionTimeoutMs } = this.#owner.work;
    const ms = handlerTimeoutMs === undefined ? this.#ackTimeoutMs() : handlerTimeoutMs || undefined;
    return transactionTimeoutMs === undefined ? ms : Math.min(ms ?? transactionTimeoutMs, transactionTimeoutMs);
  }

  /** Returns the error for a call that has exceeded its time limit. */
  timeoutError(limitMs: number): TimeoutError {
    const { topic, messageId } = this.message;
    if (reportedOutage(this) !== undefined) {
      return new TimeoutError(`the cluster did not answer the requests of a transaction within ${limitMs} ms`);
    }
    return new TimeoutError(`the handler did not finish ${messageId} of ${topic} within ${limitMs} ms`);
  }

  succeed(): Promise<void> | undefined {
    const isOpen = this.canSucceed || this.#states.standings.verdictOn("late", this.message) === "succeed";
    return isOpen && this.#settler?.isSettled !== true ? this.#acknowledge() : undefined;
  }

  /** `isExpired` tells whether the call has exceeded its time limit. `batch` stands for a call with several attempts. */
  fail(error: unknown, isExpired = false, batch?: object): Promise<void> | undefined {
    if (this.isCutOff || (!isExpired && this.#hasGivenUp(error))) return undefined;
    if (this.#states.jobs?.isOwnTrouble(error)) {
      this.#outcome = "unknown";
      return this.#putOff(error);
    }
    const { work, outage: gate } = this.#owner;
    const { way, onError, reportsErrors = false } = work;
    const found = gate.onFailure(this, error, isExpired, batch);
    this.#outcome = "failed";
    const report = this.awaitsTransaction ? undefined : this.observer.threw(this, error);
    // The stall of an outage has the error of the handler, unless it has that of the probe.
    const settle = (outage: Outage | undefined, isInStall: boolean): Promise<void> | undefined => {
      const thrown = { error, isExpired, outage };
      if (this.canFail && outage === undefined) this.#states.failures.onError(this.#loan, this.message, error);
      if (onError !== undefined && !this.awaitsTransaction) return this.#ask(onError, thrown);
      const next = this.#decide(thrown, undefined);
      const settled = this.#apply(next, error);
      if (report !== undefined && !reportsErrors && !(isInStall && this.#outcome === "outage")) {
        this.observer.logFailure(this, way === "listener", report, this.#waitAfter(next));
      }
      return settled;
    };
    if (!(found instanceof Promise)) return settle(found, gate.isOn);
    this.awaitsProbe = true;
    // The call has failed, and the probe has yet to tell why. If the ack timeout expired meanwhile, it would count a failure,
    // and the answer of the probe would count another one for the same call.
    this.#states.pauseTimeout(this.message, true);
    return found.then((outage) => {
      this.awaitsProbe = false;
      return this.isCutOff ? undefined : settle(outage, false);
    });
  }

  #putOff(error: unknown): Promise<void> | undefined {
    const jobs = this.#states.jobs as JobRules;
    return this.canSucceed ? this.#stored("retry", () => jobs.postpone(this.#loan, this.message, error)) : undefined;
  }

  /** Ends an attempt that has met an outage. The letter of a job may not be storable if the cluster is the cause. */
  #postpone(error: unknown): Promise<void> | undefined {
    const { outage, requeues } = this.#owner;
    const { jobs, failures, partition } = this.#states;
    if (jobs !== undefined && isUnavailable(error)) return this.#putOff(error);
    const hasOrder = partition.options.type !== "Shared" || this.#loan.processor?.orderedByKey;
    const stepsAside = jobs === undefined && !hasOrder && outage.takesAside(this, error);
    return void failures.postpone(this.#loan, requeues, stepsAside ? () => outage.setAside(this, error) : undefined);
  }

  /** Returns whether an error only repeats the abort of an orphaned call. Node's own functions wrap the reason. */
  #hasGivenUp(error: unknown): boolean {
    const reason: unknown = this.#controller?.signal.reason;
    return this.isOrphaned && reason !== undefined && (error === reason || Object(error).cause === reason);
  }

  /** Returns whether an outage has kept a call that goes on from settling its message within the ack timeout. */
  onAckTimeout(): boolean | Promise<boolean> {
    const gate = this.#owner.outage;
    const error = this.timeoutError(this.limitMs as number);
    const isOutage = (outage: Outage | undefined): boolean => {
      if (outage === undefined && !gate.isOn) this.#owner.streak.onFailure(this.message, error);
      return outage !== undefined || gate.isOn;
    };
    const found = gate.onFailure(this, error, true);
    return found instanceof Promise ? found.then(isOutage) : isOutage(found);
  }

  /** Reads the delay from the loan, because a backoff of the application can return another one in each call. */
  #waitAfter(next: Consequence): Wait | undefined {
    const { failures, partition } = this.#states;
    const hasBackoff = partition.options.negativeAckRedeliveryBackoff !== undefined;
    const ordinary = hasBackoff ? "negativeAckRedeliveryBackoff" : "negativeAckRedeliveryDelayMs";
    const option = partition.options.isQueue ? "the queue" : ordinary;
    if (next.action === "reconsumeLater") {
      return hasRetriesLeft(this.message, this.failures)
        ? { what: "next attempt", delayMs: next.reconsume.delayMs ?? 0, option }
        : undefined;
    }
    const loan = this.#loan;
    const delayMs = loan.failure?.delayMs;
    if (!loan.awaitsDelay || delayMs === undefined || loan.failure?.cause !== "negative") return undefined;
    const isCapped = next.action === "negativeAcknowledge" && delayMs === next.delayMsMax;
    const what = failures.isExhausted(loan) ? "dead letter" : "next attempt";
    return { what, delayMs, option: isCapped ? "ackTimeoutMs" : option };
  }

  settleThrough(settler: Settler): void {
    this.#settler = settler;
  }

  /** Replaces the signal by that of a call for several messages. */
  useSignalOf(controller: AbortController): void {
    this.#controller = controller;
  }

  abort(reason: unknown): void {
    this.#controller ??= new AbortController();
    this.#controller.abort(reason);
  }

  /** Leaves the message to the broker. Call it before `abort`, because a handler may return normally when it gives up. */
  cutOff(): void {
    this.isCutOff = true;
    if (!this.#loan.isOver) this.#states.loans.enter(this.#loan, "released");
  }

  async #ask(onError: NonNullable<Work["onError"]>, thrown: Thrown): Promise<void> {
    let choice: Choice | undefined;
    try {
      const inTrace = this.observer.traceOf(this.message);
      choice = choiceOf(await inTrace(() => onError(thrown.error, this.message, this)), this.#states.partition.options);
    } catch (failure) {
      this.observer.onErrorThrew(this, failure);
    }
    await this.#apply(this.#decide(thrown, choice), thrown.error);
  }

  #decide({ error, isExpired, outage }: Thrown, choice: Choice | undefined): Consequence {
    const { work } = this.#owner;
    const { attempt, failures } = this;
    const { detail } = this.#loan;
    const isAckTimeout = isExpired && work.handlerTimeoutMs === undefined && this.limitMs === this.#ackTimeoutMs();
    const retries =
      choice === undefined || choice.action === "negativeAcknowledge" || choice.action === "reconsumeLater";
    if (outage === undefined && retries && !this.#owner.outage.isOn) this.#owner.streak.onFailure(this.message, error);
    if (outage !== undefined) this.#outcome = "outage";
    const failed = {
      state: this.#state(),
      mayBeCommitted: this.#loan.pending?.transaction.state === "ERROR",
      attempt,
      failures,
      isFinal: detail?.isFinal === true,
      isAckTimeout,
      choice,
      outage,
    };
    return consequenceOf(failed, work, this.#states.partition.options);
  }

  #apply(next: Consequence, error: unknown): Promise<void> | undefined {
    const states = this.#states;
    const { message } = this;
    const { detail } = this.#loan;
    switch (next.action) {
      case "nothing":
        return undefined;
      case "postpone":
        return this.#postpone(error);
      case "stop":
        return void this.#owner.stop([this], { error });
      case "acknowledge":
        states.failures.onDropped(this.#loan);
        return void this.#owner.awaitReceipt(message, this.#acknowledge());
      case "timeOut":
        return void states.failures.onDue([this.#loan]);
      case "negativeAcknowledge":
        if (detail !== undefined) detail.isFinal = next.isFinal;
        if (this.#settler !== undefined) return void this.#settler.negativeAcknowledge();
        return void states.negativeAcknowledge(message, next.delayMsMax);
      case "deadLetter":
        return this.#stored("dead-letter", () => forward(message, undefined));
      case "reconsumeLater":
        return this.#stored("retry", () => this.#reconsume(resolveReconsume(next.reconsume)));
    }
  }

  #reconsume(options: Required<ReconsumeOptions>): Promise<void> {
    const { message } = this;
    const { transactions } = this.#owner;
    // A dead letter needs no transaction, because it gets no result.
    return transactions !== undefined && hasRetriesLeft(message)
      ? transactions.forward(this, options)
      : forward(message, options);
  }

  #state(): FailedAttempt["state"] {
    const { stage } = this.#loan;
    if (this.#settler?.isSettled === true || !this.canFail) return "settled";
    return stage === "transaction" || stage === "aborted" ? stage : "open";
  }

  #ackTimeoutMs(): number | undefined {
    return ackTimeoutMsOf(this.#states.partition.options, this.failures);
  }

  #acknowledge(): Promise<void> | undefined {
    const states = this.#states;
    const sent =
      this.#settler?.acknowledge() ??
      states.hooks.acknowledged("onAcknowledge", this.message, states.acknowledge(this.message));
    return sent === UNCONFIRMED ? undefined : sent;
  }

  /** Waits until the message is in the retry or dead-letter topic, or has failed because that topic has refused it. */
  async #stored(topic: "retry" | "dead-letter", store: () => Promise<void>): Promise<void> {
    const stored = Promise.try(store).catch((error: unknown) => this.observer.notStored(this.message, topic, error));
    await (this.#states.jobs?.limitLetter(stored) ?? stored);
  }
}
