import { PulsarError } from "@pulsewire/client";
import type { SubscriptionStats } from "@pulsewire/client/admin";
import { subscriptionAdminPath } from "@pulsewire/protocol/rest-paths";
import { each, ifExists } from "@pulsewire/workbench/admin/requests";
import { RETURNED } from "@pulsewire/workbench/topics/own-subscriptions";
import { settablePropertiesOf } from "@pulsewire/workbench/topics/subscriptions";
import { copyAcknowledgements } from "./acknowledgements.ts";
import type { Changes } from "./changes.ts";
import { compactCopy } from "./compaction.ts";
import { GUARD } from "./guard.ts";
import type { Sides } from "./sides.ts";
import { readSourceTopic, type SourceSubscription, type SourceTopic } from "./source-topic.ts";

/**
 * Gives subscriptions in the target exactly the acknowledgements that they have in the source, even if they are further
 * there. For the time before clients move. Compacts the copy of a compacted topic.
 */
export async function copySubscriptions(sides: Sides, original: SourceTopic): Promise<void> {
  const { target, targetSubscriptions } = sides;
  const { name: topic, subscriptions } = original;
  const copies = (await target.topics.stats(topic)).subscriptions;
  for (const subscription of subscriptions) {
    const { name, position, properties } = subscription;
    const isUnused = await targetSubscriptions.moveTo(topic, name, await targetSubscriptions.find(topic, position));
    if (!isUnused || Object.keys({ ...properties, ...settablePropertiesOf(copies[name]) }).length === 0) continue;
    const path = `${subscriptionAdminPath(topic, name)}/properties`;
    await target.request("PUT", path, { body: portableProperties(subscription) });
  }
  if (original.isCompacted) await compactCopy(sides, topic);
  // The target can delete what the log of the source has deleted.
  await targetSubscriptions.continueAfter(topic, GUARD, await targetSubscriptions.find(topic, original.start));
  await copyAcknowledgements(sides, topic, subscriptions);
}

/** The properties of returned letters name positions, which `copyAcknowledgements` translates. */
function portableProperties({ name, properties }: SourceSubscription): SourceSubscription["properties"] {
  return name === RETURNED ? {} : properties;
}

/** Creates the subscriptions that the target lacks. They were created in the source after `copySubscriptions`. */
export function addSubscriptions(sides: Sides, changes: Changes, topics: readonly string[]): Promise<void> {
  return advance(sides, changes, topics, (_source, existing) => existing === undefined);
}

/**
 * Moves subscriptions whose consumers have left the source, and never connected to the target. Clients can already use and
 * delete subscriptions there, so this does not move any back, and creates only those with unacknowledged messages.
 */
export function completeSubscriptions(sides: Sides, changes: Changes, topics: readonly string[]): Promise<void> {
  return advance(sides, changes, topics, ({ backlog }, existing) =>
    existing === undefined ? backlog > 0 : existing.consumers.length === 0,
  );
}

async function advance(
  sides: Sides,
  changes: Changes,
  topics: readonly string[],
  isWanted: (subscription: SourceSubscription, existing: SubscriptionStats | undefined) => boolean,
): Promise<void> {
  const { target, targetSubscriptions } = sides;
  await each(topics, async (topic) => {
    // Clients can have deleted the topic after they have moved.
    const stats = await ifExists(target.topics.stats(topic));
    if (stats === undefined) return;
    const all = (await readSourceTopic(sides, topic))?.subscriptions ?? [];
    const wanted = all.filter((subscription) => isWanted(subscription, stats.subscriptions[subscription.name]));
    for (const subscription of wanted) {
      const last = await targetSubscriptions.find(topic, subscription.position);
      await targetSubscriptions.continueAfter(topic, subscription.name, last, portableProperties(subscription));
    }
    await copyAcknowledgements(sides, topic, wanted).catch((error: unknown) => {
      if (!(error instanceof PulsarError)) throw error;
      changes.differences.push(`${topic}: cannot copy the latest acknowledgements: ${error.message}`);
    });
  });
}
