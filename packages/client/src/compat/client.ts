import { type ClientRuntime, sharedRuntime } from "@pulsewire/runtime";
import { createNodeClientRuntime, openTls } from "@pulsewire/runtime/node";
import type { FullClient } from "../client.ts";
import type { CloseOptions, CloseResult, DrainOptions } from "../consuming/options/close-options.ts";
import type { PulsarClientOptions } from "../core/client-options.ts";
import { PulsarClient } from "../index.ts";
import type { ClientConfig, ConsumerConfig, ProducerConfig, ReaderConfig } from "./config.ts";
import { type Consumer, subscribe } from "./consumer.ts";
import { consumerOptions, readerOptions } from "./consumer-mapping.ts";
import { COMPAT, type Edition } from "./edition.ts";
import { innerOf, setInner } from "./inner.ts";
import { Listeners } from "./listeners.ts";
import { ignoredOptions, type LogHandler, loggerFrom, setLogHandler } from "./log.ts";
import { LogLevel } from "./log-level.js";
import { inBackground, ProcessHold } from "./process-hold.ts";
import { createProducer, type Producer } from "./producer.ts";
import { producerOptions } from "./producer-mapping.ts";
import { createReader, type Reader } from "./reader.ts";
import { done, settled } from "./result.ts";
import { SECURITY_OPTIONS, securityFrom } from "./security.ts";
import { serviceOf } from "./service.ts";
import type { Session, Wrapped } from "./session.ts";
import { accepted, anyIn, flagIn, functionIn, numberFrom, objectIn, present, textIn } from "./values.ts";

const OPTIONS = {
  ...SECURITY_OPTIONS,
  serviceUrl: anyIn,
  serviceUrlProvider: anyIn,
  authenticateRedirects: flagIn,
  redactPayloads: flagIn,
  operationTimeoutSeconds: numberFrom(1, 2 ** 31),
  connectionTimeoutMs: numberFrom(1),
  listenerName: textIn,
  log: functionIn,
  logLevel: numberFrom(0),
  messageListenerThreads: numberFrom(1),
  // These tune the official client, and change no result.
  ioThreads: anyIn,
  concurrentLookupRequest: anyIn,
  statsIntervalInSeconds: anyIn,
  useTls: flagIn,
  // The client options of a test cluster have it.
  runtime: (value: unknown) => (objectIn(objectIn(value)?.clock) === undefined ? undefined : (value as ClientRuntime)),
};

/**
 * A client with the API of the official `pulsar-client` package.
 *
 * @example
 * const client = new Client({ serviceUrl: "pulsar://localhost:6650" });
 * const producer = await client.createProducer({ topic: "orders" });
 * await producer.send({ data: Buffer.from("hello") });
 */
export class Client {
  /** Sets the function that receives the log messages of all clients. `null` disables logging. */
  static setLogHandler(logHandler: LogHandler | null): void {
    if (logHandler !== null && typeof logHandler !== "function") {
      throw new Error("Client log handler must be a function or null");
    }
    setLogHandler(logHandler ?? undefined);
  }

  /**
   * Creates a client, which connects on first use. Throws for an invalid option, such as `Invalid scheme: ...` for an
   * unknown scheme.
   */
  constructor(config: ClientConfig);
  /** @internal */
  constructor(config: ClientConfig, runtime: ClientRuntime | undefined, edition?: Edition);
  constructor(config: ClientConfig, runtime?: ClientRuntime, edition: Edition = COMPAT) {
    setInner(this, openClient(config, runtime, edition));
  }

  /** Creates a producer. Rejects with `Failed to create producer: ...`. */
  async createProducer(config: ProducerConfig): Promise<Producer> {
    const client = stateOf(this);
    const { edition, logger } = client.session;
    return createProducer(client, producerOptions(config, edition, ignoredOptions(logger, "a producer")));
  }

  /** Subscribes to one or more topics. Rejects with `Failed to create consumer: ...`. */
  async subscribe(config: ConsumerConfig): Promise<Consumer> {
    const client = stateOf(this);
    const options = consumerOptions(config, ignoredOptions(client.session.logger, "a consumer"));
    return subscribe(client, options, functionIn(config.listener));
  }

  /** Creates a reader. Rejects with `Failed to create reader: ...`. */
  async createReader(config: ReaderConfig): Promise<Reader> {
    const client = stateOf(this);
    const options = readerOptions(config, ignoredOptions(client.session.logger, "a reader"));
    return createReader(client, options, functionIn(config.listener));
  }

  /** Resolves with the names of a topic's partitions, or with the topic's own name if it has no partitions. */
  getPartitionsForTopic(topic: string): Promise<string[]> {
    const { core, session } = stateOf(this);
    const options = { metadataAutoCreationEnabled: session.edition.lookupCreatesTopics };
    // The official client treats a missing name as an empty one.
    const asking = core.getPartitionsForTopic(textIn(topic) ?? "persistent://", options);
    return settled(session.hold, "Failed to GetPartitionsForTopic", asking, (names) => names);
  }

  /** Closes all producers, consumers, readers and connections. */
  close(): Promise<null> {
    const { core, session } = stateOf(this);
    return done(session.hold, "Failed to close client", core.close());
  }
}

function stateOf(client: Client): Wrapped<PulsarClient> {
  return innerOf(client) as Wrapped<PulsarClient>;
}

function openClient(config: ClientConfig, given: ClientRuntime | undefined, edition: Edition): Wrapped<PulsarClient> {
  if (typeof config?.log === "function") setLogHandler(config.log);
  const logger = loggerFrom(OPTIONS.logLevel(config?.logLevel) ?? LogLevel.INFO);
  const onIgnored = ignoredOptions(logger, "a client");
  const c = accepted(OPTIONS, config, onIgnored);
  if (c.useTls !== undefined) onIgnored("useTls", "the scheme of the service URL decides whether to use TLS");
  const securityOf = securityFrom(c, edition, (files, names) => openTls(files, logger, names), onIgnored);
  const service = serviceOf(config, securityOf);

  const ofTest = given ?? c.runtime ?? sharedRuntime(c.serviceUrl);
  const runtime = ofTest ?? createNodeClientRuntime();
  const hold = new ProcessHold(ofTest === undefined ? runtime.clock : undefined);
  const { messageListenerThreads: usual } = edition.defaults;
  const threads = usual === undefined ? undefined : (c.messageListenerThreads ?? usual);
  const listeners = new Listeners({
    clock: runtime.clock,
    logger: () => (core as FullClient).clientLogger,
    hold,
    threads,
  });
  const session = { edition, logger, hold, listeners };
  const core: PulsarClient = new SessionClient(session, {
    ...service,
    runtime: ofTest ?? inBackground(runtime),
    logger,
    // The official client limits only the number of messages.
    memoryLimitBytes: 0,
    ...present({
      authenticateRedirects: c.authenticateRedirects,
      redactPayloads: c.redactPayloads,
      operationTimeoutMs: c.operationTimeoutSeconds && c.operationTimeoutSeconds * 1000,
      connectionTimeoutMs: c.connectionTimeoutMs,
      // The HTTP lookup of the official client does not name a listener.
      listenerName: /^https?:/i.test(service.serviceUrl ?? "") ? undefined : c.listenerName,
    }),
  });
  return { core, session };
}

/** Ends the session when it closes, whichever of the two APIs closes it. */
class SessionClient extends PulsarClient {
  readonly #session: Session;

  constructor(session: Session, options: PulsarClientOptions) {
    super(options);
    this.#session = session;
  }

  override close(options: DrainOptions): Promise<CloseResult>;
  override close(options?: CloseOptions): Promise<void>;
  override async close(options?: CloseOptions): Promise<unknown> {
    // While the client drains, its listeners finish the messages that they have.
    if (options?.drain !== true) this.#session.listeners.stop();
    const result = await super.close(options);
    this.#session.hold.close();
    return result;
  }
}
