/** The position of an entry. Entry -1 is the position before the first entry of a ledger. */
export interface Position {
  readonly ledgerId: number;
  readonly entryId: number;
}

/** The position before all entries. */
export const EARLIEST_POSITION: Position = Object.freeze({ ledgerId: -1, entryId: -1 });

/** Returns a negative number if `a` is before `b`, a positive number if `a` is after `b`, and 0 if they are equal. */
export function comparePositions(a: Position, b: Position): number {
  return a.ledgerId - b.ledgerId || a.entryId - b.entryId;
}

/** Formats a position as `ledger:entry`, as Pulsar does. */
export function formatPosition(p: Position): string {
  return `${p.ledgerId}:${p.entryId}`;
}

/** Parses a position such as `15:204`, or that of a message id such as `15:204:-1:3`. Returns undefined for other text. */
export function parsePosition(text: string | null | undefined): Position | undefined {
  const [, ledgerId, entryId] = /^(-?\d+):(-?\d+)(?![^:\s])/.exec(text ?? "") ?? [];
  return ledgerId === undefined ? undefined : { ledgerId: Number(ledgerId), entryId: Number(entryId) };
}
