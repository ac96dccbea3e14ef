import type { ConnectionChange, Logger, PulsarClientOptions, PulsarError } from "@pulsewire/client";
import { FullClient, toPulsarError } from "@pulsewire/client/embedded";
import { type Channel, type ClientRuntime, type Clock, CloseCode, closeStatus, type Timer } from "@pulsewire/runtime";
import type { Broker } from "../../broker/broker.ts";
import type { Credentials } from "../http-authentication.ts";
import { SessionNetwork, type WebSocketPeer } from "./session-network.ts";

/** Pulsar's codes for errors of the JSON API. */
export const JsonError = { Unknown: 1, InvalidJson: 3, InvalidPayload: 7 } as const;

const CLOSE_NORMAL_IDLE = 1001;
const CLOSE_SERVER_ERROR = 1011;
const BINARY_MESSAGE = "This WebSocket accepts only text messages with JSON; the binary protocol is at /ws/binary";
/** How long a closed session waits for the brokers to store its last messages, in ms. */
const CLOSING_MS = 1000;

/** The peer gets the errors of its session. The server does not log them. */
const ignore = (): void => undefined;
const SILENT: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

export interface JsonSessionOptions extends WebSocketPeer, Pick<ClientRuntime, "codec" | "random"> {
  readonly broker: Broker;
  readonly credentials: Credentials;
  /** The role for which the peer acts, if it is a proxy. */
  readonly originalPrincipal: string | undefined;
}

/**
 * One WebSocket, with a client that has the identity of its peer. Closes both after an error, and if the WebSocket is
 * idle for too long.
 */
export abstract class JsonSession {
  readonly #clock: Clock;
  readonly #settings: Broker["settings"];
  readonly #network: SessionNetwork;
  readonly #client: FullClient;
  /** Resolves with the error that ends the session, which can occur before the WebSocket is open. */
  readonly #failure: PromiseWithResolvers<PulsarError> = Promise.withResolvers();
  #isCongested = false;
  #isBusy = false;
  #channel: Channel | undefined;
  #idle: Timer | undefined;
  #nextPing: Timer | undefined;
  #lastActiveMs = 0;

  constructor(options: JsonSessionOptions, limits: Pick<PulsarClientOptions, "memoryLimitBytes"> = {}) {
    const { broker, codec, random, credentials, originalPrincipal } = options;
    this.#clock = broker.clock;
    this.#settings = broker.settings;
    this.#network = new SessionNetwork(broker, options);
    this.#client = new FullClient(
      {
        serviceUrl: broker.urls.serviceUrl,
        authentication: { methodName: credentials.method, authData: () => credentials.data },
        keepAliveIntervalMs: 0,
        logger: SILENT,
        onConnectionChange: (change) => this.onConnectionChange(change),
        ...limits,
      },
      { clock: broker.clock, codec, random, network: this.#network },
      { clientVersion: "WebSocket", originalPrincipal },
    );
  }

  /** Creates the producer, consumer or reader. Rejects with a `PulsarError` or an `UpgradeError`. */
  async open(): Promise<void> {
    try {
      const failure = await Promise.race([this.attach(this.#client), this.#failure.promise]);
      if (failure !== undefined) throw failure;
    } catch (error) {
      this.abandon();
      throw error;
    }
  }

  /** Starts to serve the peer. */
  start(channel: Channel): void {
    this.#channel = channel;
    this.#lastActiveMs = this.#clock.monotonicMs();
    this.#watchIdle();
    this.#planPing();
    channel.setSink({
      onData: () => this.#close(CloseCode.UnsupportedData, BINARY_MESSAGE),
      onText: (text) => {
        this.#lastActiveMs = this.#clock.monotonicMs();
        this.receive(text);
      },
      onProgress: () => {
        this.#lastActiveMs = this.#clock.monotonicMs();
      },
      onDrain: () => {
        this.#isCongested = false;
        if (!this.#isBusy) channel.resume();
        this.#network.resume();
        this.proceed();
      },
      onClose: () => this.abandon(),
    });
    void this.#failure.promise.then((error) => this.fail(error));
    this.proceed();
  }

  /** Releases everything. Called when the WebSocket has closed, or has never opened. */
  abandon(): void {
    this.#idle?.cancel();
    this.#nextPing?.cancel();
    this.#channel = undefined;
    this.#network.resume();
    const limit = this.#clock.setTimer(CLOSING_MS, () => this.#network.disconnect());
    this.#client.close().then(() => limit.cancel(), ignore);
  }

  protected abstract attach(client: FullClient): Promise<void>;
  protected abstract receive(text: string): void;

  /** Called when the WebSocket has become writable. */
  protected proceed(): void {
    // A producer only answers.
  }

  protected get isOpen(): boolean {
    return this.#channel !== undefined;
  }

  protected get isWritable(): boolean {
    return this.isOpen && !this.#isCongested;
  }

  protected onConnectionChange(change: ConnectionChange): void {
    if (change.state === "failed" || (change.state === "retrying" && !this.#waitsOut(change.error))) {
      this.#failure.resolve(change.error);
    }
  }

  /**
   * Returns whether the client may try again. An upgrade waits only for a topic that moves. An open session ends if the
   * peer has to act, for example to renew its token.
   */
  #waitsOut({ code, retryable }: PulsarError): boolean {
    if (!this.isOpen) return code === "ServiceNotReady";
    return retryable || code === "ProducerBusy" || code === "ConsumerBusy";
  }

  protected send(text: string): void {
    if (this.#channel === undefined) return;
    this.#lastActiveMs = this.#clock.monotonicMs();
    if (this.#channel.writeText(text)) return;
    // Wait until the peer has read its messages, so that neither these nor the answers to its own accumulate.
    this.#channel.pause();
    this.#network.pause();
    this.#isCongested = true;
  }

  /** Reads nothing from the peer while the session is busy. */
  protected setBusy(isBusy: boolean): void {
    if (isBusy === this.#isBusy) return;
    this.#isBusy = isBusy;
    if (isBusy) this.#channel?.pause();
    else if (!this.#isCongested) this.#channel?.resume();
  }

  /** Closes the WebSocket because of an error. */
  protected fail(error: unknown): void {
    this.#close(CLOSE_SERVER_ERROR, reasonOf(error));
  }

  #close(code: number, reason: string): void {
    const channel = this.#channel;
    if (channel === undefined) return;
    this.abandon();
    channel.close(closeStatus(code, reason));
  }

  /** Sends the next ping only after the previous one was answered, so that pings do not accumulate. */
  #planPing(): void {
    const pingIntervalMs = this.#settings.webSocketPingDurationSeconds * 1000;
    if (pingIntervalMs <= 0) return;
    this.#nextPing = this.#clock.setTimer(pingIntervalMs, () =>
      this.#channel?.ping?.(() => {
        if (this.#channel === undefined) return;
        this.#lastActiveMs = this.#clock.monotonicMs();
        this.#planPing();
      }),
    );
  }

  #watchIdle(): void {
    const idleTimeoutMs = this.#settings.webSocketSessionIdleTimeoutMillis;
    if (idleTimeoutMs === 0) return;
    const left = this.#lastActiveMs + idleTimeoutMs - this.#clock.monotonicMs();
    if (left <= 0) this.#close(CLOSE_NORMAL_IDLE, "Connection Idle Timeout");
    else this.#idle = this.#clock.setTimer(left, () => this.#watchIdle());
  }
}

/** Returns the text of an error for the peer, without the code and the request that the client puts before it. */
export function reasonOf(error: unknown): string {
  const { code, message } = toPulsarError(error);
  if (code === "ProducerQueueIsFull") return "Producer send queue is full";
  return message.replace(/^\w+: (?:[a-z][^:]*:\/\/[^:]*: )?/, "");
}
