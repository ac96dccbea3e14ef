import { comparePositions, type Position } from "../../../managed-ledger/position.ts";

/** Number of positions above which a block is split. A change moves at most so many. */
const BLOCK_MAX = 256;

/** A set of positions in order. The cost of a change hardly depends on its place or on the size of the set. */
export class SortedPositions {
  /** No block is empty. */
  readonly #blocks: Position[][] = [];

  get first(): Position | undefined {
    return this.#blocks[0]?.[0];
  }

  /** Adds a position that the set does not contain. */
  add(position: Position): void {
    const at = this.#blockOf(position);
    const block = this.#blocks[at];
    if (block === undefined) this.#blocks.push([position]);
    else {
      block.splice(placeIn(block, position), 0, position);
      if (block.length > BLOCK_MAX) this.#blocks.splice(at + 1, 0, block.splice(BLOCK_MAX / 2));
    }
  }

  /** Removes a position that the set contains. */
  delete(position: Position): void {
    const at = this.#blockOf(position);
    const block = this.#blocks[at] as Position[];
    if (block.length === 1) this.#blocks.splice(at, 1);
    else block.splice(placeIn(block, position), 1);
  }

  /** Visits the positions in order, as long as `visit` returns true. Returns whether it has always done so. */
  every(visit: (position: Position) => boolean): boolean {
    return this.#blocks.every((block) => block.every(visit));
  }

  /** Returns the index of the last block that does not begin after a position, or 0. */
  #blockOf(position: Position): number {
    let low = 0;
    let high = this.#blocks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (comparePositions(this.#blocks[middle]?.[0] as Position, position) <= 0) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

/** Returns the index of the first position that is not before `position`. */
function placeIn(sorted: readonly Position[], position: Position): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (comparePositions(sorted[middle] as Position, position) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
