import { type CommandConnect, CommandType, encodeFrame, ProtocolError, ServerError } from "@pulsewire/protocol";
import {
  type Channel,
  type Clock,
  hostAndPort,
  type Network,
  SlowTransfer,
  type Timer,
  takesPieces,
  ViolationError,
  writeInPieces,
} from "@pulsewire/runtime";
import { againstPolicy, beforeConnect, incompleteFrame, invalidBytes } from "../broker/violations.ts";
import { type AllowedBrokers, notAllowed, type Route } from "./allowed-brokers.ts";
import type { BrokerAddress } from "./broker-address.ts";
import { commandOf, DELIVERY_BYTES_MAX, FrameSplitter } from "./frame-splitter.ts";
import { LookupRelay } from "./lookup-relay.ts";
import { confineConnect } from "./pages/confine.ts";
import { PageGuard, type PageGuardOptions } from "./pages/page-guard.ts";
import { ANONYMOUS, claimedIdentity, type Sha256 } from "./pages/page-identity.ts";
import type { PageRules } from "./pages/page-rules.ts";
import { Refusal } from "./pages/refusal.ts";
import { ViolationWatch } from "./violation-watch.ts";

/** Time that a client has to send CONNECT, in ms. */
const CONNECT_MS = 10_000;
/** Time that a client may neither read nor send, in ms. Meanwhile, the gateway cannot notice that the broker has left. */
const STALL_MS = 120_000;
/** Maximum size of CONNECT, which contains the credentials. */
const CONNECT_BYTES_MAX = 1024 * 1024;
const PAGE_CONNECT_BYTES_MAX = 64 * 1024;
/** Maximum number of reads for an unfinished message before a page has authenticated. It limits what strangers can store. */
const EARLY_READS_MAX = 16;
/** The request id in an ERROR that answers CONNECT, which has no request id. */
const CONNECT_REQUEST = -1;
const NO_CONNECT = "the client did not send CONNECT in time; send it right after opening the connection";

export interface GatewayConnectionOptions extends Pick<PageGuardOptions, "random" | "codec" | "budgets"> {
  network: Network;
  clock: Clock;
  sha256: Sha256;
  allowed: AllowedBrokers;
  /** Returns the broker for clients that do not name one. They use it for lookups. */
  entry(): BrokerAddress;
  /** Maximum size of a frame with a message that a WebSocket client sends, in bytes. */
  frameBytesMax: number;
  /** Set for a public gateway. */
  rules?: PageRules | undefined;
  onRejected(reason: string): void;
  onClosed(): void;
}

/** Passes received bytes on. */
type Forward = (chunk: Uint8Array) => void;

/**
 * A client with its own connection to a broker. The first command, CONNECT, names the broker. Everything after it passes
 * through unread, except on connections for lookups and in a public gateway.
 */
export class GatewayConnection {
  readonly #client: Channel;
  readonly #options: GatewayConnectionOptions;
  readonly #first = new FrameSplitter(CONNECT_BYTES_MAX);
  readonly #timer: Timer;
  #stallTimer: Timer | undefined;
  #floodTimer: Timer | undefined;
  #isBrokerFull = false;
  /** Undefined once a page has authenticated, and for other clients. */
  #earlyReads: number | undefined;
  #broker: Channel | undefined;
  #lookups: LookupRelay | undefined;
  #claimed = ANONYMOUS;
  #pageGuard: PageGuard | undefined;
  #fromClient: Forward = (chunk) => this.#readConnect(chunk);
  /** Whether each message after CONNECT has consisted of whole frames. Undefined before the first one. */
  #sendsWholeFrames: boolean | undefined;
  #isClosed = false;

  constructor(client: Channel, options: GatewayConnectionOptions) {
    this.#client = client;
    this.#options = options;
    const { rules } = options;
    this.#earlyReads = rules && 0;
    this.#timer = options.clock.setTimer(rules?.authenticateMs ?? CONNECT_MS, () => {
      if (rules === undefined) this.close(this.#first.isEmpty ? againstPolicy(NO_CONNECT) : incompleteFrame());
      else this.reject(`the page has not authenticated within ${rules.authenticateMs} ms`, ServerError.ServiceNotReady);
    });
    const upload = new SlowTransfer(options.clock, () => this.#pingBroker());
    client.setSink({
      onData: (chunk) => {
        if (this.#isClosed) return;
        if (this.#stallTimer !== undefined) this.#awaitClient();
        upload.end();
        this.#checked(() => this.#fromClient(chunk));
      },
      onProgress: () => {
        if (this.#stallTimer !== undefined) this.#awaitClient();
        upload.onRead();
        if (this.#earlyReads !== undefined && ++this.#earlyReads > EARLY_READS_MAX)
          this.#drop("the page sends too much before it has authenticated");
      },
      onDrain: () => {
        this.#stallTimer?.cancel();
        this.#stallTimer = undefined;
        this.#broker?.resume();
      },
      onClose: (error) => this.close(error),
    });
  }

  /** Closes both sides. Without an error, they receive what was already sent to them. */
  close(error?: Error): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#timer.cancel();
    this.#stallTimer?.cancel();
    this.#floodTimer?.cancel();
    for (const channel of [this.#client, this.#broker]) {
      if (error === undefined) channel?.close();
      else channel?.destroy(error);
    }
    this.#lookups?.close();
    this.#pageGuard?.close();
    this.#options.onClosed();
  }

  /** Answers CONNECT with an error, logs it, and closes the connection. */
  reject(reason: string, error: ServerError): void {
    this.#log(reason);
    this.#refuse(reason, error);
  }

  #drop(reason: string): void {
    if (!this.#isClosed) this.#log(reason);
    this.close(new Error(reason));
  }

  #log(reason: string): void {
    this.#options.onRejected(`${this.#client.remoteAddress}: ${reason}`);
  }

  #resumeClient(): void {
    if (!this.#isBrokerFull && this.#floodTimer === undefined && !this.#pageGuard?.isFull) this.#client.resume();
  }

  /** Starts the time in which the client must read its queued data or send something. */
  #awaitClient(): void {
    this.#stallTimer?.cancel();
    if (this.#isClosed) return;
    this.#stallTimer = this.#options.clock.setTimer(STALL_MS, () =>
      this.close(new Error("the client stopped reading")),
    );
  }

  /**
   * Pings the broker on behalf of a client whose message is still arriving. The ping shows the broker that the client is
   * alive, and the answer shows the client that the broker is. The ping must not land inside a frame.
   */
  #pingBroker(): void {
    if (this.#sendsWholeFrames !== true || this.#broker?.queuedBytes !== 0) return;
    this.#broker.write(encodeFrame({ type: CommandType.PING, body: {} }));
  }

  /** Closes the connection if `work` finds invalid bytes. */
  #checked(work: () => void, sender: "client" | "broker" = "client"): void {
    try {
      work();
    } catch (error) {
      this.#fail(error, sender);
    }
  }

  #fail(error: unknown, sender: "client" | "broker"): void {
    if (error instanceof Refusal) return void this.reject(error.message, error.code);
    if (!(error instanceof ProtocolError || error instanceof ViolationError)) throw error;
    this.#log(error.message);
    this.close(error instanceof ProtocolError && sender === "client" ? invalidBytes(error) : error);
  }

  #readConnect(chunk: Uint8Array): void {
    const { rules } = this.#options;
    if (rules !== undefined && chunk.length > PAGE_CONNECT_BYTES_MAX)
      throw new ProtocolError("FrameTooLarge", `the first message has ${chunk.length} bytes`);
    const [frame, ...others] = this.#first.push(chunk);
    if (frame === undefined) return;
    const command = commandOf(frame);
    if (command.type !== CommandType.CONNECT) {
      this.#log("the first command was not CONNECT");
      this.close(beforeConnect(command.type));
      return;
    }
    if (rules === undefined) this.#timer.cancel();
    else if (!rules.allowsAnonymous && !command.body.authData?.length) {
      this.reject(
        "the public gateway needs credentials; set the client's option authentication",
        ServerError.AuthenticationError,
      );
      return;
    }
    const connect = rules === undefined ? command.body : confineConnect(command.body);
    this.#client.pause();
    // A client can send further commands before it receives the answer.
    this.#fromClient = (later) => void others.push(later);
    others.push(this.#first.take());
    void this.#connect(connect, others);
  }

  async #connect(body: CommandConnect, waiting: readonly Uint8Array[]): Promise<void> {
    const { network, allowed, entry, rules, onRejected } = this.#options;
    const target = body.proxyToBrokerUrl;
    const route: Route | undefined = target === undefined ? { address: entry() } : allowed.find(target);
    if (route === undefined) {
      onRejected(`${this.#client.remoteAddress}: ${notAllowed(String(target))}`);
      this.#refuse(`${target} is not a broker of the cluster`);
      return;
    }
    const { address, proxyTo } = route;
    if (rules !== undefined) this.#claimed = await claimedIdentity(body, rules, this.#options.sha256);
    try {
      const broker = await network.connect(address);
      if (this.#isClosed) broker.destroy();
      else
        this.#relay(
          broker,
          { ...body, proxyToBrokerUrl: proxyTo },
          waiting,
          target === undefined ? address : undefined,
        );
    } catch (error) {
      onRejected(
        `${this.#client.remoteAddress}: cannot connect to ${hostAndPort(address)}: ${(error as Error).message}`,
      );
      this.#refuse(`the gateway cannot connect to the broker ${hostAndPort(address)}`);
    }
  }

  /** `entry` is the address of the broker if the client uses the connection for lookups. */
  #relay(
    broker: Channel,
    connect: CommandConnect,
    waiting: readonly Uint8Array[],
    entry: BrokerAddress | undefined,
  ): void {
    this.#broker = broker;
    const toBroker: Forward = (chunk) => {
      this.#sendsWholeFrames = this.#sendsWholeFrames !== false && isWholeFrames(chunk);
      if (broker.write(chunk)) return;
      this.#isBrokerFull = true;
      this.#client.pause();
    };
    const { transport, isExtended = false } = this.#client;
    const inPieces = takesPieces(this.#client, connect.clientVersion);
    const toClient: Forward = (chunk) => {
      if (inPieces ? writeInPieces(this.#client, chunk) : this.#client.write(chunk)) return;
      broker.pause();
      this.#awaitClient();
    };
    const onRejected = (reason: string): void => this.#log(reason);
    if (entry !== undefined)
      this.#lookups = new LookupRelay({ ...this.#options, entry, connect, isExtended, onRejected, toBroker, toClient });
    const needsFrames = transport === "websocket" && !isExtended;
    const relay = this.#lookups ?? {
      fromClient: toBroker,
      fromBroker: needsFrames ? frameByFrame(toClient, new FrameSplitter(DELIVERY_BYTES_MAX)) : toClient,
    };
    const { rules } = this.#options;
    this.#pageGuard = rules && this.#guard(rules, relay, toClient);
    const { fromClient, fromBroker } = this.#pageGuard ?? relay;
    // A client with the extension is ours. It makes no such mistakes, so its frames need no decoding.
    const watch = needsFrames ? new ViolationWatch(this.#options.frameBytesMax) : undefined;
    this.#fromClient = (chunk) => {
      fromClient(chunk);
      watch?.push(chunk);
    };
    broker.setSink({
      onData: (chunk) => this.#checked(() => fromBroker(chunk), "broker"),
      onDrain: () => {
        this.#isBrokerFull = false;
        this.#resumeClient();
      },
      onClose: (error) => this.close(watch?.violation ?? error),
    });
    broker.write(encodeFrame({ type: CommandType.CONNECT, body: connect }));
    this.#checked(() => {
      for (const chunk of waiting) if (chunk.length > 0) this.#fromClient(chunk);
    });
    this.#resumeClient();
  }

  #guard(
    rules: PageRules,
    { fromClient, fromBroker }: Record<"fromClient" | "fromBroker", Forward>,
    toClient: Forward,
  ): PageGuard {
    const { clock, random, codec, budgets, frameBytesMax } = this.#options;
    return new PageGuard({
      ...{ clock, random, codec, budgets, frameBytesMax, rules, fromClient, fromBroker },
      claimed: this.#claimed,
      onError: (error) => this.#fail(error, "client"),
      onFull: () => {
        if (this.#isClosed) return;
        if (this.#pageGuard?.isFull) this.#client.pause();
        else this.#resumeClient();
      },
      answer: (frame) =>
        this.#client.queuedBytes > 2 * frameBytesMax
          ? this.#drop("the page does not read its answers")
          : toClient(frame),
      onRejected: (reason) => this.#log(reason),
      onAuthenticated: () => {
        this.#timer.cancel();
        this.#earlyReads = undefined;
      },
      onFlood: (waitMs) => {
        if (this.#isClosed) return;
        this.#client.pause();
        this.#floodTimer?.cancel();
        this.#floodTimer = clock.setTimer(waitMs, () => {
          this.#floodTimer = undefined;
          this.#resumeClient();
        });
      },
    });
  }

  #refuse(message: string, error: ServerError = ServerError.ServiceNotReady): void {
    const body = { requestId: CONNECT_REQUEST, error, message };
    this.#client.write(encodeFrame({ type: CommandType.ERROR, body }));
    this.close();
  }
}

function isWholeFrames(bytes: Uint8Array): boolean {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let at = 0;
  while (at + 4 <= bytes.length) at += 4 + view.getUint32(at);
  return at === bytes.length;
}

function frameByFrame(forward: Forward, frames: FrameSplitter): Forward {
  return (chunk) => {
    for (const frame of frames.push(chunk)) forward(frame);
  };
}
