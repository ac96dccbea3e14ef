/** Number of indexes that need no array. Most entries are not batches, or small ones. */
const SMALL = 32;

/** A set of the indexes in a batch. */
export class IndexSet {
  #size = 0;
  /** One bit for each of the first indexes. */
  #first = 0;
  /** One bit for each later index. */
  #rest: Uint32Array | undefined;

  /** The number of indexes in the set. */
  get size(): number {
    return this.#size;
  }

  has(index: number): boolean {
    const word = index < SMALL ? this.#first : (this.#rest?.[(index >> 5) - 1] ?? 0);
    return (word & (1 << (index & 31))) !== 0;
  }

  /** Adds an index. `length` is the size of the batch. */
  add(index: number, length: number): void {
    const bit = 1 << (index & 31);
    if (index < SMALL) {
      if ((this.#first & bit) !== 0) return;
      this.#first |= bit;
    } else {
      this.#rest ??= new Uint32Array((length - 1) >> 5);
      const at = (index >> 5) - 1;
      const word = this.#rest[at] as number;
      if ((word & bit) !== 0) return;
      this.#rest[at] = word | bit;
    }
    this.#size++;
  }

  delete(index: number): void {
    const bit = 1 << (index & 31);
    if (index < SMALL) {
      if ((this.#first & bit) === 0) return;
      this.#first &= ~bit;
    } else {
      const at = (index >> 5) - 1;
      const word = this.#rest?.[at] ?? 0;
      if ((word & bit) === 0) return;
      (this.#rest as Uint32Array)[at] = word & ~bit;
    }
    this.#size--;
  }

  clear(): void {
    this.#size = 0;
    this.#first = 0;
    this.#rest = undefined;
  }
}
