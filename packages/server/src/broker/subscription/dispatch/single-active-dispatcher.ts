import { CommandSubscribeSubType, ServerError } from "@pulsewire/protocol";
import type { Timer } from "@pulsewire/runtime";
import type { Entry } from "../../../managed-ledger/index.ts";
import type { AttachedConsumer } from "../attached-consumer.ts";
import type { Delivery, SubscriptionType } from "../contracts.ts";
import { HeldError } from "../held-error.ts";
import { chooseActive } from "./active-consumer.ts";
import type { DispatchedSubscription } from "./dispatched-subscription.ts";
import { type Dispatcher, READ_BATCH_BYTES } from "./dispatcher.ts";
import { hashesIn, keyHash, stickyHash } from "./sticky-key.ts";

/**
 * Dispatches the entries of an Exclusive or Failover subscription. One consumer at a time receives all messages, in
 * order.
 */
export class SingleActiveDispatcher implements Dispatcher {
  readonly type: SubscriptionType;
  readonly totalUnackedMessages: number = 0;
  readonly blockedOnUnackedMessages: boolean = false;
  readonly delayedMessages: number = 0;
  readonly waitingEntries: number = 0;
  readonly #subscription: DispatchedSubscription;
  #consumers: AttachedConsumer[] = [];
  #active: AttachedConsumer | undefined;
  /** Set while a new active consumer waits for the last acknowledgements of the previous one. */
  #switching: Timer | undefined;
  /** Incremented with each rewind. Entries from earlier reads are discarded. */
  #generation = 0;
  /**
   * The result of a read from storage, until the consumer's connection has room. The reads of many consumers can end at
   * the same time, and their entries together would exceed the output that a connection may queue.
   */
  #unsent: readonly Entry[] | undefined;
  /** Average number of messages per entry. Used to convert permits to a number of entries. */
  #messagesPerEntry = 1;
  /** The key hashes that an Exclusive consumer requested. Computed for its first message. */
  #wanted: { consumer: AttachedConsumer; hashes: Uint8Array } | undefined;

  constructor(subscription: DispatchedSubscription, type: SubscriptionType) {
    this.#subscription = subscription;
    this.type = type;
  }

  get consumers(): readonly AttachedConsumer[] {
    return this.#consumers;
  }

  get activeConsumer(): AttachedConsumer | undefined {
    return this.#active;
  }

  addConsumer(consumer: AttachedConsumer): void {
    const [holder] = this.#consumers;
    if (this.type === CommandSubscribeSubType.Exclusive && holder !== undefined) {
      throw new HeldError(ServerError.ConsumerBusy, "Exclusive consumer is already connected", holder);
    }
    this.#consumers.push(consumer);
    if (!this.#pickActive()) this.#notifyActive(consumer);
  }

  removeConsumer(consumer: AttachedConsumer): void {
    this.#consumers = this.#consumers.filter((c) => c !== consumer);
    this.#pickActive();
  }

  consumerReady(consumer: AttachedConsumer): void {
    if (consumer === this.#active) this.#pump();
  }

  redeliverAll(consumer: AttachedConsumer): void {
    if (consumer !== this.#active || this.#switching !== undefined) return;
    this.#rewind();
    this.#pump();
  }

  // Redelivers all unacknowledged messages, because redelivering a single message would break the order.
  redeliver(consumer: AttachedConsumer): void {
    this.redeliverAll(consumer);
  }

  acknowledged(): void {
    // Do nothing, because individual messages are not tracked.
  }

  acknowledgedElsewhere(): void {
    this.#unsent = this.#unsent?.filter((entry) => !this.#subscription.entries.isAcknowledged(entry));
  }

  returned(): void {
    if (this.#active !== undefined) this.redeliverAll(this.#active);
  }

  notify(): void {
    this.#pump();
  }

  reset(): void {
    this.#rewind();
  }

  keyHashRanges(): undefined {
    return undefined;
  }

  /** Chooses the active consumer. Returns whether it changed. */
  #pickActive(): boolean {
    const before = this.#active;
    const next = this.#choose();
    if (next === before) return false;
    this.#active = next;
    this.#switching?.cancel();
    this.#switching = undefined;
    // Start again from the first unacknowledged entry. Example: consumer a has received 3 and 4, and a read of 5 is
    // pending. When a leaves, consumer b must receive 3 and 4 before 5.
    this.#rewind();
    if (next === undefined) return true;
    const delayMs = this.type === CommandSubscribeSubType.Failover ? this.#subscription.context.failoverDelayMs : 0;
    if (delayMs === 0) this.#activate();
    else {
      // Wait, because the last acknowledgements of the previous consumer may still arrive.
      this.#switching = this.#subscription.context.clock.setTimer(delayMs, () => this.#activate(), { collects: true });
    }
    return true;
  }

  #choose(): AttachedConsumer | undefined {
    if (this.type === CommandSubscribeSubType.Exclusive) return this.#consumers[0];
    const { topicName, failoverRule } = this.#subscription.context;
    return chooseActive(this.#consumers, topicName, failoverRule);
  }

  #activate(): void {
    this.#switching = undefined;
    this.#rewind();
    for (const consumer of this.#consumers) this.#notifyActive(consumer);
    this.#pump();
  }

  /** Notifies Failover consumers. An Exclusive consumer is always active. */
  #notifyActive(consumer: AttachedConsumer): void {
    if (this.type !== CommandSubscribeSubType.Failover) return;
    consumer.options.session.activeConsumerChanged(consumer.options.consumerId, consumer === this.#active);
  }

  #rewind(): void {
    this.#generation++;
    this.#unsent = undefined;
    if (!this.#subscription.reads.running) this.#subscription.entries.rewind();
  }

  #pump(): void {
    const { entries: source, reads, rates } = this.#subscription;
    if (!this.#sendUnsent()) return;
    while (!reads.running && !reads.paused && this.#switching === undefined && this.#active?.available === true) {
      if (!source.hasMoreEntries()) {
        this.#subscription.checkEndOfTopic();
        return;
      }
      if (rates.mustWait()) return;
      const entriesMax = Math.max(1, Math.ceil(this.#active.permits / this.#messagesPerEntry));
      const allowed = rates.readable(Math.min(entriesMax, reads.entriesMax), READ_BATCH_BYTES, this.#messagesPerEntry);
      const entries = source.read(allowed.entries, allowed.bytes);
      if (Array.isArray(entries)) {
        if (entries.length === 0) return;
        this.#send(entries);
      } else {
        this.#await(entries);
        return;
      }
    }
  }

  #await(read: Promise<Entry[]>): void {
    this.#subscription.reads.running = true;
    const generation = this.#generation;
    read.then(
      (entries) => {
        this.#subscription.reads.running = false;
        this.#subscription.reads.succeeded();
        if (generation === this.#generation) this.#unsent = entries;
        // Rewind again, because the read has moved the cursor since the last rewind.
        else this.#subscription.entries.rewind();
        // Without consumers, this dispatcher may have been replaced.
        if (this.#consumers.length > 0) this.#pump();
        else this.#subscription.notify();
      },
      (error: unknown) => {
        this.#subscription.reads.running = false;
        if (generation !== this.#generation) this.#subscription.entries.rewind();
        this.#subscription.readFailed(error);
      },
    );
  }

  /** Returns false if entries still wait for the connection. */
  #sendUnsent(): boolean {
    const entries = this.#unsent;
    if (entries === undefined) return true;
    if (this.#active?.options.session.writable === false) return false;
    this.#unsent = undefined;
    this.#send(entries);
    return true;
  }

  #send(entries: readonly Entry[]): void {
    const active = this.#active;
    if (active === undefined) return;
    const deliveries: Delivery[] = [];
    let messages = 0;
    for (const entry of entries) {
      if (this.#subscription.skipHidden(entry) || this.#skipExcluded(active, entry)) continue;
      messages += entry.messageCount;
      deliveries.push({ entry, redeliveryCount: 0, ackSet: this.#subscription.ackSetOf(entry) });
    }
    if (deliveries.length === 0) return;
    this.#messagesPerEntry = Math.max(1, this.#messagesPerEntry * 0.9 + (messages / deliveries.length) * 0.1);
    active.send(deliveries);
  }

  /**
   * Acknowledges an entry whose key hash is outside the ranges that an Exclusive consumer, such as a reader, requested.
   * Returns whether the entry was skipped.
   */
  #skipExcluded(consumer: AttachedConsumer, entry: Entry): boolean {
    const ranges = consumer.options.keySharedMeta?.hashRanges ?? [];
    if (ranges.length === 0 || this.type !== CommandSubscribeSubType.Exclusive) return false;
    if (this.#wanted?.consumer !== consumer) this.#wanted = { consumer, hashes: hashesIn(ranges) };
    if (this.#wanted.hashes[stickyHash(keyHash(entry.metadata))] === 1) return false;
    this.#subscription.cursor.acknowledge(entry);
    return true;
  }
}
