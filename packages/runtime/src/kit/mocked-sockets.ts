import type { Address, Channel, ConnectOptions } from "../network.ts";

/** Property of the global object. Each package contains its own copy of this module, and all of them use this property. */
const KEY = Symbol.for("@pulsewire/mocked-sockets");

/** Connects to a mock, or returns `undefined` if the address is not mocked. */
type SocketMock = (
  address: Extract<Address, { transport: "websocket" }>,
  options: ConnectOptions,
) => Promise<Channel> | undefined;

const shared = globalThis as { [KEY]?: Map<string, SocketMock> };

/** Offers a mock each WebSocket connection that Node's network is about to open. Replaces a mock of the same name. */
export function mockSockets(name: string, mock: SocketMock): void {
  shared[KEY] ??= new Map();
  shared[KEY].set(name, mock);
}

/** Connects to the first mock that takes the address. */
export const connectToMock: SocketMock = (address, options) => {
  for (const mock of shared[KEY]?.values() ?? []) {
    const connecting = mock(address, options);
    if (connecting !== undefined) return connecting;
  }
  return undefined;
};
