import { TopicName } from "@pulsewire/protocol";
import { isSendableEventTime } from "@pulsewire/workbench/messages/event-time";
import type { AdminContext } from "../../admin/admin-context.ts";
import { eachPartition, topicExists } from "../../admin/targets/existing-topic.ts";
import { definitionText } from "../../broker/schemas/schema-definition.ts";
import { decodeSchemaVersion, type SchemaVersion, schemaTypeName } from "../../broker/schemas/schema-info.ts";
import type { StoredMessage } from "../../stored-messages/stored-message.ts";
import { topicMessages } from "../../stored-messages/topic-messages.ts";
import { readablePayload } from "./payload.ts";
import { SeedError } from "./seed-error.ts";
import type { SeedMessage, SeedSchema, SeedTopic } from "./seed-record.ts";

/**
 * Returns the records that create a topic again, with all versions of its schema, its durable subscriptions and its
 * messages. Rejects with a `SeedError` if the topic does not exist or contains encrypted messages.
 */
export async function* exportTopic(admin: AdminContext, topic: string): AsyncGenerator<SeedTopic> {
  const name = nameOf(topic);
  if (!name.persistent || !(await topicExists(admin, name))) {
    throw new SeedError("Rejected", `the persistent topic ${name} does not exist`);
  }
  const partitions = await admin.resources.partitionedTopics.partitions(name);
  const schemas = await admin.resources.schemas.versions(name);
  const subscriptions = new Set<string>();
  await eachPartition(admin, name, (partition) => {
    for (const [subscription, { cursor }] of partition.subscriptions)
      if (cursor.durable) subscriptions.add(subscription);
  });
  yield {
    topic: name.toString(),
    ...(partitions > 0 ? { partitions } : {}),
    ...(schemas[0] === undefined ? {} : { schema: seedSchema(schemas[0]) }),
    ...(subscriptions.size === 0 ? {} : { subscriptions: [...subscriptions] }),
  };
  for (const schema of schemas.slice(1)) yield { topic: name.toString(), schema: seedSchema(schema) };
  for await (const message of topicMessages(admin, name)) {
    if (message.isEncrypted) {
      throw new SeedError("Unsupported", `${message.topic} contains encrypted messages, which cannot be exported`);
    }
    const seeded = seedMessage(withSeedTimes(message), schemas, partitions > 0);
    // Without `null`, the seed would give the message the latest schema.
    if (schemas.length > 0 && !schemas.some(({ version }) => version === seeded.schemaVersion))
      seeded.schemaVersion = null;
    yield { topic: name.toString(), messages: [seeded] };
  }
}

/**
 * Returns a message with times that a seed accepts. Other clients can send any 64-bit number, such as Java's
 * `Long.MAX_VALUE` for a delivery that is never due.
 */
function withSeedTimes(message: StoredMessage): StoredMessage {
  const { eventTimeMs, publishTimeMs, deliverAtMs } = message;
  const nearest = (ms: number): number => Math.min(Math.max(ms, 0), Number.MAX_SAFE_INTEGER);
  return {
    ...message,
    eventTimeMs: isSendableEventTime(eventTimeMs) ? eventTimeMs : undefined,
    publishTimeMs: nearest(publishTimeMs),
    deliverAtMs: nearest(deliverAtMs ?? 0) || undefined,
  };
}

function nameOf(topic: unknown): TopicName {
  if (typeof topic !== "string") throw new TypeError(`a topic must be a name, not ${JSON.stringify(topic)}`);
  try {
    return TopicName.parse(topic);
  } catch (cause) {
    throw new TypeError((cause as Error).message, { cause });
  }
}

function seedSchema({ type, data, properties, version }: SchemaVersion): SeedSchema {
  const text = definitionText({ type, data });
  return {
    type: schemaTypeName(type),
    ...(text === "" ? {} : { schema: text }),
    ...(Object.keys(properties).length === 0 ? {} : { properties }),
    version,
  };
}

/** Converts a message of a topic to a message of a seed. */
export function seedMessage(
  message: StoredMessage,
  schemas: readonly SchemaVersion[],
  isPartitioned: boolean,
): SeedMessage {
  const { id, data, key, hasBase64EncodedKey, orderingKey, properties, schemaVersion } = message;
  const version = schemaVersion && decodeSchemaVersion(schemaVersion);
  const schema = schemas.find((known) => known.version === version);
  return {
    ...(message.hasNullValue ? { value: null } : readablePayload(data, schema)),
    ...(key === undefined ? {} : hasBase64EncodedKey ? { keyBase64: key } : { key }),
    ...(orderingKey === undefined ? {} : { orderingKey: orderingKey.toBase64() }),
    ...(Object.keys(properties).length === 0 ? {} : { properties }),
    ...(message.eventTimeMs === undefined ? {} : { eventTime: message.eventTimeMs }),
    publishTime: message.publishTimeMs,
    ...(message.deliverAtMs === undefined ? {} : { deliverAt: message.deliverAtMs }),
    ...(isPartitioned ? { partition: id.partition } : {}),
    ...(schema === undefined ? {} : { schemaVersion: schema.version }),
  };
}
