import { Logger, type LoggerService } from "@nestjs/common";
import {
  type ConsumerDeserializer,
  type ConsumerSerializer,
  type CustomTransportStrategy,
  type MessageHandler,
  Server,
} from "@nestjs/microservices";
import { shareIdentity } from "@pulsewire/runtime";
import type { Observable } from "rxjs";
import { resolveRunOptions } from "../consuming/options/run-options.ts";
import { AlreadyClosedError } from "../errors/errors.ts";
import type { PulsarClient } from "../index.ts";
import { ErrorReport } from "../kit/error-report.ts";
import { checkObject, delay } from "../options/check-options.ts";
import { Connection, type PulsarEvents, type PulsarStatus, type PulsarTransportOptions } from "./connection.ts";
import { keepHandlerErrors } from "./handler-errors.ts";
import { Topics } from "./patterns.ts";
import type { PulsarContext } from "./pulsar-context.ts";
import { RouteConsumer } from "./route-consumer.ts";
import { type Handler, type PulsarHandlerOptions, type Route, routesOf } from "./routes.ts";
import { checkCoders } from "./serializers.ts";
import { Shutdown } from "./shutdown.ts";

/**
 * The id of this transport. In an application with several transports, it keeps a handler from the others.
 *
 * @example
 * EventPattern("orders", PULSAR_TRANSPORT, { concurrency: 10 })
 */
export const PULSAR_TRANSPORT: symbol = Symbol.for("@pulsewire/client/nestjs");

const DRAIN_MS = 20_000;

/** Options of `ServerPulsar`. The options of handlers, such as `subscription`, are the defaults of all handlers but those of queues. */
export interface ServerPulsarOptions extends PulsarTransportOptions, PulsarHandlerOptions {
  /**
   * Time limit in ms for running handlers at shutdown. The broker delivers unfinished messages again. Default 20,000, or
   * until the running jobs of a queue reach their `handlerTimeoutMs`.
   */
  drainTimeoutMs?: number;
  /** Turns `{ id, response, err, isDisposed }` into the value of a reply. Bytes are sent as they are. */
  serializer?: ConsumerSerializer;
  /**
   * Turns the value of a message into `{ pattern, data }`, of which the handler receives `data`. It gets the bytes if
   * they cannot be decoded. Its second argument has the topic as `channel`, and the `message`.
   */
  deserializer?: ConsumerDeserializer;
}

/**
 * Subscribes to the topic of each `@EventPattern` and `@MessagePattern`. Acknowledges an event once its handlers have
 * succeeded, and a request once it is answered. Import `PulsarModule` as well.
 *
 * @example
 * const strategy = new ServerPulsar({ client: { serviceUrl }, subscription: "billing" });
 * const app = await NestFactory.createMicroservice(AppModule, { strategy });
 */
export class ServerPulsar extends Server implements CustomTransportStrategy {
  static {
    shareIdentity(ServerPulsar, "ServerPulsar");
  }

  /** Is `PULSAR_TRANSPORT`, unless the application sets another id to tell two servers apart. */
  override transportId: symbol = PULSAR_TRANSPORT;
  /** Tells Nest that the transport itself logs the failures of event handlers. */
  override readonly propagatesEventHandlerErrors: boolean = true;
  /** Receives the log of the transport and its client. */
  protected override readonly logger: LoggerService = new Logger("ServerPulsar");
  readonly #coders: Pick<ServerPulsarOptions, "serializer" | "deserializer">;
  readonly #defaults: PulsarHandlerOptions;
  readonly #topics: Topics;
  readonly #drainTimeoutMs: number | undefined;
  readonly #connection: Connection;
  readonly #handlers: Handler[] = [];
  readonly #consumers: RouteConsumer[] = [];
  #closing: Promise<void> | undefined;

  /** Creates the server. Throws `InvalidConfigurationError` for an invalid option; `listen` checks those of handlers. */
  constructor(options: ServerPulsarOptions) {
    super();
    checkObject(options, "ServerPulsar needs options with a client");
    checkCoders(options);
    const { client, namespace, drainTimeoutMs, serializer, deserializer, ...defaults } = options;
    this.#coders = options;
    this.#defaults = defaults;
    this.#topics = new Topics(namespace);
    this.#drainTimeoutMs = drainTimeoutMs === undefined ? undefined : delay("drainTimeoutMs", drainTimeoutMs, DRAIN_MS);
    this.#connection = new Connection(options, this.logger);
    keepHandlerErrors();
  }

  /** Emits the current status and its changes. */
  override get status(): Observable<PulsarStatus> {
    return this.#connection.status;
  }

  /** Adds a listener for an event of `PulsarEvents`. */
  override on<Event extends keyof PulsarEvents>(event: Event, callback: PulsarEvents[Event]): void;
  override on(event: never, callback: never): void;
  override on(event: keyof PulsarEvents, callback: PulsarEvents["error"]): void {
    this.#connection.on(event, callback);
  }

  /** Returns the `PulsarClient`. Throws `InvalidConfigurationError` before `listen`. */
  override unwrap<T = PulsarClient>(): T {
    return this.#connection.unwrap("listen") as T;
  }

  /** Registers a handler. Nest calls it for each pattern. Throws a `PulsarError` if the pattern cannot name a topic. */
  override addHandler(pattern: unknown, callback: MessageHandler, isEventHandler = false, extras: object = {}): void {
    this.#handlers.push({ pattern, callback, isEventHandler, options: extras });
    // Nest chains the handlers that it is given, and some versions then lose the error of one. So it gets a stand-in.
    const standIn: MessageHandler = (data, context) => callback(data, context);
    const route = typeof pattern === "string" ? pattern : this.#topics.of(pattern).name;
    super.addHandler(route, standIn, isEventHandler, extras);
  }

  /** Subscribes and starts the handlers. Calls back with the error if one of the subscriptions fails. */
  override async listen(callback: (error?: unknown) => void): Promise<void> {
    this.#closing = undefined;
    try {
      await this.#start();
    } catch (error) {
      await this.close();
      return callback(error);
    }
    callback();
  }

  /** Leaves new messages to other instances, waits for the running handlers and their acknowledgements, and closes. */
  override close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #start(): Promise<void> {
    const routes = routesOf(this.#handlers, this.#defaults, this.#topics);
    this.#connection.open();
    // No handler starts before all subscriptions exist, because it may emit an event for another one.
    for (const route of routes) {
      const consumer = await this.#subscribe(route);
      if (this.#closing !== undefined) {
        await consumer.close(this.#drainMsOf([consumer]));
        throw new AlreadyClosedError("the server was closed while it subscribed");
      }
      this.#consumers.push(consumer);
      resolveRunOptions("run", consumer.handle, route.run);
    }
    for (const consumer of this.#consumers) this.#run(consumer);
    this.#connection.setStatus("connected");
  }

  async #subscribe(route: Route): Promise<RouteConsumer> {
    const client = this.#connection.open();
    const { clock } = this.#connection.runtime;
    return new RouteConsumer({
      route,
      client,
      consumer: await client.subscribe(route.consumer),
      topics: this.#topics,
      coders: this.#coders,
      clock,
      log: this.#connection.log,
      toPackets: (stream, respond) => this.send(stream, respond),
      withHooks: (context, work) => this.#withHooks(context, work),
    });
  }

  #run(consumer: RouteConsumer): void {
    const { topic, consumer: options } = consumer.route;
    consumer.run().catch((error: unknown) => {
      this.#connection.announceLostSubscription();
      this.#connection.report(`${topic.name}: the subscription ${options.subscription} has ended`, error);
      this.#connection.setStatus("disconnected");
      // An attached consumer would keep messages from the other instances.
      return consumer.close(this.#drainMsOf([consumer]));
    });
  }

  /** Runs a handler between the hooks that instrumentation can set. */
  #withHooks(context: PulsarContext, work: () => Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      const end = (): void => this.onProcessingEndHook?.(this.transportId, context);
      const done = (): Promise<void> =>
        (this.onProcessingEndHook === undefined ? work() : work().finally(end)).then(resolve, reject);
      Promise.resolve(this.onProcessingStartHook(this.transportId, context, done)).catch(reject);
    });
  }

  #drainMsOf(consumers: readonly RouteConsumer[]): number {
    return this.#drainTimeoutMs ?? Math.max(DRAIN_MS, ...consumers.map(({ drainMs }) => drainMs));
  }

  async #close(): Promise<void> {
    const connection = this.#connection;
    let timeoutMs = this.#drainMsOf(this.#consumers);
    if (this.#consumers.length > 0) {
      connection.announceDrain();
      const serve = (route: Route): Promise<RouteConsumer | undefined> => this.#serveAtShutdown(route);
      const shutdown = new Shutdown(this.#consumers.splice(0), { clock: connection.runtime.clock, timeoutMs, serve });
      await shutdown.run();
      timeoutMs = shutdown.remainingMs;
    }
    await Promise.allSettled([connection.close({ drain: true, timeoutMs })]);
  }

  async #serveAtShutdown(route: Route): Promise<RouteConsumer | undefined> {
    try {
      const consumer = await this.#subscribe(route);
      this.#run(consumer);
      return consumer;
    } catch (error) {
      if (!(error instanceof AlreadyClosedError)) {
        const { summary } = new ErrorReport(error, this.#connection.log.redaction);
        this.logger.warn(`${route.topic.name}: cannot answer requests during the shutdown: ${summary}`);
      }
      return undefined;
    }
  }
}
