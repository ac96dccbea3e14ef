import { comparePositions, type Position } from "../../../managed-ledger/position.ts";
import { PositionMap } from "./position-map.ts";
import { SortedPositions } from "./sorted-positions.ts";

/** The hash of entries without a relevant key. */
export const NO_HASH = -1;

/** Number of waiting entries that a search always passes before it continues hash by hash. */
const PASSED_MIN = 1000;

/** Returns whether an entry can be delivered now. If it cannot, no later one with its hash can. */
type Accept = (hash: number, position: Position) => boolean;

/**
 * A queue of entries to redeliver, and of entries whose first delivery had to wait, in order of position. Tracks key
 * hashes, so that no entry overtakes an earlier entry with the same key.
 */
export class ReplayQueue {
  readonly #hashes = new PositionMap<number>();
  readonly #perHash = new Map<number, SortedPositions>();
  #all = new SortedPositions();
  #withoutHash = 0;

  get size(): number {
    return this.#hashes.size;
  }

  /** Adds an entry. Returns false if the queue already contains it. */
  add(position: Position, hash: number): boolean {
    if (this.#hashes.has(position)) return false;
    this.#hashes.set(position, hash);
    const place = { ledgerId: position.ledgerId, entryId: position.entryId };
    this.#all.add(place);
    if (hash === NO_HASH) this.#withoutHash++;
    else {
      this.#perHash.getOrInsertComputed(hash, () => new SortedPositions()).add(place);
    }
    return true;
  }

  /** Removes an entry and returns its hash, or NO_HASH if it was not in the queue. */
  remove(position: Position): number {
    const hash = this.#hashes.get(position);
    if (hash === undefined) return NO_HASH;
    this.#hashes.delete(position);
    this.#all.delete(position);
    const peers = this.#perHash.get(hash);
    if (peers === undefined) this.#withoutHash--;
    else {
      peers.delete(position);
      if (peers.first === undefined) this.#perHash.delete(hash);
    }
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
    const first = this.#perHash.get(hash)?.first;
    return first !== undefined && comparePositions(first, position) < 0;
  }

  /** Returns the first `count` positions that `accept` allows, in order, without removing them. */
  peek(count: number, accept: Accept): Position[] {
    const positions: Position[] = [];
    let skipsLeft = this.#withoutHash > 0 ? Number.POSITIVE_INFINITY : Math.max(PASSED_MIN, this.#perHash.size);
    this.#all.every((position) => {
      if (accept(this.#hashes.get(position) as number, position)) positions.push(position);
      else skipsLeft--;
      return positions.length < count && skipsLeft >= 0;
    });
    return skipsLeft >= 0 ? positions : this.#peekByHash(count, accept);
  }

  clear(): void {
    this.#hashes.clear();
    this.#perHash.clear();
    this.#all = new SortedPositions();
    this.#withoutHash = 0;
  }

  /** Passes all entries of a waiting hash in one step. */
  #peekByHash(count: number, accept: Accept): Position[] {
    let positions: Position[] = [];
    /** Once enough positions are known, the last of them. */
    let last: Position | undefined;
    for (const [hash, peers] of this.#perHash) {
      const end = positions.length + count;
      peers.every((position) => {
        if (last !== undefined && comparePositions(position, last) > 0) return false;
        return accept(hash, position) && positions.push(position) < end;
      });
      if (positions.length < 2 * count) continue;
      positions = positions.sort(comparePositions).slice(0, count);
      last = positions.at(-1);
    }
    return positions.sort(comparePositions).slice(0, count);
  }
}
