import type { CommandLookupTopicResponse } from "@pulsewire/protocol";
import { type ClientTlsOptions, hostAndPort } from "@pulsewire/runtime";
import { addressesOf, type BrokerAddress } from "./broker-address.ts";
import type { ClusterMembers } from "./cluster-members.ts";

/** Maximum number of brokers that are remembered from lookups. */
const LEARNED_MAX = 10_000;
/** The default ports of brokers. */
const PORTS = [6650, 6651] as const;

/** Returns why clients may not connect to an address, and the remedy. */
export function notAllowed(broker: string): string {
  return `${broker} is not a broker of the cluster. Allow it with --allow`;
}

/** How the gateway reaches a broker. */
export interface Route {
  readonly address: BrokerAddress;
  /** The broker as `host:port`, if `address` is a proxy in front of it. */
  readonly proxyTo?: string;
}

/**
 * The brokers that clients may connect to: those of the cluster's URL, those that the cluster has named in a lookup, and
 * those that the option `allow` names. Otherwise, a client could reach every address of the private network.
 */
export class AllowedBrokers {
  readonly #usesTls: boolean;
  readonly #tls: ClientTlsOptions | undefined;
  readonly #members: ClusterMembers;
  readonly #ports: ReadonlySet<number>;
  readonly #known: Map<string, Route>;
  /** The address that the last lookup told clients to stay on. */
  #proxy: BrokerAddress | undefined;

  constructor(entry: readonly BrokerAddress[], members: ClusterMembers, tls: ClientTlsOptions | undefined) {
    this.#usesTls = entry[0]?.transport === "tls";
    this.#tls = tls;
    this.#members = members;
    this.#ports = new Set([...PORTS, ...entry.map(({ port }) => port)]);
    this.#known = new Map(entry.map((address) => [hostAndPort(address), { address }]));
  }

  /**
   * Adds the broker of a lookup's answer, unless it is outside the cluster. Resolves with its `host:port`, or with
   * `undefined` if it has no address that keeps the TLS of the cluster's URL.
   * @param asked The address that has answered.
   * @param authorization The client's credentials, as an HTTP header.
   */
  async learn(
    answer: CommandLookupTopicResponse,
    asked: BrokerAddress,
    authorization: string | undefined,
  ): Promise<string | undefined> {
    const { brokerServiceUrl: plain, brokerServiceUrlTls: secure, proxyThroughServiceUrl: isProxied } = answer;
    const address = this.#parsed((this.#usesTls ? secure || plain : plain || secure) ?? "");
    if (address === undefined || (this.#usesTls && address.transport !== "tls" && !isProxied)) return undefined;
    const broker = hostAndPort(address);
    this.#proxy = isProxied ? asked : undefined;
    const known = this.#known.get(broker);
    if (known === undefined && this.#known.size >= LEARNED_MAX) return broker;
    if (isProxied) this.#known.set(broker, { address: asked, proxyTo: broker });
    else if (known === undefined || known.proxyTo !== undefined) {
      const isMember = await this.#members.include(address.host, address.port, this.#ports, authorization);
      if (isMember) this.#known.set(broker, { address });
    }
    return broker;
  }

  /** Returns the route to a broker by its `host:port` or URL, or `undefined` if clients may not connect to it. */
  find(broker: string): Route | undefined {
    const target = broker.replace(/^pulsar(\+ssl)?:\/\//, "");
    const known = this.#known.get(target);
    if (known !== undefined || !this.#members.isAllowed(target)) return known;
    // A target can match a pattern without being an address.
    const address = this.#parsed(`pulsar${this.#usesTls ? "+ssl" : ""}://${target}`);
    if (address === undefined || hostAndPort(address) !== target) return undefined;
    return this.#proxy === undefined ? { address } : { address: this.#proxy, proxyTo: target };
  }

  #parsed(url: string): BrokerAddress | undefined {
    try {
      return addressesOf(url, this.#tls)[0];
    } catch (error) {
      if (error instanceof TypeError) return undefined;
      throw error;
    }
  }
}
