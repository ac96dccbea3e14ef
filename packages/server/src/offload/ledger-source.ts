import type { LedgerMetadata } from "../bookkeeper/client/ledger-metadata.ts";
import type { LedgerReader, ReadEntry } from "../bookkeeper/client/ledger-reader.ts";

/** A closed ledger on the bookies. */
export interface ClosedLedger {
  readonly ledgerId: number;
  readonly metadata: LedgerMetadata;
  readonly reader: LedgerReader;
}

/** Target size of a read, in bytes. Limits the memory that an offload needs. */
const READ_BYTES = 1024 * 1024;
const READ_ENTRIES_MAX = 1000;

/** Returns all entries of a ledger in order. Reads about `READ_BYTES` at a time. */
export async function* entriesOf({ reader }: Pick<ClosedLedger, "reader">): AsyncGenerator<ReadEntry> {
  let count = 1;
  for (let first = 0; first <= reader.lastConfirmed;) {
    const last = Math.min(first + count - 1, reader.lastConfirmed);
    const entries = await reader.read(first, last);
    yield* entries;
    first = last + 1;
    const bytes = entries.reduce((sum, { payload }) => sum + payload.length, 0);
    // Grow slowly, because the next entries may be larger.
    if (bytes > READ_BYTES) count = Math.max(1, Math.floor(count / 2));
    else if (bytes < READ_BYTES / 2) count = Math.min(READ_ENTRIES_MAX, count * 2);
  }
}
