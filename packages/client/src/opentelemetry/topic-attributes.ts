import type { Attributes } from "@opentelemetry/api";
import { partitionIndexOf, withoutPartition } from "@pulsewire/protocol";

/** Returns the metric attributes of a topic. They omit the partition to limit the number of series. */
export function topicAttributes(topic: string): Attributes {
  const base = withoutPartition(topic);
  const [, tenant = "", namespace = ""] = /:\/\/([^/]+)\/([^/]+)/.exec(base) ?? [];
  return { "pulsar.tenant": tenant, "pulsar.namespace": `${tenant}/${namespace}`, "pulsar.topic": base };
}

/** Returns the span attributes of a message's topic. */
export function spanAttributes(topic: string, operation: "send" | "process"): Attributes {
  const partition = partitionIndexOf(topic);
  return {
    "messaging.system.name": "pulsar",
    // The conventions have renamed this attribute. Existing dashboards still select by it.
    "messaging.system": "pulsar",
    "messaging.destination.name": topic,
    "messaging.operation.name": operation,
    "messaging.operation.type": operation,
    ...(partition < 0 ? {} : { "messaging.destination.partition.id": String(partition) }),
  };
}

export function withErrorType(attributes: Attributes, type: string | undefined): Attributes {
  return type === undefined ? attributes : { ...attributes, "error.type": type };
}
