import type { ProducerMessage } from "../../messages/producer-message.ts";
import type { SchemaInfo } from "../../schema/schema-info.ts";
import type { ReadMessage } from "./read-message.ts";

/** A message to send. */
export interface OutgoingMessage {
  /** The encoded value, or `null` for a message without a value. */
  readonly data: Uint8Array | null;
  /** The schema that `data` is written with, or `null` for none. Default: the latest one, which it must match. */
  readonly schema?: SchemaInfo | null | undefined;
  readonly key?: string | Uint8Array | undefined;
  readonly orderingKey?: Uint8Array | undefined;
  readonly properties?: Readonly<Record<string, string>> | undefined;
  readonly eventTime?: number | undefined;
  readonly deliverAfterMs?: number | undefined;
  readonly deliverAt?: number | undefined;
}

/** Returns a message as the client takes it, without its schema. */
export function producerMessageOf(message: OutgoingMessage): ProducerMessage {
  const { data, key, orderingKey, properties, eventTime, deliverAfterMs, deliverAt } = message;
  const result: ProducerMessage = { data };
  if (key !== undefined) result.key = key;
  if (orderingKey !== undefined) result.orderingKey = orderingKey;
  if (properties !== undefined) result.properties = properties;
  if (eventTime !== undefined && eventTime !== 0) result.eventTime = eventTime;
  if (deliverAfterMs !== undefined && deliverAfterMs !== 0) result.deliverAfterMs = deliverAfterMs;
  else if (deliverAt !== undefined) result.deliverAt = deliverAt;
  return result;
}

/**
 * Returns a message that sends another one again as it is. Throws a `TypeError` if the copy would have another meaning:
 * the console can neither encrypt nor send with a schema that is deleted.
 */
export function copyOf(message: ReadMessage): OutgoingMessage {
  const { id, content, data, schema, schemaVersion, sentKey, orderingKey, properties, eventTime } = message;
  if (content.kind === "encrypted") throw new TypeError(`Message ${id} is encrypted, so the console cannot send it`);
  const rest = { key: sentKey, orderingKey, properties, eventTime: isSendableEventTime(eventTime) ? eventTime : 0 };
  if (content.kind === "nothing") return { ...rest, data: null };
  if (schemaVersion !== undefined && schema === undefined) {
    throw new TypeError(
      `Version ${schemaVersion} of the schema, with which message ${id} was written, is not available`,
    );
  }
  return { ...rest, data, schema: schema ?? null };
}

/**
 * Returns whether a producer accepts an event time. Some applications store nanoseconds, and other clients can also send
 * a negative time, which a copy of the message then lacks.
 */
export function isSendableEventTime(time: unknown): time is number {
  return Number.isInteger(time) && (time as number) >= 0 && (time as number) < 2 ** 63;
}
