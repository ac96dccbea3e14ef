import type { ClientContext } from "../../client-context.ts";
import { toPulsarError } from "../../errors.ts";
import type { CoordinatedTransaction, TransactionOutcome } from "../../transactions/coordinated-transaction.ts";
import { ackTimeoutMsOf, negativeAckDelayMs } from "../options/redelivery-backoff.ts";
import { isShared } from "../options/subscription-type.ts";
import { UNCONFIRMED } from "../partition/acknowledging/ack-tracker.ts";
import type { MessageSink } from "../partition/consumer-sink.ts";
import { DelayQueue } from "../partition/delay-queue.ts";
import { ReceivedMessage } from "../partition/intake/received-message.ts";
import type { PartitionConsumer } from "../partition/partition-consumer.ts";
import { type AckPlace, comparePlaces, entryKey, placeOf } from "../partition/places.ts";
import type { ConsumerHooks } from "./consumer-hooks.ts";
import type { Inbox } from "./inbox.ts";
import { retriesOf } from "./letters/letter.ts";
import type { Letters } from "./letters/letters.ts";
import { HeldCopies, RepeatedEntries } from "./repeated-deliveries.ts";
import { type FailureCause, type Processor, type Stage, Tracked, TrackedMessages } from "./tracked-messages.ts";
import { UnsettledMessages } from "./unsettled-messages.ts";

/** Time in ms for which the failures of a message are remembered after the broker has taken it back. */
const REQUESTED_MS = 60_000;
/** Time in ms until the client checks again whether the application has received a whole batch. */
const UNFINISHED_BATCH_MS = 100;
/** The note on a delivery whose ack timeout has expired. Its failure has been counted, so a later one is ignored. */
const EXPIRED = Symbol("expired");

export interface MessageStatesParts {
  readonly context: ClientContext;
  readonly inbox: Inbox;
  readonly hooks: ConsumerHooks;
  readonly letters: Letters;
  /** Called when the application no longer has a message that it had received. */
  onSettled(): void;
}

/** Returns the states of the messages of a message's partition. */
export function statesOf(message: ReceivedMessage): MessageStates {
  return message.entry.owner.messages as MessageStates;
}

/**
 * Changes the state of each received message of one partition. All ways of consuming go through this class.
 *
 *     queued → with the application → acknowledged
 *                                   → in a transaction → acknowledged, or failed
 *                                   → failed → waiting → queued again, by this client or by the broker
 *                                            → forwarding to another topic → acknowledged
 *     any state → released, after a seek or at the end
 *
 * Timers, held copies and the hold on a key follow from the stage, in `#enter`. A message that `receive` returns and that
 * is then acknowledged needs no `Tracked`: one bit in `UnsettledMessages` is its whole state.
 */
export class MessageStates implements MessageSink {
  readonly partition: PartitionConsumer;
  readonly #parts: MessageStatesParts;
  readonly #tracked: TrackedMessages;
  readonly #unsettled = new UnsettledMessages();
  /** The ack timeout, the delay or the expiry of each message, depending on its stage. */
  readonly #timers: DelayQueue<Tracked, Tracked>;
  readonly #copies: HeldCopies;
  readonly #repeated = new RepeatedEntries();
  /** The claimed messages that wait, in the order of the receiver queue. */
  readonly #claimed = new Set<Tracked>();
  /** Failed messages whose cumulative acknowledgements were undone. No later message may overtake them. */
  readonly #rewinding = new Set<Tracked>();
  readonly #transactions = new Map<CoordinatedTransaction, Tracked[]>();
  readonly #isShared: boolean;
  readonly #timesOut: boolean;
  /** Whether the broker can deliver a failed message again. */
  readonly #canRedeliver: boolean;
  /** The number of failed attempts after which one more moves a message to the dead-letter topic. */
  readonly #failuresMax: number;
  /** The first generation since the latest seek or migration. */
  #validFrom = 0;

  constructor(partition: PartitionConsumer, parts: MessageStatesParts) {
    const { options, redelivery } = partition;
    this.partition = partition;
    this.#parts = parts;
    this.#tracked = new TrackedMessages(redelivery.isPossible);
    this.#timers = new DelayQueue(parts.context.runtime.clock, (due) => this.#onDue(due));
    this.#copies = new HeldCopies(options.receiverQueueSize);
    this.#isShared = isShared(options.type);
    this.#canRedeliver = redelivery.isPossible && !options.isReader;
    this.#timesOut = this.#canRedeliver && ackTimeoutMsOf(options, 0) !== undefined;
    this.#failuresMax =
      (options.deadLetterPolicy ?? options.retryPolicy)?.maxRedeliverCount ?? Number.POSITIVE_INFINITY;
  }

  /** The number of messages that the application has received but not settled. */
  get unsettled(): number {
    return this.#unsettled.size;
  }

  /** Whether the application has settled all messages that it has received. */
  get settled(): boolean {
    return this.#unsettled.empty;
  }

  // ---- from the broker

  deliver(messages: readonly ReceivedMessage[]): void {
    const { inbox } = this.#parts;
    const first = messages[0] as ReceivedMessage;
    const isRepeated = this.#canRedeliver && this.#repeated.onEntry(first);
    if (!isRepeated && !this.#tracked.hasIndexed) {
      inbox.push(messages);
      return;
    }
    // An abort redelivers whole batches, or all unacknowledged messages, although this client still has them.
    const isUnasked = isRepeated && this.#repeated.followsAborts;
    for (const queued of isUnasked ? inbox.messagesOf(first.entry) : []) {
      if (this.#resumed(queued) === undefined) this.#track(queued).stage = "queued";
    }
    if (isUnasked) this.#tracked.indexAll();
    // The broker also counts the redelivery for messages of the batch that it leaves out.
    for (let batchIndex = 0; isRepeated && batchIndex < first.batchSize; batchIndex++) {
      const tracked = this.#tracked.get({ ...placeOf(first), batchIndex });
      if (tracked !== undefined) countRedeliveries(tracked, first);
    }
    const fresh = messages.filter((message) => this.#admits(message));
    if (fresh.length > 0) inbox.push(fresh, isUnasked);
    if (fresh.length < messages.length) this.partition.skipped(messages.length - fresh.length);
  }

  discard(picked: (message: ReceivedMessage) => boolean): number {
    const { inbox } = this.#parts;
    const removed = inbox.discard((message) => message.entry.owner === this.partition && picked(message));
    for (const tracked of this.#claimed) {
      const message = tracked.message as ReceivedMessage;
      if (!picked(message)) continue;
      inbox.queue.unclaim(message);
      removed.push(message);
    }
    for (const message of removed) {
      const note = message.note instanceof Tracked && !message.note.isOver ? message.note : undefined;
      // The broker counts a redelivery of the whole batch, which must not bring this message nearer to the limit.
      const isCounted = this.#isShared && message.batchSize > 1 && Number.isFinite(this.#failuresMax);
      if (isCounted && this.#canRedeliver) this.#enter(note ?? this.#track(message), "requested");
      else if (note !== undefined) this.#leave(note);
    }
    return removed.length;
  }

  *queued(): Generator<ReceivedMessage> {
    for (const { message } of this.#claimed) yield message as ReceivedMessage;
    for (const message of this.#parts.inbox.queue.messages) if (message.entry.owner === this.partition) yield message;
  }

  onRedelivering(): void {
    this.#repeated.forgetAcknowledged();
    this.#tracked.indexAll();
    for (const tracked of this.#tracked.all()) {
      const { stage } = tracked;
      tracked.isRepeated = false;
      tracked.isComing = false;
      if (stage === "ready" && tracked.failure === undefined && this.#comesAgain) {
        this.#settle(tracked.place);
        this.#leave(tracked);
      } else if (stage === "application" && tracked.attempt === undefined) this.#leave(tracked);
      else if (stage === "waiting" && !tracked.isKept && !this.#rewinding.has(tracked)) {
        if (this.#isExhausted(tracked) && this.partition.isLive) void this.#deadLetter(tracked);
        else this.#leave(tracked);
      }
    }
  }

  onMoved(): void {
    this.#validFrom = this.partition.generation;
    this.#repeated.clear();
    this.#unsettled.clear();
    for (const tracked of this.#tracked.all()) this.#enter(tracked, "released");
    this.#parts.onSettled();
  }

  onEnded(): void {
    this.#rewinding.clear();
    this.#transactions.clear();
    for (const tracked of this.#tracked.all()) this.#enter(tracked, "released");
    this.#parts.inbox.forget(this);
  }

  // ---- towards the application

  /** Records a message that has left the receiver queue. */
  taken(message: ReceivedMessage): void {
    this.partition.taken(message);
    let tracked = this.#resumed(message);
    const isWatched = this.#timesOut || message.entry.redeliveryCount >= this.#failuresMax;
    if (tracked === undefined && isWatched) tracked = this.#track(message);
    if (this.partition.options.durable) this.#unsettled.add(message);
    if (tracked !== undefined) this.#give(tracked);
  }

  /** Assigns a message that is claimed in the receiver queue to a processor. `waits` is false if it starts at once. */
  claim(message: ReceivedMessage, processor: Processor, waits: boolean): Tracked {
    const tracked = this.#resumed(message) ?? this.#track(message);
    tracked.processor = processor;
    if (!waits) tracked.stage = "claimed";
    else {
      this.#enter(tracked, "claimed");
      this.#claimed.add(tracked);
    }
    return tracked;
  }

  /**
   * Assigns a received message to a processor that starts it later. Returns `undefined` if the message is settled, or if
   * the broker delivers it again.
   */
  reserve(message: ReceivedMessage, processor: Processor): Tracked | undefined {
    if (message.note === EXPIRED || message.entry.generation < this.#validFrom) return undefined;
    if (this.#isStale(message)) {
      this.#settle(message);
      return undefined;
    }
    const tracked = this.#resumed(message) ?? this.#track(message);
    tracked.processor = processor;
    this.#enter(tracked, "ready");
    return tracked;
  }

  /** Starts an attempt for a claimed or ready message. Returns the message that the application receives. */
  start(tracked: Tracked, attempt: object): ReceivedMessage {
    const { inbox, hooks } = this.#parts;
    const message = tracked.message as ReceivedMessage;
    tracked.attempt = attempt;
    if (tracked.stage === "claimed") return inbox.queue.takeClaimed(message);
    const isRetry = tracked.failure !== undefined;
    if (this.partition.options.durable) this.#unsettled.add(message);
    this.#give(tracked);
    if (!isRetry) return message;
    this.partition.retried(message);
    return hooks.consumed(message);
  }

  /** Records that the application's code has returned. A failure during the attempt takes effect now. */
  finish(tracked: Tracked, attempt: object): void {
    if (tracked.attempt !== attempt) return;
    tracked.attempt = undefined;
    if (tracked.stage === "application") {
      const { failure, isRepeated, isComing, failures } = tracked;
      const isWatched = this.#timesOut || failures !== tracked.redeliveries || failures >= this.#failuresMax;
      if (failure !== undefined) this.#retry(this.#fail(tracked, failure.cause));
      else if (isRepeated && !isComing) this.#requeue([tracked]);
      // Only the bit remains of a message that the application settles later.
      else if (!isWatched) this.#enter(tracked, "released");
    }
    tracked.processor?.onChanged(tracked);
  }

  /** Returns unprocessed messages to the receiver queue. Skips those that the broker delivers again anyway. */
  putBack(messages: readonly ReceivedMessage[]): void {
    const returned: Tracked[] = [];
    const unclaimed: ReceivedMessage[] = [];
    for (const message of messages) {
      if (message.note === EXPIRED || message.entry.generation < this.#validFrom) continue;
      const tracked = this.#find(message) ?? this.#track(message);
      if (tracked.stage === "transaction" || tracked.stage === "forwarding" || this.#rewinding.has(tracked)) continue;
      tracked.attempt = undefined;
      if (tracked.stage === "claimed") {
        this.#parts.inbox.queue.unclaim(message);
        this.#enter(tracked, "queued");
        unclaimed.push(message);
      } else if (this.#isStale(message) && !tracked.isRepeated) {
        this.#settle(message);
        this.#leave(tracked);
      } else returned.push(tracked);
    }
    this.#parts.inbox.queue.putBack(unclaimed);
    this.#requeue(returned);
  }

  /** Stops the ack timeout of a message while an operator keeps it waiting. Returns a function that starts it again. */
  pauseTimeout(message: ReceivedMessage): (() => void) | undefined {
    const tracked = this.#timesOut ? this.#find(message) : undefined;
    if (tracked?.stage !== "application") return undefined;
    this.#enter(tracked, "application");
    return () => {
      if (tracked.stage === "application" && tracked.message === message) this.#withApplication(tracked);
    };
  }

  /** Lets a consumer close although the application has a message. Returns whether the message was unsettled. */
  abandon(place: AckPlace): boolean {
    const isUnsettled = this.#unsettled.has(place);
    this.#settle(place);
    return isUnsettled;
  }

  // ---- from the application

  acknowledge(target: AckPlace): Promise<void> {
    if (this.#isOfOldCluster(target)) return UNCONFIRMED;
    const { acknowledger } = this.partition;
    const place = acknowledger.complete(target);
    const sent = acknowledger.acknowledge(place);
    this.#acknowledged(place, this.#find(target));
    return sent;
  }

  acknowledgeCumulative(target: AckPlace): Promise<void> {
    if (this.#isOfOldCluster(target)) return UNCONFIRMED;
    const { acknowledger, options } = this.partition;
    const place = acknowledger.complete(target);
    const splits = acknowledger.splitsMessage(place);
    // A reader acknowledges a message before the application has processed it, so this changes no state.
    if (options.isReader) return splits ? acknowledger.acknowledge(place) : acknowledger.acknowledgeCumulative(place);
    if (splits) return Promise.all(this.#upTo(place).map((one) => this.acknowledge(one))).then(() => undefined);
    const sent = acknowledger.acknowledgeCumulative(place);
    this.#acknowledgedUpTo(place);
    return sent;
  }

  /** Acknowledges a message as part of a transaction. Rejects with the broker's error, which fails the attempt. */
  async acknowledgeIn(transaction: CoordinatedTransaction, target: AckPlace, cumulative: boolean): Promise<void> {
    const { acknowledger } = this.partition;
    const place = acknowledger.complete(target);
    this.#repeated.followsAborts = true;
    if (!cumulative || !acknowledger.splitsMessage(place)) {
      await this.#acknowledgeIn(target, { transaction, cumulative, rewinds: cumulative });
      return;
    }
    const pending = { transaction, cumulative: false, rewinds: true };
    const open = this.#upTo(place).filter((one) => this.#find(one)?.stage !== "transaction");
    await Promise.all(open.map((one) => this.#acknowledgeIn(one, pending)));
  }

  /** Fails the current attempt of a message. `delayMsMax` shortens the delay before the next one. */
  negativeAcknowledge(target: AckPlace, delayMsMax?: number): void {
    if (this.#isOfOldCluster(target) || (target instanceof ReceivedMessage && target.note === EXPIRED)) return;
    const place = this.partition.acknowledger.complete(target);
    this.partition.acknowledger.onNegative(place);
    const tracked = this.#find(target) ?? this.#track(target instanceof ReceivedMessage ? target : place);
    const { stage, failure } = tracked;
    if (stage === "forwarding" || (stage !== "application" && failure?.cause === "timeout")) return;
    if (stage === "transaction") tracked.failure = { cause: "negative", isCounted: false };
    else this.#retry(this.#fail(tracked, "negative", delayMsMax));
  }

  /** Fails an attempt whose ack timeout has expired. */
  expire(tracked: Tracked): void {
    this.#retry(this.#expire(tracked));
  }

  /** Stores a message in another topic, and then acknowledges it. If it cannot be stored, fails it and rejects. */
  async forward(message: ReceivedMessage, store: () => Promise<void>, cumulative: boolean): Promise<void> {
    const tracked = this.#find(message) ?? this.#track(message);
    try {
      await this.#store(tracked, store);
    } catch (error) {
      if (tracked.stage === "forwarding") this.#retry(this.#fail(tracked, "negative"));
      throw error;
    }
    // After a seek, an acknowledgement would apply to the new delivery of the message.
    if (tracked.stage === "released" && message.entry.generation < this.#validFrom) return;
    await (cumulative ? this.acknowledgeCumulative(message) : this.acknowledge(message));
  }

  // ---- transitions

  /** Moves a message to a stage, and ends everything that belongs to the previous one. */
  #enter(tracked: Tracked, stage: Stage): void {
    if (tracked.stage === "claimed" && this.#claimed.size > 0) this.#claimed.delete(tracked);
    if (this.#timers.size > 0) this.#timers.delete(tracked);
    tracked.stage = stage;
    const hasFailed = stage === "waiting" || (stage === "application" && tracked.failure !== undefined);
    if (!hasFailed && stage !== "transaction") this.#copies.delete(tracked);
    if (stage === "acknowledged" || stage === "released") this.#tracked.delete(tracked);
    else if (stage === "waiting" || stage === "transaction" || stage === "requested") this.#rest(tracked);
    tracked.processor?.onChanged(tracked);
    if (this.#rewinding.size === 0 || hasFailed || stage === "forwarding") return;
    if (this.#rewinding.delete(tracked) && this.#rewinding.size === 0) this.partition.redelivery.rewind();
  }

  /** Prepares a message for a long wait: its redelivery is recognized, and its payload is kept only if it is needed. */
  #rest(tracked: Tracked): void {
    this.#tracked.index(tracked);
    if (tracked.stage === "requested") this.#timers.add(tracked, REQUESTED_MS, tracked);
    else if (tracked.isKept || tracked.failures >= this.#failuresMax || this.#copies.has(tracked)) return;
    tracked.place = placeOf(tracked.place);
    tracked.message = undefined;
  }

  #give(tracked: Tracked): void {
    if (tracked.attempt === undefined) tracked.processor = undefined;
    tracked.failure = undefined;
    tracked.isRepeated = false;
    this.#withApplication(tracked);
  }

  #withApplication(tracked: Tracked): void {
    this.#enter(tracked, "application");
    if (!this.#timesOut || tracked.processor?.limitsTime === true) return;
    this.#tracked.index(tracked);
    this.#timers.add(tracked, ackTimeoutMsOf(this.partition.options, tracked.failures) as number, tracked);
  }

  /** Leaves a message to the broker. Remembers its failures for the next delivery. */
  #leave(tracked: Tracked): void {
    this.#enter(tracked, tracked.failures > 0 ? "requested" : "released");
  }

  #acknowledged(place: AckPlace, tracked: Tracked | undefined): void {
    const mayComeAgain = tracked !== undefined && tracked.index < 0 && this.#canRedeliver;
    if (mayComeAgain || this.#repeated.followsAborts) this.#repeated.onAcknowledged(place);
    this.#unsettled.settle(place);
    if (tracked !== undefined) {
      this.#unqueue(tracked);
      this.#enter(tracked, "acknowledged");
    }
    this.#parts.onSettled();
  }

  #acknowledgedUpTo(place: AckPlace): void {
    this.#unsettled.settleUpTo(place);
    for (const tracked of this.#tracked.isEmpty ? [] : this.#tracked.all()) {
      const isUnstarted = tracked.failure === undefined && (tracked.stage === "claimed" || tracked.stage === "ready");
      if (!isUnstarted && comparePlaces(tracked.place, place) <= 0) this.#acknowledged(tracked.place, tracked);
    }
    this.#parts.onSettled();
  }

  /** Counts the failure of an attempt, unless it is counted. Returns the message if it is due at once. */
  #fail(tracked: Tracked, cause: FailureCause, delayMsMax = Number.POSITIVE_INFINITY): Tracked[] {
    if (this.#unqueue(tracked)) this.#copies.add(tracked, tracked.message as ReceivedMessage);
    const { options } = this.partition;
    if (tracked.failure?.isCounted !== true) tracked.failures++;
    tracked.failure = { cause, isCounted: true };
    const waits = cause === "negative" || (cause === "aborted" && options.delaysAborted);
    const delayMs = waits ? Math.min(negativeAckDelayMs(options, this.#failuresOf(tracked) - 1), delayMsMax) : 0;
    this.#enter(tracked, tracked.isKept || this.#canRedeliver ? "waiting" : "released");
    this.#settle(tracked.place);
    if (tracked.stage !== "waiting") return [];
    const isUrgent = tracked.isKept && (this.#isExhausted(tracked) || tracked.processor?.isStopped === true);
    if (!waits || isUrgent) return [tracked];
    this.#timers.add(tracked, delayMs, tracked);
    return [];
  }

  #expire(tracked: Tracked): Tracked[] {
    if (tracked.message !== undefined) tracked.message.note = EXPIRED;
    tracked.attempt = undefined;
    return this.#fail(tracked, "timeout");
  }

  #onDue(due: readonly Tracked[]): void {
    const failed: Tracked[] = [];
    for (const tracked of due) {
      if (tracked.stage === "application") failed.push(...this.#expire(tracked));
      else if (tracked.stage === "requested") this.#enter(tracked, "released");
      else failed.push(tracked);
    }
    this.#retry(failed);
  }

  /** Starts the next attempt of failed messages whose delays have passed, or sends them to the dead-letter topic. */
  #retry(due: readonly Tracked[]): void {
    if (due.length === 0) return;
    const [local, missing]: [Tracked[], Tracked[]] = [[], []];
    for (const tracked of due) {
      if (tracked.stage !== "waiting") continue;
      if (this.#isExhausted(tracked)) void this.#deadLetter(tracked);
      else if (this.#rewinding.has(tracked)) this.#enter(tracked, "requested");
      else if (tracked.isKept && tracked.processor?.isStopped !== true) {
        this.#renew(tracked);
        this.#enter(tracked, "ready");
      } else if (tracked.isKept || this.#copies.has(tracked)) local.push(tracked);
      else if (tracked.isComing) this.#enter(tracked, "requested");
      else missing.push(tracked);
    }
    this.#requeue(local);
    this.#request(this.#withFinishedBatches(missing));
  }

  /** Replaces the delivery of a failed message with the next one. */
  #renew(tracked: Tracked): void {
    const redeliveryCount = this.#isShared ? Math.max(tracked.failures, tracked.redeliveries) : 0;
    this.#link(tracked, (tracked.message as ReceivedMessage).again(redeliveryCount));
  }

  /** Adds messages that this client has to the receiver queue again, in order. */
  #requeue(returned: readonly Tracked[]): void {
    if (returned.length === 0) return;
    const messages: ReceivedMessage[] = [];
    for (const tracked of returned.toSorted((a, b) => comparePlaces(a.place, b.place))) {
      if (tracked.failure === undefined) this.#parts.inbox.onReturned(tracked.message as ReceivedMessage);
      else this.#renew(tracked);
      const message = tracked.message as ReceivedMessage;
      this.#unsettled.settle(message);
      this.#enter(tracked, "queued");
      this.partition.returned(message);
      messages.push(message);
    }
    this.#parts.inbox.putBack(messages);
    this.#parts.onSettled();
  }

  /** Removes a message from the receiver queue. Returns whether it was there. */
  #unqueue({ stage, message }: Tracked): boolean {
    if (message === undefined || (stage !== "claimed" && stage !== "queued")) return false;
    const { inbox } = this.#parts;
    if (stage === "claimed") inbox.queue.unclaim(message);
    else if (inbox.discard((queued) => queued === message).length === 0) return false;
    this.partition.skipped(1);
    return true;
  }

  /**
   * Postpones the messages whose batches a Key_Shared consumer is still receiving, and returns the others. The broker
   * redelivers whole batches, after the messages that are already in the queue. So the rest of the batch would arrive
   * after later messages with the same keys.
   */
  #withFinishedBatches(due: readonly Tracked[]): readonly Tracked[] {
    const isAffected = ({ place, failure }: Tracked): boolean => place.batchSize > 1 && failure?.cause !== "timeout";
    if (this.partition.options.type !== "Key_Shared" || !due.some(isAffected)) return due;
    const unfinished = new Set<string>();
    for (const { entry } of this.queued()) if (entry.started) unfinished.add(entryKey(entry));
    const waits = (tracked: Tracked): boolean => isAffected(tracked) && unfinished.has(entryKey(tracked.place));
    for (const tracked of due.filter(waits)) this.#timers.add(tracked, UNFINISHED_BATCH_MS, tracked);
    return due.filter((tracked) => !waits(tracked));
  }

  #request(due: readonly Tracked[]): void {
    for (const isTimeout of [false, true]) {
      const places = due.filter(({ failure }) => (failure?.cause === "timeout") === isTimeout).map((t) => t.place);
      if (places.length > 0) this.#parts.hooks.redelivering(this.partition, places, isTimeout);
    }
    for (const tracked of due) if (!tracked.isOver) this.#enter(tracked, "requested");
    this.#tracked.indexAll();
    this.partition.redelivery.request(due.map(({ place }) => place));
  }

  async #store(tracked: Tracked, store: () => Promise<void>): Promise<void> {
    this.#unqueue(tracked);
    this.#tracked.index(tracked);
    this.#enter(tracked, "forwarding");
    await store();
  }

  /** Moves a message that has failed too often to the dead-letter topic. Never rejects. */
  async #deadLetter(tracked: Tracked): Promise<void> {
    const { context, letters } = this.#parts;
    const message = tracked.message as ReceivedMessage;
    try {
      await this.#store(tracked, () => letters.sendDead(message));
      if (tracked.stage === "forwarding") await this.acknowledge(message);
    } catch (error) {
      context.logger.warn(
        `${message.topic}: cannot send ${message.messageId} to the dead-letter topic, so it is tried again: ${String(error)}`,
      );
      if (tracked.stage !== "forwarding") return;
      if (!tracked.isKept) return this.#request([tracked]);
      this.#enter(tracked, "waiting");
      this.#timers.add(tracked, negativeAckDelayMs(this.partition.options, tracked.failures - 1), tracked);
    }
  }

  // ---- transactions

  async #acknowledgeIn(target: AckPlace, pending: NonNullable<Tracked["pending"]>): Promise<void> {
    const { acknowledger, topic, options } = this.partition;
    const { transaction, cumulative } = pending;
    const place = acknowledger.complete(target);
    const tracked = this.#join(target, place, pending);
    try {
      await transaction.acknowledge(topic, options.subscription, async () => {
        await acknowledger.acknowledgeIn(transaction.id, place, cumulative);
        if (cumulative) this.#coveredBy(transaction, place);
        else this.#settle(place);
      });
    } catch (error) {
      if (tracked?.stage !== "transaction" || tracked.pending !== pending) throw error;
      // Another attempt is useless if an earlier one has acknowledged the message, although its result was lost.
      if (!cumulative && /already acked/.test(toPulsarError(error).message)) this.#acknowledged(place, tracked);
      else this.#retry(this.#undo(tracked, pending.rewinds ? "aborted" : "negative"));
      throw error;
    }
  }

  /** Moves a message into a transaction. Returns `undefined` if its state does not depend on this transaction. */
  #join(target: AckPlace, place: AckPlace, pending: NonNullable<Tracked["pending"]>): Tracked | undefined {
    const found = this.#find(target);
    if (found?.stage === "transaction" || found?.stage === "forwarding" || this.#isOfOldCluster(target))
      return undefined;
    if (found === undefined && !pending.rewinds && !this.#unsettled.has(place)) return undefined;
    const tracked = found ?? this.#track(target instanceof ReceivedMessage ? target : place);
    const { transaction } = pending;
    if (!this.#transactions.has(transaction) && transaction.state === "OPEN") {
      this.#transactions.set(transaction, []);
      transaction.onEnd((outcome) => this.#onEnd(transaction, outcome));
    }
    this.#transactions.get(transaction)?.push(tracked);
    this.#unqueue(tracked);
    Object.assign(tracked, { pending, failure: undefined, isRepeated: false, isComing: false });
    this.#copies.delete(tracked);
    // The broker would redeliver the message after those in the queue. With a copy, it keeps its place.
    if (!this.#isShared && !pending.rewinds && tracked.message !== undefined)
      this.#copies.add(tracked, tracked.message);
    this.#enter(tracked, "transaction");
    return tracked;
  }

  /** Records a transaction's cumulative acknowledgement, which now stands for the earlier messages. */
  #coveredBy(transaction: CoordinatedTransaction, place: AckPlace): void {
    this.#unsettled.settleUpTo(place);
    for (const tracked of this.#tracked.all()) {
      const { stage, pending, attempt } = tracked;
      const isReplaced = stage === "transaction" && pending?.transaction === transaction && pending.cumulative;
      const isIdle = attempt === undefined && (stage === "application" || isReplaced);
      if (isIdle && comparePlaces(tracked.place, place) < 0) this.#leave(tracked);
    }
    this.#parts.onSettled();
  }

  #onEnd(transaction: CoordinatedTransaction, outcome: TransactionOutcome): void {
    const members = this.#transactions.get(transaction) ?? [];
    this.#transactions.delete(transaction);
    const due: Tracked[] = [];
    for (const tracked of members) {
      const { stage, pending, place } = tracked;
      if (stage !== "transaction" || pending?.transaction !== transaction) continue;
      if (outcome === "committed") {
        this.partition.acknowledger.onCommitted(place, pending.cumulative);
        if (pending.cumulative) this.#acknowledgedUpTo(place);
        else this.#acknowledged(place, tracked);
        continue;
      }
      // If the commit may have succeeded, only the broker knows whether the message needs another attempt.
      if (outcome === "unknown" && !tracked.isRepeated) this.#copies.delete(tracked);
      tracked.isComing =
        outcome === "aborted" && !pending.rewinds && (!tracked.isRepeated || this.#copies.has(tracked));
      due.push(...this.#undo(tracked, tracked.failure?.cause ?? "aborted"));
    }
    this.#retry(due);
  }

  /** Fails a message that its transaction has not acknowledged. A running handler can still decide about it. */
  #undo(tracked: Tracked, cause: FailureCause): Tracked[] {
    const rewinds = tracked.pending?.rewinds === true && this.#canRedeliver;
    if (rewinds) {
      // The next cumulative acknowledgement would include this message and those before it.
      this.#rewinding.add(tracked);
      this.partition.redelivery.suspend();
    }
    if (tracked.attempt === undefined) return this.#fail(tracked, cause);
    tracked.failure = { cause, isCounted: false };
    this.#unsettled.add(tracked.place);
    this.#withApplication(tracked);
    return [];
  }

  // ---- deliveries and their states

  /** Returns whether a delivery goes to the receiver queue. Otherwise, an earlier one of the message is in progress. */
  #admits(message: ReceivedMessage): boolean {
    if (this.#repeated.isAcknowledged(message)) {
      this.partition.acknowledger.repeat(message);
      return false;
    }
    // The application gets a message again that it still has, unless it settles the first delivery before that.
    const isSecond = this.#repeated.followsAborts && this.#unsettled.has(message);
    const tracked = this.#tracked.get(message) ?? (isSecond ? this.#track(message) : undefined);
    if (tracked === undefined) return true;
    this.#tracked.index(tracked);
    countRedeliveries(tracked, message);
    const { stage, attempt, isComing, failure } = tracked;
    if (
      stage === "requested" ||
      (stage === "application" && attempt === undefined && !isComing && !this.#timers.has(tracked))
    ) {
      tracked.isComing = false;
      this.#link(tracked, message);
      this.#enter(tracked, "queued");
      return true;
    }
    tracked.isRepeated = true;
    // A message with an ack timeout keeps its time, although another message of its batch has failed.
    if (stage === "application" && attempt === undefined && !isComing) this.#copies.add(tracked, message);
    const isNeeded =
      stage === "waiting" || stage === "transaction" || (stage === "application" && failure !== undefined);
    if (!isNeeded || tracked.isKept) return false;
    if (this.#copies.add(tracked, message)) this.#link(tracked, message);
    else tracked.isComing = false;
    return false;
  }

  #track(target: AckPlace): Tracked {
    const tracked = this.#tracked.add(new Tracked(target, undefined));
    tracked.stage = "application";
    if (!(target instanceof ReceivedMessage)) return tracked;
    this.#link(tracked, target);
    countRedeliveries(tracked, target);
    return tracked;
  }

  #link(tracked: Tracked, message: ReceivedMessage): void {
    tracked.place = message;
    tracked.message = message;
    message.note = tracked;
  }

  /** Returns the state of a message, if it has one. */
  #find(target: AckPlace): Tracked | undefined {
    if (this.#tracked.isEmpty) return undefined;
    const note = target instanceof ReceivedMessage ? target.note : undefined;
    if (note instanceof Tracked && !note.isOver) return note;
    if (!(target instanceof ReceivedMessage) || note !== undefined) this.#tracked.indexAll();
    return this.#tracked.get(target);
  }

  /** Returns the state that a delivery continues on its way to the application, if any. */
  #resumed(message: ReceivedMessage): Tracked | undefined {
    const { note } = message;
    if (note instanceof Tracked && note.message === message && !note.isOver) return note;
    const tracked = this.#tracked.get(message);
    if (tracked === undefined || tracked.attempt !== undefined || tracked.isKept) return undefined;
    if (tracked.stage !== "application" && tracked.stage !== "waiting" && tracked.stage !== "requested")
      return undefined;
    this.#link(tracked, message);
    return tracked;
  }

  /** Returns a position and the received, unacknowledged messages before it. */
  #upTo(place: AckPlace): AckPlace[] {
    const failed = this.#tracked
      .all()
      .filter((tracked) => tracked.failure !== undefined && !this.#unsettled.has(tracked.place));
    const received = [...this.#unsettled, ...failed.map((tracked) => tracked.place)];
    return [...received.filter((one) => comparePlaces(one, place) < 0), place];
  }

  #settle(place: AckPlace): void {
    this.#unsettled.settle(place);
    this.#parts.onSettled();
  }

  /** Returns the number of failed attempts. A kept message also counts those before it went through the retry topic. */
  #failuresOf({ failures, isKept, message }: Tracked): number {
    return failures + (isKept && message !== undefined ? retriesOf(message) : 0);
  }

  #isExhausted(tracked: Tracked): boolean {
    return tracked.message !== undefined && this.#failuresOf(tracked) > this.#failuresMax;
  }

  /** Whether the broker delivers received messages again after a reconnection. */
  get #comesAgain(): boolean {
    return this.#canRedeliver && this.partition.options.durable;
  }

  /** Returns whether the broker has taken a delivery back. */
  #isStale(message: ReceivedMessage): boolean {
    return this.#comesAgain && message.entry.generation !== this.partition.generation;
  }

  /**
   * Returns whether a message was delivered before its topic was migrated to another cluster. The subscription had no
   * backlog left then, and the message's id may belong to another message now.
   */
  #isOfOldCluster(target: AckPlace): boolean {
    return target instanceof ReceivedMessage && target.entry.migrations !== this.partition.migrations;
  }
}

/**
 * Adds the failures in other consumers, while the broker had the message. One redelivery is this consumer's own: either its failure is counted, or another
 * message of the batch has caused it.
 */
function countRedeliveries(tracked: Tracked, { entry: { redeliveryCount } }: ReceivedMessage): void {
  if (tracked.redeliveries < 0) tracked.failures = Math.max(tracked.failures, redeliveryCount);
  else if (tracked.stage === "requested") tracked.failures += Math.max(0, redeliveryCount - tracked.redeliveries - 1);
  tracked.redeliveries = redeliveryCount;
}
