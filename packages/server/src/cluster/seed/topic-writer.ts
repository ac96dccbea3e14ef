import { encodeEntry, type MessageMetadata, parseMetadata, type Schema, serverErrorName } from "@pulsewire/protocol";
import { oversizeOf } from "../../broker/limits/message-rules.ts";
import type { AttachedProducer, ProducerSession, Publication } from "../../broker/topic/publishing/producer.ts";
import type { Topic } from "../../broker/topic/topic.ts";

/** Number of messages that are written at the same time. */
const WINDOW = 1000;

/** Where a writer continues the work of an earlier one. */
export interface Continuation {
  readonly producerName: string;
  /** The number of messages that are already stored. The writer skips as many. */
  readonly stored: number;
}

/** A producer inside the server, which writes messages to a topic without a connection. */
export class TopicWriter implements ProducerSession {
  readonly remoteAddress = "internal";
  readonly clientVersion = "seed";
  open = true;
  /** The version of the schema. Empty without a schema. */
  schemaVersion: Uint8Array = new Uint8Array(0);
  #producer: AttachedProducer | undefined;
  #sequenceId = 0;
  #stored = 0;
  #underWay = 0;
  #failure: Error | undefined;
  #progress: PromiseWithResolvers<void> | undefined;

  /**
   * Attaches a writer to a topic. Rejects with a `BrokerError`.
   * @param schema The schema of the messages. Default: none.
   * @param continuation Default: the broker generates a name, and all messages are written.
   */
  static async attach(topic: Topic, schema?: Schema, continuation?: Continuation): Promise<TopicWriter> {
    const writer = new TopicWriter();
    const grant = await topic.addProducer({
      producerId: 0,
      producerName: continuation?.producerName ?? "",
      userProvidedName: continuation !== undefined,
      epoch: 0,
      accessMode: 0,
      topicEpoch: undefined,
      metadata: {},
      schema,
      encrypted: false,
      initialSubscriptionName: undefined,
      session: writer,
    });
    writer.#producer = grant.producer;
    writer.#stored = continuation?.stored ?? 0;
    writer.schemaVersion = grant.schemaVersion;
    return writer;
  }

  /**
   * Writes a message. Waits only while many others are in progress. Rejects if an earlier message has failed.
   * @param maxMessageSize Rejects with a `TypeError` if the message is too large for clients with this limit.
   */
  async write(
    metadata: Omit<MessageMetadata, "producerName" | "sequenceId">,
    payload: Uint8Array,
    maxMessageSize: number = Number.POSITIVE_INFINITY,
  ): Promise<void> {
    await this.#until(WINDOW - 1);
    const producer = this.#producer as AttachedProducer;
    const sequenceId = this.#sequenceId++;
    if (sequenceId < this.#stored) return;
    const entry = encodeEntry({ ...metadata, producerName: producer.name, sequenceId }, payload);
    const oversize = oversizeOf(entry.length, maxMessageSize, payload);
    if (oversize !== undefined) throw new TypeError(oversize.message);
    this.#underWay++;
    producer.topic.publish({ producer, sequenceId, highestSequenceId: 0, metadata: parseMetadata(entry), entry });
  }

  /** Waits until all messages are stored, and detaches from the topic. Rejects if a message has failed. */
  async close(): Promise<void> {
    try {
      await this.#until(0);
    } finally {
      this.open = false;
      const producer = this.#producer as AttachedProducer;
      producer.topic.removeProducer(producer);
    }
  }

  throttle(): void {
    // Write at full speed, because publish rates limit clients.
  }

  published(): void {
    this.#ended();
  }

  publishFailed(_publication: Publication, code: number, message: string): void {
    this.#ended(new Error(`${serverErrorName(code)}: ${message}`));
  }

  publishDropped(): void {
    this.#ended(new Error("the topic was closed while messages were written"));
  }

  closeProducer(): void {
    this.#failure ??= new Error("the topic was closed while messages were written");
    this.#progress?.resolve();
  }

  async checkAlive(): Promise<boolean> {
    return this.open;
  }

  async #until(underWayMax: number): Promise<void> {
    while (this.#underWay > underWayMax && this.#failure === undefined) {
      this.#progress = Promise.withResolvers();
      await this.#progress.promise;
    }
    if (this.#failure !== undefined) throw this.#failure;
  }

  #ended(failure?: Error): void {
    this.#underWay--;
    this.#failure ??= failure;
    this.#progress?.resolve();
  }
}
