import { TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { MetadataStore } from "../../metadata/metadata-store.ts";
import type {
  ClusterData,
  FailureDomain,
  IsolationPolicy,
  ResourceGroup,
  ResourceQuota,
} from "../policies/cluster-data.ts";
import type { ClusterMigration, ClusterUrls } from "../policies/cluster-migration.ts";
import { bundleBoundaries, type Policies } from "../policies/policies.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import { JsonResource } from "./json-resource.ts";
import { LocalPoliciesStore } from "./local-policies.ts";
import { NamedRecords } from "./named-records.ts";
import { paths } from "./names.ts";
import { Namespaces } from "./namespaces.ts";
import { PartitionedTopics } from "./partitioned-topics.ts";
import { ResourceError } from "./resource-error.ts";
import { ScalableTopics } from "./scalable-topics.ts";
import { Schemas } from "./schemas.ts";
import { ShadowTopics } from "./shadow-topics.ts";
import { Tenants } from "./tenants.ts";
import { TopicEpochs } from "./topic-epochs.ts";
import { TopicList } from "./topic-list.ts";
import { type PolicyListener, TopicPoliciesStore } from "./topic-policies.ts";
import { TopicProperties } from "./topic-properties.ts";

export type ResourceSettings = Pick<
  BrokerSettings,
  "maxNumPartitionsPerPartitionedTopic" | "pulsarVersion" | "schemaJsonAllowLegacyJacksonFormat"
>;

export interface DeletionOptions {
  /** Whether the schema stays, so that it applies to the next topic with this name. Default: false. */
  readonly keepsSchema?: boolean;
}

/** Tenants, namespaces, topics and schemas in the metadata store. */
export class Resources {
  readonly tenants: Tenants;
  readonly namespaces: Namespaces;
  readonly partitionedTopics: PartitionedTopics;
  readonly topics: TopicList;
  readonly scalableTopics: ScalableTopics;
  readonly topicPolicies: TopicPoliciesStore;
  readonly topicProperties: TopicProperties;
  readonly shadowTopics: ShadowTopics;
  readonly localPolicies: LocalPoliciesStore;
  readonly topicEpochs: TopicEpochs;
  readonly schemas: Schemas;
  /** The other clusters that this one knows. */
  readonly clusters: NamedRecords<ClusterData>;
  /** Whether an administrator has deleted the record of this cluster. Each start creates it again. */
  isOwnClusterDeleted = false;
  readonly resourceGroups: NamedRecords<ResourceGroup>;
  /** The expected load of bundles, and of all others under the name `default`. */
  readonly resourceQuotas: NamedRecords<ResourceQuota>;
  /** Returns the failure domains of a cluster. */
  readonly failureDomains: (cluster: string) => NamedRecords<FailureDomain>;
  /** The policies of each cluster that keep namespaces on certain brokers, by name. */
  readonly isolationPolicies: NamedRecords<Readonly<Record<string, IsolationPolicy>>>;
  /** Where the topics of each cluster were migrated to. */
  readonly clusterMigrations: NamedRecords<ClusterMigration>;
  /** The topics that a seed has created and not yet filled, by their full names. */
  readonly unfinishedSeeds: NamedRecords<true>;
  /** The digests with which a command recognizes a state that it has checked before. */
  readonly digests: NamedRecords<string>;
  /** The topics whose deletion has begun and not ended, by their full names. */
  readonly #unfinishedDeletions: NamedRecords<true | "keeps schema">;
  readonly #json: JsonResource<unknown>;

  /** @param topicPoliciesChanged Called after the policies of a topic have changed. Default: none. */
  constructor(store: MetadataStore, clock: Clock, settings: ResourceSettings, topicPoliciesChanged?: PolicyListener) {
    this.#json = new JsonResource(store);
    this.tenants = new Tenants(store);
    this.namespaces = new Namespaces(store);
    this.partitionedTopics = new PartitionedTopics(store, () => settings.maxNumPartitionsPerPartitionedTopic);
    this.topics = new TopicList(store);
    this.scalableTopics = new ScalableTopics(store);
    this.topicPolicies = new TopicPoliciesStore(store, topicPoliciesChanged);
    this.topicProperties = new TopicProperties(store);
    this.shadowTopics = new ShadowTopics(this.partitionedTopics, this.topicProperties);
    this.localPolicies = new LocalPoliciesStore(store);
    this.topicEpochs = new TopicEpochs(store);
    this.schemas = new Schemas(store, clock, settings);
    this.clusters = new NamedRecords(store, paths.clusters);
    this.resourceGroups = new NamedRecords(store, paths.resourceGroups);
    this.resourceQuotas = new NamedRecords(store, paths.resourceQuotas);
    this.failureDomains = (cluster) => new NamedRecords(store, `${paths.cluster(cluster)}/failureDomain`);
    this.isolationPolicies = new NamedRecords(store, paths.isolationPolicies);
    this.clusterMigrations = new NamedRecords(store, paths.clusterMigrations);
    this.unfinishedSeeds = new NamedRecords(store, paths.unfinishedSeeds);
    this.digests = new NamedRecords(store, paths.digests);
    this.#unfinishedDeletions = new NamedRecords(store, paths.unfinishedDeletions);
  }

  /** Returns the cluster that a namespace of this cluster was migrated to, or undefined if it was not migrated. */
  async migratedTo(cluster: string, namespace: string): Promise<ClusterUrls | undefined> {
    const migration = await this.clusterMigrations.get(cluster);
    if (migration === undefined) return undefined;
    const migrated = migration.migrated || (await this.localPolicies.get(namespace)).migrated;
    return migrated ? migration.migratedClusterUrl : undefined;
  }

  /**
   * Records that the ledger of a topic is about to be deleted. Its policies and schemas must outlive the ledger, because
   * the messages need them if the deletion fails.
   */
  beginDeletion(topic: TopicName, { keepsSchema }: DeletionOptions = {}): Promise<void> {
    return this.#unfinishedDeletions.put(topic.toString(), keepsSchema ? "keeps schema" : true);
  }

  /**
   * Forgets a topic whose ledger has been deleted since `beginDeletion`, and returns whether there was one. A failure can
   * interrupt a deletion, so also call this before a name is used again.
   */
  async finishDeletion(topic: TopicName): Promise<boolean> {
    const name = topic.toString();
    const deletion = await this.#unfinishedDeletions.get(name);
    if (deletion === undefined || (await this.topics.exists(topic))) return false;
    try {
      await this.forgetTopic(topic, { keepsSchema: deletion === "keeps schema" });
      await this.#unfinishedDeletions.delete(name);
    } catch (error) {
      // Another request is finishing the same deletion.
      if (!(error instanceof ResourceError && error.code === "NotFound")) throw error;
    }
    return true;
  }

  /** Deletes a topic whose partitions are gone. Its record goes last, so that a failed deletion can be repeated. */
  async deletePartitionedTopic(topic: TopicName, options?: DeletionOptions): Promise<void> {
    await this.forgetTopic(topic, options);
    await this.partitionedTopics.delete(topic);
  }

  /** Deletes everything that is stored about a deleted topic, so that a new topic with this name does not get it. */
  async forgetTopic(topic: TopicName, { keepsSchema }: DeletionOptions = {}): Promise<void> {
    await this.topicEpochs.delete(topic);
    await this.topicProperties.delete(topic);
    await this.namespaces.removeTopicPermissions(topic);
    if (topic.partitionIndex >= 0 || topic.domain === "segment") return;
    if (!keepsSchema && (topic.persistent || !(await this.#hasPersistentTwin(topic)))) await this.schemas.purge(topic);
    await this.topicPolicies.delete(topic);
  }

  /** Deletes what is left about the topics of an empty namespace, such as the schemas of non-persistent ones. */
  async forgetTopicsOf(namespace: string): Promise<void> {
    for (const folder of paths.topicRecordsOf(namespace)) await this.#json.deleteTree(folder);
  }

  /** Returns whether a persistent topic has the name of a non-persistent one. They share their schema. */
  async #hasPersistentTwin({ namespace, localName }: TopicName): Promise<boolean> {
    const twin = TopicName.parse(`persistent://${namespace}/${localName}`);
    return (await this.topics.exists(twin)) || this.partitionedTopics.exists(twin);
  }
}

/** Returns the policies of a new namespace. */
export function newPolicies(cluster: string, bundles: number): Policies {
  return {
    replication_clusters: [cluster],
    bundles: { boundaries: bundleBoundaries(bundles), numBundles: bundles },
  };
}

/**
 * Creates the tenants `public` and `pulsar` and the namespaces `public/default` and `pulsar/system`, unless they exist.
 */
export async function bootstrapResources(resources: Resources, cluster: string, bundles: number): Promise<void> {
  const info = { adminRoles: [], allowedClusters: [cluster] };
  await Promise.all(["public", "pulsar"].map((tenant) => unlessExists(resources.tenants.create(tenant, info))));
  await Promise.all(
    ["public/default", "pulsar/system"].map((namespace) =>
      unlessExists(resources.namespaces.create(namespace, newPolicies(cluster, bundles))),
    ),
  );
}

async function unlessExists(creation: Promise<void>): Promise<void> {
  try {
    await creation;
  } catch (error) {
    if (!(error instanceof ResourceError) || error.code !== "AlreadyExists") throw error;
  }
}
