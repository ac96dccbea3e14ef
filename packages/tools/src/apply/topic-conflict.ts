/** Finds what keeps a topic from existing as it is wanted. */
import type { RetentionPolicies } from "@pulsewire/client/admin";
import { topicParts } from "@pulsewire/protocol/rest-paths";
import { counted } from "@pulsewire/runtime/units";
import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import { storedBytesOf, subscriptionsOf, type TopicContents } from "@pulsewire/workbench/topics/contents";
import { isCompacted } from "@pulsewire/workbench/topics/subscriptions";
import { printedCommand } from "../target/printed-command.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import type { Planning } from "./planning.ts";
import { ownersAdvice, referenceTo } from "./references.ts";
import type { Remark } from "./steps.ts";

export async function topicConflict(planning: Planning, wanted: WantedTopic): Promise<Remark | undefined> {
  const { name: topic, origin, isOwned, partitions } = wanted;
  const conflict = (cause: Remark["cause"], message: string): Remark => ({ topic, origin, cause, message });
  if ((await planning.view.missingAround(topic)) === "tenant") {
    const [, tenant] = topicParts(topic);
    const command = printedCommand(planning.target, "admin tenants create", [tenant]);
    return conflict(
      "missing-tenant",
      `The tenant ${tenant} does not exist. A super user creates it with \`${command}\`.`,
    );
  }
  const state = await planning.view.contents(topic);
  if (state === undefined) {
    if (isOwned) return undefined;
    const reference = referenceTo(planning.wanted, topic);
    const remedy =
      "Apply its owner's module first, or add the option `setup: {}` to its defineTopic if this module owns it";
    return conflict(
      "missing-topic",
      reference === undefined
        ? `The topic does not exist, and has no setup. ${remedy}.`
        : `The topic does not exist. ${ownersAdvice(reference)}`,
    );
  }
  if (partitions === undefined || partitions === state.partitions) return undefined;
  const has = `The topic has ${state.partitions === 0 ? "no partitions" : counted(state.partitions, "partition")}`;
  const accept = state.partitions === 0 ? "Remove setup.partitions" : `Set setup.partitions to ${state.partitions}`;
  const ways = await otherWays(planning, wanted, state, partitions);
  return conflict("partitions", `${has}, and its setup has ${partitions}. ${accept}, or ${ways}`);
}

/** Returns sentences about the ways to another number of partitions, of which the first lacks its start. */
async function otherWays(
  planning: Planning,
  wanted: WantedTopic,
  state: TopicContents,
  partitions: number,
): Promise<string> {
  const { admin, target, view } = planning;
  const { name, policies } = wanted;
  const canGrow = state.partitions > 0 && state.partitions < partitions;
  const cannot = `because Pulsar cannot ${state.partitions === 0 ? "partition an existing topic" : "remove partitions"}`;
  const grow = `add partitions with \`${printedCommand(target, "admin topics update-partitioned-topic", [name], { partitions })}\``;
  if ((await storedBytesOf(admin, state)) === 0) {
    if (canGrow) return `${grow}. The topic stores no messages, so that is safe while its producers are stopped.`;
    const others = [...subscriptionsOf(state).keys()].filter(
      (own) => !wanted.subscriptions.some(({ name }) => name === own),
    );
    const deletion = printedCommand(target, "topics delete", [shownTopic(name)]);
    const also = others.length === 0 ? "" : ` That also deletes the subscriptions ${others.join(", ")}.`;
    return `delete the topic with \`${deletion}\`, ${cannot}. It stores no messages.${also}`;
  }
  const rename = "use a topic with another name";
  const behind = "The stored messages and the backlogs stay in the old topic.";
  if (!canGrow) return `${rename}, ${cannot}. ${behind}`;
  const thresholds = [policies.compactionThreshold, (await view.inEffect(name, "compactionThreshold")).value];
  if (thresholds.some((bytes) => Number(bytes) > 0) || state.parts.some(({ stats }) => isCompacted(stats))) {
    return `${rename}. ${behind} Do not add partitions: the topic has compaction, and a key that moves would keep its old value in the old partition, also after its deletion.`;
  }
  const retentions = [policies.retention, (await view.inEffect(name, "retention")).value] as (
    | RetentionPolicies
    | null
    | undefined
  )[];
  const replay = retentions.some((own) => own === null || own?.retentionTimeInMinutes)
    ? " Even then, a reader or a replay of the retained messages can get those of a key in the wrong order."
    : "";
  return `${grow}. That breaks the order of keys, unless the producers are stopped and the backlog is empty.${replay}`;
}
