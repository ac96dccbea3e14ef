/** A namespace of the target is shared if it has users' topics that the move does not bring. Its policies apply to those too. */
import type { PulsarAdmin } from "@pulsewire/client/admin";
import { isSystemTopic, withoutPartition } from "@pulsewire/protocol";
import { counted } from "@pulsewire/runtime/units";
import { ifExists } from "@pulsewire/workbench/admin/requests";
import { namespaceOwner, ownInEffect } from "../policies/policy-values.ts";
import { Changes } from "./changes.ts";
import type { MovedNamespace } from "./inventory.ts";
import type { MoveState } from "./move-state.ts";
import { copyNamespacePolicies, copyResourceGroup } from "./policies.ts";
import type { Sides } from "./sides.ts";

/** Resolves with the users' topics of a namespace in the target that do not come from the source. */
export async function readOtherTopics(
  { source, target }: Sides,
  namespace: string,
  state: MoveState | undefined,
): Promise<string[]> {
  // Clients that have moved create their topics in the target.
  if (state?.stage === "switching" && !state.isShared) return [];
  const inTarget = (await ifExists(topicNames(target, namespace))) ?? [];
  const scalable = (await ifExists(target.request<string[]>("GET", `/admin/v2/scalable/${namespace}`))) ?? [];
  // The source is second, so that it has every new topic that replication has created in the target.
  const moved = new Set(await topicNames(source, namespace));
  for (const [kind, name] of state?.stage === "copying" ? state.items : []) if (kind === "topic") moved.add(name);
  return [...inTarget.filter((name) => !moved.has(name)), ...scalable].sort();
}

async function topicNames({ topics }: PulsarAdmin, namespace: string): Promise<string[]> {
  const lists = await Promise.all(
    (["persistent", "non-persistent"] as const).flatMap((domain) => [
      topics.list(namespace, domain),
      topics.listPartitioned(namespace, domain),
    ]),
  );
  return [...new Set(lists.flat().map(withoutPartition))].filter((name) => !isSystemTopic(name));
}

/** Describes each change of a namespace's policies that would reach its other topics. */
export async function findSharedPolicies(sides: Sides, namespace: MovedNamespace): Promise<string[]> {
  const { name, state, otherTopics } = namespace;
  const [first, ...more] = otherTopics;
  if (first === undefined) return [];
  const planned = new Set<string>();
  const plan = new Changes(true, { change: (what) => planned.add(what), say: () => undefined });
  if (state?.stage !== "switching") await copyNamespacePolicies(sides, plan, namespace, "first");
  await copyNamespacePolicies(sides, plan, namespace, "last");
  await copyResourceGroup(sides, plan, name);
  const topics = more.length === 0 ? first : `${first} and ${counted(more.length, "other topic")}`;
  const harm = (what: string): string => `The move would ${what}, also for ${topics}, which only the target has`;
  const advice =
    "Give both namespaces the same value, or remove it from the source's namespace and set it on the topics";
  return [
    ...[...planned].map((what) => `${harm(what)}. ${advice}`),
    ...(await removedPolicies(sides, namespace)).map(
      (policy) =>
        `${harm(`remove the policy ${policy} of ${name}`)}. Remove it there yourself, or set it in the source`,
    ),
    ...(state?.stage === "switching" ? [] : await newReservations(sides, name)).map(
      ([subscription, roles]) =>
        `${harm(`reserve the subscriptions ${subscription} in ${name} for ${roles.join(", ")}`)}. ` +
        "Grant that subscription in the target to all roles that use it, or revoke it in the source",
    ),
  ];
}

/** Resolves with the subscriptions that only the source reserves for roles. The first such grant locks out all other roles. */
async function newReservations({ source, target }: Sides, namespace: string): Promise<[string, string[]][]> {
  const reserved = async ({ namespaces }: PulsarAdmin): Promise<[string, string[]][]> =>
    Object.entries(await namespaces.subscriptionPermissions(namespace)).filter(([, roles]) => roles.length > 0);
  const present = new Map(await reserved(target));
  return (await reserved(source)).filter(([subscription]) => !present.has(subscription));
}

/** Resolves with the policies that an earlier run has copied, and that only the target still has. */
async function removedPolicies({ source, target }: Sides, { name, state }: MovedNamespace): Promise<string[]> {
  const removed: string[] = [];
  for (const [kind, owner, policy] of state?.stage === "copying" ? state.items : []) {
    if (kind !== "policy" || owner !== name) continue;
    const isSet = async (admin: PulsarAdmin): Promise<boolean> =>
      (await ownInEffect(admin, namespaceOwner(name), policy)).value !== undefined;
    if (!(await isSet(source)) && (await isSet(target))) removed.push(policy);
  }
  return removed;
}
