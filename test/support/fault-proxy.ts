import type { Socket } from "node:net";
import { type Command, CommandType, encodeFrame } from "@pulsewire/protocol";
import { type Frame, FrameStream } from "./frame-stream.ts";
import { TcpRelay } from "./tcp-relay.ts";

/** The sender of a frame. */
export type Direction = "client" | "broker";

/**
 * What happens to a connection:
 * - `cut`: both sides see an orderly end.
 * - `reset`: both sides see a reset.
 * - `stall`: no data passes in either direction, and the sockets stay open.
 * - `half-open`: the broker's side ends, and the client's side stays open without data.
 * - `slow`: each frame is delayed by `SLOW_MS` for a while.
 */
export type Fault = "cut" | "reset" | "stall" | "half-open" | "slow";

/** Position of the fault: before, inside or after the frame. */
export type Moment = "before" | "inside" | "after";

/** A fault at the `occurrence`th frame (from 1) with this command and sender. */
export interface FaultPlan {
  readonly from: Direction;
  readonly command: string;
  readonly occurrence: number;
  readonly moment: Moment;
  readonly fault: Fault;
}

export const SLOW_MS = 40;
const SLOW_FRAMES = 25;

const NAMES = new Map<number, string>(Object.entries(CommandType).map(([name, value]) => [value as number, name]));

/** A proxy between a client and a broker. It recognises frames, so that a fault can hit a chosen command. */
export class FaultProxy {
  readonly #relay: TcpRelay;
  readonly #links = new Set<Link>();
  #plan: FaultPlan | undefined;
  /** Number of frames by sender and command, in the order of their first appearance. */
  readonly seen: Map<string, number> = new Map();
  /** Whether the planned fault has occurred. */
  struck = false;

  private constructor(targetUrl: string) {
    this.#relay = new TcpRelay(targetUrl, { join: (client, broker) => this.#join(client, broker) });
  }

  static async open(targetUrl: string): Promise<FaultProxy> {
    const proxy = new FaultProxy(targetUrl);
    await proxy.#relay.listen();
    return proxy;
  }

  get url(): string {
    return this.#relay.url;
  }

  /** Number of open connections. */
  get connections(): number {
    return this.#links.size;
  }

  /** Resets the counters and plans the next fault. */
  arm(plan: FaultPlan | undefined): void {
    this.#plan = plan;
    this.seen.clear();
    this.struck = false;
  }

  /** Resets all connections. */
  resetAll(): void {
    for (const link of [...this.#links]) link.end("reset");
  }

  async close(): Promise<void> {
    for (const link of [...this.#links]) link.end("cut");
    await this.#relay.stopListening();
  }

  #join(client: Socket, broker: Socket): void {
    const link = new Link(client, broker, {
      onFrame: (from, frame) => this.#faultAt(from, frame),
      rewrite: (command) => this.#rewritten(command),
      onClosed: () => this.#links.delete(link),
    });
    this.#links.add(link);
  }

  #faultAt(from: Direction, frame: Frame): FaultPlan | undefined {
    const command = NAMES.get(frame.command.type) ?? String(frame.command.type);
    const key = `${from} ${command}`;
    const count = (this.seen.get(key) ?? 0) + 1;
    this.seen.set(key, count);
    const plan = this.#plan;
    if (this.struck || plan?.from !== from || plan.command !== command || plan.occurrence !== count) return undefined;
    this.struck = true;
    return plan;
  }

  /** Replaces the broker's address in a response, so that the client connects through this proxy. */
  #rewritten(command: Command): Uint8Array | undefined {
    if (command.type !== CommandType.LOOKUP_RESPONSE || command.body.brokerServiceUrl === undefined) return undefined;
    return encodeFrame({ ...command, body: { ...command.body, brokerServiceUrl: this.url } });
  }
}

interface LinkOwner {
  onFrame(from: Direction, frame: Frame): FaultPlan | undefined;
  rewrite(command: Command): Uint8Array | undefined;
  onClosed(): void;
}

/** A connection through the proxy. */
class Link {
  readonly #client: Socket;
  readonly #broker: Socket;
  readonly #owner: LinkOwner;
  #mute = false;
  #slowFrames = 0;
  /** Writes frames one after the other, also during a `slow` fault. */
  readonly #turns: Record<Direction, Promise<void>> = { client: Promise.resolve(), broker: Promise.resolve() };

  constructor(client: Socket, broker: Socket, owner: LinkOwner) {
    this.#client = client;
    this.#broker = broker;
    this.#owner = owner;
    this.#relay("client", client, broker);
    this.#relay("broker", broker, client);
    client.on("close", () => owner.onClosed());
  }

  #relay(from: Direction, source: Socket, target: Socket): void {
    const stream = new FrameStream((frame) => this.#pass(from, frame, target));
    source.on("data", (chunk) => {
      if (!this.#mute) stream.push(chunk);
    });
    // A stalled connection stays open even if the other side closes.
    source.on("end", () => void this.#turns[from].then(() => this.#mute || target.end()));
    source.on("error", () => this.#mute || target.destroy());
    source.on("close", () => this.#mute || void this.#turns[from].then(() => target.destroy()));
  }

  #pass(from: Direction, frame: Frame, target: Socket): void {
    if (this.#mute) return;
    const plan = this.#owner.onFrame(from, frame);
    const bytes = this.#owner.rewrite(frame.command) ?? frame.bytes;
    if (plan === undefined) {
      this.#write(from, bytes, target);
      return;
    }
    if (plan.fault === "slow") {
      this.#slowFrames = SLOW_FRAMES;
      this.#write(from, bytes, target);
      return;
    }
    const part = plan.moment === "before" ? 0 : plan.moment === "inside" ? bytes.length >> 1 : bytes.length;
    this.#mute = true;
    target.write(bytes.subarray(0, part), () => this.end(plan.fault));
  }

  #write(from: Direction, bytes: Uint8Array, target: Socket): void {
    if (this.#slowFrames === 0) {
      this.#turns[from] = this.#turns[from].then(() => void target.write(bytes));
      return;
    }
    this.#slowFrames--;
    this.#turns[from] = this.#turns[from].then(async () => {
      await new Promise((resolve) => setTimeout(resolve, SLOW_MS));
      target.write(bytes);
    });
  }

  end(fault: Fault): void {
    this.#mute = true;
    if (fault === "cut") {
      this.#client.end();
      this.#broker.end();
      this.#client.destroySoon();
      this.#broker.destroySoon();
    } else if (fault === "reset") {
      this.#client.resetAndDestroy();
      this.#broker.resetAndDestroy();
    } else if (fault === "half-open") {
      this.#broker.destroy();
    }
  }
}
