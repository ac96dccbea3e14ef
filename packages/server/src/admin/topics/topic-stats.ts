import { type Clock, Timeout } from "@pulsewire/runtime";
import { effectivePolicies } from "../../broker/policies/effective-policies.ts";
import type { Topic } from "../../broker/topic/topic.ts";
import type { AdminServer } from "../admin-call.ts";
import type { AdminTopic } from "../admin-context.ts";
import { topicStatsJson } from "./stats-json.ts";

/** Time limit for reading the last message, in ms. */
const READ_MS = 1000;

export interface TopicStatsOptions {
  /** Also finds the oldest message in the backlog of each subscription, which reads one entry each. Default: false. */
  earliestInBacklog?: boolean;
}

/** Returns the statistics of a topic as the admin REST API does. */
export async function topicStats(
  { context, rates }: AdminServer,
  topic: Topic | AdminTopic,
  { earliestInBacklog = false }: TopicStatsOptions = {},
): Promise<Record<string, unknown>> {
  const { resources, settings, clusterName } = context;
  const stored = "ledger" in topic ? topic : undefined;
  const [owner, namespace, own] = await Promise.all([
    context.lookup(topic.name),
    resources.namespaces.get(topic.name.namespace),
    resources.topicPolicies.get(topic.name),
  ]);
  const { backlogQuotas } = effectivePolicies(settings, namespace, own, clusterName);
  return topicStatsJson({
    stats: topic.stats(),
    rates,
    settings,
    ownerBroker: owner.brokerId,
    quota: { limitSize: backlogQuotas.destination_storage.limitSize, limitTime: backlogQuotas.message_age.limitTime },
    lastPublishedMs: stored === undefined ? 0 : await lastPublishTime(stored, context.clock),
    ledger: stored?.ledger,
    earliestMs: stored !== undefined && earliestInBacklog ? await earliestTimes(stored) : new Map(),
  });
}

/**
 * Returns when the last message was published. Returns 0 if the bookies do not return it soon, because statistics are
 * needed most while something is wrong.
 */
function lastPublishTime(topic: AdminTopic, clock: Clock): Promise<number> {
  return new Timeout(clock, READ_MS, () => 0).run(() =>
    publishTimeOf(topic, topic.ledger.lastConfirmed).catch(() => 0),
  );
}

/** Returns when an entry was published, or 0 if the entry does not exist. */
async function publishTimeOf({ ledger }: AdminTopic, position: AdminTopic["ledger"]["lastConfirmed"]): Promise<number> {
  return position.entryId < 0 ? 0 : ((await ledger.timestampFrom(position)) ?? 0);
}

async function earliestTimes(topic: AdminTopic): Promise<Map<string, number>> {
  const times = new Map<string, number>();
  for (const [name, { cursor }] of topic.subscriptions) {
    times.set(name, await publishTimeOf(topic, topic.ledger.nextPosition(cursor.markDeleted)));
  }
  return times;
}
