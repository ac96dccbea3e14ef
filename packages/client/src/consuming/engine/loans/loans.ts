import type { ClientContext } from "../../../context/client-context.ts";
import type { LoopWatch } from "../../../context/loop-watch.ts";
import type { Changes } from "../../../kit/changes.ts";
import type { AttemptOutcome } from "../../../observability/telemetry.ts";
import { ackTimeoutMsOf } from "../../options/redelivery-backoff.ts";
import { isShared } from "../../options/subscription-type.ts";
import { DelayQueue } from "../../partition/acknowledging/delay-queue.ts";
import { type AckPlace, comparePlaces, placeKey } from "../../partition/entries/places.ts";
import { ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { PartitionConsumer } from "../../partition/partition-consumer.ts";
import type { ConsumerHooks } from "../../subscription/consumer-hooks.ts";
import type { Inbox } from "../../subscription/inbox.ts";
import type { Letters } from "../../subscription/letters/letters.ts";
import { laneKeyOf } from "../../subscription/letters/returned-letter.ts";
import type { PartitionQueue } from "../../subscription/partition-queue.ts";
import type { Engine } from "../way-in.ts";
import { ClaimedLoans } from "./claimed-loans.ts";
import { DeliveryHistory } from "./delivery-history.ts";
import { Loan, type Stage, TRANSITIONS } from "./loan.ts";
import { LoanTable } from "./loan-table.ts";
import { Standings } from "./standings.ts";

/** The approximate memory of a waiting message besides its payload, in bytes. */
const LOAN_BYTES = 1024;
/** The number of messages in the receiver queue for which a delayed message may return 1 ms late. */
const QUEUED_PER_MS = 200;

export interface MessageParts {
  readonly context: ClientContext;
  readonly engine: Engine;
  readonly inbox: Inbox;
  readonly hooks: ConsumerHooks;
  readonly letters: Letters;
  readonly loopWatch: LoopWatch | undefined;
  /** Reports each attempt that ends. */
  readonly changes: Changes;
  /** Called when the application no longer has a message that it had received. */
  onSettled(): void;
  /** Called when the consumer has left a partition for good, and has released its messages. */
  onPartitionEnded(): void;
}

/**
 * The messages that one partition's consumer has borrowed. `enter` ends a message's timer, and updates its counted memory
 * and its hold on a key. A message needs no `Loan` while it is in the receiver queue for the first
 * time, or if `receive` returns it and the application acknowledges it.
 */
export class Loans {
  readonly partition: PartitionConsumer;
  readonly queue: PartitionQueue;
  readonly parts: MessageParts;
  readonly table: LoanTable;
  history: DeliveryHistory = new DeliveryHistory();
  /** The ack timeout or the delay of each message, depending on its stage. The key of an ended loan is its position. */
  readonly timers: DelayQueue<Loan | string, Loan>;
  /** The delayed messages that wait, by date. A delay from an imprecise clock would mix up equal dates. */
  readonly scheduled: DelayQueue<Loan, Loan>;
  /** The claimed messages that wait, in the order of the receiver queue. */
  readonly claimed: ClaimedLoans = new ClaimedLoans();
  /** Failed messages whose cumulative acknowledgements were undone. No later message may overtake them. */
  readonly rewinding: Set<Loan> = new Set();
  readonly isShared: boolean;
  readonly timesOut: boolean;
  /** Whether the broker can deliver a failed message again. */
  readonly canRedeliver: boolean;
  /** Whether the broker also does so after a reconnection. */
  readonly comesAgain: boolean;
  /** The number of failed attempts after which one more moves a message to the dead-letter topic. */
  readonly failuresMax: number;
  /** The memory of the messages that wait outside the receiver queue. */
  heldBytes = 0;
  readonly standings: Standings;
  /** Called before a message is acknowledged on its own, also because it has a letter. */
  onAcknowledging: ((place: AckPlace) => void) | undefined;

  /** `onDue` is called with the messages whose timers have expired. */
  constructor(queue: PartitionQueue, parts: MessageParts, onDue: (due: readonly Loan[]) => void) {
    const { partition } = queue;
    const { options, redelivery } = partition;
    this.queue = queue;
    this.partition = partition;
    this.parts = parts;
    this.standings = new Standings(this);
    this.table = new LoanTable(redelivery.isPossible);
    const { clock } = parts.context.runtime;
    this.timers = new DelayQueue(clock, onDue);
    // Each return copies the receiver queue. An application with a long queue is behind, so messages return in groups.
    const gapMs = (): number => Math.floor(parts.inbox.queue.length / QUEUED_PER_MS);
    this.scheduled = new DelayQueue(
      { monotonicMs: () => clock.now(), setTimer: (ms, due) => clock.setTimer(Math.max(ms, gapMs()), due) },
      onDue,
    );
    this.isShared = isShared(options.type);
    this.canRedeliver = redelivery.isPossible && !options.isReader;
    this.comesAgain = this.canRedeliver && options.durable;
    this.timesOut = this.canRedeliver && ackTimeoutMsOf(options, 0) !== undefined;
    this.failuresMax = options.deadLetterPolicy?.maxRedeliverCount ?? Number.POSITIVE_INFINITY;
  }

  /** Whether the consumer is about to leave the partition, so that it accepts and retries no more messages. */
  get isDraining(): boolean {
    return this.queue.isDraining;
  }

  /** Opens the loan of a message that is in the receiver queue or with the application. */
  open(target: AckPlace, stage: "queued" | "application"): Loan {
    const loan = new Loan(stage, target, this.partition.generation);
    this.table.add(loan);
    const failed = this.history.take(target);
    if (failed !== undefined) {
      loan.failures = failed.failures;
      loan.failure = failed.failure;
      loan.redeliveries = failed.redeliveries;
    }
    if (!(target instanceof ReceivedMessage)) return loan;
    loan.link(target);
    const { redeliveryCount, isAlone } = target.entry;
    // The broker counts the redeliveries of entries, so any message of a batch can have caused them.
    const isOwnCount = target.batchSize <= 1 || (isAlone && !this.partition.redelivery.followsAborts);
    // Add the failures in other consumers. After a failure, this consumer has caused one of the redeliveries itself.
    const known = loan.redeliveries < 0 ? loan.failures : loan.redeliveries + 1;
    // A queue also returns jobs that have not failed.
    if (isOwnCount && !this.partition.options.isQueue) loan.failures += Math.max(0, redeliveryCount - known);
    loan.redeliveries = redeliveryCount;
    return loan;
  }

  /** Opens the missing loans of an entry's messages that the application has. Default: those of all entries. */
  openUnsettled(entry?: AckPlace): void {
    for (const place of this.table.unsettledPlaces(entry)) {
      if (this.table.get(place) === undefined) this.open(this.partition.delivered.complete(place), "application");
    }
  }

  /** Moves a message to a stage, and ends everything that belongs to the previous one. */
  enter(loan: Loan, stage: Stage): void {
    const previous = loan.stage;
    if (!TRANSITIONS[previous].includes(stage)) throw new Error(`a message cannot go from ${previous} to ${stage}`);
    loan.stage = stage;
    if (stage === "application") loan.awaitsOutcome = true;
    else if (stage === "acknowledged") this.endAttempt(loan, "succeeded");
    else if (stage !== "reserved" && !loan.isInProgress) this.endAttempt(loan, "returned");
    if (previous === "reserved") loan.takeReservation()?.release();
    if (stage === "claimed") this.claimed.add(loan);
    else if (previous === "claimed") this.claimed.delete(loan);
    if (this.timers.size > 0) this.timers.delete(loan);
    if (previous === "early") this.scheduled.delete(loan);
    if (this.timesOut) this.startTimeout(loan);
    this.charge(loan);
    if (loan.isOver) this.table.delete(loan);
    if (stage === "released" && loan.failure !== undefined && this.canRedeliver) this.history.remember(loan);
    loan.processor?.onChanged(loan);
    if (this.rewinding.size === 0 || stage === "waiting" || stage === "aborted" || stage === "forwarding") return;
    if (this.rewinding.delete(loan) && this.rewinding.size === 0) this.partition.redelivery.rewind();
  }

  /** Reports the outcome of a message's current attempt, unless it already has one. */
  endAttempt(loan: Loan, outcome: AttemptOutcome): void {
    if (!loan.awaitsOutcome) return;
    loan.awaitsOutcome = false;
    this.partition.observer.ended(loan.place, outcome);
  }

  /** Starts the ack timeout of a message, if it has one. */
  startTimeout(loan: Loan): void {
    if (!this.timesOut || !loan.isWithApplication || loan.processor?.limitsTime === true) return;
    this.timers.add(loan, ackTimeoutMsOf(this.partition.options, loan.failures) as number, loan);
  }

  /** Updates the memory account for a message. The receiver queue counts its own messages. */
  charge(loan: Loan): void {
    const { stage } = loan;
    const isHeld = stage === "reserved" || stage === "ready" || stage === "forwarding" || loan.awaitsDelay;
    const change = (isHeld ? LOAN_BYTES + (loan.message?.heldBytes ?? 0) : 0) - loan.bytes;
    if (change === 0) return;
    loan.bytes += change;
    this.heldBytes += change;
    this.partition.memory.change(change);
  }

  /** Ends the loan of a message that the application settles later. An ack timeout still ends the wait for that. */
  leaveToApplication(loan: Loan): void {
    const timeoutMs = this.timers.has(loan) ? ackTimeoutMsOf(this.partition.options, loan.failures) : undefined;
    if (loan.place instanceof ReceivedMessage) loan.place.note = undefined;
    if (this.#isOpen(loan.place)) loan.awaitsOutcome = false;
    this.enter(loan, "released");
    if (timeoutMs && this.table.isUnsettled(loan.place)) this.timers.add(placeKey(loan.place), timeoutMs, loan);
  }

  /** Releases the picked messages that wait outside the receiver queue. */
  releaseHeld(picked: (loan: Loan) => boolean, among: readonly Loan[] = this.table.all()): void {
    for (const loan of among) if (loan.bytes > 0 && !loan.isInProgress && picked(loan)) this.enter(loan, "released");
  }

  /** Releases the picked messages in the receiver queue. Returns their number. */
  releaseQueued(picked: (message: ReceivedMessage) => boolean): number {
    const { queue } = this.parts.inbox;
    const queued = this.queue.remove(picked);
    const claimed = Array.from(this.claimed, ({ message }) => message as ReceivedMessage).filter(picked);
    for (const message of claimed) queue.unclaim(message);
    for (const { note } of [...queued, ...claimed]) if (note instanceof Loan) this.enter(note, "released");
    return queued.length + claimed.length;
  }

  /** Removes a message from the receiver queue, if it is there. The caller then changes its stage. */
  unqueue({ stage, message }: Loan): void {
    if (stage !== "claimed" && stage !== "queued") return;
    const { queue } = this.parts.inbox;
    if (stage === "claimed") queue.unclaim(message as ReceivedMessage);
    else queue.discard((queued) => queued === message);
    this.partition.skipped(1);
  }

  /** Adds messages that this client has to the receiver queue again, in order. */
  requeue(loans: readonly Loan[]): void {
    if (loans.length === 0) return;
    const { inbox } = this.parts;
    const messages: ReceivedMessage[] = [];
    for (const loan of loans) {
      // During a drain, an earlier pass of this loop can have released a message of the same key, and this loan with it.
      if (loan.isOver) continue;
      const { message, stage } = loan;
      if (loan.isWithApplication) this.settle(loan.place);
      loan.attempt = undefined;
      if (stage === "claimed") inbox.queue.unclaim(message as ReceivedMessage);
      if (message === undefined || this.isDraining || !this.standings.isCurrent(loan)) {
        if (this.isDraining) this.#releaseSuccessors(loan);
        this.enter(loan, "released");
        continue;
      }
      if (stage === "reserved" || (loan.isWithApplication && !loan.isRepeated)) inbox.onReturned(message);
      if (stage !== "claimed") this.partition.returned(message);
      loan.link(message);
      this.enter(loan, "queued");
      messages.push(message);
    }
    inbox.putBack(messages.sort(comparePlaces));
  }

  /** Releases the later messages of a key, which a drain has kept to finish a batch. They must not start without this one. */
  #releaseSuccessors({ processor, message }: Loan): void {
    const key = processor?.orderedByKey && message ? laneKeyOf(message) : undefined;
    if (message === undefined || key === undefined) return;
    const follows = (other: ReceivedMessage | undefined): boolean =>
      other !== undefined && comparePlaces(other, message) > 0 && laneKeyOf(other) === key;
    this.releaseHeld((loan) => follows(loan.message));
    this.releaseQueued(follows);
  }

  acknowledge(target: AckPlace): Promise<void> {
    const { acknowledger, delivered } = this.partition;
    const place = delivered.complete(target);
    this.onAcknowledging?.(place);
    const sent = acknowledger.acknowledge(place);
    this.acknowledged(place, this.find(target));
    return sent;
  }

  acknowledged(place: AckPlace, loan: Loan | undefined): void {
    const mayComeAgain = loan
      ? loan.failure !== undefined || loan.redeliveries > 0 || !this.standings.isCurrent(loan)
      : this.history.take(place) !== undefined || this.standings.is("repeated", place);
    if (mayComeAgain || this.partition.redelivery.followsAborts) this.history.onAcknowledged(place);
    if (loan !== undefined) {
      this.unqueue(loan);
      this.enter(loan, "acknowledged");
    } else if (this.#isOpen(place)) this.partition.observer.ended(place, "succeeded");
    this.settle(place);
  }

  acknowledgedUpTo(place: AckPlace): void {
    this.table.settleUpTo(place);
    for (const loan of this.table.all()) {
      const isUnstarted = loan.failure === undefined && loan.awaitsWorker;
      if (!isUnstarted && !loan.isOver && comparePlaces(loan.place, place) <= 0) this.acknowledged(loan.place, loan);
    }
    this.partition.observer.ended(place, "succeeded", true);
    this.parts.onSettled();
  }

  /** Returns whether the application may still have a message. Only a durable subscription keeps track of that. */
  #isOpen(place: AckPlace): boolean {
    return !this.partition.options.durable || this.table.isUnsettled(place);
  }

  /** Returns the loan of a message, if it has one. */
  find(target: AckPlace): Loan | undefined {
    const note = target instanceof ReceivedMessage ? target.note : undefined;
    return note instanceof Loan && !note.isOver ? note : this.table.get(target);
  }

  /** Records a message that a drain waits for, until `settle` is called. */
  unsettle(place: AckPlace): void {
    if (!this.partition.options.durable) return;
    this.table.receive(place);
    this.parts.loopWatch?.onWork();
  }

  settle(place: AckPlace): void {
    this.table.settle(place);
    this.parts.onSettled();
  }

  *queued(): Generator<ReceivedMessage> {
    for (const { message } of this.claimed) yield message as ReceivedMessage;
    yield* this.queue.queued();
  }
}
