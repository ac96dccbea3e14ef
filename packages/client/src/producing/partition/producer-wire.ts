import type { CommandProducerSuccess } from "@pulsewire/protocol";
import type { Connection } from "../../connection/connection.ts";
import type { SchemaInfo } from "../../schema/schema-info.ts";
import type { Frame } from "./frame.ts";
import { type OwnSchema, ownSchema, registerSchema } from "./message-schemas.ts";
import type { PendingSend } from "./pending-send.ts";
import { type FrameSource, frameHead } from "./send-frame.ts";

/**
 * Writes the entries of one producer to its current connection. No answer shows whether a topic was created again, so each
 * attachment has its own name and schema versions.
 */
export class ProducerWire {
  /** The highest sequence id that this producer can have stored on the current cluster. */
  highestWritten = -1;
  #connection: Connection | undefined;
  #source: FrameSource;
  #bySchema = new WeakMap<OwnSchema, FrameSource>();
  #maxMessageSize = 0;

  constructor(source: FrameSource) {
    this.#source = source;
  }

  /** The connection the producer is registered with, or `undefined` before and during an attachment. */
  get connection(): Connection | undefined {
    return this.#connection;
  }

  /** The producer's fields in every frame. The broker assigns some of them. */
  get source(): FrameSource {
    return this.#source;
  }

  /** The largest payload that the broker accepts, in bytes. 0 before the first attachment. */
  get maxMessageSize(): number {
    return this.#maxMessageSize;
  }

  /** Starts using a connection after its broker has accepted the producer. */
  use(connection: Connection, { producerName, schemaVersion }: CommandProducerSuccess): void {
    // Brokers give a producer without a schema an empty version. Consumers would try to load it from the registry.
    this.#source = { ...this.#source, producerName, schemaVersion: schemaVersion?.length ? schemaVersion : undefined };
    this.#maxMessageSize = connection.maxMessageSize;
    this.#bySchema = new WeakMap();
    this.#connection = connection;
  }

  /** Registers a schema, and keeps its version for this attachment. Rejects with a `PulsarError`. */
  async register(topic: string, schema: OwnSchema, info: SchemaInfo = schema.info): Promise<void> {
    if (this.#connection === undefined) return;
    const bySchema = this.#bySchema;
    const schemaVersion = await registerSchema(this.#connection, topic, info);
    bySchema.set(schema, { ...this.#source, schemaVersion });
  }

  /** Returns the schema that must be registered before an entry can be written, if any. */
  missingSchema(send: PendingSend): OwnSchema | undefined {
    const schema = ownSchema(send.first);
    return schema === undefined || this.#bySchema.has(schema) ? undefined : schema;
  }

  /** Returns `source`, with the version of the entry's own schema if that is known. */
  sourceOf(send: PendingSend): FrameSource {
    const schema = ownSchema(send.first);
    return (schema && this.#bySchema.get(schema)) ?? this.#source;
  }

  /** Creates the head of an entry without chunks, unless it is up to date. */
  frame(send: PendingSend): void {
    const source = this.sourceOf(send);
    if (send.source === source) return;
    send.source = source;
    send.head = frameHead(send, send.body, source, undefined, send.seal);
  }

  /** Stops using the connection. */
  detach(): void {
    this.#connection = undefined;
  }

  /** Writes an entry. For a chunked message, writes only the chunks that can be sent now. */
  write(send: PendingSend): void {
    if (send.highestSequenceId > this.highestWritten) this.highestWritten = send.highestSequenceId;
    if (send.chunks === undefined) {
      this.frame(send);
      this.#write(send, send.head, send.body.length > 0 ? send.body : undefined);
    } else for (const chunk of send.chunks.begin()) this.writeChunk(chunk, send);
  }

  writeChunk({ head, body }: Frame, send: PendingSend): void {
    this.#write(send, head, body);
  }

  #write(send: PendingSend, head: Uint8Array, body: Uint8Array | undefined): void {
    this.#connection?.write(head, body);
    send.position = this.#connection?.writtenBytes ?? 0;
  }
}
