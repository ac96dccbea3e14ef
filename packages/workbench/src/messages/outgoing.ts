import type { MessageId, ProducerOptions } from "@pulsewire/client";
import type { StoredSchema } from "@pulsewire/client/admin";
import { copyOf, type OutgoingMessage, producerMessageOf } from "@pulsewire/client/inspection/outgoing";
import { type AvroType, indentedJson, parseAvro, parseWrittenJson } from "@pulsewire/schemas";
import type { Cluster } from "../cluster.ts";
import { CONSOLE_SUBSCRIPTION } from "../topics/own-subscriptions.ts";
import { holdsJobs, topicToWrite } from "../topics/queues.ts";
import type { TopicRef } from "../topics/topic-name.ts";
import { schemaInfoOf } from "./line-schema.ts";
import { loadProtobuf, protobufFormat } from "./protobuf-format.ts";
import { jsonOf, type SeenMessage, textOf } from "./seen-message.ts";
import { loadCodec } from "./value-codec.ts";

export { copyOf, type OutgoingMessage, producerMessageOf };

/** Larger messages gain nothing from batches, and may need chunks. A producer cannot have both. */
const BATCHED_BYTES_MAX = 64 * 1024;

export function mayNeedChunks({ data }: OutgoingMessage): boolean {
  return (data?.length ?? 0) > BATCHED_BYTES_MAX;
}

type Compression = NonNullable<ProducerOptions["compressionType"]>;

/**
 * Sends messages in order. Resolves with their ids. Rejects if the topic does not accept one, after `onSent` has been
 * called for each message that the broker has confirmed.
 * @param jobCompression Applies if a queue gets large jobs, which cannot have chunks.
 */
export async function sendAll(
  cluster: Cluster,
  topic: TopicRef,
  messages: readonly OutgoingMessage[],
  onSent?: (message: OutgoingMessage) => void,
  jobCompression: Compression = "NONE",
): Promise<string[]> {
  const ids: string[] = [];
  for (let start = 0; start < messages.length; start = ids.length) {
    const { schema } = messages[start] as OutgoingMessage;
    let end = start + 1;
    while (end < messages.length && messages[end]?.schema === schema) end++;
    const alike = messages.slice(start, end);
    for (const id of await sendWith(cluster, topic, schema, alike, onSent, jobCompression)) ids.push(String(id));
  }
  return ids;
}

/** Sends one message. Resolves with its id, which has a `jobId` if the topic is a queue. */
export async function sendOne(cluster: Cluster, topic: TopicRef, message: OutgoingMessage): Promise<MessageId> {
  const [id] = await sendWith(cluster, topic, message.schema, [message], undefined, "NONE");
  return id as MessageId;
}

async function sendWith(
  cluster: Cluster,
  topic: TopicRef,
  info: OutgoingMessage["schema"],
  messages: readonly OutgoingMessage[],
  onSent: ((message: OutgoingMessage) => void) | undefined,
  jobCompression: Compression,
): Promise<MessageId[]> {
  const { autoProduceSchema, bytesSchema } = await import("@pulsewire/client");
  const { avroFormat } = await import("./avro-format.ts");
  const client = await cluster.client();
  const hasJobs = await holdsJobs(client, topic);
  await using producer = await client.createProducer({
    topic: await topicToWrite(topic, hasJobs),
    schema:
      info === undefined
        ? autoProduceSchema(avroFormat, protobufFormat(await loadProtobuf()))
        : { ...bytesSchema(), info: info ?? undefined },
    properties: { application: CONSOLE_SUBSCRIPTION },
    blockIfQueueFull: true,
    maxPendingMessages: 1000,
    // A batch with several keys would go to a single Key_Shared consumer.
    batchingEnabled: false,
    // Pulsar can stop delivering if workers hold parts of a job.
    chunkingEnabled: topic.isPersistent && !hasJobs,
    compressionType: hasJobs && messages.some(mayNeedChunks) ? jobCompression : "NONE",
  });
  const sending = messages.map(async (message) => {
    const { data, ...rest } = producerMessageOf(message);
    // The schema checks a value, but not a payload.
    const id = await producer.send(data === null ? { ...rest, data } : { ...rest, value: data as Uint8Array });
    onSent?.(message);
    return id;
  });
  await Promise.allSettled(sending);
  return await Promise.all(sending);
}

/** Returns the value of a message as a text from which `encodeText` makes the same value again. */
export function editableText(message: Pick<SeenMessage, "content" | "data" | "schema">): string {
  const { content, data, schema } = message;
  if (content.kind !== "value")
    return schema?.type === "AVRO" && content.kind === "text" ? JSON.stringify(content.text) : textOf(message);
  if (schema !== undefined && !/^(JSON|NONE|BYTES)$/.test(schema.type)) return jsonOf(content.value, 2);
  // The payload has every digit of a number, which the decoded value has only as a string or not at all.
  const text = new TextDecoder().decode(data);
  try {
    return indentedJson(parseWrittenJson(text));
  } catch {
    // JSON above the limits of the parser stays as it is.
    return text;
  }
}

/**
 * Returns the definition of a schema with fields, or undefined for other types and for a definition that is not Avro.
 * A JSON schema has no logical types here, because its values are sent as they are written.
 */
export function definitionOf(schema: StoredSchema | null): AvroType | undefined {
  if (schema === null || (schema.type !== "JSON" && schema.type !== "AVRO") || schema.data === "") return undefined;
  try {
    return parseAvro(schema.data, { lenient: true, ignoresLogicalTypes: schema.type === "JSON" });
  } catch {
    // The value of a JSON schema in the older format is written as text.
    return undefined;
  }
}

/** Encodes a written value as the topic's schema requires. Rejects with an error if it does not fit. */
export async function encodeText(schema: StoredSchema | null, text: string): Promise<Uint8Array> {
  // The admin API describes this type in another form than messages do.
  if (schema?.type === "KEY_VALUE") {
    throw new TypeError("The console cannot create values of the type KEY_VALUE here, only resend or import them");
  }
  return (await loadCodec(schema === null ? undefined : schemaInfoOf(schema))).fromText(text).data as Uint8Array;
}
