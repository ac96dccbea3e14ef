import {
  type CommandGetTopicsOfNamespace,
  CommandGetTopicsOfNamespaceMode,
  type CommandGetTopicsOfNamespaceResponse,
  type CommandLookupTopicResponse,
  CommandLookupTopicResponseLookupType,
  canAskWithoutCreating,
  type ExtensionOffer,
  TopicName,
  withoutPartition,
} from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { ClientTlsOptions, Clock } from "@pulsewire/runtime";
import type { Connection } from "../connection/connection.ts";
import type { ConnectionPool, ServiceConnection } from "../connection/connection-pool.ts";
import { requestName } from "../connection/early-answers.ts";
import { hedged } from "../connection/hedged.ts";
import type { Target } from "../connection/open-connection.ts";
import {
  addressOf,
  hostAndPort,
  isTls,
  isWebSocket,
  parseServiceUrl,
  type ServiceUrl,
} from "../connection/service-url.ts";
import { PulsarError, toPulsarError } from "../errors/errors.ts";
import { type SchemaInfo, schemaInfoOf } from "../schema/schema-info.ts";
import { HostPatience } from "./host-patience.ts";
import { type Listing, type Lookup, type OnVersion, tooMany, UNCOUNTED } from "./lookup.ts";

/** Time in ms after which an unanswered request also goes to the next host of the service URL. */
const HOST_PATIENCE_MS = 3000;

export interface LookupOptions {
  readonly clock: Clock;
  readonly serviceUrl: ServiceUrl;
  readonly maxLookupRedirects: number;
  readonly listenerName: string | undefined;
  readonly tls: ClientTlsOptions | undefined;
}

/** Sends lookups over the binary protocol. */
export class LookupService implements Lookup {
  readonly #pool: ConnectionPool;
  readonly #options: LookupOptions;
  readonly #patience: HostPatience;
  /** Whether the brokers are reached through a proxy, as the last lookup has answered. */
  #isProxied = false;

  constructor(pool: ConnectionPool, options: LookupOptions) {
    this.#pool = pool;
    this.#options = options;
    this.#patience = new HostPatience(options.clock);
  }

  findBroker(topic: string): Promise<Target> {
    return this.#atAnyHost((host) => this.#findBroker(host, topic));
  }

  async #findBroker({ connection, target }: ServiceConnection, topic: string): Promise<Target> {
    const service = this.#options.serviceUrl;
    let authoritative = false;
    for (let hops = 0; hops <= this.#options.maxLookupRedirects; hops++) {
      const answer = await this.#ask(connection, topic, authoritative);
      const url = this.#brokerUrl(service, answer);
      if (url === undefined) throw new PulsarError("ProtocolViolation", `the lookup of ${topic} returned no broker`);
      const isProxied = answer.proxyThroughServiceUrl ?? false;
      const next = this.#targetOf(service, target, url, isProxied);
      if (answer.response === CommandLookupTopicResponseLookupType.Connect) {
        this.#isProxied = isProxied;
        return connection.early === undefined || isProxied ? next : { ...next, reachedBy: connection };
      }
      authoritative = answer.authoritative ?? false;
      target = { address: next.proxyTo === undefined ? next.address : target.address };
      connection = await this.#pool.get(next, 0);
    }
    throw tooMany(`the lookup of ${topic}`, this.#options.maxLookupRedirects);
  }

  async assignedBroker(url: string): Promise<Target> {
    const { serviceUrl } = this.#options;
    if (!this.#isProxied && !isWebSocket(serviceUrl)) return this.#targetOf(serviceUrl, undefined, url, false);
    const { target } = await this.#pool.service(serviceUrl);
    return this.#targetOf(serviceUrl, target, url, true);
  }

  partitionCount(topic: string, autoCreate: boolean, listing?: Listing): Promise<number> {
    const connecting = this.#connect(topic, autoCreate ? "topics" : "existing");
    return this.#atAnyHost((host) => this.#partitionCount(host, topic, autoCreate, listing), connecting);
  }

  async #partitionCount(
    { connection }: ServiceConnection,
    topic: string,
    autoCreate: boolean,
    listing?: Listing,
  ): Promise<number> {
    const lists = !autoCreate && listing !== "skip" && !canAskWithoutCreating(connection.handshake);
    if (lists && (await this.#checkListed(TopicName.parse(topic))) && listing === "only") return UNCOUNTED;
    const what = requestName(CommandType.PARTITIONED_METADATA, topic);
    const early = connection.early?.take(what, autoCreate);
    const answer = await (early ??
      connection.request(what, (requestId) => ({
        type: CommandType.PARTITIONED_METADATA,
        body: { topic, requestId, metadataAutoCreationEnabled: autoCreate },
      })));
    return answer.type === CommandType.PARTITIONED_METADATA_RESPONSE ? (answer.body.partitions ?? 0) : 0;
  }

  getSchema(topic: string, version: Uint8Array | undefined, onVersion?: OnVersion): Promise<SchemaInfo | undefined> {
    const connecting = this.#connect(topic, version === undefined ? "schemas" : undefined);
    return this.#atAnyHost((host) => this.#getSchema(host, topic, version, onVersion), connecting);
  }

  async #getSchema(
    { connection }: ServiceConnection,
    topic: string,
    version: Uint8Array | undefined,
    onVersion?: OnVersion,
  ): Promise<SchemaInfo | undefined> {
    const what = requestName(CommandType.GET_SCHEMA, topic);
    const early = version === undefined ? connection.early?.take(what) : undefined;
    try {
      const answer = await (early ??
        connection.request(what, (requestId) => ({
          type: CommandType.GET_SCHEMA,
          body: { topic, requestId, schemaVersion: version },
        })));
      if (answer.type !== CommandType.GET_SCHEMA_RESPONSE || answer.body.schema === undefined) return undefined;
      if (answer.body.schemaVersion !== undefined) onVersion?.(answer.body.schemaVersion);
      return schemaInfoOf(answer.body.schema);
    } catch (error) {
      if (toPulsarError(error).code === "TopicNotFound") return undefined;
      throw error;
    }
  }

  async serviceConnection(): Promise<Connection> {
    return (await this.#pool.service(this.#options.serviceUrl)).connection;
  }

  async topicsOfNamespace(
    query: Omit<CommandGetTopicsOfNamespace, "requestId">,
  ): Promise<CommandGetTopicsOfNamespaceResponse> {
    const answer = await this.#atAnyHost(({ connection }) =>
      connection.request(`the topics of ${query.namespace}`, (requestId) => ({
        type: CommandType.GET_TOPICS_OF_NAMESPACE,
        body: { ...query, requestId },
      })),
    );
    if (answer.type === CommandType.GET_TOPICS_OF_NAMESPACE_RESPONSE) return answer.body;
    throw new PulsarError(
      "ProtocolViolation",
      `the broker responded to GET_TOPICS_OF_NAMESPACE with a command of type ${answer.type}`,
    );
  }

  /** Sends a request to a host of the service URL. Leaves a host that fails it or is slow, even if it answers pings. */
  #atAnyHost<T>(
    ask: (host: ServiceConnection) => Promise<T>,
    connecting: Promise<ServiceConnection> = this.#pool.service(this.#options.serviceUrl),
  ): Promise<T> {
    const { serviceUrl, clock } = this.#options;
    let others = serviceUrl.hosts.length - 1;
    if (others === 0) return connecting.then(ask);
    let latest: ServiceConnection | undefined;
    const attempt = async (host: ServiceConnection): Promise<T> => {
      latest = host;
      try {
        const answer = await ask(host);
        this.#patience.onAnswer();
        return answer;
      } catch (error) {
        const { retryable, code } = toPulsarError(error);
        // A failed dial is that of another broker, which this host has named.
        if (code === "UnknownError" || (retryable && code !== "ConnectFailed" && this.#patience.onFailure()))
          host.leave();
        throw error;
      }
    };
    const again = (): Promise<T> | undefined => {
      if (others === 0 || !latest?.leave()) return undefined;
      others--;
      return this.#pool.service(serviceUrl).then(attempt);
    };
    return hedged(clock, connecting.then(attempt), { delayMs: () => HOST_PATIENCE_MS, again });
  }

  /** Connects to the service URL. A new WebSocket names the topic in the given list of its offer. */
  #connect(topic: string, list: keyof ExtensionOffer | undefined): Promise<ServiceConnection> {
    const { serviceUrl, listenerName } = this.#options;
    const connecting = this.#pool.service(serviceUrl);
    // Early lookups name no listener.
    if (list && isWebSocket(serviceUrl) && listenerName === undefined)
      this.#pool.firstSockets.ask(list, topic, connecting);
    return connecting;
  }

  /**
   * Rejects with `TopicNotFound` unless the namespace lists a topic or one of its partitions. Resolves with false for
   * topics that brokers do not list, and if the role cannot list the namespace.
   */
  async #checkListed(name: TopicName): Promise<boolean> {
    const { namespace, localName } = name;
    if (!name.persistent || namespace === "pulsar/system" || localName.startsWith("__")) return false;
    const mode = CommandGetTopicsOfNamespaceMode.PERSISTENT;
    // Brokers ignore patterns of more than 50 characters, and match a partition by the name of its topic.
    const topicsPattern = `persistent://.*/${/^[-\w]{0,30}/.exec(withoutPartition(localName))?.[0]}.*`;
    const answer = await this.topicsOfNamespace({ namespace, mode, topicsPattern }).catch((error: unknown) => {
      // The public gateway does not allow the request.
      if (!["AuthorizationError", "NotAllowedError"].includes(toPulsarError(error).code)) throw error;
    });
    const wanted = name.toString();
    const isWanted = (topic: string): boolean => topic === wanted || withoutPartition(topic) === wanted;
    if (answer === undefined || answer.topics?.some(isWanted)) return answer !== undefined;
    const detail = `${namespace} lists neither ${wanted} nor a partition of it`;
    throw Object.assign(new PulsarError("TopicNotFound", detail), { isUnlisted: true });
  }

  async #ask(connection: Connection, topic: string, authoritative: boolean): Promise<CommandLookupTopicResponse> {
    const advertisedListenerName = this.#options.listenerName;
    const what = requestName(CommandType.LOOKUP, topic);
    const answer = await (connection.early?.take(what) ??
      connection.request(what, (requestId) => ({
        type: CommandType.LOOKUP,
        body: { topic, requestId, authoritative, advertisedListenerName },
      })));
    if (answer.type === CommandType.LOOKUP_RESPONSE) return answer.body;
    throw new PulsarError(
      "ProtocolViolation",
      `the broker responded to the lookup of ${topic} with a command of type ${answer.type}`,
    );
  }

  #brokerUrl(service: ServiceUrl, answer: CommandLookupTopicResponse): string | undefined {
    const { brokerServiceUrl, brokerServiceUrlTls } = answer;
    // Treat an empty string as a missing URL, because some brokers send one.
    const plain = brokerServiceUrl || undefined;
    const secure = brokerServiceUrlTls || undefined;
    return isTls(service) && !isWebSocket(service) ? secure : (plain ?? secure);
  }

  /** Returns the address of a broker. Over WebSocket, all brokers are reached through the host of the service URL. */
  #targetOf(service: ServiceUrl, via: Target | undefined, url: string, proxied: boolean): Target {
    const broker = parseServiceUrl(url);
    const [host] = broker.hosts;
    if (via !== undefined && (proxied || isWebSocket(service))) {
      // Reuse the target of the current connection if its host is the broker itself.
      const { address } = via;
      const same =
        (address.transport === "tcp" || address.transport === "tls") && hostAndPort(address) === hostAndPort(host);
      if (same) return { address };
      return { address: via.address, proxyTo: hostAndPort(host) };
    }
    return { address: addressOf(broker, host, this.#options.tls) };
  }
}
