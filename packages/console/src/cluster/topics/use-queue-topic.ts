import { type QueueTopic, queueOf } from "@pulsewire/workbench/topics/queues";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { useAnswer } from "../access/use-answer.ts";
import { type NamespaceTopics, useTopicsOf } from "./use-topics.ts";

/** Returns the queue that a topic belongs to, `null` if there is none, and `undefined` until that is known. */
export function useQueueTopic(topic: TopicRef): QueueTopic | null | undefined {
  const [{ data: listed, error }] = useTopicsOf([topic.namespace]) as [NamespaceTopics];
  // A role can have rights to a queue without the right to list its namespace.
  const asked = useAnswer(
    ["queue-of", topic.name],
    async ({ admin }) => (await queueOf(admin, topic).catch(() => null)) ?? null,
    {
      enabled: listed === undefined && error !== null,
    },
  );
  return listed === undefined ? asked.data : (listed.find(({ name }) => name === topic.name)?.inQueue ?? null);
}
