import type { Address, Network } from "@pulsewire/runtime";

/** The headers with which msw's `bypass` marks a request. The first releases of msw 2.6 know only the second. */
const BYPASS = { accept: "msw/passthrough", "x-msw-intention": "bypass" };

/** Returns a network whose requests and WebSockets msw neither mocks nor reports as unhandled. */
export function bypassingMsw(network: Network): Network {
  return {
    ...network,
    connect: (address, options) =>
      network.connect(
        address.transport === "websocket" ? { ...address, headers: { ...address.headers, ...BYPASS } } : address,
        options,
      ),
    fetch: (request, options) => {
      for (const [name, value] of Object.entries(BYPASS)) request.headers.append(name, value);
      return network.fetch(request, options);
    },
  };
}

/** Returns whether a connection comes from `bypassingMsw`. */
export function bypassesMsw(address: Extract<Address, { transport: "websocket" }>): boolean {
  return address.headers?.accept === BYPASS.accept;
}
