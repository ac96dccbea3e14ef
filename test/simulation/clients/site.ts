import { tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Simulation } from "@pulsewire/simulator";
import type { PersistentTopic } from "../../../packages/server/src/broker/topic/persistent-topic.ts";
import { type RunningCluster, startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import type { BrokerContext } from "../fault-context.ts";
import { KEEP_ALL } from "../read-log.ts";
import { nodeOf, regionOptions } from "../regions/region-nodes.ts";
import { PREFIX } from "./client-plan.ts";
import type { ClientWorld } from "./client-world.ts";
import { FeedSource } from "./feed-source.ts";
import { StorageWatch } from "./storage-watch.ts";
import { OPERATOR_TOKEN } from "./token-issuer.ts";

/** A cluster with its operator and its source of messages. All sites start alike, so their message ids collide. */
export class Site implements BrokerContext {
  readonly name: string;
  readonly simulation: Simulation;
  readonly cluster: RunningCluster;
  readonly storage: StorageWatch;
  readonly admin: PulsarAdmin;
  readonly source: FeedSource;
  readonly down: Set<string> = new Set();
  readonly crashes = { count: 0 };
  /** The number of partitions of each topic. */
  readonly partitions: Map<string, number>;
  /** Whether a fault is changing the cluster. */
  isBusy = false;

  static async start(world: ClientWorld, name: string): Promise<Site> {
    const { simulation, plan, issuer } = world;
    const storage = new StorageWatch(world, name, (partition): string[] =>
      site.loaded(partition).flatMap(({ subscriptions }) => [...subscriptions.keys()]),
    );
    const region = regionOptions(simulation, name, storage.watchMessenger(simulation.messenger));
    const cluster = await startRunningCluster({
      ...region,
      ...(plan.credentials === "none" ? {} : { authenticator: issuer }),
      metadataFor: (session, node) => region.metadataFor(storage.watchMetadata(session), node),
      brokers: plan.brokers,
      bookies: 1,
      ensembleSize: 1,
      writeQuorum: 1,
      ackQuorum: 1,
      settings: {
        ...KEEP_ALL,
        pulsarVersion: plan.pulsarVersion,
        allowAutoTopicCreation: plan.autoCreation,
        brokerDeleteInactiveTopicsEnabled: false,
        managedLedgerMaxEntriesPerLedger: plan.entriesPerLedger,
        managedLedgerMinLedgerRolloverTimeMinutes: 0,
        ...(plan.publishRate && {
          maxPublishRatePerTopicInMessages: plan.publishRate,
          brokerDeduplicationEnabled: true,
        }),
      },
    });
    const site: Site = new Site(world, name, cluster, storage);
    for (const topic of plan.topics) await site.create(topic);
    return site;
  }

  private constructor(world: ClientWorld, name: string, cluster: RunningCluster, storage: StorageWatch) {
    const { simulation, plan } = world;
    this.name = name;
    this.simulation = simulation;
    this.cluster = cluster;
    this.storage = storage;
    this.partitions = new Map(plan.topics.map((topic) => [topic, plan.partitions]));
    const access = {
      runtime: simulation.runtimeFor(nodeOf(name, "operator")),
      authentication: tokenAuthentication(OPERATOR_TOKEN),
    };
    this.admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, authenticateRedirects: true, ...access });
    this.source = new FeedSource(world, name, { serviceUrl: cluster.serviceUrl, ...access });
  }

  get brokerNodes(): string[] {
    return this.cluster.brokers.map((_, i) => nodeOf(this.name, `broker-${i}`));
  }

  /** Returns the loaded topics whose short names start with a text. */
  loaded(start: string): PersistentTopic[] {
    const all = this.cluster.brokers.flatMap(({ topics }) => [...topics.persistent()]);
    return all.filter(({ name }) => name.toString().startsWith(PREFIX + start));
  }

  async create(topic: string): Promise<void> {
    const count = this.partitions.get(topic);
    try {
      await (count ? this.admin.topics.createPartitioned(topic, count) : this.admin.topics.create(topic));
    } catch (error) {
      // A client can have created the topic automatically.
      if ((error as { status?: number }).status !== 409) throw error;
    }
    this.source.renew(topic);
  }

  delete(topic: string): Promise<void> {
    return this.admin.topics[this.partitions.get(topic) ? "deletePartitioned" : "delete"](topic, { force: true });
  }
}
