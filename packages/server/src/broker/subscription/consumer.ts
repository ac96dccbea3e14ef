import { CommandSubscribeSubType, isBatchSize, ServerError } from "@pulsewire/protocol";
import type { EntrySource, ManagedCursor } from "../../managed-ledger/index.ts";
import type { Position } from "../../managed-ledger/position.ts";
import type { Destination } from "../addresses/broker-urls.ts";
import { BrokerError } from "../broker-error.ts";
import type { AttachedConsumer, PendingAck } from "./attached-consumer.ts";
import { type ConsumerTimes, newConsumerTimes } from "./consumer-times.ts";
import {
  type AckRequest,
  type ConsumerOptions,
  type ConsumerStats,
  type Delivery,
  NOT_DRAINING,
  type SubscriptionContext,
} from "./contracts.ts";
import type { Dispatcher } from "./dispatch/dispatcher.ts";
import { PositionMap } from "./dispatch/position-map.ts";
import { NO_HASH } from "./dispatch/replay-queue.ts";
import type { EndNotices } from "./end-notices.ts";
import type { TransactionId } from "./transaction-id.ts";

/** What a consumer needs from its subscription. */
export interface ConsumerOwner {
  readonly name: string;
  readonly cursor: ManagedCursor;
  readonly entries: EntrySource;
  readonly context: SubscriptionContext;
  /** When messages were last delivered and acknowledged, in ms since 1970. */
  readonly lastConsumedMs: number;
  readonly lastAckedMs: number;
  /** Returns the consumer that has received an entry but not acknowledged it, if any. */
  ownerOf(position: Position): AttachedConsumer | undefined;
  /** Called after each delivery. */
  delivered(entries: number, messages: number, bytes: number): void;
  /** Called after each acknowledgement. */
  acknowledged(): void;
  removeConsumer(consumer: AttachedConsumer): void;
  readonly consumers: readonly AttachedConsumer[];
  readonly endNotices: EndNotices;
}

/** One consumer of a subscription: its permits, its pending acknowledgements and its statistics. */
export class DispatchedConsumer implements AttachedConsumer {
  readonly options: ConsumerOptions;
  readonly subscription: ConsumerOwner;
  readonly pendingAcks: PositionMap<PendingAck> = new PositionMap();
  readonly #dispatcher: Dispatcher;
  readonly #connectedSinceMs: number;
  readonly #joinedAt: Position;
  #permits = 0;
  #permitsWhileBlocked = 0;
  #unackedMessages = 0;
  #blocked = false;
  #epoch: number | undefined;
  #endOfTopicSent = false;
  #leaving = false;
  #closed = false;
  #entriesOut = 0;
  #messagesOut = 0;
  #bytesOut = 0;
  #messagesAcked = 0;
  #redelivered = 0;
  readonly #times: ConsumerTimes = newConsumerTimes();

  constructor(subscription: ConsumerOwner, dispatcher: Dispatcher, options: ConsumerOptions) {
    this.subscription = subscription;
    this.options = options;
    this.#dispatcher = dispatcher;
    this.#epoch = options.consumerEpoch;
    this.#connectedSinceMs = subscription.context.clock.now();
    this.#joinedAt = subscription.cursor.readPosition;
  }

  /** Whether messages are acknowledged individually. Only then are pending entries tracked. */
  get individual(): boolean {
    const { type } = this.options;
    return type === CommandSubscribeSubType.Shared || type === CommandSubscribeSubType.Key_Shared;
  }

  get permits(): number {
    return this.#permits;
  }

  get unackedMessages(): number {
    return this.#unackedMessages;
  }

  get unackedRoom(): number {
    const max = this.subscription.context.maxUnackedMessagesPerConsumer;
    return max > 0 ? max - this.#unackedMessages : Number.POSITIVE_INFINITY;
  }

  get closed(): boolean {
    return this.#closed;
  }

  get available(): boolean {
    const hasRoom = this.#permits > 0 && !this.#blocked && this.unackedRoom > 0;
    return hasRoom && this.options.session.writable && !this.#leaving;
  }

  flow(messages: number): void {
    if (messages <= 0 || this.#closed) return;
    this.#times.lastConsumedFlowTimestamp = this.subscription.context.clock.now();
    this.#times.firstConsumedFlowTimestamp ||= this.#times.lastConsumedFlowTimestamp;
    if (this.#blocked) this.#permitsWhileBlocked += messages;
    else {
      this.#permits += messages;
      this.#dispatcher.consumerReady(this);
    }
  }

  onWritable(): void {
    if (!this.#closed) this.#dispatcher.consumerReady(this);
  }

  send(deliveries: readonly Delivery[], hashes?: readonly number[]): void {
    let messages = 0;
    let bytes = 0;
    for (let i = 0; i < deliveries.length; i++) {
      const { entry, ackSet } = deliveries[i] as Delivery;
      const batchSize = entry.messageCount;
      const count = ackSet === undefined ? batchSize : countBits(ackSet);
      messages += count;
      bytes += entry.data.length;
      if (this.individual) {
        const hash = hashes?.[i] ?? NO_HASH;
        this.pendingAcks.set(entry, { messages: count, batchSize, hash });
      }
    }
    this.#bytesOut += bytes;
    this.#entriesOut += deliveries.length;
    this.#messagesOut += messages;
    this.#permits -= messages;
    if (this.individual) this.#addUnacked(messages);
    this.subscription.delivered(deliveries.length, messages, bytes);
    this.#times.lastConsumedTimestamp = this.subscription.lastConsumedMs;
    this.#times.firstMessagesSentTimestamp ||= this.subscription.lastConsumedMs;
    this.options.session.deliver(this.options.consumerId, deliveries, this.#epoch);
  }

  acknowledge(acks: readonly AckRequest[]): void {
    const nowMs = this.subscription.context.clock.now();
    for (const ack of acks) this.#acknowledgeOne(ack, nowMs);
    this.#acknowledged();
  }

  async acknowledgeInTransaction(id: TransactionId, acks: readonly AckRequest[], cumulative: boolean): Promise<void> {
    const { transactions } = this.subscription.context;
    if (transactions === undefined)
      throw new BrokerError(ServerError.NotAllowedError, "Transactions are not supported");
    const held = acks.map(({ position, ackSet, batchSize }) => {
      const known = this.#holderOf(position).pendingAcks.get(position)?.batchSize ?? batchSize;
      const size = known ?? (ackSet === undefined ? 1 : ackSet.length * 64);
      if (isBatchSize(size)) return { position, ackSet, batchSize: size };
      throw new BrokerError(ServerError.NotAllowedError, `A batch cannot have ${size} messages`);
    });
    if (!cumulative) return transactions.hold(id, held, this.#held.bind(this));
    this.#checkCumulative();
    for (const ack of held) await transactions.holdCumulative(id, ack);
  }

  /** Called when a transaction holds messages. They no longer count as unacknowledged. */
  #held(position: Position, messages: number, isWhole: boolean): void {
    const holder = this.#holderOf(position);
    const pending = holder.pendingAcks.get(position);
    if (pending === undefined) return;
    holder.settle(position, pending, isWhole ? pending.messages : Math.min(messages, pending.messages), isWhole);
  }

  /** Returns the consumer that has received an entry. Usually, that is this consumer. */
  #holderOf(position: Position): AttachedConsumer {
    return this.pendingAcks.has(position) ? this : (this.subscription.ownerOf(position) ?? this);
  }

  #acknowledgeOne({ position, ackSet }: AckRequest, nowMs: number): void {
    const owner = this.#holderOf(position);
    const pending = owner.pendingAcks.get(position);
    const { cursor } = this.subscription;
    const kept = ackSet !== undefined && this.#notesPartsOf(position) ? "until closed" : undefined;
    const outcome = cursor.acknowledge(position, ackSet, pending?.batchSize, kept, nowMs);
    this.subscription.entries.acknowledged?.(position, ackSet, false);
    this.#dispatcher.resetRedeliveryCount?.(position);
    this.#messagesAcked += outcome.messages;
    if (pending === undefined) {
      if (outcome.completed) this.#dispatcher.acknowledged(position, NO_HASH, 0, true);
      return;
    }
    const done = outcome.completed || cursor.isAcknowledged(position) || cursor.hasAllParts(position);
    const messages = done ? pending.messages : Math.min(outcome.messages, pending.messages);
    owner.settle(position, pending, messages, done);
  }

  /** Returns whether the acknowledged part of a batch is remembered even without batch indexes. */
  #notesPartsOf(position: Position): boolean {
    const { batchParts = "combined", transactions } = this.subscription.context;
    // If a transaction holds other messages of the batch, its abort must not bring these back.
    return this.individual && (batchParts !== "combined" || transactions?.unheld(position, undefined) !== undefined);
  }

  settle(position: Position, pending: PendingAck, messages: number, done: boolean): void {
    pending.messages -= messages;
    if (done) this.pendingAcks.delete(position);
    this.#removeUnacked(messages);
    this.#dispatcher.acknowledged(position, pending.hash, messages, done);
    this.unblock();
  }

  acknowledgeCumulative({ position, ackSet }: AckRequest): void {
    this.#checkCumulative();
    this.subscription.cursor.acknowledgeCumulative(position, ackSet);
    this.subscription.entries.acknowledged?.(position, ackSet, true);
    this.#acknowledged();
  }

  #acknowledged(): void {
    this.subscription.acknowledged();
    this.#times.lastAckedTimestamp = this.subscription.lastAckedMs;
  }

  #checkCumulative(): void {
    if (!this.individual) return;
    throw new BrokerError(
      ServerError.NotAllowedError,
      `Cumulative acknowledgement is not allowed on the shared subscription ${this.subscription.name}`,
    );
  }

  flushAcknowledgements(): Promise<void> {
    return this.subscription.cursor.flush();
  }

  redeliver(positions: readonly Position[] | undefined, consumerEpoch: number | undefined): void {
    if (this.#closed) return;
    if (consumerEpoch !== undefined) this.#epoch = consumerEpoch;
    this.#blocked = false;
    if (positions === undefined) {
      this.#redelivered += this.#unackedMessages;
      this.#dispatcher.redeliverAll(this);
    } else {
      this.#redelivered += positions.length;
      this.#dispatcher.redeliver(this, positions);
    }
    if (this.unackedRoom <= 0) this.#blocked = true;
    this.#releaseBlockedPermits();
  }

  heldEntries(): readonly Position[] {
    return this.pendingAcks.sortedPositions();
  }

  release(position: Position): PendingAck | undefined {
    const pending = this.pendingAcks.get(position);
    if (pending === undefined) return undefined;
    this.pendingAcks.delete(position);
    this.#removeUnacked(pending.messages);
    return pending;
  }

  stopDelivery(): void {
    this.#leaving = true;
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#leaving = true;
    this.subscription.removeConsumer(this);
  }

  disconnect(next?: Destination): void {
    if (this.#closed) return;
    this.options.session.closeConsumer(this.options.consumerId, next);
    this.close();
  }

  notifyEndOfTopic(): void {
    if (this.#endOfTopicSent || this.#closed) return;
    this.#endOfTopicSent = true;
    if (!this.subscription.endNotices.take(this.options.consumerName, this.subscription.consumers.length)) return;
    this.options.session.reachedEndOfTopic(this.options.consumerId);
  }

  get counters(): Pick<ConsumerStats, "msgOutCounter" | "bytesOutCounter" | "redeliveredCounter"> {
    return {
      msgOutCounter: this.#messagesOut,
      bytesOutCounter: this.#bytesOut,
      redeliveredCounter: this.#redelivered,
    };
  }

  stats(): ConsumerStats {
    const { options } = this;
    return {
      consumerId: options.consumerId,
      consumerName: options.consumerName,
      availablePermits: this.#permits,
      unackedMessages: this.#unackedMessages,
      blockedOnUnackedMessages: this.#blocked,
      messagesPerEntry: this.#entriesOut === 0 ? 0 : Math.round(this.#messagesOut / this.#entriesOut),
      messageAckCounter: this.#messagesAcked,
      connectedSinceMs: this.#connectedSinceMs,
      joinedAt: this.#joinedAt,
      address: options.session.remoteAddress,
      clientVersion: options.session.clientVersion,
      role: options.session.role,
      metadata: options.metadata,
      keyHashRanges: this.#dispatcher.keyHashRanges(this),
      times: this.#times,
      drainingHashes:
        this.#dispatcher.drainingHashes && (() => this.#dispatcher.drainingHashes?.(this) ?? NOT_DRAINING),
      // At the start of a literal, a spread makes each further field slow.
      ...this.counters,
    };
  }

  #addUnacked(messages: number): void {
    this.#unackedMessages += messages;
    if (this.unackedRoom <= 0) this.#blocked = true;
  }

  #removeUnacked(messages: number): void {
    this.#unackedMessages = Math.max(0, this.#unackedMessages - messages);
  }

  unblock(): void {
    // The limit may have been lowered.
    if (this.unackedRoom <= 0) this.#blocked = true;
    if (!this.#blocked) return;
    const max = this.subscription.context.maxUnackedMessagesPerConsumer;
    if (max > 0 && this.#unackedMessages > max / 2) return;
    this.#blocked = false;
    this.#releaseBlockedPermits();
  }

  #releaseBlockedPermits(): void {
    this.#permits += this.#permitsWhileBlocked;
    this.#permitsWhileBlocked = 0;
    this.#dispatcher.consumerReady(this);
  }
}

function countBits(words: readonly { low: number; high: number }[]): number {
  let count = 0;
  for (const { low, high } of words) count += popCount(low) + popCount(high);
  return count;
}

function popCount(word: number): number {
  let x = word - ((word >>> 1) & 0x55555555);
  x = (x & 0x33333333) + ((x >>> 2) & 0x33333333);
  return Math.imul((x + (x >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}
