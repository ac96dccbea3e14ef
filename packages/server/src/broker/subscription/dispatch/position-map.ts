import type { Position } from "../../../managed-ledger/position.ts";

const PAGE_SIZE = 16;

/** The values of consecutive entries in one ledger. */
interface Page<V> {
  readonly ledgerId: number;
  readonly firstEntryId: number;
  readonly values: (V | undefined)[];
  count: number;
}

/**
 * A map with positions as keys. Consecutive entries share a page, and the map remembers the page that it used last. Most
 * operations therefore need no hashing and no new memory.
 */
export class PositionMap<V extends NonNullable<unknown>> {
  /** The pages by ledger id and first entry id. */
  readonly #ledgers = new Map<number, Map<number, Page<V>>>();
  /** The page that was used last. Only this page can be empty, because the next entry probably needs it. */
  #recent: Page<V> | undefined;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get({ ledgerId, entryId }: Position): V | undefined {
    if (this.#size === 0) return undefined;
    const page = this.#find(ledgerId, entryId);
    return page?.values[entryId - page.firstEntryId];
  }

  has(position: Position): boolean {
    return this.get(position) !== undefined;
  }

  set({ ledgerId, entryId }: Position, value: V): void {
    const page = this.#find(ledgerId, entryId) ?? this.#create(ledgerId, entryId);
    const slot = entryId - page.firstEntryId;
    if (page.values[slot] === undefined) {
      page.count++;
      this.#size++;
    }
    page.values[slot] = value;
  }

  delete({ ledgerId, entryId }: Position): boolean {
    if (this.#size === 0) return false;
    const page = this.#find(ledgerId, entryId);
    if (page?.values[entryId - page.firstEntryId] === undefined) return false;
    page.values[entryId - page.firstEntryId] = undefined;
    page.count--;
    this.#size--;
    return true;
  }

  clear(): void {
    this.#ledgers.clear();
    this.#recent = undefined;
    this.#size = 0;
  }

  /** Returns all positions with their values, in order. */
  entries(): [Position, V][] {
    return this.sortedPositions().map((position) => [position, this.get(position) as V]);
  }

  /** Returns all positions in order. */
  sortedPositions(): Position[] {
    const pages = [...this.#ledgers.values()].flatMap((ledger) => [...ledger.values()]);
    pages.sort((a, b) => a.ledgerId - b.ledgerId || a.firstEntryId - b.firstEntryId);
    const positions: Position[] = [];
    for (const { ledgerId, firstEntryId, values } of pages) {
      for (let slot = 0; slot < PAGE_SIZE; slot++) {
        if (values[slot] !== undefined) positions.push({ ledgerId, entryId: firstEntryId + slot });
      }
    }
    return positions;
  }

  #find(ledgerId: number, entryId: number): Page<V> | undefined {
    const firstEntryId = startOfPage(entryId);
    if (this.#recent?.firstEntryId === firstEntryId && this.#recent.ledgerId === ledgerId) return this.#recent;
    const page = this.#ledgers.get(ledgerId)?.get(firstEntryId);
    if (page !== undefined) this.#use(page);
    return page;
  }

  #create(ledgerId: number, entryId: number): Page<V> {
    const page: Page<V> = { ledgerId, firstEntryId: startOfPage(entryId), values: new Array(PAGE_SIZE), count: 0 };
    this.#ledgers.getOrInsertComputed(ledgerId, () => new Map()).set(page.firstEntryId, page);
    this.#use(page);
    return page;
  }

  /** Makes a page the recent one. Removes the previous one if it is empty. */
  #use(page: Page<V>): void {
    const previous = this.#recent;
    this.#recent = page;
    if (previous === undefined || previous.count > 0) return;
    const pages = this.#ledgers.get(previous.ledgerId);
    pages?.delete(previous.firstEntryId);
    if (pages?.size === 0) this.#ledgers.delete(previous.ledgerId);
  }
}

function startOfPage(entryId: number): number {
  return Math.floor(entryId / PAGE_SIZE) * PAGE_SIZE;
}
