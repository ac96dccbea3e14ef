import { type MessageMetadata, type Schema, ServerError, type TopicName } from "@pulsewire/protocol";
import { BrokerError } from "../../broker/broker-error.ts";
import { RateWait } from "../../broker/limits/rate-wait.ts";
import { decodeSchemaVersion } from "../../broker/schemas/schema-info.ts";
import { BORROWED_NAME } from "../../broker/topic/publishing/deduplication.ts";
import type { Topic } from "../../broker/topic/topic.ts";
import { inTurns } from "../../broker/turns/time-slices.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { isRecord, recordBody } from "../request-body.ts";
import { partitionsOf, topicExists } from "../targets/existing-topic.ts";
import { RequestProducer } from "./request-producer.ts";
import { encodeMessage, requestSchema } from "./request-schema.ts";

/** The name of the producer in messages, unless the request has another. */
const PRODUCER_NAME = "RestProducer";

/** The result of a message. The code is 1 if the client can try again, and 2 for other errors. */
interface Result {
  messageId: string;
  errorCode: 0 | 1 | 2;
  errorMsg?: string;
  schemaVersion: number;
}

/** Publishes messages to a topic. Partitions get them in turn. */
export async function publishMessages(call: AdminCall): Promise<unknown> {
  const { context, topic } = call;
  if (!(await topicExists(context, topic))) throw new AdminError(404, `Topic ${topic} not found`);
  return publish(call, await partitionsOf(context, topic));
}

/** Publishes messages to one partition of a topic. */
export async function publishToPartition(call: AdminCall): Promise<unknown> {
  const { context, topic } = call;
  const index = call.integerParam("partition");
  const partition = (await partitionsOf(context, topic)).find(({ partitionIndex }) => partitionIndex === index);
  if (partition === undefined) throw new AdminError(404, `Topic ${topic} has no partition ${index}`);
  return publish(call, [partition]);
}

async function publish(call: AdminCall, topics: readonly TopicName[]): Promise<unknown> {
  const request = await recordBody(call.c, "The request");
  const messages = messagesOf(request);
  const schema = await requestSchema(call, request);
  const producers = new Map<TopicName, RequestProducer | BrokerError>();
  const delay = new RateWait(call.context.clock);
  try {
    // Attach at least one producer, because it registers the schema.
    for (const topic of topics.slice(0, Math.max(1, messages.length))) {
      producers.set(topic, await attach(call, topic, schema, delay));
    }
    const results: Promise<Result>[] = [];
    await inTurns(call.context.clock, messages.entries(), async ([i, message]) => {
      const topic = topics[i % topics.length] as TopicName;
      const producer = producers.get(topic) as RequestProducer | BrokerError;
      const result = resultOf(topic, producer, () => {
        const metadata = metadataOf(message, String(request.producerName || PRODUCER_NAME), call.context.clock.now());
        const { payload, ...key } = encodeMessage(schema, metadata.partitionKey, message.payload);
        return [{ ...metadata, ...key }, payload];
      });
      results.push(result);
    });
    const messagePublishResults = await Promise.all(results);
    if (delay.active) {
      await new Promise<void>((resolve) => {
        delay.onEnd = resolve;
      });
    }
    return { messagePublishResults, schemaVersion: versionOf([...producers.values()][0]) };
  } finally {
    delay.stop();
    for (const producer of producers.values()) if (producer instanceof RequestProducer) producer.close();
  }
}

interface RequestMessage extends Record<string, unknown> {
  payload: string;
}

function messagesOf({ messages }: Record<string, unknown>): readonly RequestMessage[] {
  if (!Array.isArray(messages)) throw new AdminError(400, "messages must be an array");
  for (const [i, message] of messages.entries()) {
    if (isRecord(message) && typeof message.payload === "string") continue;
    throw new AdminError(400, `messages[${i}].payload must be text`);
  }
  return messages as RequestMessage[];
}

/** Returns an error that only concerns the messages of this topic. Rejects if the schema is incompatible. */
async function attach(
  { context }: AdminCall,
  name: TopicName,
  schema: Schema,
  delay: RateWait,
): Promise<RequestProducer | BrokerError> {
  try {
    const topic: Topic | undefined = name.persistent
      ? await context.topic(name, name.partitionIndex >= 0)
      : context.nonPersistentTopic(name);
    if (topic === undefined) return new BrokerError(ServerError.TopicNotFound, `Topic ${name} not found`);
    return await RequestProducer.attach(topic, schema, delay, context.settings.maxMessageSize);
  } catch (error) {
    if (!(error instanceof BrokerError) || error.code === ServerError.IncompatibleSchema) throw error;
    return error;
  }
}

/** Publishes a message, and describes the result. */
async function resultOf(
  { partitionIndex }: TopicName,
  producer: RequestProducer | BrokerError,
  message: () => [MessageMetadata, Uint8Array],
): Promise<Result> {
  const schemaVersion = versionOf(producer);
  try {
    if (producer instanceof BrokerError) throw producer;
    const [metadata, payload] = message();
    const { schemaVersion: version } = producer;
    const { ledgerId, entryId } = await producer.publish(
      { ...metadata, schemaVersion: version, uncompressedSize: payload.length },
      payload,
    );
    return { messageId: `${ledgerId}:${entryId}:${partitionIndex}`, errorCode: 0, schemaVersion };
  } catch (error) {
    const canRetry = error instanceof BrokerError && error.code === ServerError.ServiceNotReady;
    const errorMsg = (error as Error).message;
    return { errorMsg, messageId: String(partitionIndex), errorCode: canRetry ? 1 : 2, schemaVersion };
  }
}

function versionOf(producer: RequestProducer | BrokerError | undefined): number {
  return (producer instanceof RequestProducer ? decodeSchemaVersion(producer.schemaVersion) : undefined) ?? 0;
}

function metadataOf(message: RequestMessage, producerName: string, nowMs: number): MessageMetadata {
  const { key, properties } = message;
  const integer = (name: string): number | undefined => {
    const value = message[name] ?? "";
    if (value === "") return undefined;
    if (!Number.isSafeInteger(Number(value))) throw new TypeError(`${name} must be an integer`);
    return Number(value);
  };
  const deliverAfterMs = integer("deliverAfterMs");
  return {
    producerName,
    uuid: producerName === PRODUCER_NAME ? undefined : BORROWED_NAME,
    sequenceId: integer("sequenceId") ?? 0,
    publishTime: nowMs,
    properties: Object.entries(isRecord(properties) ? properties : {}).map(([k, v]) => ({ key: k, value: String(v) })),
    partitionKey: key === undefined || key === null ? undefined : String(key),
    eventTime: integer("eventTime"),
    deliverAtTime: integer("deliverAt") || (deliverAfterMs && nowMs + deliverAfterMs) || undefined,
  };
}
