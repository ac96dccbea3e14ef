import { type Int64, ServerError, type TopicName } from "@pulsewire/protocol";
import {
  EARLIEST_POSITION,
  type ManagedLedger,
  ManagedLedgerError,
  type Position,
} from "../../managed-ledger/index.ts";
import type { Entry } from "../../managed-ledger/position.ts";
import type { Destination } from "../addresses/broker-urls.ts";
import { BrokerError } from "../broker-error.ts";
import type { Inactivity } from "../limits/inactivity.ts";
import { TopicRules } from "../limits/topic-rules.ts";
import type { EffectivePolicies } from "../policies/effective-policies.ts";
import type { DeletionOptions } from "../resources/resources.ts";
import { profileOf } from "../settings/profiles.ts";
import type { BrokerConsumer, Subscription, SubscriptionStats } from "../subscription/contracts.ts";
import { addUnlessHeld } from "../subscription/held-error.ts";
import { AttachedFeatures } from "./attached-features.ts";
import { isForeign } from "./foreign-namespace.ts";
import { TopicHousekeeping } from "./housekeeping.ts";
import { ledgerOptionsOf } from "./ledger-options.ts";
import { PolicyReader } from "./policy-reader.ts";
import type { Publication } from "./publishing/producer.ts";
import { AttachedProducer } from "./publishing/producer.ts";
import { Producers } from "./publishing/producers.ts";
import { Publisher } from "./publishing/publisher.ts";
import { sourceClusterOf } from "./publishing/remote-producer.ts";
import { retriedLater } from "./retried-later.ts";
import { Subscriber } from "./subscribing/subscriber.ts";
import { Subscriptions } from "./subscribing/subscriptions.ts";
import { continuesReading, LastMessageSearch, positionOfTarget } from "./subscribing/topic-positions.ts";
import { toBrokerError } from "./to-broker-error.ts";
import type {
  CloseTopicOptions,
  LastMessageId,
  ProducerGrant,
  ProducerRequest,
  SeekTarget,
  SubscribeRequest,
  Topic,
} from "./topic.ts";
import { consumerOptionsOf } from "./topic.ts";
import type { TopicContext } from "./topic-context.ts";
import type { BacklogHolder, FeatureHost, MessagePosition } from "./topic-feature.ts";
import { TopicMigratedError } from "./topic-migrated-error.ts";
import { admitConsumerSchema, admitProducerSchema, expectsSchema } from "./topic-schemas.ts";
import type { TopicStats } from "./topic-statistics.ts";
import { addInbound, producerStatsOf } from "./topic-statistics.ts";

/** The states of a topic: `open → recovering → open` after a failed write, then `closing → closed`. */
type TopicState =
  | { kind: "open" }
  /** A write has failed. Producers can reconnect once the results of all pending writes are known. */
  | { kind: "recovering" }
  | { kind: "closing"; closed: Promise<void> }
  | { kind: "closed" };

/**
 * A topic that is stored in a managed ledger. This is the core: producers, publishing and subscriptions. Everything that
 * only some topics do is a `TopicFeature`.
 */
export class PersistentTopic implements Topic, FeatureHost {
  readonly name: TopicName;
  readonly ledger: ManagedLedger;
  readonly loadedMs: number;
  readonly features: AttachedFeatures;
  readonly housekeeping: TopicHousekeeping;
  readonly #context: TopicContext;
  readonly #producers: Producers;
  readonly #publisher: Publisher;
  readonly #rules: TopicRules;
  readonly #subscriptions: Subscriptions;
  readonly #subscriber: Subscriber;
  readonly #policyReader: PolicyReader;
  readonly #watches: readonly Disposable[];
  #lastMessage: LastMessageSearch | undefined;
  #policies: EffectivePolicies;
  #state: TopicState = { kind: "open" };

  private constructor(
    name: TopicName,
    ledger: ManagedLedger,
    context: TopicContext,
    policies: EffectivePolicies,
    topicEpoch: number | undefined,
  ) {
    const { clock, settings, resources, limits } = context;
    this.name = name;
    this.ledger = ledger;
    this.loadedMs = clock.now();
    this.#context = context;
    this.#policies = policies;
    this.#policyReader = new PolicyReader(name, context.policiesOf);
    this.features = new AttachedFeatures(context.features, this);
    this.#producers = new Producers({
      topic: name,
      producersMax: () => this.#policies.maxProducers,
      perAddressMax: () => settings.maxSameAddressProducersPerTopic,
      storeEpoch: (epoch) => resources.topicEpochs.set(name, epoch),
      onRemoved: (producer) => this.housekeeping.producerLeft(producer),
      topicEpoch,
    });
    this.#publisher = new Publisher(ledger, context, {
      storedInTransaction: (id, position) => this.features.transactions?.stored(id, position),
      heldByTransaction: (id, position) => this.features.transactions?.hold(id, position),
      writeFailed: (error) => this.#writeFailed(error),
      drained: () => this.#drained(),
    });
    const published = (): { messages: number; bytes: number } => this.published();
    this.#rules = new TopicRules({ topic: name, clock, settings, broker: limits, policies, published });
    const subscriptions = new Subscriptions({ topic: this, context, rates: this.#rules.rates });
    this.#subscriptions = subscriptions;
    this.#subscriber = new Subscriber({ settings, ledger, clock, subscriptions });
    this.housekeeping = new TopicHousekeeping({ topic: this, context, publisher: this.#publisher, subscriptions });
    this.#watches = [ledger.onAdvance(() => this.notifyReaders()), ledger.onFenced(() => this.unload())];
  }

  /** Creates the topic of an open ledger, and restores its subscriptions, features and deduplication state. */
  static async open(
    name: TopicName,
    ledger: ManagedLedger,
    context: TopicContext,
    policies: EffectivePolicies,
  ): Promise<PersistentTopic> {
    const epoch = await context.resources.topicEpochs.get(name);
    const topic = new PersistentTopic(name, ledger, context, policies, epoch);
    try {
      topic.#subscriptions.recover();
      await topic.features.open();
      await topic.#applyPolicies();
    } catch (error) {
      // Release the features that are already open. Report the first failure.
      await topic.close().catch(retriedLater);
      throw error;
    }
    topic.housekeeping.trimAfterLoad();
    return topic;
  }

  get policies(): EffectivePolicies {
    return this.#policies;
  }

  get producers(): ReadonlyMap<string, AttachedProducer> {
    return this.#producers.byName;
  }

  get subscriptions(): ReadonlyMap<string, Subscription> {
    return this.#subscriptions.byName;
  }

  /** Returns all subscriptions. Throws `ServiceNotReady` if the topic is closing, because it then lacks some. */
  completeSubscriptions(): ReadonlyMap<string, Subscription> {
    if (this.isClosing) throw closingError();
    return this.#subscriptions.byName;
  }

  get inactivity(): Inactivity {
    return this.housekeeping.inactivity;
  }

  get isOpen(): boolean {
    return this.#state.kind === "open";
  }

  get isClosing(): boolean {
    return this.#state.kind === "closing" || this.#state.kind === "closed";
  }

  get maxReadPosition(): Position {
    return this.features.transactions?.maxReadPosition ?? this.ledger.lastConfirmed;
  }

  isAborted(entry: Entry): boolean {
    return this.features.transactions?.isAborted(entry) === true;
  }

  async addProducer(request: ProducerRequest): Promise<ProducerGrant> {
    return this.#whileOpen(async () => {
      await this.features.migration?.ended;
      this.#checkNotMigrated();
      this.#checkNotTerminated();
      this.#checkRoom();
      this.#rules.checkProducer(request);
      for (const feature of this.features.all) await feature.admitProducer?.(request.producerName);
      const { resources, producerNames, clock } = this.#context;
      // Other clusters register the schema of each message when they replicate it.
      const isReplicator = sourceClusterOf(request.producerName) !== undefined;
      const policies = isReplicator ? { ...this.#policies, schemaValidationEnforced: false } : this.#policies;
      // A producer of a shadow topic cannot publish, so it must not change the schema of the source.
      const schema = this.ledger.readOnly ? undefined : request.schema;
      const schemaVersion = await admitProducerSchema(resources.schemas, this.name, schema, policies);
      const name = request.producerName || (await producerNames.next(this.producers));
      await this.#openInitialSubscription(request.initialSubscriptionName);
      this.#checkOpen();
      const producer = new AttachedProducer({ ...request, topic: this, name, connectedSinceMs: clock.now() });
      const { waiting } = await this.#producers.add(producer, request.topicEpoch);
      const lastId = (): Int64 => (isReplicator ? -1 : (this.#publisher.deduplication?.lastSequenceId(name) ?? -1));
      const ready = waiting?.then(async () => {
        // The previous producer can have had the same name, and its last messages can still be on their way to storage.
        if (this.#publisher.deduplication !== undefined) await this.#publisher.whenIdle();
        return lastId();
      });
      return { producer, lastSequenceId: lastId(), schemaVersion, ready };
    });
  }

  async #openInitialSubscription(name: string | undefined): Promise<void> {
    if (!name || this.#subscriptions.byName.has(name)) return;
    if (!this.#policies.autoSubscriptionCreation) {
      throw notAllowed(
        "Could not create the initial subscription due to the auto subscription creation is not allowed.",
      );
    }
    await this.#subscriptions.open(name, "earliest");
  }

  publish(publication: Publication): void {
    const { producer, metadata, entry } = publication;
    if (this.isClosing || this.features.migration?.acceptsMessages === false) {
      // The client sends the message again, to the next owner or to another cluster.
      producer.session.publishDropped();
      return;
    }
    const violation = this.#rules.violationOf(metadata, entry.length);
    if (violation !== undefined) {
      producer.session.publishFailed(publication, violation.code, violation.message);
      return;
    }
    // If the storage is full, disconnect all producers, including this one. The publisher drops messages of detached
    // producers, so it does not store this message. The clients get the reason when they reconnect.
    const full = this.#context.storageFull();
    if (full !== undefined) this.disconnectProducers(storageFullError(full));
    this.#publisher.publish(publication);
    this.#rules.rates.published(producer.session, metadata.numMessagesInBatch ?? 1, entry.length);
  }

  published(): { messages: number; bytes: number; markers: number } {
    const { msgInCounter: messages, bytesInCounter: bytes, markers } = this.#publisher;
    return { messages, bytes, markers };
  }

  notifyReaders(): void {
    this.#subscriptions.notifyAll();
    for (const feature of this.features.all) feature.onReadable?.();
  }

  #checkRoom(): void {
    const full = this.#context.storageFull();
    if (full !== undefined) throw storageFullError(full);
  }

  removeProducer(producer: AttachedProducer): void {
    this.#producers.remove(producer);
  }

  async subscribe(request: SubscribeRequest): Promise<BrokerConsumer> {
    return this.#whileOpen(async () => {
      const { command } = request;
      this.#rules.checkSubscriber(request);
      const { resources } = this.#context;
      const existing = this.#subscriptions.byName.get(command.subscription);
      await existing?.moving;
      if (existing?.isFinished && existing.cursor.durable) await this.features.migration?.handOver(existing);
      const schemaOwner = this.features.all.find((feature) => feature.schemaOwner)?.schemaOwner ?? this.name;
      const isFirst = command.schema !== undefined && this.#isUnused;
      await admitConsumerSchema(resources.schemas, schemaOwner, command.schema, this.#policies, isFirst);
      return this.#subscriber.join(request, this.#policies, async (subscription) => {
        // A reader that reconnects has a new subscription here.
        if (subscription.isFinished && continuesReading(command)) await this.features.migration?.handOver(subscription);
        return addUnlessHeld(request.session, () => {
          this.#checkOpen();
          // Another cluster has the messages after the backlog.
          if (subscription.isFinished) this.#checkNotMigrated();
          return subscription.addConsumer(consumerOptionsOf(request));
        });
      });
    });
  }

  removeConsumer(subscription: string, consumer: BrokerConsumer): void {
    this.inactivity.look();
    consumer.close();
    this.#subscriptions.consumerRemoved(subscription).catch(retriedLater);
  }

  async unsubscribe(name: string, consumer: BrokerConsumer | undefined, force: boolean): Promise<void> {
    return this.#whileOpen(async () => {
      const subscription = this.#subscriptions.get(name);
      const others = subscription.consumers.filter((c) => c !== consumer);
      if (others.length > 0 && !force) {
        throw new BrokerError(ServerError.MetadataError, "Unconnected or shared consumer attempting to unsubscribe");
      }
      consumer?.close();
      await this.#subscriptions.delete(name);
    });
  }

  /**
   * Creates a durable subscription without a consumer. The subscription starts at the beginning or the end of the log,
   * or at the first entry at or after a position. Rejects with `NotAllowedError` if the subscription exists.
   */
  async createSubscription(
    name: string,
    start: "earliest" | "latest" | Position,
    properties: Readonly<Record<string, string>> = {},
  ): Promise<void> {
    return this.#whileOpen(async () => {
      if (this.#subscriptions.byName.has(name)) throw notAllowed(`Subscription ${name} already exists for topic`);
      const initialPosition = typeof start === "string" ? start : "latest";
      const subscription = await this.#subscriptions.open(name, initialPosition, properties);
      if (typeof start !== "string") await subscription.cursor.reset(start);
    });
  }

  openSubscription(name: string, properties?: Readonly<Record<string, string>>): Promise<Subscription> {
    return this.#subscriptions.open(name, "earliest", properties);
  }

  backlogHolders(): BacklogHolder[] {
    const ofFeatures = this.features.all.flatMap((feature) => [...(feature.backlogHolders?.() ?? [])]);
    return [...this.subscriptions.values(), ...ofFeatures];
  }

  async seek(name: string, target: SeekTarget, pauseMs = 0): Promise<void> {
    return this.#whileOpen(async () => {
      const subscription = this.#subscriptions.get(name);
      const position = await positionOfTarget(this.ledger, target);
      // Compacted entries can be older than the first entry of the log.
      const isEarliest = target.kind === "id" && target.messageId.ledgerId < 0 && this.ledger.compacted.record;
      await subscription.seek(isEarliest ? EARLIEST_POSITION : position, pauseMs);
      if (target.kind === "id" && target.messageId.ackSet !== undefined && target.messageId.ackSet.length > 0) {
        const { ackSet, batchSize } = target.messageId;
        subscription.cursor.acknowledge(position, ackSet, batchSize);
      }
      if (!subscription.cursor.durable) this.#subscriptions.expectReturn(name, retriedLater);
    });
  }

  async lastMessageId(name: string): Promise<LastMessageId> {
    return this.#whileOpen(async () => {
      const subscription = this.#subscriptions.byName.get(name);
      const isCompacted = subscription?.consumers.some(({ options }) => options.readCompacted) === true;
      let last: MessagePosition | undefined;
      if (isCompacted) for (const feature of this.features.all) last ??= await feature.lastCompactedMessage?.();
      this.#lastMessage ??= new LastMessageSearch(this.ledger, this);
      last ??= await this.#lastMessage.find();
      return { ...last, markDeleted: subscription?.cursor.markDeleted };
    });
  }

  subscriptionStats(name: string): SubscriptionStats | undefined {
    return this.#subscriptions.byName.get(name)?.stats();
  }

  stats(): TopicStats {
    const subscriptions = new Map([...this.#subscriptions.byName].map(([name, s]) => [name, s.stats()]));
    const producers = [...this.#producers.byName.values()];
    const stats: TopicStats = {
      name: this.name.toString(),
      persistent: true,
      msgInCounter: this.#publisher.msgInCounter,
      bytesInCounter: this.#publisher.bytesInCounter,
      publishers: producers.filter(({ remoteCluster }) => remoteCluster === undefined).map(producerStatsOf),
      replication: new Map(),
      subscriptions,
      ...this.#subscriptions.deliveredBefore.with(subscriptions.values()),
      storageSize: this.ledger.sizeBytes,
      offloadedStorageSize: this.ledger.tiered.offloadedBytes,
      storedBytes: this.ledger.sizeBytes * this.ledger.writeQuorum,
      backlogSize: this.ledger.backlogBytes,
      backlog: undefined,
      publishRateLimitedTimes: this.#rules.rates.publishRateLimitedTimes,
      entries: this.#publisher.entries,
      entriesRead: this.ledger.entriesRead,
      compaction: undefined,
      transactions: undefined,
      topicEpoch: this.#producers.topicEpoch,
      waitingPublishers: this.#producers.waitingCount,
      deduplicationStatus: this.#publisher.deduplication === undefined ? "Disabled" : "Enabled",
      createdMs: this.loadedMs,
    };
    for (const feature of this.features.all) feature.addStats?.(stats);
    addInbound(stats.replication, producers);
    return stats;
  }

  async policiesChanged(): Promise<void> {
    const policies = await this.#policyReader.read();
    if (policies === undefined) return;
    const isNewTtl = policies.messageTtlSeconds !== this.#policies.messageTtlSeconds;
    this.#policies = policies;
    if (isNewTtl) this.housekeeping.expireMessages().catch(retriedLater);
    this.ledger.configure(ledgerOptionsOf(this.#context.settings, this.#policies));
    if (this.#policies.encryptionRequired) this.#producers.disconnectUnencrypted();
    this.#rules.configure(this.#policies);
    for (const subscription of this.#subscriptions.byName.values()) subscription.policiesChanged();
    this.#subscriptions.notifyAll();
    if (this.#state.kind !== "open") return;
    if (isForeign(this.#policies.replicationClusters, this.#context.clusterName)) await this.#leaveCluster();
    else await this.#applyPolicies();
  }

  /** Unloads a topic that only other clusters store. Pulsar deletes it, unless its namespace allows this cluster. */
  async #leaveCluster(): Promise<void> {
    const { settings, resources, clusterName } = this.#context;
    const isKept =
      !profileOf(settings).deletesForeignTopics ||
      (await resources.namespaces.get(this.name.namespace))?.allowed_clusters?.includes(clusterName);
    if (this.isClosing) return;
    if (isKept) this.unload();
    else await this.#context.delete(this);
  }

  /** Applies the policies that have stored state. Deduplication comes first, because a feature can terminate the log. */
  async #applyPolicies(): Promise<void> {
    await this.#publisher.configureDeduplication(this.#policies.deduplicationEnabled, this.#context.settings, (name) =>
      this.producers.has(name),
    );
    await this.features.applyPolicies();
  }

  /**
   * Terminates the topic, so that it rejects further messages. Disconnects the producers, and notifies consumers that
   * have received everything. Returns the position of the last message.
   */
  async terminate(): Promise<Position> {
    return this.#whileOpen(async () => {
      const last = await this.ledger.terminate();
      this.disconnectProducers(new BrokerError(ServerError.TopicTerminatedError, "Topic was already terminated"));
      this.notifyEnd();
      return last;
    });
  }

  notifyEnd(): void {
    for (const subscription of this.#subscriptions.byName.values()) subscription.topicTerminated();
  }

  unload(): void {
    this.#context.unload(this);
  }

  close(options: CloseTopicOptions = {}): Promise<void> {
    if (this.#state.kind === "closing") return this.#state.closed;
    if (this.#state.kind === "closed") return Promise.resolve();
    const closed = this.#close(options).finally(() => {
      this.#state = { kind: "closed" };
    });
    this.#state = { kind: "closing", closed };
    return closed;
  }

  async delete(force: boolean, options?: DeletionOptions): Promise<void> {
    const attached = this.#producers.byName.size + this.#subscriptions.consumerCount;
    if (!force && this.#policies.shadowTopics.length > 0) throw notAllowed(`Topic ${this.name} has shadow topics`);
    if (!force && attached > 0) throw notAllowed(`Topic has ${attached} connected producers/consumers`);
    for (const watch of this.#watches) watch[Symbol.dispose]();
    const closed = this.#delete(options).finally(() => {
      this.#state = { kind: "closed" };
    });
    this.#state = { kind: "closing", closed };
    await closed;
  }

  async #close({ assignedBroker, nextOwnerReady }: CloseTopicOptions): Promise<void> {
    for (const watch of this.#watches) watch[Symbol.dispose]();
    if (nextOwnerReady === undefined) this.disconnectProducers(closingError(), assignedBroker);
    else {
      this.#subscriptions.stopDelivery();
      void nextOwnerReady(this.name).then((isReady) => {
        const next = isReady ? assignedBroker : undefined;
        this.disconnectProducers(closingError(), next);
        this.#subscriptions.disconnectAll(next);
      });
    }
    try {
      await this.features.stop();
      if (nextOwnerReady === undefined) this.#subscriptions.disconnectAll(assignedBroker);
      await this.#subscriptions.closeAll();
    } catch (error) {
      // Ignore a takeover of the ledger by another broker. That broker now stores the cursors.
      if (!(error instanceof ManagedLedgerError && error.code === "Fenced")) throw error;
    } finally {
      await this.features.close();
      // Close without a final deduplication snapshot. The next owner replays the entries after the previous snapshot.
      await this.ledger.close();
    }
  }

  async #delete(options?: DeletionOptions): Promise<void> {
    const { resources } = this.#context;
    this.disconnectProducers(new BrokerError(ServerError.ServiceNotReady, "Topic is being deleted"));
    try {
      await this.features.stop();
      this.#subscriptions.disconnectAll();
      await this.#subscriptions.closeAll();
      await resources.beginDeletion(this.name, options);
      await this.features.delete();
      await this.ledger.delete();
    } catch (error) {
      // Release what is left, so that the topic can be loaded again. Report the first failure.
      await this.#close({}).catch(retriedLater);
      throw toBrokerError(error);
    }
    await resources.finishDeletion(this.name);
  }

  disconnectProducers(error: BrokerError, next?: Destination): void {
    for (const producer of this.#producers.removeAll(error)) producer.session.closeProducer(producer, next);
    this.#rules.rates.close();
  }

  #writeFailed(error: ManagedLedgerError): void {
    if (this.#state.kind !== "open") return;
    this.#state = { kind: "recovering" };
    this.disconnectProducers(toBrokerError(error));
    // Unload the topic if its ledger is closed. If another broker has taken over the ledger, the ledger itself reports
    // the takeover.
    if (error.code === "Closed") this.unload();
  }

  #drained(): void {
    if (this.#state.kind === "recovering") this.#state = { kind: "open" };
  }

  /** Whether the topic has never been used. The schema of its first consumer then becomes the topic's schema. */
  get #isUnused(): boolean {
    if (this.ledger.entryCount > 0) return false;
    for (const { consumers } of this.#subscriptions.byName.values()) if (consumers.some(expectsSchema)) return false;
    return [...this.#producers.byName.values()].every(({ remoteCluster }) => remoteCluster !== undefined);
  }

  #checkOpen(): void {
    if (this.#state.kind === "open") return;
    throw new BrokerError(ServerError.ServiceNotReady, `Topic ${this.name} is temporarily unavailable`);
  }

  #checkNotMigrated(): void {
    const to = this.features.migration?.to;
    if (to !== undefined) throw new TopicMigratedError(this.name, to);
  }

  #checkNotTerminated(): void {
    if (this.ledger.terminatedAt === undefined) return;
    throw new BrokerError(ServerError.TopicTerminatedError, "Topic was already terminated");
  }

  /** Runs an operation on an open topic. Converts errors to a `BrokerError`. */
  async #whileOpen<T>(work: () => Promise<T>): Promise<T> {
    this.#checkOpen();
    try {
      return await work();
    } catch (error) {
      throw toBrokerError(error);
    }
  }
}

function notAllowed(message: string): BrokerError {
  return new BrokerError(ServerError.NotAllowedError, message);
}

function closingError(): BrokerError {
  return new BrokerError(ServerError.ServiceNotReady, "Topic is closing");
}

function storageFullError(reason: string): BrokerError {
  return new BrokerError(ServerError.ProducerBlockedQuotaExceededException, reason);
}
