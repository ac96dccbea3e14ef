import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import {
  type Command,
  type CommandLookupTopic,
  CommandLookupTopicResponseLookupType,
  CommandType,
  encodeFrame,
  ServerError,
} from "@pulsewire/protocol";
import { FrameStream } from "../../support/frame-stream.ts";

/** What a client has asked of the broker. */
export interface Load {
  connections: number;
  lookups: number;
  subscribes: number;
  /** All commands that expect an answer, except for sends and pings. */
  requests: number;
  /** The entries that the broker has dispatched. */
  entries: number;
}

const NO_LOAD: Readonly<Load> = { connections: 0, lookups: 0, subscribes: 0, requests: 0, entries: 0 };
const { ACK, FLOW, SEND, PING, PONG, REDELIVER_UNACKNOWLEDGED_MESSAGES } = CommandType;
const NO_REQUESTS: readonly number[] = [ACK, FLOW, SEND, PING, PONG, REDELIVER_UNACKNOWLEDGED_MESSAGES];

/** Passes all connections of one client to a broker, and counts their commands. */
export class Relay implements Disposable {
  load: Load = { ...NO_LOAD };
  /** With `overloaded`, the relay answers lookups with `TooManyRequests`. With `offline`, it drops new connections. */
  state: "healthy" | "overloaded" | "offline" = "healthy";
  readonly #server = createServer((client) => this.#accept(client));
  readonly #sockets = new Set<Socket>();
  readonly #brokerPort: number;

  private constructor(serviceUrl: string) {
    this.#brokerPort = Number(new URL(serviceUrl).port);
  }

  static async open(serviceUrl: string): Promise<Relay> {
    const relay = new Relay(serviceUrl);
    await once(relay.#server.listen(0, "127.0.0.1"), "listening");
    return relay;
  }

  get url(): string {
    return `pulsar://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  resetLoad(): void {
    this.load = { ...NO_LOAD };
  }

  cut(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  [Symbol.dispose](): void {
    this.#server.close();
    this.cut();
  }

  #accept(client: Socket): void {
    if (this.state === "offline") {
      client.destroy();
      return;
    }
    const broker = connect(this.#brokerPort, "127.0.0.1", () => this.load.connections++);
    const up = new FrameStream(({ bytes, command }) => {
      this.#count(command);
      if (command.type !== CommandType.LOOKUP || this.state !== "overloaded") broker.write(bytes);
      else client.write(refusalOf(command.body));
    });
    const down = new FrameStream(({ bytes, command }) => {
      if (command.type === CommandType.MESSAGE) this.load.entries++;
      if (command.type !== CommandType.LOOKUP_RESPONSE || !command.body.brokerServiceUrl) {
        client.write(bytes);
        return;
      }
      Object.assign(command.body, { brokerServiceUrl: this.url, proxyThroughServiceUrl: false });
      client.write(encodeFrame(command));
    });
    this.#join(client, up, broker);
    this.#join(broker, down, client);
  }

  #join(from: Socket, frames: FrameStream, to: Socket): void {
    this.#sockets.add(from);
    from.setNoDelay().on("data", (chunk: Buffer) => frames.push(chunk));
    from.on("error", () => to.destroy());
    from.on("close", () => this.#sockets.delete(from) && to.destroy());
  }

  #count({ type }: Command): void {
    if (type === CommandType.LOOKUP) this.load.lookups++;
    if (type === CommandType.SUBSCRIBE) this.load.subscribes++;
    if (!NO_REQUESTS.includes(type)) this.load.requests++;
  }
}

function refusalOf({ requestId }: CommandLookupTopic): Uint8Array {
  const response = CommandLookupTopicResponseLookupType.Failed;
  const body = { requestId, response, error: ServerError.TooManyRequests, message: "busy" };
  return encodeFrame({ type: CommandType.LOOKUP_RESPONSE, body });
}
