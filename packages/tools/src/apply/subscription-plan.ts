/** Plans the subscriptions of a topic. */
import { hasQueueMark, QUEUE_MARK } from "@pulsewire/protocol/queues";
import { subscriptionAdminPath } from "@pulsewire/protocol/rest-paths";
import type { WantedSubscription, WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import { deletionLoss } from "@pulsewire/workbench/topics/loss";
import { subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import { partitionNames } from "@pulsewire/workbench/topics/topic-name";
import { answerIn } from "./answer.ts";
import { hasMark, markOf } from "./marks.ts";
import type { Planning } from "./planning.ts";
import type { Risky, TopicStep } from "./steps.ts";

/** Resolves with the steps that create the missing subscriptions, and then those that mark the others. */
export async function subscriptionSteps(planning: Planning, wanted: WantedTopic): Promise<TopicStep[]> {
  const { name: topic } = wanted;
  const state = await planning.view.contents(topic);
  const creations: TopicStep[] = [];
  const markings: TopicStep[] = [];
  const parts = state?.parts.map(({ name, stats }) => ({ name, subscriptions: subscriptionsIn(stats) }));
  for (const subscription of wanted.subscriptions) {
    const mark = markOf(planning, wanted, subscription.name);
    // The whole topic lists a subscription that only one partition has.
    const having = new Map(
      parts?.flatMap(({ name, subscriptions }) => {
        const own = subscriptions.get(subscription.name);
        return own === undefined ? [] : [[name, own]];
      }),
    );
    const lacking = partitionNames(wanted, state?.partitions ?? 0).filter((part) => !having.has(part));
    if (lacking.length > 0) {
      const some = having.size > 0 && { partitions: lacking };
      const risk = await riskOf(planning, topic, subscription, lacking);
      creations.push({ topic, action: "create-subscription", subscription, ...(mark && { mark }), ...some, ...risk });
    }
    if (QUEUE_MARK in subscription.properties) {
      const partitions = [...having].flatMap(([name, own]) => (hasQueueMark(own) ? [] : name));
      if (partitions[0] !== undefined && (await storesProperties(planning, partitions[0], subscription.name))) {
        creations.push({ topic, action: "mark-queue", partitions });
      }
    }
    const partitions = [...having].flatMap(([name, own]) => (mark === undefined || hasMark(own, mark) ? [] : name));
    if (mark !== undefined && partitions.length > 0) {
      markings.push({ topic, action: "mark-subscription", subscription, mark, partitions });
    }
  }
  return [...creations, ...markings];
}

/** Pulsar 2.10 lacks the routes for the properties of a subscription, so a missing mark would be a difference forever. */
async function storesProperties({ admin }: Planning, topic: string, subscription: string): Promise<boolean> {
  try {
    await admin.request("GET", `${subscriptionAdminPath(topic, subscription)}/properties`);
    return true;
  } catch (error) {
    if ([404, 405].includes(answerIn(error).status ?? 0)) return false;
    throw error;
  }
}

/** A subscription that starts with stored messages repeats their work, and its backlog can exceed a quota. */
async function riskOf(
  { view }: Planning,
  topic: string,
  { initialPosition }: WantedSubscription,
  partitions: readonly string[],
): Promise<Risky | undefined> {
  if (initialPosition === "Latest") return undefined;
  const parts = (await view.logs(topic)).filter(({ name }) => partitions.includes(name));
  const { entries = 0, bytes, compactedEntries, compactedBytes } = deletionLoss(parts);
  if (entries + compactedEntries === 0) return undefined;
  // Only its consumer decides whether it reads the compacted entries.
  const count = compactedEntries === 0 && { entries };
  return { storedBytes: Math.max(1, bytes + compactedBytes), risk: { kind: "stored-messages", ...count } };
}
