import type { Socket } from "node:net";
import {
  type Command,
  type CommandLookupTopic,
  CommandLookupTopicResponseLookupType,
  CommandType,
  encodeFrame,
  ServerError,
} from "@pulsewire/protocol";
import { FrameStream } from "../../support/frame-stream.ts";
import { TcpRelay } from "../../support/tcp-relay.ts";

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
  #isOverloaded = false;
  readonly #tcp: TcpRelay;

  private constructor(serviceUrl: string) {
    this.#tcp = new TcpRelay(serviceUrl, { join: (client, broker) => this.#join(client, broker) });
  }

  static async open(serviceUrl: string): Promise<Relay> {
    const relay = new Relay(serviceUrl);
    await relay.#tcp.listen();
    return relay;
  }

  get url(): string {
    return this.#tcp.url;
  }

  /** With `overloaded`, the relay answers lookups with `TooManyRequests`. With `offline`, it drops new connections. */
  set state(state: "healthy" | "overloaded" | "offline") {
    this.#isOverloaded = state === "overloaded";
    this.#tcp.intercept = state === "offline" ? (client) => client.destroy() : undefined;
  }

  resetLoad(): void {
    this.load = { ...NO_LOAD };
  }

  cut(): void {
    this.#tcp.cut();
  }

  [Symbol.dispose](): void {
    this.#tcp.close();
  }

  #join(client: Socket, broker: Socket): void {
    broker.on("connect", () => this.load.connections++);
    const up = new FrameStream(({ bytes, command }) => {
      this.#count(command);
      if (command.type !== CommandType.LOOKUP || !this.#isOverloaded) broker.write(bytes);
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
    client.on("data", (chunk: Buffer) => up.push(chunk)).on("close", () => broker.destroy());
    broker.on("data", (chunk: Buffer) => down.push(chunk)).on("close", () => client.destroy());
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
