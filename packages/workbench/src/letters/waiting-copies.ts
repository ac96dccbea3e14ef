import { nameOf } from "@pulsewire/client/letters/letter";
import { copiesSince, type UsedWay, usedWaysIn } from "@pulsewire/client/letters/used-ways";
import { hasCredibleOrigin, LETTER } from "@pulsewire/protocol/letters";
import { counted } from "@pulsewire/runtime/units";
import { each, ifAllowed } from "../admin/requests.ts";
import type { Cluster } from "../cluster.ts";
import type { SeenMessage } from "../messages/seen-message.ts";
import { readTopic, subscriptionsOf } from "../topics/contents.ts";
import { RETURNED } from "../topics/own-subscriptions.ts";
import { parseTopic, partitionNames, shortName, type TopicRef } from "../topics/topic-name.ts";
import { accessTo } from "./letter-access.ts";
import { addToGroups, type LetterGroup } from "./open-letters.ts";
import { lettersIn, type Stretch, stretchesOf } from "./stretches.ts";
import { RETRY_READERS, retryWay } from "./way-back.ts";

/** The returned letters in a retry topic that a subscription has not acknowledged, while no consumer reads them. */
export interface WaitingCopies {
  readonly topic: TopicRef;
  readonly subscription: string;
  /** The copies by the topic that they came from. */
  readonly groups: readonly LetterGroup[];
  readonly stretches: readonly Stretch[];
}

/** Returns the topic that a returned letter came from, or `undefined` for any other message of a retry topic. */
export function sourceOfCopy(message: SeenMessage, subscription: string): TopicRef | undefined {
  const { properties } = message;
  const isCopy = LETTER.returned in properties && properties[LETTER.subscription] === subscription;
  return isCopy && hasCredibleOrigin(message) ? parseTopic(properties[LETTER.topic] ?? "") : undefined;
}

/**
 * Finds the copies that wait in the retry topics to which letters have gone. Skips a topic that the role may not read.
 * @param names The dead-letter topics, or their partitions.
 * @param options `also` has further retry topics. A result in `before` is reused if its topic has not changed.
 */
export async function findWaitingCopies(
  cluster: Cluster,
  names: readonly string[],
  { also = [], before = [] }: { also?: readonly UsedWay[]; before?: readonly WaitingCopies[] | undefined },
): Promise<WaitingCopies[]> {
  const used = await each(names, (name) => usedWaysOf(cluster, name));
  const ways = new Map([...used.flat(), ...also].map((way) => [JSON.stringify([way.topic, way.subscription]), way]));
  const found = await each(ways.values(), (way) => ifAllowed(waitingIn(cluster, way, before)));
  return found.filter((waiting) => waiting !== undefined);
}

/** Resolves with the ways that the letters of a topic or partition have taken, if the role may read it. */
export async function usedWaysOf({ admin }: Cluster, name: string): Promise<(UsedWay & { isInUse: boolean })[]> {
  const contents = await ifAllowed(readTopic(admin, name));
  return ((contents && subscriptionsOf(contents).get(RETURNED)) ?? []).flatMap(
    ({ subscriptionProperties, consumers }) =>
      usedWaysIn(subscriptionProperties ?? {}).map((way) => ({ ...way, isInUse: consumers.length > 0 })),
  );
}

/** Resolves with a note if a return has ended before it could mark all letters that it has sent. */
export async function unfinishedText(cluster: Cluster, name: string): Promise<string | undefined> {
  const ways = (await usedWaysOf(cluster, name)).filter(({ ends, isInUse }) => ends !== undefined && !isInUse);
  if (ways.length === 0 || (await ifAllowed(hasMarkedAll(cluster, name, ways)))) return undefined;
  return "A return is unfinished, so some open letters may have reached their worker already. The next return does not repeat those whose copies are still stored.";
}

/** A return can end after it has marked its last letter, and before it has noted that. Only its stored copies prove this. */
async function hasMarkedAll(cluster: Cluster, name: string, ways: readonly UsedWay[]): Promise<boolean> {
  const copied = await copiesSince(accessTo(cluster), ways);
  const topic = parseTopic(name);
  if (copied.size === 0 || topic === undefined) return false;
  const stretches = await stretchesOf(cluster, partitionNames(topic, await cluster.admin.topics.partitions(name)));
  for await (const letter of lettersIn(cluster, stretches, () => topic)) if (copied.has(nameOf(letter))) return false;
  return true;
}

async function waitingIn(
  cluster: Cluster,
  { topic: name, subscription }: UsedWay,
  before: readonly WaitingCopies[],
): Promise<WaitingCopies | undefined> {
  const topic = parseTopic(name);
  const way = topic && (await retryWay(cluster, topic, subscription));
  if (way === undefined || way.isRead) return undefined;
  const stretches = await stretchesOf(cluster, partitionNames(way.topic, way.partitions), subscription);
  const known = before.find((waiting) => JSON.stringify(waiting.stretches) === JSON.stringify(stretches));
  if (known !== undefined) return known;
  const groups = new Map<string, LetterGroup>();
  for await (const copy of lettersIn(cluster, stretches, (message) => sourceOfCopy(message, subscription))) {
    addToGroups(groups, copy);
  }
  return groups.size === 0 ? undefined : { topic: way.topic, subscription, groups: [...groups.values()], stretches };
}

/** Returns the sentences that say how many copies wait, and for which workers. */
export function waitingText({ topic, subscription }: WaitingCopies, letters: number): string {
  const wait = `${counted(letters, "returned letter")} ${letters === 1 ? "waits" : "wait"} in ${shortName(topic)}`;
  return `${wait}, which no worker of ${subscription} is reading. ${RETRY_READERS}`;
}
