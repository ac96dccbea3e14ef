import {
  type Command,
  type CommandConnect,
  CommandSubscribeSubType,
  CommandType,
  createFrameDecoder,
  FRAME_PADDING,
  type FrameDecoder,
  type FrameSink,
  type Int64,
  ProtocolError,
  ServerError,
} from "@pulsewire/protocol";
import {
  type Channel,
  type ChannelSink,
  PIECE_BYTES,
  SlowTransfer,
  takesPieces,
  type ViolationError,
  writeInPieces,
} from "@pulsewire/runtime";
import { AuthenticationRound } from "../auth/authentication-round.ts";
import { type Action, authorized, type Resource } from "../auth/authorizer.ts";
import { BrokerError } from "../broker-error.ts";
import { READ_BATCH_BYTES } from "../subscription/dispatch/dispatcher.ts";
import type { AttachedProducer } from "../topic/publishing/producer.ts";
import {
  againstPolicy,
  beforeConnect,
  commandName,
  incompleteFrame,
  invalidBytes,
  notForBrokers,
} from "../violations.ts";
import type { BrokerContext, ClientConnection } from "./broker-context.ts";
import type { CommandHandler, CommandTable } from "./command-handler.ts";
import { CommandWriter } from "./command-writer.ts";
import type { ConnectedConsumer } from "./connected-consumer.ts";
import { ConnectionSession } from "./connection-session.ts";
import type { ClientInfo, ConnectionState } from "./connection-state.ts";
import { KeepAlive } from "./keep-alive.ts";
import { LargeAnswers } from "./large-answers.ts";
import { PendingPublishes } from "./pending-publishes.ts";
import { ReadPauses } from "./read-pauses.ts";
import { disconnectUnauthorized } from "./revoked-permissions.ts";
import { ScalableSessions } from "./scalable-sessions.ts";
import { SessionTable } from "./session-table.ts";
import { SlotTable } from "./slot-table.ts";
import { ThrottledCommands } from "./throttled-commands.ts";
import type { TopicListWatcher } from "./topic-list-watcher.ts";

/** Bytes of output that deliveries can queue. Must exceed the 1 MiB at which a channel reports that it is full. */
const DELIVERY_HIGH_WATER_BYTES = 2 * 1024 * 1024;
/**
 * Additional bytes of output that can be queued after reading has stopped, for the answers to pending requests. Above
 * this limit, the connection closes.
 */
const ANSWERS_BYTES_MAX = 64 * 1024 * 1024;
const UNREAD_OUTPUT = "unread output";
/** Number of requests from one connection after which the broker serves other connections. */
const REQUESTS_PER_TURN = 200;
/**
 * Number of commands of any kind after which the broker serves other connections. Most commands are cheap, but a socket
 * can deliver a million at once.
 */
const COMMANDS_PER_TURN = 2_000;
/** Maximum number of watched topic patterns. */
const WATCHERS_MAX = 1000;
const YIELDING = "yielding to other connections";

export interface BrokerConnectionOptions {
  channel: Channel;
  broker: BrokerContext;
  commands: CommandTable<BrokerConnection>;
  /**
   * Whether the client cannot connect to other brokers. The broker then follows lookup redirects for the client and
   * answers with `proxy_through_service_url`, as Pulsar's proxy does. Default: false.
   */
  proxy?: boolean;
  /** The listener whose port the client connected to, if it belongs to one. */
  listener?: string | undefined;
}

/** The connection of one client. Passes each received command to its handler in `commands/`, and sends commands. */
export class BrokerConnection implements ClientConnection, ChannelSink, FrameSink {
  readonly channel: Channel;
  readonly proxy: boolean;
  readonly listener: string | undefined;
  readonly session: ConnectionSession;
  readonly producers: SlotTable<AttachedProducer>;
  readonly consumers: SlotTable<ConnectedConsumer>;
  readonly watchers: SessionTable<TopicListWatcher> = new SessionTable("watchers", WATCHERS_MAX);
  readonly scalable: ScalableSessions;
  /** The reasons why the broker currently does not read from the client. */
  readonly readPauses: ReadPauses;
  readonly pendingPublishes: PendingPublishes;
  readonly throttledCommands: ThrottledCommands;
  readonly largeAnswers: LargeAnswers;
  readonly keepAlive: KeepAlive;
  /** See `parseEntry`. */
  readonly recentStrings: string[] = [];
  readonly #upload: SlowTransfer;
  readonly #commands: CommandTable<BrokerConnection>;
  readonly #decoder: FrameDecoder<Command>;
  readonly #output: CommandWriter;
  #broker: BrokerContext;
  #state: ConnectionState = { kind: "awaiting-connect" };
  #writable = true;
  /**
   * Bytes of queued output above which the broker stops reading from the client. Deliveries alone never reach this
   * limit.
   */
  readonly #unreadBytesMax: number;
  #authentication: AuthenticationRound | undefined;
  /** The index of the consumer that may write first when the channel has room again. */
  #drainTurn = 0;
  #requests = 0;
  #commandsThisTurn = 0;

  constructor(options: BrokerConnectionOptions) {
    const { channel, broker, commands } = options;
    const { settings, clock } = broker;
    this.channel = channel;
    this.proxy = options.proxy ?? false;
    this.listener = options.listener;
    this.#broker = broker;
    this.#commands = commands;
    this.#decoder = createFrameDecoder(this, { frameSizeBytesMax: settings.maxMessageSize + FRAME_PADDING });
    this.#output = new CommandWriter(channel, (head, body) => this.#write(head, body));
    this.session = new ConnectionSession(this, channel);
    this.producers = new SlotTable("Producer", settings.maxProducersAndConsumersPerConnection);
    this.consumers = new SlotTable("Consumer", settings.maxProducersAndConsumersPerConnection);
    this.scalable = new ScalableSessions(settings.maxProducersAndConsumersPerConnection);
    this.readPauses = new ReadPauses(channel);
    this.pendingPublishes = new PendingPublishes(this.readPauses, settings.maxPendingPublishRequestsPerConnection);
    this.throttledCommands = new ThrottledCommands(clock, this.readPauses, (command, entry) =>
      this.#receive(command, entry),
    );
    this.largeAnswers = new LargeAnswers({ clock, pauses: this.readPauses, hasRoom: () => this.writable });
    this.#unreadBytesMax = DELIVERY_HIGH_WATER_BYTES + Math.max(READ_BATCH_BYTES, settings.maxMessageSize);
    this.#upload = new SlowTransfer(clock, () => this.writable && this.send({ type: CommandType.PING, body: {} }));
    this.keepAlive = new KeepAlive(clock, settings.keepAliveIntervalSeconds * 1000, {
      sendPing: () => this.send({ type: CommandType.PING, body: {} }),
      isPaused: () => this.readPauses.byBroker,
      onSilence: (reason) => this.reject(this.#decoder.bufferedBytes > 0 ? incompleteFrame() : againstPolicy(reason)),
    });
  }

  /** Starts serving a channel. */
  static accept(options: BrokerConnectionOptions): BrokerConnection {
    const connection = new BrokerConnection(options);
    options.broker.connections.add(connection);
    options.broker.publishBuffer.accept(connection);
    options.channel.setSink(connection);
    return connection;
  }

  get broker(): BrokerContext {
    return this.#broker;
  }

  get state(): ConnectionState {
    return this.#state;
  }

  /** What the client reported in CONNECT. Undefined before the handshake and after the connection closed. */
  get client(): ClientInfo | undefined {
    return this.#state.kind === "connected" ? this.#state : undefined;
  }

  /** Whether the channel has room for output. */
  get writable(): boolean {
    return this.#writable && this.#state.kind === "connected";
  }

  /** Called when CONNECT has arrived and authentication is pending. */
  connecting(connect: CommandConnect): void {
    if (this.#state.kind === "awaiting-connect") this.#state = { kind: "connecting", connect };
  }

  /** The authentication of the client. Undefined if all clients may connect. */
  get authentication(): AuthenticationRound | undefined {
    const { authenticator, clock, settings } = this.#broker;
    if (authenticator === undefined) return undefined;
    const timeoutMs = settings.authenticationRefreshCheckSeconds * 1000;
    this.#authentication ??= new AuthenticationRound(this, authenticator, clock, timeoutMs);
    return this.#authentication;
  }

  /**
   * Returns undefined if the client is allowed to perform the action. Otherwise, returns a promise that rejects with
   * `AuthorizationError` if the action is denied.
   */
  authorized(action: Action, resource: Resource): Promise<void> | undefined {
    return authorized(this.#broker.authorizer, this.client ?? { role: undefined }, action, resource);
  }

  /** Disconnects the producers and consumers in some namespaces that are no longer allowed, and ends their watches. */
  checkPermissions(isAffected: (namespace: string) => boolean): Promise<void> {
    return disconnectUnauthorized(this, isAffected);
  }

  /** Called when the handshake is complete. */
  connected(info: ClientInfo): void {
    this.#state = { kind: "connected", ...info };
    this.#broker.counters.accepted++;
    this.keepAlive.connected();
  }

  /** Moves the connection to the broker that CONNECT named, which runs in the same process. */
  routeTo(broker: BrokerContext): void {
    if (broker === this.#broker) return;
    this.#broker.connections.delete(this);
    this.#broker = broker;
    broker.connections.add(this);
  }

  /** @param entry Follows a MESSAGE command. */
  send(command: Command, entry?: Uint8Array): void {
    if (this.#broker.interceptor?.active && this.#interceptsOutgoing(command, entry)) return;
    this.#output.send(command, entry);
  }

  dropProducer(producerId: number): void {
    const producer = this.producers.get(producerId);
    producer?.topic.removeProducer(producer);
    producer?.session.closeProducer(producer);
  }

  // A closure in `send` or `#receive` would allocate for each command, even without an interceptor.
  #interceptsOutgoing(command: Command, entry: Uint8Array | undefined): boolean | undefined {
    return this.#broker.interceptor?.outgoing(this, command, () => this.#output.send(command, entry));
  }

  #interceptsIncoming(command: Command, entry: Uint8Array | undefined): boolean | undefined {
    return this.#broker.interceptor?.incoming(this, command, () => this.#serve(command, entry));
  }

  #write(head: Uint8Array, body?: Uint8Array): void {
    if (this.#state.kind === "closed" || this.#writeFrame(head, body)) return;
    this.#writable = false;
    const unreadBytes = this.channel.queuedBytes;
    if (unreadBytes > this.#unreadBytesMax + ANSWERS_BYTES_MAX)
      this.fail(`the client has not read ${unreadBytes} bytes of output`);
    else if (unreadBytes > this.#unreadBytesMax) this.readPauses.add(UNREAD_OUTPUT);
  }

  /** Returns whether the channel still has room. */
  #writeFrame(head: Uint8Array, body: Uint8Array | undefined): boolean {
    if (body === undefined || body.length <= PIECE_BYTES || !takesPieces(this.channel, this.client?.clientVersion))
      return this.channel.write(head, body);
    this.channel.write(head);
    return writeInPieces(this.channel, body);
  }

  /** Answers a request with ERROR. */
  answerError(requestId: Int64, error: unknown): void {
    const { code, message } = BrokerError.from(error);
    this.send({ type: CommandType.ERROR, body: { requestId, error: code, message } });
  }

  answerSuccess(requestId: Int64): void {
    this.send({ type: CommandType.SUCCESS, body: { requestId } });
  }

  /** Sends queued output, then closes the connection. Ignores further commands. */
  close(): void {
    if (this.#state.kind === "closed") return;
    this.#state = { kind: "closing" };
    this.#output.flush();
    this.channel.close();
  }

  dismissSharedConsumers(): void {
    const shared = [...this.consumers.open()].filter(
      ({ consumer }) => consumer.options.type === CommandSubscribeSubType.Shared,
    );
    for (const { consumer } of shared) this.session.closeConsumer(consumer.options.consumerId);
    if (shared.length > 0) this.close();
  }

  /** Cuts the connection at once. The client learns no reason. */
  fail(reason: string): void {
    if (this.#state.kind !== "closed") this.channel.destroy(new Error(reason));
  }

  /** Closes the connection at once, because of an error of the client. A WebSocket tells the client the reason. */
  reject(violation: ViolationError): void {
    if (this.#state.kind !== "closed") this.channel.destroy(violation);
  }

  onData(chunk: Uint8Array): void {
    if (this.#state.kind === "closed") return;
    this.keepAlive.onRead();
    try {
      this.#decoder.push(chunk);
    } catch (error) {
      // Close the connection after an invalid frame, because the position in the stream is unknown.
      if (!(error instanceof ProtocolError)) throw error;
      this.reject(invalidBytes(error));
    }
    this.#upload.onRead();
    if (this.#commandsThisTurn > COMMANDS_PER_TURN) this.#endTurn();
  }

  onProgress(): void {
    this.keepAlive.onRead();
    this.#upload.onRead();
  }

  onDrain(): void {
    this.#writable = true;
    this.readPauses.remove(UNREAD_OUTPUT);
    this.largeAnswers.onDrain();
    // Continue after the consumer that filled the channel last time, so that its backlog does not hold up the others.
    const consumers = [...this.consumers.open()];
    for (let left = consumers.length; left > 0 && this.#writable; left--) {
      this.#drainTurn %= consumers.length;
      consumers[this.#drainTurn++]?.consumer.onWritable();
    }
  }

  onClose(): void {
    this.#state = { kind: "closed" };
    this.#broker.counters.closed++;
    this.#broker.connections.delete(this);
    this.keepAlive.stop();
    this.largeAnswers.close();
    this.throttledCommands.stop();
    this.#authentication?.stop();
    for (const producer of this.producers.clear()) {
      producer.topic.removeProducer(producer);
      this.#broker.observer?.producerClosed(producer);
    }
    for (const connected of this.consumers.clear()) {
      connected.topic.removeConsumer(connected.subscription, connected.consumer);
      this.#broker.openConsumers.onDisconnected(connected);
    }
    this.watchers[Symbol.dispose]();
    this.scalable[Symbol.dispose]();
  }

  onFrame(command: Command, entry: Uint8Array | undefined): void {
    this.#commandsThisTurn++;
    this.#upload.end();
    if (!this.throttledCommands.holds(command, entry)) this.#receive(command, entry);
  }

  #receive(command: Command, entry: Uint8Array | undefined): void {
    const { kind } = this.#state;
    if (kind === "closed" || kind === "closing") return;
    if (kind !== "connected" && command.type !== CommandType.CONNECT && !this.#answersChallenge(command)) {
      this.reject(beforeConnect(command.type));
      return;
    }
    if (this.#broker.interceptor?.active && this.#interceptsIncoming(command, entry)) return;
    this.#serve(command, entry);
  }

  #serve(command: Command, entry: Uint8Array | undefined): void {
    if (this.#state.kind === "closed") return;
    const handler = this.#commands[command.type] as CommandHandler<typeof command.type, BrokerConnection> | undefined;
    if (handler === undefined) {
      this.#rejectUnsupported(command);
      return;
    }
    try {
      const serving = handler(this, command.body as never, entry);
      if (serving === undefined) return;
      serving.catch((error: unknown) => this.#handlerFailed(command, error));
      if (++this.#requests % REQUESTS_PER_TURN === 0) this.#endTurn();
    } catch (error) {
      this.#handlerFailed(command, error);
    }
  }

  #endTurn(): void {
    this.#commandsThisTurn = 0;
    this.readPauses.add(YIELDING);
    this.#broker.clock.soon(() => this.readPauses.remove(YIELDING));
  }

  #answersChallenge(command: Command): boolean {
    return this.#state.kind === "connecting" && command.type === CommandType.AUTH_RESPONSE;
  }

  #rejectUnsupported(command: Command): void {
    const requestId = requestIdOf(command);
    if (requestId === undefined) {
      this.reject(notForBrokers(command.type));
      return;
    }
    const message = `${commandName(command.type)} is not supported`;
    this.answerError(requestId, new BrokerError(ServerError.NotAllowedError, message));
  }

  #handlerFailed(command: Command, error: unknown): void {
    const requestId = requestIdOf(command);
    const reason = `${commandName(command.type)}: ${error instanceof Error ? error.message : String(error)}`;
    if (requestId !== undefined) this.answerError(requestId, error);
    else if (error instanceof BrokerError) this.reject(againstPolicy(reason));
    else this.fail(reason);
  }
}

function requestIdOf(command: Command): Int64 | undefined {
  return (command.body as { requestId?: Int64 }).requestId;
}
