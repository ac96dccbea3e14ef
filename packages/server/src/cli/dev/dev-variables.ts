import type { Cluster } from "../../cluster/cluster.ts";
import type { ClusterOptions } from "../../cluster/options/cluster-options.ts";
import { resolveOptions } from "../../cluster/options/resolved-options.ts";
import { WEBSOCKET_PATH } from "../../listeners/web-listener.ts";

type Urls = Pick<Cluster, "serviceUrl" | "adminUrl" | "webSocketUrl">;

/** Returns the variables that `dev` gives its command and its modules. */
export function variablesOf({ serviceUrl, adminUrl, webSocketUrl }: Urls): Record<string, string> {
  return { PULSEWIRE_URL: serviceUrl, PULSEWIRE_ADMIN_URL: adminUrl, PULSEWIRE_WEBSOCKET_URL: webSocketUrl };
}

/** Returns the URLs that a cluster will have, unless it chooses free ports or has several brokers. */
export function configuredUrls({ host, advertisedAddress, port, httpPort }: ClusterOptions): Urls {
  const address = resolveOptions({ host, advertisedAddress } as ClusterOptions).advertisedAddress;
  return {
    serviceUrl: `pulsar://${address}:${port}`,
    adminUrl: `http://${address}:${httpPort}`,
    webSocketUrl: `ws://${address}:${httpPort}${WEBSOCKET_PATH}`,
  };
}
