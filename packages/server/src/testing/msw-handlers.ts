import { type Channel, ViolationError } from "@pulsewire/runtime";
import { type HttpHandler, HttpResponse, http, passthrough, type WebSocketHandler, ws } from "msw";
import { checkNames } from "../check-names.ts";
import { urlsIn } from "../cluster/url-list.ts";
import { serveToPages } from "./page-runtime.ts";
import type { TestCluster } from "./test-cluster.ts";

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
  throw new TypeError(`${name} must be a URL with ${schemes}, not ${JSON.stringify(url)}`);
}

/** The members of an intercepted WebSocket that this module uses. */
interface InterceptedClient {
  send(data: ArrayBuffer): void;
  close(code?: number, reason?: string): void;
  addEventListener(type: "message", listener: (event: MessageEvent<unknown>) => void): void;
  addEventListener(type: "close", listener: () => void): void;
}

const INTERNAL_ERROR = 1011;

/** Marks the connections from the handlers to their cluster, whose own URL can be the mocked one. */
export const RELAY_HEADER = "x-pulsewire-msw";

/**
 * Returns msw handlers that serve an application's WebSocket and REST URLs from a cluster. With `network: "memory"`,
 * the cluster opens no ports.
 *
 * @example
 * const t = await startTestCluster({ network: "memory" });
 * const server = setupServer(...pulsarHandlers(t, { webSocketUrl: "wss://pulsar.example.com/ws/binary" }));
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
  serveToPages(cluster);
  const answer = async ({ request }: { request: Request }): Promise<Response> => {
    const { pathname, search } = new URL(request.url);
    // Requests in Firefox have no `body` to test.
    const bytes = await request.arrayBuffer();
    const body = bytes.byteLength === 0 ? null : bytes;
    const init: RequestInit = { method: request.method, headers: withoutPage(request.headers), body };
    return cluster.runtime.network.fetch(new Request(new URL(pathname + search, cluster.adminUrl), init));
  };
  const brokers = urlsIn(cluster.webSocketUrl);
  const webSocketUrls = urlsIn(webSocketUrl);
  const links = webSocketUrls.flatMap((given, i) =>
    socketSpellings(given).map((url) =>
      ws.link(url).addEventListener("connection", ({ client }) => {
        void serve(cluster, brokers[i] ?? (brokers[0] as string), client as unknown as InterceptedClient);
      }),
    ),
  );
  const rest = spellings(adminUrl.replace(/\/$/, "")).flatMap((origin) => [
    http.all(`${origin}/admin/*`, answer),
    http.all(`${origin}/lookup/*`, answer),
  ]);
  return [...refuseUpgrades(webSocketUrls.flatMap(socketSpellings)), ...links, ...rest];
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
 * Rejects an upgrade request, which would otherwise reach the network. It comes from an older client in Node, or if msw
 * found no global `WebSocket` to intercept. The remedy is also printed, because the client's error shows only the status.
 */
function refuseUpgrades(webSocketUrls: readonly string[]): HttpHandler[] {
  let isExplained = false;
  const refuse = ({ request }: { request: Request }): Response | undefined => {
    const { headers } = request;
    if (headers.has(RELAY_HEADER)) return passthrough();
    // happy-dom removes the headers of an upgrade.
    if (headers.get("upgrade")?.toLowerCase() !== "websocket" && headers.get("user-agent") !== "Pulsewire")
      return undefined;
    const statusText =
      "Call pulsarHandlers before server.listen(). An older client also needs runtime: pageRuntime() from @pulsewire/server/msw";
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
export function socketSpellings(url: string): string[] {
  const withPath = url.replace(/^(wss?:\/\/[^/?*]+)\/?$/, "$1/ws/binary");
  return spellings(withPath).map((one) => one.replace(/^(ws:\/\/[^/]+):80(?=\/)|^(wss:\/\/[^/]+):443(?=\/)/, "$1$2"));
}

/** Connects an intercepted WebSocket to a broker, and passes on frames in both directions. */
async function serve(cluster: TestCluster, url: string, client: InterceptedClient): Promise<void> {
  const early: (Uint8Array | string)[] = [];
  let channel: Channel | undefined;
  let left = false;
  client.addEventListener("message", ({ data }) => {
    void messageOf(data).then((message) => {
      if (channel === undefined) early.push(message);
      else write(channel, message);
    });
  });
  client.addEventListener("close", () => {
    left = true;
    channel?.close();
  });
  try {
    const opened = await cluster.runtime.network.connect({
      transport: "websocket",
      url,
      headers: { [RELAY_HEADER]: "1" },
    });
    opened.setSink({
      // Copy the data. msw keeps it until the application reads it, but the cluster may reuse the buffer.
      onData: (chunk) => client.send(new Uint8Array(chunk).buffer),
      onDrain: () => undefined,
      onClose: (error) => {
        if (error instanceof ViolationError) client.close(error.status.code, error.status.reason);
        else client.close(error === undefined ? 1000 : INTERNAL_ERROR);
      },
    });
    if (left) opened.close();
    for (const message of early) write(opened, message);
    channel = opened;
  } catch (error) {
    client.close(INTERNAL_ERROR, String(error).slice(0, 100));
  }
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
