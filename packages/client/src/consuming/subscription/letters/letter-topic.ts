// What a consumer needs to know of a retry or dead-letter topic without checking it, which pages load on demand.

import { canAskWithoutCreating, type TopicName, withoutPartition } from "@pulsewire/protocol";
import { KEEPING_SUBSCRIPTION, PUBLIC_GATEWAY_MARK } from "@pulsewire/protocol/letters";
import type { Connection } from "../../../connection/connection.ts";
import type { ClientContext } from "../../../context/client-context.ts";
import { needsRolePrefix, type PulsarError, toPulsarError } from "../../../errors/errors.ts";
import { parseTopic } from "../../../messages/parse-topic.ts";

/** Names the subscription that is to keep letters, and the way to do without it. Applications rarely chose it themselves. */
export function keeperAdvice(subscription: string, error: PulsarError): string {
  const rename = needsRolePrefix(error)
    ? "; set deadLetterPolicy.initialSubscriptionName to a name that starts with the role"
    : "";
  const given = subscription === KEEPING_SUBSCRIPTION ? "" : " in place of initialSubscriptionName";
  return `the subscription ${subscription}${rename}; or, if something else keeps the letters, set deadLetterPolicy.keepLetters: false${given}`;
}

/** Resolves with whether a topic is known to exist, or with `public` behind the public gateway. Rejects without an answer. */
export async function findLetterTopic(context: ClientContext, given: string): Promise<"found" | "missing" | "public"> {
  const name = parseTopic(given);
  const connection = await context.lookup.serviceConnection(name.namespace);
  if (connection.handshake?.serverVersion.endsWith(PUBLIC_GATEWAY_MARK) === true) return "public";
  return (await existingPartition(context, connection, name)) === undefined ? "missing" : "found";
}

/** Resolves with the topic or one of its partitions, if it is known to exist. */
export async function existingPartition(
  { lookup }: ClientContext,
  connection: Connection,
  name: TopicName,
): Promise<string | undefined> {
  const topic = name.toString();
  try {
    if (canAskWithoutCreating(connection.handshake))
      return (await lookup.partitionCount(topic, false)) > 0 ? name.partition(0) : topic;
    const { topics } = await lookup.topicsOfNamespace({ namespace: name.namespace });
    return topics?.find((listed) => listed === topic || withoutPartition(listed) === topic);
  } catch (error) {
    if (toPulsarError(error).retryable) throw error;
    return undefined;
  }
}
