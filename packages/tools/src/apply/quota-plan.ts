/** Warns if a plan adds deduplication under a backlog quota, because Pulsar counts the cursor of deduplication as backlog. */
import { DEDUPLICATION_CURSOR } from "@pulsewire/protocol/reserved-names";
import { formatBytes, formatDuration } from "@pulsewire/runtime/units";
import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import type { Planning } from "./planning.ts";
import type { Remark, Step } from "./steps.ts";

const POLICY = "deduplicationEnabled";
const EVICTING = "consumer_backlog_eviction";

/** @param steps The steps that the plan has for the topic. */
export async function quotaWarnings(
  planning: Planning,
  wanted: WantedTopic,
  steps: readonly Step[],
): Promise<Remark[]> {
  const { name: topic, origin } = wanted;
  if (!(await addsDeduplication(planning, topic, steps))) return [];
  const { destination_storage: size, message_age: age } = await planning.view.backlogQuotas(topic);
  const limits = [
    ...(size && size.policy !== EVICTING && size.limitSize >= 0 ? [formatBytes(size.limitSize)] : []),
    ...(age && age.policy !== EVICTING && age.limitTime > 0 ? [formatDuration(age.limitTime * 1000)] : []),
  ];
  if (limits.length === 0) return [];
  const message =
    `The topic gets deduplication under a backlog quota of ${limits.join(" and ")} that blocks producers. The cursor ` +
    `${DEDUPLICATION_CURSOR} counts toward the quota, and by default moves only after 1,000 entries or a few minutes. ` +
    `If that can exceed the quota, raise it, or declare ${POLICY}: false in setup.policies.`;
  return [{ topic, origin, cause: "quota", message }];
}

async function addsDeduplication({ view, created }: Planning, topic: string, steps: readonly Step[]): Promise<boolean> {
  const isOn = async (): Promise<boolean> => (await view.inEffect(topic, POLICY)).value === true;
  if (steps.some((step) => "policy" in step && step.policy === POLICY && step.value === true)) return !(await isOn());
  // A tenant's administrator sees the brokers' quota only after the pass that has created the topic.
  return created.has(topic) && (await isOn()) && (await view.inherited(topic, POLICY)) !== true;
}
