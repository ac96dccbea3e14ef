import type { PulsarClient, PulsarError, TopicToWrite } from "@pulsewire/client";
import { retryLetterTopic } from "@pulsewire/protocol/letters";
import { DELAYED_SUFFIX, QUEUE_SUBSCRIPTION, STARTS_SUFFIX } from "@pulsewire/protocol/queues";
import type { TopicRef } from "./topic-name.ts";

/**
 * Resolves with whether a topic is a queue, its retry topic or its topic of long delays. A queue has its marks beside it,
 * so the result is `undefined` if that lookup fails, or if the role may ask neither for them nor for the long delays.
 */
export async function holdsJobs(client: PulsarClient, topic: TopicRef): Promise<boolean | undefined> {
  // No namespace lists such topics, so an older broker would create the one that the client asks for.
  if (!topic.isPersistent || topic.namespace === "pulsar/system" || topic.localName.startsWith("__")) return false;
  const lookUp = (suffix: string): Promise<string> =>
    client.getPartitionsForTopic(queueNameOf(topic) + suffix).then(
      () => "found",
      (error: PulsarError) => error.code,
    );
  const marks = await lookUp(STARTS_SUFFIX);
  if (marks === "found" || marks === "TopicNotFound") return marks === "found";
  // A sender needs no right to the marks.
  return (marks === "AuthorizationError" && (await lookUp(DELAYED_SUFFIX)) === "found") || undefined;
}

/**
 * Resolves with the `topic` of a producer. That is a definition for a queue, so that the client chooses the topic of each
 * job, and gives it an id.
 * @param hasJobs The result of `holdsJobs`.
 */
export async function topicToWrite(topic: TopicRef, hasJobs: boolean | undefined): Promise<TopicToWrite<Uint8Array>> {
  if (!hasJobs || queueNameOf(topic) !== topic.name) return topic.name;
  const { defineQueue } = await import("@pulsewire/client");
  return defineQueue(topic.name);
}

function queueNameOf({ name }: TopicRef): string {
  const suffix = [retryLetterTopic("", QUEUE_SUBSCRIPTION), DELAYED_SUFFIX].find((own) => name.endsWith(own));
  return suffix === undefined ? name : name.slice(0, -suffix.length);
}
