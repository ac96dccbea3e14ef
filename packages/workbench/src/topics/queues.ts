import type { PulsarClient } from "@pulsewire/client";
import { STARTS_SUFFIX } from "@pulsewire/protocol/letters";
import type { TopicRef } from "./topic-name.ts";

/** Resolves with whether a topic has the marks of a queue beside it, and with `false` if the role may not ask for them. */
export async function isQueue(client: PulsarClient, topic: TopicRef): Promise<boolean> {
  // No namespace lists such topics, so an older broker would create the one that the client asks for.
  if (!topic.isPersistent || topic.namespace === "pulsar/system" || topic.localName.startsWith("__")) return false;
  return await client.getPartitionsForTopic(topic.name + STARTS_SUFFIX).then(
    () => true,
    () => false,
  );
}
