import { type Channel, type ConnectOptions, ViolationError } from "@pulsewire/runtime";
import { type HttpHandler, HttpResponse, http, passthrough, type WebSocketHandler, type WebSocketLink, ws } from "msw";
import { checkNames } from "../check-names.ts";
import { urlsIn } from "../cluster/url-list.ts";
import { adopt, offerAdoption } from "./adopted-clients.ts";
import { bypassingMsw } from "./msw-bypass.ts";
import { serveToPages } from "./page-runtime.ts";
import { type TestCluster, urlsOf } from "./test-cluster.ts";

/** Options of `pulsarHandlers`. */
export interface PulsarHandlersOptions {
  /**
   * The URL that the application connects to, such as `wss://pulsar.example.com/ws/binary`. Default: the cluster's URL.
   */
  webSocketUrl?: string;
  /**
   * The URL of the admin REST API that the application uses, such as `https://pulsar.example.com`. Default: the
   * cluster's URL.
   */
  adminUrl?: string;
}

function checkUrl(name: string, url: unknown, scheme: RegExp, schemes: string): void {
  if (typeof url === "string" && scheme.test(url)) return;
  if (url instanceof URL) throw new TypeError(`${name} must be a string; pass the href of the URL`);
  throw new TypeError(`${name} must be a URL with ${schemes}, not ${JSON.stringify(url)}`);
}

/** The members of an intercepted WebSocket that this module uses. */
interface InterceptedClient {
  readonly socket?: Pick<ConnectOptions, "owner">;
  send(data: ArrayBuffer): void;
  close(code?: number, reason?: string): void;
  addEventListener(type: "message", listener: (event: MessageEvent<unknown>) => void): void;
  addEventListener(type: "close", listener: () => void): void;
}

const INTERNAL_ERROR = 1011;

/** A URL of the application, and the brokers that can serve it. */
interface Route {
  readonly url: string;
  readonly cluster: TestCluster;
  readonly brokerUrls: readonly string[];
}

/** msw passes a WebSocket to all handlers that match. The first one serves it, which is that of the latest `use`. */
const taken = new WeakSet<object>();

/** msw never releases a link, and Node warns of a leak at the eleventh. So all tests share the link of a URL. */
const linksByUrl = new Map<string, WebSocketLink>();

function linkTo(url: string): WebSocketLink {
  return linksByUrl.getOrInsertComputed(url, () => ws.link(url));
}

/**
 * Returns msw handlers that serve an application's WebSocket and REST URLs from a cluster. With `network: "memory"`,
 * the cluster opens no ports.
 *
 * @example
 * const t = await startTestCluster({ network: "memory" });
 * worker.use(...pulsarHandlers(t, { webSocketUrl: "wss://pulsar.example.com/ws/binary" }));
 */
export function pulsarHandlers(
  cluster: TestCluster,
  options: PulsarHandlersOptions = {},
): (HttpHandler | WebSocketHandler)[] {
  if (typeof cluster?.webSocketUrl !== "string" || cluster.runtime === undefined) {
    throw new TypeError("pulsarHandlers needs a cluster returned by startTestCluster");
  }
  checkNames("pulsarHandlers", options, ["webSocketUrl", "adminUrl"]);
  const { webSocketUrl = cluster.webSocketUrl, adminUrl = cluster.adminUrl } = options;
  checkUrl("webSocketUrl", webSocketUrl, /^wss?:\/\//, "ws:// or wss://");
  checkUrl("adminUrl", adminUrl, /^https?:\/\//, "http:// or https://");
  const routes = routesOf(cluster, webSocketUrl);
  const urls = routes.map(({ url }) => url);
  serveToPages(cluster);
  offerAdoption(cluster, urls);
  // Like a reverse proxy, remove the segments of the path that the application's admin URL has.
  const prefixLength = adminUrl.replace(/\/$/, "").split("/").length - 3;
  const answer = async ({ request }: { request: Request }): Promise<Response> => {
    const { pathname, search } = new URL(request.url);
    const path = `/${pathname
      .split("/")
      .slice(1 + prefixLength)
      .join("/")}`;
    // Requests in Firefox have no `body` to test.
    const bytes = await request.arrayBuffer();
    const body = bytes.byteLength === 0 ? null : bytes;
    const init: RequestInit = { method: request.method, headers: withoutPage(request.headers), body };
    // The cluster's own admin URL names one broker, so it must fail when that broker is dead.
    const brokerUrls =
      adminUrl === cluster.adminUrl ? [adminUrl] : cluster.cluster.brokers.map(({ urls }) => urls.webServiceUrl);
    const target = new URL(path + search, livingBroker(cluster, brokerUrls));
    return bypassingMsw(cluster.runtime.network).fetch(new Request(target, init));
  };
  const links = routes.map(socketHandlerOf);
  const rest = restPatterns(adminUrl).map((pattern) => http.all(pattern, answer));
  const ownUrls = cluster.hasPorts ? urlsOf(cluster.cluster).filter((url) => url?.startsWith("http")) : [];
  return [...refuseUpgrades(urls), ...links, ...rest, ...ownUrls.map((url) => http.all(`${url}/*`, passthrough))];
}

/** msw keeps a handler as long as any socket that it has served, so the handler forgets its cluster when that closes. */
function socketHandlerOf(given: Route): WebSocketHandler {
  let route: Route | undefined = given;
  void given.cluster.closing.then(() => {
    route = undefined;
  });
  return linkTo(given.url).addEventListener("connection", ({ client }) => {
    if (taken.has(client)) return;
    taken.add(client);
    const intercepted = client as unknown as InterceptedClient;
    if (route === undefined) intercepted.close(INTERNAL_ERROR, "The test cluster is closed");
    else serve(intercepted, openChannel(route, intercepted));
  });
}

/** Returns the patterns of the URLs that belong to the REST API at an application's admin URL. */
export function restPatterns(adminUrl: string): string[] {
  return spellings(adminUrl.replace(/\/$/, "")).flatMap((origin) => [`${origin}/admin/*`, `${origin}/lookup/*`]);
}

/** Returns a route for each form of each host in an application's service URL. The hosts divide the brokers among them. */
export function routesOf(cluster: TestCluster, webSocketUrl: string = cluster.webSocketUrl): Route[] {
  const brokers = urlsIn(cluster.webSocketUrl);
  return urlsIn(webSocketUrl).flatMap((given, i, { length }) => {
    const brokerUrls = i < brokers.length ? brokers.filter((_, at) => at % length === i) : brokers;
    return socketSpellings(given).map((url) => ({ url, cluster, brokerUrls }));
  });
}

/** Like a load balancer, returns the first of the URLs whose broker runs. If none does, returns the first URL. */
function livingBroker(cluster: TestCluster, urls: readonly string[]): string {
  // A broker serves WebSockets and the admin API on the same port.
  const ports = cluster.livingAdminUrls.map((url) => new URL(url).port);
  return urls.find((url) => ports.includes(new URL(url).port)) ?? (urls[0] as string);
}

/** Connects to a broker of a route on behalf of a client, which the cluster adopts. */
function connectOver({ url, cluster, brokerUrls }: Route, options: ConnectOptions): Promise<Channel> {
  const { runtime } = cluster;
  adopt(options.owner, cluster, url);
  const brokerUrl = livingBroker(cluster, brokerUrls);
  const connecting = bypassingMsw(runtime.network).connect({ transport: "websocket", url: brokerUrl }, options);
  // The handshake on a port takes real time.
  return cluster.hasPorts ? (runtime.load?.(connecting) ?? connecting) : connecting;
}

/**
 * Removes headers that name the page and its server. The cluster would reject a request with these headers, because the
 * application's URLs differ from the cluster's.
 */
function withoutPage(given: Headers): Headers {
  const headers = new Headers(given);
  for (const name of ["host", "origin", "referer", "sec-fetch-site"]) headers.delete(name);
  return headers;
}

/**
 * Rejects an upgrade request, which would otherwise reach the network. It comes from an older client in Node. The
 * remedy is also printed, because the client's error shows only the status.
 */
function refuseUpgrades(webSocketUrls: readonly string[]): HttpHandler[] {
  let isExplained = false;
  const refuse = ({ request }: { request: Request }): Response | undefined => {
    const { headers } = request;
    // happy-dom removes the headers of an upgrade.
    if (headers.get("upgrade")?.toLowerCase() !== "websocket" && headers.get("user-agent") !== "Pulsewire")
      return undefined;
    const statusText = "Update @pulsewire/client, or give the client runtime: pageRuntime() from @pulsewire/server/msw";
    if (!isExplained) console.error(`msw cannot serve this WebSocket. ${statusText}`);
    isExplained = true;
    return new HttpResponse(statusText, { status: 426, statusText });
  };
  return webSocketUrls.map((url) => http.get(url.replace(/^ws/, "http"), refuse));
}

/**
 * Returns all forms of a URL that a handler has to match. If the URL has no port, a client can use the scheme's
 * default port or Pulsar's.
 */
function spellings(url: string): string[] {
  const match = /^(wss?|https?):\/\/([^/:]+|\[[^\]]+\])(\/.*)?$/.exec(url);
  if (match === null) return [url];
  const [, scheme = "", host = "", path = ""] = match;
  return [url, `${scheme}://${host}:${scheme === "wss" || scheme === "https" ? 8443 : 8080}${path}`];
}

/** Same as `spellings`, for a WebSocket. A client adds the default path, and a URL loses the port of its scheme. */
function socketSpellings(url: string): string[] {
  const withPath = url.replace(/^(wss?:\/\/[^/?*]+)\/?$/, "$1/ws/binary");
  return spellings(withPath).map((one) => one.replace(/^(ws:\/\/[^/]+):80(?=\/)|^(wss:\/\/[^/]+):443(?=\/)/, "$1$2"));
}

/** Connects an intercepted WebSocket to a broker, and passes on the broker's frames. Closes the socket if that fails. */
async function openChannel(route: Route, client: InterceptedClient): Promise<Channel | undefined> {
  try {
    const channel = await connectOver(route, { owner: client.socket?.owner });
    channel.setSink({
      // Copy the data. msw keeps it until the application reads it, but the cluster may reuse the buffer.
      onData: (chunk) => client.send(new Uint8Array(chunk).buffer),
      onDrain: () => undefined,
      // msw delivers each frame in a microtask, and drops it if the socket is closing by then.
      onClose: (error) =>
        queueMicrotask(() => {
          if (error instanceof ViolationError) client.close(error.status.code, error.status.reason);
          else client.close(error === undefined ? 1000 : INTERNAL_ERROR);
        }),
    });
    return channel;
  } catch (error) {
    client.close(INTERNAL_ERROR, String(error).slice(0, 100));
    return undefined;
  }
}

/** Passes the application's frames to the broker, and then its close, in their order. */
function serve(client: InterceptedClient, opening: Promise<Channel | undefined>): void {
  let queue = opening;
  client.addEventListener("message", ({ data }) => {
    queue = Promise.all([queue, messageOf(data)]).then(([channel, message]) => {
      if (channel !== undefined) write(channel, message);
      return channel;
    });
  });
  client.addEventListener("close", () => {
    queue = queue.then((channel) => void channel?.close());
  });
}

function write(channel: Channel, message: Uint8Array | string): void {
  if (typeof message === "string") channel.writeText(message);
  else channel.write(message);
}

async function messageOf(data: unknown): Promise<Uint8Array | string> {
  if (data instanceof Blob) return new Uint8Array(await data.arrayBuffer());
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  return String(data);
}
