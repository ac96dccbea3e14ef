import { type InactiveTopicPolicies, policyNames, type RetentionPolicies } from "@pulsewire/client/admin";
import { TopicName } from "@pulsewire/protocol";
import { counted } from "@pulsewire/runtime/units";
import { each, ifExists } from "@pulsewire/workbench/admin/requests";
import {
  appliedValue,
  hasOffload,
  locksOutBroker,
  namespaceOwner,
  type Owner,
  ownInEffect,
  topicOwner,
  UNSET,
} from "../policies/policy-values.ts";
import type { Changes } from "./changes.ts";
import { CopiedItems } from "./copied-items.ts";
import type { MovedNamespace } from "./inventory.ts";
import { otherSchemas, schemasOf, suspendedValue } from "./schemas.ts";
import type { Sides } from "./sides.ts";

/** The policies that the source may have turned off on purpose, and those that delete data or reject clients. */
const WATCHED = new Set([
  ...Object.keys(UNSET),
  "inactiveTopicPolicies",
  "maxMessageSize",
  "messageTTL",
  "subscriptionExpirationTime",
  "subscriptionTypesEnabled",
]);

/** The watched policies with which the target can reject replication, so that the move would wait forever. */
const REJECTING = ["encryptionRequired", "isAllowAutoUpdateSchema", "maxMessageSize", "schemaValidationEnforced"];

const onlyInTarget = (policy: string): string => `only the target sets the policy ${policy},`;

/** Returns whether a line of `compareSettings` is a reason not to start replication. */
export function hindersReplication(difference: string): boolean {
  return REJECTING.some((policy) => difference.includes(onlyInTarget(policy)));
}

/** The limits of what a topic keeps, by the policy that sets them. */
const LIMITS: Readonly<Record<string, (value: unknown) => number[]>> = {
  messageTTL: (seconds) => [Number(seconds) > 0 ? Number(seconds) : Infinity],
  retention(value) {
    const { retentionTimeInMinutes = 0, retentionSizeInMB = 0 } = (value ?? {}) as Partial<RetentionPolicies>;
    return [retentionTimeInMinutes, retentionSizeInMB].map((limit) => (limit < 0 ? Infinity : limit));
  },
};

/** Describes the settings that differ after `copyNamespace`, because it is not safe to change them in the target. */
export async function compareSettings(sides: Sides, changes: Changes, namespace: MovedNamespace): Promise<string[]> {
  const copied = new CopiedItems(sides, namespace);
  const topics = namespace.topics.flatMap(({ name }) => (name.startsWith("persistent:") ? topicOwner(name) : []));
  const lines: string[] = [];
  await each([namespaceOwner(namespace.name), ...topics], async (owner) => {
    const checks = [targetPolicies(sides, owner, copied), targetQuotas(sides, owner), uncopiedPolicies(sides, owner)];
    // These need the result of the copy.
    if (!changes.isDryRun) {
      if (owner.scope === "namespace") checks.push(missingRoles(sides, owner));
      else checks.push(lowerLimits(sides, changes, owner), targetSchemas(sides, owner));
    }
    for (const check of checks) for await (const line of check) lines.push(`${owner.name}: ${line}`);
  });
  return lines.sort();
}

async function* targetPolicies({ source, target }: Sides, owner: Owner, copied: CopiedItems): AsyncGenerator<string> {
  for (const policy of policyNames(owner.scope)) {
    if (!WATCHED.has(policy) || copied.has(["policy", owner.name, policy])) continue;
    const value = (await suspendedValue(target, owner, policy)) ?? (await ownInEffect(target, owner, policy)).value;
    if (isOff(policy, value) || (await ownInEffect(source, owner, policy)).value !== undefined) continue;
    yield `${onlyInTarget(policy)} to ${JSON.stringify(value)}`;
  }
}

function isOff(policy: string, value: unknown): boolean {
  if (value === undefined || value === (UNSET[policy] ?? 0)) return true;
  return policy === "inactiveTopicPolicies" && !(value as InactiveTopicPolicies).deleteWhileInactive;
}

async function* targetQuotas({ source, target }: Sides, { scope, name }: Owner): AsyncGenerator<string> {
  const owners = scope === "topic" ? "topics" : "namespaces";
  for (const [type, quota] of Object.entries((await ifExists(target[owners].backlogQuotas(name))) ?? {})) {
    if (quota.policy !== "consumer_backlog_eviction" || type in (await source[owners].backlogQuotas(name))) continue;
    yield `only the target sets the backlog quota ${type}, which discards messages`;
  }
}

async function* uncopiedPolicies({ source, target }: Sides, owner: Owner): AsyncGenerator<string> {
  if ((await hasOffload(source, owner)) && !(await hasOffload(target, owner))) {
    yield "cannot copy the policy offloadPolicies. Set one for the storage of the target";
  }
  if (await locksOutBroker(target, owner, (await ownInEffect(source, owner, "subscriptionTypesEnabled")).value)) {
    yield "cannot copy the policy subscriptionTypesEnabled, because Pulsar needs the type Exclusive for its transactions. Add this type, or set the policy on the topics";
  }
}

async function* missingRoles({ source, target }: Sides, { name }: Owner): AsyncGenerator<string> {
  const tenant = name.split("/")[0] as string;
  const { adminRoles } = await target.tenants.get(tenant);
  const missing = (await source.tenants.get(tenant)).adminRoles.filter((role) => !adminRoles.includes(role));
  if (missing.length > 0) yield `in the target, the adminRoles of the tenant lack ${missing.join(", ")}`;
}

/** Also finds the differences between the defaults of the brokers. */
async function* lowerLimits({ source, target }: Sides, { rejected }: Changes, topic: Owner): AsyncGenerator<string> {
  for (const [policy, limitsOf] of Object.entries(LIMITS)) {
    const rejections = [topic.name, TopicName.parse(topic.name).namespace].map(
      (name) => `policy ${policy} of ${name} `,
    );
    if (rejected.some((line) => rejections.some((text) => line.includes(text)))) continue;
    const [wanted, existing] = await Promise.all([source, target].map((admin) => appliedValue(admin, topic, policy)));
    if (limitsOf(existing).every((limit, i) => limit >= (limitsOf(wanted)[i] ?? 0))) continue;
    yield `the target deletes messages earlier: its ${policy} is ${JSON.stringify(existing ?? 0)} instead of ${JSON.stringify(wanted ?? 0)}`;
  }
}

async function* targetSchemas({ source, target }: Sides, { name }: Owner): AsyncGenerator<string> {
  // The source is second, so that it has every new schema that replication has registered in the target.
  const { length } = otherSchemas(await schemasOf(target, name), await schemasOf(source, name));
  if (length > 0) yield `only the target has ${counted(length, "schema")}`;
}
