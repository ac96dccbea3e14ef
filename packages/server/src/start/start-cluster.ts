import type { Cluster } from "../cluster/cluster.ts";
import type { ClusterOptions, HttpHandler } from "../cluster/options/cluster-options.ts";
import type { InternalClusterOptions } from "../cluster/options/resolved-options.ts";
import { type RunningCluster, startRunningCluster } from "../cluster/running-cluster.ts";
import { readConsoleFile } from "./read-console-file.ts";

/**
 * Starts a Pulsar cluster in this process. Resolves when clients can connect.
 *
 * Rejects with:
 * - a `TypeError` for an invalid option or setting,
 * - a `NetworkError` `AddressInUse` if a port is in use,
 * - a `StorageError` if `dataDir` is in use, cannot be read, or contains other data.
 *
 * @example
 * await using cluster = await startCluster();
 * console.log(cluster.serviceUrl);
 */
export function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  return startWithControl(options);
}

/** Starts a cluster as `startCluster` does, and returns it with the additional members that the command line needs. */
export function startWithControl(given: InternalClusterOptions): Promise<RunningCluster> {
  // Leave wrong values to the check of the options.
  const options = typeof given === "object" && given !== null ? { readConsoleFile, ...given } : given;
  const isControlled = options?.controlPort !== undefined || options?.consoleControl === true;
  return isControlled ? startControlledCluster(options) : startRunningCluster(options);
}

/** Starts a cluster whose time can be moved over HTTP. */
async function startControlledCluster(options: InternalClusterOptions): Promise<RunningCluster> {
  const { createNodeRuntime, observeTraffic } = await import("@pulsewire/runtime/node");
  const { ClusterTime } = await import("../control/cluster-time.ts");
  const { openControl } = await import("../control/open-control.ts");
  const platform = createNodeRuntime();
  const time = new ClusterTime(platform, {
    isVirtual: true,
    traffic: observeTraffic(),
    startMs: options.from?.takenAtMs,
  });
  try {
    let cluster: RunningCluster | undefined;
    const controlRequests = (): HttpHandler | undefined => cluster?.controlRequests;
    cluster = await startRunningCluster({ ...options, runtime: time.ownRuntime, controlRequests });
    const sharing = cluster.shareRuntime(time.runtime);
    await openControl(cluster, time, platform.network, [time, sharing]);
    return cluster;
  } catch (error) {
    time[Symbol.dispose]();
    throw error;
  }
}
