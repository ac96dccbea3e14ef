import { parseServiceUrl } from "../connection/service-url.ts";
import type { PulsarClientOptions } from "../core/client-options.ts";
import { autoClusterFailover } from "../failover/auto-cluster-failover.ts";
import type { ServiceUrlProvider } from "../failover/service-url-provider.ts";
import type { AutoClusterFailoverConfig, ClientConfig, ServiceInfo } from "./config.ts";
import type { Security, SecurityOf } from "./security.ts";
import { present } from "./values.ts";

/** Default interval between checks in ms, as in the official client. */
const CHECK_INTERVAL_MS = 30_000;

const UINT32_MAX = 2 ** 32 - 1;

/** Returns the service URL, or the provider that chooses it. */
export function serviceOf(
  config: ClientConfig,
  securityOf: SecurityOf,
): Pick<PulsarClientOptions, "serviceUrl" | "serviceUrlProvider" | "authentication" | "tls"> {
  const { serviceUrl, serviceUrlProvider } = config ?? {};
  if (serviceUrlProvider !== undefined && serviceUrlProvider !== null) {
    if (serviceUrl !== undefined && serviceUrl !== null)
      throw new Error("Only one of serviceUrl or serviceUrlProvider can be configured");
    return { serviceUrlProvider: failoverOf(serviceUrlProvider, securityOf) };
  }
  if (serviceUrl === undefined || serviceUrl === null) {
    const detail = "Service URL is required and must be specified as a string unless serviceUrlProvider is configured";
    throw new Error(detail);
  }
  if (typeof serviceUrl !== "string" || serviceUrl === "") {
    throw new Error("Service URL is required and must be specified as a string");
  }
  const url = checkedServiceUrl(serviceUrl);
  return { serviceUrl: url, ...present(securityOf(url, {})) };
}

/**
 * Converts the official client's failover options. The official client counts checks, so the counts are converted to
 * durations.
 */
function failoverOf(config: AutoClusterFailoverConfig, securityOf: SecurityOf): ServiceUrlProvider {
  if (typeof config !== "object") throw new Error("serviceUrlProvider must be an object");
  const { primary, secondary } = config;
  if (primary === undefined || primary === null) throw new Error("serviceUrlProvider.primary is required");
  if (!Array.isArray(secondary)) throw new Error("serviceUrlProvider.secondary is required and must be an array");
  if (secondary.length === 0) throw new Error("serviceUrlProvider.secondary must contain at least one service");
  const checkIntervalMs = positive("checkIntervalMs", config.checkIntervalMs) ?? CHECK_INTERVAL_MS;
  const clusterOf = (field: string, info: ServiceInfo): Security & { url: string } => {
    const url = urlOf(field, info);
    return { url, ...securityOf(url, typeof info === "string" ? {} : info) };
  };
  const others = secondary.map((info, i) => clusterOf(`secondary[${i}]`, info));
  const first = clusterOf("primary", primary);
  return autoClusterFailover({
    primary: first.url,
    secondaries: others.map(({ url }) => url),
    checkIntervalMs,
    failoverDelayMs: checkIntervalMs * (positive("failoverThreshold", config.failoverThreshold) ?? 1),
    switchBackDelayMs: checkIntervalMs * (positive("switchBackThreshold", config.switchBackThreshold) ?? 1),
    ...present({ primaryAuthentication: first.authentication, primaryTls: first.tls }),
    secondaryAuthentication: Object.fromEntries(
      others.flatMap(({ url, authentication }) => (authentication === undefined ? [] : [[url, authentication]])),
    ),
    secondaryTls: Object.fromEntries(others.flatMap(({ url, tls }) => (tls === undefined ? [] : [[url, tls]]))),
  });
}

function urlOf(field: string, info: ServiceInfo): string {
  const name = `serviceUrlProvider.${field}`;
  if (typeof info === "string" && info !== "") return checkedServiceUrl(info);
  if (typeof info === "string") throw new Error(`${name} service URL must be a non-empty string`);
  if (typeof info !== "object" || info === null) {
    throw new Error(`${name} must be a service URL string or service info object`);
  }
  if (typeof info.serviceUrl === "string" && info.serviceUrl !== "") return checkedServiceUrl(info.serviceUrl);
  throw new Error(`${name}.serviceUrl is required and must be a non-empty string`);
}

function positive(field: string, value: unknown): number | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value === "number" && Number.isFinite(value) && value >= 1 && value <= UINT32_MAX)
    return Math.trunc(value);
  throw new Error(`serviceUrlProvider.${field} must be a positive number`);
}

const SCHEMES: ReadonlySet<string> = new Set(["pulsar", "pulsar+ssl", "http", "https", "ws", "wss"]);

/**
 * Checks a service URL and returns it without the path, which the official client ignores. Throws the errors of the
 * official client.
 */
function checkedServiceUrl(text: string): string {
  const end = text.indexOf("://");
  if (end < 0) throw new Error(`The scheme part is missing: ${text}`);
  if (end === 0) throw new Error(`Expected scheme name at index 0: ${text}`);
  const scheme = text.slice(0, end);
  if (!SCHEMES.has(scheme)) throw new Error(`Invalid scheme: ${scheme}`);
  const rest = text.slice(end + "://".length);
  if (rest.startsWith("/")) throw new Error(`authority component is missing in service uri: ${text}`);
  const hosts = rest.split(",").filter((host) => host !== "");
  if (hosts.length === 0) throw new Error("No service url is provided yet");
  // Only WebSocket URLs have a path, and the official client does not support them.
  if (scheme === "ws" || scheme === "wss") return checkedHost(text, rest);
  const names = hosts.map((host) => host.replace(/\/.*$/s, ""));
  for (const name of names) checkedHost(`${scheme}://${name}`, name);
  return `${scheme}://${names.join(",")}`;
}

function checkedHost(url: string, name: string): string {
  try {
    parseServiceUrl(url);
    return url;
  } catch (cause) {
    throw new Error(`invalid hostname: ${name}`, { cause });
  }
}
