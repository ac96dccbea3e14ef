import type { InternalStats, PulsarAdmin } from "@pulsewire/client/admin";
import { type PublishTimes, publishTimes, UNANSWERED_MAX } from "./entry-reads.ts";
import { entriesOf, entriesUpTo, ledgerSizes } from "./positions.ts";
import { compactedOf } from "./stored-data.ts";

/**
 * Resolves with the number of entries of a topic or partition that were published before a time in ms since 1970.
 * An entry with an unknown time does not count, unless the result is a loss, which must never be too small.
 */
export async function entriesBefore(
  admin: PulsarAdmin,
  name: string,
  log: InternalStats,
  timeMs: number,
  { times = publishTimes(admin), isLoss = false }: { times?: PublishTimes; isLoss?: boolean } = {},
): Promise<number> {
  const sizes = ledgerSizes(log);
  const all = entriesOf(sizes);
  if (all === 0 || timeMs <= 0) return 0;
  const isBefore = async (index: number): Promise<boolean> => {
    let unknown = 0;
    // A marker has no time, so it goes with the next message.
    for (let next = index; next < all && unknown < UNANSWERED_MAX; next++) {
      const time = await times(name, sizes, next);
      if (typeof time === "number") return time < timeMs || (isLoss && unknown > 0);
      if (time === undefined) unknown++;
    }
    return isLoss || unknown === 0;
  };
  // Pulsar searches the compacted ledger first, and so passes over the messages that a later one has replaced.
  if (compactedOf(log).entries > 0) return countWhile(all, isBefore);
  // Without a later message, the answer is behind the last entry. After a reload, that is in a new, empty ledger.
  const { ledgerId, entryId } = await admin.topics.messageIdByTime(name, timeMs);
  const before = entriesUpTo(sizes, { ledgerId, entryId: Math.max(0, entryId) - 1 });
  // Some brokers answer with the last entry instead.
  return before === all - 1 && (await isBefore(before)) ? all : before;
}

/** Resolves with the first index that fails a test, by binary search. */
async function countWhile(length: number, holds: (index: number) => Promise<boolean>): Promise<number> {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (await holds(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
