import {
  type CursorPlace,
  entriesOf,
  entriesUpTo,
  entryStates,
  keyOf,
  type LedgerSize,
  type Position,
  positionAt,
} from "@pulsewire/workbench/topics/positions";

/** What a cell of the map shows: the state of its entries, and the consumer that holds one of them. */
export interface Cell {
  readonly first: Position;
  readonly state: "acknowledged" | "held" | "blocking" | "delivered" | "waiting";
  /** The number of the consumer that holds an entry. */
  readonly holder?: number;
}

/** Number of cells: three rows. */
const CELLS = 192;

/** Number of cells for entries before the first unacknowledged one. */
const BEFORE = 24;

/**
 * Returns the cells around a cursor. Each cell shows the same number of entries, and the least finished of them.
 * @param holders The number of the consumer that holds an entry, by position.
 */
export function cellsOf(
  sizes: readonly LedgerSize[],
  cursor: CursorPlace,
  markDelete: Position,
  holders: ReadonlyMap<string, number>,
): { cells: Cell[]; perCell: number } {
  const stateOf = entryStates(cursor);
  const total = entriesOf(sizes);
  const acknowledged = entriesUpTo(sizes, markDelete);
  const perCell = Math.max(1, Math.ceil((total - acknowledged) / (CELLS - BEFORE)));
  const start = Math.max(0, acknowledged - BEFORE * perCell);
  const cells: Cell[] = [];
  let isBlockingFound = false;
  for (let index = start; index < total && cells.length < CELLS; index += perCell) {
    const entries = Array.from({ length: Math.min(perCell, total - index, SAMPLED_MAX) }, (_, i) =>
      positionAt(sizes, index + i),
    );
    const cell = cellOf(
      entries.filter((p) => p !== undefined),
      stateOf,
      holders,
    );
    if (cell === undefined) continue;
    const isBlocking = cell.state === "held" && !isBlockingFound;
    if (isBlocking) isBlockingFound = true;
    cells.push(isBlocking ? { ...cell, state: "blocking" } : cell);
  }
  return { cells, perCell };
}

/** Maximum number of entries that are looked at for one cell. */
const SAMPLED_MAX = 200;

function cellOf(
  entries: readonly Position[],
  stateOf: ReturnType<typeof entryStates>,
  holders: ReadonlyMap<string, number>,
): Cell | undefined {
  const [first] = entries;
  if (first === undefined) return undefined;
  const held = entries.find((position) => holders.has(keyOf(position)));
  if (held !== undefined) return { first: held, state: "held", holder: holders.get(keyOf(held)) as number };
  const states = entries.map(stateOf);
  const open = states.findIndex((state) => state !== "acknowledged");
  if (open < 0) return { first, state: "acknowledged" };
  // Without the consumers, only the position up to which the cursor has read is known.
  const state = states[open] === "delivered" && holders.size === 0 ? "delivered" : "waiting";
  return { first: entries[open] as Position, state };
}
