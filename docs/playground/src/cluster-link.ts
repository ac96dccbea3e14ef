import type { TestCluster } from "@pulsewire/server/msw";

type Network = NonNullable<TestCluster["clientOptions"]["runtime"]["network"]>;

export type Channel = Awaited<ReturnType<Network["connect"]>>;

/** The way to a living broker. Requests and connections fail if all brokers are dead. */
export interface ClusterLink {
  /** Sends an HTTP request. `path` starts with a slash, and includes the query. */
  fetch(path: string, init?: RequestInit): Promise<Response>;
  /** Opens a WebSocket for the binary protocol. */
  connect(): Promise<Channel>;
  /** Returns the ids of the bookies that the visitor has killed. */
  deadBookies(): string[];
}

/** The element of the console's frame, through which the page passes its cluster to the console. */
export type LinkedFrame = HTMLIFrameElement & { cluster?: ClusterLink };

export function linkTo({ cluster, clientOptions }: TestCluster, deadBookies: () => string[]): ClusterLink {
  const network = clientOptions.runtime.network as Network;
  const onLivingBroker = async <T>(call: (url: string) => Promise<T>): Promise<T> => {
    for (const { urls } of cluster.brokers) {
      try {
        return await call(urls.webServiceUrl);
      } catch (error) {
        if ((error as { code?: string }).code !== "ConnectFailed") throw error;
      }
    }
    throw new TypeError("All brokers are dead");
  };
  return {
    deadBookies,
    fetch: (path, init) => onLivingBroker((url) => network.fetch(new Request(url + path, init))),
    connect: () =>
      onLivingBroker((url) =>
        network.connect({ transport: "websocket", url: `${url.replace(/^http/, "ws")}/ws/binary` }),
      ),
  };
}
