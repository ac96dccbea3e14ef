import { type ClientCommand, type ExtensionOffer, PROTOCOL_VERSION } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import { type Address, type Network, refreshChallenge, TimeLimit, type Timer } from "@pulsewire/runtime";
import type { BoundAuthentication } from "../auth/authentication.ts";
import { AlreadyClosedError, ConnectionError, type PulsarError, toPulsarError } from "../errors/errors.ts";
import { CLIENT_VERSION, credentialBytes } from "./client-identity.ts";
import { Connection, type ConnectionOptions } from "./connection.ts";
import type { ServiceHost } from "./service-url.ts";

export interface OpenOptions extends ConnectionOptions {
  readonly network: Network;
  /** The client that connects. */
  readonly owner?: object;
  /** A proxy for connections to brokers, which routes by server name. */
  readonly proxy?: ServiceHost | undefined;
  /** Time limit for connecting. The handshake has the same limit again. */
  readonly connectionTimeoutMs: number;
  /** Whether the connection replicates the entries of another cluster. Default: false. */
  readonly replicates?: boolean;
  /** What CONNECT says about the program for which the server runs this client. */
  readonly identity?: { readonly clientVersion: string; readonly originalPrincipal: string | undefined } | undefined;
  /** Returns what the callers that wait for a WebSocket want to know. Default: nothing. */
  readonly offer?: () => ExtensionOffer;
  /** A token that the cluster has just accepted. It saves a request for another one. */
  readonly recentToken?: Uint8Array | string | undefined;
  /** Called with the credentials that the broker has accepted. */
  readonly onAccepted?: (credentials: Uint8Array | string) => void;
  /** Ends the attempt when aborted. */
  readonly signal?: AbortSignal;
}

/** The address to connect to, and the broker behind it if it is a proxy. */
export interface Target {
  readonly address: Address;
  /** `host:port` of the broker behind the proxy at `address`. */
  readonly proxyTo?: string | undefined;
  /** A connection for lookups that already leads to the broker. */
  readonly reachedBy?: Connection;
}

/**
 * Connects and completes the handshake. If the broker rejects a token and a newer one exists, connects once more with that.
 * Rejects with a `PulsarError`.
 *
 * @param previous Why the last attempt failed. After a rejection, the first token is already a new one.
 */
export async function openConnection(
  target: Target,
  options: OpenOptions,
  previous?: PulsarError,
): Promise<Connection> {
  const { authentication } = options.service;
  if (authentication?.methodName !== "token") return connect(target, options, () => authentication?.authData());
  const renew: AuthData = () => authentication.authData(refreshChallenge());
  if (previous?.serverError === "AuthenticationError") return connect(target, options, renew);
  let offered: ReturnType<AuthData>;
  try {
    return await connect(target, options, () => (offered = options.recentToken ?? authentication.authData()));
  } catch (error) {
    if (toPulsarError(error).serverError !== "AuthenticationError") throw error;
    const renewed = await renew();
    if (options.signal?.aborted || String(renewed) === String(await offered)) throw error;
    return connect(target, options, () => renewed);
  }
}

type AuthData = () => ReturnType<BoundAuthentication["authData"]> | undefined;

async function connect(target: Target, options: OpenOptions, credentials: AuthData): Promise<Connection> {
  const { network, connectionTimeoutMs, clock, signal } = options;
  const { authentication } = options.service;
  try {
    const address = await withCertificate(throughProxy(target.address, options.proxy), authentication);
    const channel = await network.connect(address, {
      timeoutMs: connectionTimeoutMs,
      owner: options.owner,
      ...(signal === undefined ? {} : { signal }),
    });
    const ready = Promise.withResolvers<void>();
    const remote = remoteText(target);
    const connection = new Connection(channel, remote, options, {
      onConnected: () => ready.resolve(),
      onFailed: (error: PulsarError) => ready.reject(error),
    });
    const abort = (): void => connection.fail(new AlreadyClosedError("the client was closed while it was connecting"));
    signal?.addEventListener("abort", abort);
    if (signal?.aborted === true) abort();
    let timer: Timer | undefined;
    let over = false;
    let offered: Awaited<ReturnType<AuthData>>;
    const shakeHands = async (): Promise<void> => {
      const asked = credentials();
      offered = await asked;
      const authData = asked === undefined ? undefined : credentialBytes(offered as Uint8Array | string);
      if (over) return;
      // Start the time limit for the broker only once the credentials are available.
      timer = new TimeLimit(clock, connectionTimeoutMs, () => {
        const detail = `${remote} did not respond to CONNECT within ${connectionTimeoutMs} ms`;
        connection.fail(new ConnectionError("ConnectTimeout", detail, { retryable: true }));
      }).start();
      const offer =
        address.transport === "websocket"
          ? (options.offer?.() ?? { topics: [], existing: [], schemas: [] })
          : undefined;
      connection.connect(connectCommand(target, options, authData), offer);
    };
    try {
      // Also wait for `ready`, which rejects if the channel closes while credentials are being fetched.
      await Promise.all([ready.promise, shakeHands()]);
      if (offered !== undefined) {
        authentication?.onAccepted(offered);
        options.onAccepted?.(offered);
      }
      return connection;
    } catch (error) {
      connection.fail(toPulsarError(error));
      throw error;
    } finally {
      over = true;
      signal?.removeEventListener("abort", abort);
      timer?.cancel();
    }
  } catch (error) {
    throw toPulsarError(error);
  }
}

/** Returns the address of the proxy, with the broker's host as server name. */
function throughProxy(address: Address, proxy: ServiceHost | undefined): Address {
  if (proxy === undefined || address.transport !== "tls") return address;
  return { ...address, host: proxy.host, port: proxy.port, tls: { ...address.tls, serverName: address.host } };
}

/** Returns the address, with the client certificate if the authentication provides one. */
async function withCertificate(
  address: Address,
  authentication: OpenOptions["service"]["authentication"],
): Promise<Address> {
  if (authentication?.certificate === undefined) return address;
  if (address.transport !== "tls" && address.transport !== "websocket") return address;
  return { ...address, tls: { ...address.tls, ...(await authentication.certificate()) } };
}

function connectCommand(
  target: Target,
  { service: { authentication }, replicates, identity }: OpenOptions,
  authData: Uint8Array | undefined,
): ClientCommand {
  return {
    type: CommandType.CONNECT,
    body: {
      clientVersion: CLIENT_VERSION,
      ...identity,
      protocolVersion: PROTOCOL_VERSION,
      authMethodName: authentication?.methodName ?? "none",
      authData,
      proxyToBrokerUrl: target.proxyTo,
      featureFlags: {
        supportsAuthRefresh: true,
        supportsBrokerEntryMetadata: true,
        supportsPartialProducer: true,
        supportsTopicWatchers: true,
        supportsGetPartitionedMetadataWithoutAutoCreation: true,
        supportsReplDedupByLidAndEid: replicates === true ? true : undefined,
      },
    },
  };
}

function remoteText(target: Target): string {
  const { address } = target;
  if (address.transport === "websocket") return address.url;
  return address.transport === "memory" ? address.name : `${address.host}:${address.port}`;
}
