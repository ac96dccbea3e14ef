import { ServerError, type TopicName } from "@pulsewire/protocol";
import { BrokerError } from "../broker-error.ts";
import { ResourceError } from "../resources/resource-error.ts";
import { profileOf } from "../settings/profiles.ts";
import type { TopicContext } from "./topic-context.ts";
import { requireRoomForTopics } from "./topic-count.ts";
import type { Topics } from "./topics.ts";

export interface AutoCreationContext extends Pick<TopicContext, "resources" | "policiesOf" | "settings"> {
  readonly topics: Topics;
}

/**
 * Returns the number of partitions of a topic, or 0 for a topic without partitions. If the topic is missing and the
 * policies make new topics partitioned, creates it. Topics without partitions are created later, when they load.
 * Rejects with `TopicNotFound` for a partition beyond the last one.
 */
export async function autoCreatedPartitions(context: AutoCreationContext, topic: TopicName): Promise<number> {
  const { partitionedTopics, scalableTopics } = context.resources;
  if (topic.domain === "segment") return 0;
  const partitions = await partitionedTopics.partitions(topic);
  if (partitions > 0 || (await context.topics.exists(topic))) return partitions;
  if (topic.partitionIndex >= 0) {
    const existing = await partitionedTopics.partitions(topic.whole);
    if (existing === 0 || topic.partitionIndex < existing) return 0;
    throw new BrokerError(ServerError.TopicNotFound, `Topic ${topic} not found: its topic has ${existing} partitions`);
  }
  const { autoTopicCreation, maxTopicsPerNamespace } = await context.policiesOf(topic);
  const { allowAutoTopicCreation, topicType, defaultNumPartitions } = autoTopicCreation;
  if (!allowAutoTopicCreation || topicType === "non-partitioned") return 0;
  if (/-(DLQ|RETRY)$/.test(topic.localName) && !profileOf(context.settings).partitionsLetterTopics) return 0;
  // A regular topic must not be created beside a scalable one.
  if ((await scalableTopics.get(topic)) !== undefined) return 0;
  await requireRoomForTopics(context.resources, topic.namespace, defaultNumPartitions, maxTopicsPerNamespace);
  await context.resources.finishDeletion(topic);
  try {
    await partitionedTopics.create(topic, defaultNumPartitions);
  } catch (error) {
    if (!(error instanceof ResourceError) || error.code !== "AlreadyExists") throw error;
  }
  return partitionedTopics.partitions(topic);
}
