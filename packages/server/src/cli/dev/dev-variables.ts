import type { Cluster } from "../../cluster/cluster.ts";
import type { ClusterOptions } from "../../cluster/options/cluster-options.ts";
import { resolveOptions } from "../../cluster/options/resolved-options.ts";
import { WEBSOCKET_PATH } from "../../listeners/web-listener.ts";

/** Clients reject the port 0, and the default ports can belong to another cluster. */
const PLACEHOLDER = 1;

type Urls = Pick<Cluster, "serviceUrl" | "adminUrl" | "webSocketUrl">;

/** Returns the variables that `dev` gives its command and its modules. */
export function variablesOf({ serviceUrl, adminUrl, webSocketUrl }: Urls): Record<string, string> {
  return { PULSEWIRE_URL: serviceUrl, PULSEWIRE_ADMIN_URL: adminUrl, PULSEWIRE_WEBSOCKET_URL: webSocketUrl };
}

/** Returns the URLs that a cluster will have, unless it has several brokers. A free port is not known yet. */
export function configuredUrls({ host, advertisedAddress, port, httpPort }: ClusterOptions): Urls {
  const address = resolveOptions({ host, advertisedAddress } as ClusterOptions).advertisedAddress;
  return {
    serviceUrl: `pulsar://${address}:${port || PLACEHOLDER}`,
    adminUrl: `http://${address}:${httpPort || PLACEHOLDER}`,
    webSocketUrl: `ws://${address}:${httpPort || PLACEHOLDER}${WEBSOCKET_PATH}`,
  };
}
