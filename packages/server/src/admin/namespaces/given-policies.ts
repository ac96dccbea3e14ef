import { AUTH_ACTIONS, type Policies } from "../../broker/policies/policies.ts";
import type { AdminCall } from "../admin-call.ts";
import { checkBacklogQuota } from "../policies/checks.ts";
import { NAMESPACE_POLICIES } from "../policies/namespace-policies.ts";
import { givenOffloadPolicies } from "../policies/offload-policies.ts";
import * as values from "../policies/policy-values.ts";
import { choice, flag, listOf, long, mapOf, object, type Read, text } from "../policies/values.ts";
import { requireAllowed } from "./clusters.ts";
import { requireResourceGroup } from "./resource-group.ts";

const permissions = mapOf(listOf(choice(AUTH_ACTIONS)));

/** The fields that are not in `NAMESPACE_POLICIES`, and those with a value for each cluster. */
const OTHER_FIELDS: Readonly<Record<string, Read>> = {
  auth_policies: object({
    namespace_auth: [permissions, {}],
    destination_auth: [mapOf(permissions), {}],
    subscription_auth_roles: [mapOf(listOf(text)), {}],
  }),
  allowed_clusters: listOf(text),
  backlog_quota_map: mapOf(values.backlogQuota),
  clusterDispatchRate: mapOf(values.dispatchRate),
  topicDispatchRate: mapOf(values.dispatchRate),
  subscriptionDispatchRate: mapOf(values.dispatchRate),
  replicatorDispatchRate: mapOf(values.dispatchRate),
  clusterSubscribeRate: mapOf(values.subscribeRate),
  publishMaxMessageRate: mapOf(values.publishRate),
  resource_group_name: text,
  offload_threshold: long,
  offload_threshold_in_seconds: long,
  offload_deletion_lag_ms: long,
  dispatcherPauseOnAckStatePersistentEnabled: flag,
};

/** The names of all policies that a namespace can be created with. */
export const GIVEN_POLICY_NAMES: readonly string[] = [
  ...new Set([...Object.keys(OTHER_FIELDS), ...NAMESPACE_POLICIES.map(({ slot }) => slot.field)]),
].sort();

/**
 * Returns the policies that a namespace is created with. `null` stands for a policy that is not set. Rejects with the
 * same `AdminError` as the operation that sets the invalid policy.
 */
export async function givenPolicies(
  target: Pick<AdminCall, "context" | "namespace">,
  body: Readonly<Record<string, unknown>>,
): Promise<Partial<Policies>> {
  const { clusterName } = target.context;
  const given = Object.entries(body).filter(([, value]) => value !== null);
  let policies = Object.fromEntries(
    given.map(([name, value]) => [name, Object.hasOwn(OTHER_FIELDS, name) ? OTHER_FIELDS[name]?.(value, name) : value]),
  ) as Policies;
  for (const { slot, path, read, check, fits } of NAMESPACE_POLICIES) {
    const before = slot.get(policies, clusterName);
    if (before === undefined) continue;
    const value = read(before, path);
    if (value !== undefined) {
      check?.(value, target);
      fits?.(value, policies, policies);
    }
    policies = slot.set(policies, value, clusterName);
  }
  for (const quota of Object.values(policies.backlog_quota_map ?? {})) checkBacklogQuota(target.namespace, quota);
  const { allowed_clusters: allowed = [], resource_group_name: group } = policies;
  if (allowed.length > 0) await requireAllowed(target, allowed, [clusterName]);
  if (group !== undefined) await requireResourceGroup(target, group);
  const offload = body.offload_policies ?? undefined;
  return offload === undefined ? policies : { ...policies, offload_policies: givenOffloadPolicies(offload) };
}
