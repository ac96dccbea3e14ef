import {
  type CallObserver,
  type ClientObserver,
  type ClientRuntime,
  deferred,
  keepUnwrapped,
  LogLimiter,
  observed,
} from "@pulsewire/runtime";
import { type Authentication, type BoundAuthentication, bindAuthentication } from "./auth/authentication.ts";
import type { ClientHealth } from "./client-health.ts";
import { type PulsarClientOptions, resolveClientOptions } from "./client-options.ts";
import { ConnectionPool, type PoolOptions } from "./connection/connection-pool.ts";
import { type ConnectionStatus, StatusFeed } from "./connection/connection-status.ts";
import { CurrentService } from "./connection/current-service.ts";
import type { Disconnection } from "./connection/disconnection.ts";
import { isTls } from "./connection/service-url.ts";
import { within } from "./consuming/draining.ts";
import { awaitingCalls } from "./consuming/engine/awaiting-calls.ts";
import { openConsumer } from "./consuming/open-consumer.ts";
import {
  CLOSING_MS,
  type CloseOptions,
  type CloseResult,
  type DrainOptions,
  resolveDrainMs,
} from "./consuming/options/close-options.ts";
import type { Consumer } from "./consuming/options/consumer.ts";
import type { ConsumerOptions } from "./consuming/options/consumer-options.ts";
import { resolveConsumerOptions } from "./consuming/options/resolve-consumer-options.ts";
import { linkOf, type StreamLink } from "./consuming/options/stream-link.ts";
import type { LetterProducerOptions } from "./consuming/subscription/letters/letter-producers.ts";
import { SubscriptionConsumer } from "./consuming/subscription-consumer.ts";
import { SubscriptionQueue } from "./consuming/subscription-queue.ts";
import { BrokerWatch } from "./context/broker-watch.ts";
import type { ClientContext } from "./context/client-context.ts";
import { FailurePace } from "./context/failure-pace.ts";
import { MemoryLimit } from "./context/memory-limit.ts";
import { retrying } from "./context/retry.ts";
import { Turn } from "./context/turn.ts";
import { CoordinatedTransaction, resolveTransactionTimeout } from "./coordinators/coordinated-transaction.ts";
import { TransactionCoordinators } from "./coordinators/transaction-coordinators.ts";
import { forCaller, forCallerOf } from "./errors/caller-errors.ts";
import { AlreadyClosedError, ConnectionError } from "./errors/errors.ts";
import { ServiceSwitch } from "./failover/service-switch.ts";
import type { ServiceUrlProvider } from "./failover/service-url-provider.ts";
import { loaded } from "./kit/loaded.ts";
import { Waits } from "./kit/waits.ts";
import { FirstContact } from "./lookup/first-contact.ts";
import { ServiceLookup } from "./lookup/service-lookup.ts";
import type { MessageId } from "./messages/message-id.ts";
import { parseTopic } from "./messages/parse-topic.ts";
import type { SendOptions } from "./messages/producer-message.ts";
import { FailureLog } from "./observability/failure-log.ts";
import { Stalls } from "./observability/stalls.ts";
import { isPlainObject, isStrayArgument, trueOrFalse } from "./options/check-options.ts";
import { checkTls } from "./options/check-tls.ts";
import { Warnings } from "./options/warnings.ts";
import { type OpenSegments, openProducer } from "./producing/open-producer.ts";
import type { Producer } from "./producing/options/producer.ts";
import {
  type ProducerOptions,
  type ResolvedProducerOptions,
  resolveProducerOptions,
} from "./producing/options/producer-options.ts";
import {
  isDefinition,
  nameOf,
  producerOptionsOf,
  type TopicToRead,
  type TopicToWrite,
  type ValueToSend,
} from "./producing/options/topic-definition.ts";
import { Sender } from "./producing/sender.ts";
import { TopicProducer } from "./producing/topic-producer.ts";
import type { Reader } from "./reading/reader.ts";
import type { ReaderOptions } from "./reading/reader-options.ts";
import { openReader, TopicReader } from "./reading/topic-reader.ts";
import { SEGMENT_SUPPORT } from "./scalable/segment-support.ts";
import { openTableView, type TableView } from "./table-view/table-view.ts";
import type { TableViewOptions } from "./table-view/table-view-options.ts";
import type { Transaction, TransactionOptions } from "./transactions/transaction.ts";

/** An open producer or consumer. */
interface Opened {
  /** Returns the topics and partitions without a connection. */
  disconnected(): Disconnection[];
  close(): Promise<void>;
}

type Purpose = "send" | "letters";

const NOT_DRAINED: CloseResult = { drained: false };

/** Loads the code for scalable topics on demand, because few applications have them. */
const openSegments: OpenSegments = async (context, options, stats) => {
  const { TopicSegments } = await loaded(context.runtime, import("./scalable/topic-segments.ts"));
  return TopicSegments.open(context, options, stats);
};

/** The implementation of `PulsarClient` for all platforms. */
export class CoreClient implements AsyncDisposable {
  static {
    keepUnwrapped(CoreClient);
  }

  readonly #context: ClientContext;
  readonly #serviceUrlProvider: ServiceUrlProvider | undefined;
  readonly #open = new Set<Opened>();
  /** The consumers that still subscribe, and whose listeners can already run for the first partitions. */
  readonly #listening = new Set<Opened>();
  /** The producers that the client has opened by itself, and what for. */
  readonly #helpers = new WeakMap<Opened, Purpose>();
  readonly #log: LogLimiter;
  readonly #watch: BrokerWatch;
  /** Producers and consumers that are being opened. */
  readonly #opening = new Map<Promise<unknown>, { delaysReady(): boolean }>();
  readonly #waits: Waits;
  readonly #sender: Sender;
  readonly #subscriptions: SubscriptionQueue;
  /** Functions that reject the pending calls for new producers and consumers. */
  readonly #refusals = new Set<(error: AlreadyClosedError) => void>();
  readonly #status: StatusFeed;
  readonly #observer: ClientObserver | undefined;
  readonly #leavePage: (() => void) | undefined;
  #coordinators: TransactionCoordinators | undefined;
  #draining: Promise<CloseResult> | undefined;
  #closing: Promise<void> | undefined;

  /** Creates a client on a runtime. Throws a `PulsarError` for an invalid option. */
  constructor(options: PulsarClientOptions, runtime: ClientRuntime, identity?: PoolOptions["identity"]) {
    const o = resolveClientOptions(options);
    const { clock, network, random } = runtime;
    const waits = new Waits(clock);
    this.#waits = waits;
    this.#subscriptions = new SubscriptionQueue(clock);
    // Use the shorter time limit, so that the error of a timeout names the credentials as the cause.
    const credentialsMs = Math.min(o.connectionTimeoutMs, o.operationTimeoutMs);
    const bind = (authentication: Authentication | undefined): BoundAuthentication | undefined =>
      bindAuthentication(authentication, runtime, waits, credentialsMs);
    const { serviceUrlProvider, logger } = o;
    const first = serviceUrlProvider?.initial.authentication ?? o.authentication;
    const service = new CurrentService(o.serviceUrl, bind(first), checkTls(serviceUrlProvider?.initial.tls) ?? o.tls);
    this.#status = new StatusFeed(() => this.#currentStatus(), clock);
    const pool = new ConnectionPool({
      ...o,
      service,
      clock,
      network,
      random,
      identity,
      owner: this,
      onChange: this.#status.check,
    });
    serviceUrlProvider?.start(new ServiceSwitch({ ...o, runtime, logger, pool, service, bind }));
    this.#serviceUrlProvider = serviceUrlProvider;
    const memoryLimit = new MemoryLimit(o.memoryLimitBytes);
    o.telemetry?.memoryUsage(() => memoryLimit.usedBytes, o.memoryLimitBytes);
    if (o.tls !== undefined && serviceUrlProvider === undefined && !isTls(o.serviceUrl)) {
      logger.warn(`the option tls has no effect with ${o.serviceUrl.scheme}:// URLs`);
    }
    const firstContact = new FirstContact(service, clock, logger);
    this.#log = new LogLimiter(clock, logger);
    const stalls = new Stalls(clock, this.#log, o.telemetry);
    this.#watch = new BrokerWatch(clock, stalls, {
      isEmpty: () => this.#open.size === 0,
      disconnected: () => this.#needed().flatMap((open) => open.disconnected()),
      sends: () => [...this.#open].flatMap((open) => (open instanceof TopicProducer ? open.sends : [])),
    });
    let nextId = 0;
    this.#observer = runtime.observeCalls?.(this);
    this.#context = {
      observer: this.#observer,
      runtime,
      logger: o.logger,
      warnings: new Warnings(o.logger),
      onConnectionChange: (change) => {
        this.#watch.onChange(change);
        this.#status.check();
        o.onConnectionChange?.(change);
      },
      pool,
      service,
      lookup: new ServiceLookup(pool, runtime, service, { ...o, clock, firstContact }),
      siblings: new Map(),
      memoryLimit,
      spareBuffers: runtime.createSpareBuffers?.(o.memoryLimitBytes),
      receiveMemory: new MemoryLimit(o.memoryLimitBytes),
      unfinishedBatches: new Map(),
      chunkMemory: new MemoryLimit(o.memoryLimitBytes),
      operationTimeoutMs: o.operationTimeoutMs,
      maxPartitions: o.maxPartitions,
      telemetry: o.telemetry,
      stalls,
      failureLog: new FailureLog(this.#log),
      waits,
      turn: new Turn(clock),
      pace: new FailurePace(clock),
      nextId: () => nextId++,
    };
    this.#sender = new Sender(this.#context, (resolved) => this.#openHelper(resolved, "send"), o.producerIdleTimeoutMs);
    this.#leavePage = runtime.page?.observe(
      () => this.#flush(),
      () => this.reconnect(),
    );
    runtime.observeClient?.(this);
  }

  /** Not part of `PulsarClient`. The other entry points use it for timers of their own. */
  get runtime(): ClientRuntime {
    return this.#context.runtime;
  }

  /** Not part of `PulsarClient`. The other entry points use it for warnings of their own. */
  get warnings(): Warnings {
    return this.#context.warnings;
  }

  /** Not part of `PulsarClient`. It is the source of `status$`. */
  get statusFeed(): StatusFeed {
    return this.#status;
  }

  /** Not part of `PulsarClient`. Whether the service URL has proved to be right. */
  get hasConnected(): boolean {
    return this.#context.pool.isConnected || this.#context.pool.losses > 0;
  }

  #currentStatus(): ConnectionStatus {
    if (this.#closing !== undefined) return { connected: false, state: "closed" };
    const { pool } = this.#context;
    const isTrying = !pool.isConnected && (this.#opening.size > 0 || pool.isDialing);
    const error = this.#disconnected().find(({ error }) => error)?.error ?? (isTrying ? pool.lastError : undefined);
    if (error !== undefined) return { connected: false, state: "disconnected", error };
    if (this.#open.size === 0 && this.#isOpening) return { connected: false, state: "connecting" };
    return { connected: pool.isConnected, state: pool.isConnected ? "connected" : "idle" };
  }

  get #isOpening(): boolean {
    return [...this.#opening.values()].some((opening) => opening.delaysReady());
  }

  /** Sends what waits for a batch or a group. Each send reports its own failure. */
  #flush(): void {
    for (const consumer of this.#consumers()) consumer.flushAcknowledgements();
    void Promise.allSettled([...this.#open].map((open) => open instanceof TopicProducer && open.flush()));
  }

  get pendingBytes(): number {
    return this.#context.memoryLimit.usedBytes + this.#sender.waitingBytes;
  }

  createProducer<T = Uint8Array>(
    options: ProducerOptions<T, TopicToWrite<T>>,
    ...surplus: unknown[]
  ): Promise<Producer<T>> {
    this.#context.warnings.surplus("createProducer", surplus);
    return this.#create(() => {
      const resolved = resolveProducerOptions(producerOptionsOf(options), this.#context.runtime.codec.compressions);
      const key = isDefinition(options.topic) ? options.topic.key : undefined;
      // A standby can wait for as long as its service runs.
      return this.#track(this.#openProducer(Object.assign(resolved, { key })), () => resolved.queued.size === 0);
    });
  }

  #openProducer(options: ResolvedProducerOptions): Promise<TopicProducer> {
    return openProducer(this.#context, options, openSegments, (producer) => this.#remove(producer));
  }

  send<T = Uint8Array>(
    topic: TopicToWrite<T>,
    value: ValueToSend<T> | null,
    options?: SendOptions,
    surplus?: unknown,
  ): Promise<MessageId> {
    if (surplus !== undefined) this.#context.warnings.surplus("client.send", [surplus]);
    const sender = this.#sender;
    return (
      this.#observer?.step("send", value, sender.send.bind(sender, topic, value, options)) ??
      sender.send(topic, value, options)
    );
  }

  subscribe<T = Uint8Array>(options: ConsumerOptions<T, TopicToRead<T>>, ...rest: unknown[]): Promise<Consumer<T>> {
    const link = this.#linkOf("subscribe", rest, "pass a handler and its options to consumer.run");
    return this.#create(async () => {
      const resolved = resolveConsumerOptions(options);
      if (this.#draining !== undefined) throw new AlreadyClosedError("the client is draining");
      const starred = resolved.topics.find((topic) => topic.includes("*"));
      if (starred)
        this.#context.warnings.once(`${starred} is the name of one topic; pass a pattern as topicsPattern`, "*");
      const opening = this.#subscriptions.open(resolved, (onClosed) =>
        openConsumer(this.#context, resolved, {
          link,
          segments: SEGMENT_SUPPORT,
          openLetterProducer: (letters) => this.#letterProducer(letters),
          beginTransaction: (timeoutMs) => this.#beginTransaction(timeoutMs),
          onListening: this.#onListening,
          onClosed: (consumer) => {
            this.#remove(consumer);
            onClosed();
          },
        }),
      );
      const consumer = await this.#track(opening);
      if (this.#draining === undefined) return consumer as Consumer<T>;
      await consumer.close();
      throw new AlreadyClosedError("the client has begun to drain in the meantime");
    });
  }

  createReader<T = Uint8Array>(options: ReaderOptions<T, TopicToRead<T>>, ...rest: unknown[]): Promise<Reader<T>> {
    const link = this.#linkOf("createReader", rest, "pass a handler as the option readerListener");
    return this.#handOver(() => this.#openReader(options, false, link));
  }

  /** Returns the link that a stream passes after the options. Reports what an application passes there. */
  #linkOf(call: string, rest: readonly unknown[], advice: string): StreamLink | undefined {
    const link = linkOf(rest[0] as StreamLink | undefined);
    if (link === undefined) this.#context.warnings.surplus(call, rest, advice);
    return link;
  }

  #openReader<T>(
    options: ReaderOptions<T, TopicToRead<T>>,
    keepsKeys: boolean,
    link: StreamLink | undefined,
  ): Promise<Reader<T>> {
    return this.#call(async () => {
      const owner = { onListening: this.#onListening, onClosed: (consumer: Opened): void => this.#remove(consumer) };
      const opening = openReader(this.#context, options, SEGMENT_SUPPORT, owner, {
        keepsKeys,
        link,
      });
      const reader = await this.#whileOpen(opening, (late) => late.close());
      this.#add(reader.consumer);
      return reader as Reader<T>;
    });
  }

  createTableView<T = Uint8Array>(
    options: TableViewOptions<T, TopicToRead<T>>,
    ...rest: unknown[]
  ): Promise<TableView<T>> {
    const link = this.#linkOf("createTableView", rest, "pass a listener to the view's forEachAndListen");
    return this.#call(async () => {
      const { runtime, logger } = this.#context;
      return openTableView(options, (reader) => this.#openReader(reader, true, link), runtime.clock, logger, link);
    });
  }

  getPartitionsForTopic(
    topic: TopicToRead<unknown>,
    options?: { metadataAutoCreationEnabled?: boolean },
  ): Promise<string[]> {
    return this.#call(async () => {
      const name = parseTopic(nameOf(topic));
      const { metadataAutoCreationEnabled: _, ...unknown } = isPlainObject(options) ? options : {};
      if (typeof options === "function" || (options as unknown) === true || Object.keys(unknown).length > 0) {
        this.#context.warnings.ignored(
          "getPartitionsForTopic",
          options,
          "its only option is metadataAutoCreationEnabled",
        );
      }
      // The segments of a scalable topic are not partitions, because they change.
      if (name.scalable) return [name.toString()];
      const { lookup } = this.#context;
      const creates = trueOrFalse("metadataAutoCreationEnabled", options?.metadataAutoCreationEnabled, false);
      const count = await forCallerOf(retrying(this.#context, () => lookup.partitionCount(name.toString(), creates)));
      return count === 0 ? [name.toString()] : Array.from({ length: count }, (_, index) => name.partition(index));
    });
  }

  newTransaction(options?: TransactionOptions, ...surplus: unknown[]): Promise<Transaction> {
    this.#context.warnings.surplus("newTransaction", surplus, "use the transaction that it resolves with");
    return this.#create(async () => await forCallerOf(this.#beginTransaction(resolveTransactionTimeout(options))));
  }

  async #beginTransaction(timeoutMs: number): Promise<CoordinatedTransaction> {
    if (this.#coordinators?.areLeft !== false) this.#coordinators = new TransactionCoordinators(this.#context);
    const coordinators = this.#coordinators;
    const { clock } = this.#context.runtime;
    const requestedMs = clock.monotonicMs();
    const id = await coordinators.begin(timeoutMs).catch((error: unknown) => {
      if (!coordinators.areLeft) throw error;
    });
    if (id === undefined) return this.#beginTransaction(timeoutMs);
    return new CoordinatedTransaction(coordinators, clock, id, { timeoutMs, requestedMs });
  }

  reconnect(...surplus: unknown[]): void {
    this.#context.warnings.surplus("reconnect", surplus, "remove it");
    this.#context.pool.reconnect();
  }

  health(): ClientHealth {
    const state = this.#closing !== undefined ? "closed" : this.#draining !== undefined ? "draining" : "open";
    const disconnected = this.#disconnected();
    const isConnected = this.#needed().every((open) => open.disconnected().length === 0);
    this.#watch.check();
    const ready = state === "open" && isConnected && !this.#isOpening && !this.#context.stalls.isUnready;
    const blockedKeys = this.#consumers().flatMap((consumer) => consumer.blockedKeys());
    const stalls = this.#context.stalls.list();
    return {
      ready,
      state,
      disconnected,
      ...(blockedKeys.length > 0 ? { blockedKeys } : {}),
      ...(stalls.length > 0 ? { stalls } : {}),
    };
  }

  #disconnected(): Disconnection[] {
    const needed = new Set(this.#needed());
    return [...this.#open].flatMap((open) =>
      open.disconnected().filter(({ error }) => needed.has(open) || error instanceof ConnectionError),
    );
  }

  /** Leaves out the producers of letters, whose trouble stops only failed messages, and the idle ones of `send`. */
  #needed(): Opened[] {
    return [...this.#open].filter((open) => {
      const purpose = this.#helpers.get(open);
      return purpose === undefined || (purpose === "send" && !(open as TopicProducer).isIdle);
    });
  }

  close(options: DrainOptions): Promise<CloseResult>;
  close(options?: CloseOptions): Promise<void>;
  close(options?: CloseOptions, ...surplus: unknown[]): Promise<unknown> {
    this.#context.warnings.surplus("client.close", typeof options === "function" ? [options] : surplus);
    return observed(this.#observer, "close", () => this.#closeWith(options));
  }

  async #closeWith(options: CloseOptions | undefined): Promise<unknown> {
    const drainMs = resolveDrainMs(
      isStrayArgument(options, "drain") ? undefined : options,
      this.#context.operationTimeoutMs,
    );
    // A call without `drain` closes immediately, even while another call is still draining.
    const draining = drainMs === undefined ? undefined : this.#drained(drainMs);
    if (draining === undefined) this.#closing ??= this.#close();
    // Closing the connections ends every request that a silent broker has not answered.
    const { runtime, pool } = this.#context;
    const limit = draining && runtime.clock.setTimer((drainMs as number) + CLOSING_MS, () => void pool.close());
    const calls = await awaitingCalls();
    for (const consumer of this.#consumers()) consumer.stopWaitingFor(calls);
    const result = (await draining) ?? NOT_DRAINED;
    this.#closing ??= this.#close();
    await this.#closing;
    limit?.cancel();
    return result;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Resolves when the client is drained, but after `timeoutMs` at the latest. */
  #drained(timeoutMs: number): Promise<CloseResult> {
    if (this.#closing === undefined) this.#draining ??= this.#drain(timeoutMs);
    return within(this.#context.runtime.clock, timeoutMs, this.#draining ?? Promise.resolve(NOT_DRAINED));
  }

  /**
   * Drains and closes all consumers, and then waits until all sent messages are stored. Handlers may still send messages,
   * and use readers and table views, while the consumers drain.
   */
  async #drain(timeoutMs: number): Promise<CloseResult> {
    const drain = (consumers: SubscriptionConsumer[]): Promise<PromiseSettledResult<CloseResult>[]> =>
      Promise.allSettled(consumers.map((consumer) => consumer.close({ drain: true, timeoutMs })));
    const closed = await drain(this.#consumers().filter(({ isReader }) => !isReader));
    closed.push(...(await drain(this.#consumers().filter(({ isReader }) => isReader))));
    const hasOpened = await this.#sender.whenOpen();
    const flushing = [...this.#open].flatMap((open) => (open instanceof TopicProducer ? [open.flush()] : []));
    // Do not reject for failed sends. Each send's own promise reports the failure.
    const flushed = await Promise.allSettled(flushing);
    const drained =
      hasOpened &&
      closed.every((result) => result.status === "fulfilled" && result.value.drained) &&
      flushed.every((result) => result.status === "fulfilled");
    return { drained };
  }

  #consumers(): SubscriptionConsumer[] {
    return [...this.#listening, ...this.#open].filter((open) => open instanceof SubscriptionConsumer);
  }

  readonly #onListening = (consumer: SubscriptionConsumer, opened: Promise<void>): void => {
    this.#listening.add(consumer);
    opened.catch(() => this.#listening.delete(consumer));
    // The consumer has no message yet, and its listener must not start after the others have been drained.
    if (this.#closing !== undefined || (this.#draining !== undefined && !consumer.isReader)) void consumer.close();
  };

  async #close(): Promise<void> {
    this.#serviceUrlProvider?.close();
    this.#leavePage?.();
    this.#status.check();
    this.#context.stalls.close();
    const error = new AlreadyClosedError("the client was closed in the meantime");
    for (const refuse of [...this.#refusals]) refuse(error);
    // Close consumers first, because a running message listener may still send messages.
    await Promise.allSettled(this.#consumers().map((consumer) => consumer.close()));
    await this.#sender.close();
    await Promise.allSettled([...this.#open].map((open) => open.close()));
    this.#waits.end(error);
    await this.#context.pool.close();
    await Promise.allSettled(this.#opening.keys());
    this.#context.spareBuffers?.clear();
    this.#log.flush();
    this.#context.telemetry?.close();
  }

  async #track<T extends Opened>(opening: Promise<T>, delaysReady?: () => boolean): Promise<T> {
    const opened = await this.#whileOpen(opening, (late) => late.close(), delaysReady);
    this.#add(opened);
    return opened;
  }

  #add(opened: Opened): void {
    this.#listening.delete(opened);
    this.#open.add(opened);
    if (this.#closing === undefined) this.#watch.start();
  }

  #remove(closed: Opened): void {
    this.#listening.delete(closed);
    this.#open.delete(closed);
    this.#status.check();
  }

  /** Unlike `createProducer`, this still works while the client closes, because a running handler can need it. */
  async #openHelper(options: ResolvedProducerOptions, purpose: Purpose): Promise<TopicProducer> {
    const producer = await this.#openProducer(options);
    this.#helpers.set(producer, purpose);
    this.#add(producer);
    return producer;
  }

  /**
   * Resolves with the opened producer or consumer. If the client is closed in the meantime, rejects and calls
   * `closeLate` once the object has been opened.
   */
  async #whileOpen<T>(
    opening: Promise<T>,
    closeLate: (late: T) => Promise<void>,
    delaysReady = (): boolean => true,
  ): Promise<T> {
    const settled = opening.then(async (opened) => {
      if (this.#closing === undefined) return opened;
      await closeLate(opened);
      throw new AlreadyClosedError("the client was closed in the meantime");
    });
    this.#opening.set(settled, { delaysReady });
    this.#status.check();
    const refused = deferred<never>();
    this.#refusals.add(refused.reject);
    try {
      return await Promise.race([settled, refused.promise]);
    } catch (error) {
      throw forCaller(error);
    } finally {
      this.#refusals.delete(refused.reject);
      const forget = (): void => {
        this.#opening.delete(settled);
        this.#status.check();
      };
      settled.then(forget, forget);
    }
  }

  #letterProducer({ topic, initialSubscriptionName, schema }: LetterProducerOptions): Promise<TopicProducer> {
    const options = {
      topic,
      batchingEnabled: false,
      chunkingEnabled: true,
      blockIfQueueFull: true,
      ...(initialSubscriptionName === undefined ? {} : { initialSubscriptionName }),
      ...(schema === undefined ? {} : { schema }),
    };
    return this.#call(() => {
      const resolved = resolveProducerOptions(producerOptionsOf(options), this.#context.runtime.codec.compressions);
      return this.#whileOpen(
        this.#openHelper(resolved, "letters"),
        (late) => late.close(),
        () => false,
      );
    });
  }

  /** Runs a call of the application. Rejects with `AlreadyClosedError` if the client is closed. */
  #call<T>(call: () => Promise<T>): Promise<T> {
    const { pace } = this.#context;
    return this.#closing === undefined ? pace.run(call) : pace.reject(new AlreadyClosedError("the client is closed"));
  }

  #create<T>(call: () => Promise<T>): Promise<T> {
    return this.#handOver(() => this.#call(call));
  }

  /** Gives an observer to an object for the application. The client's own producers, readers and transactions have none. */
  #handOver<T>(open: () => Promise<T>): Promise<T> {
    const observer = this.#observer;
    if (observer === undefined) return open();
    return observer.open(async () => {
      const made = await open();
      const consumer = made instanceof TopicReader ? made.consumer : made;
      (made as { observer?: CallObserver }).observer =
        consumer instanceof SubscriptionConsumer ? observer.receiver(consumer) : observer.parts;
      return made;
    });
  }
}
