type ServiceScheme = "pulsar" | "pulsar+ssl" | "ws" | "wss" | "http" | "https";

const DEFAULT_PORTS: Readonly<Record<ServiceScheme, number>> = {
  pulsar: 6650,
  "pulsar+ssl": 6651,
  ws: 8080,
  wss: 8443,
  http: 8080,
  https: 8443,
};

/** The ports of the web's schemes. A host without a port is tried there first, and then at Pulsar's port. */
const STANDARD_PORTS: Readonly<Partial<Record<ServiceScheme, number>>> = { ws: 80, wss: 443, http: 80, https: 443 };

/**
 * The path at which Pulsewire's server, and its gateway to real clusters, accept Pulsar's binary protocol over
 * WebSocket.
 */
const WEBSOCKET_PATH = "/ws/binary";

export interface ServiceHost {
  readonly host: string;
  readonly port: number;
  /** Set if the URL has no port for this host, which is then listed once for each of its two possible ports. */
  readonly guess?: "standard" | "pulsar";
}

/** A parsed service URL: a scheme, one or more hosts, and a path for HTTP and WebSocket. */
export interface ServiceUrl {
  readonly scheme: ServiceScheme;
  readonly hosts: readonly [ServiceHost, ...ServiceHost[]];
  /** Empty, or the path with its leading slash. That of a WebSocket includes the query. */
  readonly path: string;
  readonly text: string;
}

type Invalid = (why: string) => Error;

/** Parses a service URL. Throws the error that `invalid` creates for the problem. */
export function readServiceUrl(text: string, invalid: Invalid = (why) => new TypeError(`${text}: ${why}`)): ServiceUrl {
  const at = text.indexOf("://");
  if (at <= 0) throw invalid("the URL needs a scheme, such as pulsar://");
  const scheme = text.slice(0, at) as ServiceScheme;
  if (!Object.hasOwn(DEFAULT_PORTS, scheme)) {
    throw invalid(`unknown scheme ${scheme}; use one of ${Object.keys(DEFAULT_PORTS).join(", ")}`);
  }
  const rest = text.slice(at + 3);
  const slash = rest.search(/[/?#]/);
  const authority = slash < 0 ? rest : rest.slice(0, slash);
  const path = slash < 0 ? "" : rest.slice(slash);
  if (authority === "") throw invalid("the URL needs a host");
  const checked = checkPath(scheme, path, invalid);
  const hosts = authority.split(",").flatMap((part) => parseHost(part, scheme, invalid));
  // A path belongs to a proxy, so Pulsar's own port is no alternative.
  const kept = scheme.startsWith("http") && checked !== "" ? hosts.filter(({ guess }) => guess !== "pulsar") : hosts;
  return { scheme, hosts: kept as [ServiceHost, ...ServiceHost[]], path: checked, text };
}

function checkPath(scheme: ServiceScheme, path: string, invalid: Invalid): string {
  if (scheme.startsWith("http")) {
    if (/[?#,\s]/.test(path)) throw invalid("the path must follow the last host, without a query, fragment or space");
    // A server prints its admin URL with /admin/v2.
    return new URL(`http://host${path}`).pathname.replace(/(\/admin\/v2)?\/*$/, "");
  }
  if (scheme === "ws" || scheme === "wss") {
    if (path.includes("#")) throw invalid("a service URL must not have a fragment (#)");
    return path === "" || path === "/" ? WEBSOCKET_PATH : path;
  }
  if (path !== "" && path !== "/") throw invalid(`a service URL must not have a path; remove ${path}`);
  return "";
}

const HOST_AND_PORT = /^(\[[0-9a-fA-F:.]+\]|[^:[\]@\s\\%<>^|]+)(?::(\d{1,5}))?$/;

function parseHost(part: string, scheme: ServiceScheme, invalid: Invalid): ServiceHost[] {
  const match = HOST_AND_PORT.exec(part);
  if (match === null) throw invalid(`"${part}" is not a valid host`);
  const [, name = "", digits] = match;
  const host = unbracketed(name);
  const port = digits === undefined ? DEFAULT_PORTS[scheme] : Number(digits);
  if (port < 1 || port > 65_535) throw invalid(`${digits} is not a valid port`);
  const standard = STANDARD_PORTS[scheme];
  if (digits !== undefined || standard === undefined) return [{ host, port }];
  return [
    { host, port: standard, guess: "standard" },
    { host, port, guess: "pulsar" },
  ];
}

/** Returns a host without the brackets that URLs put around an IPv6 address. */
export function unbracketed(host: string): string {
  return host.replace(/^\[(.*)\]$/, "$1");
}

/** Returns `host:port`, with brackets around an IPv6 address. */
export function hostAndPort(host: ServiceHost): string {
  return host.host.includes(":") ? `[${host.host}]:${host.port}` : `${host.host}:${host.port}`;
}

/** Returns the port of an HTTP or WebSocket URL. */
export function portOf({ port, protocol }: URL): number {
  return Number(port) || (protocol === "https:" || protocol === "wss:" ? 443 : 80);
}

/** Returns whether going from one HTTP URL to another URL gives up TLS, or HTTP altogether. */
export function dropsTls(from: URL, to: URL): boolean {
  return to.protocol !== "https:" && to.protocol !== from.protocol;
}
