import type {
  MessageId,
  Producer,
  ProducerOptions,
  PulsarClient,
  Schema,
  SchemaInfo,
  TopicToWrite,
} from "@pulsewire/client";
import type { Cluster } from "../cluster.ts";
import { holdsJobs, topicToWrite } from "../topics/queues.ts";
import type { TopicRef } from "../topics/topic-name.ts";
import { mayNeedChunks, type OutgoingMessage, producerMessageOf } from "./outgoing.ts";

/** The number of messages, and of their bytes, that can wait for the broker's confirmation. */
const PENDING_MAX = 4000;
const PENDING_BYTES_MAX = 16 * 1024 * 1024;

/** The first message that the broker has not stored. */
export interface SendFailure {
  /** The number that the caller has given to the message. */
  readonly number: number;
  readonly error: unknown;
}

type Routing = Pick<ProducerOptions, "hashingScheme">;

/** Sends a stream of messages to a topic, in order and in constant memory. A job of a queue gets an entry of its own. */
export class TopicSender implements AsyncDisposable {
  readonly topic: string;
  /** The latest schema of the topic when the sender was opened. */
  readonly schema: SchemaInfo | undefined;
  /** The number of messages that the broker has confirmed. */
  confirmed = 0;
  lastId: MessageId | undefined;
  failure: SendFailure | undefined;
  /** Called when `failure` is set. */
  onFailure: (() => void) | undefined;
  readonly #client: PulsarClient;
  readonly #routing: Routing;
  readonly #allowsChunks: boolean;
  readonly #batches: boolean;
  readonly #batching: Producer;
  #chunking: Producer | undefined;
  #current: Producer;
  readonly #schemas = new Map<SchemaInfo, Schema<Uint8Array>>();
  #count = 0;
  /** The place of `lastId` among the sent messages. */
  #lastOrder = -1;
  #pending = 0;
  #pendingBytes = 0;
  #waiting: { readonly pendingMax: number; resolve(): void } | undefined;

  /** Connects to a topic, which the broker can create for this. Rejects with a `PulsarError`. */
  static async open(cluster: Cluster, topic: TopicRef, routing: Routing = {}): Promise<TopicSender> {
    const client = await cluster.client();
    const hasJobs = await holdsJobs(client, topic);
    const { producer, latest } = await openWithLatest(client, {
      ...routing,
      topic: await topicToWrite(topic, hasJobs),
      // One worker would get all jobs of a batch. In doubt, single entries cost only speed.
      batchingEnabled: hasJobs === false,
      // With sequence ids, a batch ends when the key changes. This keeps the order, and suits Key_Shared consumers.
      batchingType: "KeyBased",
      // A pipe delivers only a few hundred lines at a time.
      batchingMaxPublishDelayMs: 10,
    });
    return new TopicSender(client, topic.name, producer, latest, routing, {
      allowsChunks: topic.isPersistent && !hasJobs,
      batches: hasJobs === false,
    });
  }

  private constructor(
    client: PulsarClient,
    topic: string,
    producer: Producer,
    schema: SchemaInfo | undefined,
    routing: Routing,
    { allowsChunks, batches }: { readonly allowsChunks: boolean; readonly batches: boolean },
  ) {
    this.#routing = routing;
    this.#allowsChunks = allowsChunks;
    this.#batches = batches;
    this.topic = topic;
    this.schema = schema;
    this.#client = client;
    this.#batching = producer;
    this.#current = producer;
  }

  /**
   * Sends a message. If the result is a promise, await it before the next call. A message that the broker does not store
   * sets `failure`. Its schema must be `schema`, or one that `register` has accepted.
   */
  send(message: OutgoingMessage, number: number): Promise<void> | undefined {
    const bytes = message.data?.length ?? 0;
    const isLarge = mayNeedChunks(message) && this.#allowsChunks;
    if (this.#current !== (isLarge ? this.#chunking : this.#batching)) return this.#switchFor(message, number, isLarge);
    const sent = producerMessageOf(message);
    const order = this.#count++;
    // Only batches need the id, and it would keep a job with a long delay in the topic of its queue.
    if (this.#batches) sent.sequenceId = order;
    const { schema } = message;
    if (schema !== undefined && schema !== null && schema !== this.schema) sent.schema = this.#schemaOf(schema);
    this.#pending++;
    this.#pendingBytes += bytes;
    this.#current.send(sent).then(
      (id) => {
        this.confirmed++;
        // The two topics of a queue confirm independently.
        if (order > this.#lastOrder) this.lastId = id;
        this.#lastOrder = Math.max(order, this.#lastOrder);
        this.#settle(bytes);
      },
      (error: unknown) => {
        if (this.failure === undefined || number < this.failure.number) this.failure = { number, error };
        this.onFailure?.();
        this.#settle(bytes);
      },
    );
    const isFull = this.#pending >= PENDING_MAX || this.#pendingBytes >= PENDING_BYTES_MAX;
    return isFull ? this.#until(this.#pending >> 1) : undefined;
  }

  /** The number of messages that wait for the broker's confirmation. */
  get pending(): number {
    return this.#pending;
  }

  /** Resolves when each message is confirmed or has failed. */
  async settled(): Promise<void> {
    // A rejection of the flush is one of a message, which `failure` has.
    this.#current.flush().catch(() => undefined);
    await this.#until(0);
  }

  /**
   * Registers a schema as any producer does, unless the topic has it. Resolves with the latest schema before and after,
   * or with the error if the topic refuses it.
   */
  async register(
    info: SchemaInfo,
  ): Promise<{ before?: SchemaInfo | undefined; after?: SchemaInfo | undefined; refusal?: Error }> {
    const options = { topic: this.topic, lazyStartPartitionedProducers: true };
    const latest = async (): Promise<SchemaInfo | undefined> => {
      const opened = await openWithLatest(this.#client, options);
      await opened.producer.close();
      return opened.latest;
    };
    const before = await latest();
    try {
      await (await this.#client.createProducer({ ...options, schema: this.#schemaOf(info) })).close();
    } catch (error) {
      if (!/^(IncompatibleSchema|NotAllowedError)$/.test(String((error as { code?: unknown }).code))) throw error;
      return { refusal: error as Error };
    }
    return { before, after: await latest() };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#batching.close(), this.#chunking?.close()]);
  }

  /** Continues with the other producer when this one has no messages left, so that none is overtaken. */
  async #switchFor(message: OutgoingMessage, number: number, isLarge: boolean): Promise<void> {
    await this.settled();
    if (this.failure !== undefined) return;
    const options = {
      ...LIMITS,
      ...this.#routing,
      topic: this.topic,
      schema: rawSchema(this.schema),
      chunkingEnabled: true,
    };
    this.#chunking ??= await this.#client.createProducer(options);
    this.#current = isLarge ? this.#chunking : this.#batching;
    await this.send(message, number);
  }

  #schemaOf(info: SchemaInfo): Schema<Uint8Array> {
    return this.#schemas.getOrInsertComputed(info, () => rawSchema(info));
  }

  #until(pendingMax: number): Promise<void> | undefined {
    if (this.#pending <= pendingMax) return undefined;
    const earlier = this.#waiting;
    return new Promise((resolve) => {
      this.#waiting = {
        pendingMax: Math.min(pendingMax, earlier?.pendingMax ?? pendingMax),
        resolve() {
          earlier?.resolve();
          resolve();
        },
      };
    });
  }

  #settle(bytes: number): void {
    this.#pending--;
    this.#pendingBytes -= bytes;
    if (this.#waiting === undefined || this.#pending > this.#waiting.pendingMax) return;
    this.#waiting.resolve();
    this.#waiting = undefined;
  }
}

const LIMITS = { maxPendingMessages: PENDING_MAX, blockIfQueueFull: true };

/** Returns a schema that sends payloads as they are. */
function rawSchema(info: SchemaInfo | undefined): Schema<Uint8Array> {
  return { info, encode: (data) => data, decode: (data) => data };
}

/** Opens a producer with the latest schema of its topic. This needs neither the admin API nor the right to consume. */
async function openWithLatest(
  client: PulsarClient,
  options: ProducerOptions<Uint8Array, TopicToWrite<Uint8Array>>,
): Promise<{ producer: Producer; latest: SchemaInfo | undefined }> {
  let latest: SchemaInfo | undefined;
  const bind = (registered: SchemaInfo | undefined): Schema<Uint8Array> => {
    latest = registered?.type === "NONE" ? undefined : registered;
    return rawSchema(latest);
  };
  const producer = await client.createProducer({ ...LIMITS, ...options, schema: { ...rawSchema(undefined), bind } });
  return { producer, latest };
}
