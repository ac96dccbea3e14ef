import type { PulsarClient, PulsarError } from "@pulsewire/client";
import { retryLetterTopic } from "@pulsewire/protocol/letters";
import { QUEUE_SUBSCRIPTION, STARTS_SUFFIX } from "@pulsewire/protocol/queues";
import type { TopicRef } from "./topic-name.ts";

/**
 * Resolves with whether a topic is a queue or the retry topic of one. A queue has its marks beside it, so the result is
 * `undefined` if that lookup fails, or if the role may not ask for them.
 */
export async function holdsJobs(client: PulsarClient, topic: TopicRef): Promise<boolean | undefined> {
  // No namespace lists such topics, so an older broker would create the one that the client asks for.
  if (!topic.isPersistent || topic.namespace === "pulsar/system" || topic.localName.startsWith("__")) return false;
  const retrySuffix = retryLetterTopic("", QUEUE_SUBSCRIPTION);
  const queue = topic.localName.endsWith(retrySuffix) ? topic.name.slice(0, -retrySuffix.length) : topic.name;
  return await client.getPartitionsForTopic(queue + STARTS_SUFFIX).then(
    () => true,
    (error: PulsarError) => (error.code === "TopicNotFound" ? false : undefined),
  );
}
