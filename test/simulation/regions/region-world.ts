import { PulsarClient } from "@pulsewire/client";
import type { Random } from "@pulsewire/runtime";
import type { Simulation } from "@pulsewire/simulator";
import type { ConnectToCluster } from "../../../packages/server/src/broker/features/replication/remote-cluster.ts";
import type { PersistentTopic } from "../../../packages/server/src/broker/topic/persistent-topic.ts";
import { type RunningCluster, startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import { connectRegions, replicateNamespace } from "../../../packages/server/src/regions/connect-regions.ts";
import { linkedNetwork } from "../../../packages/server/src/regions/linked-network.ts";
import { Link } from "../../../packages/server/src/regions/region-link.ts";
import { remoteClients } from "../../../packages/server/src/regions/remote-clients.ts";
import { nodeOf, regionOptions } from "./region-nodes.ts";
import { type RegionPlan, TOPIC } from "./region-plan.ts";

/** The node from which the brokers of a region connect to other regions. */
const REPLICATORS = "replicators";

/** Several simulated clusters that replicate a topic to each other. */
export class RegionWorld {
  readonly simulation: Simulation;
  readonly clusters: Map<string, RunningCluster> = new Map();
  /** Number of producers that each region has opened in each other one, as `from>to`. */
  readonly connects: Map<string, number> = new Map();
  readonly #plan: RegionPlan;
  readonly #random: Random;
  readonly #links = new Map<string, Link>();
  readonly #clients: PulsarClient[] = [];

  constructor(simulation: Simulation, plan: RegionPlan, random: Random) {
    this.simulation = simulation;
    this.#plan = plan;
    this.#random = random;
  }

  async start(): Promise<void> {
    for (const region of this.#plan.regions) this.clusters.set(region, await this.#startRegion(region));
    await connectRegions(this.clusters);
    await replicateNamespace(this.clusters, "public/default");
  }

  cluster(region: string): RunningCluster {
    return this.clusters.get(region) as RunningCluster;
  }

  /** Returns the names of nodes in a region. */
  nodes(region: string): { replicators: string; brokers: string[] } {
    const brokers = this.cluster(region).brokers.map((_, i) => nodeOf(region, `broker-${i}`));
    return { replicators: nodeOf(region, REPLICATORS), brokers };
  }

  link(a: string, b: string): Link {
    const key = [a, b].sort().join(" ");
    return this.#links.getOrInsertComputed(
      key,
      () => new Link(this.simulation.clock, this.#random.fork(`link/${key}`), this.#plan.link),
    );
  }

  /** Creates a client of a region's cluster. */
  client(region: string, name: string): PulsarClient {
    const { simulation } = this;
    const node = nodeOf(region, name);
    const note = (message: string): void => simulation.trace.note(node, `# ${message}`);
    const client = new PulsarClient({
      serviceUrl: this.cluster(region).serviceUrl,
      runtime: simulation.runtimeFor(node),
      logger: { debug: note, info: note, warn: note, error: note },
    });
    this.#clients.push(client);
    return client;
  }

  /** Returns the replicated topic as its current owner has loaded it. */
  topic(region: string): PersistentTopic | undefined {
    for (const { topics } of this.cluster(region).brokers) {
      for (const topic of topics.persistent()) if (topic.name.toString() === TOPIC) return topic;
    }
    return undefined;
  }

  async close(): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
    await Promise.all([...this.clusters.values()].map((cluster) => cluster.close()));
  }

  #startRegion(region: string): Promise<RunningCluster> {
    const { simulation } = this;
    const replicators = simulation.runtimeFor(nodeOf(region, REPLICATORS));
    const connect = remoteClients({
      runtime: replicators,
      networkTo: (other) => linkedNetwork(replicators.network, this.link(region, other), { from: region, to: other }),
    });
    return startRunningCluster({
      ...this.#plan.cluster,
      ...regionOptions(simulation, region),
      connectToCluster: this.#counted(region, connect),
    });
  }

  /** Counts the producers for the replicated topic. */
  #counted(from: string, connect: ConnectToCluster): ConnectToCluster {
    return async (to, data, settings) => {
      const remote = await connect(to, data, settings);
      return {
        serviceUrl: remote.serviceUrl,
        subscriptions: remote.subscriptions,
        partitions: (topic) => remote.partitions(topic),
        createTopic: (topic, partitions) => remote.createTopic(topic, partitions),
        updatePartitions: (topic, partitions) => remote.updatePartitions(topic, partitions),
        openProducer: (options) => {
          const key = `${from}>${to}`;
          if (options.topic === TOPIC) this.connects.set(key, (this.connects.get(key) ?? 0) + 1);
          return remote.openProducer(options);
        },
        terminateTopic: (topic) => remote.terminateTopic(topic),
        openConsumer: (options) => remote.openConsumer(options),
        close: () => remote.close(),
      };
    };
  }
}
