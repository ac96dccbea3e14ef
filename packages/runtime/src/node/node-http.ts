import { type IncomingMessage, type ServerResponse, STATUS_CODES } from "node:http";
import type { Socket } from "node:net";
import type { getRequestListener } from "@hono/node-server";
import type { WebSocketServer } from "ws";
import { brokenResponses } from "../kit/fake-microtasks.ts";
import type { HttpHandlers, Listener, ListenOptions } from "../network.ts";
import { acceptedWebSocket } from "./accepted-websocket.ts";
import { listenWeb } from "./node-listeners.ts";
import { peerCertificateOf } from "./peer-certificate.ts";
import { RequestTurns } from "./request-turns.ts";
import { loadHttpAdapter, loadWs } from "./web-libraries.cjs";
import { WebSocketChannel } from "./websocket-channel.ts";

const UNREAD_ANSWER_MS = 60_000;

const addressOf = (socket: Socket): string => `${socket.remoteAddress ?? "unknown"}:${socket.remotePort ?? 0}`;
const localAddressOf = (socket: Socket): string => `${socket.localAddress ?? "unknown"}:${socket.localPort ?? 0}`;

function urlOf(request: IncomingMessage, secure: boolean): URL | undefined {
  const { headers, url = "/" } = request;
  // Accept both forms of a request line, which contains either a path or a whole URL.
  const text = url.startsWith("/") ? `${secure ? "https" : "http"}://${headers.host ?? "localhost"}${url}` : url;
  return URL.canParse(text) ? new URL(text) : undefined;
}

function headersOf(request: IncomingMessage): Headers {
  const headers = new Headers();
  for (const [name, value] of Object.entries(request.headers)) {
    if (value !== undefined) headers.set(name, Array.isArray(value) ? value.join(", ") : value);
  }
  return headers;
}

/**
 * Returns a native request for a chunked body. A handler reads such a body to limit its size, and then copies the
 * request, which the constructor of `Request` cannot do with the lightweight request of the adapter.
 */
function withNativeStream(request: Request): Request {
  if (!request.headers.has("transfer-encoding")) return request;
  const { url, method, headers, body, signal } = request;
  return withHeaders(new Request(url, { method, headers, body, signal, duplex: "half" } as RequestInit), headers);
}

/**
 * Gives a request ordinary headers. In happy-dom, the class `Request` cannot copy the lightweight ones of the adapter,
 * and it drops `Origin`, which handlers must see.
 */
function withHeaders(request: Request, headers: Headers): Request {
  return Object.defineProperty(request, "headers", { value: new Headers([...headers]) });
}

function reject(socket: Socket, status: number, reason: string = ""): void {
  const body = Buffer.from(reason);
  const head = ["Connection: close", "Content-Type: text/plain; charset=utf-8", `Content-Length: ${body.length}`];
  socket.end(
    Buffer.concat([Buffer.from(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${head.join("\r\n")}\r\n\r\n`), body]),
  );
}

function fail(response: ServerResponse, reason: string): void {
  response.writeHead(500, { "content-type": "text/plain" }).end(reason);
}

/** Sets the headers that have a spelling of their own. Returns the response without them. */
function spellHeaders(response: Response, options: ListenOptions, outgoing: ServerResponse): Response {
  let rest = response;
  for (const [name, value] of response.headers) {
    const spelled = options.spellHeader?.(name, value);
    if (spelled === undefined) continue;
    outgoing.setHeader(...spelled);
    // The headers of a fetched response cannot be changed.
    if (rest === response) rest = new Response(response.body, response);
    rest.headers.delete(name);
  }
  return rest;
}

/** Returns the function that passes a request of Node.js to a handler, and sends its response. */
function answering(options: ListenOptions, handlers: HttpHandlers): ReturnType<typeof getRequestListener> {
  return loadHttpAdapter().getRequestListener(
    async (request, { incoming, outgoing }) => {
      const socket = incoming.socket as Socket;
      const ordinary = withNativeStream(withHeaders(request, request.headers));
      const response = await handlers.fetch(ordinary, addressOf(socket), peerCertificateOf(socket));
      // Otherwise a client that reads nothing would keep the response in memory.
      (outgoing as ServerResponse).setTimeout(options.unreadAnswerMs ?? UNREAD_ANSWER_MS);
      return spellHeaders(response, options, outgoing as ServerResponse);
    },
    { overrideGlobalObjects: false },
  );
}

/** Opens an HTTP or HTTPS listener. */
export async function listenHttp(options: ListenOptions, handlers: HttpHandlers): Promise<Listener> {
  // Create it for the first request, because the adapter loads Node's modules for fetch, HTTP/2 and TLS.
  let answer: ReturnType<typeof answering> | undefined;
  const turns = new RequestTurns();
  const onRequest = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    await turns.next(request.socket, response);
    try {
      answer ??= answering(options, handlers);
    } catch (error) {
      // Loading fails if the process has too many open files, for example.
      return fail(response, String(error));
    }
    const broken = await brokenResponses();
    if (broken !== undefined) fail(response, broken);
    else if (!response.destroyed) await answer(request, response);
  };
  // Create one WebSocket server per size limit, because the package `ws` supports only one limit per server.
  const servers = new Map<number, WebSocketServer>();
  const upgrade = async (request: IncomingMessage, socket: Socket, head: Buffer): Promise<void> => {
    const url = urlOf(request, options.tls !== undefined);
    const ends = [addressOf(socket), peerCertificateOf(socket)] as const;
    const acceptor = url === undefined ? undefined : await handlers.upgrade?.(url, headersOf(request), ...ends);
    if (acceptor === undefined) {
      reject(socket, 404);
      return;
    }
    if ("refusal" in acceptor) {
      reject(socket, acceptor.status ?? 403, acceptor.refusal);
      return;
    }
    const server = servers.getOrInsertComputed(
      acceptor.messageBytesMax,
      () =>
        new (loadWs().WebSocketServer)({
          noServer: true,
          perMessageDeflate: false,
          maxPayload: acceptor.messageBytesMax,
          WebSocket: acceptedWebSocket(loadWs().WebSocket, acceptor.messageBytesMax),
        }),
    );
    let opened = false;
    server.handleUpgrade(request, socket, head, (webSocket) => {
      opened = true;
      acceptor.accept(
        new WebSocketChannel(webSocket, socket, "server", {
          remoteAddress: addressOf(socket),
          localAddress: localAddressOf(socket),
          peerCertificate: peerCertificateOf(socket),
        }),
      );
    });
    if (!opened) acceptor.abandon?.();
  };
  const onUpgrade = (request: IncomingMessage, socket: Socket, head: Buffer): void => {
    socket.on("error", () => socket.destroy());
    upgrade(request, socket, head).catch((error: unknown) => reject(socket, 500, String(error)));
  };
  return listenWeb(options, onRequest, onUpgrade);
}
