import type { LedgerMetadata } from "../bookkeeper/index.ts";

/** What the bookies store of a ledger. */
export interface LedgerCopies {
  /** For each entry from the first, the bookies that have a copy. */
  readonly entries: readonly (readonly string[])[];
  /** Empty once the bookies have deleted the ledger. */
  readonly fragments: LedgerMetadata["fragments"];
  /** The id of the last confirmed entry. */
  readonly lastConfirmed: number;
  /** The bookies that do not run. */
  readonly dead: readonly string[];
}

/** Returns the lines of a grid with a row for each entry, and a column for each bookie. */
export function drawLedger(copies: LedgerCopies, bookies: readonly string[]): string[] {
  const { entries, fragments, lastConfirmed, dead } = copies;
  const line = (first: string, cells: readonly string[], note: string): string =>
    `${first.padEnd(9)}${cells.map((cell) => cell.padEnd(6)).join("")}${note}`.trimEnd();
  const ports = bookies.map((bookie) => bookie.slice(bookie.lastIndexOf(":") + 1));
  const rows = entries.map((holders, entryId) => {
    const cellOf = (bookie: string): string => (!holders.includes(bookie) ? " ·" : dead.includes(bookie) ? " x" : " ■");
    const notes = [
      fragments.length > 1 && fragments.some(({ firstEntryId }) => firstEntryId === entryId) && "a fragment starts",
      entryId === lastConfirmed && "← LAC",
      entryId > lastConfirmed && "waits",
    ];
    return line(`entry ${entryId}`, bookies.map(cellOf), notes.filter(Boolean).join(", "));
  });
  return [line("bookie", ports, ""), ...rows];
}
