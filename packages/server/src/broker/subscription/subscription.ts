import { CommandSubscribeSubType, ServerError } from "@pulsewire/protocol";
import { pause } from "@pulsewire/runtime";
import {
  type Entry,
  type EntrySource,
  type ManagedCursor,
  ManagedLedgerError,
  storeCompactedProgress,
} from "../../managed-ledger/index.ts";
import type { AckSet } from "../../managed-ledger/managed-ledger.ts";
import { comparePositions, EARLIEST_POSITION, type Position } from "../../managed-ledger/position.ts";
import { isArchived } from "../../offload/offload-error.ts";
import type { Destination } from "../addresses/broker-urls.ts";
import { BrokerError } from "../broker-error.ts";
import { DispatchPacing } from "../limits/dispatch-pacing.ts";
import type { AttachedConsumer } from "./attached-consumer.ts";
import { type ConsumerOwner, DispatchedConsumer } from "./consumer.ts";
import type {
  BrokerConsumer,
  ConsumerOptions,
  Subscription,
  SubscriptionContext,
  SubscriptionStats,
  SubscriptionType,
} from "./contracts.ts";
import { ClassicKeySharedDispatcher } from "./dispatch/classic-key-shared-dispatcher.ts";
import type { DispatchedSubscription } from "./dispatch/dispatched-subscription.ts";
import type { Dispatcher } from "./dispatch/dispatcher.ts";
import { isByBucket } from "./dispatch/key-selector.ts";
import { KeySharedDispatcher } from "./dispatch/key-shared-dispatcher.ts";
import { PositionMap } from "./dispatch/position-map.ts";
import { NO_HASH } from "./dispatch/replay-queue.ts";
import { SharedDispatcher } from "./dispatch/shared-dispatcher.ts";
import { SingleActiveDispatcher } from "./dispatch/single-active-dispatcher.ts";
import { EndNotices } from "./end-notices.ts";
import { ReadPacing } from "./read-pacing.ts";
import { isReplicated, ownProperties } from "./replicated-state.ts";
import type { TransactionAcks } from "./subscription-transactions.ts";

type State = "open" | "seeking" | "closed";

/** The implementation of `Subscription`. */
export class PersistentSubscription implements Subscription, DispatchedSubscription, ConsumerOwner {
  readonly name: string;
  readonly cursor: ManagedCursor;
  entries: EntrySource;
  readonly context: SubscriptionContext;
  /** Limits reads after failures. */
  readonly reads: ReadPacing;
  /** Limits the rate of deliveries. */
  readonly rates: DispatchPacing;
  readonly endNotices: EndNotices;
  #state: State = "open";
  #dispatcher: Dispatcher | undefined;
  /** Whether the consumers stay connected when the subscription closes. */
  #keepsConsumers = false;
  /** Set while another cluster takes over the subscription. */
  #moving: Promise<void> | undefined;
  /** Whether another cluster delivers the unacknowledged messages. Undefined if this has not been tried. */
  #rest: "moved" | "stays" | undefined;
  #messagesOut = 0;
  #bytesOut = 0;
  #redelivered = 0;
  lastConsumedMs = 0;
  lastAckedMs = 0;
  #expired = 0;
  #lastExpiredMs = 0;

  constructor(context: SubscriptionContext, name: string, cursor: ManagedCursor) {
    this.context = context;
    this.name = name;
    this.cursor = cursor;
    this.entries = cursor;
    this.reads = new ReadPacing({
      clock: context.clock,
      onRetry: () => this.notify(),
      onFailing: (error) => context.onError?.(this.#readError(error)),
    });
    this.endNotices = new EndNotices(context.clock);
    this.rates = new DispatchPacing({
      clock: context.clock,
      limits: () => context.dispatchLimits?.() ?? [],
      applies: () => context.dispatchLimitsApply?.() ?? true,
      countsBatches: () => context.countsBatches ?? false,
      onReady: () => this.notify(),
    });
  }

  policiesChanged(): void {
    this.context.policiesChanged?.();
    this.rates.changed();
    if (this.#state === "open") this.#dispatcher?.limitsChanged?.();
  }

  get consumers(): readonly AttachedConsumer[] {
    return this.#dispatcher?.consumers ?? [];
  }

  get type(): SubscriptionType | undefined {
    return this.consumers.length > 0 ? this.#dispatcher?.type : undefined;
  }

  addConsumer(options: ConsumerOptions): BrokerConsumer {
    if (this.#state !== "open") {
      throw new BrokerError(ServerError.ServiceNotReady, `Subscription ${this.name} is ${this.#state}`);
    }
    if (this.#dispatcher === undefined || this.#dispatcher.type !== options.type) {
      if (this.consumers.length > 0) {
        throw new BrokerError(ServerError.ConsumerBusy, "Subscription is of different type");
      }
      this.#dispatcher = this.#createDispatcher(options);
    }
    this.#selectEntries(options);
    const consumer = new DispatchedConsumer(this, this.#dispatcher, options);
    this.#dispatcher.addConsumer(consumer);
    this.cursor.touch();
    return consumer;
  }

  /** Consumers with `readCompacted` get only the last message of each key. */
  #selectEntries({ type, readCompacted, startMessageId }: ConsumerOptions): void {
    // Keep the source that is being read, because a new one would start again at the first unacknowledged entry.
    const isSame = readCompacted === (this.entries !== this.cursor);
    if (this.consumers.length > 0 && (isSame || type === CommandSubscribeSubType.Exclusive)) return;
    if (!readCompacted) storeCompactedProgress(this.cursor, undefined);
    const start = this.cursor.durable || startMessageId === undefined ? undefined : positionBefore(startMessageId);
    this.entries = readCompacted ? (this.context.compactedSource?.(this.cursor, start) ?? this.cursor) : this.cursor;
  }

  removeConsumer(consumer: AttachedConsumer): void {
    const { msgOutCounter, bytesOutCounter, redeliveredCounter } = consumer.counters;
    this.#messagesOut += msgOutCounter;
    this.#bytesOut += bytesOutCounter;
    this.#redelivered += redeliveredCounter;
    this.#dispatcher?.removeConsumer(consumer);
    this.cursor.touch();
  }

  notify(): void {
    if (this.#state === "open") this.#dispatcher?.notify();
  }

  topicTerminated(): void {
    this.checkEndOfTopic();
  }

  get isFinished(): boolean {
    return this.#rest === "moved" || this.cursor.backlogEntries === 0;
  }

  get moving(): Promise<void> | undefined {
    return this.#moving;
  }

  /** Notifies the consumers of a terminated topic once everything is acknowledged, or moves them to another cluster. */
  checkEndOfTopic(): void {
    const { cursor, context } = this;
    if (context.ledger.terminatedAt === undefined || cursor.hasMoreEntries() || this.#moving !== undefined) return;
    if (context.migratedTo !== undefined) {
      if (this.isFinished || this.#canLeaveRest) this.#migrate(context.migratedTo);
    } else if (this.isFinished && context.isMoving !== true) {
      for (const consumer of this.consumers) consumer.notifyEndOfTopic();
    }
  }

  /**
   * Whether all unacknowledged messages are delayed or wait for redelivery. The other cluster can then deliver them,
   * because no consumer or transaction is working on them.
   */
  get #canLeaveRest(): boolean {
    const { delayedMessages = 0, waitingEntries = 0 } = this.#dispatcher ?? {};
    return this.#rest === undefined && delayedMessages + waitingEntries === this.cursor.backlogEntries;
  }

  #migrate(cluster: Destination): void {
    const { isFinished } = this;
    const handingOver = this.context.handOver?.();
    if (handingOver === undefined) {
      if (isFinished) this.disconnectConsumers(cluster);
      return;
    }
    for (const consumer of this.consumers) consumer.stopDelivery();
    this.#moving = handingOver.then((hasMoved) => {
      this.#moving = undefined;
      if (!isFinished) this.#rest = hasMoved ? "moved" : "stays";
      // Consumers that have to stay reconnect to this cluster, and receive the rest.
      this.disconnectConsumers(hasMoved ? cluster : undefined);
    });
  }

  skipHidden(entry: Entry): boolean {
    const { transactions } = this.context;
    let isMarker = false;
    let hidden: boolean;
    try {
      isMarker = !entry.isPlain && entry.metadata.markerType !== undefined;
      hidden = isMarker || transactions?.isAborted(entry) === true;
    } catch {
      // Skip an entry with unreadable metadata. Otherwise, it would block the subscription forever.
      hidden = true;
    }
    if (hidden) {
      if (isMarker) this.context.onMarker?.(entry);
      this.cursor.acknowledge(entry);
      this.context.onAcknowledged?.(this);
    }
    if (hidden) return true;
    const isTaken =
      this.cursor.hasAllParts(entry) || transactions?.holdsAll(entry, this.cursor.ackSetOf(entry)) === true;
    return isTaken && (this.context.batchParts !== "repeated" || entry.messageCount === 1);
  }

  ackSetOf(entry: Entry): AckSet | undefined {
    const ackSet = this.cursor.ackSetOf(entry);
    const { transactions } = this.context;
    const left = transactions === undefined ? ackSet : transactions.unheld(entry, ackSet);
    return left === undefined || this.context.batchParts === "repeated" ? undefined : left;
  }

  /** Returns the consumer that has received an entry but not acknowledged it, if any. */
  ownerOf(position: Position): AttachedConsumer | undefined {
    return this.consumers.find((c) => c.pendingAcks.has(position));
  }

  delivered(entries: number, messages: number, bytes: number): void {
    this.rates.delivered(entries, messages, bytes);
    this.lastConsumedMs = this.context.clock.now();
  }

  acknowledged(): void {
    this.lastAckedMs = this.context.clock.now();
    this.context.onAcknowledged?.(this);
    if (this.context.ledger.terminatedAt !== undefined) this.checkEndOfTopic();
  }

  /** Called when a read has failed. Schedules another read unless the subscription is closed. */
  readFailed(error: unknown): void {
    if (this.#state !== "closed") this.reads.failed(error);
  }

  #readError(error: unknown): ManagedLedgerError {
    const detail = error instanceof Error ? error.message : String(error);
    const { topicName } = this.context;
    const advice = isArchived(error)
      ? "Reading is retried"
      : "Reading is retried. If the entry is lost for good, skip it";
    return new ManagedLedgerError(
      "ReadFailed",
      `${topicName}: subscription ${this.name} cannot read messages: ${detail}. ${advice}`,
      { cause: error },
    );
  }

  async seek(position: Position, pauseMs = 0): Promise<void> {
    if (this.#state !== "open") {
      throw new BrokerError(ServerError.ServiceNotReady, `Subscription ${this.name} is ${this.#state}`);
    }
    this.#state = "seeking";
    try {
      this.disconnectConsumers();
      const { compacted, firstPosition } = this.context.ledger;
      const isDeleted = compacted.record !== undefined && position.ledgerId < firstPosition.ledgerId;
      storeCompactedProgress(this.cursor, isDeleted ? positionBefore(position) : undefined);
      await this.cursor.reset(position);
      if (pauseMs > 0) await pause(this.context.clock, pauseMs);
      // Fail if the subscription closed in the meantime, because the new position may be lost.
      this.#throwUnlessSeeking();
      this.#dispatcher?.reset();
      this.reads.moved();
      this.#rest = undefined;
    } finally {
      if (this.#state === "seeking") this.#state = "open";
    }
  }

  #throwUnlessSeeking(): void {
    if (this.#state === "seeking") return;
    throw new BrokerError(
      ServerError.ServiceNotReady,
      `The seek of subscription ${this.name} failed because the subscription was ${this.#state}`,
    );
  }

  stopDelivery(): void {
    this.#keepsConsumers = true;
    for (const consumer of this.consumers) consumer.stopDelivery();
  }

  disconnectConsumers(next?: Destination): void {
    const leaving = [...this.consumers];
    // Stop all deliveries first. Otherwise, the messages of the first disconnected consumer would go to the others,
    // which are disconnected next.
    for (const consumer of leaving) consumer.stopDelivery();
    for (const consumer of leaving) consumer.disconnect(next);
  }

  async commit({ individual, cumulative }: TransactionAcks): Promise<void> {
    const nowMs = this.context.clock.now();
    for (const { position, ackSet, batchSize } of individual) {
      const { completed } = this.cursor.acknowledge(position, ackSet, batchSize, "stored", nowMs);
      this.entries.acknowledged?.(position, ackSet, false);
      this.#dispatcher?.resetRedeliveryCount?.(position);
      if (completed) this.#dispatcher?.acknowledged(position, NO_HASH, 0, true);
    }
    if (cumulative !== undefined) {
      this.cursor.acknowledgeCumulative(cumulative.position, cumulative.ackSet);
      this.entries.acknowledged?.(cumulative.position, cumulative.ackSet, true);
    }
    this.acknowledged();
    await this.cursor.flush();
  }

  redeliver(positions: readonly Position[]): void {
    const delivered = new PositionMap<true>();
    // The dispatcher has not read later entries yet, so it delivers them anyway.
    const { readPosition } = this.cursor;
    for (const position of positions) if (comparePositions(position, readPosition) < 0) delivered.set(position, true);
    if (delivered.size === 0) return;
    const entries = this.entries.readAt(delivered.sortedPositions());
    if (Array.isArray(entries)) this.#dispatcher?.returned(entries);
    else {
      entries.then(
        (read) => this.#dispatcher?.returned(read),
        // Disconnect the consumers. When they reconnect, delivery starts again from the first unacknowledged entry.
        () => this.disconnectConsumers(),
      );
    }
  }

  skip(count: number): void {
    this.cursor.skip(count);
    this.#moved();
  }

  clearBacklog(): void {
    this.cursor.clearBacklog();
    this.#moved();
  }

  async expireBefore(timestampMs: number): Promise<void> {
    const { ledger } = this.context;
    const newest = await ledger.findNewestExpired(this.cursor.markDeleted, timestampMs);
    if (newest !== undefined) this.expireMessages(newest);
  }

  expireMessages(position: Position): void {
    const before = this.cursor.backlogEntries;
    this.expireUpTo(position);
    if (this.cursor.backlogEntries >= before) return;
    this.#expired += before - this.cursor.backlogEntries;
    this.#lastExpiredMs = this.context.clock.now();
  }

  expireUpTo(position: Position): void {
    this.cursor.acknowledgeCumulative(position);
    this.#moved();
    this.acknowledged();
  }

  /** Called after the broker itself has acknowledged entries. */
  #moved(): void {
    storeCompactedProgress(this.cursor, undefined);
    this.reads.moved();
    this.#dispatcher?.acknowledgedElsewhere();
    this.notify();
  }

  stats(): SubscriptionStats {
    const backlog = this.#rest === "moved" ? 0 : this.cursor.backlogEntries;
    const consumers = this.consumers.map((c) => c.stats());
    const sum = (pick: (c: (typeof consumers)[number]) => number): number =>
      consumers.reduce((total, c) => total + pick(c), 0);
    return {
      name: this.name,
      type: this.#dispatcher?.type,
      keySharing: this.#dispatcher?.keySharing,
      msgBacklog: backlog,
      backlogEntries: backlog,
      unackedMessages: this.#dispatcher?.totalUnackedMessages ?? 0,
      msgOutCounter: this.#messagesOut + sum((c) => c.msgOutCounter),
      bytesOutCounter: this.#bytesOut + sum((c) => c.bytesOutCounter),
      redeliveredCounter: this.#redelivered + sum((c) => c.redeliveredCounter),
      blockedOnUnackedMessages: this.#dispatcher?.blockedOnUnackedMessages ?? false,
      msgDelayed: this.#dispatcher?.delayedMessages ?? 0,
      waitingEntries: this.#dispatcher?.waitingEntries ?? 0,
      activeConsumerName: this.#dispatcher?.activeConsumer?.options.consumerName,
      durable: this.cursor.durable,
      readFailures: this.reads.failures,
      readsFail: this.reads.failing,
      waitsForRestore: isArchived(this.reads.failure),
      throttled: this.rates.throttled,
      expiredCounter: this.#expired,
      lastExpireTimestamp: this.#lastExpiredMs,
      droppedCounter: 0,
      isReplicated: isReplicated(this.cursor),
      properties: ownProperties(this.cursor),
      consumers,
      lastConsumedTimestamp: this.lastConsumedMs,
      lastAckedTimestamp: this.lastAckedMs,
    };
  }

  async close(): Promise<void> {
    if (this.#state === "closed") return;
    this.#state = "closed";
    this.reads.stop();
    this.rates.stop();
    if (!this.#keepsConsumers) {
      this.disconnectConsumers();
      this.#dispatcher?.reset();
    }
    await this.cursor.close();
  }

  #createDispatcher({ type, keySharedMeta }: ConsumerOptions): Dispatcher {
    const classicKeys = isByBucket(keySharedMeta) ? undefined : this.context.classicKeys;
    switch (type) {
      case CommandSubscribeSubType.Shared:
        return new SharedDispatcher(this);
      case CommandSubscribeSubType.Key_Shared:
        return classicKeys ? new ClassicKeySharedDispatcher(this, classicKeys) : new KeySharedDispatcher(this);
      default:
        return new SingleActiveDispatcher(this, type);
    }
  }
}

/** Creates a subscription for an open cursor. */
export function createSubscription(context: SubscriptionContext, name: string, cursor: ManagedCursor): Subscription {
  return new PersistentSubscription(context, name, cursor);
}

/** Returns the position before the entry with a reader's start message. The client skips earlier messages of a batch. */
function positionBefore({ ledgerId, entryId }: Position): Position {
  return ledgerId < 0 ? EARLIEST_POSITION : { ledgerId, entryId: entryId - 1 };
}
