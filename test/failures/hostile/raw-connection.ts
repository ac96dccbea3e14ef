import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { setImmediate, setTimeout } from "node:timers/promises";
import { type Command, type CommandBodies, CommandType, createFrameDecoder, encodeFrame } from "@pulsewire/protocol";

/** A socket to a broker that sends any bytes and records the responses. */
export class RawConnection {
  readonly #socket: Socket;
  readonly received: Command[] = [];
  readonly #wake = new Set<() => void>();
  closed = false;

  private constructor(socket: Socket) {
    this.#socket = socket;
    const decoder = createFrameDecoder({ onFrame: (command) => this.received.push(command) });
    socket.on("data", (chunk) => {
      decoder.push(chunk);
      this.#changed();
    });
    socket.on("error", () => undefined); // a reset is one of the ways in which a broker may refuse
    socket.on("close", () => {
      this.closed = true;
      this.#changed();
    });
  }

  static async open(serviceUrl: string): Promise<RawConnection> {
    const { hostname, port } = new URL(serviceUrl.replace("pulsar:", "http:"));
    const socket = connect(Number(port), hostname);
    await once(socket, "connect");
    return new RawConnection(socket);
  }

  /** Opens a connection and completes the handshake. */
  static async greeted(serviceUrl: string): Promise<RawConnection> {
    const connection = await RawConnection.open(serviceUrl);
    connection.send(CommandType.CONNECT, { clientVersion: "hostile", protocolVersion: 21 });
    await connection.until((c) => c.type === CommandType.CONNECTED);
    return connection;
  }

  send<T extends CommandType>(type: T, body: CommandBodies[T]): void {
    this.bytes(encodeFrame({ type, body } as Command));
  }

  bytes(bytes: Uint8Array): void {
    if (!this.closed) this.#socket.write(bytes);
  }

  /** Stops reading the broker's data. */
  stopReading(): void {
    this.#socket.pause();
  }

  /** Sends bytes one by one, in separate packets if the system allows it. */
  async trickle(bytes: Uint8Array): Promise<void> {
    this.#socket.setNoDelay(true);
    for (let i = 0; i < bytes.length && !this.closed; i++) {
      this.#socket.write(bytes.subarray(i, i + 1));
      if (i % 16 === 0) await setImmediate();
    }
  }

  /** Sends the same bytes many times. Resolves when the broker has received all of them, or after `timeoutMs`. */
  async flood(bytes: Uint8Array, times: number, timeoutMs: number): Promise<void> {
    const drained = once(this.#socket, "drain");
    for (let i = 0; i < times && !this.closed; i++) this.#socket.write(bytes);
    await Promise.race([drained, setTimeout(timeoutMs), once(this.#socket, "close")]);
  }

  /** Waits for a command. Returns `undefined` if the connection ends. */
  async until(matches: (command: Command) => boolean): Promise<Command | undefined> {
    for (;;) {
      const found = this.received.find(matches);
      if (found !== undefined || this.closed) return found;
      await new Promise<void>((resolve) => this.#wake.add(resolve));
    }
  }

  /** Waits until the broker has processed all sent data: it has answered a ping or closed the connection. */
  async settled(): Promise<void> {
    const before = this.received.length;
    this.send(CommandType.PING, {});
    await this.until((c) => c.type === CommandType.PONG && this.received.indexOf(c) >= before);
  }

  destroy(): void {
    this.#socket.destroy();
  }

  #changed(): void {
    const waiting = [...this.#wake];
    this.#wake.clear();
    for (const wake of waiting) wake();
  }
}
