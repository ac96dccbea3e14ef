import { type ConnectionChange, PulsarClient, PulsarError } from "@pulsewire/client";
import { AdminError, type AdminOptions, PulsarAdmin } from "@pulsewire/client/admin";
import { type Network, NetworkError, type ServerRuntime } from "@pulsewire/runtime";
import type { Cluster } from "@pulsewire/workbench/cluster";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { failure } from "../command.ts";
import { authenticationOf, certificateAuthentication } from "./authentication.ts";
import { watchFirstConnection } from "./first-connection.ts";
import { printedCommand } from "./printed-command.ts";
import { withinRateLimit } from "./rate-limit.ts";
import {
  line,
  noAnswer,
  notAuthenticated,
  notAuthorized,
  notPulsar,
  reasonWithTopic,
  shortReason,
} from "./remedies.ts";
import { adminUrlOf, proxyOptionsOf, resolveTarget, type Target } from "./target.ts";
import type { Environment, TargetOptions } from "./target-options.ts";

/** Time limit of an admin request, and of opening a producer or a consumer, in ms. */
const REQUEST_MS = 15_000;

/** The cluster that the options of a command name. */
export interface OpenCluster extends Cluster, AsyncDisposable {
  readonly target: Target;
  /**
   * False if only a `--url` with an unusual port is known. Messages work then, but each request of `admin` rejects with
   * a `UsageError` that asks for `--admin-url`.
   */
  readonly hasAdmin: boolean;
  /** Called when a producer, a consumer or a reader of the client connects or loses its connection. */
  readonly connectionListeners: Set<(change: ConnectionChange) => void>;
  /** Returns one printable line with the cause of an expected error and the remedy. Returns `undefined` for a bug. */
  explain(error: unknown): string | undefined;
}

/**
 * Runs the work of a command with a cluster, and returns its exit code. Prints an expected error in one line, and
 * returns 1 then. Rejects as `openCluster` does.
 */
export async function withCluster(
  options: TargetOptions,
  env: Environment,
  runtime: ServerRuntime,
  work: (cluster: OpenCluster) => Promise<number>,
): Promise<number> {
  await using cluster = await openCluster(options, env, runtime);
  try {
    return await work(cluster);
  } catch (error) {
    const explanation = cluster.explain(error);
    if (explanation === undefined) throw error;
    return failure(explanation);
  }
}

/** Prepares the connections to a cluster, which open on first use. Rejects with a `UsageError`. */
export async function openCluster(
  options: TargetOptions,
  env: Environment,
  runtime: ServerRuntime,
): Promise<OpenCluster> {
  const target = await resolveTarget(options, env);
  const authentication = authenticationOf(target.credentials, runtime);
  let client: PulsarClient | undefined;
  let silence: string | undefined;
  const giveUp = (explanation: string): void => {
    silence ??= explanation;
    // This rejects the calls that wait for the cluster.
    client?.close().catch(console.error);
  };
  const connectionListeners: OpenCluster["connectionListeners"] = new Set();
  const connect = (): PulsarClient => {
    const watching = watchFirstConnection(target, runtime, giveUp);
    const tls = target.tlsFor(target.url.value);
    const used = authentication ?? certificateAuthentication(tls);
    return new PulsarClient({
      serviceUrl: target.url.value,
      operationTimeoutMs: REQUEST_MS,
      authenticateRedirects: true,
      ...proxyOptionsOf(target),
      ...watching,
      onConnectionChange(change) {
        watching.onConnectionChange?.(change);
        for (const listener of connectionListeners) listener(change);
      },
      ...(used === undefined ? {} : { authentication: used }),
      ...(tls === undefined ? {} : { tls }),
    });
  };
  const hasAdmin = target.adminUrl !== undefined;
  const unknown = (): Network => ({ ...runtime.network, fetch: async () => adminUrlOf(target) as never });
  return {
    target,
    hasAdmin,
    connectionListeners,
    admin: new PulsarAdmin(
      hasAdmin
        ? { ...adminOptionsOf(target, runtime, authentication), timeoutMs: REQUEST_MS }
        : { serviceUrl: "http://unknown.invalid:8080", runtime: { network: unknown() } },
    ),
    async client() {
      client ??= connect();
      return client;
    },
    explain: (error) => (error instanceof PulsarError && silence) || explainFailure(target, error),
    async [Symbol.asyncDispose]() {
      await client?.close();
    },
  };
}

/** Returns the options of an admin client for a cluster. Throws a `UsageError`. */
export function adminOptionsOf(
  target: Target,
  runtime: ServerRuntime,
  authentication: AdminOptions["authentication"] = authenticationOf(target.credentials, runtime),
): AdminOptions {
  const { value: serviceUrl } = adminUrlOf(target);
  const tls = target.tlsFor(serviceUrl);
  return {
    serviceUrl,
    authenticateRedirects: true,
    runtime: { ...runtime, network: withinRateLimit(runtime) },
    ...(authentication === undefined ? {} : { authentication }),
    ...(tls === undefined ? {} : { tls }),
  };
}

/** Returns one printable line with the cause of an expected error and the remedy. Returns `undefined` for a bug. */
export function explainFailure(target: Target, error: unknown): string | undefined {
  if (error instanceof UsageError) return line(target, error.message);
  if (error instanceof NetworkError) return noAnswer(target, target.adminUrl ?? target.url, error.detail);
  if (!(error instanceof PulsarError)) return undefined;
  const reason = error instanceof AdminError ? reasonWithTopic(error) : error.message.replace(`${error.code}: `, "");
  switch (error.code) {
    case "AuthenticationError":
      return error instanceof AdminError || error.serverError || /\b401\b/.test(reason)
        ? notAuthenticated(target, reason)
        : line(target, `Cannot authenticate: ${reason}`);
    case "AuthorizationError":
      return notAuthorized(target, reason);
    case "ConnectFailed":
    case "ConnectTimeout":
    case "TlsFailed":
      return noAnswer(target, (/https?:\/\//.test(reason) && target.adminUrl) || target.url, reason);
    case "ProtocolViolation":
      return /^the response to \w+ \//.test(reason) ? notPulsar(target, adminUrlOf(target)) : line(target, reason);
    case "Timeout": {
      // A broker that cannot store a message only closes the producer, also if its disk is full.
      const health = printedCommand(target, "health");
      return line(target, `${shortReason(reason)}. \`${health}\` shows whether the cluster can store messages`);
    }
    default: {
      const head = error instanceof AdminError ? `The cluster rejects the request with status ${error.status}: ` : "";
      return line(target, `${head}${shortReason(reason)}`);
    }
  }
}
