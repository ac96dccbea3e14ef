import { isSystemTopic, ServerError, TopicName } from "@pulsewire/protocol";
import type { Clock, Codec } from "@pulsewire/runtime";
import type { BrokerUrls } from "../broker/addresses/broker-urls.ts";
import type { Broker } from "../broker/broker.ts";
import { BrokerError } from "../broker/broker-error.ts";
import { TopicQuotas } from "../broker/features/quotas/topic-quotas.ts";
import type { TransactionCoordinator } from "../broker/features/transactions/coordinator.ts";
import { ASSIGN_TOPIC, partitionOf } from "../broker/features/transactions/coordinators.ts";
import type { Placement } from "../broker/ownership/balancing/placement.ts";
import { type PlacedTopic, splitPositions } from "../broker/ownership/balancing/split-algorithms.ts";
import type { BrokerDirectory } from "../broker/ownership/broker-directory.ts";
import { type Bundle, bundleOf, bundlesOf } from "../broker/ownership/bundle.ts";
import { bundleHash } from "../broker/ownership/bundle-hash.ts";
import { ownerOf } from "../broker/ownership/owner-of.ts";
import { hex32 } from "../broker/policies/policies.ts";
import { CHANGE_EVENTS } from "../broker/policies/system-topics.ts";
import type { DynamicSettings } from "../broker/resources/dynamic-settings.ts";
import type { DeletionOptions, Resources } from "../broker/resources/resources.ts";
import type { BrokerSettings } from "../broker/settings/broker-settings.ts";
import { autoCreatedPartitions } from "../broker/topic/auto-creation.ts";
import { PersistentTopic } from "../broker/topic/persistent-topic.ts";
import type { Topic } from "../broker/topic/topic.ts";
import { inTurns } from "../broker/turns/time-slices.ts";
import type { RateSampler } from "../metrics/rate-sampler.ts";
import type { LedgerOffloader, OffloadedObject } from "../offload/ledger-offloader.ts";
import type { OffloadTarget } from "../offload/offload-target.ts";
import type { AdminContext, AdminTopic, SplitBundleOptions } from "./admin-context.ts";

export interface ClusterAdminOptions {
  clusterName: string;
  settings: BrokerSettings;
  replicates: boolean;
  dynamicSettings: DynamicSettings;
  resources: Resources;
  clock: Clock;
  codec: Codec;
  directory: BrokerDirectory<Broker>;
  rates: Pick<RateSampler, "ratesOf">;
  placement: Placement;
  bookies: () => readonly string[];
  bookieRacks: AdminContext["bookieRacks"];
  storedLedgers: AdminContext["storedLedgers"];
  regionAware: boolean;
  /** Opens a tiered storage. Rejects with an `OffloadError`. */
  openOffloader: (target: OffloadTarget) => Promise<LedgerOffloader>;
}

/** Administers the whole cluster. Each operation runs on the broker that owns the topic. */
export class ClusterAdmin implements AdminContext {
  readonly clusterName: string;
  readonly settings: BrokerSettings;
  readonly replicates: boolean;
  readonly dynamicSettings: DynamicSettings;
  readonly resources: Resources;
  readonly clock: Clock;
  readonly codec: Codec;
  readonly bookieRacks: AdminContext["bookieRacks"];
  readonly storedLedgers: AdminContext["storedLedgers"];
  readonly regionAware: boolean;
  readonly #directory: BrokerDirectory<Broker>;
  readonly #rates: Pick<RateSampler, "ratesOf">;
  readonly #placement: Placement;
  readonly #bookies: () => readonly string[];
  readonly #openOffloader: ClusterAdminOptions["openOffloader"];

  constructor(options: ClusterAdminOptions) {
    this.clusterName = options.clusterName;
    this.settings = options.settings;
    this.replicates = options.replicates;
    this.dynamicSettings = options.dynamicSettings;
    this.resources = options.resources;
    this.clock = options.clock;
    this.codec = options.codec;
    this.#bookies = options.bookies;
    this.bookieRacks = options.bookieRacks;
    this.storedLedgers = options.storedLedgers;
    this.regionAware = options.regionAware;
    this.#directory = options.directory;
    this.#rates = options.rates;
    this.#placement = options.placement;
    this.#openOffloader = options.openOffloader;
  }

  get scalable(): AdminContext["scalable"] {
    const [broker] = this.#directory.all;
    if (broker !== undefined) return broker.scalable;
    throw new BrokerError(ServerError.ServiceNotReady, "The cluster has no broker now. Try again later");
  }

  get bookies(): readonly string[] {
    return this.#bookies();
  }

  get brokers(): readonly BrokerUrls[] {
    return this.#directory.all.map((broker) => broker.urls);
  }

  async confirmLayout(topic: TopicName): Promise<void> {
    await Promise.all(this.#directory.all.map(({ scalable }) => scalable.layouts.confirm(topic)));
  }

  async *offloadedObjects(target: OffloadTarget): AsyncGenerator<OffloadedObject> {
    const offloader = await this.#openOffloader(target);
    try {
      yield* offloader.list();
    } finally {
      offloader.close();
    }
  }

  async lookup(topic: TopicName): Promise<BrokerUrls> {
    return (await this.ownerOf(topic)).urls;
  }

  async bundleOf(topic: TopicName): Promise<string> {
    return bundleOf(topic, await this.#boundariesOf(topic.namespace)).range;
  }

  async topic(name: TopicName, create: boolean): Promise<AdminTopic | undefined> {
    const owner = await this.ownerOf(name);
    const creates = create || (await this.#isExpected(name));
    if (!creates && !(await owner.topics.exists(name))) return undefined;
    const topic = await owner.topics.load(name, creates ? "always" : "never");
    return topic instanceof PersistentTopic ? topic : undefined;
  }

  /**
   * Returns whether Pulsar would have created a topic by itself: `__change_events` of a namespace in use. This server
   * creates it on demand, so that a namespace costs no ledger.
   */
  async #isExpected(name: TopicName): Promise<boolean> {
    if (name.localName !== CHANGE_EVENTS || !isSystemTopic(name.toString())) return false;
    const isInUse = this.loadedTopics().some((other) => other.name.namespace === name.namespace);
    return isInUse && (await this.resources.partitionedTopics.partitions(name)) === 0;
  }

  nonPersistentTopic(name: TopicName): Topic | undefined {
    const wanted = name.toString();
    return this.nonPersistentTopics(name.namespace).find((topic) => topic.name.toString() === wanted);
  }

  nonPersistentTopics(namespace: string): readonly Topic[] {
    return this.loadedTopics().filter(({ name }) => !name.persistent && name.namespace === namespace);
  }

  loadedTopics(): readonly Topic[] {
    return this.#directory.all.flatMap((broker) => [...broker.topics.loaded.values()]);
  }

  loadedLedgers(): Iterable<AdminTopic> {
    return this.#directory.all.flatMap(({ topics }) => [...topics.persistent()]);
  }

  checkBacklogs(): void {
    for (const { topics } of this.#directory.all) {
      for (const { features } of topics.persistent()) features.get(TopicQuotas)?.enforce();
    }
  }

  transactionCoordinators(): readonly TransactionCoordinator[] {
    const loaded = this.#directory.all.flatMap(({ transactions }) => [...transactions.coordinators.loaded.values()]);
    return loaded.sort((a, b) => a.id - b.id);
  }

  async transactionCoordinatorUrls(): Promise<string[]> {
    const count = (await this.#directory.all[0]?.transactions.coordinators.count()) ?? 0;
    const partitions = Array.from({ length: count }, (_, id) => partitionOf(id));
    return Promise.all(partitions.map(async (partition) => (await this.lookup(partition)).serviceUrl));
  }

  async scaleTransactionCoordinators(count: number): Promise<void> {
    const { partitionedTopics } = this.resources;
    if (await partitionedTopics.exists(ASSIGN_TOPIC)) await partitionedTopics.grow(ASSIGN_TOPIC, count);
    else await partitionedTopics.create(ASSIGN_TOPIC, count);
  }

  ownedBundles(brokerId: string): readonly string[] | undefined {
    const broker = this.#directory.all.find(({ urls }) => urls.brokerId === brokerId);
    return broker && [...broker.ownership.owned.values()].map((bundle) => bundle.name);
  }

  async createByPolicy(name: TopicName): Promise<void> {
    const owner = await this.ownerOf(name);
    if ((await autoCreatedPartitions(owner, name)) === 0) await owner.topics.load(name, "by-policy");
  }

  async allowsAutoCreation(name: TopicName): Promise<boolean> {
    return (await (await this.ownerOf(name)).policiesOf(name)).autoTopicCreation.allowAutoTopicCreation;
  }

  async partitionsByPolicy(name: TopicName): Promise<number | undefined> {
    if (!(await this.allowsAutoCreation(name))) return undefined;
    return autoCreatedPartitions(await this.ownerOf(name), name);
  }

  async addRemotePartitions(name: TopicName, partitions: number): Promise<void> {
    await (await this.ownerOf(name)).replication.addRemotePartitions(name, partitions);
  }

  async deleteTopic(name: TopicName, force: boolean, options?: DeletionOptions): Promise<void> {
    await (await this.ownerOf(name)).topics.delete(name, force, options);
  }

  async unloadTopic(name: TopicName): Promise<void> {
    await (await this.ownerOf(name)).topics.unload(name.toString());
  }

  async unloadBundle(namespace: string, range: string, to?: string): Promise<void> {
    const bundle = await this.#bundle(namespace, range);
    const next = to === undefined ? undefined : this.#directory.find(to);
    const owners = this.#directory.all.filter((broker) => broker.ownership.owns(bundle));
    await Promise.all(owners.map((broker) => broker.unloadBundle(bundle, next)));
    if (owners.length === 0) await next?.ownership.acquire(bundle);
  }

  async splitBundle(namespace: string, range: string, options: SplitBundleOptions): Promise<void> {
    const bundle = await this.#bundle(namespace, range);
    const topics: PlacedTopic[] = [];
    await inTurns(this.clock, await this.resources.topics.list(namespace), async (text) => {
      if ((await this.bundleOf(TopicName.parse(text))) !== range) return;
      const { msgRateIn, msgRateOut } = this.#rates.ratesOf(text);
      topics.push({ hash: bundleHash(text), msgRate: msgRateIn + msgRateOut });
    });
    const bounds = range.split("_").map(Number) as [number, number];
    const cuts = splitPositions(options.algorithm, { range: bounds, topics, positions: options.positions });
    if (cuts.length === 0) return;
    const owner = await this.#bundleOwner(bundle);
    const parts = await owner.splitBundle(bundle, cuts.map(hex32));
    if (options.unload) for (const part of parts) await owner.unloadBundle(part);
  }

  async unloadNamespace(namespace: string): Promise<void> {
    for (const broker of this.#directory.all) {
      const owned = [...broker.ownership.owned.values()].filter((bundle) => bundle.namespace === namespace);
      await broker.unloadBundles(owned);
    }
  }

  async applyIsolation(): Promise<void> {
    for (const broker of this.#directory.all) {
      const leaving: Bundle[] = [];
      for (const bundle of [...broker.ownership.owned.values()]) {
        if (!(await this.#placement.permits(bundle.namespace, broker.urls.brokerId))) leaving.push(bundle);
      }
      await broker.unloadBundles(leaving);
    }
  }

  /** Returns the broker that owns a topic. Assigns an owner if necessary. */
  ownerOf(topic: TopicName): Promise<Broker> {
    return ownerOf(this.#directory.all[0], topic, false);
  }

  /** Returns the broker that owns a bundle. Assigns one if necessary. */
  async #bundleOwner(bundle: Bundle): Promise<Broker> {
    const owner = await this.#directory.all[0]?.ownership.acquire(bundle);
    const broker = owner && this.#directory.find(owner.brokerId);
    if (broker !== undefined) return broker;
    throw new BrokerError(ServerError.ServiceNotReady, `No broker owns ${bundle.name} now. Try again later`);
  }

  async #bundle(namespace: string, range: string): Promise<Bundle> {
    const bundle = bundlesOf(namespace, await this.#boundariesOf(namespace)).find((b) => b.range === range);
    if (bundle !== undefined) return bundle;
    throw new BrokerError(ServerError.TopicNotFound, `Bundle ${range} does not exist`);
  }

  async #boundariesOf(namespace: string): Promise<readonly string[]> {
    const policies = await this.resources.namespaces.get(namespace);
    if (policies === undefined) throw new BrokerError(ServerError.TopicNotFound, "Namespace does not exist");
    return policies.bundles.boundaries;
  }
}
