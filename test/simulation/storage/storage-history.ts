/** An append and its result. */
export interface Append {
  log: string;
  tenure: string;
  text: string;
  outcome:
    | { kind: "pending" }
    | { kind: "stored"; place: string; ledgerId: number; entryId: number }
    | { kind: "failed" };
}

/** A read entry. */
export interface Read {
  log: string;
  tenure: string;
  place: string;
  text: string;
}

/** An entry of a log at the end of the run. */
export interface Kept {
  ledgerId: number;
  entryId: number;
  text: string;
  /** Whether the cursor has acknowledged the entry. */
  acknowledged: boolean;
  /** Number of bookies in the write quorum that return the entry. */
  copies: number;
  /** Whether the bookie whose disk flips bits is in the write quorum, and does not return the entry. */
  mayHaveRotted: boolean;
}

/** A ledger in a log's list at the end of the run. */
export interface KeptLedger {
  ledgerId: number;
  listedEntries: number;
  closedInList: boolean;
  /** State in the ledger's metadata, or `undefined` if it does not exist. */
  state: string | undefined;
  lastEntryId: number | undefined;
}

/** The events of a storage run, as the owners observed them, and the stored data at the end. */
export class StorageHistory {
  readonly appends: Append[] = [];
  readonly reads: Read[] = [];
  /** Positions that were acknowledged, by log. `confirmed` contains those that a flush has confirmed. */
  readonly asked: Map<string, Set<string>> = new Map();
  readonly confirmed: Map<string, Set<string>> = new Map();
  readonly kept: Map<string, Kept[]> = new Map();
  readonly ledgers: Map<string, KeptLedger[]> = new Map();
  /** Ledgers of the cursors, by log. */
  readonly cursorLedgers: Map<string, number[]> = new Map();
  /** Invalid changes of ledger metadata. */
  readonly metadataBreaches: string[] = [];
  /** Unused data at the end of the run, one line each. */
  readonly orphans: string[] = [];
  /** Unreadable parts of files on disks that keep synced data, one line each. */
  readonly damage: string[] = [];
  /** Errors of background work while the disks had no faults. */
  readonly housekeeping: string[] = [];
}

export function placeOf({ ledgerId, entryId }: { ledgerId: number; entryId: number }): string {
  return `${ledgerId}:${entryId}`;
}
