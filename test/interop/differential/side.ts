import {
  type Consumer,
  type CryptoKeyReader,
  type Message,
  MessageId,
  type Producer,
  type ProducerOptions,
  type PulsarClient,
  PulsarError,
} from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";
import type { Outgoing, Step, Target } from "./step.ts";
import { type Stored, SubscriptionModel } from "./subscription-model.ts";
import type { Packing, Rules, Walk } from "./walk.ts";

export const SUBSCRIPTION = "walkers";
/** Redelivery after a negative acknowledgement, in ms: soon, so that walks are quick. */
const REDELIVERY_MS = 20;
/** Large enough for several chunks of `CHUNK_BYTES`. */
const CHUNKED_BYTES = 1_000;
const CHUNK_BYTES = 300;

export interface SideOptions {
  readonly name: string;
  readonly client: PulsarClient;
  readonly admin: PulsarAdmin;
  readonly topic: string;
  readonly walk: Walk;
  readonly rules: Rules;
  readonly keys: CryptoKeyReader;
  /** Called after each delivery. */
  readonly onDelivery: () => void;
}

/** One walk on one server: carries out steps with our client and records what the application gets. */
export class Side {
  readonly name: string;
  readonly model: SubscriptionModel;
  /** What went against a promise of Pulsar. */
  readonly problems: string[] = [];
  readonly #options: SideOptions;
  readonly #consumers = new Map<string, Consumer>();
  readonly #producers = new Map<Packing, Producer>();
  /** Highest sequence id that each producer had confirmed. */
  readonly #lastSequenceIds = new Map<Packing, number>();
  readonly #onRedeliveryAsked = new Map<Consumer<unknown>, () => void>();
  /** The latest delivery of each message. */
  readonly #messages = new Map<number, Message>();
  /** The acknowledgements of messages that have arrived again. */
  readonly #repeating: Promise<number>[] = [];
  /** Resolves when the latest consumer is open. Its listener can be called earlier. */
  #opened: Promise<void> = Promise.resolve();

  constructor(options: SideOptions) {
    this.#options = options;
    this.name = options.name;
    this.model = new SubscriptionModel(options.walk.type, options.rules);
  }

  /** Creates the subscription, at the start of the topic. */
  async begin(): Promise<void> {
    const { admin, topic, walk } = this.#options;
    if (!walk.createdByAdmin) await admin.topics.create(topic);
    await admin.subscriptions.create(topic, SUBSCRIPTION, "earliest");
  }

  async perform(step: Step): Promise<void> {
    const { model } = this;
    switch (step.do) {
      case "produce":
        return this.#produce(step.packing, step.messages);
      case "restart producer":
        await this.#producers.get(step.packing)?.close();
        this.#producers.delete(step.packing);
        return;
      case "transaction":
        return this.#transact(step);
      case "acknowledge":
        return this.#acknowledge(step.labels, step.copied);
      case "acknowledge cumulatively": {
        const consumer = this.#consumerOf(step.label);
        model.acknowledgeUpTo(step.label);
        return consumer.acknowledgeCumulative(this.#idOf(step.label, step.copied));
      }
      case "negatively acknowledge":
        return this.#negativelyAcknowledge(step.labels, step.copied);
      case "redeliver":
        model.redeliver(model.heldBy(step.consumer));
        return this.#consumer(step.consumer).redeliverUnacknowledgedMessages();
      case "open consumer":
        model.open(step.consumer);
        this.#opened = this.#open(step.consumer);
        return this.#opened;
      case "close consumer":
        model.close(step.consumer);
        await this.#consumer(step.consumer).close();
        this.#consumers.delete(step.consumer);
        return;
      case "seek":
        return this.#seek(step.to, step.copied);
      default:
        return this.#administer(step);
    }
  }

  /** Resolves when all messages that have arrived again are acknowledged again. */
  async acknowledgeRepeated(): Promise<void> {
    const labels = await Promise.all(this.#repeating.splice(0));
    if (labels.length > 0) this.model.acknowledge(labels);
  }

  async end(): Promise<void> {
    await this.#options.client.close();
  }

  async #administer(step: Extract<Step, { do: "unload" | "reset over REST" | "skip all over REST" }>): Promise<void> {
    const { admin, topic } = this.#options;
    if (step.do === "unload") {
      this.model.disconnectAll();
      this.model.forgetBatches();
      await admin.topics.unload(topic);
    } else if (step.do === "skip all over REST") {
      this.model.moveTo("latest");
      await admin.subscriptions.skipAll(topic, SUBSCRIPTION);
    } else {
      this.model.moveTo(step.to);
      const { to } = step;
      const id = typeof to === "number" ? this.#storedId(to) : MessageId[to === "earliest" ? to : "latest"];
      await admin.subscriptions.resetCursor(topic, SUBSCRIPTION, id);
    }
  }

  async #produce(packing: Packing, messages: readonly Outgoing[]): Promise<void> {
    const producer = await this.#producer(packing);
    this.model.onSending();
    const sending = messages.map(async ({ label, key, sequenceId }) => {
      const data = `${label}`.padEnd(PADDED_BYTES[packing] ?? 0, " ");
      const id = await producer.send({ data, key, ...(sequenceId === undefined ? {} : { sequenceId }) });
      return { label, key, id };
    });
    await producer.flush();
    const confirmed = await Promise.all(sending);
    const stored = confirmed.filter((_, i) => this.#isNew(packing, (messages[i] as Outgoing).sequenceId));
    this.problems.push(...this.model.onConfirmed(stored));
  }

  /** A message that arrives before the commit, or after an abort, counts as a message that is not in the topic. */
  async #transact({ packing, messages, labels, commits }: Extract<Step, { do: "transaction" }>): Promise<void> {
    const acks = labels.map((label) => [this.#consumerOf(label), this.#idOf(label, false)] as const);
    const producer = await this.#producer(packing);
    const transaction = await this.#options.client.newTransaction();
    const sending = messages.map(async ({ label, key }) => {
      return { label, key, id: await producer.send({ data: `${label}`, key, transaction }) };
    });
    await producer.flush();
    const sent = await Promise.all(sending);
    await Promise.all(acks.map(([consumer, id]) => consumer.acknowledge(id, { transaction })));
    if (commits) {
      this.model.onSending();
      this.model.acknowledge(labels);
      if (labels.length > 0) this.model.hasTransactionalAcks = true;
      await transaction.commit();
      this.problems.push(...this.model.onConfirmed(sent));
    } else {
      if (labels.length > 0) this.model.redeliver(labels);
      await transaction.abort();
    }
  }

  /** Deduplication drops a message whose id is not above the last one of its producer. */
  #isNew(packing: Packing, sequenceId: number | undefined): boolean {
    if (sequenceId === undefined) return true;
    if (sequenceId <= (this.#lastSequenceIds.get(packing) ?? -1)) return false;
    this.#lastSequenceIds.set(packing, sequenceId);
    return true;
  }

  async #producer(packing: Packing): Promise<Producer> {
    const open = this.#producers.get(packing);
    if (open !== undefined) return open;
    const { client, topic, keys } = this.#options;
    const producer = await client.createProducer({
      topic,
      producerName: packing.replace(" ", "-"),
      sendTimeoutMs: 0,
      ...packingOptions(packing, keys),
    });
    this.#producers.set(packing, producer);
    return producer;
  }

  async #open(name: string): Promise<void> {
    const { client, topic, walk, keys } = this.#options;
    const consumer = await client.subscribe({
      topic,
      subscription: SUBSCRIPTION,
      type: walk.type,
      initialPosition: "Latest",
      consumerName: name,
      receiverQueueSize: walk.receiverQueueSize,
      cryptoKeyReader: keys,
      ackReceiptEnabled: true,
      acknowledgmentGroupTimeMs: 0,
      batchIndexAckEnabled: true,
      negativeAckRedeliveryDelayMs: REDELIVERY_MS,
      interceptors: [{ onNegativeAcksSend: (asking) => this.#onRedeliveryAsked.get(asking)?.() }],
      batchReceivePolicy: { maxNumMessages: 5, timeoutMs: 5 },
      ...(walk.receiving === "listener" ? { messageListener: (m: Message) => this.#onMessage(name, m) } : {}),
    });
    this.#consumers.set(name, consumer);
    if (walk.receiving !== "listener") void this.#receive(name, consumer);
  }

  /** Takes everything that comes until the consumer is closed. */
  async #receive(name: string, consumer: Consumer): Promise<void> {
    const batches = this.#options.walk.receiving === "batch receive";
    try {
      for (;;) {
        const messages = batches ? await consumer.batchReceive() : [await consumer.receive()];
        for (const message of messages) this.#onMessage(name, message);
      }
    } catch (error) {
      if (!(error instanceof PulsarError && error.code === "AlreadyClosed")) this.problems.push(`${name}: ${error}`);
    }
  }

  #onMessage(consumer: string, message: Message): void {
    const label = Number(message.text());
    this.#messages.set(label, message);
    if (this.model.mayRepeat(label)) this.#onRepeated(consumer, message);
    else this.problems.push(...this.model.onDelivered({ label, consumer, redeliveryCount: message.redeliveryCount }));
    this.#options.onDelivery();
  }

  /** Acknowledges a message again, as an idempotent application does. */
  #onRepeated(name: string, message: Message): void {
    const label = Number(message.text());
    this.model.repeated.push(label);
    const acknowledging = this.#opened.then(() => this.#consumer(name).acknowledge(message));
    this.#repeating.push(
      acknowledging.catch((error: unknown) => this.problems.push(`${name}: ${error}`)).then(() => label),
    );
  }

  async #acknowledge(labels: readonly number[], copied: boolean): Promise<void> {
    const acks = labels.map((label) => [this.#consumerOf(label), this.#idOf(label, copied)] as const);
    this.model.acknowledge(labels);
    await Promise.all(acks.map(([consumer, id]) => consumer.acknowledge(id)));
  }

  /** Resolves when the broker was asked to redeliver: until then, closing a consumer would make it unnecessary. */
  async #negativelyAcknowledge(labels: readonly number[], copied: boolean): Promise<void> {
    const acks = labels.map((label) => [this.#consumerOf(label), this.#idOf(label, copied)] as const);
    this.model.redeliver(labels);
    const asked = [...new Set(acks.map(([consumer]) => consumer))].map(
      (consumer) => new Promise<void>((resolve) => this.#onRedeliveryAsked.set(consumer, resolve)),
    );
    for (const [consumer, id] of acks) consumer.negativeAcknowledge(id);
    await Promise.all(asked);
  }

  async #seek(to: Target, copied: boolean): Promise<void> {
    const [consumer] = this.#consumers.values();
    this.model.moveTo(to);
    const end = to === "earliest" ? MessageId.earliest : MessageId.latest;
    const id = typeof to === "number" ? this.#storedId(to) : end;
    const inclusive = typeof to === "number" || to === "last message";
    await consumer?.seek(copied ? MessageId.fromBytes(id.toBytes()) : id, { inclusive });
  }

  #consumer(name: string): Consumer {
    const consumer = this.#consumers.get(name);
    if (consumer === undefined) throw new Error(`${this.name}: consumer ${name} is not open`);
    return consumer;
  }

  #consumerOf(label: number): Consumer {
    return this.#consumer(this.model.holderOf(label) ?? "");
  }

  /** The id as the application got it, or a copy as from a database. */
  #idOf(label: number, copied: boolean): MessageId {
    const id = (this.#messages.get(label) as Message).messageId;
    return copied ? MessageId.fromBytes(id.toBytes()) : id;
  }

  #storedId(label: number): MessageId {
    return (this.model.log.find((stored) => stored.label === label) as Stored).id;
  }
}

/** Makes messages large enough to be split or compressed. */
const PADDED_BYTES: Partial<Record<Packing, number>> = { chunks: CHUNKED_BYTES, "compressed batch": 1024 };

/** A batch is closed by `flush`, so that both servers get the same entries. */
const ONE_BATCH = { batchingMaxPublishDelayMs: 60_000, batchingType: "Default" } as const;

function packingOptions(packing: Packing, cryptoKeyReader: CryptoKeyReader): Partial<ProducerOptions> {
  switch (packing) {
    case "single":
      return { batchingEnabled: false };
    case "batch":
      return ONE_BATCH;
    case "key batch":
      return { ...ONE_BATCH, batchingType: "KeyBased" };
    case "chunks":
      return { batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSize: CHUNK_BYTES };
    case "encrypted batch":
      return { ...ONE_BATCH, encryptionKeys: ["walk"], cryptoKeyReader };
    case "compressed batch":
      return { ...ONE_BATCH, compressionType: "LZ4" };
  }
}
