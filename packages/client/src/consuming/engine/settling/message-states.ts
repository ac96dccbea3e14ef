import type { UnsettledMessage } from "@pulsewire/runtime";
import type { CoordinatedTransaction } from "../../../coordinators/coordinated-transaction.ts";
import { migratedError, takenBackError } from "../../../coordinators/transaction-checks.ts";
import { type PulsarError, switchedError } from "../../../errors/errors.ts";
import { type AckPlace, compareEntries, comparePlaces, placeKey, placeOf } from "../../partition/entries/places.ts";
import { type MessageOwner, type MessageSink, ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { PartitionConsumer } from "../../partition/partition-consumer.ts";
import type { ConsumerHooks } from "../../subscription/consumer-hooks.ts";
import { remainingDelayMs } from "../../subscription/letters/letter.ts";
import { isOfStartedBatch, type PartitionQueue } from "../../subscription/partition-queue.ts";
import { DeliveryHistory } from "../loans/delivery-history.ts";
import type { FailureCause, Loan, Pending, Processor } from "../loans/loan.ts";
import { Loans, type MessageParts } from "../loans/loans.ts";
import type { Standings } from "../loans/standings.ts";
import type { Engine, Reservation } from "../way-in.ts";
import { DelayedMessages } from "./delayed-messages.ts";
import { FailedMessages } from "./failed-messages.ts";
import { OldCalls } from "./old-calls.ts";
import type { RepeatedCalls } from "./repeated-calls.ts";
import { SubscriptionWatch } from "./subscription-watch.ts";
import type { TransactionMembers } from "./transaction-members.ts";

/** Returns the states of the messages of a message's partition. */
export function statesOf(message: ReceivedMessage): MessageStates {
  return statesIn(message.entry.owner);
}

export function statesIn(partition: MessageOwner): MessageStates {
  return partition.messages as MessageStates;
}

/** Returns unprocessed messages to their consumers. */
export function putBack(messages: readonly ReceivedMessage[]): void {
  for (const states of new Set(messages.map(statesOf))) {
    states.putBack(messages.filter((message) => statesOf(message) === states));
  }
}

/** Where the calls for jobs differ from other calls. */
export interface JobRules {
  idOf(message: ReceivedMessage): string;
  /** Limits the time for which a failed call keeps its worker while its letter is on its way. */
  limitLetter(stored: Promise<void>): Promise<unknown>;
  /** Returns whether an error puts off its job without reporting an outage. */
  isOwnTrouble(error: unknown): boolean;
  /** Returns whether the latest call for a job has put it off. */
  wasPostponed(loan: Readonly<Loan>, message: ReceivedMessage): boolean;
  /** Stores a retry letter that keeps the job's attempt. */
  postpone(loan: Loan, message: ReceivedMessage, error: unknown): Promise<void>;
}

/**
 * Turns what the broker and the application do with the messages of one partition into changes of their loans. All ways
 * of consuming go through this class.
 */
export class MessageStates implements MessageSink {
  readonly partition: PartitionConsumer;
  /** See `engineOf`. */
  readonly engine: Engine;
  readonly hooks: ConsumerHooks;
  readonly watch: SubscriptionWatch;
  readonly failures: FailedMessages;
  readonly standings: Standings;
  readonly loans: Loans;
  /** Only the topics of a queue have it. */
  declare readonly jobs?: JobRules;
  readonly #oldCalls: OldCalls;
  #members: TransactionMembers | undefined;
  readonly #repeatedCalls: RepeatedCalls | undefined;
  readonly #delayed: DelayedMessages;
  /** The unacknowledged messages of a non-durable subscription by their ids, because a retry needs the payload. */
  readonly #byId: WeakMap<AckPlace, ReceivedMessage> | undefined;
  /** The processor of the latest attempt. */
  #processor: Processor | undefined;
  /** Whether a processor has kept the order of a key. */
  #holdsBack = false;
  /** The last message that has arrived or started while others were held back, so that it can have passed them. */
  #passedUpTo: AckPlace | undefined;
  /** Whether a handler has ever got a transaction from the consumer. */
  #isManaging = false;

  constructor(queue: PartitionQueue, parts: MessageParts & { readonly repeatsClass?: typeof RepeatedCalls }) {
    this.partition = queue.partition;
    this.engine = parts.engine;
    this.hooks = parts.hooks;
    this.loans = new Loans(queue, parts, (due) => this.failures.onDue(due));
    this.standings = this.loans.standings;
    this.#byId = this.loans.canRedeliver && !this.loans.comesAgain ? new WeakMap() : undefined;
    this.watch = new SubscriptionWatch(this.loans);
    this.failures = new FailedMessages(this.loans, this.watch);
    this.#oldCalls = new OldCalls(this.loans);
    this.#repeatedCalls = parts.repeatsClass && new parts.repeatsClass(this.loans);
    this.loans.onAcknowledging = (place) => this.#repeatedCalls?.onAcknowledged(place);
    this.#delayed = new DelayedMessages(this.loans);
  }

  get owesAcknowledgements(): boolean {
    return this.#oldCalls.owed !== undefined;
  }

  get unsettled(): number {
    return this.loans.table.unsettled;
  }

  get isDraining(): boolean {
    return this.loans.isDraining;
  }

  /** Lists the unsettled messages for a test cluster. */
  listUnsettled(): UnsettledMessage[] {
    const { table, timesOut } = this.loans;
    const { topic, options } = this.partition;
    return table.unsettledPlaces().map((place) => ({ ...place, topic, subscription: options.subscription, timesOut }));
  }

  /** The number of messages that wait for a worker. */
  get waiting(): number {
    return this.loans.table.all().filter((loan) => loan.awaitsWorker).length;
  }

  /** Whether a letter is on its way, and its message could be acknowledged afterwards. */
  get isForwarding(): boolean {
    return this.partition.connected && this.loans.table.all().some(({ stage }) => stage === "forwarding");
  }

  // ---- from the broker

  deliver(messages: readonly ReceivedMessage[]): void {
    const { loans } = this;
    const { inbox, context } = this.loans.parts;
    const first = messages[0] as ReceivedMessage;
    this.#oldCalls.onDelivered(messages);
    if (loans.isDraining) return;
    this.watch.onDelivered();
    this.#repeatedCalls?.onDelivered(messages);
    const isRepeated = loans.canRedeliver && loans.history.onEntry(first);
    // The broker delays messages only on Shared and Key_Shared subscriptions, and Pulsar 2.10 none of a transaction.
    // It can also deliver them a second early, which a queue does not accept.
    const mayBeEarly =
      !loans.isShared || this.partition.options.isQueue || first.entry.metadata.txnidLeastBits !== undefined;
    const delays = mayBeEarly && this.partition.isRetryTopic;
    const dateMs = this.#delayed.awaitedDateOf(first);
    if (loans.scheduled.size > 0) this.#onPassing(messages.at(-1) as ReceivedMessage);
    if (!isRepeated && !delays && dateMs === undefined) {
      loans.queue.deliver(messages);
      return;
    }
    // A transaction of any consumer aborts. The broker then redelivers whole batches, or all unacknowledged messages.
    // This consumer can still have those in its receiver queue, so they need loans by which `#admits` finds the duplicates.
    const isUnasked = isRepeated && this.partition.redelivery.followsAborts;
    const mayBeQueued = isUnasked || (loans.isShared && first.batchSize > 1);
    for (const queued of mayBeQueued ? inbox.messagesOf(first.entry) : []) this.#loanOf(queued);
    const delayMs = delays ? remainingDelayMs(first, context.runtime.clock.now()) : 0;
    const fresh = messages.filter((message) => this.#admits(message, delayMs, dateMs));
    if (fresh.length > 0) loans.queue.deliver(fresh, isUnasked);
    if (fresh.length < messages.length) this.partition.skipped(messages.length - fresh.length);
  }

  discard(picked: (message: ReceivedMessage) => boolean): number {
    return this.loans.releaseQueued(picked);
  }

  queued(): Generator<ReceivedMessage> {
    return this.loans.queued();
  }

  onRedelivering(): void {
    const { loans } = this;
    if (loans.isShared) this.standings.onTakenBack();
    this.watch.reset();
    this.#oldCalls.onRedelivering();
    loans.releaseHeld((loan) => (loans.comesAgain || loan.message === undefined) && !loans.rewinding.has(loan));
    for (const loan of loans.table.all()) {
      // After a reconnection, only its ack timeout can bring the message of a non-durable subscription back.
      if (!loans.comesAgain && !this.partition.connected && loans.timers.has(loan)) continue;
      if (loan.stage === "application" && loan.attempt === undefined) loans.leaveToApplication(loan);
    }
  }

  onLost(what: "activeRole" | "attachment" | "connection"): void {
    const { partition, history, table, comesAgain } = this.loans;
    this.loans.parts.changes.notify();
    history.forgetAcknowledged();
    if (!comesAgain) return;
    if (what !== "activeRole" && partition.connected) this.#repeatedCalls?.onEnded(what === "connection");
    partition.skipped(partition.dropReceived());
    this.standings.onTakenBack();
    const isWorking = this.#processor?.isStopped === false || table.all().some(({ attempt }) => attempt !== undefined);
    const isOrdered = this.#holdsBack && this.#processor?.orderedByKey === true;
    if (!isWorking || !isOrdered) return;
    if (what === "activeRole") this.#oldCalls.onInactive();
    else this.#oldCalls.onDetached(what === "attachment");
  }

  onMoved(): void {
    const { loans } = this;
    this.standings.onMoved();
    loans.table.settleUpTo();
    for (const loan of loans.table.all()) if (!loan.isOver) loans.enter(loan, "released");
    // `#passedUpTo` has to outlive the move if a message was delayed:
    // 1. The consumer holds the delayed message 1 back, and the application gets message 2.
    // 2. A seek releases all loans.
    // 3. The application acknowledges message 2 cumulatively, which must not include message 1.
    if (!this.#delayed.hasHeld) this.#passedUpTo = undefined;
    this.#oldCalls.onMoved();
    this.#repeatedCalls?.onEnded(false);
    this.#delayed.onMoved();
    loans.history = new DeliveryHistory();
    this.loans.parts.onSettled();
  }

  /** Nothing will settle the messages that the engine has, so a drain waits only for their calls. The application settles its own. */
  onRefused(): void {
    const { table } = this.loans;
    for (const { attempt, stage, place } of table.all())
      if (attempt !== undefined || stage !== "application") table.settle(place);
  }

  onEnded(): void {
    this.loans.rewinding.clear();
    this.loans.timers.clear();
    this.loans.queue.onEnded();
    for (const loan of this.loans.table.all()) this.loans.enter(loan, "released");
    this.loans.parts.onPartitionEnded();
    this.loans.parts.changes.notify();
  }

  // ---- towards the application

  /**
   * Prepares to leave the partition: drops the messages that the application has not started. The broker takes them back
   * when the consumer closes, because it would count a request as a failure. `finishesBatches` keeps the started batches.
   */
  drain(finishesBatches: boolean): void {
    const { loans } = this;
    if (!loans.isDraining) this.#oldCalls.onDraining();
    loans.queue.isDraining = true;
    const all = loans.table.all();
    this.failures.retry(all.filter((loan) => this.failures.isExhausted(loan)));
    const isStarted = (message: ReceivedMessage): boolean => finishesBatches && isOfStartedBatch(message);
    // A message must not start without the earlier ones of its key.
    const ordered = all.flatMap(({ processor, message }) => (processor?.orderedByKey && message) || []);
    const last = ordered.filter(isStarted).sort(comparePlaces).at(-1);
    const isDropped = (message: ReceivedMessage | undefined): boolean =>
      message === undefined || !(isStarted(message) || (last !== undefined && compareEntries(message, last) <= 0));
    loans.releaseHeld(({ message }) => isDropped(message));
    loans.releaseQueued(isDropped);
  }

  /** Records a message that leaves the receiver queue for the application. */
  taken(message: ReceivedMessage): void {
    const { loans } = this;
    loans.queue.taken(message, this.#delayed.onTaken(message));
    this.#byId?.set(message.messageId, message);
    loans.unsettle(message);
    if (message.note === undefined && !loans.timesOut && message.entry.redeliveryCount < loans.failuresMax) return;
    const loan = this.#loanOf(message);
    if (loan.attempt === undefined) loan.processor = undefined;
    loan.pending = undefined;
    loans.enter(loan, "application");
  }

  /** Assigns a message of the receiver queue to a processor. It stays `queued` if a worker can start it at once. */
  claim(message: ReceivedMessage, processor: Processor, awaitsKey: boolean): Loan {
    const loan = this.#loanOf(message);
    loan.processor = processor;
    if (this.failures.remainingMs(loan) > 0) {
      this.loans.parts.inbox.queue.unclaim(message);
      this.#resumeDelay(loan, "waiting");
      this.partition.skipped(1);
    } else if (awaitsKey) this.loans.enter(loan, "claimed");
    return loan;
  }

  /** Assigns a received message to a processor that starts it later. Releases the reservation if it cannot wait in it. */
  reserve(message: ReceivedMessage, processor: Processor, reservation: Reservation): void {
    const { loans } = this;
    if (!this.mayStart(message)) return void reservation.release();
    const found = (message.note as Loan | undefined) ?? loans.open(message, "application");
    // Several operators of a shared observable get the same delivery, and each of them processes it.
    const isTaken = found.stage !== "application" || found.attempt !== undefined;
    const loan = isTaken ? loans.open(message.again(message.redeliveryCount), "application") : found;
    loan.processor = processor;
    if (!isTaken) {
      message.entry.started.count--;
      loans.settle(message);
    }
    if (processor.keepsFailed && this.failures.remainingMs(loan) > 0) this.#resumeDelay(loan, "waiting");
    else loans.enter(loan, "reserved");
    if (loan.stage === "reserved") loan.reservation = reservation;
    else reservation.release();
  }

  /** Assigns the message of a running attempt to another processor. */
  reassign(loan: Loan, message: ReceivedMessage, processor: Processor): void {
    loan.processor = processor;
    // A commit with an unknown outcome drops the copy of a message that had no order.
    loan.message ??= message;
  }

  /** Returns whether an operator can start to process a received message. Otherwise, leaves the message to the broker. */
  mayStart(message: ReceivedMessage): boolean {
    const verdict = this.standings.verdictOn("start", message);
    if (verdict === "ignore") return false;
    const isWanted = !this.loans.isDraining || (message.batchSize > 1 && this.partition.repeatsBatches);
    if (isWanted && verdict === "start") return true;
    const loan = this.loans.find(message);
    if (loan === undefined && this.loans.table.isUnsettled(message)) this.partition.observer.ended(message, "returned");
    if (loan?.attempt === undefined) this.loans.settle(message);
    return false;
  }

  /** See `Engine`. */
  awaitsSettling(message: ReceivedMessage): boolean {
    const { timesOut, table } = this.loans;
    return !timesOut && table.isUnsettled(message) && this.standings.verdictOn("start", message) === "start";
  }

  /** Lets a claimed or reserved message wait behind a failed or slow one, without taking the place of other keys' messages. */
  holdBack(loan: Loan): void {
    const message = loan.message as ReceivedMessage;
    const copy = message.again(message.redeliveryCount);
    if (loan.stage === "reserved") this.loans.parts.inbox.onReturned(copy);
    this.loans.unqueue(loan);
    loan.link(copy);
    this.loans.enter(loan, "ready");
  }

  /** Starts an attempt for a message of a processor. Returns the message that the application receives. */
  start(loan: Loan, attempt: object): ReceivedMessage {
    const { inbox } = this.loans.parts;
    const { stage } = loan;
    const message = loan.message as ReceivedMessage;
    this.#processor = loan.processor;
    this.#holdsBack ||= loan.isOrdered;
    if (this.#isHolding) this.#onPassing(message);
    loan.attempt = attempt;
    loan.detail = loan.managed = undefined;
    if (stage === "queued" || stage === "claimed") return inbox.queue.takeClaimed(message);
    message.entry.started.count++;
    loan.pending = undefined;
    this.loans.unsettle(message);
    this.loans.enter(loan, "application");
    if (stage === "reserved") return message;
    this.partition.observer.started(message);
    return inbox.consumed(message);
  }

  /** Records that the application's code has returned. A failed transaction takes effect now. */
  finish(loan: Loan, attempt: object): void {
    this.loans.parts.changes.notify();
    if (loan.attempt !== attempt) {
      this.standings.timedOut.delete(attempt);
      return;
    }
    const { loans } = this;
    loan.attempt = undefined;
    if (loan.stage === "aborted") this.failures.retry(this.failures.fail(loan, (loan.pending as Pending).cause));
    else if (loan.stage === "application" && !loans.timers.has(loan)) {
      if (!this.standings.isCurrent(loan)) loans.leaveToApplication(loan);
      else if (loan.isRepeated) this.failures.offer([loan]);
      else if (loan.failures === 0) loans.leaveToApplication(loan);
    }
    loan.processor?.onChanged(loan);
  }

  /** Returns unprocessed messages to the receiver queue. Skips those that the broker delivers again anyway. */
  putBack(messages: readonly ReceivedMessage[]): void {
    const { loans } = this;
    const open = messages.filter((message) =>
      message.note ? this.standings.verdictOn("giveBack", message) === "requeue" : this.mayStart(message),
    );
    const found = new Set(open.map((message) => loans.find(message) ?? loans.open(message, "application")));
    const isHeld = (loan: Loan): boolean => loan.isWithApplication || loan.awaitsWorker || loan.stage === "waiting";
    loans.requeue([...found].filter((loan) => isHeld(loan) && loan.message && !loans.rewinding.has(loan)));
  }

  /** Stops the ack timeout of a message while an operator keeps it waiting, or starts it again. */
  pauseTimeout(message: ReceivedMessage, isPaused: boolean): void {
    const loan = this.loans.find(message);
    if (loan?.stage !== "application" || loan.place !== message) return;
    if (isPaused) this.loans.timers.delete(loan);
    else this.loans.startTimeout(loan);
  }

  /** Lets a consumer close although the application has a message. Returns whether the message was unsettled. */
  abandon(place: AckPlace): boolean {
    const isUnsettled = this.loans.table.isUnsettled(place);
    this.loans.settle(place);
    return isUnsettled;
  }

  // ---- from the application

  /** Records the transaction that the consumer has begun for a message. */
  manage(loan: Loan, transaction: CoordinatedTransaction): void {
    this.#isManaging = true;
    loan.managed = transaction;
  }

  /**
   * Returns whether the consumer is going to make an acknowledgement itself, in the transaction of a running handler. An
   * earlier one would outlive an abort, or make the abort fail messages that have not failed.
   */
  acknowledgesLater(target: AckPlace, transaction: CoordinatedTransaction | undefined): boolean {
    const managed = this.#isManaging ? this.loans.find(target)?.managed : undefined;
    return managed?.state === "OPEN" && (transaction ?? managed) === managed;
  }

  acknowledge(target: AckPlace): Promise<void> {
    const withheld = this.#withhold(target);
    if (withheld !== undefined) return withheld;
    this.#byId?.delete(target instanceof ReceivedMessage ? target.messageId : target);
    return this.loans.acknowledge(target);
  }

  /** Returns the result of an acknowledgement that must not be sent, or else `undefined`. */
  #withhold(target: AckPlace): Promise<void> | undefined {
    const { loans } = this;
    const verdict = this.standings.verdictOn("ack", target);
    if (verdict === "send") return undefined;
    if (verdict === "discard") return this.partition.dropOldAcknowledgement();
    const delivery = this.standings.deliveryOf(target) as ReceivedMessage;
    if (verdict === "defer") {
      // The history acknowledges the next delivery of the message without a call.
      this.#oldCalls.onDeferred(delivery, placeKey(delivery));
      this.partition.observer.acknowledged(delivery, false);
      loans.acknowledged(delivery, loans.find(delivery));
      return this.partition.acks.notSent();
    }
    this.#repeatedCalls?.onAcknowledged(delivery, true);
    // Without a timer, `finish` repeats the message or leaves it to the broker.
    this.pauseTimeout(delivery, true);
    loans.settle(delivery);
    return this.partition.acks.drop();
  }

  acknowledgeCumulative(target: AckPlace): Promise<void> {
    const withheld = this.#withhold(target);
    if (withheld !== undefined) return withheld;
    const { acknowledger, delivered, options } = this.partition;
    if (options.isReader) return this.partition.acknowledgeRead(target);
    const place = delivered.complete(target);
    const covered = this.#coveredOneByOne(place);
    if (covered !== undefined) return Promise.all(covered.map((one) => this.acknowledge(one))).then(() => undefined);
    const sent = acknowledger.acknowledgeCumulative(place);
    this.loans.acknowledgedUpTo(place);
    return sent;
  }

  /** Acknowledges messages as part of a transaction. Rejects with the first error. Each error fails the attempt of its message. */
  async acknowledgeIn(
    transaction: CoordinatedTransaction,
    targets: readonly AckPlace[],
    cause: FailureCause = "aborted",
  ): Promise<void> {
    let refusal: PulsarError | undefined;
    const accepted = targets.filter((target) => {
      const error = this.#decideIn(target);
      refusal ??= error;
      return error === undefined;
    });
    const pending: Pending = { transaction, cumulative: false, rewinds: false, cause };
    await Promise.all([
      refusal && transaction.fail(refusal),
      this.#membersOf(transaction).acknowledgeIn(accepted, pending),
    ]);
  }

  /** Same as `acknowledgeIn`, for a message and all earlier ones. */
  async acknowledgeCumulativeIn(transaction: CoordinatedTransaction, target: AckPlace): Promise<void> {
    const refusal = this.#decideIn(target);
    if (refusal !== undefined) return transaction.fail(refusal);
    const covered = this.#coveredOneByOne(this.partition.delivered.complete(target));
    const open = covered?.filter((one) => this.loans.find(one)?.stage !== "transaction");
    const pending: Pending = { transaction, cumulative: open === undefined, rewinds: true, cause: "aborted" };
    await this.#membersOf(transaction).acknowledgeIn(open ?? [target], pending);
  }

  #membersOf({ membersClass }: CoordinatedTransaction): TransactionMembers {
    this.#members ??= new (membersClass as typeof TransactionMembers)(this.loans, this.failures);
    return this.#members;
  }

  /** Records that the application acknowledges a delivery in a transaction. Returns the error if that is too late. */
  #decideIn(target: AckPlace): PulsarError | undefined {
    const { topic, isMigrated, delivered, redelivery } = this.partition;
    const verdict = this.standings.verdictOn("transact", target);
    if (verdict === "switched") return isMigrated ? migratedError(topic) : switchedError();
    if (verdict === "conflict") {
      if (this.loans.find(target)?.attempt === undefined) this.loans.settle(target);
      return takenBackError(topic);
    }
    this.standings.onDecided(delivered.complete(target));
    redelivery.followsAborts = true;
    return undefined;
  }

  /** Fails the current attempt of a message, once. `delayMsMax` shortens the delay before the next one. */
  negativeAcknowledge(given: AckPlace, delayMsMax?: number): void {
    const target = this.#byId?.get(given) ?? given;
    const { loans } = this;
    const place = this.partition.delivered.complete(target);
    const isMessage = target instanceof ReceivedMessage;
    const verdict = this.standings.verdictOn("fail", target);
    if (verdict === "ignore") return;
    this.standings.onDecided(place);
    if (verdict === "delay") return void this.failures.delayAborted(place);
    this.partition.observer.negativelyAcknowledged(place);
    const loan = loans.find(target) ?? loans.open(isMessage ? target : place, "application");
    if (isMessage) target.note ??= loan;
    if (loan.stage === "transaction") loan.pending = { ...(loan.pending as Pending), cause: "negative" };
    else if (loan.stage !== "forwarding" && !loan.awaitsDelay) {
      this.failures.retry(this.failures.fail(loan, "negative", delayMsMax));
    }
  }

  /** Requests all unacknowledged messages. The broker counts this as a failure of those that the application has. */
  redeliverUnacknowledged(): void {
    const { loans } = this;
    const { table, isShared, comesAgain, failuresMax } = loans;
    // A request for everything would also bring the messages in the receiver queue nearer to the dead-letter topic.
    const isCounted = comesAgain && Number.isFinite(failuresMax);
    if (isCounted) loans.openUnsettled();
    const due = table.all().flatMap((loan) => {
      if ((isShared || isCounted) && loan.stage === "application" && !loan.attempt)
        return this.failures.fail(loan, "requested");
      if (!loan.awaitsDelay || loan.failure === undefined || loan.failure.keeper !== undefined) return [];
      loan.failure = { cause: "requested", dueMs: Number.NEGATIVE_INFINITY, keeper: undefined };
      return [loan];
    });
    if (!comesAgain)
      loans.releaseHeld(
        (loan) => loan.generation === this.partition.generation && !this.failures.isExhausted(loan),
        due,
      );
    if (!isCounted) this.partition.redelivery.all();
    // A non-durable subscription may no longer have the failed messages of an earlier attachment.
    if (isCounted || !comesAgain) this.failures.retry(due);
  }

  /** Fails a message that is still being forwarded. `dueMs` is the monotonic time of a retry letter's next attempt. */
  onLetterRefused(loan: Loan, _dueMs?: number): void {
    if (loan.stage === "forwarding") this.failures.retry(this.failures.fail(loan, "negative"));
  }

  /** Returns whether a delivery goes to the receiver queue. Rejects duplicates, and holds a message that is not due. */
  #admits(message: ReceivedMessage, delayMs: number, dateMs: number | undefined): boolean {
    const { loans } = this;
    this.standings.onDeliveredAgain(message);
    if (loans.history.isAcknowledged(message)) {
      this.partition.acknowledger.repeat(message);
      return false;
    }
    const open = loans.table.get(message);
    // The application gets a message again that it still has, unless a handler or an ack timeout is running.
    if (open?.stage === "application" && !open.attempt && !loans.timers.has(open)) loans.leaveToApplication(open);
    else if (open !== undefined) {
      if (open.awaitsDelay && !this.standings.isCurrent(open))
        loans.timers.add(open, this.failures.remainingMs(open), open);
      open.generation = message.entry.generation;
      open.redeliveries = message.redeliveryCount;
      if (open.isInProgress) open.message = message;
      else if (open.message === undefined) {
        open.link(message.again(message.redeliveryCount));
        loans.charge(open);
        this.watch.onWaiting(open);
      }
      return false;
    }
    const loan = loans.open(message, "queued");
    // The processor that keeps a failed message applies the delay itself, because it may have to hold back the key.
    const isEarly = loan.failure?.keeper === undefined && Math.max(delayMs, this.failures.remainingMs(loan)) > 0;
    const isExhausted = this.failures.isExhausted(loan);
    // A message without attempts left holds its key until its dead letter is stored. Otherwise:
    // 1. The later messages of its key run while the client stores the letter.
    // 2. The broker repeats the whole batch.
    // 3. The message then follows those later ones.
    const keeper = isExhausted ? loan.failure?.keeper : undefined;
    if (keeper?.orderedByKey === true && !keeper.isStopped) loan.processor = keeper;
    if (isEarly || isExhausted) this.#resumeDelay(loan, loan.processor === undefined ? "early" : "waiting", delayMs);
    else if (dateMs !== undefined && loan.failure === undefined) {
      this.#delayed.hold(loan, dateMs);
      this.watch.onWaiting(loan);
    }
    return loan.stage === "queued";
  }

  /** Lets a delivery wait for the rest of its message's delay. */
  #resumeDelay(loan: Loan, stage: "waiting" | "early", delayMsMin = 0): void {
    const message = loan.message as ReceivedMessage;
    loan.link(message.again(message.redeliveryCount));
    this.failures.wait(loan, stage, Math.max(delayMsMin, this.failures.remainingMs(loan)));
  }

  /** Returns the loan of a message in the receiver queue, and opens it if necessary. */
  #loanOf(message: ReceivedMessage): Loan {
    return (message.note as Loan | undefined) ?? this.loans.open(message, "queued");
  }

  get #isHolding(): boolean {
    return this.#holdsBack && this.#processor?.isHolding === true;
  }

  #onPassing(message: ReceivedMessage): void {
    if (!this.#hasPassed(message)) this.#passedUpTo = placeOf(message);
  }

  #hasPassed(place: AckPlace): boolean {
    return this.#passedUpTo !== undefined && comparePlaces(place, this.#passedUpTo) <= 0;
  }

  /**
   * Returns the messages to acknowledge in place of a cumulative acknowledgement, if that could include chunks or messages that
   * the application has yet to get or to finish. A drain or a lost connection releases held messages, so their loans prove nothing.
   */
  #coveredOneByOne(place: AckPlace): AckPlace[] | undefined {
    const { table, timers, scheduled } = this.loans;
    const isBefore = (one: AckPlace): boolean => comparePlaces(one, place) < 0;
    // A stored id can be ahead of the receiver queue. It covers the plain messages there, unless keys are held back.
    const isPlain = ({ entry, note }: ReceivedMessage): boolean =>
      entry.metadata.deliverAtTime === undefined && (note as Loan | undefined)?.failure === undefined;
    const splits = this.partition.acknowledger.splitsMessage(place);
    const open = (): AckPlace[] => [
      ...table.unsettledPlaces(),
      ...((splits || this.#delayed.hasHeld) && !this.#holdsBack ? [...this.queued()].filter(isPlain) : []),
    ];
    if (this.#isHolding || this.#hasPassed(place)) {
      const own = table.get(place)?.attempt;
      // A cumulative acknowledgement must leave out the messages of other calls:
      // 1. One call processes message 1, and another one message 2, which has a different key.
      // 2. The second call ends first, and acknowledges cumulatively.
      // 3. The first call fails. Its message must still be unacknowledged, to come before the later ones of its key.
      const isRunning = ({ attempt, stage, processor }: Loan): boolean =>
        stage === "forwarding" || (attempt !== undefined && !(own && processor?.sharesCall?.(own, attempt)));
      const isCovered = (loan: Loan | undefined): boolean =>
        loan === undefined || !(isRunning(loan) || this.#delayed.hasOvertaken(place, loan));
      return [...open().filter((one) => isBefore(one) && isCovered(table.get(one))), place];
    }
    const hasEarly =
      timers.size + scheduled.size > 0 && table.all().some((loan) => loan.stage === "early" && isBefore(loan.place));
    if (!hasEarly && !splits) return undefined;
    const failed = table.all().flatMap((loan) => (loan.stage === "waiting" ? [loan.place] : []));
    return [...[...open(), ...failed].filter(isBefore), place];
  }
}
