import {
  MessageId,
  type Schema,
  SchemaError,
  type SchemaInfo,
  type SchemaReader,
  type TopicDefinition,
} from "@pulsewire/client";
import { readerFor } from "@pulsewire/client/codecs";
import { TopicName } from "@pulsewire/protocol";
import { DELAYED_SUFFIX } from "@pulsewire/protocol/queues";
import type { AdminContext } from "../admin/admin-context.ts";
import { parseAnyName } from "../broker/resources/scalable-name.ts";
import { decodeSchemaVersion, schemaTypeName } from "../broker/schemas/schema-info.ts";
import { checkNames } from "../check-names.ts";
import type { StoredMessage } from "../stored-messages/stored-message.ts";
import { topicMessages } from "../stored-messages/topic-messages.ts";
import { requireKnownTopic } from "./known-topic.ts";

/**
 * A message that a topic stores. Returned by `t.messages`.
 *
 * @typeParam T - the type of `value`, from the given schema
 */
export interface TopicMessage<T = Uint8Array> {
  /** The payload, decoded by the schema. Without a schema, it is `data`. Throws a `SchemaError` if decoding fails. */
  readonly value: T;
  /** The key. A key that was sent as bytes is encoded in base64. */
  readonly key: string | undefined;
  /** The application's properties. Empty if the producer set none. */
  readonly properties: Readonly<Record<string, string>>;
  /** Time at which the producer sent the message, in ms since 1970. */
  readonly publishTime: number;
  /** Time of the event as set by the producer, in ms since 1970. 0 if not set. */
  readonly eventTime: number;
  /** Time at which a delayed message is due, in ms since 1970. `undefined` if the message is not delayed. */
  readonly deliverAt: number | undefined;
  /** The full name of the topic, or of the partition. */
  readonly topic: string;
  /** The position of the message in the topic. */
  readonly messageId: MessageId;
  /** The name of the producer that sent the message. */
  readonly producerName: string;
  /** The producer's sequence id. */
  readonly sequenceId: number;
  /** Whether the message was sent without a value, such as a tombstone on a compacted topic. */
  readonly hasNullValue: boolean;
  /** Whether `data` is encrypted. Several encrypted messages of one batch are returned as one message. */
  readonly isEncrypted: boolean;
  /** The payload, decompressed. Not printed by `console.log`. */
  readonly data: Uint8Array;
  /** Returns the payload as UTF-8 text. */
  text(): string;
}

/** Options of `t.messages`. */
export interface MessagesOptions<T = Uint8Array> {
  /** Decodes `value`. Default: `value` is the payload. */
  schema?: Schema<never, T>;
  /** Returns only the messages for which this function returns true. Default: all messages. */
  filter?: (message: TopicMessage<T>) => boolean;
  /** Returns at most this many messages, starting with the oldest. Default: no limit. */
  limit?: number;
}

/** Reads what a topic stores. See `TestCluster.messages`. */
export async function messagesOf<T>(
  admin: AdminContext,
  topic: string | TopicDefinition<never, T>,
  options: MessagesOptions<T>,
): Promise<TopicMessage<T>[]> {
  const definition = typeof topic === "object" && topic?.kind === "TopicDefinition" ? topic : undefined;
  const name = persistentTopic(definition?.name ?? topic);
  checkNames("messages", options, ["schema", "filter", "limit"]);
  const { schema = definition?.schema, filter, limit = Number.POSITIVE_INFINITY } = options;
  if (definition?.schema !== undefined && schema !== definition.schema) {
    throw new TypeError(`the option schema contradicts the definition of ${definition.name}; remove it`);
  }
  if (limit !== Number.POSITIVE_INFINITY && !(Number.isInteger(limit) && limit >= 0)) {
    throw new TypeError(`limit must be an integer of at least 0, not ${String(limit)}`);
  }
  if (filter !== undefined && typeof filter !== "function") throw new TypeError("filter must be a function");
  if (schema !== undefined && typeof schema?.decode !== "function") {
    throw new TypeError("schema must be a schema such as stringSchema()");
  }
  if (definition === undefined) await requireKnownTopic(admin, name);
  const found: TopicMessage<T>[] = [];
  if (limit === 0) return found;
  const delayed = await Array.fromAsync(messagesIn(admin, TopicName.parse(name.toString() + DELAYED_SUFFIX), schema));
  for await (const message of merged(messagesIn(admin, name, schema), delayed)) {
    if (filter !== undefined && !filter(message)) continue;
    found.push(message);
    if (found.length === limit) break;
  }
  return found;
}

async function* messagesIn<T>(
  admin: AdminContext,
  topic: TopicName,
  schema: Schema<never, T> | undefined,
): AsyncGenerator<TopicMessage<T>> {
  const readers = new Readers(admin, topic, schema);
  for await (const stored of topicMessages(admin, topic))
    yield topicMessage(stored, await readers.of(stored.schemaVersion));
}

/** Adds the jobs with a long delay to the other jobs of their queue, each after those of the same millisecond. */
async function* merged<T>(
  own: AsyncIterable<TopicMessage<T>>,
  delayed: readonly TopicMessage<T>[],
): AsyncGenerator<TopicMessage<T>> {
  let next = 0;
  for await (const message of own) {
    while ((delayed[next]?.publishTime ?? Number.POSITIVE_INFINITY) < message.publishTime)
      yield delayed[next++] as TopicMessage<T>;
    yield message;
  }
  yield* delayed.slice(next);
}

function persistentTopic(topic: unknown): TopicName {
  if (typeof topic !== "string") throw new TypeError(`messages needs the name of a topic, not ${String(topic)}`);
  let name: TopicName;
  try {
    name = parseAnyName(topic);
  } catch (cause) {
    throw new TypeError(`messages needs a valid topic name: ${(cause as Error).message}`, { cause });
  }
  if (name.domain === "persistent") return name;
  throw new TypeError(`${name} is not persistent, so the cluster does not store its messages`);
}

/** Returns the reader for each version of a topic's schema. */
class Readers<T> {
  readonly #admin: AdminContext;
  readonly #topic: TopicName;
  readonly #schema: Schema<never, T> | undefined;
  readonly #known = new Map<number | undefined, SchemaReader<T>>();

  constructor(admin: AdminContext, topic: TopicName, schema: Schema<never, T> | undefined) {
    this.#admin = admin;
    this.#topic = topic;
    this.#schema = schema;
  }

  async of(version: Uint8Array | undefined): Promise<SchemaReader<T> | undefined> {
    const schema = this.#schema;
    if (schema === undefined) return undefined;
    const number = version && decodeSchemaVersion(version);
    let reader = this.#known.get(number);
    if (reader === undefined) {
      reader = readerFor(schema, number === undefined ? undefined : await this.#writer(number));
      this.#known.set(number, reader);
    }
    return reader;
  }

  async #writer(version: number): Promise<SchemaInfo | undefined> {
    const found = await this.#admin.resources.schemas.get(this.#topic, version);
    if (found === undefined) return undefined;
    const type = schemaTypeName(found.type) as SchemaInfo["type"];
    return { name: this.#topic.localName, type, schema: found.data, properties: found.properties };
  }
}

function topicMessage<T>(stored: StoredMessage, reader: SchemaReader<T> | undefined): TopicMessage<T> {
  const { data, key, properties, topic, producerName, sequenceId, hasNullValue, isEncrypted } = stored;
  const message = {
    key,
    properties,
    publishTime: stored.publishTimeMs,
    eventTime: stored.eventTimeMs ?? 0,
    deliverAt: stored.deliverAtMs,
    topic,
    messageId: MessageId.of({ ...stored.id, topic }),
    producerName,
    sequenceId,
    hasNullValue,
    isEncrypted,
  } as TopicMessage<T>;
  if (reader === undefined) Object.defineProperty(message, "value", { value: data });
  else defineValue(message, () => decoded(stored, reader));
  Object.defineProperty(message, "data", { value: data });
  Object.defineProperty(message, "text", { value: () => new TextDecoder().decode(data) });
  return message;
}

/** Adds the value to a message. If the value cannot be decoded, only reading it throws the error. */
function defineValue(message: object, decode: () => unknown): void {
  try {
    Object.defineProperty(message, "value", { value: decode(), enumerable: true });
  } catch (error) {
    const get = (): never => {
      throw error;
    };
    Object.defineProperty(message, "value", { get });
  }
}

function decoded<T>(stored: StoredMessage, reader: SchemaReader<T>): T {
  const { data, key, hasBase64EncodedKey, topic, id } = stored;
  const keyBytes =
    key === undefined ? undefined : hasBase64EncodedKey ? Uint8Array.fromBase64(key) : new TextEncoder().encode(key);
  try {
    return reader.decode(data, keyBytes);
  } catch (error) {
    if (error instanceof SchemaError) throw error;
    const detail = `message ${id.ledgerId}:${id.entryId} of ${topic} cannot be decoded: ${String(error)}`;
    throw new SchemaError("SchemaDecoding", detail, { cause: error });
  }
}
