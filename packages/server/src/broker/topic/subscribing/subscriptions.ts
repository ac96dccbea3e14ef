import { COMPACTION_CURSOR, ServerError } from "@pulsewire/protocol";
import { DEDUPLICATION_CURSOR } from "@pulsewire/protocol/reserved-names";
import {
  EARLIEST_POSITION,
  type ManagedCursor,
  ManagedLedgerError,
  withCompactedProgress,
} from "../../../managed-ledger/index.ts";
import type { InitialPosition } from "../../../managed-ledger/managed-ledger.ts";
import type { BrokerUrls } from "../../addresses/broker-urls.ts";
import { BrokerError } from "../../broker-error.ts";
import type { BrokerConsumer, Subscription } from "../../subscription/contracts.ts";
import type { FeatureKind } from "../topic-feature.ts";
import { DeliveredBefore } from "./delivered-before.ts";
import { type SubscriptionsOptions, TopicSubscriptionContext } from "./topic-subscription-context.ts";

/** Time that a reader has to reconnect after a seek before its subscription is deleted, in ms. */
const READER_RETURN_MS = 30_000;

/** Returns whether brokers use a cursor with this name themselves. */
export function isReserved(name: string, features: readonly FeatureKind[]): boolean {
  return name === DEDUPLICATION_CURSOR || features.some((kind) => kind.ownsCursor?.(name));
}

/** The subscriptions of one persistent topic. */
export class Subscriptions {
  readonly #options: SubscriptionsOptions;
  readonly #byName = new Map<string, Subscription>();
  /** The subscriptions that `closeAll` has closed. They can still have consumers. */
  #closed: readonly Subscription[] = [];
  /** Messages delivered to deleted subscriptions. */
  readonly deliveredBefore: DeliveredBefore = new DeliveredBefore();
  readonly #opening = new Map<string, Promise<Subscription>>();

  constructor(options: SubscriptionsOptions) {
    this.#options = options;
  }

  /** Restores the stored subscriptions. */
  recover(): void {
    for (const [name, cursor] of this.#options.topic.ledger.cursors) {
      if (!isReserved(name, this.#options.context.features) && !this.#byName.has(name)) this.#add(name, cursor);
    }
  }

  get byName(): ReadonlyMap<string, Subscription> {
    return this.#byName;
  }

  /** Number of consumers of all subscriptions. */
  get consumerCount(): number {
    let count = 0;
    for (const subscription of this.#byName.values()) count += subscription.consumers.length;
    return count;
  }

  /** The consumers of all subscriptions. */
  get consumers(): readonly BrokerConsumer[] {
    return [...this.#byName.values()].flatMap((subscription) => subscription.consumers);
  }

  /** Throws `SubscriptionNotFound` if the subscription does not exist. */
  get(name: string): Subscription {
    const found = this.#byName.get(name);
    if (found === undefined) throw new BrokerError(ServerError.SubscriptionNotFound, `Subscription ${name} not found`);
    return found;
  }

  /** Returns a durable subscription, and creates it if necessary. Concurrent callers share the creation. */
  open(
    name: string,
    initialPosition: InitialPosition,
    properties: Readonly<Record<string, string>> = {},
  ): Promise<Subscription> {
    const found = this.#byName.get(name);
    if (found !== undefined) return Promise.resolve(found);
    return this.#opening.getOrInsertComputed(name, () =>
      this.#open(name, initialPosition, properties).finally(() => this.#opening.delete(name)),
    );
  }

  async #open(
    name: string,
    initialPosition: InitialPosition,
    properties: Readonly<Record<string, string>>,
  ): Promise<Subscription> {
    this.#checkMayAdd(name);
    const { ledger } = this.#options.topic;
    // Compacted entries can be older than the first entry of the log.
    const after = initialPosition === "earliest" && ledger.compacted.record ? EARLIEST_POSITION : undefined;
    const cursor = await ledger.openCursor(name, {
      initialPosition,
      properties: withCompactedProgress(properties, after),
    });
    return this.#add(name, cursor);
  }

  /** Adds the temporary subscription of a reader. It is deleted when its last consumer is removed. */
  addNonDurable(name: string, cursor: ManagedCursor): Subscription {
    this.#checkMayAdd(name);
    return this.#add(name, cursor);
  }

  notifyAll(): void {
    for (const subscription of this.#byName.values()) subscription.notify();
  }

  /** Deletes a subscription and its cursor. */
  async delete(name: string): Promise<void> {
    const subscription = this.get(name);
    this.#byName.delete(name);
    subscription.disconnectConsumers();
    this.deliveredBefore.add(subscription.stats());
    await subscription.close();
    for (const feature of this.#options.topic.features.all) await feature.onSubscriptionDeleted?.(name);
    if (!subscription.cursor.durable) return;
    try {
      await this.#options.topic.ledger.deleteCursor(name);
    } catch (error) {
      if (!(error instanceof ManagedLedgerError) || error.code !== "CursorNotFound") throw error;
    }
  }

  /** Called when a consumer has been removed. Deletes a reader's subscription if that was its last consumer. */
  async consumerRemoved(name: string): Promise<void> {
    const subscription = this.#byName.get(name);
    if (subscription === undefined || subscription.cursor.durable || subscription.consumers.length > 0) return;
    this.#byName.delete(name);
    this.deliveredBefore.add(subscription.stats());
    await subscription.close();
    await subscription.cursor.close();
  }

  /** Deletes the subscription of a reader that does not reconnect in time after a seek. */
  expectReturn(name: string, onError: (error: unknown) => void): void {
    this.#options.context.clock.setTimer(READER_RETURN_MS, () => {
      this.consumerRemoved(name).catch(onError);
    });
  }

  /** @param next The next owner of the topic. Default: not known. */
  disconnectAll(next?: BrokerUrls): void {
    for (const subscription of [...this.#byName.values(), ...this.#closed]) subscription.disconnectConsumers(next);
  }

  /** Stops all deliveries for good. The consumers stay connected. */
  stopDelivery(): void {
    for (const subscription of this.#byName.values()) subscription.stopDelivery();
  }

  /** Stores the positions of all subscriptions. Consumers that are still connected stay so until `disconnectAll`. */
  async closeAll(): Promise<void> {
    const all = [...this.#byName.values()];
    this.#closed = all;
    this.#byName.clear();
    const closing = await Promise.allSettled(all.map((subscription) => subscription.close()));
    const failed = closing.flatMap((result) => (result.status === "rejected" ? [result.reason as unknown] : []));
    // Prefer to report an error other than `Fenced`. A takeover by another broker is expected.
    const isFenced = (error: unknown): boolean => error instanceof ManagedLedgerError && error.code === "Fenced";
    if (failed.length > 0) throw failed.find((error) => !isFenced(error)) ?? failed[0];
  }

  #add(name: string, cursor: ManagedCursor): Subscription {
    const { topic, context } = this.#options;
    cursor.limitReads(() => topic.maxReadPosition);
    const subscription = context.createSubscription(
      new TopicSubscriptionContext(this.#options, name, cursor),
      name,
      cursor,
    );
    this.#byName.set(name, subscription);
    return subscription;
  }

  #checkMayAdd(name: string): void {
    if (isReserved(name, this.#options.context.features)) {
      throw new BrokerError(ServerError.ProducerBusy, "Subscription with reserved subscription name attempted");
    }
    const { maxSubscriptions } = this.#options.topic.policies;
    if (maxSubscriptions > 0 && name !== COMPACTION_CURSOR && this.#byName.size >= maxSubscriptions) {
      const message = `Exceed the maximum number of subscriptions of the topic: ${this.#options.topic.name}`;
      throw new BrokerError(ServerError.NotAllowedError, message);
    }
  }
}
