import { type EffectivePolicies, effectivePolicies } from "../../broker/policies/effective-policies.ts";
import type { Policies, TopicPolicies } from "../../broker/policies/policies.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { existingNamespace } from "../targets/existing-namespace.ts";
import { topicExists } from "../targets/existing-topic.ts";
import { TOPIC_POLICIES } from "./topic-policies.ts";

/**
 * Returns the stored policies of the topic in the path, or undefined if none have ever been set. Rejects with status
 * 404 if the topic does not exist, and with status 412 if it is a partition.
 */
export async function topicPolicies(call: AdminCall): Promise<TopicPolicies | undefined> {
  const topic = await topicWithPolicies(call);
  const stored = await call.context.resources.topicPolicies.get(topic);
  return call.flag("isGlobal") ? stored?.global : stored;
}

/** Replaces the policies of the topic in the path. With `isGlobal=true`, replaces those for all clusters. */
export async function changeTopicPolicies(
  call: AdminCall,
  change: (policies: TopicPolicies) => TopicPolicies,
): Promise<void> {
  const topic = await topicWithPolicies(call);
  await call.context.resources.topicPolicies.update(topic, (stored) =>
    call.flag("isGlobal") ? { ...stored, global: change(stored.global ?? {}) } : change(stored),
  );
}

/**
 * Returns the policies that `applied=true` reports for the topic in the path. Pulsar leaves out the global ones, although
 * the topic obeys them. With `isGlobal=true`, it leaves out the local ones.
 */
export async function effectiveTopicPolicies(call: AdminCall, hasBothLevels = false): Promise<EffectivePolicies> {
  const { resources, settings, clusterName } = call.context;
  const namespace = await existingNamespace(call);
  const { global = {}, ...local } = (await resources.topicPolicies.get(call.topic)) ?? {};
  const level = call.flag("isGlobal") ? global : local;
  return effectivePolicies(settings, namespace, hasBothLevels ? { ...local, global } : level, clusterName);
}

/** Sets policies of a topic, which are named as in their paths. Rejects as the operation of the invalid one does. */
export async function setTopicPolicies(
  target: Pick<AdminCall, "context" | "topic">,
  given: Readonly<Record<string, unknown>>,
): Promise<void> {
  const { resources, clusterName } = target.context;
  const topic = await topicWithPolicies(target);
  const namespace = (await resources.namespaces.get(topic.namespace)) as Policies;
  await resources.topicPolicies.update(topic, (stored) =>
    TOPIC_POLICIES.reduce((record, { path, slot, read, check, fits }) => {
      const value = (given[path] ?? undefined) === undefined ? undefined : read(given[path], path);
      if (value === undefined) return record;
      check?.(value, target);
      fits?.(value, record, namespace);
      return slot.set(record, value, clusterName);
    }, stored),
  );
}

export function hasTopicPolicies({ settings }: AdminCall["context"]): boolean {
  return settings.topicLevelPoliciesEnabled && settings.systemTopicEnabled;
}

async function topicWithPolicies(call: Pick<AdminCall, "context" | "topic">): Promise<AdminCall["topic"]> {
  const { topic } = call;
  if (!hasTopicPolicies(call.context)) {
    const remedy = "Set topicLevelPoliciesEnabled and systemTopicEnabled to true";
    throw new AdminError(405, `Topic level policies is disabled. ${remedy}`);
  }
  if (topic.partitionIndex >= 0) throw new AdminError(412, "Not allowed to set/get topic policy for a partition");
  if (!(await topicExists(call.context, topic))) throw new AdminError(404, `Topic ${topic} not found`);
  return topic;
}
