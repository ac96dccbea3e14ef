/**
 * Plans the deduplication of a topic whose `setup` does not declare it. Only a new topic gets it: an existing one can have
 * producers with their own sequence ids, even while it is empty, and the broker would silently drop their messages.
 */
import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import type { Planning } from "./planning.ts";
import { ENABLE_POLICIES, type Plan, type Remark } from "./steps.ts";

const POLICY = "deduplicationEnabled";
const HARM = "so a message that a producer resends after a lost connection is stored twice";

export async function deduplicationPlan({ view, created }: Planning, wanted: WantedTopic): Promise<Partial<Plan>> {
  const { name: topic, origin, needsDeduplication } = wanted;
  if (!needsDeduplication || (await view.isReplicated(topic))) return {};
  const warning = (cause: Remark["cause"], message: string): Partial<Plan> => ({
    warnings: [{ topic, origin, cause, message }],
  });
  const { value, isInherited } = await view.inEffect(topic, POLICY);
  const hasPolicies = await view.hasTopicPolicies(topic, POLICY);
  const isNew = created.has(topic) || (await view.contents(topic)) === undefined;
  // A new topic gets a value of its own, so that it outlasts a change of its namespace.
  if (isNew && isInherited && hasPolicies) {
    return { steps: [{ topic, action: "set-policy", policy: POLICY, value: true, isDeclared: false }] };
  }
  if (value === true) return {};
  const declare = `declare ${POLICY}: false in setup.policies`;
  if (hasPolicies) {
    return warning(
      "deduplication",
      `The topic has no deduplication, ${HARM}. Declare ${POLICY}: true in setup.policies if each producer leaves its ` +
        "sequence ids to the client, or lets them rise. Otherwise, declare false.",
    );
  }
  return warning(
    "no-topic-policies",
    `The cluster has no policies for single topics, ${HARM}. ${ENABLE_POLICIES}, turn on deduplication in the namespace, or ${declare}.`,
  );
}
