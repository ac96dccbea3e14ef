/** Gives the topic of long delays the policies that its queue has, although no `setup` declares them. */
import type { TopicSetupPolicies } from "@pulsewire/client";
import { FOLLOWED_POLICIES } from "@pulsewire/workbench/definitions/protections";
import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import type { Planning } from "./planning.ts";
import { protectionPlan } from "./protection-plan.ts";
import type { Policy } from "./steps.ts";

/** Resolves with the values that a topic has to take over from its queue. Other topics have none. */
export async function policiesOfQueue(planning: Planning, wanted: WantedTopic): Promise<TopicSetupPolicies> {
  const queue = wanted.queue && planning.wanted.topics.find(({ name }) => name === wanted.queue);
  if (!queue) return {};
  const policies: Record<string, unknown> = {};
  for (const policy of FOLLOWED_POLICIES.filter((name) => !(name in wanted.policies))) {
    const value = await followedValue(planning, wanted, queue, policy);
    if (value !== undefined) policies[policy] = value;
  }
  return policies;
}

async function followedValue(
  planning: Planning,
  delayed: WantedTopic,
  queue: WantedTopic,
  policy: Policy,
): Promise<unknown> {
  const { view } = planning;
  const { value, isInherited } = await view.inEffect(queue.name, policy);
  if (!isInherited) return value;
  if (policy !== "messageTTL") return undefined;
  const { steps } = await protectionPlan(planning, queue);
  for (const step of steps) if (step.action === "set-policy" && step.policy === policy) return step.value;
  // Both topics are in one namespace, so they differ only if this one has a value of its own.
  return (await view.inEffect(delayed.name, policy)).isInherited ? undefined : (value ?? 0);
}
