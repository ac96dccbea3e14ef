import type { PulsarAdmin } from "@pulsewire/client/admin";
import { adminPath } from "@pulsewire/protocol/rest-paths";

/** Marks a tenant that the move has created. The move never deletes it. */
export type CreatedTenant = readonly [kind: "tenant", name: string, unused: ""];

/** Something that a move has copied, such as `["policy", "acme/orders", "messageTTL"]`. */
export type CopiedItem =
  | readonly [kind: "adminRole", tenant: string, role: string]
  | readonly [kind: "property", owner: string, key: string]
  | readonly [kind: "schema", topic: string, unused: ""]
  | readonly [kind: "grant", on: string, role: string]
  | readonly [kind: "subscriptionRole", subscription: string, role: string]
  | readonly [kind: "policy", owner: string, policy: string]
  | readonly [kind: "topic", name: string, partitions: "partitioned" | "single"]
  | readonly [kind: "subscription", topic: string, name: string];

/** Names an item in the output. */
export function describeItem([kind, first, second]: CopiedItem): string {
  if (kind === "grant") return `the permissions of ${second} on ${first}`;
  if (kind === "subscriptionRole") return `the right of ${second} to use the subscription ${first}`;
  if (kind === "adminRole") return `the right of ${second} to administer the tenant ${first}`;
  if (kind === "schema") return `the schema of ${first}`;
  if (kind === "topic") return `the topic ${first}`;
  return `the ${kind} ${second} of ${first}`;
}

export async function changeAdminRoles(
  { tenants }: PulsarAdmin,
  tenant: string,
  change: (roles: readonly string[]) => string[],
): Promise<void> {
  const info = await tenants.get(tenant);
  await tenants.update(tenant, { ...info, adminRoles: change(info.adminRoles) });
}

/** Removes an item of a namespace from the target. Topics are deleted with their messages, so check them first. */
export function removeItem(target: PulsarAdmin, namespace: string, item: CopiedItem): Promise<void> {
  const [kind, first, second] = item;
  const isTopic = first.includes("://");
  switch (kind) {
    case "adminRole":
      return changeAdminRoles(target, first, (roles) => roles.filter((role) => role !== second));
    case "property":
      return isTopic
        ? target.request("DELETE", `${adminPath(first)}/properties`, { query: { key: second } })
        : target.request("DELETE", `/admin/v2/namespaces/${first}/property/${encodeURIComponent(second)}`);
    case "schema":
      return target.schemas.delete(first);
    case "grant":
      return isTopic ? target.topics.revoke(first, second) : target.namespaces.revoke(first, second);
    case "subscriptionRole":
      return target.namespaces.revokeOnSubscription(namespace, first, second);
    case "policy":
      // Brokers have no route that removes this policy.
      if (second === "subscriptionAuthMode") return target.namespaces.setPolicy(first, second, "None");
      return isTopic
        ? target.topics.removePolicy(first, second as never)
        : target.namespaces.removePolicy(first, second as never);
    case "topic":
      return second === "partitioned"
        ? target.topics.deletePartitioned(first, { force: true })
        : target.topics.delete(first, { force: true });
    case "subscription":
      return target.subscriptions.delete(first, second);
  }
}
