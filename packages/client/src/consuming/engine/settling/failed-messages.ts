import { negativeAckDelayMs } from "../../options/redelivery-backoff.ts";
import { type AckPlace, compareEntries, entryKey, placeOf } from "../../partition/entries/places.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { retriesOf } from "../../subscription/letters/letter.ts";
import { type Reason, reasonFor, saysWhy } from "../../subscription/letters/letter-reason.ts";
import { isFinalFor } from "../failure-policy.ts";
import type { Failure, FailureCause, Loan } from "../loans/loan.ts";
import type { Loans } from "../loans/loans.ts";
import type { SubscriptionWatch } from "./subscription-watch.ts";

/** Time in ms until the client checks again whether a due message can go on. */
const AGAIN_MS = 100;
/** Maximum time in ms for which a due message waits for the handlers of other messages. They may never return. */
const WAIT_MS_MAX = 60_000;
/** Time in ms after which the message of an aborted transaction has probably gone to another consumer. */
const ABORTED_MS_MAX = 5000;
/** Maximum time in ms until a dead letter that could not be stored is tried again. */
const LETTER_MS_MAX = 15_000;
/** The part of a partition's memory for copies that the broker could provide again. */
const SPARE_COPIES = 1 / 4;

/** What a dead letter says if its last attempt has failed without an error. */
export const REASONS: Readonly<Record<FailureCause, Reason>> = {
  negative: { name: "NegativeAcknowledgement", text: "the application has rejected the message" },
  timeout: { name: "AckTimeout", text: "the message was not acknowledged within ackTimeoutMs" },
  aborted: { name: "TransactionAborted", text: "the transaction that had acknowledged the message has failed" },
  requested: { name: "RedeliveryRequested", text: "the application has called redeliverUnacknowledgedMessages" },
};

/** Counts the failed attempts of one partition's messages, and decides where each message goes after its delay. */
export class FailedMessages {
  readonly #loans: Loans;
  readonly #watch: SubscriptionWatch;

  constructor(loans: Loans, watch: SubscriptionWatch) {
    this.#loans = loans;
    this.#watch = watch;
  }

  /** Records the error with which the current attempt of a message is about to fail. */
  onError(loan: Loan, message: ReceivedMessage, error: unknown): void {
    const { deadLetterPolicy: policy } = this.#loans.partition.options;
    if (policy === undefined) return;
    const reason = saysWhy(policy, message) ? reasonFor(error, policy.reason ?? true) : undefined;
    loan.detail = { isFinal: isFinalFor(message, error), reason };
  }

  /**
   * Ends an attempt without counting it. With `requeues`, the message returns to its place in the receiver queue.
   * Otherwise, it waits in its processor, and takes no other's place. `asideMs` can return a delay before either.
   */
  postpone(loan: Loan, requeues: boolean, asideMs?: () => number): void {
    const loans = this.#loans;
    const { message, stage, processor } = loan;
    const earlier = loan.failure?.detail?.holder;
    const own = loan.managed ?? loan.pending?.transaction;
    const holder = earlier?.hasLongExpired === false && own?.isInOutage !== true ? earlier : own;
    loan.detail = { isFinal: false, isOutage: true, reason: undefined, holder };
    // The end of its transaction decides where the message goes, in `fail`.
    if (stage !== "application") return;
    loans.endAttempt(loan, "returned");
    // The handler can have changed the value, and can still try to settle it.
    loan.message = message?.again(message.redeliveryCount);
    const isLeaving = loans.isDraining || processor?.isStopped !== false || !loans.standings.isCurrent(loan);
    if (loan.message === undefined || isLeaving) loans.requeue([loan]);
    else if (asideMs !== undefined) {
      loans.settle(loan.place);
      loan.link(loan.message);
      this.wait(loan, "waiting", asideMs());
    } else if (requeues) loans.requeue([loan]);
    else this.#keep(loan);
    this.#watch.onWaiting(loan);
  }

  /** Counts the failure of an attempt. Returns the message if it is due at once, for `retry`. */
  fail(loan: Loan, cause: FailureCause, delayMsMax: number = Number.POSITIVE_INFINITY, delayMsMin = 0): Loan[] {
    const loans = this.#loans;
    const { options } = loans.partition;
    const { processor, message, place, detail } = loan;
    const keeper = processor?.keepsFailed === true ? processor : undefined;
    const counts = !detail?.isOutage;
    const waits =
      counts && detail?.isFinal !== true && (cause === "negative" || (cause === "aborted" && options.delaysAborted));
    const backoffMs = waits ? Math.min(negativeAckDelayMs(options, failuresOf(loan)), delayMsMax) : 0;
    const delayMs = Math.max(delayMsMin, backoffMs);
    loans.endAttempt(loan, counts ? cause : "returned");
    if (counts) loan.failures++;
    loan.failure = { cause, keeper, dueMs: this.#nowMs() + delayMs, delayMs, detail };
    loan.detail = undefined;
    if (cause === "timeout" && loan.attempt !== undefined) {
      loans.standings.timedOut.set(loan.attempt, place);
      loan.attempt = undefined;
    }
    loans.unqueue(loan);
    loans.settle(place);
    // A message of a transaction keeps its key, even if its attachment has ended:
    // 1. The transaction acknowledges the message, and the consumer reconnects.
    // 2. The broker leaves the message out, and delivers the later ones of its key.
    // 3. The transaction aborts. Those later messages have to wait until this one has been processed again.
    const holdsKey = loan.pending !== undefined && loan.isOrdered;
    const isLost =
      (!loans.standings.isCurrent(loan) && !holdsKey) ||
      this.#watch.isRemoved(place) ||
      (!keeper && !loans.canRedeliver);
    if (isLost && !loans.rewinding.has(loan)) {
      loans.enter(loan, "released");
      return [];
    }
    if (message !== undefined && this.#needsCopy(loan)) {
      loan.link(message.again(loans.isShared ? Math.max(loan.failures, loan.redeliveries) : 0));
    } else Object.assign(loan, { place: placeOf(place), message: undefined });
    this.wait(loan, "waiting", delayMs);
    const isUrgent = this.isExhausted(loan) ? keeper !== undefined || loans.isDraining : keeper?.isStopped === true;
    return (!waits && delayMs === 0) || isUrgent ? [loan] : [];
  }

  /** Records a failed attempt whose message is about to be acknowledged. */
  onDropped(loan: Loan): void {
    this.#loans.endAttempt(loan, "negative");
  }

  /** Applies the delay of a negative acknowledgement to an attempt that an abort has already failed. */
  delayAborted(place: AckPlace): void {
    const loans = this.#loans;
    const loan = loans.table.get(place);
    const { failure, failures = 0 } = loan ?? loans.history.get(place) ?? {};
    if (failure?.cause !== "aborted" || loan?.isInProgress || loan?.awaitsDelay) return;
    failure.cause = "negative";
    failure.dueMs = this.#nowMs() + negativeAckDelayMs(loans.partition.options, failures - 1);
    if (loan === undefined) return;
    loans.unqueue(loan);
    this.wait(loan, "waiting", this.remainingMs(loan));
  }

  wait(loan: Loan, stage: "waiting" | "early", delayMs: number): void {
    this.#loans.enter(loan, stage);
    this.#loans.timers.add(loan, delayMs, loan);
    this.#watch.onWaiting(loan);
  }

  /** Returns the time in ms until a failed message is due. Timers are not more precise than half a millisecond. */
  remainingMs({ failure }: Loan): number {
    const ms = failure === undefined ? 0 : failure.dueMs - this.#nowMs();
    return ms > 0.5 ? ms : 0;
  }

  onDue(due: readonly Loan[]): void {
    for (const { isOver, place } of due)
      if (isOver && !this.#loans.find(place)?.isInProgress) this.#loans.settle(place);
    this.retry(due.flatMap((loan) => (loan.isWithApplication ? this.#timeOut(loan) : loan)));
  }

  #timeOut(loan: Loan): Loan[] {
    const { attempt, place, processor } = loan;
    const fail = (isOutage: boolean): Loan[] => {
      if (isOutage) loan.detail = { isFinal: false, isOutage, reason: undefined };
      return this.fail(loan, "timeout");
    };
    const answer = (attempt && processor?.onAckTimeout?.(attempt)) ?? false;
    if (typeof answer === "boolean") return fail(answer);
    // The loan needs a timer while the probe runs:
    // 1. The ack timeout expires, and the client asks the probe whether an outage is the cause.
    // 2. The call returns without settling its message.
    // 3. Without a timer, the loan would end there, and the answer of the probe could no longer retry the message.
    this.#loans.timers.add(loan, WAIT_MS_MAX, loan);
    void answer.then((isOutage) => {
      if (loan.isWithApplication && loan.place === place) this.retry(fail(isOutage));
    });
    return [];
  }

  /** Starts the next attempt of failed messages whose delays have passed, or sends them to the dead-letter topic. */
  retry(due: readonly Loan[]): void {
    const loans = this.#loans;
    const local: Loan[] = [];
    const missing: Loan[] = [];
    for (const loan of due) {
      if (!loan.awaitsDelay) continue;
      if (!loans.standings.isCurrent(loan) && !loans.rewinding.has(loan)) this.#awaitBroker(loan);
      else if (this.isExhausted(loan)) void this.#deadLetter(loan);
      else if (loans.rewinding.has(loan)) loans.enter(loan, "released");
      else if (!loans.isDraining) (loan.message === undefined ? missing : local).push(loan);
    }
    this.offer(local.filter((loan) => loan.awaitsDelay));
    this.#request(missing);
  }

  /** Gives messages that this client has another attempt: in the processor that keeps them, or in the receiver queue. */
  offer(offered: readonly Loan[]): void {
    const loans = this.#loans;
    const isKept = ({ processor, detail }: Loan): boolean =>
      processor?.isStopped === false && (processor.keepsFailed || (detail?.isOutage === true && !processor.requeues));
    for (const loan of loans.isDraining ? [] : offered.filter(isKept)) this.#keep(loan);
    loans.requeue(offered.filter(({ stage }) => stage !== "ready"));
  }

  #keep(loan: Loan): void {
    this.#loans.settle(loan.place);
    loan.link(loan.message as ReceivedMessage);
    this.#loans.enter(loan, "ready");
  }

  /** Marks a message that is about to be stored in another topic. */
  forward(loan: Loan): void {
    this.#loans.endAttempt(loan, "negative");
    this.#loans.standings.onDecided(loan.place);
    this.#loans.unqueue(loan);
    this.#loans.unsettle(loan.place);
    if (loan.stage !== "forwarding") this.#loans.enter(loan, "forwarding");
  }

  isExhausted(loan: Loan): boolean {
    if (loan.message === undefined || loan.failure === undefined || loan.failure.detail?.isOutage) return false;
    if (loan.detail?.isOutage) return false;
    return loan.failure.detail?.isFinal === true || failuresOf(loan) > this.#loans.failuresMax;
  }

  /** Holds a key until the broker delivers the message of an aborted transaction again, or has given it to another consumer. */
  #awaitBroker(loan: Loan): void {
    const { partition, timers, isDraining } = this.#loans;
    const isLate = this.#nowMs() - (loan.failure?.dueMs ?? 0) >= (partition.exhausted ? WAIT_MS_MAX : ABORTED_MS_MAX);
    if (!isLate || isDraining) timers.add(loan, Math.max(AGAIN_MS, this.remainingMs(loan)), loan);
    // The key has moved, and only a new attachment ends the wait on both sides:
    // 1. The transaction aborts, and this consumer holds the later messages of the key until the message returns.
    // 2. The broker has meanwhile assigned the key to another consumer.
    // 3. It gives that consumer the message only once this one has returned the later messages.
    else if (partition.options.type === "Key_Shared" && this.#loans.comesAgain)
      void partition.reattach("a key has moved", true);
    else this.#loans.enter(loan, "released");
  }

  /** Returns whether there is a reason to retry from a copy, instead of asking the broker. */
  #needsCopy(loan: Loan): boolean {
    const { comesAgain, isShared, heldBytes, partition } = this.#loans;
    const keeper = loan.failure?.keeper;
    // The broker has sent the next delivery, or does so for an abort. It would count a request as another failure.
    const isDelivered = loan.isInProgress ? loan.isRepeated && loan.attempt === undefined : true;
    if (isDelivered || loan.pending !== undefined || this.isExhausted(loan)) return true;
    // A non-durable subscription forgets the message with its connection. Another consumer would count an outage, and
    // another worker would not know the attempt of a job.
    if (!comesAgain || partition.options.isQueue || (loan.failure?.detail?.isOutage && isShared)) return true;
    // Such a broker never completes a batch whose parts the transactions of several consumers have acknowledged.
    if (keeper === undefined) return loan.managed !== undefined && loan.place.batchSize > 1 && partition.repeatsBatches;
    // The broker would deliver it after later messages of its key, or with all unacknowledged messages.
    return loan.isOrdered || heldBytes < SPARE_COPIES * partition.memory.fairBytes;
  }

  /** Moves a message that has failed too often to the dead-letter topic. Never rejects. */
  async #deadLetter(loan: Loan): Promise<void> {
    const loans = this.#loans;
    const message = loan.message as ReceivedMessage;
    const { cause, detail } = loan.failure as Failure;
    try {
      this.forward(loan);
      await loans.parts.letters.sendDead(message, {
        reason: detail?.reason ?? REASONS[cause],
        attempts: loan.failures,
      });
      if (loan.stage === "forwarding") await loans.acknowledge(message);
    } catch (error) {
      loans.partition.observer.deadLetterFailed(message, error);
      if (loan.stage !== "forwarding") return;
      loans.settle(message);
      if (!loans.standings.isCurrent(loan)) return loans.enter(loan, "released");
      const { options } = loans.partition;
      this.wait(loan, "waiting", Math.min(LETTER_MS_MAX, negativeAckDelayMs(options, failuresOf(loan) - 1)));
      if (loan.failure?.keeper !== undefined || detail?.isFinal === true || options.isQueue) return;
      // Let the application try again, because the dead-letter topic may stay unavailable.
      Object.assign(loan, { failures: loans.failuresMax, message: undefined });
      this.#request([loan]);
    }
  }

  /** Returns messages to the broker, together with the rest of their batches. */
  #request(due: readonly Loan[]): void {
    const loans = this.#loans;
    const waitsMs = new Map<string, number>();
    const returned = new Set<Loan>();
    const places: AckPlace[] = [];
    for (const loan of due.filter(({ stage }) => stage === "waiting")) {
      const known = waitsMs.get(entryKey(loan.place));
      const waitMs = known ?? this.#requestWaitMs(loan);
      waitsMs.set(entryKey(loan.place), waitMs);
      if (waitMs > 0) loans.timers.add(loan, waitMs, loan);
      else returned.add(loan);
      if (waitMs > 0 || known !== undefined) continue;
      places.push(loan.place);
      if (!loans.isShared) continue;
      // The request returns the whole batch, so all its messages count as returned:
      // 1. One message of the batch fails, and the client requests the batch.
      // 2. The application fails a second message of the old delivery.
      // 3. A further request would take back the new delivery, and count another failure for the whole batch.
      loans.openUnsettled(loan.place);
      for (const other of loans.table.all(loan.place)) returned.add(other);
    }
    const failedBy = (...causes: FailureCause[]): AckPlace[] =>
      [...returned].flatMap(({ awaitsDelay, failure, place }) =>
        awaitsDelay && failure && causes.includes(failure.cause) ? [place] : [],
      );
    loans.parts.hooks.redelivering("onNegativeAcksSend", loans.partition, failedBy("negative", "aborted"));
    loans.parts.hooks.redelivering("onAckTimeoutSend", loans.partition, failedBy("timeout"));
    for (const loan of returned) loan.generation = undefined;
    loans.releaseHeld(() => true, [...returned]);
    loans.partition.redelivery.request(places);
  }

  /**
   * Returns how long a due message waits before it is requested, in ms. A Shared broker can give its whole batch to another
   * consumer, which would repeat the messages in progress, and retry the failed ones too early.
   */
  #requestWaitMs({ place, failure, processor }: Loan): number {
    const loans = this.#loans;
    // A rewind puts the failed messages first. If it came during each retry, no other message would ever start.
    if (!loans.isShared) return processor?.isBusyWithRetries === true ? AGAIN_MS : 0;
    if (place.batchSize <= 1 || failure?.cause === "requested") return 0;
    const batch = loans.table.all(place);
    const delayMs = batch.reduce((ms, other) => Math.max(ms, other.awaitsDelay ? this.remainingMs(other) : 0), 0);
    if (delayMs > 0) return delayMs;
    const isRecent = this.#nowMs() - (failure?.dueMs ?? 0) < WAIT_MS_MAX;
    const isBusy = (other: Loan): boolean =>
      other.awaitsWorker || other.stage === "forwarding" || (other.isInProgress && other.attempt !== undefined);
    const isWithApplication = loans.table.unsettledPlaces(place).length > 0;
    // The request waits while the application may still commit other messages of the batch:
    // 1. One message fails, and the application works on another one in a transaction.
    // 2. The request takes the whole batch back.
    // 3. The transaction can no longer acknowledge its message, so its work is lost.
    // The exception is an application that waits in `receive`, which may need the retry before it commits.
    const mayCommit =
      isWithApplication && loans.partition.redelivery.followsAborts && loans.parts.inbox.queue.waiting === 0;
    if (isRecent && (mayCommit || batch.some(isBusy))) return AGAIN_MS;
    // On Key_Shared, the rest of the batch would also arrive after later messages with the same keys.
    const isReceiving = loans.partition.options.type === "Key_Shared" || isWithApplication;
    if (loans.parts.inbox.workers === undefined && (!isReceiving || failure?.cause === "timeout")) return 0;
    for (const queued of loans.queued()) if (compareEntries(queued, place) === 0) return AGAIN_MS;
    return 0;
  }

  #nowMs(): number {
    return this.#loans.parts.context.runtime.clock.monotonicMs();
  }
}

/** Returns the number of failed attempts. A kept message or a job also counts those before it went through the retry topic. */
function failuresOf({ failures, failure, processor, message }: Loan): number {
  const isKept = (processor ?? failure?.keeper)?.keepsFailed === true || message?.entry.owner.options.isQueue;
  return failures + (isKept && message !== undefined ? retriesOf(message) : 0);
}
