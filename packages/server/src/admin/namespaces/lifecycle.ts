import { isSystemTopic, TopicName } from "@pulsewire/protocol";
import type { Policies } from "../../broker/policies/policies.ts";
import { newPolicies } from "../../broker/resources/resources.ts";
import { regularName } from "../../broker/resources/scalable-name.ts";
import { inTurns } from "../../broker/turns/time-slices.ts";
import type { AdminCall } from "../admin-call.ts";
import type { AdminContext } from "../admin-context.ts";
import { AdminError } from "../admin-error.ts";
import { requireAddressRight } from "../policies/offload-policies.ts";
import { isRecord } from "../request-body.ts";
import { RESOURCE_NAME } from "../resource-name.ts";
import { existingNamespace } from "../targets/existing-namespace.ts";
import { requireReplication, requireTenantAllows } from "../targets/known-clusters.ts";
import { deleteTopic } from "../topics/delete-topic.ts";
import { givenPolicies } from "./given-policies.ts";

/** More would make each lookup slow, also for other tenants. */
const BUNDLES_MAX = 4096;

/** Fields that Pulsar returns for each namespace, even if they were never set. */
const SHOWN_ALWAYS = {
  auth_policies: { namespace_auth: {}, destination_auth: {}, subscription_auth_roles: {} },
  allowed_clusters: [],
  backlog_quota_map: {},
  clusterDispatchRate: {},
  topicDispatchRate: {},
  subscriptionDispatchRate: {},
  replicatorDispatchRate: {},
  clusterSubscribeRate: {},
  publishMaxMessageRate: {},
  latency_stats_sample_rate: {},
  deleted: false,
  encryption_required: false,
  subscription_auth_mode: "None",
  offload_threshold: -1,
  offload_threshold_in_seconds: -1,
  schema_compatibility_strategy: "UNDEFINED",
  schema_validation_enforced: false,
  subscription_types_enabled: [],
  properties: {},
};

export async function listNamespaces(call: AdminCall): Promise<string[]> {
  const { tenants, namespaces } = call.context.resources;
  const tenant = call.param("tenant");
  if (!(await tenants.exists(tenant))) throw new AdminError(404, "Tenant not found");
  return namespaces.list(tenant);
}

export async function getPolicies(call: AdminCall): Promise<unknown> {
  const { migrated = false } = await call.context.resources.localPolicies.get(call.namespace);
  return {
    ...SHOWN_ALWAYS,
    is_allow_auto_update_schema: call.context.settings.isAllowAutoUpdateSchemaEnabled,
    ...(await existingNamespace(call)),
    migrated,
  };
}

export async function createNamespace(call: AdminCall): Promise<void> {
  const { tenants, namespaces } = call.context.resources;
  if (!(await tenants.exists(call.param("tenant")))) throw new AdminError(404, "Tenant does not exist");
  if (![call.param("tenant"), call.param("namespace")].every((name) => RESOURCE_NAME.test(name))) {
    throw new AdminError(412, "Namespace name is not valid");
  }
  const policies = await policiesFrom(call);
  const { maxNamespacesPerTenant } = call.context.settings;
  // Like Pulsar, reject a namespace only if the tenant already has more than the maximum.
  if (maxNamespacesPerTenant > 0 && (await namespaces.list(call.param("tenant"))).length > maxNamespacesPerTenant)
    throw new AdminError(412, `Exceed the maximum number of namespace in tenant :${call.param("tenant")}`);
  if (await namespaces.exists(call.namespace)) throw new AdminError(409, "Namespace already exists");
  await namespaces.create(call.namespace, policies);
}

async function policiesFrom(call: AdminCall): Promise<Policies> {
  const { context } = call;
  const body = (await call.json()) ?? {};
  if (!isRecord(body)) throw new AdminError(400, "Namespace policies must be a JSON object");
  const bundles = isRecord(body.bundles) ? Number(body.bundles.numBundles) : 0;
  const count = bundles === 0 ? context.settings.defaultNumberOfNamespaceBundles : bundles;
  if (!Number.isInteger(count) || count < 1 || count > BUNDLES_MAX) {
    throw new AdminError(412, `Invalid number of bundles. A namespace can have 1 to ${BUNDLES_MAX} bundles`);
  }
  const clusters = body.replication_clusters;
  const ids = Array.isArray(clusters) && clusters.length > 0 ? clusters.map(String) : [context.clusterName];
  await requireTenantAllows(call, ids);
  requireReplication(call, ids);
  const given = await givenPolicies(call, body);
  if (given.offload_policies !== undefined) await requireAddressRight(call, given.offload_policies);
  return { ...given, ...newPolicies(context.clusterName, count), replication_clusters: ids };
}

export async function removeNamespace(call: AdminCall): Promise<void> {
  const force = call.flag("force");
  if (force && !call.context.settings.forceDeleteNamespaceAllowed) {
    throw new AdminError(405, "Broker doesn't allow forced deletion of namespaces");
  }
  await deleteNamespace(call.context, call.namespace, force);
}

/** Deletes a namespace. `force` also deletes its topics. */
export async function deleteNamespace(context: AdminContext, namespace: string, force: boolean): Promise<void> {
  const { namespaces, topics, partitionedTopics, scalableTopics, localPolicies } = context.resources;
  if (!(await namespaces.exists(namespace))) throw new AdminError(404, `Namespace ${namespace} does not exist.`);
  const held = async (): Promise<string[]> => (await topics.list(namespace)).filter((topic) => !isSystemTopic(topic));
  const scalable = await scalableTopics.list(namespace);
  const count = (await held()).length + (await partitionedTopics.list(namespace)).length + scalable.length;
  if (count > 0 && !force) throw new AdminError(409, "Cannot delete non empty namespace");
  // This also deletes the regular topics that scalable ones have replaced.
  await inTurns(context.clock, scalable, (name) =>
    context.scalable.lifecycle.purge(TopicName.parse(regularName(name))),
  );
  await inTurns(context.clock, await held(), (topic) => deleteTopic(context, TopicName.parse(topic), true));
  for (const topic of await partitionedTopics.list(namespace))
    await context.resources.forgetTopic(TopicName.parse(topic));
  // Delete the system topics last, because the deletion of another topic can write to them.
  const system = (await topics.list(namespace)).map((topic) => TopicName.parse(topic));
  for (const topic of system) await context.deleteTopic(topic, true);
  for (const topic of await partitionedTopics.list(namespace)) await partitionedTopics.delete(TopicName.parse(topic));
  await context.unloadNamespace(namespace);
  await context.resources.forgetTopicsOf(namespace);
  await localPolicies.delete(namespace);
  await namespaces.delete(namespace);
}
