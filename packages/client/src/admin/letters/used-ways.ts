import { LETTER } from "@pulsewire/protocol/letters";
import type { Cluster } from "../inspection/cluster.ts";
import { parsePosition } from "../inspection/positions.ts";
import { each, ifExists } from "../inspection/requests.ts";
import { parseTopic, partitionNames } from "../inspection/topic-name.ts";
import type { LetterAccess } from "./letter-access.ts";
import { lettersIn, wholeStretch } from "./stretches.ts";
import type { RetryWay } from "./way-back.ts";

/**
 * A retry topic to which the letters of a dead-letter topic have gone. The subscription that marks the letters keeps
 * these in a property, so that a later command finds the copies.
 */
export interface UsedWay {
  readonly topic: string;
  readonly subscription: string;
  /**
   * The last position of each partition before a return began. Set until that return has marked all letters that it
   * has sent, so it stays if the return is killed.
   */
  readonly ends?: Readonly<Record<string, string>>;
}

/** The name of that property. */
export const USED_WAYS = "retryTopics";

/** Returns the used ways in the properties of a subscription. Ignores what another program has written there. */
export function usedWaysIn(properties: Readonly<Record<string, string>>): UsedWay[] {
  try {
    const ways: UsedWay[] = JSON.parse(properties[USED_WAYS] ?? "[]");
    return ways.filter(
      ({ topic, subscription }) => typeof subscription === "string" && parseTopic(topic) !== undefined,
    );
  } catch {
    return [];
  }
}

/** Resolves with a way and its present ends, behind which the copies of a return will be. */
export async function begunWay(cluster: Cluster, way: RetryWay): Promise<UsedWay> {
  const { topic, partitions, subscription } = way;
  const ends = await each(partitionNames(topic, partitions), async (name) => {
    const { lastConfirmedEntry } = await cluster.admin.topics.internalStats(name);
    return [name, lastConfirmedEntry] as const;
  });
  return { topic: topic.name, subscription, ends: Object.fromEntries(ends) };
}

/** Returns the used ways after a return has begun to use one. Keeps earlier ends, because several sources can share a way. */
export function withBegun(ways: readonly UsedWay[], begun: UsedWay): UsedWay[] {
  const same = ways.find(({ topic, subscription }) => topic === begun.topic && subscription === begun.subscription);
  return [...ways.filter((way) => way !== same), same?.ends === undefined ? begun : same];
}

/** Returns the used ways after all letters with a copy are marked. */
export function withAllEnded(ways: readonly UsedWay[]): UsedWay[] {
  return ways.map(({ topic, subscription }) => ({ topic, subscription }));
}

/** Resolves with the names of the letters whose copies an interrupted return has stored. Reads nothing older. */
export async function copiesSince(cluster: LetterAccess, ways: readonly UsedWay[]): Promise<Set<string>> {
  const names = new Set<string>();
  for (const [name, text] of ways.flatMap(({ ends }) => Object.entries(ends ?? {}))) {
    const topic = parseTopic(name);
    // The statistics come first, because a reader would create a missing topic.
    const stats = topic && (await ifExists(cluster.admin.topics.internalStats(name)));
    const end = parsePosition(String(text));
    const last = parsePosition(stats?.lastConfirmedEntry ?? "");
    if (end === undefined || last === undefined || text === stats?.lastConfirmedEntry) continue;
    const stretch = wholeStretch(name, { ...end, entryId: Math.max(0, end.entryId) }, last);
    for await (const { properties } of lettersIn(cluster, [stretch], () => topic)) {
      const letter = properties[LETTER.returned];
      if (letter !== undefined) names.add(letter);
    }
  }
  return names;
}
