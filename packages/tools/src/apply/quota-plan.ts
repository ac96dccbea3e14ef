/** Warns of a backlog quota that deletes jobs, or that the cursor of a new deduplication can fill. */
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
  const { name: topic, origin, content } = wanted;
  const messages: string[] = [];
  const evicting = content === "jobs" && (await limitsOf(planning, topic, true));
  if (evicting) {
    messages.push(
      `The queue has a backlog quota of ${evicting} with ${EVICTING}, which deletes its oldest waiting and delayed jobs. ` +
        "Give the queue, its topic of long delays, its retry topic and its dead-letter topic a quota with producer_exception.",
    );
  }
  const blocking = (await addsDeduplication(planning, topic, steps)) && (await limitsOf(planning, topic, false));
  if (blocking) {
    messages.push(
      `The topic gets deduplication under a backlog quota of ${blocking} that blocks producers. The cursor ` +
        `${DEDUPLICATION_CURSOR} counts toward the quota, and by default moves only after 1,000 entries or a few minutes. ` +
        `If that can exceed the quota, raise it, or declare ${POLICY}: false in setup.policies.`,
    );
  }
  return messages.map((message) => ({ topic, origin, cause: "quota", message }));
}

/** Resolves with the limits of the quotas that evict, or of the others. The text is empty if there are none. */
async function limitsOf({ view }: Planning, topic: string, evicts: boolean): Promise<string> {
  const { destination_storage: size, message_age: age } = await view.backlogQuotas(topic);
  const isWanted = ({ policy }: { readonly policy: string }): boolean => (policy === EVICTING) === evicts;
  return [
    ...(size && isWanted(size) && size.limitSize >= 0 ? [formatBytes(size.limitSize)] : []),
    ...(age && isWanted(age) && age.limitTime > 0 ? [formatDuration(age.limitTime * 1000)] : []),
  ].join(" and ");
}

async function addsDeduplication({ view, created }: Planning, topic: string, steps: readonly Step[]): Promise<boolean> {
  const isOn = async (): Promise<boolean> => (await view.inEffect(topic, POLICY)).value === true;
  if (steps.some((step) => "policy" in step && step.policy === POLICY && step.value === true)) return !(await isOn());
  // A tenant's administrator sees the brokers' quota only after the pass that has created the topic.
  return created.has(topic) && (await isOn()) && (await view.inherited(topic, POLICY)) !== true;
}
