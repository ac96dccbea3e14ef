import { appendId, type EntryRange } from "../wire/entry-ranges.ts";
import type { LedgerCopy } from "../wire/ledger-copy.ts";
import { EntryDigest } from "../wire/ledger-entry.ts";
import type { LedgerStorage } from "./ledger-storage.ts";

/** Reads a range of a ledger's entries, and returns which are intact. Rejects if an operation on the disk fails. */
export async function inspectCopy(
  storage: LedgerStorage,
  ledgerId: number,
  [first, last]: EntryRange,
): Promise<LedgerCopy> {
  const digest = new EntryDigest();
  const lac = await storage.lastAddConfirmed(ledgerId);
  const isInLimbo = storage.isInLimbo(ledgerId);
  const intact: EntryRange[] = [];
  const damaged: EntryRange[] = [];
  for (let entryId = first; entryId <= last; entryId++) {
    const entry = await storage.read(ledgerId, entryId);
    if (typeof entry !== "string") appendId(digest.matches(entry) ? intact : damaged, entryId);
    // In limbo, an entry that never existed has this code too.
    else if (entry === "StorageFailed" && !isInLimbo) appendId(damaged, entryId);
  }
  return { intact, damaged, isInLimbo, lac: typeof lac === "number" ? lac : -1 };
}
