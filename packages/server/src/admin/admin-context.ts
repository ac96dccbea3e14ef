import type { TopicName } from "@pulsewire/protocol";
import type { Clock, Codec } from "@pulsewire/runtime";
import type { BookieRackGroups, LedgerMetadata } from "../bookkeeper/index.ts";
import type { BrokerUrls } from "../broker/addresses/broker-urls.ts";
import type { TransactionCoordinator } from "../broker/features/transactions/coordinator.ts";
import type { EffectivePolicies } from "../broker/policies/effective-policies.ts";
import type { DynamicSettings } from "../broker/resources/dynamic-settings.ts";
import type { DeletionOptions, Resources } from "../broker/resources/resources.ts";
import type { BrokerScalableTopics } from "../broker/scalable/broker-scalable-topics.ts";
import type { BrokerSettings } from "../broker/settings/broker-settings.ts";
import type { SplitAlgorithmName } from "../broker/settings/load-settings.ts";
import type { Subscription } from "../broker/subscription/contracts.ts";
import type { Topic } from "../broker/topic/topic.ts";
import type { FeatureLookup, VisibleLog } from "../broker/topic/topic-feature.ts";
import type { ManagedLedger, Position } from "../managed-ledger/index.ts";
import type { OffloadedObject } from "../offload/ledger-offloader.ts";
import type { OffloadTarget } from "../offload/offload-target.ts";

/**
 * The initial position of a subscription: the beginning or the end of the log, or the first entry at or after a
 * position.
 */
export type SubscriptionStart = "earliest" | "latest" | Position;

/** A persistent topic as the admin REST API sees it. */
export interface AdminTopic extends Topic, VisibleLog {
  readonly ledger: ManagedLedger;
  readonly subscriptions: ReadonlyMap<string, Subscription>;
  /** When the topic was loaded, in ms since 1970. */
  readonly loadedMs: number;
  readonly features: FeatureLookup;
  readonly policies: EffectivePolicies;
  /** Creates a durable subscription. Rejects with a `BrokerError` if the subscription exists. */
  createSubscription(
    name: string,
    start: SubscriptionStart,
    properties?: Readonly<Record<string, string>>,
  ): Promise<void>;
  /** Terminates the topic, so that it accepts no more messages. Returns the position of the last message. */
  terminate(): Promise<Position>;
}

export interface SplitBundleOptions {
  algorithm: SplitAlgorithmName;
  /** The positions for `specified_positions_divide`. Default: none. */
  positions?: readonly number[];
  /** Whether to release the new bundles, so that any broker can acquire them. */
  unload: boolean;
}

/** Where the entries of a ledger are stored. */
export interface StoredLedger {
  readonly metadata: LedgerMetadata;
  /** Whether auto-recovery still has to create copies. */
  readonly underReplicated: boolean;
}

/** The cluster as the admin REST API sees it. */
export interface AdminContext {
  readonly clusterName: string;
  readonly settings: BrokerSettings;
  /** Whether topics can be replicated to other clusters. */
  readonly replicates: boolean;
  /** Changes the settings while the cluster runs. */
  readonly dynamicSettings: Pick<DynamicSettings, "names" | "changed" | "set" | "remove">;
  readonly resources: Resources;
  readonly scalable: Pick<BrokerScalableTopics, "lifecycle" | "controllers" | "segments" | "migrate">;
  /** Resolves when the connected clients of a scalable topic know its current layout. */
  confirmLayout(topic: TopicName): Promise<void>;
  readonly clock: Clock;
  readonly codec: Codec;
  readonly brokers: readonly BrokerUrls[];
  /** The ids of all bookies. */
  readonly bookies: readonly string[];
  /** Returns where ledgers are stored, by their ids. Omits deleted ledgers. */
  storedLedgers(ledgerIds: readonly number[]): Promise<ReadonlyMap<number, StoredLedger>>;
  /** The racks of the bookies. Methods reject with a `ResourceError`. */
  readonly bookieRacks: {
    all(): Promise<BookieRackGroups>;
    update(change: (groups: BookieRackGroups) => BookieRackGroups): Promise<void>;
  };
  /** Whether racks have the form `/region/rack`. */
  readonly regionAware: boolean;
  /** Returns the broker that owns a topic. Assigns an owner if necessary. */
  lookup(topic: TopicName): Promise<BrokerUrls>;
  /** Returns the hash range of a topic's bundle, `0x…_0x…`. */
  bundleOf(topic: TopicName): Promise<string>;
  /** Returns a topic and loads it if necessary. Returns undefined if it does not exist and `create` is false. */
  topic(name: TopicName, create: boolean): Promise<AdminTopic | undefined>;
  /** Returns a non-persistent topic, or undefined if no client uses it. */
  nonPersistentTopic(name: TopicName): Topic | undefined;
  /** Returns all topics that brokers have loaded. */
  loadedTopics(): readonly Topic[];
  /** Returns the managed ledgers of all loaded topics. */
  loadedLedgers(): Iterable<Pick<AdminTopic, "name" | "ledger">>;
  /** Applies the backlog quotas of all loaded topics. */
  checkBacklogs(): void;
  /** Returns the non-persistent topics of a namespace that clients use. */
  nonPersistentTopics(namespace: string): readonly Topic[];
  /** Returns the loaded transaction coordinators, by id. */
  transactionCoordinators(): readonly TransactionCoordinator[];
  /** Returns the service URL of each transaction coordinator's broker, by id. */
  transactionCoordinatorUrls(): Promise<string[]>;
  /** Increases the number of transaction coordinators. Rejects with a `ResourceError` for a smaller number. */
  scaleTransactionCoordinators(count: number): Promise<void>;
  /** Returns the names of the bundles that a broker owns, or undefined if the broker does not exist. */
  ownedBundles(brokerId: string): readonly string[] | undefined;
  /**
   * Creates a missing topic. The policies decide whether it gets partitions. Rejects with `TopicNotFound` if the
   * policies forbid the creation of topics.
   */
  createByPolicy(name: TopicName): Promise<void>;
  /**
   * Returns the number of partitions that a missing topic gets by the policies, and creates it if it gets any. Returns
   * undefined if the policies forbid the creation of topics.
   */
  partitionsByPolicy(name: TopicName): Promise<number | undefined>;
  /** Returns whether the policies let a client create the topic if it is missing. */
  allowsAutoCreation(name: TopicName): Promise<boolean>;
  /** Increases the number of partitions of a topic in the clusters that it is replicated to. */
  addRemotePartitions(name: TopicName, partitions: number): Promise<void>;
  /** Disconnects all clients and deletes a topic. Rejects if clients are connected, unless `force` is set. */
  deleteTopic(name: TopicName, force: boolean, options?: DeletionOptions): Promise<void>;
  /** Disconnects all clients and closes a topic. It loads again on next use. */
  unloadTopic(name: TopicName): Promise<void>;
  /** @param to The id of the next owner. Default: the next lookup selects one. */
  unloadBundle(namespace: string, bundle: string, to?: string): Promise<void>;
  /** Splits a bundle. Does nothing if the algorithm finds no boundary for the new bundles. */
  splitBundle(namespace: string, bundle: string, options: SplitBundleOptions): Promise<void>;
  unloadNamespace(namespace: string): Promise<void>;
  /** Unloads all bundles whose owner the isolation policies no longer permit. */
  applyIsolation(): Promise<void>;
  /** Returns all objects in a tiered storage. Rejects with an `OffloadError`. */
  offloadedObjects(target: OffloadTarget): AsyncIterable<OffloadedObject>;
}
