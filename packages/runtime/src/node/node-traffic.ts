import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import type { Traffic } from "../traffic.ts";
import { nodeClock } from "./node-clock.ts";

/** Node's names of operations that end by themselves: files, names of hosts, and new connections. */
const OPERATIONS = /^(FSReq|GetAddrInfo|GetNameInfo|QueryReq|(TCP)?ConnectWrap)/;

/** The last transfer of a connection. */
interface LastTransfer {
  bytes: number;
  atMs: number;
}

/**
 * Observes all TCP sockets of this process. A connection within the process has two of them, so bytes that one side has
 * written and the other side has not read are known exactly, whichever library has opened the connection.
 */
class NodeTraffic implements Traffic {
  readonly #accepted = new Set<Socket>();
  readonly #opened = new Set<Socket>();
  readonly #transfers = new WeakMap<Socket, LastTransfer>();
  /** The bytes that an HTTP client had written when its last response arrived. */
  readonly #answered = new WeakMap<Socket, number>();

  constructor() {
    subscribe("net.server.socket", this.#onAccepted);
    subscribe("net.client.socket", this.#onOpened);
    subscribe("http.client.response.finish", this.#onAnswered);
  }

  transferredBytes(ports: ReadonlySet<number>): number {
    let bytes = 0;
    for (const socket of this.#served(ports)) bytes += socket.bytesRead + socket.bytesWritten;
    return bytes;
  }

  pending(ports: ReadonlySet<number>, observed: ReadonlySet<number>, silenceMs: number): readonly string[] {
    const clients = new Map<string, Socket>();
    for (const socket of this.#opened) clients.set(`${socket.localPort} ${socket.remotePort}`, socket);
    const found: string[] = [];
    for (const socket of this.#served(ports)) {
      const client = clients.get(`${socket.remotePort} ${socket.localPort}`);
      const port = `port ${socket.localPort}`;
      if (client !== undefined && hasUnread(socket, client)) found.push(`a client has not read all data from ${port}`);
      else if (client !== undefined && hasUnread(client, socket)) found.push(`unread data has arrived on ${port}`);
      else if (!observed.has(socket.remotePort ?? 0) && !this.#isKept(client) && this.#isActive(socket, silenceMs))
        found.push(`a client uses ${port}`);
    }
    if (found.length > 0) return found;
    const operations = process.getActiveResourcesInfo?.().filter((name) => OPERATIONS.test(name)) ?? [];
    return operations.map((name) => `an operation of Node.js is in progress: ${name}`);
  }

  [Symbol.dispose](): void {
    unsubscribe("net.server.socket", this.#onAccepted);
    unsubscribe("net.client.socket", this.#onOpened);
    unsubscribe("http.client.response.finish", this.#onAnswered);
  }

  *#served(ports: ReadonlySet<number>): Iterable<Socket> {
    for (const socket of this.#accepted) if (!socket.destroyed && ports.has(socket.localPort ?? 0)) yield socket;
  }

  /** Returns whether an HTTP client only keeps a connection for its next request. */
  #isKept(client: Socket | undefined): boolean {
    return client !== undefined && this.#answered.get(client) === client.bytesWritten;
  }

  /** Returns whether data has been transferred within the last `silenceMs`. */
  #isActive(socket: Socket, silenceMs: number): boolean {
    const bytes = socket.bytesRead + socket.bytesWritten;
    const last = this.#transfers.get(socket);
    const nowMs = nodeClock.monotonicMs();
    if (last?.bytes === bytes) return nowMs - last.atMs < silenceMs;
    this.#transfers.set(socket, { bytes, atMs: nowMs });
    return true;
  }

  readonly #onAccepted = (message: unknown): void => follow(this.#accepted, (message as { socket: Socket }).socket);
  readonly #onOpened = (message: unknown): void => follow(this.#opened, (message as { socket: Socket }).socket);
  readonly #onAnswered = (message: unknown): void => {
    const { socket } = (message as { response: IncomingMessage }).response;
    this.#answered.set(socket, socket.bytesWritten);
  };
}

function follow(sockets: Set<Socket>, socket: Socket): void {
  sockets.add(socket);
  // Each cluster of the process adds a listener, which must not count towards Node's warning about leaks.
  if (socket.getMaxListeners() > 0) socket.setMaxListeners(socket.getMaxListeners() + 1);
  socket.once("close", () => sockets.delete(socket));
}

/** Returns whether `to` will still receive data that `from` has written. A side that has stopped reading will not. */
function hasUnread(from: Socket, to: Socket): boolean {
  if (from.destroyed || to.destroyed || from.bytesWritten === to.bytesRead) return false;
  const { _handle: handle } = to as Socket & { _handle?: { reading?: boolean } | null };
  return handle?.reading !== false;
}

/** Starts to observe the sockets of this process. */
export function observeTraffic(): Traffic {
  return new NodeTraffic();
}
