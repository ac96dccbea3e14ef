import type { TopicName } from "@pulsewire/protocol";
import { ASSIGN_TOPIC } from "../../broker/features/transactions/coordinators.ts";
import type { AdminCall } from "../admin-call.ts";
import type { AdminContext } from "../admin-context.ts";
import { AdminError } from "../admin-error.ts";
import { textMap } from "../policies/values.ts";
import { emptyBody, integerBody, isRecord } from "../request-body.ts";
import { requireNamespace } from "../targets/existing-namespace.ts";
import { topicExists } from "../targets/existing-topic.ts";
import { addPartitions, createAll, requireRoom } from "./add-partitions.ts";
import { deletePartitionedTopic, deletionOptionsOf } from "./delete-topic.ts";
import { checkShadowPartitions, checkShadowSource, growShadowTopics } from "./shadow-topics.ts";

export async function createPartitions(call: AdminCall): Promise<void> {
  const body = await call.json();
  if (body === undefined) throw emptyBody();
  // Accept a number or an object, because pulsar-admin sends an object if the topic has properties.
  const { partitions, properties } = isRecord(body) ? body : { partitions: body };
  const given = isRecord(properties) ? textMap(properties, "properties") : undefined;
  await checkShadowSource(call, given ?? {}, Number(partitions));
  await createPartitionedTopic(call.context, call.topic, partitions, given);
}

export async function updatePartitions(call: AdminCall): Promise<void> {
  const { context, topic } = call;
  const wanted = await integerBody(call.c, "The number of partitions");
  await checkShadowPartitions(context, topic, wanted);
  await addPartitions(context, topic, wanted, call.flag("updateLocalTopicOnly"));
  const { shadowTopics = [] } = (await context.resources.topicPolicies.get(topic)) ?? {};
  await growShadowTopics(context, topic, shadowTopics);
}

export async function getPartitions(call: AdminCall): Promise<unknown> {
  const { context, topic } = call;
  const partitions = await context.resources.partitionedTopics.partitions(topic);
  // The number of partitions is the number of transaction coordinators. 0 tells clients that transactions are disabled.
  if (topic.toString() === ASSIGN_TOPIC.toString()) {
    return { partitions: context.settings.transactionCoordinatorEnabled ? Math.max(1, partitions) : 0, deleted: false };
  }
  if (partitions > 1 && context.settings.clientLibraryVersionCheckEnabled) checkClient(call.c.req.header("user-agent"));
  // Pulsar leaves out the properties for a client that may create the topic.
  if (partitions > 0 && !call.flag("checkAllowAutoCreation")) return partitionedMetadata(call, partitions);
  if (partitions > 0 || (await topicExists(context, topic))) return { partitions, deleted: false };
  // Clients with an HTTP service URL ask before they create the topic.
  const created = call.flag("checkAllowAutoCreation") ? await context.partitionsByPolicy(topic) : undefined;
  if (created === undefined) throw new AdminError(404, `Topic ${topic} not found`);
  return { partitions: created, deleted: false };
}

/** Throws status 405 for C++ clients before 1.21, which cannot use partitions. The oldest ones send no name. */
function checkClient(userAgent = ""): void {
  const problem = "Client lib is not compatible to access partitioned metadata";
  if (userAgent.trim() === "") throw new AdminError(405, `${problem}: version in user-agent is not present`);
  const [, major, minor] = (/Pulsar-CPP-v(\d+)\.(\d+)/.exec(userAgent) ?? []).map(Number);
  if (major === 0 || (major === 1 && (minor as number) < 21)) {
    throw new AdminError(405, `${problem}: version ${userAgent} is not supported`);
  }
}

/** Returns the metadata of a topic with partitions. */
export async function partitionedMetadata({ context, topic }: AdminCall, partitions: number): Promise<unknown> {
  return { partitions, deleted: false, properties: await context.resources.partitionedTopics.storedProperties(topic) };
}

export async function deletePartitions(call: AdminCall): Promise<void> {
  await deletePartitionedTopic(call.context, call.topic, call.flag("force"), deletionOptionsOf(call));
}

/** Creates the partitions that are missing, for example after an interrupted creation. */
export async function createMissedPartitions({ context, topic }: AdminCall): Promise<void> {
  if ((await context.resources.partitionedTopics.partitions(topic)) === 0) {
    throw new AdminError(404, `Topic ${topic} does not exist`);
  }
  await createAll(context, topic);
}

/** Creates a topic with partitions. Rejects with an `AdminError` if the topic exists or the number is invalid. */
export async function createPartitionedTopic(
  context: AdminContext,
  name: TopicName,
  count: unknown,
  properties?: Readonly<Record<string, string>>,
): Promise<void> {
  const { partitionedTopics } = context.resources;
  if (name.localName.includes("-partition-")) {
    throw new AdminError(412, "Partitioned Topic Name should not contain '-partition-'");
  }
  if (!Number.isInteger(count) || (count as number) < 1) {
    throw new AdminError(406, "Number of partitions should be more than 0");
  }
  await requireNamespace(context, name.namespace);
  const { max } = partitionedTopics;
  if ((count as number) > max) {
    throw new AdminError(406, `Number of partitions should be less than or equal to ${max}`);
  }
  if (await topicExists(context, name)) throw new AdminError(409, "This topic already exists");
  await requireRoom(context, name, count as number);
  await context.resources.finishDeletion(name);
  await partitionedTopics.create(name, count as number, properties);
  await createAll(context, name);
}
