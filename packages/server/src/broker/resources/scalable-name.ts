import { ServerError, TopicName } from "@pulsewire/protocol";
import { BrokerError } from "../broker-error.ts";

const SCHEME = "topic://";

/** Returns whether a name is that of a scalable topic, such as `topic://public/default/orders`. */
export function isScalableName(name: string): boolean {
  return name.startsWith(SCHEME);
}

/** Returns the name of the regular topic that corresponds to a scalable one. */
export function regularName(scalableName: string): string {
  return `persistent://${scalableName.slice(SCHEME.length)}`;
}

/** Parses the name of a regular or scalable topic, and returns the regular one. Throws a `ProtocolError`. */
export function parseAnyName(name: string): TopicName {
  return TopicName.parse(isScalableName(name) ? regularName(name) : name);
}

/** Returns the name of the scalable topic that corresponds to a regular one, or that a segment belongs to. */
export function scalableName(topic: TopicName): string {
  const { namespace, localName } = topic.domain === "segment" ? topic.whole : topic;
  return `${SCHEME}${namespace}/${localName}`;
}

/**
 * Returns the regular name of the scalable topic that a topic or segment stands for. Returns undefined for a partition and
 * for a V1 name, because no scalable topic can have such a name.
 */
export function scalableTopicOf(topic: TopicName): TopicName | undefined {
  const named = topic.domain === "segment" ? topic.whole : topic;
  return named.partitionIndex < 0 && named.cluster === undefined ? named : undefined;
}

/** Throws `InvalidTopicName` if no scalable topic can have this name. */
export function requireScalableName(topic: TopicName): void {
  if (scalableTopicOf(topic) !== undefined) return;
  const reason =
    topic.cluster === undefined
      ? "it is the name of a partition"
      : "it must have the form topic://tenant/namespace/topic";
  throw new BrokerError(
    ServerError.InvalidTopicName,
    `Invalid name of a scalable topic: ${scalableName(topic)}: ${reason}`,
  );
}
