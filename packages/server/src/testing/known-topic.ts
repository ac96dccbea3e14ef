import { TopicName } from "@pulsewire/protocol";
import { deadLetterTopic, retryLetterTopic } from "@pulsewire/protocol/letters";
import { nearestName } from "@pulsewire/runtime";
import type { AdminContext } from "../admin/admin-context.ts";
import { topicExists } from "../admin/targets/existing-topic.ts";
import { partsOf } from "../stored-messages/topic-messages.ts";

/**
 * Rejects with a `TypeError` if a topic is missing, because a misspelt name would pass a test that expects no messages.
 * Accepts the default letter topics of an existing subscription, which clients can create with the first letter.
 */
export async function requireKnownTopic(admin: AdminContext, name: TopicName): Promise<void> {
  const { topics, partitionedTopics, scalableTopics } = admin.resources;
  if ((await topicExists(admin, name)) || (await scalableTopics.get(name)) !== undefined) return;
  if (name.partitionIndex >= 0 && name.partitionIndex < (await partitionedTopics.partitions(name.whole))) return;
  const lists = await Promise.all([topics, partitionedTopics, scalableTopics].map((own) => own.list(name.namespace)));
  const known = lists.flat().map((topic) => topic.replace(/^topic:/, "persistent:"));
  const wanted = name.toString();
  for (const topic of known.filter((own) => wanted.startsWith(`${own}-`))) {
    known.push(...(await letterTopicsOf(admin, topic)));
  }
  if (known.includes(wanted)) return;
  const closest = closestTo(name, known);
  throw new TypeError(
    `the topic ${wanted} does not exist${closest === undefined ? "." : `; did you mean ${closest}?`} ` +
      "To expect that nothing was sent, create the topic first, or pass its definition",
  );
}

async function letterTopicsOf(admin: AdminContext, topic: string): Promise<string[]> {
  const parts = await partsOf(admin, TopicName.parse(topic));
  const subscriptions = new Set(parts.flatMap((part) => [...(part?.subscriptions.keys() ?? [])]));
  return [...subscriptions].flatMap((own) => [deadLetterTopic(topic, own), retryLetterTopic(topic, own)]);
}

/** Prefers letter topics of the same kind, because `mails-DLQ` is closer to `mails` than to `mails-workers-DLQ`. */
function closestTo({ localName }: TopicName, topics: readonly string[]): string | undefined {
  const names = topics.map((topic) => TopicName.parse(topic).localName);
  const ending = /-(DLQ|RETRY)$/i.exec(localName)?.[0].toUpperCase() ?? "";
  const alike = names.filter((own) => own.endsWith(ending));
  return nearestName(localName, alike.length > 0 ? alike : names, Number.POSITIVE_INFINITY);
}
