import { comparePositions, formatPosition as keyOf, type Position, parsePosition } from "@pulsewire/protocol/position";

export { comparePositions, keyOf, type Position, parsePosition };

/** Entries after one position, up to and including another. */
export interface PositionRange {
  readonly after: Position;
  readonly upTo: Position;
}

/** Parses the acknowledged ranges of a cursor, such as `[(3:1..3:4],(3:7..3:8]]`. */
export function parseRanges(text: string): PositionRange[] {
  return [...text.matchAll(/\((-?\d+:-?\d+)\.\.(-?\d+:-?\d+)\]/g)].flatMap(([, from = "", to = ""]) => {
    const [after, upTo] = [parsePosition(from), parsePosition(to)];
    return after === undefined || upTo === undefined ? [] : [{ after, upTo }];
  });
}

/** What a cursor knows about an entry. */
export type EntryState = "acknowledged" | "delivered" | "waiting";

/** The parts of a cursor's statistics that say where it is. */
export interface CursorPlace {
  readonly markDeletePosition: string;
  readonly readPosition: string;
  readonly individuallyDeletedMessages: string;
}

/** Returns the function that looks up the state of an entry. Parses the cursor only once. */
export function entryStates(cursor: CursorPlace): (position: Position) => EntryState {
  const markDelete = parsePosition(cursor.markDeletePosition);
  const read = parsePosition(cursor.readPosition);
  const ranges = parseRanges(cursor.individuallyDeletedMessages);
  return (position) => {
    if (markDelete !== undefined && comparePositions(position, markDelete) <= 0) return "acknowledged";
    if (isInRanges(ranges, position)) return "acknowledged";
    return read !== undefined && comparePositions(position, read) < 0 ? "delivered" : "waiting";
  };
}

/** Searches ranges in the ascending order in which brokers report them. */
function isInRanges(ranges: readonly PositionRange[], position: Position): boolean {
  let low = 0;
  let high = ranges.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const { after, upTo } = ranges[middle] as PositionRange;
    if (comparePositions(position, after) <= 0) high = middle;
    else if (comparePositions(position, upTo) > 0) low = middle + 1;
    else return true;
  }
  return false;
}

/** The parts of a topic's statistics that say where its entries are. */
export interface LedgerList {
  readonly ledgers: readonly { readonly ledgerId: number; readonly entries: number }[];
  readonly currentLedgerEntries: number;
}

/** A ledger with the number of its entries, also if it is open. */
export interface LedgerSize {
  readonly ledgerId: number;
  readonly entries: number;
}

/** Returns the ledgers with their sizes. The cluster reports 0 entries for the open one, and its size elsewhere. */
export function ledgerSizes({ ledgers, currentLedgerEntries }: LedgerList): LedgerSize[] {
  return ledgers.map(({ ledgerId, entries }, index) => ({
    ledgerId,
    entries: index === ledgers.length - 1 && entries === 0 ? currentLedgerEntries : entries,
  }));
}

/** Returns the position of an entry by its number in the topic, or undefined if the topic has fewer entries. */
export function positionAt(sizes: readonly LedgerSize[], index: number): Position | undefined {
  let left = index;
  for (const { ledgerId, entries } of sizes) {
    if (left < entries) return left < 0 ? undefined : { ledgerId, entryId: left };
    left -= entries;
  }
  return undefined;
}

export function entriesOf(sizes: readonly LedgerSize[]): number {
  return sizes.reduce((sum, { entries }) => sum + entries, 0);
}

/** Returns the number of entries up to and including a position. */
export function entriesUpTo(sizes: readonly LedgerSize[], { ledgerId, entryId }: Position): number {
  return sizes.reduce((sum, ledger) => {
    if (ledger.ledgerId > ledgerId) return sum;
    return sum + (ledger.ledgerId < ledgerId ? ledger.entries : Math.min(entryId + 1, ledger.entries));
  }, 0);
}

/** Returns the cursor of a subscription. Pulsar encodes special characters in the names of cursors. */
export function cursorOf<T>(cursors: Readonly<Record<string, T>>, subscription: string): T | undefined {
  const encoded = new URLSearchParams({ "": subscription }).toString().slice(1);
  const name = [encoded, subscription].find((candidate) => Object.hasOwn(cursors, candidate));
  return name === undefined ? undefined : cursors[name];
}

/** Consecutive entries by their numbers in the topic, from `start` up to but not including `end`. */
export interface Run {
  readonly start: number;
  readonly end: number;
}

/** Returns the entries that a cursor has not acknowledged, oldest first. */
export function openRuns(sizes: readonly LedgerSize[], cursor: CursorPlace): Run[] {
  const total = entriesOf(sizes);
  const markDelete = parsePosition(cursor.markDeletePosition);
  const acknowledged = parseRanges(cursor.individuallyDeletedMessages)
    .map(({ after, upTo }) => ({ start: entriesUpTo(sizes, after), end: entriesUpTo(sizes, upTo) }))
    .filter(({ start, end }) => end > start);
  const runs: Run[] = [];
  let next = markDelete === undefined ? 0 : entriesUpTo(sizes, markDelete);
  for (const { start, end } of [...acknowledged, { start: total, end: total }]) {
    if (start > next) runs.push({ start: next, end: start });
    next = Math.max(next, end);
  }
  return runs;
}

/** Returns how many entries of the runs come before the entry with a number. Default: all of them. */
export function entriesIn(runs: readonly Run[], before: number = Number.POSITIVE_INFINITY): number {
  return runs.reduce((sum, { start, end }) => sum + Math.max(0, Math.min(end, before) - start), 0);
}

/** Returns the position of the `nth` entry of the runs, counted from 0. */
export function positionIn(sizes: readonly LedgerSize[], runs: readonly Run[], nth: number): Position | undefined {
  let left = nth;
  for (const { start, end } of runs) {
    if (left < end - start) return left < 0 ? undefined : positionAt(sizes, start + left);
    left -= end - start;
  }
  return undefined;
}
