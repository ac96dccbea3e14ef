import { deferred, isBytes } from "@pulsewire/runtime";
import type { Disconnection } from "../connection/disconnection.ts";
import type { ClientContext } from "../context/client-context.ts";
import { checkTransaction } from "../coordinators/coordinated-transaction.ts";
import { forCaller } from "../errors/caller-errors.ts";
import { type PulsarError, toPulsarError } from "../errors/errors.ts";
import { chainOf, type InterceptorChain } from "../kit/interceptor-chain.ts";
import type { MessageId } from "../messages/message-id.ts";
import type { ProducerMessage, VersionedMessage } from "../messages/producer-message.ts";
import type { ProducerStats, ProducerStatsRecorder } from "../observability/producer-stats.ts";
import { checkSchema } from "../schema/check-schema.ts";
import type { Schema } from "../schema/schema.ts";
import type { Producer } from "./options/producer.ts";
import type { ProducerInterceptor } from "./options/producer-interceptor.ts";
import type { KeyOf, ResolvedProducerOptions } from "./options/producer-options.ts";
import { MessageSchemas } from "./partition/message-schemas.ts";
import type { MessageTarget, ProducerPartitions } from "./producer-partitions.ts";
import { SharedTexts } from "./shared-texts.ts";
import { ValueWriter } from "./value-writer.ts";

/** Sends messages to one topic. Encodes their values, and passes them to the partition or segment of each. */
export class TopicProducer implements Producer<unknown> {
  readonly topic: string;
  readonly #context: ClientContext;
  readonly #partitions: ProducerPartitions;
  readonly #values: ValueWriter;
  readonly #key: KeyOf | undefined;
  /** Set after the first message with its own schema. */
  #schemas: MessageSchemas | undefined;
  readonly #interceptors: InterceptorChain<ProducerInterceptor> | undefined;
  readonly #stats: ProducerStatsRecorder;
  readonly #onClosed: (producer: TopicProducer) => void;
  /** Messages that wait until the topic has been added to their transaction. */
  readonly #joining = new Set<Promise<void>>();
  #closing: Promise<void> | undefined;

  constructor(
    context: ClientContext,
    options: ResolvedProducerOptions,
    partitions: ProducerPartitions,
    stats: ProducerStatsRecorder,
    onClosed: (producer: TopicProducer) => void,
  ) {
    this.topic = options.topic.toString();
    this.#interceptors = chainOf(options.interceptors, context.logger);
    this.#context = context;
    this.#partitions = partitions;
    this.#onClosed = onClosed;
    this.#stats = stats;
    // A router and telemetry get the encoded message, so its bytes must not share a buffer with others.
    const texts = options.messageRouter || context.telemetry ? undefined : new SharedTexts();
    this.#values = new ValueWriter(options.schema, this.topic, options.key, texts);
    this.#key = options.key;
    partitions.follow((count) =>
      this.#interceptors?.notify("onPartitionsChange", (i) => i.onPartitionsChange?.(this.topic, count)),
    );
  }

  get producerName(): string {
    return this.#partitions.name;
  }

  get lastSequenceId(): number {
    return this.#partitions.lastSequenceId;
  }

  get isConnected(): boolean {
    return this.disconnected().length === 0;
  }

  /** Returns the topics and partitions without a connection, except for those that start lazily. */
  disconnected(): Disconnection[] {
    return this.#partitions.disconnected().map((partition) => ({ ...partition, subscription: undefined }));
  }

  /** The error that has ended one of the partitions for good, if any. */
  get ended(): PulsarError | undefined {
    return this.#partitions.ended;
  }

  /** Whether no message is on its way. */
  get isIdle(): boolean {
    return this.#partitions.pendingMessages === 0 && this.#joining.size === 0;
  }

  stats(): ProducerStats {
    return this.#stats.snapshot(this.#context.runtime.clock.monotonicMs(), this.#partitions.pendingMessages);
  }

  get numberOfPartitions(): number {
    return this.#partitions.count;
  }

  send(message: ProducerMessage<unknown> | Uint8Array | string): Promise<MessageId> {
    const chain = this.#interceptors;
    return chain === undefined ? this.#send(message) : this.#sendIntercepted(message, chain);
  }

  /** The maximum number of pending messages of a partition. */
  get maxPendingMessages(): number {
    return this.#partitions.maxPendingMessages;
  }

  /** Resolves when a send may have room in all partitions. Returns `undefined` if it has room now. */
  whenRoom(): Promise<void> | undefined {
    return this.#partitions.whenRoom();
  }

  /** Sends a message with its own schema, or a message that waits behind one. */
  async #sendVersioned(
    message: ProducerMessage<unknown> | Uint8Array | string,
    schemas: MessageSchemas,
  ): Promise<MessageId> {
    const schema = checkSchema((message as Partial<ProducerMessage<unknown>> | undefined | null)?.schema);
    const rejection = this.#partitions.watchRejections();
    return schemas.send(schema, () => {
      // Reject this message too if its partition has timed out in the meantime. A timeout rejects all messages sent so
      // far.
      const rejected = rejection();
      return rejected === undefined ? this.#route(message) : Promise.reject(rejected);
    });
  }

  #send(message: ProducerMessage<unknown> | Uint8Array | string): Promise<MessageId> {
    const own = (message as Partial<ProducerMessage<unknown>> | undefined | null)?.schema;
    if (own !== undefined) this.#schemas ??= this.#createSchemas();
    const schemas = this.#schemas;
    if (schemas === undefined) return this.#route(message);
    const unknown = own !== undefined && schemas.versionOf(own as Schema<never, unknown>) === undefined;
    if (!unknown && schemas.waiting === undefined) return this.#route(message);
    return this.#sendVersioned(message, schemas).catch(this.#context.pace.reject);
  }

  /** Kept out of `#send`, because V8 allocates the context of a closure on each call, even if its branch is skipped. */
  #createSchemas(): MessageSchemas {
    return new MessageSchemas((info) => this.#partitions.registerSchema(info));
  }

  #route(message: ProducerMessage<unknown> | Uint8Array | string): Promise<MessageId> {
    try {
      const whole = this.#encodeValue(message);
      const target = this.#partitions.route(whole);
      return whole?.transaction === undefined ? target.send(whole) : this.#sendIn(whole, target);
    } catch (error) {
      return this.#context.pace.reject(error);
    }
  }

  /** Sends a message as part of its transaction. */
  #sendIn(message: ProducerMessage, target: MessageTarget): Promise<MessageId> {
    const transaction = checkTransaction(message.transaction);
    if (transaction === undefined) return target.send(message);
    target.reserve?.();
    const joined = deferred<void>();
    this.#joining.add(joined.promise);
    const done = (): void => {
      this.#joining.delete(joined.promise);
      joined.resolve();
    };
    const sent = transaction.produce(target.topic, () => {
      done();
      return target.send(message);
    });
    // Also stop waiting for a message that is rejected before it is sent.
    sent.catch(() => {
      done();
      target.cancel?.();
    });
    return sent.catch(this.#context.pace.reject);
  }

  #sendIntercepted(
    message: ProducerMessage<unknown> | Uint8Array | string,
    chain: InterceptorChain<ProducerInterceptor>,
  ): Promise<MessageId> {
    const bare = typeof message === "string" || isBytes(message);
    const given: ProducerMessage<unknown> = bare ? { data: message } : (message as ProducerMessage<unknown>);
    const picks = (i: ProducerInterceptor, m: ProducerMessage<unknown>): boolean => i.eligible?.(m) !== false;
    const changed = chain.pass("beforeSend", given, (i, m) => (picks(i, m) ? i.beforeSend?.(this, m) : undefined));
    const report = (id: MessageId | undefined, error: PulsarError | undefined): void =>
      chain.notify("onSendAcknowledgement", (i) => {
        if (picks(i, changed)) i.onSendAcknowledgement?.(this, changed, id, error);
      });
    return this.#send(changed === given ? message : (changed as ProducerMessage<unknown>)).then(
      (id) => {
        report(id, undefined);
        return id;
      },
      (error) => {
        report(undefined, toPulsarError(error));
        throw forCaller(error);
      },
    );
  }

  /** Encodes the value of a message. Returns anything that is not a message unchanged. */
  #encodeValue(message: ProducerMessage<unknown> | Uint8Array | string): ProducerMessage {
    if (typeof message === "string" || isBytes(message)) return this.#values.writeBare(message);
    const { schema } = (message ?? {}) as Partial<ProducerMessage<unknown>>;
    if (schema !== undefined) return this.#encodedBy(schema as Schema<never, unknown>, message);
    if (message?.value === undefined) return this.#values.writeRaw(message as ProducerMessage);
    return this.#values.write(message);
  }

  #encodedBy(schema: Schema<never, unknown>, message: ProducerMessage<unknown>): VersionedMessage {
    const { schema: _, ...rest } = message;
    const writer = new ValueWriter(schema, this.topic, this.#key);
    const encoded = writer.writeRaw(writer.write(rest as ProducerMessage<unknown>));
    return Object.assign(encoded, { schemaVersion: this.#schemas?.versionOf(schema) });
  }

  flush(): Promise<void> {
    return this.#context.pace.run(async () => {
      await this.#schemas?.waiting;
      await Promise.all(this.#joining);
      await this.#partitions.flush();
      // A producer that has ended has nothing to wait for.
      if (!this.isConnected) await this.#context.pace.wait();
    });
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    await this.#partitions.close();
    this.#interceptors?.notify("close", (i) => i.close?.());
    this.#onClosed(this);
  }
}
