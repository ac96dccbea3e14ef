import type { InternalStats, PulsarAdmin } from "@pulsewire/client/admin";
import { type PublishTimes, publishTimes } from "./entry-reads.ts";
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
  const isBefore = async (index: number): Promise<boolean | undefined> => {
    // A marker has no time, so it goes with the next message.
    for (let next = index; next < all; next++) {
      const time = await times(name, sizes, next);
      if (time !== "marker") return time === undefined ? undefined : time < timeMs;
    }
    return true;
  };
  // Pulsar searches the compacted ledger first, and so passes over the messages that a later one has replaced.
  if (compactedOf(log).entries > 0) {
    const countUpTo = (end: number): Promise<number> => countWhile(0, end, async (at) => (await isBefore(at)) ?? true);
    const most = await countUpTo(all);
    if (isLoss) return most;
    // Unknown entries do no harm if a known earlier one follows them. Otherwise, search again further back.
    let least = most;
    for (let step = 1; least > 0 && !(await isBefore(least - 1)); step *= 2) least = await countUpTo(least - step);
    return countWhile(least, most, async (at) => (await isBefore(at)) ?? false);
  }
  // Without a later message, the answer is behind the last entry. After a reload, that is in a new, empty ledger.
  const { ledgerId, entryId } = await admin.topics.messageIdByTime(name, timeMs);
  const before = entriesUpTo(sizes, { ledgerId, entryId: Math.max(0, entryId) - 1 });
  // Some brokers answer with the last entry instead.
  return before === all - 1 && ((await isBefore(before)) ?? isLoss) ? all : before;
}

/** Resolves with the first index that fails a test, by binary search. */
async function countWhile(start: number, end: number, holds: (index: number) => Promise<boolean>): Promise<number> {
  let low = start;
  let high = end;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (await holds(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
