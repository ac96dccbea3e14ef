/** Keeps the policies that a topic inherits from deleting its jobs, its letters or the topic itself. */
import {
  DELETING_POLICIES,
  type DeletingPolicy,
  deletesData,
  protectionOf,
  TURNED_OFF,
} from "@pulsewire/workbench/definitions/protections";
import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import { subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import type { Planning } from "./planning.ts";
import { joined, type Plan } from "./steps.ts";

const HARMS: Readonly<Record<DeletingPolicy, string>> = {
  messageTTL: "which deletes waiting and delayed messages after that many seconds",
  subscriptionExpirationTime: "which deletes a subscription and its backlog after that many minutes without a consumer",
  inactiveTopicPolicies: "which deletes the idle topic with its subscriptions, its schema and its policies",
};

export async function protectionPlan(planning: Planning, wanted: WantedTopic): Promise<Plan> {
  return joined(await Promise.all(DELETING_POLICIES.map((policy) => planOfPolicy(planning, wanted, policy))));
}

async function planOfPolicy(
  { view, created }: Planning,
  wanted: WantedTopic,
  policy: DeletingPolicy,
): Promise<Partial<Plan>> {
  const { name: topic, origin } = wanted;
  const parts = (await view.contents(topic))?.parts ?? [];
  // A run that has ended just after it created the topic has left it without subscriptions and messages.
  const isNew = created.has(topic) || parts.every(({ stats }) => subscriptionsIn(stats).size + stats.storageSize === 0);
  const protection = protectionOf(wanted, policy, isNew);
  if (protection === "leave") return {};
  // One answer serves the whole namespace, and spares the requests for each topic.
  const shared = await view.inherited(topic, policy);
  if (shared !== undefined && !deletesData(policy, shared)) return {};
  const inEffect = await view.inEffect(topic, policy);
  if (!inEffect.isInherited || !deletesData(policy, inEffect.value)) return {};
  const hasPolicy = await view.hasTopicPolicies(topic, policy);
  if (hasPolicy && protection === "turn-off") {
    return { steps: [{ topic, action: "set-policy", policy, value: TURNED_OFF[policy], isDeclared: false, inEffect }] };
  }
  const value = policy === "inactiveTopicPolicies" ? "with delete_when_subscriptions_caught_up" : inEffect.value;
  const remedy = hasPolicy
    ? `In setup.policies, declare ${policy}: 0 to prevent that, or declare the inherited value to accept it.`
    : "The cluster lacks that policy for single topics. Remove it from the namespace or the brokers, use another " +
      "namespace, or accept it by declaring the inherited value in setup.policies.";
  const message = `It inherits the ${policy} ${value}, ${HARMS[policy]}. ${remedy}`;
  return { warnings: [{ topic, origin, cause: hasPolicy ? "expiry" : "no-topic-policies", message }] };
}
