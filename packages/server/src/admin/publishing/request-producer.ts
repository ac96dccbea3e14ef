import {
  encodeEntry,
  type MessageMetadata,
  parseMetadata,
  type Schema,
  SchemaType,
  ServerError,
} from "@pulsewire/protocol";
import { BrokerError } from "../../broker/broker-error.ts";
import { oversizeOf } from "../../broker/limits/message-rules.ts";
import type { PublishLimits, RateWait } from "../../broker/limits/rate-wait.ts";
import type { AttachedProducer, ProducerSession, Publication } from "../../broker/topic/publishing/producer.ts";
import type { Topic } from "../../broker/topic/topic.ts";
import type { Position } from "../../managed-ledger/index.ts";

/** Publishes the messages of one HTTP request to one topic. */
export class RequestProducer implements ProducerSession {
  readonly remoteAddress = "HTTP";
  readonly clientVersion = "HTTP";
  open = true;
  /** The version of the schema. Empty without a schema. */
  schemaVersion: Uint8Array = new Uint8Array(0);
  readonly #delay: RateWait;
  readonly #maxMessageSize: number;
  #producer: AttachedProducer | undefined;
  #nextSequenceId = 0;
  /** The messages without a result, by sequence id and in the order in which they were published. */
  readonly #underWay = new Map<number, PromiseWithResolvers<Position>>();

  private constructor(delay: RateWait, maxMessageSize: number) {
    this.#maxMessageSize = maxMessageSize;
    this.#delay = delay;
  }

  /** Attaches a producer to a topic. The topic's publish rate extends the delay. Rejects with a `BrokerError`. */
  static async attach(topic: Topic, schema: Schema, delay: RateWait, maxMessageSize: number): Promise<RequestProducer> {
    const session = new RequestProducer(delay, maxMessageSize);
    const grant = await topic.addProducer({
      producerId: 0,
      // The broker generates a name, so that requests at the same time do not exclude each other.
      producerName: "",
      userProvidedName: false,
      epoch: 0,
      accessMode: 0,
      topicEpoch: undefined,
      metadata: {},
      // Plain bytes need no schema, and can go to a topic of any type.
      schema: schema.type === SchemaType.None ? undefined : schema,
      encrypted: false,
      initialSubscriptionName: undefined,
      session,
    });
    session.#producer = grant.producer;
    session.schemaVersion = grant.schemaVersion;
    return session;
  }

  /** Publishes a message. Rejects with a `BrokerError`. */
  publish(metadata: MessageMetadata, payload: Uint8Array): Promise<Position> {
    const entry = encodeEntry(metadata, payload);
    const oversize = oversizeOf(entry.length, this.#maxMessageSize, payload);
    if (oversize !== undefined) return Promise.reject(oversize);
    const producer = this.#producer as AttachedProducer;
    const sequenceId = this.#nextSequenceId++;
    const result = Promise.withResolvers<Position>();
    this.#underWay.set(sequenceId, result);
    producer.topic.publish({ producer, sequenceId, highestSequenceId: 0, metadata: parseMetadata(entry), entry });
    return result.promise;
  }

  close(): void {
    this.open = false;
    const producer = this.#producer as AttachedProducer;
    producer.topic.removeProducer(producer);
  }

  published({ sequenceId }: Publication, { ledgerId, entryId }: Position): void {
    this.#take(Number(sequenceId))?.resolve({ ledgerId, entryId });
  }

  publishFailed({ sequenceId }: Publication, code: ServerError, message: string): void {
    this.#take(Number(sequenceId))?.reject(new BrokerError(code, message));
  }

  publishDropped(): void {
    const [oldest] = this.#underWay.keys();
    const reason = "The topic was closed. The message may have been stored";
    if (oldest !== undefined) this.#take(oldest)?.reject(new BrokerError(ServerError.ServiceNotReady, reason));
  }

  throttle(delayMs: number, limits: PublishLimits): void {
    this.#delay.add(delayMs, limits);
  }

  closeProducer(): void {
    // The result of each message is reported separately.
  }

  async checkAlive(): Promise<boolean> {
    return this.open;
  }

  #take(sequenceId: number): PromiseWithResolvers<Position> | undefined {
    const result = this.#underWay.get(sequenceId);
    this.#underWay.delete(sequenceId);
    return result;
  }
}
