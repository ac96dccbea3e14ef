import { type CommandSendReceipt, ProducerAccessMode, type SchemaType, ServerError } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { Connection } from "../connection/connection.ts";
import { connectionLost, PulsarError, toPulsarError } from "../errors/errors.ts";

/** Options of `RemoteCluster.openProducer`. */
export interface EntryProducerOptions {
  /** The full name of the topic or partition. */
  readonly topic: string;
  /** The name of the producer. */
  readonly producerName: string;
  /** Incremented with each attempt, so that the producer replaces an earlier one. */
  readonly epoch: number;
  /**
   * Called with the ids in each receipt, in the order of the entries. `isDuplicate` is true if the broker has not stored
   * the entry, because it treats it as one that it already has.
   */
  onReceipt(sequenceId: number | bigint, highestSequenceId: number | bigint, isDuplicate: boolean): void;
  /**
   * Called for each entry that the broker rejects. A failure of the topic or its storage ends the producer instead.
   * Default: every error ends the producer.
   */
  onRejected?(error: PulsarError): void;
  /** Called once when the connection or the remote broker has ended the producer. Not called after `close`. */
  onClosed(error: PulsarError): void;
}

/** A schema as brokers store it. */
export interface EntrySchema {
  /** The number of the schema's type in Pulsar's protocol. */
  readonly type: number;
  /** The definition of the schema. */
  readonly data: Uint8Array;
  /** Metadata of the schema. */
  readonly properties: Readonly<Record<string, string>>;
}

/** Sends stored entries to a topic of another cluster. */
export interface EntryProducer {
  /** The id of the producer in the commands that `write` sends. */
  readonly producerId: number;
  /** `host:port` of the remote broker. */
  readonly remoteAddress: string;
  /** `host:port` of this side of the connection. */
  readonly localAddress: string;
  /** Maximum size of a payload in bytes. */
  readonly maxMessageSize: number;
  /** Writes a whole SEND frame in two pieces. The caller must not change their bytes afterwards. */
  write(head: Uint8Array, payload: Uint8Array): void;
  /** Registers a schema for the topic. Resolves with its version in the remote cluster. Rejects with a `PulsarError`. */
  registerSchema(schema: EntrySchema): Promise<Uint8Array>;
  /** Closes the producer. Never rejects: if the request fails, the producer ends with the connection. */
  close(): Promise<void>;
}

/** The implementation of `EntryProducer` on a connection to the topic's broker. */
export class ConnectedEntryProducer implements EntryProducer {
  readonly producerId: number;
  readonly #connection: Connection;
  readonly #topic: string;

  private constructor(connection: Connection, topic: string, producerId: number) {
    this.#connection = connection;
    this.#topic = topic;
    this.producerId = producerId;
  }

  /** Registers a producer on a connection to the topic's broker. Rejects with a `PulsarError`. */
  static async open(connection: Connection, producerId: number, options: EntryProducerOptions): Promise<EntryProducer> {
    const { topic, producerName, epoch } = options;
    connection.attachProducer(producerId, {
      onSendReceipt: ({ sequenceId, highestSequenceId = 0, messageId }: CommandSendReceipt) =>
        options.onReceipt(sequenceId, highestSequenceId, messageId !== undefined && messageId.ledgerId < 0),
      onSendError: ({ error: code, message }) => {
        const error = new PulsarError("UnknownError", `${topic}: the remote broker rejected a message: ${message}`);
        // After a failure of the topic or its storage, the entry may be stored, and no later one overtakes it.
        const isOutage = code === ServerError.PersistenceError || code === ServerError.ServiceNotReady;
        if (options.onRejected !== undefined && !isOutage) return options.onRejected(error);
        connection.detachProducer(producerId);
        options.onClosed(error);
      },
      onDetached: ({ error }) => options.onClosed(error),
    });
    const producer = new ConnectedEntryProducer(connection, topic, producerId);
    try {
      await connection.request(`creating a producer on ${topic}`, (requestId) => ({
        type: CommandType.PRODUCER,
        body: {
          topic,
          producerId,
          requestId,
          producerName,
          userProvidedProducerName: true,
          epoch,
          producerAccessMode: ProducerAccessMode.Shared,
        },
      }));
      if (connection.hasProducer(producerId)) return producer;
      throw connectionLost(`${topic}: the broker closed the producer`);
    } catch (error) {
      connection.detachProducer(producerId);
      // Close the producer that the broker may have created. It would block the next attempt.
      if (toPulsarError(error).code === "Timeout") await producer.close();
      throw error;
    }
  }

  get remoteAddress(): string {
    return this.#connection.remote;
  }

  get localAddress(): string {
    return this.#connection.localAddress;
  }

  get maxMessageSize(): number {
    return this.#connection.maxMessageSize;
  }

  write(head: Uint8Array, payload: Uint8Array): void {
    this.#connection.write(head, payload.length > 0 ? payload : undefined);
  }

  async registerSchema({ type, data, properties }: EntrySchema): Promise<Uint8Array> {
    const schema = {
      name: "",
      type: type as SchemaType,
      schemaData: data,
      properties: Object.entries(properties).map(([key, value]) => ({ key, value })),
    };
    const topic = this.#topic;
    const answer = await this.#connection.request(`registering a schema for ${topic}`, (requestId) => ({
      type: CommandType.GET_OR_CREATE_SCHEMA,
      body: { requestId, topic, schema },
    }));
    const { schemaVersion } = answer.body as { schemaVersion?: Uint8Array };
    return schemaVersion ?? new Uint8Array(0);
  }

  async close(): Promise<void> {
    const { producerId } = this;
    this.#connection.detachProducer(producerId);
    if (!this.#connection.open) return;
    try {
      await this.#connection.request(`closing a producer on ${this.#topic}`, (requestId) => ({
        type: CommandType.CLOSE_PRODUCER,
        body: { producerId, requestId },
      }));
    } catch {
      // The producer ends with the connection.
    }
  }
}
