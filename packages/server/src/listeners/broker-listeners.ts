import type {
  Channel,
  Codec,
  HttpHandlers,
  Listener,
  Network,
  ServerRuntime,
  ServerTlsSettings,
} from "@pulsewire/runtime";
import type { AdvertisedListeners, ParsedListeners } from "../broker/addresses/advertised-listeners.ts";
import type { BrokerUrls } from "../broker/addresses/broker-urls.ts";
import type { ClientRoles } from "../broker/auth/authorizer.ts";
import type { Broker } from "../broker/broker.ts";
import type { BrokerSettings } from "../broker/settings/broker-settings.ts";
import { listenBinary } from "./binary-listener.ts";
import { answerConsole, isConsolePath, isStartPage, type ReadConsoleFile, toConsole } from "./console-pages.ts";
import { listenAddressOf } from "./hostname.ts";
import { authenticatedClient } from "./http-authentication.ts";
import { answerStatus, STATUS_PATH } from "./status-page.ts";
import { WebAccess, type WebAccessOptions } from "./web-access.ts";
import { listenWeb, WEBSOCKET_PATH } from "./web-listener.ts";

/** Maximum size of the command and metadata that accompany a message in a WebSocket frame, in bytes. */
const FRAME_EXTRA_BYTES = 64 * 1024;

/** The header with which clients select a listener in a lookup. */
const LISTENER_HEADER = "x-pulsar-listenername";

/** The path of the metrics. */
const METRICS = /^\/metrics\/?$/;

/** The addresses that a broker listens on, and the clients that it accepts. */
export interface ListenerOptions extends WebAccessOptions {
  port: number;
  httpPort: number;
  tlsPort: number;
  httpsPort: number;
  tls: ServerTlsSettings | undefined;
  settings: Pick<BrokerSettings, "maxMessageSize">;
  listeners: ParsedListeners;
  /** Undefined if the brokers do not serve the web console. */
  readConsoleFile: ReadConsoleFile | undefined;
  /** Answers all other requests, including those for `/`. Undefined if `/` leads to the console. */
  http: object | undefined;
  /** Returns whether the cluster still turns clients away, although this broker runs. */
  isStarting: () => boolean;
}

/** Answers the HTTP requests that a broker receives. */
export type BrokerHttpHandler = (
  request: Request,
  context: ClientRoles & { readonly broker: Broker; readonly remoteAddress: string },
) => Promise<Response>;

export interface BrokerListenersOptions {
  network: Network;
  codec: Codec;
  random: ServerRuntime["random"];
  readFile: ServerRuntime["readFile"];
  options: ListenerOptions;
  /**
   * Whether this is the first broker of the cluster. The first broker uses the configured ports, and all other brokers
   * use free ports.
   */
  first: boolean;
  /** The ports that the broker used before, if it restarts. */
  ports?: ListenerPorts | undefined;
  http: BrokerHttpHandler;
  /** Called with the reason when the origin or the host name of a request is refused. */
  onRefused: (reason: string) => void;
}

type Name = "binary" | "binaryTls" | "web" | "webTls" | `bound-${number}`;

/** The ports that a broker listens on. */
export type ListenerPorts = ReadonlyMap<Name, number>;

/** The listeners of a broker. They open before the broker starts, because its id and URLs contain their ports. */
export class BrokerListeners {
  readonly #listeners: ReadonlyMap<Name, Listener>;
  readonly #options: BrokerListenersOptions;
  #broker: Broker | undefined;

  private constructor(options: BrokerListenersOptions, listeners: Map<Name, Listener>) {
    this.#options = options;
    this.#listeners = listeners;
  }

  /** Opens all listeners. Rejects with a `NetworkError` and closes them if one fails. */
  static async open(options: BrokerListenersOptions): Promise<BrokerListeners> {
    const opened = new Map<Name, Listener>();
    const listeners = new BrokerListeners(options, opened);
    const opening = [...listeners.#wanted()].map(async ([name, listener]) => {
      opened.set(name, await listener);
    });
    const results = await Promise.allSettled(opening);
    const failed = results.find((r) => r.status === "rejected");
    if (failed === undefined) return listeners;
    await listeners.close();
    throw failed.reason;
  }

  /** Starts serving clients. */
  serve(broker: Broker): void {
    this.#broker = broker;
  }

  get urls(): BrokerUrls {
    const { advertisedAddress, listeners } = this.#options.options;
    const { internal } = listeners;
    const advertised = internal === undefined ? undefined : this.#advertised(listeners.advertised);
    return {
      ...this.#ownUrls(advertisedAddress),
      ...(advertised === undefined ? {} : { ...advertised[internal as string], listeners: advertised }),
    };
  }

  /** Returns the advertised URLs. They contain the ports of the first broker, so the others replace them. */
  #advertised(listeners: AdvertisedListeners): AdvertisedListeners {
    if (this.#options.first) return listeners;
    const own = (url: string | undefined, name: Name): string | undefined =>
      url?.replace(/\d+$/, String(this.#listeners.get(name)?.port));
    const changed = Object.entries(listeners).map(([name, urls]) => {
      const { serviceUrl, serviceUrlTls, webServiceUrl, webServiceUrlTls } = urls;
      const all = {
        serviceUrl: own(serviceUrl, "binary"),
        serviceUrlTls: own(serviceUrlTls, "binaryTls"),
        webServiceUrl: own(webServiceUrl, "web"),
        webServiceUrlTls: own(webServiceUrlTls, "webTls"),
      };
      return [name, Object.fromEntries(Object.entries(all).filter(([, url]) => url !== undefined))];
    });
    return Object.fromEntries(changed);
  }

  #ownUrls(advertisedAddress: string): BrokerUrls {
    return {
      brokerId: `${advertisedAddress}:${this.#listeners.get("web")?.port}`,
      serviceUrl: this.#url("pulsar", "binary") ?? "",
      serviceUrlTls: this.#url("pulsar+ssl", "binaryTls"),
      webServiceUrl: this.#url("http", "web") ?? "",
      webServiceUrlTls: this.#url("https", "webTls"),
    };
  }

  get webSocketUrl(): string {
    return `${this.#url("ws", "web")}${WEBSOCKET_PATH}`;
  }

  get webSocketUrlTls(): string | undefined {
    const url = this.#url("wss", "webTls");
    return url && `${url}${WEBSOCKET_PATH}`;
  }

  get ports(): ListenerPorts {
    return new Map([...this.#listeners].map(([name, { port }]) => [name, port]));
  }

  async close(): Promise<void> {
    await Promise.all([...this.#listeners.values()].map((listener) => listener.close()));
  }

  #url(scheme: string, name: Name): string | undefined {
    const listener = this.#listeners.get(name);
    return listener && `${scheme}://${this.#options.options.advertisedAddress}:${listener.port}`;
  }

  *#wanted(): Generator<[Name, Promise<Listener>]> {
    const { network, options, first, ports } = this.#options;
    const { host, tls } = options;
    const port = (name: Name, wanted: number): number => ports?.get(name) ?? (first ? wanted : 0);
    const onChannel = (channel: Channel): void => this.#accept(channel, {});
    yield ["binary", listenBinary({ network, host, port: port("binary", options.port), onChannel })];
    const web = {
      network,
      host,
      messageBytesMax: options.settings.maxMessageSize + FRAME_EXTRA_BYTES,
      onWebSocket: (channel: Channel) => this.#accept(channel, { proxy: true }),
      access: new WebAccess(options),
      onRequest: this.#answer,
      onJsonWebSocket: this.#openJson,
      onRefused: (_remoteAddress: string, reason: string) => this.#options.onRefused(reason),
    };
    yield ["web", listenWeb({ ...web, port: port("web", options.httpPort) })];
    for (const [index, { listener, field, host, port }] of options.listeners.bound.entries()) {
      const name: Name = `bound-${index}`;
      const isTls = field === "serviceUrlTls" || field === "webServiceUrlTls";
      const place = { host: listenAddressOf(host), port: ports?.get(name) ?? (first ? port : 0) };
      const security = isTls ? { tls } : {};
      const onClient = (channel: Channel): void => this.#accept(channel, { listener });
      const isBinary = field === "serviceUrl" || field === "serviceUrlTls";
      yield [
        name,
        isBinary
          ? listenBinary({ network, ...place, ...security, onChannel: onClient })
          : listenWeb({ ...web, ...place, ...security, onRequest: this.#answerOn(listener) }),
      ];
    }
    if (tls === undefined) return;
    yield ["binaryTls", listenBinary({ network, host, port: port("binaryTls", options.tlsPort), tls, onChannel })];
    yield ["webTls", listenWeb({ ...web, port: port("webTls", options.httpsPort), tls })];
  }

  /** Answers lookups with the addresses of a listener, unless the request names another one. */
  #answerOn(listener: string): HttpHandlers["fetch"] {
    return (request, ...peer) => {
      if (!request.headers.has(LISTENER_HEADER)) request.headers.set(LISTENER_HEADER, listener);
      return this.#answer(request, ...peer);
    };
  }

  /** The broker, once clients may use it. */
  get #serving(): Broker | undefined {
    return this.#options.options.isStarting() ? undefined : this.#broker;
  }

  #accept(channel: Channel, from: { proxy?: boolean; listener?: string }): void {
    const broker = this.#serving;
    if (broker === undefined) channel.destroy(new Error("the broker is starting"));
    else broker.accept(channel, from);
  }

  readonly #openJson: NonNullable<HttpHandlers["upgrade"]> = async (url, headers, remoteAddress, peerCertificate) => {
    const broker = this.#serving;
    if (broker === undefined) return { status: 503, refusal: "the broker is starting" };
    // Load the JSON API on demand, because most clusters do not need it.
    const { openJsonWebSocket } = await import("./json-websocket/json-websocket.ts");
    const { codec, random } = this.#options;
    return openJsonWebSocket(url, headers, { broker, codec, random, remoteAddress, peerCertificate });
  };

  /** Returns the web console, or `undefined` for other requests. */
  #page(request: Request): Promise<Response> | Response | undefined {
    const { readConsoleFile, http, advertisedAddress } = this.#options.options;
    const url = new URL(request.url);
    if (readConsoleFile === undefined) return undefined;
    if (isConsolePath(url)) return answerConsole(request, readConsoleFile, [advertisedAddress]);
    return http === undefined && isStartPage(request, url) ? toConsole() : undefined;
  }

  readonly #answer: HttpHandlers["fetch"] = async (request, remoteAddress, peerCertificate) => {
    const page = this.#page(request);
    if (page !== undefined) return page;
    const broker = this.#serving;
    if (broker === undefined) return new Response("the broker is starting", { status: 503 });
    const { pathname } = new URL(request.url);
    const { statusFilePath } = broker.settings;
    // Without the setting, the application's own handler can serve this path.
    if (pathname === STATUS_PATH && (statusFilePath !== "" || this.#options.options.http === undefined)) {
      return answerStatus(request, statusFilePath, this.#options.readFile);
    }
    if (!broker.settings.authenticateMetricsEndpoint && METRICS.test(pathname)) {
      return this.#options.http(request, { broker, remoteAddress, role: undefined });
    }
    const client = await authenticatedClient(broker, request.headers, { remoteAddress, peerCertificate });
    if (client instanceof Response) return client;
    return this.#options.http(request, { ...client, broker, remoteAddress });
  };
}
