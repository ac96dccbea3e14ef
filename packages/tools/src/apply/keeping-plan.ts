/** Finds a topic with `setup` whose messages nothing would keep. */
import type { RetentionPolicies } from "@pulsewire/client/admin";
import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import { isCompacted, subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import type { Planning } from "./planning.ts";
import type { Plan } from "./steps.ts";

const MESSAGE =
  "The topic, or a partition of it, has no subscription, no compaction and no retention that your role can see, so brokers would delete its messages before a worker gets them. " +
  "Export a subscription of it, or add a retention to its setup. With 0 for both limits, only connected readers get the messages.";
const EXAMPLE = "setup: { policies: { retention: { retentionTimeInMinutes: 7 * 24 * 60, retentionSizeInMB: -1 } } }";

export async function keepingPlan({ view }: Planning, wanted: WantedTopic): Promise<Partial<Plan>> {
  const { name: topic, origin, policies, needsKeeping } = wanted;
  if (!needsKeeping) return {};
  const state = await view.contents(topic);
  // The plan creates missing partitions, which then have no subscription.
  const parts = state?.missing.length === 0 ? state.parts : [];
  // The cursor of a compaction keeps all later messages, also without a threshold.
  if (parts.length > 0 && parts.every(({ stats }) => subscriptionsIn(stats).size > 0 || isCompacted(stats))) return {};
  const retention = (await view.inEffect(topic, "retention")).value as RetentionPolicies | null;
  if (retention?.retentionTimeInMinutes && retention.retentionSizeInMB) return {};
  const threshold = policies.compactionThreshold ?? (await view.inEffect(topic, "compactionThreshold")).value;
  if (Number(threshold) > 0) return {};
  return { conflicts: [{ topic, origin, cause: "not-kept", message: MESSAGE, details: [EXAMPLE] }] };
}
