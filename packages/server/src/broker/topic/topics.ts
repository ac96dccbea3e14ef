import { isTransactionLog, ServerError, type TopicName } from "@pulsewire/protocol";
import type { ManagedLedgerFactory } from "../../managed-ledger/managed-ledger.ts";
import { BrokerError } from "../broker-error.ts";
import type { EffectivePolicies } from "../policies/effective-policies.ts";
import { managedLedgerName } from "../resources/names.ts";
import type { DeletionOptions } from "../resources/resources.ts";
import { profileOf } from "../settings/profiles.ts";
import { TurnGate } from "../turns/turn-gate.ts";
import type { ClientObserver } from "./client-observer.ts";
import { ForeignNamespaceError, isForeign } from "./foreign-namespace.ts";
import { entryStampsOf, ledgerOptionsOf } from "./ledger-options.ts";
import { LoadTimes } from "./load-times.ts";
import { NonPersistentTopic } from "./non-persistent/non-persistent-topic.ts";
import { PersistentTopic } from "./persistent-topic.ts";
import { isReserved } from "./subscribing/subscriptions.ts";
import { toBrokerError } from "./to-broker-error.ts";
import type { CloseTopicOptions, Topic } from "./topic.ts";
import type { TopicContext } from "./topic-context.ts";
import { requireRoomForTopics } from "./topic-count.ts";
import type { LedgerOpener } from "./topic-feature.ts";
import { TopicMigratedError } from "./topic-migrated-error.ts";

/** Whether a missing topic is created: never, if the auto-creation policies allow it, or always. */
export type TopicCreation = "never" | "by-policy" | "always";

/**
 * Number of topics that can start to load in each turn of the event loop. After the loss of a broker, thousands of topics
 * load at once.
 */
const LOADS_PER_TURN = 2;

export interface TopicsOptions {
  context: TopicContext;
  ledgers: ManagedLedgerFactory;
  /** Rejects with `ServiceNotReady` if this broker does not own the topic. */
  checkOwnership(topic: TopicName): Promise<void>;
  observer?: Pick<ClientObserver, "topicDeleted"> | undefined;
}

/** Who needs a topic. After a migration, clients use another cluster, but this one still has to end transactions. */
export type TopicUser = "client" | "cluster";

/**
 * The loaded topics of one broker. Topics load on first use, and concurrent callers share one load. A request for a
 * closing topic waits until the topic has closed, then loads it again.
 */
export class Topics {
  readonly loadTimes: LoadTimes = new LoadTimes();
  readonly #options: TopicsOptions;
  readonly #loaded = new Map<string, Topic>();
  readonly #loading = new Map<string, { readonly name: TopicName; readonly topic: Promise<Topic> }>();
  readonly #closing = new Map<string, Promise<void>>();
  readonly #turns: TurnGate;
  /** The missing topics that are being created. */
  readonly #creating = new Set<TopicName>();
  /** The topics that only `borrow` has asked for. */
  readonly #borrowed = new Set<string>();

  constructor(options: TopicsOptions) {
    this.#options = options;
    this.#turns = new TurnGate(options.context.clock, LOADS_PER_TURN);
  }

  get loaded(): ReadonlyMap<string, Topic> {
    return this.#loaded;
  }

  /** Returns the names of the topics that are loaded or loading. */
  names(): TopicName[] {
    return [...this.#loaded.values(), ...this.#loading.values()].map(({ name }) => name);
  }

  /** Yields the loaded persistent topics. */
  *persistent(): Generator<PersistentTopic> {
    for (const topic of this.#loaded.values()) if (topic instanceof PersistentTopic) yield topic;
  }

  /** Returns whether no subscription can have a name, because brokers use it for a cursor of their own. */
  reserves(subscription: string): boolean {
    return isReserved(subscription, this.#options.context.features);
  }

  /** Returns the topic if it is loaded. */
  get(name: string): Topic | undefined {
    return this.#loaded.get(name);
  }

  /**
   * Returns the topic and loads it if necessary. Rejects with a `BrokerError`: `ServiceNotReady` if another broker owns
   * the topic, `TopicNotFound`, `NotAllowedError`, `TooManyRequests` and others.
   */
  load(name: TopicName, creation: TopicCreation, user: TopicUser = "client"): Promise<Topic> {
    const key = name.toString();
    this.#borrowed.delete(key);
    const loaded = this.#loaded.get(key);
    if (loaded !== undefined) return Promise.resolve(loaded);
    const underWay = this.#loading.get(key)?.topic;
    if (underWay !== undefined) return this.#inTime(name, this.#joined(underWay, name, creation));
    const { maxConcurrentTopicLoadRequest } = this.#options.context.settings;
    if (this.#loading.size >= maxConcurrentTopicLoadRequest) {
      return Promise.reject(new BrokerError(ServerError.TooManyRequests, "Too many topics are loading"));
    }
    return this.#inTime(name, this.#startLoad(name, creation, user));
  }

  #startLoad(name: TopicName, creation: TopicCreation, user: TopicUser): Promise<Topic> {
    const key = name.toString();
    const topic = this.#load(name, creation, user).finally(() => this.#loading.delete(key));
    this.#loading.set(key, { name, topic });
    return topic;
  }

  /** Returns whether a topic is loading, loaded or closing. */
  holds(name: string): boolean {
    return this.#loaded.has(name) || this.#loading.has(name) || this.#closing.has(name);
  }

  /**
   * Loads a stored topic for some work, and unloads it again. Leaves the topic to any other caller that asks for it in
   * the meantime, and then returns false. Rejects as `load` does.
   * @param work Receives a function that returns whether the topic is still without other users.
   */
  async borrow(
    name: TopicName,
    work: (topic: PersistentTopic, isUnused: () => boolean) => Promise<void>,
  ): Promise<boolean> {
    const key = name.toString();
    if (this.holds(key) || this.#borrowed.has(key)) return false;
    const isUnused = (): boolean => this.#borrowed.has(key);
    let topic: Topic | undefined;
    this.#borrowed.add(key);
    try {
      topic = await this.#startLoad(name, "never", "client");
      if (topic instanceof PersistentTopic && isUnused()) await work(topic, isUnused);
      return isUnused();
    } finally {
      if (this.#borrowed.delete(key) && topic?.isClosing === false) await this.close(topic);
    }
  }

  /**
   * Limits how long a caller waits for a topic to load. After a timeout, the load continues, and later callers can join
   * it.
   */
  #inTime(name: TopicName, loading: Promise<Topic>): Promise<Topic> {
    const { settings, clock } = this.#options.context;
    const { topicLoadTimeoutSeconds } = settings;
    return new Promise((resolve, reject) => {
      const timer = clock.setTimer(topicLoadTimeoutSeconds * 1000, () => {
        const message = `Failed to load topic ${name} within ${topicLoadTimeoutSeconds} s`;
        reject(new BrokerError(ServerError.ServiceNotReady, message));
      });
      loading.finally(() => timer.cancel()).then(resolve, reject);
    });
  }

  // Waits for a load that another caller has started. That load may fail because its caller does not allow the creation
  // of a missing topic. If this caller allows it, loads the topic again.
  async #joined(underWay: Promise<Topic>, name: TopicName, creation: TopicCreation): Promise<Topic> {
    try {
      return await underWay;
    } catch (error) {
      if (creation === "never" || !(error instanceof BrokerError) || error.code !== ServerError.TopicNotFound)
        throw error;
      return this.load(name, creation);
    }
  }

  /** Returns whether the topic is stored or, if it is non-persistent, loaded. */
  async exists(name: TopicName): Promise<boolean> {
    if (this.#loaded.has(name.toString())) return true;
    return name.persistent && (await this.#options.ledgers.exists(managedLedgerName(name)));
  }

  /** Disconnects all clients from a topic and closes it. The next client loads it again. */
  async unload(name: string, options?: CloseTopicOptions): Promise<void> {
    const topic = this.#loaded.get(name) ?? (await this.#loading.get(name)?.topic.catch(() => undefined));
    if (topic === undefined) return;
    await this.close(topic, options);
  }

  /**
   * Deletes a topic. Rejects with `TopicNotFound` if it does not exist. If the storage fails, the topic is unloaded, and
   * the deletion can be repeated. `force` also deletes a topic whose storage prevents it from loading.
   */
  async delete(name: TopicName, force: boolean, options?: DeletionOptions): Promise<void> {
    let topic: Topic;
    try {
      topic = await this.load(name, "never");
    } catch (error) {
      if (!force || !(error instanceof BrokerError) || error.code !== ServerError.PersistenceError) throw error;
      return this.#deleteUnloadable(name, options);
    }
    try {
      await topic.delete(force, options);
    } catch (error) {
      if (topic.isClosing) this.#forget(topic);
      throw error;
    }
    this.#forget(topic);
    this.#options.observer?.topicDeleted(name);
  }

  /** Counts as closing the topic, so that new loads wait for the end of the deletion. */
  async #deleteUnloadable(name: TopicName, options?: DeletionOptions): Promise<void> {
    const key = name.toString();
    // Another caller has started to load or delete the topic since the failure.
    if (this.holds(key)) return this.delete(name, true, options);
    const deleting = this.#deleteStored(name, options).finally(() => this.#closing.delete(key));
    this.#closing.set(key, deleting);
    await deleting;
    this.#options.observer?.topicDeleted(name);
  }

  async #deleteStored(name: TopicName, options?: DeletionOptions): Promise<void> {
    const { context, ledgers, checkOwnership } = this.#options;
    try {
      await checkOwnership(name);
      await context.resources.beginDeletion(name, options);
      for (const kind of context.features) await kind.deleteStored?.(name);
      await ledgers.delete(managedLedgerName(name));
      await context.resources.finishDeletion(name);
    } catch (error) {
      throw toBrokerError(error);
    }
  }

  /** Unloads all matching topics. */
  async unloadAll(matches: (name: TopicName) => boolean = () => true, options?: CloseTopicOptions): Promise<void> {
    // Wait only for the matching loads. Another load can wait for a bundle that arrives from a second broker, which in
    // turn waits for one that leaves this broker.
    const loading = [...this.#loading.values()].filter(({ name }) => matches(name));
    await Promise.allSettled(loading.map(({ topic }) => topic));
    const going = [...this.#loaded.values()].filter((topic) => matches(topic.name));
    await Promise.all(going.map((topic) => this.close(topic, options)));
  }

  #forget(topic: Topic): void {
    const key = topic.name.toString();
    if (this.#loaded.get(key) === topic) this.#loaded.delete(key);
  }

  /** Closes one instance of a topic. Does not affect a newer instance with the same name. */
  async close(topic: Topic, options?: CloseTopicOptions): Promise<void> {
    const key = topic.name.toString();
    this.#forget(topic);
    const closing = topic.close(options);
    this.#closing.set(key, closing);
    try {
      await closing;
    } finally {
      if (this.#closing.get(key) === closing) this.#closing.delete(key);
    }
  }

  async #load(name: TopicName, creation: TopicCreation, user: TopicUser): Promise<Topic> {
    const { context, checkOwnership } = this.#options;
    const key = name.toString();
    const changesBefore = context.policyChanges();
    const startedMs = context.clock.monotonicMs();
    try {
      await this.#turns.enter();
      // Ignore a failure here. The caller that closes the topic handles it.
      await this.#closing.get(key)?.catch(() => undefined);
      await checkOwnership(name);
      if (isTransactionLog(key)) throw notAllowed(`Can not create transaction system topic ${name}`);
      const [policies, openLedger] = await this.#configurationOf(name);
      const { clusterName } = context;
      const { replicationClusters: clusters } = policies;
      if (isForeign(clusters, clusterName)) throw new ForeignNamespaceError(name, clusterName, clusters);
      // Load a replicated topic, because the other cluster can lack some of its messages.
      const isReplicated = clusters.some((cluster) => cluster !== clusterName);
      if (policies.migratedTo !== undefined && user === "client" && !(isReplicated && (await this.exists(name)))) {
        throw new TopicMigratedError(name, policies.migratedTo);
      }
      if (!(await this.exists(name))) {
        this.#creating.add(name);
        await this.#checkMayCreate(name, creation, policies);
      }
      const topic = name.persistent
        ? await this.#openPersistent(name, policies, openLedger)
        : await NonPersistentTopic.open(name, context);
      await this.#checkStillOwned(topic);
      checkStillOpen(topic);
      this.#loaded.set(key, topic);
      this.loadTimes.add(context.clock.monotonicMs() - startedMs);
      // Only loaded topics are notified of changes, so the topic may have missed one.
      if (context.policyChanges() !== changesBefore) await topic.policiesChanged();
      return topic;
    } catch (error) {
      const failure = toBrokerError(error);
      if (failure.code !== ServerError.TopicNotFound) this.loadTimes.failures++;
      throw failure;
    } finally {
      this.#creating.delete(name);
    }
  }

  // Closes the topic if its bundle was released while the ledger opened. Otherwise, this broker could write to the
  // ledger while the new owner uses it.
  async #checkStillOwned(topic: Topic): Promise<void> {
    try {
      await this.#options.checkOwnership(topic.name);
    } catch (error) {
      await topic.close();
      throw error;
    }
  }

  /** Reads what is stored about a topic. Reads it again if it belonged to a deleted topic with this name. */
  async #configurationOf(name: TopicName): Promise<[EffectivePolicies, LedgerOpener]> {
    const { context } = this.#options;
    const read = (): Promise<[EffectivePolicies, LedgerOpener]> =>
      Promise.all([context.policiesOf(name), this.#ledgerOpenerOf(name)]);
    const [configuration, wasDeleted] = await Promise.all([read(), context.resources.finishDeletion(name)]);
    return wasDeleted ? read() : configuration;
  }

  async #ledgerOpenerOf(topic: TopicName): Promise<LedgerOpener> {
    const { ledgers, context } = this.#options;
    for (const kind of context.features) {
      const opener = kind.ledgerOpenerOf && (await kind.ledgerOpenerOf(topic));
      if (opener !== undefined) return opener;
    }
    return (name, options) => ledgers.open(name, options);
  }

  async #openPersistent(name: TopicName, policies: EffectivePolicies, openLedger: LedgerOpener): Promise<Topic> {
    const { context } = this.#options;
    const options = { ...ledgerOptionsOf(context.settings, policies), stamps: entryStampsOf(context.settings) };
    const ledger = await openLedger(managedLedgerName(name), options);
    try {
      return await PersistentTopic.open(name, ledger, context, policies);
    } catch (error) {
      await ledger.close();
      throw error;
    }
  }

  async #checkMayCreate(name: TopicName, creation: TopicCreation, policies: EffectivePolicies): Promise<void> {
    const { resources, settings } = this.#options.context;
    const { partitionedTopics, scalableTopics } = resources;
    if (name.domain === "segment") {
      if (creation === "always" || (await scalableTopics.hasActive(name))) return;
      throw notFound(`Topic not found ${name}`);
    }
    // Read the mark before the number of partitions, because the end of a deletion removes both.
    if (name.partitionIndex >= 0 && (await partitionedTopics.isMarkedDeleted(name.whole))) {
      const message = `Topic ${name.whole} is being deleted. If the deletion was interrupted, repeat it`;
      throw creation === "never" ? notFound(message) : new BrokerError(ServerError.ServiceNotReady, message);
    }
    const [partitions, scalable] = await Promise.all([
      partitionedTopics.partitions(name.whole),
      // A client of Pulsar 4 must not publish to another topic than those of Pulsar 5.
      creation === "always" || !name.persistent ? undefined : scalableTopics.get(name.whole),
    ]);
    if (scalable !== undefined) {
      throw notFound(`Topic ${name} does not exist, but a scalable topic with this name does`);
    }
    if (name.partitionIndex >= 0) {
      if (name.partitionIndex < partitions) return;
      if (partitions > 0) throw notFound(`Topic not found ${name}`);
      if (creation !== "by-policy" || !profileOf(settings).createsLonePartitions) {
        throw notAllowed(`Partition metadata not found for the partitioned topic: ${name}`);
      }
    }
    if (partitions > 0) throw notAllowed(`Found partitioned metadata for non-partitioned topic: ${name}`);
    const { allowAutoTopicCreation } = policies.autoTopicCreation;
    if (creation === "never" || (creation === "by-policy" && !allowAutoTopicCreation))
      throw notFound(`Topic ${name} does not exist`);
    // Count the topics that other clients are creating at the same time. They are not in the list yet.
    const creating = [...this.#creating].filter((other) => other.namespace === name.namespace);
    const added = creating.indexOf(name) + 1;
    await requireRoomForTopics(resources, name.namespace, added, policies.maxTopicsPerNamespace);
  }
}

/** Throws if the topic closed while it was loading, for example because the source of a shadow topic has moved. */
function checkStillOpen(topic: Topic): void {
  if (!topic.isClosing) return;
  throw new BrokerError(ServerError.ServiceNotReady, `Topic ${topic.name} is temporarily unavailable`);
}

function notAllowed(message: string): BrokerError {
  return new BrokerError(ServerError.NotAllowedError, message);
}

function notFound(message: string): BrokerError {
  return new BrokerError(ServerError.TopicNotFound, message);
}
