import { comparePositions, type Position } from "../../../managed-ledger/position.ts";
import { PositionMap } from "./position-map.ts";

/** The hash of entries without a relevant key. */
export const NO_HASH = -1;

/**
 * A queue of entries to redeliver, and of entries whose first delivery had to wait, in order of position. Tracks key
 * hashes, so that no entry overtakes an earlier entry with the same key.
 */
export class ReplayQueue {
  readonly #hashes = new PositionMap<number>();
  /** The positions with each hash, in order. */
  readonly #perHash = new Map<number, Position[]>();
  /** Positions in order. Sorted on the next read if entries were added out of order. */
  #sorted: Position[] = [];
  #dirty = false;

  get size(): number {
    return this.#hashes.size;
  }

  /** Adds an entry. Returns false if the queue already contains it. */
  add(position: Position, hash: number): boolean {
    if (this.#hashes.has(position)) return false;
    this.#hashes.set(position, hash);
    const place = { ledgerId: position.ledgerId, entryId: position.entryId };
    if (hash !== NO_HASH) {
      const peers = this.#perHash.get(hash);
      if (peers === undefined) this.#perHash.set(hash, [place]);
      else peers.splice(placeIn(peers, place), 0, place);
    }
    const last = this.#sorted.at(-1);
    const order = last === undefined ? -1 : comparePositions(last, place);
    // Skip a position that is still the last in the list. Removed positions stay in the list until it is tidied.
    if (order !== 0) this.#sorted.push(place);
    if (order > 0) this.#dirty = true;
    return true;
  }

  /** Removes an entry and returns its hash, or NO_HASH if it was not in the queue. */
  remove(position: Position): number {
    const hash = this.#hashes.get(position) ?? NO_HASH;
    this.#hashes.delete(position);
    if (hash === NO_HASH) return hash;
    const peers = this.#perHash.get(hash) ?? [];
    peers.splice(placeIn(peers, position), 1);
    if (peers.length === 0) this.#perHash.delete(hash);
    return hash;
  }

  has(position: Position): boolean {
    return this.#hashes.has(position);
  }

  hasHash(hash: number): boolean {
    return this.#perHash.has(hash);
  }

  /** Returns whether the queue has an earlier entry with this hash. */
  hasBefore(hash: number, position: Position): boolean {
    const first = this.#perHash.get(hash)?.[0];
    return first !== undefined && comparePositions(first, position) < 0;
  }

  /** Returns the first `count` positions that `accept` allows, without removing them. */
  peek(count: number, accept: (hash: number, position: Position) => boolean): Position[] {
    this.#tidy();
    const positions: Position[] = [];
    for (const position of this.#sorted) {
      if (positions.length >= count) break;
      const hash = this.#hashes.get(position);
      if (hash !== undefined && accept(hash, position)) positions.push(position);
    }
    return positions;
  }

  clear(): void {
    this.#hashes.clear();
    this.#perHash.clear();
    this.#sorted = [];
    this.#dirty = false;
  }

  #tidy(): void {
    if (!this.#dirty && this.#sorted.length <= 2 * this.#hashes.size + 64) return;
    this.#sorted = this.#hashes.sortedPositions();
    this.#dirty = false;
  }
}

/** Returns the index of the first position that is not before `position`. */
function placeIn(sorted: readonly Position[], position: Position): number {
  const last = sorted.at(-1);
  if (last === undefined || comparePositions(last, position) < 0) return sorted.length;
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (comparePositions(sorted[middle] as Position, position) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
