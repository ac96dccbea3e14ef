import { TopicName } from "@pulsewire/protocol";
import { encodeSubscription, encodeTopic, encodeTopicWithoutDomain } from "@pulsewire/protocol/rest-paths";
import { InvalidConfigurationError, PulsarError, toPulsarError } from "../../errors/errors.ts";
import { describe, text } from "../../options/check-options.ts";

/** Returns a name as a segment of a path. */
export function segment(what: string, name: unknown): string {
  return encodeURIComponent(checked(what, name));
}

function checked(what: string, name: unknown): string {
  const given = text(what, name);
  // Reject `.` and `..`. URLs resolve them as relative paths, even if they are escaped.
  if (given === "." || given === "..") throw new InvalidConfigurationError(`${what} must be a name, not ${given}`);
  return given;
}

/** Returns a subscription as a segment of a topic's path. */
export function subscriptionSegment(subscription: unknown): string {
  return encodeSubscription(checked("subscription", subscription));
}

/** Returns the path of a subscription. */
export function subscriptionPath(topic: unknown, subscription: unknown): string {
  return `${topicPath(topic)}/subscription/${subscriptionSegment(subscription)}`;
}

/** Returns `tenant/namespace` as two segments. */
export function namespacePath(namespace: unknown): string {
  const parts = typeof namespace === "string" ? namespace.split("/") : [];
  if (parts.length !== 2) {
    throw new InvalidConfigurationError(`a namespace must have the form tenant/namespace, not ${describe(namespace)}`);
  }
  return parts.map((part) => segment("namespace", part)).join("/");
}

/** Returns a topic as `persistent/tenant/namespace/local`. Throws a `PulsarError` with code `InvalidTopicName`. */
export function topicPath(topic: unknown): string {
  return encodeTopic(fullName(topic));
}

/** Returns the name of a topic to create. Throws if producers and consumers would trim it, and so use another topic. */
export function newTopicName(topic: string): string {
  if (typeof topic !== "string" || topic === topic.trim()) return topic;
  const detail = `cannot create ${describe(topic)}, because a client ignores the blanks around a name; trim it`;
  throw new PulsarError("InvalidTopicName", detail);
}

function fullName(topic: unknown): string {
  try {
    const name = TopicName.parse(text("topic", topic));
    checked("topic", name.localName);
    return name.toString();
  } catch (error) {
    throw toPulsarError(error);
  }
}

/** Returns the path of a topic such as `topic://public/default/orders`, or undefined for a regular topic. */
export function scalablePath(topic: unknown): string | undefined {
  if (typeof topic !== "string" || !topic.startsWith("topic://")) return undefined;
  return `/admin/v2/scalable/${topicPathWithoutDomain(topic.replace("topic", "persistent"))}`;
}

/** Returns a topic as `tenant/namespace/local`. */
export function topicPathWithoutDomain(topic: unknown): string {
  return encodeTopicWithoutDomain(fullName(topic));
}
