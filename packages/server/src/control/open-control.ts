import type { Network } from "@pulsewire/runtime";
import type { HttpHandler } from "../cluster/options/cluster-options.ts";
import type { ClusterControl, RunningCluster } from "../cluster/running-cluster.ts";
import type { ClusterTime } from "./cluster-time.ts";
import type { ControlServer } from "./control-server.ts";

/**
 * Opens the port on which programs in any language can control a cluster, if the option `controlPort` is set. If only the
 * web console can control the cluster, the port opens with its first request. The port closes with the cluster, which
 * also disposes of `resources`. If it cannot be opened, closes the cluster and rejects with a `NetworkError`.
 */
export async function openControl(
  cluster: RunningCluster,
  time: ClusterTime,
  network: Network,
  resources: readonly Disposable[] = [],
): Promise<void> {
  // `settle` needs this with and without a port.
  time.backlogEntries = () => backlogOf(cluster);
  // Load the module on demand, because most clusters are not controlled over HTTP.
  const open = async (): Promise<ControlServer> => {
    const { ControlServer } = await import("./control-server.ts");
    return ControlServer.open(cluster, time, network, resources);
  };
  const { controlPort, consoleControl } = cluster.options;
  if (controlPort === undefined) {
    if (consoleControl) cluster.controlledBy(new ConsoleControl(open, resources));
    return;
  }
  try {
    cluster.controlledBy(await open());
  } catch (error) {
    await cluster.close();
    throw error;
  }
}

function backlogOf({ admin }: RunningCluster): number {
  const subscriptions = [...admin.loadedLedgers()].flatMap((topic) => [...topic.subscriptions.values()]);
  return subscriptions.reduce((sum, { cursor }) => sum + cursor.backlogEntries, 0);
}

/** Opens the control server when the web console needs it, so that the cluster starts as quickly as without it. */
class ConsoleControl implements ClusterControl {
  readonly url = undefined;
  readonly #open: () => Promise<ControlServer>;
  readonly #resources: readonly Disposable[];
  #server: Promise<ControlServer> | undefined;

  constructor(open: () => Promise<ControlServer>, resources: readonly Disposable[]) {
    this.#open = open;
    this.#resources = resources;
  }

  readonly answer: HttpHandler = async (request, context) => {
    this.#server ??= this.#open();
    return (await this.#server).answer(request, context);
  };

  async close(): Promise<void> {
    if (this.#server !== undefined) return (await this.#server).close();
    for (const resource of this.#resources) resource[Symbol.dispose]();
  }
}
