import { TopicName } from "@pulsewire/protocol";
import { TopicReplication } from "../../broker/features/replication/topic-replication.ts";
import type { DeletionOptions } from "../../broker/resources/resources.ts";
import { profileOf } from "../../broker/settings/profiles.ts";
import type { Topic } from "../../broker/topic/topic.ts";
import { inTurns } from "../../broker/turns/time-slices.ts";
import type { AdminCall } from "../admin-call.ts";
import type { AdminContext, AdminTopic } from "../admin-context.ts";
import { AdminError } from "../admin-error.ts";
import { anyTopic } from "../targets/existing-topic.ts";

export function deletionOptionsOf(call: AdminCall): DeletionOptions {
  return { keepsSchema: profileOf(call.context.settings).keepsSchemaOfDeletedTopic && !call.flag("deleteSchema") };
}

/** Deletes a topic, its schema, its policies and its permissions. */
export async function deleteTopic(
  context: AdminContext,
  name: TopicName,
  force: boolean,
  options?: DeletionOptions,
): Promise<void> {
  if (await context.resources.finishDeletion(name)) return;
  // A damaged topic does not load.
  if (force && name.persistent && (await context.resources.topics.exists(name)))
    return context.deleteTopic(name, true, options);
  await deleteLoaded(context, await anyTopic(context, name), force, options);
}

async function deleteLoaded(
  context: AdminContext,
  topic: Topic | AdminTopic,
  force: boolean,
  options?: DeletionOptions,
): Promise<void> {
  const { name } = topic;
  if (!force) {
    if ("features" in topic) refuseWhileReplicated(topic);
    await refuseWhileShadowed(context, name);
    refuseWhileInUse(topic);
  }
  if (!name.persistent) await context.resources.forgetTopic(name, options);
  await context.deleteTopic(name, force, options);
}

async function refuseWhileShadowed({ resources }: AdminContext, name: TopicName): Promise<void> {
  const { shadowTopics = [] } = (await resources.topicPolicies.get(name)) ?? {};
  if (shadowTopics.length === 0) return;
  throw new AdminError(422, `Delete forbidden. Topic ${name} is replicated to shadow topics.`);
}

function refuseWhileReplicated({ features }: AdminTopic): void {
  const clusters = [...(features.get(TopicReplication)?.replicators.keys() ?? [])];
  if (clusters.length === 0) return;
  throw new AdminError(422, `Delete forbidden topic is replicated on clusters [${clusters.join(", ")}]`);
}

function refuseWhileInUse(topic: Topic): void {
  const attached = [...topic.stats().subscriptions.values()].filter((s) => s.consumers.length > 0);
  if (topic.producers.size > 0 || attached.length > 0) {
    throw new AdminError(412, `Topic has active producers/subscriptions`);
  }
}

/** Deletes a partitioned topic with all its partitions. */
export async function deletePartitionedTopic(
  context: AdminContext,
  name: TopicName,
  force: boolean,
  options?: DeletionOptions,
): Promise<void> {
  const { partitionedTopics, topics } = context.resources;
  if (name.partitionIndex >= 0) throw new AdminError(412, "Partitioned Topic Name should not contain '-partition-'");
  if (!(await partitionedTopics.exists(name))) {
    const exists = name.persistent ? await topics.exists(name) : context.nonPersistentTopic(name) !== undefined;
    if (!exists) throw new AdminError(404, `Topic ${name} not found.`);
    const hint = "Instead of calling delete-partitioned-topic please call delete.";
    throw new AdminError(409, `${name} is a non-partitioned topic. ${hint}`);
  }
  // Without the mark, a client that is disconnected from one partition creates it again while the others are deleted.
  if (force) await partitionedTopics.markDeleted(name, true);
  try {
    await deletePartitions(context, name, force);
  } catch (error) {
    if (force) await partitionedTopics.markDeleted(name, false);
    throw error;
  }
  await context.resources.deletePartitionedTopic(name, options);
}

async function deletePartitions(context: AdminContext, name: TopicName, force: boolean): Promise<void> {
  // Find the partitions in the list of stored topics. A topic with too many partitions cannot be loaded, but it can be
  // deleted.
  const stored = name.persistent
    ? (await context.resources.topics.list(name.namespace)).map((topic) => TopicName.parse(topic))
    : context.nonPersistentTopics(name.namespace).map((topic) => topic.name);
  // A topic with a higher index was created on its own, which older versions of Pulsar allow.
  const count = await context.resources.partitionedTopics.storedPartitions(name);
  const partitions = stored.filter(
    (t) => t.partitionIndex >= 0 && t.partitionIndex < count && t.partitionedTopicName === name.toString(),
  );
  await inTurns(context.clock, partitions, async (partition) => {
    if (force && name.persistent) {
      if (await context.resources.topics.exists(partition)) await context.deleteTopic(partition, true);
      return;
    }
    const topic = name.persistent ? await context.topic(partition, false) : context.nonPersistentTopic(partition);
    if (topic !== undefined) await deleteLoaded(context, topic, force);
  });
}
