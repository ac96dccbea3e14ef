/** An entry of a ledger, without the figures that only bookies need. */
export interface ReadEntry {
  readonly entryId: number;
  readonly payload: Uint8Array;
}

/** The payload of an entry that only keeps the place of a lost one. */
export const HOLE: Uint8Array = new Uint8Array(0);

export function isHole({ payload }: ReadEntry): boolean {
  return payload === HOLE;
}

/** Reads the entries of one ledger, from bookies or from tiered storage. */
export interface LedgerReader {
  /**
   * Id of the last entry that can be read, or -1 if the ledger is empty. The id grows while the ledger is being
   * written.
   */
  readonly lastConfirmed: number;
  /**
   * Returns the entries from `first` to `last` inclusive, in order. Those that are given up are holes: see `isHole`.
   *
   * Rejects with an `OffloadError` if the entries are in tiered storage, and otherwise with a `BookKeeperError`:
   * - `NoSuchEntry`: the range ends after `lastConfirmed`, or no bookie has a copy of an entry.
   * - `DigestMismatch`: no bookie has an intact copy of an entry, and at least one copy is damaged or lost.
   * - `ReadFailed`: no bookie returned a copy of an entry, and at least one bookie did not respond.
   */
  read(first: number, last: number): Promise<readonly ReadEntry[]>;
}
