import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";

export interface RelayOptions {
  /** Passes the data between the client's socket and the one to the target. Default: `pipeBoth`. */
  readonly join?: (near: Socket, far: Socket) => void;
  /** The port to listen on. Default: a free one. */
  readonly port?: number;
  /** Whether a client's socket stays open after the client has ended its side. Default false. */
  readonly allowHalfOpen?: boolean;
}

/** Passes data and the end of a connection unchanged in both directions. */
export function pipeBoth(near: Socket, far: Socket): void {
  near.on("error", () => far.destroy()).pipe(far);
  far.on("error", () => near.destroy()).pipe(near);
}

/** Listens on loopback, and passes each TCP connection on to a target. */
export class TcpRelay implements Disposable {
  /** The URL whose host and port new connections lead to. */
  target: string;
  /** While this is set, it gets the new connections, and the target does not. */
  intercept: ((near: Socket) => void) | undefined;
  /** The open sockets of clients. */
  readonly near: Set<Socket> = new Set();
  /** The open sockets to the target. */
  readonly far: Set<Socket> = new Set();
  readonly #server: Server;
  #port: number;

  /** Creates a relay that has yet to `listen`. */
  constructor(target: string, { join = pipeBoth, port = 0, allowHalfOpen = false }: RelayOptions = {}) {
    this.target = target;
    this.#port = port;
    this.#server = createServer({ allowHalfOpen }, (near) => {
      keep(this.near, near);
      if (this.intercept !== undefined) return this.intercept(near);
      const { hostname, port } = new URL(this.target);
      join(near, keep(this.far, connect(Number(port), hostname)));
    });
  }

  static async open(target: string, options?: RelayOptions): Promise<TcpRelay> {
    const relay = new TcpRelay(target, options);
    await relay.listen();
    return relay;
  }

  get port(): number {
    return this.#port;
  }

  get url(): string {
    return `pulsar://127.0.0.1:${this.#port}`;
  }

  /** Opens the port. After `close`, it is the same port as before. */
  async listen(): Promise<void> {
    await once(this.#server.listen(this.#port, "127.0.0.1"), "listening");
    this.#port = (this.#server.address() as AddressInfo).port;
  }

  /** Ends all connections. */
  cut(): void {
    for (const socket of [...this.near, ...this.far]) socket.destroy();
  }

  /** Stops reading from current and new connections, and leaves them open. */
  freeze(): void {
    this.intercept = (near) => near.pause();
    for (const socket of [...this.near, ...this.far]) socket.unpipe().pause();
  }

  /** Refuses new connections. Resolves once the clients' current ones have ended. */
  stopListening(): Promise<void> {
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }

  /** Ends all connections, and refuses new ones. */
  close(): void {
    void this.stopListening();
    this.cut();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

function keep(sockets: Set<Socket>, socket: Socket): Socket {
  sockets.add(socket);
  return socket
    .setNoDelay()
    .on("error", () => socket.destroy())
    .on("close", () => sockets.delete(socket));
}
