import { ServerError } from "@pulsewire/protocol";
import {
  type Channel,
  type ClientTlsOptions,
  type Clock,
  type Codec,
  hostAndPort,
  type Listener,
  type Network,
  type Random,
  readServiceUrl,
  type ServerTlsSettings,
} from "@pulsewire/runtime";
import { WebService } from "@pulsewire/runtime/web-service";
import { listenBinary } from "../listeners/binary-listener.ts";
import type { ReadConsoleFile } from "../listeners/console-pages.ts";
import { WebAccess } from "../listeners/web-access.ts";
import { listenWeb, WEBSOCKET_PATH } from "../listeners/web-listener.ts";
import { AllowedBrokers } from "./allowed-brokers.ts";
import { addressesOf, type BrokerAddress } from "./broker-address.ts";
import { ClusterMembers } from "./cluster-members.ts";
import { GatewayConnection } from "./gateway-connection.ts";
import { GatewayHttp } from "./gateway-http.ts";
import { PageBudgets } from "./pages/page-budgets.ts";
import type { Sha256 } from "./pages/page-identity.ts";
import type { PageRules } from "./pages/page-rules.ts";

/** The maximum size of a message in a cluster with default settings. */
const MESSAGE_SIZE_DEFAULT = 5 * 1024 * 1024;
/** Room for the metadata of a message in its frame. */
const FRAME_EXTRA_BYTES = 64 * 1024;
/** Time limit of a forwarded request, in ms. */
const REQUEST_MS = 60_000;

export interface GatewayOptions {
  network: Network;
  clock: Clock;
  random: Random;
  codec: Codec;
  sha256: Sha256;
  /** The URL of the cluster, such as `pulsar://pulsar.example.com:6650`. It can name several brokers. */
  serviceUrl: string;
  /** The URL of its admin REST API. Without it, the gateway forwards no requests, and cannot list the brokers. */
  adminUrl: string | undefined;
  /** Further brokers that clients may connect to, such as `broker-*.example.com:6650`. */
  allow: readonly string[];
  host: string;
  port: number;
  httpPort: number;
  /** TLS settings for clients. Default: no TLS. */
  tls?: ServerTlsSettings | undefined;
  /** TLS settings for connections to the cluster. */
  clusterTls?: ClientTlsOptions | undefined;
  allowedHosts: readonly string[];
  allowedOrigins: readonly string[];
  /** Maximum number of connections. */
  connectionsMax: number;
  /** The cluster's setting `maxMessageSize`, in bytes. Default: 5 MiB. */
  maxMessageSize?: number | undefined;
  /** Reads the files of the web console. Default: the gateway does not serve the console. */
  readConsoleFile?: ReadConsoleFile | undefined;
  /** Makes the gateway public: it then serves only the binary WebSocket, within these rules. */
  rules?: PageRules | undefined;
  /** Called with the reason why a client was rejected. */
  onRejected(reason: string): void;
}

/**
 * Connects clients to a cluster that they cannot reach themselves, as Pulsar's proxy does: browsers over WebSocket, and
 * others over TCP. Credentials pass through unchanged, so the cluster checks the rights of each client.
 */
export class Gateway implements AsyncDisposable {
  readonly #options: GatewayOptions;
  readonly #entry: readonly BrokerAddress[];
  readonly #http: GatewayHttp | undefined;
  readonly #members: ClusterMembers;
  readonly #allowed: AllowedBrokers;
  readonly #connections = new Set<GatewayConnection>();
  readonly #listeners: Listener[] = [];
  readonly #budgets = new PageBudgets();
  #next = 0;

  private constructor(options: GatewayOptions) {
    this.#options = options;
    const { network, clusterTls: tls, allow } = options;
    this.#entry = addressesOf(options.serviceUrl, tls);
    const adminUrl = options.adminUrl === undefined ? undefined : readServiceUrl(options.adminUrl);
    const admin =
      adminUrl &&
      new WebService(network, {
        serviceUrl: adminUrl,
        tls,
        authenticateRedirects: true,
        timeoutMs: REQUEST_MS,
      });
    const hosts = [...this.#entry, ...(adminUrl?.hosts ?? [])].map(({ host }) => host);
    const members = new ClusterMembers({ admin, hosts, allow });
    this.#members = members;
    this.#allowed = new AllowedBrokers(this.#entry, members, tls);
    this.#http = admin && adminUrl && new GatewayHttp({ ...options, admin, adminUrl, members });
  }

  /** Throws a `TypeError` for an invalid URL. Rejects with a `NetworkError` if a port cannot be opened. */
  static async open(options: GatewayOptions): Promise<Gateway> {
    const gateway = new Gateway(options);
    try {
      await gateway.#listen();
    } catch (error) {
      await gateway.close();
      throw error;
    }
    return gateway;
  }

  /** A public gateway has none. */
  get serviceUrl(): string {
    return this.#url("pulsar", 0, "+ssl");
  }

  get webSocketUrl(): string {
    return `${this.#url("ws", -1)}${WEBSOCKET_PATH}`;
  }

  get adminUrl(): string {
    return this.#url("http", -1);
  }

  /** Number of open connections. */
  get connections(): number {
    return this.#connections.size;
  }

  async close(): Promise<void> {
    for (const connection of [...this.#connections]) connection.close();
    this.#members.close();
    await Promise.all(this.#listeners.map((listener) => listener.close()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #frameBytesMax(): number {
    return (this.#options.maxMessageSize ?? MESSAGE_SIZE_DEFAULT) + FRAME_EXTRA_BYTES;
  }

  async #listen(): Promise<void> {
    const { network, host, port, httpPort, tls, rules, onRejected } = this.#options;
    const onChannel = (channel: Channel): void => this.#accept(channel);
    if (rules === undefined) this.#listeners.push(await listenBinary({ network, host, port, tls, onChannel }));
    const web = {
      ...{ network, host, port: httpPort, tls, messageBytesMax: this.#frameBytesMax },
      access: new WebAccess({ ...this.#options, advertisedAddress: host }),
      onWebSocket: onChannel,
      onRequest: rules === undefined && this.#http ? this.#http.answer : notServed,
      onRefused: (remoteAddress: string, reason: string) => onRejected(`${remoteAddress}: ${withFlags(reason)}`),
    };
    this.#listeners.push(await listenWeb(web));
  }

  #accept(channel: Channel): void {
    const { connectionsMax, onRejected, network, clock, random, codec, sha256, rules } = this.#options;
    const isFull = this.#connections.size >= connectionsMax;
    const full = `the gateway has ${connectionsMax} connections, the maximum`;
    if (isFull && rules === undefined) {
      onRejected(`${channel.remoteAddress}: ${full}`);
      channel.destroy(new Error("the gateway has too many connections"));
      return;
    }
    const connection = new GatewayConnection(channel, {
      network,
      clock,
      random,
      codec,
      sha256,
      budgets: this.#budgets,
      frameBytesMax: this.#frameBytesMax,
      rules,
      allowed: this.#allowed,
      entry: () => this.#entry[this.#next++ % this.#entry.length] as BrokerAddress,
      onRejected,
      onClosed: () => this.#connections.delete(connection),
    });
    if (isFull) connection.reject(full, ServerError.TooManyRequests);
    else this.#connections.add(connection);
  }

  #url(scheme: string, listener: 0 | -1, secure = "s"): string {
    const address = hostAndPort(this.#listeners.at(listener) as Listener);
    return `${scheme}${this.#options.tls === undefined ? "" : secure}://${address}`;
  }
}

async function notServed(): Promise<Response> {
  return Response.json({ reason: `This gateway serves only the WebSocket ${WEBSOCKET_PATH}` }, { status: 404 });
}

/** Names the options of the command instead of the settings of a cluster. */
function withFlags(reason: string): string {
  return reason.replace(
    /(?:the setting )?allowed(Hosts|Origins)(=?)/g,
    (_, name: string, equals: string) => `--allowed-${name.toLowerCase()}${equals && " "}`,
  );
}
