import { type AvroType, encodeAvro, indentedJson, parseAvro, parseJson } from "@pulsewire/avro";
import type { SchemaInfo } from "@pulsewire/client";
import type { StoredSchema } from "@pulsewire/client/admin";
import type { Cluster } from "../cluster.ts";
import { CONSOLE_SUBSCRIPTION } from "../topics/own-subscriptions.ts";
import type { TopicRef } from "../topics/topic-name.ts";
import { jsonOf, type SeenMessage, textOf } from "./seen-message.ts";

/** A message that the console sends. */
export interface OutgoingMessage {
  /** The encoded value, or `null` for a message without a value. */
  readonly data: Uint8Array | null;
  /** The schema that `data` is written with, or `null` for none. Default: the latest one, which it must match. */
  readonly schema?: SchemaInfo | null | undefined;
  readonly key?: string | Uint8Array | undefined;
  readonly orderingKey?: Uint8Array | undefined;
  readonly properties?: Readonly<Record<string, string>>;
  readonly eventTime?: number;
  readonly deliverAfterMs?: number;
}

/** Sends messages in order. Resolves with their ids. Rejects if the topic does not accept the schema of one. */
export async function sendAll(
  cluster: Cluster,
  topic: TopicRef,
  messages: readonly OutgoingMessage[],
): Promise<string[]> {
  const ids: string[] = [];
  for (let start = 0; start < messages.length; start = ids.length) {
    const { schema } = messages[start] as OutgoingMessage;
    let end = start + 1;
    while (end < messages.length && messages[end]?.schema === schema) end++;
    for (const id of await sendWith(cluster, topic, schema, messages.slice(start, end))) ids.push(id);
  }
  return ids;
}

async function sendWith(
  cluster: Cluster,
  topic: TopicRef,
  info: OutgoingMessage["schema"],
  messages: readonly OutgoingMessage[],
): Promise<string[]> {
  const { autoProduceSchema, bytesSchema } = await import("@pulsewire/client");
  const { protobufFormat } = await import("@pulsewire/client/protobuf");
  const { avroFormat } = await import("./avro-format.ts");
  const client = await cluster.client();
  await using producer = await client.createProducer({
    topic: topic.name,
    schema:
      info === undefined
        ? autoProduceSchema(avroFormat, protobufFormat())
        : { ...bytesSchema(), info: info ?? undefined },
    properties: { application: CONSOLE_SUBSCRIPTION },
    blockIfQueueFull: true,
    // A batch with several keys would go to a single Key_Shared consumer.
    batchingEnabled: false,
  });
  const sending = messages.map(({ data, key, orderingKey, properties = {}, eventTime, deliverAfterMs }) =>
    producer.send({
      ...(data === null ? { data } : { value: data }),
      properties,
      ...(key === undefined ? {} : { key }),
      ...(orderingKey === undefined ? {} : { orderingKey }),
      ...(eventTime === undefined || eventTime === 0 ? {} : { eventTime }),
      ...(deliverAfterMs === undefined || deliverAfterMs === 0 ? {} : { deliverAfterMs }),
    }),
  );
  return (await Promise.all(sending)).map(String);
}

/**
 * Returns a message that sends another one again as it is. Throws a `TypeError` if the copy would have another meaning:
 * the console can neither encrypt nor send with a schema that is deleted.
 */
export function copyOf(message: SeenMessage): OutgoingMessage {
  const { id, content, data, schema, schemaVersion, sentKey, orderingKey, properties, eventTime } = message;
  if (content.kind === "encrypted") throw new TypeError(`Message ${id} is encrypted, so the console cannot send it`);
  const rest = { key: sentKey, orderingKey, properties, eventTime };
  if (content.kind === "nothing") return { ...rest, data: null };
  if (schemaVersion !== undefined && schema === undefined) {
    throw new TypeError(
      `Version ${schemaVersion} of the schema, with which message ${id} was written, is not available`,
    );
  }
  return { ...rest, data, schema: schema ?? null };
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
    return indentedJson(parseJson(text));
  } catch {
    // JSON above the limits of the parser stays as it is.
    return text;
  }
}

/** Returns the definition of a schema with fields, or undefined for other types and for a definition that is not Avro. */
export function definitionOf(schema: StoredSchema | null): AvroType | undefined {
  if (schema === null || (schema.type !== "JSON" && schema.type !== "AVRO") || schema.data === "") return undefined;
  try {
    return parseAvro(schema.data, { lenient: true });
  } catch {
    // The value of a JSON schema in the older format is written as text.
    return undefined;
  }
}

/** Types whose values are numbers of a fixed size. */
const NUMBERS = ["INT8", "INT16", "INT32", "INT64", "FLOAT", "DOUBLE"];

/** Encodes a written value as the topic's schema requires. Rejects with an error if it does not fit. */
export async function encodeText(schema: StoredSchema | null, text: string): Promise<Uint8Array> {
  const type = schema?.type ?? "NONE";
  if (type === "NONE" || type === "BYTES" || type === "STRING") return new TextEncoder().encode(text);
  if (type === "JSON") {
    JSON.parse(text);
    return new TextEncoder().encode(text);
  }
  if (schema?.type === "AVRO") return encodeAvro(parseAvro(schema.data, { lenient: true }), parseJson(text));
  const client = await import("@pulsewire/client");
  if (type === "BOOLEAN") {
    if (!/^\s*(true|false)\s*$/.test(text)) throw new TypeError(`${text} is neither true nor false`);
    return client.booleanSchema().encode(text.trim() === "true") as Uint8Array;
  }
  if (!NUMBERS.includes(type))
    throw new TypeError(`The console cannot create values of the type ${type}, only resend them`);
  const value = Number(text);
  if (text.trim() === "" || Number.isNaN(value)) throw new TypeError(`${text} is not a number`);
  const schemas = {
    INT8: client.int8Schema,
    INT16: client.int16Schema,
    INT32: client.int32Schema,
    FLOAT: client.floatSchema,
    DOUBLE: client.doubleSchema,
  };
  if (type === "INT64") return client.int64Schema().encode(BigInt(text.trim())) as Uint8Array;
  return schemas[type as keyof typeof schemas]().encode(value) as Uint8Array;
}
