import { BookKeeperError } from "../../bookkeeper/client/bookkeeper-error.ts";
import { isHole, type LedgerReader } from "../../bookkeeper/client/ledger-reader.ts";
import type { ReplicaReader } from "../../bookkeeper/client/replica-reader.ts";
import { type EntryRanges, includesId } from "../../bookkeeper/wire/entry-ranges.ts";
import { type ClosedLedger, entriesOf } from "../../offload/ledger-source.ts";
import { LOST_ENTRY } from "../position.ts";

/**
 * Returns a reader that rejects the entries which the bookies have lost, because an offloaded copy can have them.
 * @param marked The lost entries for which it returns a marker instead.
 */
export function withoutHoles(reader: ReplicaReader, marked: EntryRanges = []): LedgerReader {
  return {
    lastConfirmed: reader.lastConfirmed,
    read: async (first, last) =>
      (await reader.read(first, last)).map((entry) => {
        if (!isHole(entry)) return entry;
        const { ledgerId, entryId } = entry;
        if (includesId(marked, entryId)) return { entryId, payload: LOST_ENTRY };
        throw new BookKeeperError("DigestMismatch", `no bookie has entry ${entryId} of ledger ${ledgerId}`);
      }),
  };
}

/** Returns what to offload of a ledger. Markers replace the entries that are given up, which changes its size. */
export async function ledgerToOffload(stored: ReplicaReader): Promise<ClosedLedger> {
  const { ledgerId, metadata } = stored;
  const reader = withoutHoles(stored, metadata.givenUp);
  if (metadata.givenUp === undefined) return { ledgerId, metadata, reader };
  let lengthBytes = 0;
  for await (const { payload } of entriesOf({ reader })) lengthBytes += payload.length;
  return { ledgerId, metadata: { ...metadata, lengthBytes }, reader };
}
