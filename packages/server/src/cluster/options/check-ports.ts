import type { Listener, Network } from "@pulsewire/runtime";
import { listenAddressOf } from "../../listeners/hostname.ts";
import type { ResolvedOptions } from "./resolved-options.ts";

/** Rejects with a `NetworkError` if a cluster with these options could not listen now. */
export async function checkPorts(options: ResolvedOptions, network: Network): Promise<void> {
  const listeners: Listener[] = [];
  try {
    for (const address of addressesOf(options)) {
      listeners.push(await network.listen(address, (channel) => channel.destroy()));
    }
  } finally {
    await Promise.all(listeners.map((listener) => listener.close()));
  }
}

function addressesOf(options: ResolvedOptions): { host: string; port: number }[] {
  const { host, port, httpPort, controlPort, tls, tlsPort, httpsPort, listeners } = options;
  const ports = [port, httpPort, ...(controlPort ? [controlPort] : []), ...(tls ? [tlsPort, httpsPort] : [])];
  return [
    ...ports.map((port) => ({ host, port })),
    ...listeners.bound.map(({ host, port }) => ({ host: listenAddressOf(host), port })),
  ];
}
