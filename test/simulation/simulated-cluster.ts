import { type Logger, PulsarClient, type PulsarClientOptions } from "@pulsewire/client";
import type { Random } from "@pulsewire/runtime";
import { createQuickDrain } from "@pulsewire/runtime/node";
import { MetadataError } from "@pulsewire/server";
import { createSimulation, type Simulation, type SimulationOptions } from "@pulsewire/simulator";
import type { InternalClusterOptions } from "../../packages/server/src/cluster/options/resolved-options.ts";
import { type RunningCluster, startRunningCluster } from "../../packages/server/src/cluster/running-cluster.ts";
import type { MetadataStore } from "../../packages/server/src/metadata/index.ts";
import { ClusterDisks } from "./cluster-disks.ts";
import { SimulatedObjects } from "./offload/simulated-objects.ts";

/** Node name of the metadata store. */
export const METADATA = "metadata";

export interface SimulatedClusterOptions {
  seed: number;
  faults?: SimulationOptions["faults"];
  trace?: SimulationOptions["trace"];
  /** The date at the start, in ms since 1970. */
  startMs?: number;
  cluster?: InternalClusterOptions;
  /** Random numbers for simulated disks. Default: bookies store entries in memory. */
  disks?: Random;
  /** Random numbers for the tiered storage. Default: the cluster has none. */
  objects?: Random;
}

/** A simulated cluster and its clients. */
export interface SimulatedCluster {
  readonly simulation: Simulation;
  readonly cluster: RunningCluster;
  /** `undefined` if bookies store entries in memory. */
  readonly disks: ClusterDisks | undefined;
  /** `undefined` if the cluster has no tiered storage. */
  readonly objects: SimulatedObjects | undefined;
  /** Creates a client on a node with this name. `close` closes it. */
  client(node: string, options?: Partial<PulsarClientOptions>): PulsarClient;
  /** Closes the clients and the cluster, in virtual time. */
  close(): Promise<void>;
}

/** Returns a logger that writes to the trace. */
export function loggerOf(simulation: Simulation, node: string): Logger {
  const note = (message: string): void => simulation.trace.note(node, `# ${message}`);
  return { debug: note, info: note, warn: note, error: note };
}

/** Puts a node's metadata session behind a simulated link, which can be slow or broken. */
export function metadataLink(simulation: Simulation): (session: MetadataStore, node: string) => MetadataStore {
  return (session, caller) =>
    simulation.remote(session, {
      caller,
      service: METADATA,
      calls: ["get", "exists", "put", "putAll", "delete", "children", "nextSequence"],
      watches: ["watch", "onSessionExpired"],
      unavailable: (detail) => new MetadataError("Unavailable", detail),
    });
}

export async function startSimulatedCluster(options: SimulatedClusterOptions): Promise<SimulatedCluster> {
  const { seed, faults = {}, trace = {}, cluster: clusterOptions = {} } = options;
  const simulation = createSimulation({ seed, drain: createQuickDrain(), faults, trace, startMs: options.startMs });
  const runtime = simulation.runtimeFor("cluster");
  const disks = options.disks && new ClusterDisks(simulation, options.disks, faults.disk ?? {});
  const objects = options.objects && new SimulatedObjects(simulation, options.objects);
  const starting = startRunningCluster({
    ...clusterOptions,
    ...(disks === undefined ? {} : { storageFor: disks.storageFor }),
    ...(objects === undefined ? {} : { offloadStoreFor: async (_target, clock) => objects.storeOf(clock) }),
    runtime,
    metadataFor: metadataLink(simulation),
    onError: (error) => simulation.trace.note("cluster", `# ${String(error)}`),
  });
  const cluster = await simulation.finish(starting);
  const clients: [node: string, client: PulsarClient][] = [];
  return {
    simulation,
    cluster,
    disks,
    objects,
    client: (node, clientOptions = {}) => {
      const client = new PulsarClient({
        serviceUrl: cluster.serviceUrl,
        runtime: simulation.runtimeFor(node),
        logger: loggerOf(simulation, node),
        ...clientOptions,
      });
      clients.push([node, client]);
      return client;
    },
    close: async () => {
      const running = clients.filter(([node]) => simulation.stateOf(node) !== "crashed");
      await simulation.finish(Promise.all(running.map(([, client]) => client.close())));
      await simulation.finish(cluster.close());
    },
  };
}
