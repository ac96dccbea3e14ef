import {
  type Address,
  type Channel,
  type ConnectOptions,
  createMemoryNetwork,
  type FetchOptions,
  type HttpHandlers,
  type Listener,
  type ListenOptions,
  MemoryChannel,
  type Network,
} from "@pulsewire/runtime";
import { WEBSOCKET_PATH } from "../../../listeners/web-listener.ts";
import type { Scene } from "../scene.ts";
import { Tap } from "./tap.ts";

/**
 * The network of one run, with a tap in each connection of the binary protocol. Clients that have the cluster's runtime
 * connect in memory, which is quick and repeatable. Others use the same port of the machine.
 */
export class TappedNetwork implements Network {
  readonly #scene: () => Scene;
  readonly #real: Network | undefined;
  readonly #memory = createMemoryNetwork();
  /** The host of each port that exists in memory. */
  readonly #hosts = new Map<number, string>();
  readonly #outsiders = new Set<Channel>();

  /** @param real The network of the machine. Undefined if the cluster opens no ports. */
  constructor(scene: () => Scene, real: Network | undefined) {
    this.#scene = scene;
    this.#real = real;
  }

  get hasOutsiders(): boolean {
    return this.#outsiders.size > 0;
  }

  connect(address: Address, options?: ConnectOptions): Promise<Channel> {
    if (this.#real === undefined) return this.#memory.connect(address, options);
    if (address.transport === "websocket") {
      return (this.#isInMemory(address.url) ? this.#memory : this.#real).connect(address, options);
    }
    const host = address.transport === "tcp" && isLocal(address.host) ? this.#hosts.get(address.port) : undefined;
    if (host === undefined) return this.#real.connect(address, options);
    return this.#memory.connect({ ...address, host } as Address, options);
  }

  async fetch(request: Request, options?: FetchOptions): Promise<Response> {
    const network = this.#real === undefined || this.#isInMemory(request.url) ? this.#memory : this.#real;
    this.#scene().options.onTraffic();
    return network.fetch(request, options).finally(() => this.#scene().options.onTraffic());
  }

  listen(options: ListenOptions, accept: (channel: Channel) => void): Promise<Listener> {
    return this.#listenOnBoth(options, (network, at) =>
      network.listen(at, (channel) => accept(this.#tapped(channel, network))),
    );
  }

  listenHttp(options: ListenOptions, handlers: HttpHandlers): Promise<Listener> {
    return this.#listenOnBoth(options, (network, at) =>
      network.listenHttp(at, {
        fetch: (...request) => handlers.fetch(...request),
        upgrade: async (url, ...rest) => {
          const answer = await handlers.upgrade?.(url, ...rest);
          if (answer === undefined || "refusal" in answer || url.pathname !== WEBSOCKET_PATH) return answer;
          return { ...answer, accept: (channel) => answer.accept(this.#tapped(channel, network)) };
        },
      }),
    );
  }

  async #listenOnBoth(
    options: ListenOptions,
    listen: (network: Network, options: ListenOptions) => Promise<Listener>,
  ): Promise<Listener> {
    if (this.#real === undefined) return listen(this.#memory, options);
    const real = await listen(this.#real, options);
    // Certificates are only checked on a real connection.
    if (options.tls !== undefined) return real;
    const { host, port } = real;
    const inMemory = await listen(this.#memory, { ...options, port });
    this.#hosts.set(port, options.host);
    const close = async (): Promise<void> => {
      this.#hosts.delete(port);
      await Promise.all([inMemory.close(), real.close()]);
    };
    return { host, port, close };
  }

  #isInMemory(url: string): boolean {
    const { hostname, port } = new URL(url);
    return this.#hosts.get(Number(port)) === hostname;
  }

  /** Returns the channel that the broker gets instead of the client's. */
  #tapped(client: Channel, network: Network): Channel {
    const { transport, remoteAddress, localAddress, peerCertificate } = client;
    const [broker, tapped] = MemoryChannel.pair(transport, remoteAddress, localAddress, peerCertificate);
    const sharesClock = network === this.#memory;
    if (!sharesClock) this.#outsiders.add(client);
    new Tap(this.#scene(), { client, broker, sharesClock }).open(() => this.#outsiders.delete(client));
    return tapped;
  }
}

function isLocal(host: string): boolean {
  return host === "127.0.0.1" || host === "localhost";
}
