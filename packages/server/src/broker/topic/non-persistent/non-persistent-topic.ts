import { ServerError, type TopicName } from "@pulsewire/protocol";
import { Entry } from "../../../managed-ledger/index.ts";
import type { Destination } from "../../addresses/broker-urls.ts";
import { BrokerError } from "../../broker-error.ts";
import { checkConsumerRoom } from "../../limits/client-limits.ts";
import { Inactivity } from "../../limits/inactivity.ts";
import { TopicRules } from "../../limits/topic-rules.ts";
import type { EffectivePolicies } from "../../policies/effective-policies.ts";
import type { BrokerConsumer, SubscriptionStats } from "../../subscription/contracts.ts";
import { keyHash } from "../../subscription/dispatch/sticky-key.ts";
import { addUnlessHeld } from "../../subscription/held-error.ts";
import { PolicyReader } from "../policy-reader.ts";
import type { Publication } from "../publishing/producer.ts";
import { AttachedProducer } from "../publishing/producer.ts";
import { Producers } from "../publishing/producers.ts";
import { DeliveredBefore } from "../subscribing/delivered-before.ts";
import { toBrokerError } from "../to-broker-error.ts";
import type {
  CloseTopicOptions,
  LastMessageId,
  ProducerGrant,
  ProducerRequest,
  SubscribeRequest,
  Topic,
} from "../topic.ts";
import { consumerOptionsOf } from "../topic.ts";
import type { TopicContext } from "../topic-context.ts";
import { TopicMigratedError } from "../topic-migrated-error.ts";
import { admitConsumerSchema, admitProducerSchema, expectsSchema } from "../topic-schemas.ts";
import type { TopicStats } from "../topic-statistics.ts";
import { producerStatsOf } from "../topic-statistics.ts";
import { NonPersistentSubscription } from "./non-persistent-subscription.ts";

/**
 * A topic that stores nothing. Each subscription delivers a message to a connected consumer with permits, or drops the
 * message if no consumer has permits.
 */
export class NonPersistentTopic implements Topic {
  readonly name: TopicName;
  readonly inactivity: Inactivity;
  readonly #context: TopicContext;
  readonly #producers: Producers;
  readonly #subscriptions = new Map<string, NonPersistentSubscription>();
  readonly #deliveredBefore = new DeliveredBefore();
  readonly #createdMs: number;
  readonly #rules: TopicRules;
  readonly #policyReader: PolicyReader;
  #policies: EffectivePolicies;
  #closed = false;
  #msgInCounter = 0;
  #bytesInCounter = 0;

  private constructor(name: TopicName, context: TopicContext, policies: EffectivePolicies) {
    this.name = name;
    this.#context = context;
    this.#policies = policies;
    this.#policyReader = new PolicyReader(name, (topic) => context.policiesOf(topic));
    this.#createdMs = context.clock.now();
    this.inactivity = new Inactivity({
      clock: context.clock,
      policies: () => this.#policies.inactiveTopics,
      hasClients: () => this.#producers.byName.size > 0,
      hasSubscriptions: () => this.#subscriptions.size > 0,
      hasBacklog: () => this.#subscriptions.size > 0,
    });
    this.#rules = new TopicRules({
      topic: name,
      clock: context.clock,
      settings: context.settings,
      broker: context.limits,
      policies,
      published: () => ({ messages: this.#msgInCounter, bytes: this.#bytesInCounter }),
    });
    this.#producers = new Producers({
      topic: name,
      producersMax: () => this.#policies.maxProducers,
      perAddressMax: () => context.settings.maxSameAddressProducersPerTopic,
      storeEpoch: () => Promise.resolve(),
      topicEpoch: undefined,
    });
  }

  static async open(name: TopicName, context: TopicContext): Promise<NonPersistentTopic> {
    return new NonPersistentTopic(name, context, await context.policiesOf(name));
  }

  get isClosing(): boolean {
    return this.#closed;
  }

  get producers(): ReadonlyMap<string, AttachedProducer> {
    return this.#producers.byName;
  }

  async addProducer(request: ProducerRequest): Promise<ProducerGrant> {
    try {
      this.#rules.checkProducer(request);
      const { resources, producerNames, clock } = this.#context;
      const schemaVersion = await admitProducerSchema(resources.schemas, this.name, request.schema, this.#policies);
      const name = request.producerName || (await producerNames.next(this.producers));
      this.#checkOpen();
      const producer = new AttachedProducer({ ...request, topic: this, name, connectedSinceMs: clock.now() });
      const { waiting } = await this.#producers.add(producer, request.topicEpoch);
      return { producer, lastSequenceId: -1, schemaVersion, ready: waiting?.then(() => -1) };
    } catch (error) {
      throw toBrokerError(error);
    }
  }

  publish(publication: Publication): void {
    const { producer, metadata, entry: data } = publication;
    if (producer.state !== "attached") {
      producer.session.publishDropped();
      return;
    }
    const violation = this.#rules.violationOf(metadata, data.length);
    if (violation !== undefined) {
      producer.session.publishFailed(publication, violation.code, violation.message);
      return;
    }
    const messages = metadata.numMessagesInBatch ?? 1;
    this.#msgInCounter += messages;
    this.#bytesInCounter += data.length;
    producer.msgInCounter += messages;
    producer.bytesInCounter += data.length;
    if (metadata.chunkId !== undefined) producer.chunkedMessageCounter++;
    if (this.#subscriptions.size > 0) {
      const entry = new Entry(0, 0, data);
      // Hash the key once for all subscriptions, because it can be several MB long.
      let hash: number | undefined;
      const hashKey = (): number => {
        hash ??= keyHash(entry.metadata);
        return hash;
      };
      for (const subscription of this.#subscriptions.values()) subscription.dispatch(entry, hashKey);
    }
    producer.session.published(publication, { ledgerId: 0, entryId: 0 });
    this.#rules.rates.published(producer.session, messages, data.length);
  }

  removeProducer(producer: AttachedProducer): void {
    this.#producers.remove(producer);
  }

  async subscribe(request: SubscribeRequest): Promise<BrokerConsumer> {
    try {
      const { command } = request;
      this.#rules.checkSubscriber(request);
      const { resources, clock, settings } = this.#context;
      const isRead = [...this.#subscriptions.values()].some(({ consumers }) => consumers.some(expectsSchema));
      const idle = this.#producers.byName.size === 0 && this.#msgInCounter === 0 && !isRead;
      await admitConsumerSchema(resources.schemas, this.name, command.schema, this.#policies, idle);
      this.#checkOpen();
      const name = command.subscription;
      return await addUnlessHeld(request.session, () => {
        this.#checkOpen();
        const subscription =
          this.#subscriptions.get(name) ?? new NonPersistentSubscription(name, this.name.toString(), clock);
        const addressesOf = (s: NonPersistentSubscription): string[] =>
          s.consumers.map(({ options }) => options.session.remoteAddress);
        checkConsumerRoom({
          remoteAddress: request.session.remoteAddress,
          ofSubscription: () => addressesOf(subscription),
          ofTopic: () => [...this.#subscriptions.values()].flatMap(addressesOf),
          policies: this.#policies,
          perAddressMax: settings.maxSameAddressConsumersPerTopic,
        });
        const consumer = subscription.add(consumerOptionsOf(request));
        this.#subscriptions.set(name, subscription);
        return consumer;
      });
    } catch (error) {
      throw toBrokerError(error);
    }
  }

  removeConsumer(name: string, consumer: BrokerConsumer): void {
    consumer.close();
    const subscription = this.#subscriptions.get(name);
    if (subscription?.consumers.length === 0) this.#forget(subscription);
  }

  async unsubscribe(name: string, consumer: BrokerConsumer | undefined, force: boolean): Promise<void> {
    const subscription = this.#subscriptions.get(name);
    if (subscription === undefined) {
      throw new BrokerError(ServerError.SubscriptionNotFound, `Subscription ${name} not found`);
    }
    if (!force && subscription.consumers.some((c) => c !== consumer)) {
      throw new BrokerError(ServerError.MetadataError, "Unconnected or shared consumer attempting to unsubscribe");
    }
    consumer?.close();
    subscription.disconnectConsumers();
    this.#forget(subscription);
  }

  #forget(subscription: NonPersistentSubscription): void {
    this.#subscriptions.delete(subscription.name);
    this.#deliveredBefore.add(subscription.stats());
  }

  async seek(): Promise<void> {
    // Do nothing, because no messages are stored. Pulsar also reports success.
  }

  async lastMessageId(): Promise<LastMessageId> {
    throw new BrokerError(
      ServerError.NotAllowedError,
      "A non-persistent topic does not store messages, so it has no last message",
    );
  }

  subscriptionStats(name: string): SubscriptionStats | undefined {
    return this.#subscriptions.get(name)?.stats();
  }

  stats(): TopicStats {
    const subscriptions = new Map([...this.#subscriptions].map(([name, s]) => [name, s.stats()]));
    return {
      name: this.name.toString(),
      persistent: false,
      msgInCounter: this.#msgInCounter,
      bytesInCounter: this.#bytesInCounter,
      publishers: [...this.#producers.byName.values()].map(producerStatsOf),
      replication: new Map(),
      subscriptions,
      ...this.#deliveredBefore.with(subscriptions.values()),
      storageSize: 0,
      offloadedStorageSize: 0,
      storedBytes: 0,
      backlogSize: 0,
      backlog: undefined,
      entries: undefined,
      compaction: undefined,
      transactions: undefined,
      publishRateLimitedTimes: this.#rules.rates.publishRateLimitedTimes,
      topicEpoch: this.#producers.topicEpoch,
      waitingPublishers: this.#producers.waitingCount,
      deduplicationStatus: "Disabled",
      createdMs: this.#createdMs,
    };
  }

  async policiesChanged(): Promise<void> {
    const policies = await this.#policyReader.read();
    if (policies === undefined) return;
    this.#policies = policies;
    if (this.#policies.encryptionRequired) this.#producers.disconnectUnencrypted();
    this.#rules.configure(this.#policies);
    const { migratedTo } = this.#policies;
    if (migratedTo !== undefined) this.#disconnect(new TopicMigratedError(this.name, migratedTo), migratedTo);
  }

  async close(options: CloseTopicOptions = {}): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    this.#disconnect(new BrokerError(ServerError.ServiceNotReady, "Topic is closing"), options.assignedBroker);
  }

  /** Disconnects all clients, which then reconnect: to `next`, if known. */
  #disconnect(error: BrokerError, next: Destination | undefined): void {
    for (const producer of this.#producers.removeAll(error)) producer.session.closeProducer(producer, next);
    this.#rules.rates.close();
    for (const subscription of this.#subscriptions.values()) subscription.disconnectConsumers(next);
    this.#subscriptions.clear();
  }

  async delete(force: boolean): Promise<void> {
    if (!force && this.#producers.byName.size + this.#subscriptions.size > 0) {
      throw new BrokerError(ServerError.NotAllowedError, "Topic has connected producers/consumers");
    }
    await this.close();
  }

  #checkOpen(): void {
    const { migratedTo } = this.#policies;
    if (migratedTo !== undefined) throw new TopicMigratedError(this.name, migratedTo);
    if (!this.#closed) return;
    throw new BrokerError(ServerError.ServiceNotReady, `Topic ${this.name} is temporarily unavailable`);
  }
}
