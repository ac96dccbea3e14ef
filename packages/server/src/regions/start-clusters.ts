import type { ServerRuntime } from "@pulsewire/runtime";
import type { ConnectToCluster } from "../broker/features/replication/remote-cluster.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { type RunningCluster, startRunningCluster } from "../cluster/running-cluster.ts";
import { ClusterTime } from "../control/cluster-time.ts";
import type { AdvanceOptions } from "../control/movable-clock.ts";
import { readConsoleFile } from "../start/read-console-file.ts";
import { connectRegions, replicateNamespace, urlsOf } from "./connect-regions.ts";
import { linkedNetwork } from "./linked-network.ts";
import { Link, type RegionLink } from "./region-link.ts";
import { regionMessenger } from "./region-messenger.ts";
import { checkRegions, clusterOptionsOf, type RegionsOptions } from "./region-options.ts";
import { remoteClients } from "./remote-clients.ts";

/** The time of several clusters. */
export interface RegionsTime {
  /** Returns the current time in ms since 1970. */
  now(): number;
  /**
   * Waits until the clusters and their clients are still, and then moves time ahead by `ms`. Resolves when all timers
   * that became due have expired. Waits for running handlers as `time.advance` of a test cluster does. Rejects with a
   * `TypeError` for an invalid argument, and unless the clusters were started with `clock: "virtual"`.
   */
  advance(ms: number, options?: AdvanceOptions): Promise<void>;
}

/** Several clusters in this process. Returned by `startClusters`. */
export interface Clusters extends AsyncDisposable {
  /** The names of the clusters. */
  readonly regions: readonly string[];
  /** The time of all clusters, and of clients in this process that use their URLs. */
  readonly time: RegionsTime;
  /** Returns the cluster of a region. Throws a `TypeError` for an unknown region. */
  cluster(region: string): Cluster;
  /** Returns the link between two regions, to cut it or to slow it down. Throws a `TypeError` for an unknown region. */
  link(a: string, b: string): RegionLink;
  /** Closes all clusters. Further calls return the same promise. */
  close(): Promise<void>;
}

/**
 * Starts several Pulsar clusters in this process, which can replicate topics to each other. Needs the package
 * `@pulsewire/client`. Resolves when clients can connect. Rejects like `startCluster`.
 *
 * @example
 * await using clusters = await startClusters({ regions: ["east", "west"], replicatedNamespaces: ["public/default"] });
 * console.log(clusters.cluster("east").serviceUrl);
 */
export async function startClusters(options: RegionsOptions): Promise<Clusters> {
  checkRegions(options);
  const { createNodeRuntime, observeTraffic } = await import("@pulsewire/runtime/node");
  const isVirtual = options.clock === "virtual";
  const time = new ClusterTime(createNodeRuntime(), { isVirtual, traffic: isVirtual ? observeTraffic() : undefined });
  const clusters = new RunningClusters(options, time);
  try {
    await clusters.start();
    return clusters;
  } catch (error) {
    await clusters.close();
    throw error;
  }
}

class RunningClusters implements Clusters {
  readonly regions: readonly string[];
  readonly time: RegionsTime;
  readonly #options: RegionsOptions;
  readonly #time: ClusterTime;
  readonly #clusters = new Map<string, RunningCluster>();
  readonly #links = new Map<string, Link>();
  /** Resolves when all regions know the addresses of the others. */
  readonly #connected = Promise.withResolvers<void>();
  #shares: readonly Disposable[] = [];
  #closing: Promise<void> | undefined;

  constructor(options: RegionsOptions, time: ClusterTime) {
    this.regions = [...options.regions];
    this.#options = options;
    this.#time = time;
    const { clock, isVirtual } = time;
    this.time = {
      now: () => clock.now(),
      advance: async (ms, advanceOptions) => {
        if (!isVirtual) throw new TypeError('To move time ahead, start the clusters with clock: "virtual"');
        await clock.advance(ms, advanceOptions);
      },
    };
  }

  async start(): Promise<void> {
    const { runtime, ownRuntime, isVirtual } = this.#time;
    const starting = this.regions.map((region) => this.#startRegion(region, ownRuntime));
    // Wait for all clusters even if one fails, so that `close` finds the others.
    await Promise.allSettled(starting);
    await Promise.all(starting);
    await connectRegions(this.#clusters);
    this.#connected.resolve();
    for (const namespace of this.#options.replicatedNamespaces ?? [])
      await replicateNamespace(this.#clusters, namespace);
    if (isVirtual) this.#shares = [...this.#clusters.values()].map((cluster) => cluster.shareRuntime(runtime));
  }

  cluster(region: string): Cluster {
    const cluster = this.#clusters.get(region);
    if (cluster !== undefined) return cluster;
    throw new TypeError(
      `the region ${JSON.stringify(region)} does not exist; the regions are ${this.regions.join(", ")}`,
    );
  }

  link(a: string, b: string): RegionLink {
    this.cluster(a);
    this.cluster(b);
    if (a === b) throw new TypeError(`a link needs two regions, not ${a} twice`);
    return this.#linkOf(a, b);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #startRegion(region: string, shared: ServerRuntime): Promise<void> {
    const runtime = { ...shared, messenger: regionMessenger(shared.messenger, region) };
    const connect = remoteClients({
      runtime,
      // Clusters outside this process have no link.
      networkTo: (other) =>
        this.regions.includes(other)
          ? linkedNetwork(runtime.network, this.#linkOf(region, other), { from: region, to: other })
          : runtime.network,
    });
    const connectToCluster: ConnectToCluster = async (name, data, settings) => {
      // Topics of a data directory are loaded before the other regions have their new ports.
      await this.#connected.promise;
      const cluster = this.#clusters.get(name);
      return connect(name, cluster === undefined ? data : { ...data, ...urlsOf(cluster) }, settings);
    };
    const options = clusterOptionsOf(this.#options, region);
    this.#clusters.set(region, await startRunningCluster({ readConsoleFile, ...options, runtime, connectToCluster }));
  }

  #linkOf(a: string, b: string): Link {
    const key = [a, b].sort().join(" ");
    const { clock, random } = this.#time.ownRuntime;
    return this.#links.getOrInsertComputed(key, () => new Link(clock, random, this.#options.link));
  }

  async #close(): Promise<void> {
    for (const share of this.#shares) share[Symbol.dispose]();
    // Otherwise, the clusters would wait for the last data on a slow link.
    for (const link of this.#links.values()) link.cut();
    this.#connected.resolve();
    try {
      await Promise.all([...this.#clusters.values()].map((cluster) => cluster.close()));
    } finally {
      this.#time[Symbol.dispose]();
    }
  }
}
