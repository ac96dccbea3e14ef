import type { StoredSchema } from "@pulsewire/client/admin";
import { schemasOf } from "@pulsewire/workbench/topics/schemas";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type Answer, useAnswer } from "../access/use-answer.ts";

/** Returns the versions of a topic's schema, and asks for them again and again. */
export function useSchemas(topic: TopicRef): Answer<StoredSchema[]> {
  return useAnswer(["schemas", topic.name], (cluster) => schemasOf(cluster, topic), { everyMs: 5000 });
}
