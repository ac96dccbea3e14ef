// The simulated clusters of a cell, and what an operator can see in each of them.
import { MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Simulation } from "@pulsewire/simulator";
import { wantedTopics } from "@pulsewire/workbench/definitions/wanted-topics";
import { type RunningCluster, startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import { Seeder, topicsSeed } from "../../../packages/server/src/cluster/seed/index.ts";
import { UNLIMITED_HEAP } from "../../../packages/server/src/cluster/seed/seed-heap.ts";
import { connectRegions, replicateNamespace } from "../../../packages/server/src/regions/connect-regions.ts";
import { remoteClients } from "../../../packages/server/src/regions/remote-clients.ts";
import { nodeOf, regionOptions } from "../../simulation/regions/region-nodes.ts";
import { loggerOf } from "../../simulation/simulated-cluster.ts";

export const TOPIC = "jobs";
export const SUBSCRIPTION = "workers";
const RETRY = `${TOPIC}-${SUBSCRIPTION}-RETRY`;
const DEAD = `${TOPIC}-${SUBSCRIPTION}-DLQ`;

export class Site {
  readonly cluster: RunningCluster;
  readonly client: PulsarClient;
  readonly admin: PulsarAdmin;

  constructor(simulation: Simulation, name: string, cluster: RunningCluster) {
    const node = nodeOf(name, "operator");
    const runtime = simulation.runtimeFor(node);
    this.cluster = cluster;
    this.client = new PulsarClient({ serviceUrl: cluster.serviceUrl, runtime, logger: loggerOf(simulation, node) });
    this.admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, runtime });
  }

  /** Returns the values of the retry letters and the dead letters that a consumer has stored on this cluster. */
  async letters(): Promise<{ retry: string[]; dead: string[] }> {
    return { retry: await this.#read(RETRY), dead: await this.#read(DEAD) };
  }

  /** Returns the number of entries that the subscription has yet to acknowledge. */
  async backlog(topics: readonly string[] = [TOPIC, RETRY]): Promise<number> {
    let backlog = 0;
    for (const topic of topics) {
      if (!(await this.#has(topic))) continue;
      backlog += (await this.admin.topics.stats(topic)).subscriptions[SUBSCRIPTION]?.msgBacklog ?? 0;
    }
    return backlog;
  }

  async close(): Promise<void> {
    await this.client.close();
    await this.cluster.close();
  }

  async #has(topic: string): Promise<boolean> {
    return (await this.admin.topics.list("public/default")).some((name) => name.endsWith(`/${topic}`));
  }

  async #read(topic: string): Promise<string[]> {
    if (!(await this.#has(topic))) return [];
    await using reader = await this.client.createReader({ topic, startMessageId: MessageId.earliest });
    const values: string[] = [];
    while (await reader.hasMessageAvailable()) {
      const message = await reader.readNext();
      if (message.replicatedFrom === undefined) values.push(message.text());
    }
    return values;
  }
}

interface SitesOptions {
  readonly names: readonly string[];
  /** The queue or the subscription whose topics each cluster gets. */
  readonly definition: object;
  readonly replicates: boolean;
}

/** Starts a cluster for each name. The topics keep their acknowledged messages, for a seek and for `letters`. */
export async function startSites(
  simulation: Simulation,
  { names, definition, replicates }: SitesOptions,
): Promise<Site[]> {
  const topics = wantedTopics([{ module: "the cell", exports: { definition } }]);
  const clusters = new Map<string, RunningCluster>();
  for (const name of names) {
    const runtime = simulation.runtimeFor(nodeOf(name, "replicators"));
    const cluster = await startRunningCluster({
      ...regionOptions(simulation, name),
      connectToCluster: remoteClients({ runtime, networkTo: () => runtime.network }),
      bookies: 1,
      pulsarVersion: "4.2",
      settings: {
        transactionCoordinatorEnabled: true,
        defaultRetentionTimeInMinutes: -1,
        defaultRetentionSizeInMB: -1,
      },
    });
    // `seedAll` loads its code on demand, and simulated time would not wait for that.
    await new Seeder(cluster.admin, {}, UNLIMITED_HEAP).add([await topicsSeed(cluster.admin, topics)]);
    clusters.set(name, cluster);
  }
  if (replicates) {
    await connectRegions(clusters);
    await replicateNamespace(clusters, "public/default");
  }
  return [...clusters].map(([name, cluster]) => new Site(simulation, name, cluster));
}
