import type { TopicName } from "@pulsewire/protocol";
import { type AvroType, encodeAvro, parseAvro } from "@pulsewire/schemas";
import type { BacklogQuota, TopicPolicies } from "../../broker/policies/policies.ts";
import { GLOBAL_KEY_PREFIX } from "../../broker/policies/system-topics.ts";
import type { PolicyChange } from "../../broker/resources/topic-policies.ts";
import { POLICY_EVENT_SCHEMA } from "./event-schema.ts";

/** Parsed for the first event, because most clusters write none. */
let eventType: AvroType | undefined;

/** A message in the topic `__change_events`, with the same key for each change of the same policies. */
export interface PolicyEvent {
  key: string;
  /** Undefined if the policies were deleted. */
  value: Uint8Array | undefined;
  /** The clusters that get the event. Empty for all clusters of the namespace. */
  replicateTo: string[];
}

/** Returns the events for the current policies of a topic: those of this cluster, and those of all clusters if changed. */
export function policyEventsOf(
  { topic, changesGlobal }: Pick<PolicyChange, "topic" | "changesGlobal">,
  policies: TopicPolicies | undefined,
  cluster: string,
): PolicyEvent[] {
  const key = topic.toString();
  const { global, ...own } = policies ?? {};
  const events = [{ key, value: policies && encode(topic, own, [cluster]), replicateTo: [cluster] }];
  if (changesGlobal)
    events.push({ key: GLOBAL_KEY_PREFIX + key, value: global && encode(topic, global, undefined), replicateTo: [] });
  return events;
}

function encode(topic: TopicName, policies: TopicPolicies, replicateTo: readonly string[] | undefined): Uint8Array {
  const [tenant, namespace] = topic.namespace.split("/");
  const quotas = Object.entries(policies.backLogQuotaMap ?? {}) as [string, BacklogQuota][];
  const event = {
    actionType: "UPDATE",
    eventType: "TOPIC_POLICY",
    replicateTo,
    topicPoliciesEvent: {
      domain: topic.domain,
      tenant,
      namespace,
      topic: topic.localName,
      policies: {
        subscriptionPolicies: {},
        subscriptionTypesEnabled: [],
        ...policies,
        // Pulsar keeps the field `limit` for old clients.
        backLogQuotaMap: Object.fromEntries(
          quotas.map(([type, quota]) => [type, { limit: quota.limitSize, ...quota }]),
        ),
        isGlobal: replicateTo === undefined,
      },
    },
  };
  eventType ??= parseAvro(JSON.stringify(POLICY_EVENT_SCHEMA));
  return encodeAvro(eventType, asJavaObject(eventType, event));
}

/** Returns the parts of a value that Pulsar's class has. A missing part is null, 0 or false, as in a new Java object. */
function asJavaObject(type: AvroType, value: unknown): unknown {
  switch (type.kind) {
    case "union":
      return value === undefined || value === null ? null : asJavaObject(type.branches[1] as AvroType, value);
    case "record":
      return Object.fromEntries(
        type.fields.map((f) => [f.name, asJavaObject(f.type, Reflect.get(Object(value), f.name))]),
      );
    case "array":
      return (value as unknown[]).map((item) => asJavaObject(type.items, item));
    case "map":
      return Object.fromEntries(Object.entries(value as object).map(([k, v]) => [k, asJavaObject(type.values, v)]));
    case "boolean":
      return value === true;
    case "int":
    case "long": {
      // Java's cast also stops at the largest number. That of a `long` is rounded up when it is stored as JSON.
      const end = type.kind === "int" ? 2n ** 31n : 2n ** 63n;
      const whole = BigInt(Math.trunc(Number(value ?? 0)));
      return whole >= end ? end - 1n : whole < -end ? -end : whole;
    }
    case "double":
      return Number(value ?? 0);
    default:
      return String(value ?? "");
  }
}
