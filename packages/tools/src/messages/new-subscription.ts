import { PulsarError } from "@pulsewire/client";
import { nearestName } from "@pulsewire/runtime";
import { isMissing } from "@pulsewire/workbench/admin/requests";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../printable.ts";
import type { OpenCluster } from "../target/open-cluster.ts";
import { printedCommand } from "../target/printed-command.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { OPTIONAL_REQUEST } from "./delivery-state.ts";

/**
 * Resolves with the lines to print after subscribing, one for each topic where that creates the subscription. Rejects
 * with a `UsageError` if its name looks like a misspelling, unless `isWanted` is set.
 */
export async function checkSubscription(
  cluster: OpenCluster,
  topics: readonly TopicRef[],
  subscription: string,
  isWanted: boolean,
): Promise<string[]> {
  const noticesFor = async ({ name }: TopicRef): Promise<string[]> => {
    const names = await subscriptionsOf(cluster, name);
    if (names?.includes(subscription) || (names === undefined && isWanted)) return [];
    // Very short names differ in few letters without being misspelled.
    const distanceMax = Math.min(2, Math.max(0, subscription.length - 2));
    const nearest = isWanted ? undefined : nearestName(subscription, names ?? [], distanceMax);
    if (nearest !== undefined) {
      const advice = `Did you mean ${nearest}? To create it, add --create-subscription`;
      throw new UsageError(printable(`${name} has no subscription ${subscription}. ${advice}`));
    }
    const fact =
      names === undefined
        ? `If ${name} had no subscription ${subscription}, it has one now`
        : `Created the subscription ${subscription} of ${name}`;
    const removal = printedCommand(cluster.target, "admin topics unsubscribe", [shownTopic(name)], { subscription });
    return [printable(`${fact}. It keeps every unread message until you run \`${removal}\`.`)];
  };
  return (await Promise.all(topics.filter(({ isPersistent }) => isPersistent).map(noticesFor))).flat();
}

/** Resolves with undefined if the admin API does not tell. The binary protocol cannot list subscriptions. */
async function subscriptionsOf({ admin, hasAdmin }: OpenCluster, topic: string): Promise<string[] | undefined> {
  if (!hasAdmin) return undefined;
  try {
    return await admin.subscriptions.list(topic, OPTIONAL_REQUEST);
  } catch (error) {
    if (!(error instanceof PulsarError)) throw error;
    return isMissing(error) ? [] : undefined;
  }
}
