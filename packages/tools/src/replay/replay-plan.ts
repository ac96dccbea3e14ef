/** Finds where a subscription has to continue to repeat the messages since a time. Only reads the cluster. */
import type { InternalStats, PulsarAdmin, SubscriptionStats } from "@pulsewire/client/admin";
import { each } from "@pulsewire/workbench/admin/requests";
import type { OpenEntries } from "@pulsewire/workbench/subscriptions/backlog";
import { effectAt, type SeekEffect } from "@pulsewire/workbench/subscriptions/seek";
import { searchTime, type TimeSearch } from "@pulsewire/workbench/subscriptions/time-search";
import { oldestWaitingTime, readLogs, type TopicContents } from "@pulsewire/workbench/topics/contents";
import type { PublishTimes } from "@pulsewire/workbench/topics/entry-reads";
import { cursorOf, entriesOf, ledgerSizes, openRuns } from "@pulsewire/workbench/topics/positions";
import { subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";

/** A subscription in a topic without partitions, or in one partition. */
export interface Place extends OpenEntries {
  readonly name: string;
  readonly log: InternalStats;
  readonly stats: SubscriptionStats;
  /** When the first unacknowledged entry was published. Undefined if there is none, or if the broker does not tell. */
  readonly waitingSinceMs: number | undefined;
}

/** The seek in one partition. */
export interface Seek extends SeekEffect, TimeSearch {
  readonly place: Place;
}

/** The cluster, and the publish times that the command has read from it. */
export interface Searcher {
  readonly admin: PulsarAdmin;
  readonly times: PublishTimes;
}

/** Resolves with the partitions that have the subscription. The topic must have been read `withTimes`. */
export async function placesOf(admin: PulsarAdmin, topic: TopicContents, subscription: string): Promise<Place[]> {
  return (await readLogs(admin, topic.parts)).flatMap(({ name, stats, log }) => {
    const own = subscriptionsIn(stats).get(subscription);
    const cursor = log && cursorOf(log.cursors, subscription);
    if (own === undefined || log === undefined || cursor === undefined) return [];
    const sizes = ledgerSizes(log);
    return { name, log, stats: own, sizes, runs: openRuns(sizes, cursor), waitingSinceMs: oldestWaitingTime([own]) };
  });
}

/** Resolves with the result of the search in each partition. */
export function searchAll({ admin, times }: Searcher, places: readonly Place[], sinceMs: number): Promise<Seek[]> {
  return each(places, async (place): Promise<Seek> => {
    const found = await searchTime(admin, place, sinceMs, times);
    // The search can pass over a waiting message whose time is out of order.
    const waiting = (place.waitingSinceMs ?? -1) >= sinceMs ? place.runs[0]?.start : undefined;
    const start = Math.min(found.start, waiting ?? found.start);
    const isDisordered = found.isDisordered === true || start < found.start;
    return { ...found, place, start, isDisordered, ...effectAt(place, start) };
  });
}

/** Leaves out the partitions in which no message since the time was found. Their cursors stay. */
export function movingOf(seeks: readonly Seek[]): Seek[] {
  return seeks.filter(({ place, start }) => start < entriesOf(place.sizes));
}

/**
 * Resolves with the time of the oldest waiting message that stands in the way of the seeks. An earlier time can bring
 * in further partitions, whose waiting messages then count too. Resolves with 0 if a broker does not tell the time.
 */
export async function safeTime(
  searcher: Searcher,
  places: readonly Place[],
  dropping: readonly Seek[],
): Promise<number> {
  const sinceMs = Math.min(...dropping.map(({ place }) => place.waitingSinceMs ?? 0));
  const further = droppingOf(movingOf(await searchAll(searcher, places, sinceMs)));
  return further.length === 0 ? sinceMs : safeTime(searcher, places, further);
}

export function droppingOf(seeks: readonly Seek[]): Seek[] {
  return seeks.filter(({ skipped }) => skipped > 0);
}

/** Resolves with the time of the first message that the seeks deliver. Undefined if that is unknown. */
export async function firstTimeOf({ times }: Searcher, seeks: readonly Seek[]): Promise<number | undefined> {
  const all = await each(seeks, ({ place, start }) => times(place.name, place.sizes, start));
  const known = all.filter((time) => typeof time === "number");
  return known.length === 0 || all.includes(undefined) ? undefined : Math.min(...known);
}
