import { DELAYED_SUFFIX } from "@pulsewire/protocol/queues";
import { defineTopic, type TopicDefinition } from "../producing/options/topic-definition.ts";

/** Returns the topic in which the jobs of a queue wait for a long delay. It has the queue's schema and policies. */
export function delayedTopicOf<T, R>({
  name,
  schema,
  options,
  setup = {},
}: TopicDefinition<T, R>): TopicDefinition<T, R> {
  return defineTopic<T, R>(name + DELAYED_SUFFIX, { ...options, ...(schema && { schema }), setup });
}
