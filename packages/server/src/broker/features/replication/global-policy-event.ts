import { decodeAvro, parseAvro } from "@pulsewire/schemas";
import type { BacklogQuota, TopicPolicies } from "../../policies/policies.ts";

/** The parts of Pulsar's class `PulsarEvent` that describe policies. */
interface PulsarEvent {
  actionType?: string;
  topicPoliciesEvent?: { policies?: TopicPolicies };
}

/** The collections that an event contains even if the policy is not set. */
const COLLECTIONS = ["backLogQuotaMap", "subscriptionPolicies", "subscriptionTypesEnabled"] as const;

/**
 * Returns the global policies in an event of `__change_events`, or undefined if it has none. Throws if the payload does
 * not match the definition.
 * @param definition The Avro schema of the writer, which differs between versions of Pulsar.
 */
export function globalPoliciesIn(definition: string, payload: Uint8Array): TopicPolicies | undefined {
  const decoded = decodeAvro(parseAvro(definition, { lenient: true }), payload);
  const json = JSON.stringify(decoded, (_, value) =>
    typeof value === "bigint" ? Number(value) : (value ?? undefined),
  );
  const { actionType, topicPoliciesEvent } = JSON.parse(json) as PulsarEvent;
  const { isGlobal, ...policies } = topicPoliciesEvent?.policies ?? {};
  if (isGlobal !== true || actionType === "DELETE") return undefined;
  const quotas = Object.entries(policies.backLogQuotaMap ?? {}) as [
    string,
    Partial<BacklogQuota> & { limit: number },
  ][];
  policies.backLogQuotaMap = Object.fromEntries(
    quotas.map(([type, { limit, ...quota }]) => [type, { limitSize: limit, ...quota }]),
  );
  for (const name of COLLECTIONS) if (Object.keys(policies[name] ?? {}).length === 0) delete policies[name];
  return policies;
}
