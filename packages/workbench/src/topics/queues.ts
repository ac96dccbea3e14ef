// Finds the queues among topics. Each function supplies the signs that its caller can see, and `isQueue` decides.
import type { PulsarClient, PulsarError, TopicToWrite } from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";
import {
  hasQueueMark,
  isQueue,
  QUEUE_SUBSCRIPTION,
  type QueuePart,
  queueByName,
  queueTopics,
} from "@pulsewire/protocol/queues";
import { each, exists, ifAllowed, ifExists } from "../admin/requests.ts";
import { parseTopic, type TopicRef } from "./topic-name.ts";

/** One of a queue's topics. */
export interface QueueTopic {
  readonly queue: TopicRef;
  readonly part: QueuePart;
}

/**
 * Resolves with the topics of a list that belong to queues, by their full names. It asks the cluster only for a topic that has
 * some of a queue's other topics beside it, but not the records. If that request fails, the topic counts as no queue.
 */
export async function queuesAmong(admin: PulsarAdmin, names: Iterable<string>): Promise<Map<string, QueueTopic>> {
  const listed = new Set(names);
  const byQueue = Map.groupBy(listed, (name) => queueByName(name).queue);
  const found = await each(byQueue, async ([name, own]): Promise<[string, QueueTopic][]> => {
    const queue = listed.has(name) ? parseTopic(name) : undefined;
    const signs = {
      exists: (topic: string) => listed.has(topic),
      isMarked: () => own.length > 1 && readMark(admin, name).catch(() => undefined),
    };
    if (!queue?.isPersistent || !(await isQueue(name, signs))) return [];
    return own.map((topic) => [topic, { queue, part: queueByName(topic).part }]);
  });
  return new Map(found.flat());
}

/** Resolves with the queue that a topic belongs to, if the role can tell. It lists no namespace, and creates no topic. */
export async function queueOf(admin: PulsarAdmin, topic: TopicRef): Promise<QueueTopic | undefined> {
  const { queue: name, part } = queueByName(topic.name);
  const queue = topic.isPersistent ? parseTopic(name) : undefined;
  const signs = {
    exists: (other: string) => ifAllowed(exists(admin.topics.stats(other))),
    isMarked: () => readMark(admin, name),
  };
  return queue && (await isQueue(name, signs)) ? { queue, part } : undefined;
}

async function readMark(admin: PulsarAdmin, name: string): Promise<boolean> {
  const stats = await ifAllowed(ifExists(admin.topics.stats(name)));
  return hasQueueMark(stats?.subscriptions[QUEUE_SUBSCRIPTION]);
}

/**
 * Resolves with whether a topic is a queue, its retry topic or its topic of long delays. It needs only the rights of a
 * sender, so the result is `undefined` if a lookup fails, or if the role may ask neither for the records nor for the long delays.
 */
export async function holdsJobs(client: PulsarClient, topic: TopicRef): Promise<boolean | undefined> {
  // No namespace lists such topics, so an older broker would create the one that the client asks for.
  if (!topic.isPersistent || topic.namespace === "pulsar/system" || topic.localName.startsWith("__")) return false;
  const { queue, part } = queueByName(topic.name);
  if (part === "failed" || part === "records") return false;
  const isFound = (name: string): Promise<boolean | undefined> =>
    client.getPartitionsForTopic(name).then(
      () => true,
      ({ code }: PulsarError) => (code === "TopicNotFound" ? false : undefined),
    );
  // A sender may not read the mark. It sees the topic of long delays, which `apply` creates together with the mark.
  return isQueue(queue, { exists: isFound, isMarked: () => isFound(queueTopics(queue).delayed) });
}

/**
 * Resolves with the `topic` of a producer. That is a definition for a queue, so that the client chooses the topic of each
 * job, and gives it an id.
 * @param hasJobs The result of `holdsJobs`.
 */
export async function topicToWrite(topic: TopicRef, hasJobs: boolean | undefined): Promise<TopicToWrite<Uint8Array>> {
  if (!hasJobs || queueByName(topic.name).part !== "waiting") return topic.name;
  const { defineQueue } = await import("@pulsewire/client");
  return defineQueue(topic.name);
}
