// The names that the broker gets in place of a page's. The functions throw a `Refusal` for a name that pages may not use.
import { ProtocolError, REPLICATOR_PREFIX, TopicName } from "@pulsewire/protocol";
import { PAGE_PRODUCER_PREFIX } from "@pulsewire/protocol/letters";
import { isReservedSubscription } from "@pulsewire/protocol/reserved-names";
import { IDENTITY_DIGITS, type PageIdentity } from "./page-identity.ts";
import type { PageRules } from "./page-rules.ts";
import { exceeded, forbidden } from "./refusal.ts";

/** Deduplication stores the names of all producers of a topic in one entry. */
const PRODUCER_NAME_LENGTH_MAX = 256;
const SUFFIX = new RegExp(`-page-[0-9a-f]{${IDENTITY_DIGITS}}$`);

/** A client reconnects with the name from the broker's answer, so such a name stays the same for its owner. */
export function producerNameOf(name: string, { id }: PageIdentity): string {
  const own = name.replace(PAGE_PRODUCER_PREFIX, "");
  if (own.startsWith(REPLICATOR_PREFIX)) throw forbidden("the name of a replicator");
  if (own.length > PRODUCER_NAME_LENGTH_MAX) throw exceeded(`${PRODUCER_NAME_LENGTH_MAX} characters in producerName`);
  return `page-${id}-${own}`;
}

/** The mark comes last, because a namespace can require that subscriptions start with the role. */
export function nonDurableNameOf(name: string, { id }: PageIdentity): string {
  return `${name}-page-${id}`;
}

export function durableNameOf(name: string, { subscriptions }: PageRules): string {
  const what = `the durable subscription ${JSON.stringify(name)}`;
  const isOfBroker = isReservedSubscription(name);
  if (isOfBroker || SUFFIX.test(name))
    throw forbidden(`${what}, whose name is reserved even with --allow-subscriptions`);
  if (subscriptions.some((pattern) => matches(pattern, name))) return name;
  throw forbidden(`${what}; use watch$ or a reader, or name it in --allow-subscriptions`);
}

/** Partitions and segments count as their topic, and a scalable topic counts as the persistent one of the same name. */
export function allowedTopic(topic: string, { topics }: PageRules): string {
  const name = wholeTopicOf(topic);
  const isAllowed = (allowed: TopicName): boolean =>
    allowed.persistent === name.persistent &&
    allowed.namespace === name.namespace &&
    matches(allowed.localName, name.localName);
  if (topics.some(isAllowed)) return topic;
  throw forbidden(`the topic ${name}; name it in --allow-topics`);
}

function wholeTopicOf(topic: string): TopicName {
  try {
    return TopicName.parseAny(topic).whole;
  } catch (error) {
    if (error instanceof ProtocolError) throw forbidden(`the invalid topic name ${JSON.stringify(topic)}`);
    throw error;
  }
}

/** Unlike a regular expression, this takes little time for any name. */
function matches(pattern: string, name: string): boolean {
  const [first = "", ...middle] = pattern.split("*");
  const last = middle.pop();
  if (last === undefined || !name.startsWith(first)) return name === pattern;
  let at = first.length;
  for (const part of middle) {
    const found = name.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return name.slice(at).endsWith(last);
}
