import type { PulsarAdmin, StoredSchema } from "@pulsewire/client/admin";
import { adminPath } from "@pulsewire/protocol/rest-paths";
import { counted } from "@pulsewire/runtime/units";
import { created, each, exists, ifExists } from "@pulsewire/workbench/admin/requests";
import { namespaceOwner, topicOwner } from "../policies/policy-values.ts";
import type { Changes } from "./changes.ts";
import { changeAdminRoles } from "./copied-item.ts";
import type { CopiedItems } from "./copied-items.ts";
import type { MovedNamespace, MovedTopic } from "./inventory.ts";
import { copyPermissions } from "./permissions.ts";
import { copyNamespacePolicies, copyTopicPolicies } from "./policies.ts";
import { copyProperties } from "./properties.ts";
import { acceptAllSchemas, otherSchemas, schemasOf } from "./schemas.ts";
import type { Sides } from "./sides.ts";

/** Creates a namespace with everything but its messages in the target. Changes only what differs there. */
export async function copyNamespace(
  sides: Sides,
  changes: Changes,
  namespace: MovedNamespace,
  copied: CopiedItems,
): Promise<void> {
  const { target, targetName } = sides;
  const { name, topics } = namespace;
  await copyTenant(sides, changes, name.split("/")[0] as string, copied);
  if ((await ifExists(target.namespaces.get(name))) === undefined) {
    await changes.make(`create the namespace ${name}`, () =>
      target.namespaces.create(name, { replicationClusters: [targetName] }),
    );
  }
  await copyProperties(sides, changes, namespaceOwner(name), copied);
  await copyNamespacePolicies(sides, changes, namespace, "first", copied);
  await copyTopics(sides, changes, namespace, topics, copied);
  // Pulsar grants nothing on a missing topic.
  await copyPermissions(sides, changes, name, copied);
  await copied.removeMissing(changes, [
    "adminRole",
    "grant",
    "subscriptionRole",
    "policy",
    "property",
    "schema",
    "topic",
  ]);
}

/** Creates topics of a namespace in the target, with their properties, policies and schemas. */
export async function copyTopics(
  sides: Sides,
  changes: Changes,
  { name, otherTopics }: MovedNamespace,
  topics: readonly MovedTopic[],
  copied?: CopiedItems,
): Promise<void> {
  const { target } = sides;
  const schemas = new Map<string, StoredSchema[]>();
  await each(topics, async (topic) => {
    await copyTopic(sides, changes, topic, copied);
    const missing = await missingSchemas(sides, topic.name, copied);
    if (missing.length > 0) schemas.set(topic.name, missing);
  });
  if (schemas.size === 0) return;
  // The other topics of a shared namespace must keep their checks.
  const owners = otherTopics.length === 0 ? [namespaceOwner(name)] : [...schemas.keys()].map(topicOwner);
  await each(owners, (owner) => acceptAllSchemas(sides, changes, owner));
  for (const [topic, missing] of schemas) {
    const count = counted(missing.length, "schema");
    await changes.make(`register ${count} for ${topic}`, async () => {
      for (const { type, data, properties } of missing) {
        await target.schemas.post(topic, { type, schema: data, properties });
      }
    });
  }
}

async function copyTenant(
  { source, target, targetName }: Sides,
  changes: Changes,
  tenant: string,
  copied: CopiedItems,
): Promise<void> {
  const existing = await ifExists(target.tenants.get(tenant));
  // In a tenant that the target had before, a new administrator would also control other namespaces.
  const isCopy = existing === undefined || copied.has(["tenant", tenant, ""]);
  const adminRoles = isCopy ? (await source.tenants.get(tenant)).adminRoles : [];
  const missing = adminRoles.filter((role) => !existing?.adminRoles.includes(role));
  copied.note(["tenant", tenant, ""], isCopy);
  for (const role of adminRoles) copied.note(["adminRole", tenant, role], missing.includes(role));
  if (existing === undefined) {
    await changes.make(`create the tenant ${tenant}`, () =>
      target.tenants.create(tenant, { adminRoles, allowedClusters: [targetName] }),
    );
    return;
  }
  if (!existing.allowedClusters.includes(targetName)) {
    await changes.make(`allow the tenant ${tenant} to use the cluster ${targetName}`, () =>
      target.tenants.update(tenant, { ...existing, allowedClusters: [...existing.allowedClusters, targetName] }),
    );
  }
  if (missing.length === 0) return;
  await changes.attempt(`let ${missing.join(", ")} administer the tenant ${tenant}`, () =>
    changeAdminRoles(target, tenant, (roles) => [...roles, ...missing]),
  );
}

async function copyTopic(
  sides: Sides,
  changes: Changes,
  topic: MovedTopic,
  copied: CopiedItems | undefined,
): Promise<void> {
  const { target } = sides;
  const path = `${adminPath(topic.name)}/properties`;
  const isPersistent = topic.name.startsWith("persistent:");
  // Pulsar has no properties for non-persistent topics. Only those with partitions are moved.
  const isKnown = isPersistent
    ? await exists(target.request("GET", path))
    : Boolean(await ifExists(target.topics.partitions(topic.name)));
  copied?.note(["topic", topic.name, topic.partitions === 0 ? "single" : "partitioned"], !isKnown);
  await createTopic(target, changes, topic, isKnown);
  if (!isPersistent) return;
  await copyProperties(sides, changes, topicOwner(topic.name), copied);
  await copyTopicPolicies(sides, changes, topic.name, "first", copied);
}

/** Creates a topic in the target, or adds the partitions that it lacks there. */
async function createTopic(
  { topics }: PulsarAdmin,
  changes: Changes,
  { name, partitions }: MovedTopic,
  isKnown: boolean,
): Promise<void> {
  const size = partitions === 0 ? "" : ` with ${counted(partitions, "partition")}`;
  if (!isKnown) {
    // Replication can create the topic at the same time.
    await changes.make(`create the topic ${name}${size}`, () =>
      created(partitions === 0 ? topics.create(name) : topics.createPartitioned(name, partitions)),
    );
  } else if (partitions > 0 && (await topics.partitions(name)) < partitions) {
    await changes.make(`extend the topic ${name} to ${partitions} partitions`, () =>
      topics.updatePartitions(name, partitions),
    );
  }
}

/** Returns the versions of a topic's schema that the target lacks, oldest first. */
async function missingSchemas({ source, target }: Sides, topic: string, copied?: CopiedItems): Promise<StoredSchema[]> {
  const all = await schemasOf(source, topic);
  if (all.length === 0) return [];
  const known = await schemasOf(target, topic);
  copied?.note(["schema", topic, ""], known.length === 0);
  return otherSchemas(all, known);
}
