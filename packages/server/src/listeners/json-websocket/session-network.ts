import { type Address, type Channel, MemoryChannel, type Network, NetworkError } from "@pulsewire/runtime";
import type { Broker } from "../../broker/broker.ts";

/** The other end of a WebSocket. */
export interface WebSocketPeer {
  readonly remoteAddress: string;
  readonly peerCertificate: Uint8Array | undefined;
}

/**
 * The network of one session's client. It leads only to the broker of the WebSocket, in memory, which passes connections
 * on to other brokers like a proxy. All brokers see the address and the certificate of the peer.
 */
export class SessionNetwork implements Network {
  readonly fetch: Network["fetch"] = unsupported;
  readonly listen: Network["listen"] = unsupported;
  readonly listenHttp: Network["listenHttp"] = unsupported;
  readonly #broker: Broker;
  readonly #peer: WebSocketPeer;
  #channels: MemoryChannel[] = [];
  /** The client connects to its service URL first. */
  #serviceUrl: string | undefined;

  constructor(broker: Broker, peer: WebSocketPeer) {
    this.#broker = broker;
    this.#peer = peer;
  }

  /** Rejects with `Unsupported` if there is no way to the address, so that the client does not try again. */
  async connect(address: Address): Promise<Channel> {
    if (!("host" in address)) return unsupported();
    const url = `${address.transport === "tls" ? "pulsar+ssl" : "pulsar"}://${address.host}:${address.port}`;
    this.#serviceUrl ??= url;
    if (url !== this.#serviceUrl) throw new NetworkError("Unsupported", `The topic was migrated to ${url}`);
    const broker = this.#broker;
    const { brokerId } = broker.urls;
    if (broker.peer(brokerId) !== broker) throw new NetworkError("Unsupported", "The broker has stopped");
    const { remoteAddress, peerCertificate } = this.#peer;
    const [own, theirs] = MemoryChannel.pair("websocket", remoteAddress, brokerId, peerCertificate);
    this.#channels = [...this.#channels.filter(({ closed }) => !closed), own];
    broker.accept(theirs, { proxy: true });
    return own;
  }

  /** Reads nothing from the brokers until `resume` is called. */
  pause(): void {
    for (const channel of this.#channels) channel.pause();
  }

  resume(): void {
    for (const channel of this.#channels) channel.resume();
  }

  disconnect(): void {
    for (const channel of this.#channels) channel.close();
  }
}

function unsupported(): Promise<never> {
  return Promise.reject(new NetworkError("Unsupported", "a WebSocket reaches only the brokers of its cluster"));
}
