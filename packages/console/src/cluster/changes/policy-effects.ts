/** Finds the topics to which a policy applies, and what they lose by a new value or at a later time. */

import { each } from "@pulsewire/workbench/admin/requests";
import { isScalable, sumOf } from "@pulsewire/workbench/topics/contents";
import { backlogOf, type PolicyLoss, policyLoss } from "@pulsewire/workbench/topics/loss";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { Cluster } from "../access/cluster.ts";
import { namespacesOf } from "../topics/use-topics.ts";
import { partsOf, requireFew, usersTopics } from "./examined-topics.ts";
import { appliedPolicy, type LevelValues, type PolicyName, readPolicies, type Scope, topicLevels } from "./policies.ts";

/** What a policy does to the messages that are stored now. */
export interface PolicyEffect extends PolicyLoss {
  /** The number of topics of a namespace that keep a value of their own. */
  readonly overriding: number;
}

/** Resolves with the effect of one policy's value. Rejects if there are too many topics to examine. */
export async function policyEffect(
  cluster: Cluster,
  scope: Scope,
  policy: PolicyName,
  value: LevelValues,
  nowMs: number,
): Promise<PolicyEffect> {
  const all = (scope.topic ? [scope.topic] : await usersTopics(cluster, [scope.namespace])).filter(isStored);
  requireFew(all.length);
  const topics = scope.topic ? all : await inheriting(cluster, all, policy);
  const parts = await partsOf(cluster, topics);
  return { ...(await policyLoss(cluster.admin, parts, value, nowMs)), overriding: all.length - topics.length };
}

const isStored = ({ name, isPersistent }: TopicRef): boolean => isPersistent || isScalable(name);

/** A scalable topic has no policies of its own. */
const scopeOf = (topic: TopicRef): Scope => ({
  namespace: topic.namespace,
  topic: topic.isPersistent ? topic : undefined,
});

async function inheriting(cluster: Cluster, topics: readonly TopicRef[], policy: PolicyName): Promise<TopicRef[]> {
  const levels = await each(topics, async (topic) =>
    topic.isPersistent ? topicLevels(cluster, topic, [policy]) : undefined,
  );
  return topics.filter((_, index) => (levels[index]?.topic[policy] ?? levels[index]?.global[policy]) === undefined);
}

/**
 * Resolves with the number of unacknowledged entries that a TTL or an age quota has dropped at a later time. Rejects
 * if there are too many topics to examine.
 */
export async function expiringUntil(cluster: Cluster, laterMs: number): Promise<number> {
  const topics = (await usersTopics(cluster, await namespacesOf(cluster))).filter(isStored);
  requireFew(topics.length);
  const counts = await each(topics, async (topic) => {
    const parts = await partsOf(cluster, [topic]);
    if (parts.every((part) => backlogOf(part) === 0)) return 0;
    const levels = await readPolicies(cluster, scopeOf(topic));
    const quota = appliedPolicy(levels, "ageQuota").value;
    const evictsAfter = quota?.policy === "consumer_backlog_eviction" ? quota.limitTime : 0;
    const limits = [appliedPolicy(levels, "ttl").value ?? 0, evictsAfter].filter((seconds) => seconds > 0);
    if (limits.length === 0) return 0;
    return (await policyLoss(cluster.admin, parts, { ttl: Math.min(...limits) }, laterMs)).entries;
  });
  return sumOf(counts, (count = 0) => count);
}
