import {
  type CommandAuthResponse,
  type CommandConnect,
  type CommandLookupTopic,
  type CommandLookupTopicResponse,
  CommandType,
  encodeFrame,
  type Int64,
  CommandLookupTopicResponseLookupType as LookupType,
  ServerError,
} from "@pulsewire/protocol";
import { type Channel, hostAndPort, type Network, ReachError } from "@pulsewire/runtime";
import { authorizationHeaders, REDIRECTS_MAX } from "@pulsewire/runtime/web-service";
import { type AllowedBrokers, notAllowed, type Route } from "./allowed-brokers.ts";
import type { BrokerAddress } from "./broker-address.ts";
import { commandOf, DELIVERY_BYTES_MAX, FrameSplitter, typeOf } from "./frame-splitter.ts";

/** Maximum size of a command from a client that sends messages on other connections. */
const COMMAND_BYTES_MAX = 1024 * 1024;

export interface LookupRelayOptions {
  network: Network;
  allowed: AllowedBrokers;
  /** The address that the client's connection leads to. */
  entry: BrokerAddress;
  /** The CONNECT command of the client, with its credentials. */
  connect: CommandConnect;
  /** Whether the client also uses this connection for the topics that `entry` owns. */
  isExtended: boolean;
  /** Maximum size of a frame of such a client, in bytes. */
  frameBytesMax: number;
  /** Called with the reason why the gateway does not follow a lookup. */
  onRejected(reason: string): void;
  toBroker(chunk: Uint8Array): void;
  toClient(chunk: Uint8Array): void;
}

interface PendingLookup {
  readonly body: CommandLookupTopic;
  redirects: number;
  /** The broker that was asked last, unless it is that of the client's own connection. */
  askedAt: string | undefined;
}

/**
 * Relays a connection for lookups. Tells the client to connect to the owner of a topic through the gateway. Follows
 * redirects to other brokers, because the client cannot reach them.
 */
export class LookupRelay {
  readonly #options: LookupRelayOptions;
  readonly #client: FrameSplitter;
  readonly #broker: FrameSplitter;
  readonly #pending = new Map<string, PendingLookup>();
  /** Connections to the brokers that lookups were redirected to. */
  readonly #others = new Map<string, Promise<Channel>>();
  #connect: CommandConnect;

  constructor(options: LookupRelayOptions) {
    this.#options = options;
    this.#connect = options.connect;
    this.#client = new FrameSplitter(options.isExtended ? options.frameBytesMax : COMMAND_BYTES_MAX);
    this.#broker = new FrameSplitter(options.isExtended ? DELIVERY_BYTES_MAX : undefined);
  }

  readonly fromClient = (chunk: Uint8Array): void => {
    for (const frame of this.#client.push(chunk)) {
      const type = typeOf(frame);
      if (type === CommandType.LOOKUP) {
        const body = commandOf(frame).body as CommandLookupTopic;
        this.#pending.set(String(body.requestId), { body, redirects: 0, askedAt: undefined });
      } else if (type === CommandType.AUTH_RESPONSE) {
        // The client has renewed its credentials. Later connections need the new ones.
        const { authData } = (commandOf(frame).body as CommandAuthResponse).response ?? {};
        if (authData !== undefined) this.#connect = { ...this.#connect, authData };
      }
      this.#options.toBroker(frame);
    }
  };

  readonly fromBroker = (chunk: Uint8Array): void => {
    for (const frame of this.#broker.push(chunk)) {
      if (typeOf(frame) === CommandType.LOOKUP_RESPONSE) void this.#answer(lookupResponse(frame), this.#options.entry);
      else this.#options.toClient(frame);
    }
  };

  close(): void {
    for (const channel of this.#others.values()) {
      channel.then(
        (open) => open.close(),
        () => undefined, // The connection failed, and its lookups were answered.
      );
    }
  }

  async #answer(body: CommandLookupTopicResponse, asked: BrokerAddress): Promise<void> {
    const broker = await this.#options.allowed.learn(body, asked, await authorizationOf(this.#connect));
    if (broker === undefined && body.brokerServiceUrl) {
      this.#reject(body.requestId, `the broker ${body.brokerServiceUrl} has no valid address, or none with TLS`);
      return;
    }
    const pending = this.#pending.get(String(body.requestId));
    if (body.response === LookupType.Redirect && pending !== undefined) {
      void this.#follow(pending, broker, body.authoritative);
      return;
    }
    // Clients with and without TLS connect through the gateway, which uses the address that it can reach.
    const urls = broker && { brokerServiceUrl: `pulsar://${broker}`, brokerServiceUrlTls: `pulsar+ssl://${broker}` };
    this.#respond({
      ...body,
      ...urls,
      proxyThroughServiceUrl: body.response === LookupType.Connect && !this.#leadsTo(broker),
    });
  }

  /** Returns whether the client can reach a broker on this connection. */
  #leadsTo(broker = ""): boolean {
    const { allowed, entry, isExtended } = this.#options;
    const route = isExtended ? allowed.find(broker) : undefined;
    if (route === undefined || route.address.port !== entry.port) return false;
    // A single broker can act as its own proxy.
    if (route.proxyTo !== undefined) return route.proxyTo === hostAndPort(entry);
    const hosts = [route.address.host, entry.host];
    // A standalone broker calls itself localhost.
    return hosts[0] === hosts[1] || hosts.every((host) => host === "localhost" || host === "127.0.0.1");
  }

  #respond(body: CommandLookupTopicResponse): void {
    this.#pending.delete(String(body.requestId));
    this.#options.toClient(encodeFrame({ type: CommandType.LOOKUP_RESPONSE, body }));
  }

  /** Repeats a lookup at the broker that the cluster has named. */
  async #follow(pending: PendingLookup, broker = "", authoritative: boolean | undefined): Promise<void> {
    const { requestId } = pending.body;
    const route = this.#options.allowed.find(broker);
    if (route === undefined) {
      this.#reject(requestId, `the gateway does not follow the redirect of a lookup: ${notAllowed(broker)}`);
      return;
    }
    if (++pending.redirects > REDIRECTS_MAX) {
      this.#reject(requestId, "the lookup was redirected too often");
      return;
    }
    try {
      pending.askedAt = broker;
      const channel = await this.#connectTo(route, broker);
      channel.write(encodeFrame({ type: CommandType.LOOKUP, body: { ...pending.body, authoritative } }));
    } catch (error) {
      this.#reject(requestId, `the gateway cannot connect to ${broker}: ${(error as Error).message}`);
    }
  }

  #reject(requestId: Int64, reason: string): void {
    this.#options.onRejected(reason);
    this.#fail(requestId, reason);
  }

  #fail(requestId: Int64, message: string): void {
    if (!this.#pending.has(String(requestId))) return;
    this.#respond({ requestId, response: LookupType.Failed, error: ServerError.ServiceNotReady, message });
  }

  #connectTo(route: Route, key: string): Promise<Channel> {
    let connecting = this.#others.get(key);
    if (connecting === undefined) {
      connecting = this.#open(route, key);
      this.#others.set(key, connecting);
      connecting.catch(() => this.#others.delete(key));
    }
    return connecting;
  }

  async #open({ address, proxyTo }: Route, key: string): Promise<Channel> {
    const channel = await this.#options.network.connect(address);
    const frames = new FrameSplitter();
    const opened = new Promise<Channel>((resolve, reject) => {
      const ended = (reason: Error): void => {
        this.#others.delete(key);
        reject(reason);
        for (const { askedAt, body } of [...this.#pending.values()]) {
          if (askedAt === key) this.#fail(body.requestId, `${key}: ${reason.message}`);
        }
      };
      channel.setSink({
        onData: (chunk) => {
          try {
            for (const frame of frames.push(chunk)) this.#receive(frame, channel, address, resolve);
          } catch (error) {
            // Another server answers at this address, or the broker rejects the client.
            channel.destroy();
            ended(error as Error);
          }
        },
        onDrain: () => undefined,
        onClose: () => ended(new Error("the broker closed the connection")),
      });
    });
    channel.write(encodeFrame({ type: CommandType.CONNECT, body: { ...this.#connect, proxyToBrokerUrl: proxyTo } }));
    return opened;
  }

  /** Throws if the connection cannot be used any longer. */
  #receive(frame: Uint8Array, channel: Channel, asked: BrokerAddress, onConnected: (channel: Channel) => void): void {
    const type = typeOf(frame);
    if (type === CommandType.CONNECTED) onConnected(channel);
    else if (type === CommandType.LOOKUP_RESPONSE) void this.#answer(lookupResponse(frame), asked);
    else if (type === CommandType.PING) channel.write(encodeFrame({ type: CommandType.PONG, body: {} }));
    else if (type === CommandType.AUTH_CHALLENGE) throw new Error("the credentials have expired");
    else if (type === CommandType.ERROR) throw new Error("the broker rejected the client");
  }
}

function lookupResponse(frame: Uint8Array): CommandLookupTopicResponse {
  return commandOf(frame).body as CommandLookupTopicResponse;
}

/** Returns the credentials of a client as an HTTP header, if they can be sent this way. */
async function authorizationOf({ authMethodName: methodName, authData }: CommandConnect): Promise<string | undefined> {
  if (authData === undefined || (methodName !== "token" && methodName !== "basic")) return undefined;
  try {
    return (await authorizationHeaders({ methodName, authData: () => authData })).authorization;
  } catch (error) {
    if (error instanceof ReachError) return undefined;
    throw error;
  }
}
