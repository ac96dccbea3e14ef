/** Finds where the messages since a time start. Producers set publish times, so they can be out of order. */
import type { InternalStats, PulsarAdmin } from "@pulsewire/client/admin";
import { counted } from "@pulsewire/runtime/units";
import { each } from "../admin/requests.ts";
import { sumOf } from "../topics/contents.ts";
import { entriesBefore } from "../topics/entries-before.ts";
import type { PublishTimes } from "../topics/entry-reads.ts";
import { entriesOf, ledgerSizes } from "../topics/positions.ts";

/** Number of entries that are checked on each side of the binary search's result. */
export const ENTRIES_PER_SIDE = 100;

/** Each read fetches a whole entry, and several partitions are searched at a time. */
const READS_AT_ONCE = 5;

/** The messages of several producers overtake each other by less than this on an ordinary day, in ms. */
const OVERTAKING_MS = 1000;

/** The result in a topic without partitions, or in one partition. */
export interface TimeSearch {
  /** The number of the first entry since the time, counted from 0. The number of all entries if none was found. */
  readonly start: number;
  readonly isDisordered?: boolean;
  /** The number of checked entries that the admin API did not show. */
  readonly unknown?: number;
}

/** Searches as the broker does, and then checks the entries around that result, because a binary search needs rising times. */
export async function searchTime(
  admin: PulsarAdmin,
  { name, log }: { readonly name: string; readonly log: InternalStats },
  sinceMs: number,
  times: PublishTimes,
): Promise<TimeSearch> {
  if (sinceMs <= 0) return { start: 0 };
  const sizes = ledgerSizes(log);
  const found = await entriesBefore(admin, name, log, sinceMs, { times });
  const from = Math.max(0, found - ENTRIES_PER_SIDE);
  const end = Math.min(entriesOf(sizes), found + ENTRIES_PER_SIDE);
  // Read the nearest entries first, because the reads stop if the broker does not answer.
  const numbers = Array.from({ length: end - from }, (_, nth) => from + nth);
  const nearest = numbers.toSorted((a, b) => Math.abs(a - found) - Math.abs(b - found));
  const timeAt = (index: number): ReturnType<PublishTimes> => times(name, sizes, index);
  await each(nearest, timeAt, READS_AT_ONCE);
  const checked = await Promise.all(numbers.map(timeAt));
  // For an entry without a time, the binary search's result stands.
  const first = checked.findIndex((time, nth) => (typeof time === "number" ? time >= sinceMs : from + nth >= found));
  const known = checked.filter((time) => typeof time === "number");
  const isBehind = (time: number, before: number = time): boolean =>
    time < before - OVERTAKING_MS || (time < sinceMs && before >= sinceMs);
  return {
    start: first < 0 ? end : from + first,
    isDisordered: known.some((time, nth) => isBehind(time, known[nth - 1])),
    unknown: checked.filter((time) => time === undefined).length,
  };
}

/** Returns the sentences that say why the results of searches can be wrong. */
export function doubtsIn(searches: readonly TimeSearch[]): string[] {
  const unknown = sumOf(searches, ({ unknown = 0 }) => unknown);
  return [
    searches.some(({ isDisordered }) => isDisordered) &&
      `Publish times are out of order, so older messages can come too. The search checks ${ENTRIES_PER_SIDE} entries on each side of its result, and can miss a message that lies farther away.`,
    unknown > 0 &&
      `The admin API did not show ${counted(unknown, "entry", "entries")} near that time, so older messages can come too, and the order of times is unchecked.`,
  ].filter((text) => text !== false);
}
