import type { EntryRanges } from "./entry-ranges.ts";

/** What one bookie has of a ledger. */
export interface LedgerCopy {
  readonly intact: EntryRanges;
  /** Entries that the bookie has stored, and cannot read. */
  readonly damaged: EntryRanges;
  /** Whether the bookie may have lost further entries, whose ids it does not know. */
  readonly isInLimbo: boolean;
  /** The highest LAC that the bookie has seen, or -1. */
  readonly lac: number;
}
