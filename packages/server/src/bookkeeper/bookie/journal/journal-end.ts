import type { JournalMark } from "./journal-file.ts";

/** Stores the end position of the journal outside the journal. */
export interface JournalEnd {
  /** The last known end position. If the journal ends earlier, it was truncated or restored from an old backup. */
  readonly last: JournalMark | undefined;
  /** Called when the journal is durable up to `end`. Never moves the stored end back. */
  reached(end: JournalMark): void;
  /** Moves the stored end back for an empty disk. The checkpoint must already record that all entries are lost. */
  reset(end: JournalMark): void;
}
