import type { ClientRuntime } from "@pulsewire/runtime";
import { MessageId } from "../../messages/message-id.ts";
import type { TopicDefinition } from "../../producing/options/topic-definition.ts";
import type { Reader } from "../../reading/reader.ts";
import { readerFor } from "../../schema/negotiator.ts";
import type { Schema } from "../../schema/schema.ts";
import type { SchemaInfo } from "../../schema/schema-info.ts";
import type { Admin } from "../inspection/cluster.ts";
import { type OutgoingMessage, producerMessageOf } from "../inspection/outgoing.ts";
import type { Position } from "../inspection/positions.ts";
import { type Undecoded, withWriter } from "../inspection/read-message.ts";
import type { TopicRef } from "../inspection/topic-name.ts";
import type { QueueCluster } from "./queue-access.ts";
import type { QueueAdminOptions } from "./queue-admin-options.ts";

/** A copy above this size in bytes is compressed, because its job may have fitted into a message only that way. */
const UNCOMPRESSED_BYTES_MAX = 64 * 1024;

type Definition = Pick<TopicDefinition<never, unknown>, "schema" | "options">;

/** Reads and copies jobs with the schema, the keys and the compression of their queue's definition. */
export class DefinedAccess implements QueueCluster {
  readonly admin: Admin;
  /** The clock of the client, which a test cluster can move. */
  readonly clock: QueueCluster["clock"];
  readonly #client: QueueAdminOptions["client"];
  readonly #schema: Schema<never, Undecoded>;
  readonly #options: Definition["options"];

  constructor({ schema, options }: Definition, { client, admin }: QueueAdminOptions) {
    this.admin = admin;
    this.clock = (Reflect.get(client, "runtime") as ClientRuntime).clock;
    this.#client = client;
    this.#schema = withWriter({ ...verbatim(), ...(schema && { readerFor: (writer) => readerFor(schema, writer) }) });
    this.#options = options;
  }

  async client(): Promise<QueueAdminOptions["client"]> {
    return this.#client;
  }

  openReader(topic: string, first: Position, receiverQueueSize: number): Promise<Reader<Undecoded>> {
    const { cryptoKeyReader, encryptionKeys } = this.#options;
    return this.#client.createReader({
      topic,
      schema: this.#schema,
      startMessageId: MessageId.of(first),
      startMessageIdInclusive: true,
      receiverQueueSize,
      // Jobs can finish, and be deleted, while they are read.
      onGap: () => undefined,
      cryptoFailureAction: "CONSUME",
      // A job that it has decrypted must not be copied without encryption.
      ...(cryptoKeyReader && encryptionKeys && { cryptoKeyReader }),
    });
  }

  async send(
    topic: TopicRef,
    copies: readonly OutgoingMessage[],
    onSent: (copy: OutgoingMessage) => void,
  ): Promise<void> {
    const { compressionType, cryptoKeyReader, encryptionKeys } = this.#options;
    for (const [info, alike] of Map.groupBy(copies, ({ schema }) => schema ?? undefined)) {
      const hasLargeJob = alike.some(({ data }) => (data?.length ?? 0) > UNCOMPRESSED_BYTES_MAX);
      await using producer = await this.#client.createProducer({
        topic: topic.name,
        schema: verbatim(info),
        blockIfQueueFull: true,
        batchingEnabled: false,
        compressionType: compressionType ?? (hasLargeJob ? "ZLIB" : "NONE"),
        ...(cryptoKeyReader && encryptionKeys && { cryptoKeyReader, encryptionKeys }),
      });
      const sending = alike.map(async (copy) => {
        await producer.send(producerMessageOf(copy));
        onSent(copy);
      });
      await Promise.allSettled(sending);
      await Promise.all(sending);
    }
  }
}

/** Returns a schema that leaves payloads as they are. */
function verbatim(info?: SchemaInfo): Schema<Uint8Array> {
  return { info, encode: (data) => data, decode: (data) => data };
}
