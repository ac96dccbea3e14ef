import type { ClientRuntime, ClientTlsOptions } from "@pulsewire/runtime";
import { ERRORS_ONLY, guardedLogger, type Logger } from "@pulsewire/runtime";
import { type Authentication, checkAuthentication } from "../auth/authentication.ts";
import type { ConnectionChange } from "../connection/connection-change.ts";
import { parseServiceUrl, type ServiceHost, type ServiceUrl } from "../connection/service-url.ts";
import { InvalidConfigurationError } from "../errors/errors.ts";
import type { ServiceUrlProvider } from "../failover/service-url-provider.ts";
import { type ClientLogger, clientLogger } from "../kit/client-logger.ts";
import type { Telemetry } from "../observability/telemetry.ts";
import {
  checkObject,
  duration,
  knownOptions,
  optionalFunction,
  optionalText,
  trueOrFalse,
  wholeNumber,
} from "../options/check-options.ts";
import { checkTls } from "../options/check-tls.ts";

/**
 * Options of `new PulsarClient`. Needs `serviceUrl` or `serviceUrlProvider`.
 *
 * @example
 * const client = new PulsarClient({ serviceUrl: "pulsar://localhost:6650", operationTimeoutMs: 10_000 });
 */
export interface PulsarClientOptions {
  /**
   * The URL of the cluster, with one or more hosts, such as `pulsar://a:6650,b:6650`. Required without a
   * `serviceUrlProvider`.
   *
   * `pulsar://` and `pulsar+ssl://` use TCP, with the default ports 6650 and 6651. `ws://` and `wss://` use WebSockets,
   * which also work in browsers. `http://` and `https://` look up topics over HTTP.
   * Without a port, these four schemes try 80 or 443 first, and then 8080 or 8443.
   */
  serviceUrl?: string;
  /**
   * Chooses the cluster, and can switch to another one. Replaces `serviceUrl`. See `autoClusterFailover` and
   * `controlledClusterFailover`. Your own provider needs `initial`, `start` and `close`.
   */
  serviceUrlProvider?: ServiceUrlProvider;
  /**
   * How the client authenticates, such as `tokenAuthentication(token)`. For your own method, pass an object with
   * `methodName` and `authData()`. The client asks for credentials for each connection and HTTP request. Default: no
   * authentication.
   */
  authentication?: Authentication;
  /** Time limit in ms for operations such as lookups, subscribing and creating a producer. Default 30,000. */
  operationTimeoutMs?: number;
  /** Time limit in ms to connect to a broker. Default 10,000. */
  connectionTimeoutMs?: number;
  /**
   * Interval in ms between pings to a broker. A connection ends if no data arrives between two pings. 0 disables pings,
   * except after a timeout and for `client.reconnect()`. On a slow link to Apache Pulsar over TCP or TLS, raise this
   * interval and the broker's above the time that one message or batch takes. Default 30,000.
   */
  keepAliveIntervalMs?: number;
  /** First delay in ms before the client reconnects or repeats a request. Each further delay is twice as long. Default 100. */
  startingBackoffIntervalMs?: number;
  /**
   * Longest delay in ms before the client reconnects. While a call waits, the client dials an unreachable cluster at least
   * every 1.6 s. Each delay is up to 10% shorter at random. Default 60,000.
   */
  maxBackoffIntervalMs?: number;
  /** Number of connections to each broker. Producers and consumers are spread over them. Default 1. */
  connectionsPerBroker?: number;
  /** Maximum number of redirects between brokers in one lookup. Default 20. */
  maxLookupRedirects?: number;
  /**
   * Whether to send credentials to hosts outside `serviceUrl` if a lookup over HTTP redirects to them. Needed if
   * several brokers share one address. Default false.
   */
  authenticateRedirects?: boolean;
  /**
   * A TLS proxy that routes by server name (SNI), such as `pulsar+ssl://proxy:4443`. All connections to brokers go
   * through this proxy. Needs a `pulsar+ssl://` service URL.
   */
  proxyServiceUrl?: string;
  /**
   * Maximum size in bytes of all messages that the client's producers keep in memory until the broker has stored them.
   * 0 means no limit. Default 64 MiB. The client also keeps buffers of stored batches for reuse, up to this size and at
   * most 64 MiB. It drops those that it has not needed for a minute.
   *
   * The same limit applies separately to incomplete chunked messages, and to the messages that wait in consumers: in
   * receiver queues, for a retry, or behind a failed message of their key. At the limit, consumers request no more
   * messages, and compressed ones stay compressed.
   */
  memoryLimitBytes?: number;
  /**
   * Maximum size in bytes of a single message or chunk, even if the broker allows more. Increase this limit for a
   * cluster with a higher `maxMessageSize`. Default 128 MiB.
   */
  maxMessageSizeBytes?: number;
  /**
   * Maximum number of partitions of a topic, and of topics that match a pattern. Operations that exceed this limit
   * reject with code `TooManyPartitions`. Default 10,000.
   */
  maxPartitions?: number;
  /**
   * Time in ms without a message after which `client.send` closes a producer. 0 keeps them open, and registers them
   * again after each lost connection. Otherwise, an idle producer registers again only for its next message, so a
   * deleted topic stays deleted. Producers of `createProducer`, and those with a `producerName` or exclusive access,
   * register without a message, and so recreate a deleted topic that has no `setup`. If its broker closes an idle producer
   * of a topic with a `setup`, the producer first waits 2 s for a deletion to end, unless it has a name or exclusive
   * access. Default 60,000.
   */
  producerIdleTimeoutMs?: number;
  /** The advertised listener of the brokers to connect to. Default: the brokers' internal listener. */
  listenerName?: string;
  /**
   * Certificates and checks for TLS connections. Certificates with a plain URL are an error. If only some clusters of a
   * failover use TLS, pass their certificates in `primaryTls`, `secondaryTls` or `clusterTls`. `ca` and `caFile`
   * replace the platform's authorities. To trust both, pass `ca: getCACertificates()` from `node:tls` beside `caFile`.
   */
  tls?: ClientTlsOptions;
  /**
   * Connects the client to the time and network of a test. Take it from `t.clientOptions` or `pageRuntime()`. Default:
   * the platform's runtime, or that of the test cluster with this `serviceUrl`.
   */
  runtime?: ClientRuntime;
  /** @internal Replaces the date of the platform's clock. The console stamps its messages with the cluster's time. */
  now?: () => number;
  /**
   * Receives log messages. You can pass `console` or a pino logger. Default: errors go to `console.error`, for example
   * when a message handler throws, and warnings about stalls and mixed keys to `console.warn`; the rest is dropped.
   */
  logger?: Logger;
  /**
   * Whether `[redacted]` replaces the values of payloads in logs, spans and stalls. Set it to false to read your errors
   * as you have thrown them. The option does not affect credentials. Default true.
   */
  redactPayloads?: boolean;
  /**
   * Called when a producer, consumer or reader connects, disconnects or fails. `client.health()` returns the current
   * state.
   */
  onConnectionChange?: (change: ConnectionChange) => void;
  /**
   * Receives traces and metrics, such as `openTelemetry()` from `@pulsewire/client/opentelemetry`. Default: no
   * telemetry.
   */
  telemetry?: Telemetry;
}

/** The options, with defaults. */
export interface ResolvedClientOptions {
  readonly serviceUrl: ServiceUrl;
  readonly serviceUrlProvider: ServiceUrlProvider | undefined;
  readonly authentication: Authentication | undefined;
  readonly operationTimeoutMs: number;
  readonly connectionTimeoutMs: number;
  readonly keepAliveIntervalMs: number;
  readonly backoff: { readonly initialMs: number; readonly maxMs: number };
  readonly connectionsPerBroker: number;
  readonly maxLookupRedirects: number;
  readonly authenticateRedirects: boolean;
  readonly proxy: ServiceHost | undefined;
  readonly memoryLimitBytes: number;
  readonly maxMessageSizeBytes: number;
  readonly maxPartitions: number;
  readonly producerIdleTimeoutMs: number;
  readonly listenerName: string | undefined;
  readonly tls: ClientTlsOptions | undefined;
  readonly logger: ClientLogger;
  readonly onConnectionChange: ((change: ConnectionChange) => void) | undefined;
  readonly telemetry: Telemetry | undefined;
}

const OPTIONS: Record<keyof PulsarClientOptions, true> = {
  serviceUrl: true,
  serviceUrlProvider: true,
  authentication: true,
  operationTimeoutMs: true,
  connectionTimeoutMs: true,
  keepAliveIntervalMs: true,
  startingBackoffIntervalMs: true,
  maxBackoffIntervalMs: true,
  connectionsPerBroker: true,
  maxLookupRedirects: true,
  authenticateRedirects: true,
  proxyServiceUrl: true,
  memoryLimitBytes: true,
  maxMessageSizeBytes: true,
  maxPartitions: true,
  producerIdleTimeoutMs: true,
  listenerName: true,
  tls: true,
  runtime: true,
  now: true,
  logger: true,
  redactPayloads: true,
  onConnectionChange: true,
  telemetry: true,
};

/** Returns the options with defaults. Throws a `PulsarError` for an invalid option. */
export function resolveClientOptions(o: PulsarClientOptions): ResolvedClientOptions {
  checkObject(o, "a client needs options with a serviceUrl");
  knownOptions("a client", o, OPTIONS);
  checkRuntime(o.runtime);
  const provider = checkProvider(o);
  checkAuthentication(provider?.initial.authentication);
  checkTls(provider?.initial.tls);
  const serviceUrl = parseServiceUrl(provider?.initial.serviceUrl ?? (o.serviceUrl as string));
  return {
    serviceUrl,
    serviceUrlProvider: provider,
    authentication: checkAuthentication(o.authentication),
    operationTimeoutMs: duration("operationTimeoutMs", o.operationTimeoutMs, 30_000, 1),
    connectionTimeoutMs: duration("connectionTimeoutMs", o.connectionTimeoutMs, 10_000, 1),
    keepAliveIntervalMs: duration("keepAliveIntervalMs", o.keepAliveIntervalMs, 30_000),
    backoff: resolveBackoff(o),
    connectionsPerBroker: wholeNumber("connectionsPerBroker", o.connectionsPerBroker, 1, 1),
    maxLookupRedirects: wholeNumber("maxLookupRedirects", o.maxLookupRedirects, 20),
    authenticateRedirects: trueOrFalse("authenticateRedirects", o.authenticateRedirects, false),
    proxy: parseProxy(o.proxyServiceUrl),
    memoryLimitBytes: wholeNumber("memoryLimitBytes", o.memoryLimitBytes, 64 * 1024 * 1024),
    maxMessageSizeBytes: wholeNumber("maxMessageSizeBytes", o.maxMessageSizeBytes, 128 * 1024 * 1024, 1024),
    maxPartitions: wholeNumber("maxPartitions", o.maxPartitions, 10_000, 1),
    producerIdleTimeoutMs: duration("producerIdleTimeoutMs", o.producerIdleTimeoutMs, 60_000),
    listenerName: optionalText("listenerName", o.listenerName),
    tls: checkTls(o.tls),
    logger: clientLogger(checkLogger(o.logger), {
      state: trueOrFalse("redactPayloads", o.redactPayloads, true) ? "unused" : "off",
    }),
    onConnectionChange: optionalFunction("onConnectionChange", o.onConnectionChange),
    telemetry: checkTelemetry(o.telemetry),
  };
}

function resolveBackoff(o: PulsarClientOptions): ResolvedClientOptions["backoff"] {
  const maxMs = duration("maxBackoffIntervalMs", o.maxBackoffIntervalMs, 60_000, 1);
  const initialMs = duration("startingBackoffIntervalMs", o.startingBackoffIntervalMs, Math.min(100, maxMs), 1);
  if (initialMs <= maxMs) return { initialMs, maxMs };
  throw new InvalidConfigurationError(
    `startingBackoffIntervalMs (${initialMs}) must not exceed maxBackoffIntervalMs (${maxMs})`,
  );
}

function checkProvider({ serviceUrl, serviceUrlProvider }: PulsarClientOptions): ServiceUrlProvider | undefined {
  if (serviceUrlProvider === undefined) return undefined;
  if (serviceUrl !== undefined) {
    throw new InvalidConfigurationError("a client accepts either serviceUrl or serviceUrlProvider, not both");
  }
  const { initial, start, close } = (serviceUrlProvider ?? {}) as Partial<ServiceUrlProvider>;
  if (typeof initial?.serviceUrl === "string" && typeof start === "function" && typeof close === "function") {
    return serviceUrlProvider;
  }
  throw new InvalidConfigurationError("serviceUrlProvider must be an object such as autoClusterFailover(...)");
}

function parseProxy(text: string | undefined): ServiceHost | undefined {
  if (text === undefined) return undefined;
  const { scheme, hosts } = parseServiceUrl(text);
  if (scheme === "pulsar+ssl" && hosts.length === 1) return hosts[0];
  throw new InvalidConfigurationError(
    `proxyServiceUrl must be a pulsar+ssl:// URL with one host, not ${JSON.stringify(text)}`,
  );
}

const LEVELS = ["debug", "info", "warn", "error"] as const;

function checkLogger(logger: Logger | undefined): Logger {
  if (logger === undefined) return ERRORS_ONLY;
  const missing = LEVELS.find((level) => typeof (logger as Partial<Logger> | null)?.[level] !== "function");
  if (missing === undefined) return guardedLogger(logger);
  throw new InvalidConfigurationError(`logger must have the function ${missing}, like console`);
}

function checkRuntime<T extends object>(runtime: T | undefined): void {
  if (runtime === undefined) return;
  const { clock, network, random, codec } = (runtime ?? {}) as Record<string, unknown>;
  if ([clock, network, random, codec].every((port) => typeof port === "object" && port !== null)) return;
  throw new InvalidConfigurationError("runtime must be an object with clock, random, network and codec");
}

function checkTelemetry(telemetry: Telemetry | undefined): Telemetry | undefined {
  if (telemetry === undefined) return undefined;
  const { producer, consumer, close } = (telemetry ?? {}) as Partial<Telemetry>;
  if ([producer, consumer, close].every((hook) => typeof hook === "function")) return telemetry;
  throw new InvalidConfigurationError(
    "telemetry must be an object such as openTelemetry() from @pulsewire/client/opentelemetry",
  );
}
