/** Maximum number of ranges, and of ids that were sent late. Forgotten ids count as sent. */
const REMEMBERED_MAX = 20_000;

/**
 * The sequence ids below a producer's highest one that it has never sent. It records the gaps instead of the ids, so
 * that consecutive ids cost nothing.
 */
export class UnsentIds {
  /** The first and the last id of each range, the oldest range first. */
  readonly #ranges: number[] = [];
  /** The ids that were sent after a higher one. */
  readonly #late = new Set<number>();

  add(first: number, last: number): void {
    if (first <= last && this.#ranges.push(first, last) > 4 * REMEMBERED_MAX)
      this.#ranges.splice(0, 2 * REMEMBERED_MAX);
  }

  delete(id: number): void {
    if (this.#late.add(id).size <= REMEMBERED_MAX) return;
    this.#late.clear();
    this.#ranges.length = 0;
  }

  has(id: number): boolean {
    const isInRange = (first: number, at: number, all: number[]): boolean =>
      at % 2 === 0 && first <= id && id <= (all[at + 1] as number);
    return !this.#late.has(id) && this.#ranges.some(isInRange);
  }
}
