// PARTITIONED_METADATA, all versions. Answered by PARTITIONED_METADATA_RESPONSE with the number of partitions, which is
// 0 for a topic without partitions. Creates a missing partitioned topic if the policies allow it and the client does
// not forbid it. Errors: TopicNotFound for a missing tenant, namespace or topic.
// Gaps: only the broker that serves a topic finds the logs of its pending acknowledgements. See `PendingAcks.hasUsed`.
import {
  type CommandPartitionedTopicMetadata,
  type CommandPartitionedTopicMetadataResponse,
  CommandPartitionedTopicMetadataResponseLookupType,
  CommandType,
  PENDING_ACK_SUFFIX,
  ServerError,
  type TopicName,
} from "@pulsewire/protocol";
import { topicResource } from "../../auth/authorizer.ts";
import { BrokerError } from "../../broker-error.ts";
import { ASSIGN_TOPIC } from "../../features/transactions/coordinators.ts";
import { TopicTransactions } from "../../features/transactions/topic-transactions.ts";
import { profileOf } from "../../settings/profiles.ts";
import { autoCreatedPartitions } from "../../topic/auto-creation.ts";
import { PersistentTopic } from "../../topic/persistent-topic.ts";
import { toBrokerError } from "../../topic/to-broker-error.ts";
import type { BrokerConnection } from "../broker-connection.ts";
import type { BrokerContext } from "../broker-context.ts";
import { topicArgument } from "../topic-argument.ts";

const { Success, Failed } = CommandPartitionedTopicMetadataResponseLookupType;

export async function handlePartitionedMetadata(
  connection: BrokerConnection,
  body: CommandPartitionedTopicMetadata,
): Promise<void> {
  const { broker } = connection;
  const { requestId } = body;
  try {
    const topic = topicArgument(body.topic);
    const pending = connection.authorized("LOOKUP", topicResource(topic));
    if (pending !== undefined) await pending.catch((error: unknown) => explainDenial(broker, topic, error));
    const canForbid = profileOf(broker.settings).features.supportsGetPartitionedMetadataWithoutAutoCreation;
    const mayCreate = canForbid !== true || body.metadataAutoCreationEnabled !== false;
    const partitions = await broker.lookupLimit.run(() => partitionsOf(broker, topic, mayCreate));
    respond(connection, { partitions, requestId, response: Success });
  } catch (error) {
    const { code, message } = toBrokerError(error);
    respond(connection, { requestId, response: Failed, error: code, message });
  }
}

/** Rejects with `TopicNotFound` if the tenant is missing, because no permission can exist then. */
async function explainDenial({ resources, settings }: BrokerContext, topic: TopicName, error: unknown): Promise<never> {
  if (!settings.authorizationEnabled || (await resources.tenants.get(topic.tenant)) !== undefined) throw error;
  throw new BrokerError(ServerError.TopicNotFound, `Tenant or namespace or topic does not exist: ${topic.namespace}`);
}

async function partitionsOf(broker: BrokerContext, topic: TopicName, mayCreate: boolean): Promise<number> {
  const { namespaces, partitionedTopics } = broker.resources;
  // The number of partitions is the number of transaction coordinators. 0 tells clients that transactions are disabled.
  if (topic.toString() === ASSIGN_TOPIC.toString())
    return broker.settings.transactionCoordinatorEnabled ? broker.transactions.coordinators.count() : 0;
  if (!(await namespaces.exists(topic.namespace)))
    throw new BrokerError(ServerError.TopicNotFound, "Namespace not found");
  if (mayCreate) return autoCreatedPartitions(broker, topic);
  const partitions = await partitionedTopics.partitions(topic);
  if (partitions > 0 || isPendingAckLog(broker, topic.toString()) || (await broker.topics.exists(topic)))
    return partitions;
  throw new BrokerError(ServerError.TopicNotFound, `Topic ${topic} does not exist`);
}

/** Returns whether Pulsar would have a log of pending acknowledgements with this name, which it reports as a topic. */
function isPendingAckLog({ topics }: BrokerContext, name: string): boolean {
  if (!name.endsWith(PENDING_ACK_SUFFIX)) return false;
  return [...name.matchAll(/-/g)].some(({ index }) => {
    const topic = topics.get(name.slice(0, index));
    const subscription = name.slice(index + 1, -PENDING_ACK_SUFFIX.length);
    return topic instanceof PersistentTopic && topic.features.get(TopicTransactions)?.acks.hasUsed(subscription);
  });
}

function respond(connection: BrokerConnection, body: CommandPartitionedTopicMetadataResponse): void {
  connection.send({ type: CommandType.PARTITIONED_METADATA_RESPONSE, body });
}
