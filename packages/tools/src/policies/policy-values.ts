import { AdminError, type PolicyScope, type PulsarAdmin, type RetentionPolicies } from "@pulsewire/client/admin";
import { adminPath } from "@pulsewire/protocol/rest-paths";
import { ifExists } from "@pulsewire/workbench/admin/requests";
import { type Applied, inEffect, type Level } from "@pulsewire/workbench/topics/policies";

/** A namespace, topic or subscription. */
export interface Owner {
  readonly scope: PolicyScope;
  readonly name: string;
  readonly path: string;
}

export const namespaceOwner = (name: string): Owner => ({
  scope: "namespace",
  name,
  path: `/admin/v2/namespaces/${name}`,
});
export const topicOwner = (name: string): Owner => ({ scope: "topic", name, path: adminPath(name) });

/** What brokers report for these policies both if they are turned off and if they are not set. */
export const UNSET: Readonly<Record<string, unknown>> = {
  dispatcherPauseOnAckStatePersistent: false,
  encryptionRequired: false,
  isAllowAutoUpdateSchema: true,
  offloadThreshold: -1,
  offloadThresholdInSeconds: -1,
  schemaCompatibilityStrategy: "UNDEFINED",
  schemaValidationEnforced: false,
  subscriptionAuthMode: "None",
};

/** Resolves with the local value of a policy, or else with the global one. The value is undefined if neither is set. */
export async function ownInEffect(admin: PulsarAdmin, owner: Owner, policy: string): Promise<Applied<unknown>> {
  const [topic, global] = await Promise.all([
    read(admin, owner, policy),
    owner.scope === "namespace" ? undefined : read(admin, owner, policy, { isGlobal: true }),
  ]);
  const values: Partial<Record<Level, unknown>> = { topic, global };
  return inEffect((level) => (isSet(policy, values[level]) ? values[level] : undefined));
}

/**
 * Resolves with the value that a topic has itself, or inherits from its namespace or broker. Pulsar's `applied=true` alone
 * would miss a global value.
 */
export async function appliedValue(admin: PulsarAdmin, topic: Owner, policy: string): Promise<unknown> {
  return (await ownInEffect(admin, topic, policy)).value ?? read(admin, topic, policy, { applied: true });
}

/** Resolves with whether a topic keeps acknowledged messages. */
export async function hasRetention(admin: PulsarAdmin, topic: string): Promise<boolean> {
  const retention = (await appliedValue(admin, topicOwner(topic), "retention")) as RetentionPolicies | undefined;
  return Boolean(retention?.retentionTimeInMinutes && retention.retentionSizeInMB);
}

/** Resolves with `undefined` if the owner is missing, or if the version of the cluster lacks the policy. */
export async function read(
  admin: PulsarAdmin,
  { name, path }: Owner,
  policy: string,
  query: Record<string, boolean> = {},
): Promise<unknown> {
  // The route of this policy returns 0 both for "no limit" and for "not set".
  if (policy === "maxTopicsPerNamespace") return (await ifExists(admin.namespaces.get(name)))?.max_topics_per_namespace;
  try {
    return await ifExists(admin.request("GET", `${path}/${policy}`, { query }));
  } catch (error) {
    if (lacksPolicies(error)) return undefined;
    throw error;
  }
}

/** Returns whether an error says that the brokers have no policies for single topics. */
export function lacksPolicies(error: unknown): boolean {
  // Pulsar 2.10 and 3.0 without system topics have no status of their own for that.
  return error instanceof AdminError && (error.status === 405 || error.reason.includes("service is disabled"));
}

/** Brokers return an empty array or object for some policies that are not set. */
export function isSet(policy: string, value: unknown): boolean {
  if (value === undefined || value === null || value === UNSET[policy]) return false;
  return typeof value !== "object" || Object.keys(value).length > 0;
}

/** Resolves with whether an owner has `offloadPolicies`. The thresholds of a namespace also appear in them. */
export async function hasOffload(admin: PulsarAdmin, owner: Owner): Promise<boolean> {
  const offload = (await ownInEffect(admin, owner, "offloadPolicies")).value as Record<string, unknown> | undefined;
  return Boolean(owner.scope === "topic" ? offload : offload?.managedLedgerOffloadDriver);
}

/**
 * Resolves with whether the `subscriptionTypesEnabled` of a namespace would make its topics unusable in a cluster. With
 * transactions, Pulsar applies the policy to its own reader of `__transaction_buffer_snapshot`.
 */
export async function locksOutBroker(admin: PulsarAdmin, { scope }: Owner, types: unknown): Promise<boolean> {
  if (scope !== "namespace" || !Array.isArray(types) || types.includes("Exclusive")) return false;
  return String((await admin.brokers.runtimeConfiguration()).transactionCoordinatorEnabled) === "true";
}

/** Compares two values. Lists are sets, and other versions of Pulsar add fields or lack some that are turned off. */
export function contains(existing: unknown, wanted: unknown): boolean {
  if (typeof wanted !== "object" || typeof existing !== "object" || !wanted || !existing) return existing === wanted;
  if (Array.isArray(wanted)) {
    return (
      Array.isArray(existing) &&
      wanted.every((item) => existing.includes(item)) &&
      existing.every((item) => wanted.includes(item))
    );
  }
  return Object.entries(wanted).every(([field, value]) =>
    Object.hasOwn(existing, field) ? contains(Reflect.get(existing, field), value) : !value && value !== "",
  );
}
