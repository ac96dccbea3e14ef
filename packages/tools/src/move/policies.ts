import {
  type BacklogQuotaType,
  type NamespacePolicy,
  type PulsarAdmin,
  policyChange,
  policyNames,
  type TopicPolicy,
} from "@pulsewire/client/admin";
import { TopicName } from "@pulsewire/protocol";
import { adminPath, encodeSubscription } from "@pulsewire/protocol/rest-paths";
import { ifExists } from "@pulsewire/workbench/admin/requests";
import {
  appliedValue,
  contains,
  hasOffload,
  locksOutBroker,
  namespaceOwner,
  type Owner,
  ownInEffect,
  read,
  topicOwner,
  UNSET,
} from "../policies/policy-values.ts";
import type { Changes } from "./changes.ts";
import type { CopiedItems } from "./copied-items.ts";
import type { MovedNamespace } from "./inventory.ts";
import { suspendedValue } from "./schemas.ts";
import type { Sides } from "./sides.ts";

/** When policies are copied: before the messages, or after the clients have moved. */
export type Stage = "first" | "last";

/** The policies of the admin client's table that are not copied first. */
const STAGES: Readonly<Record<string, Stage | "never">> = {
  // These could delete, limit or reject what is replicated or compared.
  publishRate: "last",
  maxMessageSize: "last",
  delayedDelivery: "last",
  subscriptionTypesEnabled: "last",
  inactiveTopicPolicies: "last",
  maxSubscriptionsPerTopic: "last",
  maxProducers: "last",
  maxProducersPerTopic: "last",
  maxTopicsPerNamespace: "last",
  subscriptionExpirationTime: "last",
  schemaCompatibilityStrategy: "last",
  schemaAutoUpdateCompatibilityStrategy: "last",
  schemaValidationEnforced: "last",
  isAllowAutoUpdateSchema: "last",
  encryptionRequired: "last",
  offloadThreshold: "last",
  offloadThresholdInSeconds: "last",
  // These name the clusters and the storage of the source. A broker that lacks the storage cannot load the topics.
  replication: "never",
  offloadPolicies: "never",
  // `copyProperties` copies them one by one.
  properties: "never",
} satisfies Partial<Record<NamespacePolicy | TopicPolicy, Stage | "never">>;

/** Copies the policies of a namespace that differ in the target. */
export async function copyNamespacePolicies(
  sides: Sides,
  changes: Changes,
  { name, otherTopics }: Pick<MovedNamespace, "name" | "otherTopics">,
  stage: Stage,
  copied?: CopiedItems,
): Promise<void> {
  await copyStage(sides, changes, namespaceOwner(name), stage, copied);
  if (stage === "last") return;
  // The other topics of a shared namespace must keep the limit.
  if (otherTopics.length > 0) await copyPolicy(sides, changes, namespaceOwner(name), "delayedDelivery", copied);
  else await allowAllDelays(sides, changes, namespaceOwner(name), copied);
}

/** Copies the policies of a topic and of its subscriptions that differ in the target. */
export async function copyTopicPolicies(
  sides: Sides,
  changes: Changes,
  topic: string,
  stage: Stage,
  copied?: CopiedItems,
): Promise<void> {
  await copyStage(sides, changes, topicOwner(topic), stage, copied);
  if (stage === "first") return allowAllDelays(sides, changes, topicOwner(topic), copied);
  // Only the source has the topic if no run has copied it yet.
  const subscriptions =
    (await ifExists(sides.target.subscriptions.list(topic))) ??
    (await ifExists(sides.source.subscriptions.list(topic)));
  for (const subscription of subscriptions ?? []) {
    const path = `${adminPath(topic)}/${encodeSubscription(subscription)}`;
    const owner: Owner = { scope: "subscription", name: `the subscription ${subscription} of ${topic}`, path };
    for (const policy of policyNames("subscription")) await copyPolicy(sides, changes, owner, policy);
  }
}

async function copyStage(
  sides: Sides,
  changes: Changes,
  owner: Owner,
  stage: Stage,
  copied?: CopiedItems,
): Promise<void> {
  for (const policy of policyNames(owner.scope)) {
    if ((STAGES[policy] ?? "first") === stage) await copyPolicy(sides, changes, owner, policy, copied);
  }
  if (stage === "last") return copyQuotas(sides, changes, owner);
  if (await hasOffload(sides.source, owner)) {
    changes.leaveOut(`the policy offloadPolicies of ${owner.name}. Set one for the storage of the target`);
  }
}

/** The first consumers in the target need `delayedDelivery`, but its limit could reject older messages. */
async function allowAllDelays(sides: Sides, changes: Changes, owner: Owner, copied?: CopiedItems): Promise<void> {
  const { value: delays } = await ownInEffect(sides.source, owner, "delayedDelivery");
  if (delays === undefined) return;
  await setPolicy(sides, changes, owner, ["delayedDelivery", { ...delays, maxDeliveryDelayInMillis: 0 }], copied);
}

async function copyPolicy(
  sides: Sides,
  changes: Changes,
  owner: Owner,
  policy: string,
  copied?: CopiedItems,
): Promise<void> {
  const { value } = await ownInEffect(sides.source, owner, policy);
  if (policy === "subscriptionTypesEnabled" && (await locksOutBroker(sides.target, owner, value))) return;
  if (value !== undefined) await setPolicy(sides, changes, owner, [policy, value], copied);
  else if (policy === "schemaValidationEnforced" && (await turnsOff(sides.source, owner, policy))) {
    await setPolicy(sides, changes, owner, [policy, false], copied);
  }
}

/** Resolves with whether a topic turns off a switch that its namespace turns on. */
async function turnsOff(admin: PulsarAdmin, owner: Owner, policy: string): Promise<boolean> {
  if (owner.scope !== "topic") return false;
  const inherited = await read(admin, namespaceOwner(TopicName.parse(owner.name).namespace), policy);
  return inherited === true && (await appliedValue(admin, owner, policy)) === false;
}

async function setPolicy(
  { target }: Sides,
  changes: Changes,
  owner: Owner,
  [policy, value]: readonly [string, unknown],
  copied?: CopiedItems,
): Promise<void> {
  const { method, path, ...request } = policyChange(owner.scope, policy, value);
  const isSame =
    value === UNSET[policy]
      ? await turnsOff(target, owner, policy)
      : contains((await suspendedValue(target, owner, policy)) ?? (await read(target, owner, policy)), value);
  copied?.note(["policy", owner.name, policy], !isSame);
  if (isSame) return;
  await changes.attempt(`set the policy ${policy} of ${owner.name} to ${JSON.stringify(value)}`, () =>
    target.request(method, `${owner.path}/${path}`, request),
  );
}

async function copyQuotas({ source, target }: Sides, changes: Changes, { scope, name }: Owner): Promise<void> {
  const owners = scope === "topic" ? "topics" : "namespaces";
  const global = scope === "topic" ? await source.topics.backlogQuotas(name, { isGlobal: true }) : {};
  for (const [key, quota] of Object.entries({ ...global, ...(await source[owners].backlogQuotas(name)) })) {
    const type = key as BacklogQuotaType;
    if (contains((await ifExists(target[owners].backlogQuotas(name)))?.[type], quota)) continue;
    await changes.attempt(`set the backlog quota ${type} of ${name} to ${JSON.stringify(quota)}`, () =>
      target[owners].setBacklogQuota(name, quota, type),
    );
  }
}

/** Copies the limits of a namespace's resource group, and adds the namespace to it. */
export async function copyResourceGroup({ source, target }: Sides, changes: Changes, namespace: string): Promise<void> {
  const group = await source.namespaces.resourceGroup(namespace);
  if (group === undefined || group === (await ifExists(target.namespaces.resourceGroup(namespace)))) return;
  await changes.attempt(`add ${namespace} to the resource group ${group}`, async () => {
    if ((await ifExists(target.resourceGroups.get(group))) === undefined) await createGroup({ source, target }, group);
    await target.namespaces.setResourceGroup(namespace, group);
  });
}

async function createGroup({ source, target }: Record<"source" | "target", PulsarAdmin>, group: string): Promise<void> {
  const { publishRateInMsgs, publishRateInBytes, dispatchRateInMsgs, dispatchRateInBytes } =
    await source.resourceGroups.get(group);
  await target.resourceGroups.set(group, {
    publishRateInMsgs,
    publishRateInBytes,
    dispatchRateInMsgs,
    dispatchRateInBytes,
  });
}
