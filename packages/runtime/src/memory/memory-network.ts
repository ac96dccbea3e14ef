import { brokenResponses } from "../kit/fake-microtasks.ts";
import { requestAborted } from "../kit/limited-request.ts";
import {
  type Address,
  type Channel,
  type ConnectOptions,
  type HttpHandlers,
  type Listener,
  type ListenOptions,
  type Network,
  NetworkError,
} from "../network.ts";
import { MemoryChannel } from "./memory-channel.ts";

/** A channel or a pending request, which ends when its listener closes. */
interface Connection {
  destroy(): void;
}

type Endpoint =
  | { kind: "stream"; tls: boolean; accept: (channel: Channel) => void; open: Set<Connection> }
  | { kind: "http"; handlers: HttpHandlers; open: Set<Connection> };

/** A network within the process. It does not open any ports of the machine. */
export type MemoryNetwork = Network;

class MemoryNetworkImplementation implements MemoryNetwork {
  readonly #endpoints = new Map<string, Endpoint>();
  #nextPort = 40_000;
  #nextClient = 1;

  async connect(address: Address, options: ConnectOptions = {}): Promise<Channel> {
    if (options.signal?.aborted) throw new NetworkError("Aborted", "the connection attempt was aborted");
    if (address.transport === "websocket") return await this.#connectWebSocket(address);
    if (address.transport === "memory")
      throw new NetworkError("Unsupported", 'the transport "memory" is not supported; use "tcp", "tls" or "websocket"');
    const key = `${address.host}:${address.port}`;
    const endpoint = this.#endpoints.get(key);
    if (endpoint?.kind !== "stream") throw new NetworkError("ConnectFailed", `no listener exists at ${key}`);
    const { client, server } = this.#pair(address.transport, key, endpoint);
    endpoint.accept(server);
    return client;
  }

  async #connectWebSocket(address: Extract<Address, { transport: "websocket" }>): Promise<Channel> {
    const url = new URL(address.url);
    const endpoint = this.#endpoints.get(hostKey(url));
    const acceptor =
      endpoint?.kind === "http"
        ? await endpoint.handlers.upgrade?.(url, new Headers(address.headers), "memory")
        : undefined;
    if (endpoint === undefined || acceptor === undefined) {
      throw new NetworkError("ConnectFailed", `no listener accepts WebSockets at ${address.url}`);
    }
    if ("refusal" in acceptor) throw new NetworkError("ConnectFailed", acceptor.refusal);
    const { client, server } = this.#pair("websocket", hostKey(url), endpoint);
    acceptor.accept(server);
    return client;
  }

  #pair(transport: Address["transport"], server: string, endpoint: Endpoint): { client: Channel; server: Channel } {
    const pair = MemoryChannel.pair(transport, `memory:${this.#nextClient++}`, server);
    endpoint.open.add(pair[1]);
    return { client: pair[0], server: pair[1] };
  }

  async listen(options: ListenOptions, accept: (channel: Channel) => void): Promise<Listener> {
    return this.#register(options, { kind: "stream", tls: options.tls !== undefined, accept, open: new Set() });
  }

  async listenHttp(options: ListenOptions, handlers: HttpHandlers): Promise<Listener> {
    return this.#register(options, { kind: "http", handlers, open: new Set() });
  }

  #register(options: ListenOptions, endpoint: Endpoint): Listener {
    const port = options.port === 0 ? this.#nextPort++ : options.port;
    const key = `${options.host}:${port}`;
    if (this.#endpoints.has(key)) throw new NetworkError("AddressInUse", `${key} is in use`);
    this.#endpoints.set(key, endpoint);
    return {
      host: options.host,
      port,
      close: async () => {
        this.#endpoints.delete(key);
        for (const connection of endpoint.open) connection.destroy();
      },
    };
  }

  /** Has no time limit, because this network has no clock. */
  async fetch(request: Request): Promise<Response> {
    const broken = await brokenResponses();
    if (broken !== undefined) throw new NetworkError("Unsupported", broken);
    if (request.signal.aborted) throw requestAborted(request.url);
    const endpoint = this.#endpoints.get(hostKey(new URL(request.url)));
    if (endpoint?.kind !== "http") throw new NetworkError("ConnectFailed", `no listener exists at ${request.url}`);
    const { promise: interrupted, reject } = Promise.withResolvers<never>();
    const abort = (): void => reject(requestAborted(request.url));
    const connection: Connection = {
      destroy: () => reject(new NetworkError("ConnectFailed", `${request.url} has closed without a response`)),
    };
    request.signal.addEventListener("abort", abort);
    endpoint.open.add(connection);
    try {
      return await Promise.race([interrupted, endpoint.handlers.fetch(request, "memory")]);
    } finally {
      request.signal.removeEventListener("abort", abort);
      endpoint.open.delete(connection);
    }
  }
}

function hostKey(url: URL): string {
  const secure = url.protocol === "wss:" || url.protocol === "https:";
  return `${url.hostname}:${url.port || (secure ? 443 : 80)}`;
}

/** Creates a network within the process. */
export function createMemoryNetwork(): MemoryNetwork {
  return new MemoryNetworkImplementation();
}
