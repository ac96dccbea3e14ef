import type { EntryReference } from "./entry-pool.ts";

const CHUNK_BITS = 8;
const CHUNK_SIZE = 1 << CHUNK_BITS;
const NONE = -1;

/** Maps the entry ids of one ledger to references. Uses little memory if the ids are consecutive. */
export class EntryTable {
  readonly #chunks = new Map<number, Int32Array>();
  #lastIndex = -1;
  #lastChunk: Int32Array = new Int32Array(0);

  get(entryId: number): EntryReference | undefined {
    const reference = this.#chunks.get(Math.floor(entryId / CHUNK_SIZE))?.[entryId % CHUNK_SIZE];
    return reference === NONE ? undefined : reference;
  }

  /** Sets the reference of an entry. Returns the previous reference, or `undefined` for a new entry. */
  set(entryId: number, reference: EntryReference): EntryReference | undefined {
    const chunk = this.#chunkFor(Math.floor(entryId / CHUNK_SIZE));
    const slot = entryId % CHUNK_SIZE;
    const before = chunk[slot];
    chunk[slot] = reference;
    return before === NONE ? undefined : before;
  }

  /** Returns all entry ids with their references. */
  *entries(): Iterable<[entryId: number, reference: EntryReference]> {
    for (const [index, chunk] of this.#chunks) {
      for (const [slot, reference] of chunk.entries())
        if (reference !== NONE) yield [index * CHUNK_SIZE + slot, reference];
    }
  }

  *references(): Iterable<EntryReference> {
    for (const chunk of this.#chunks.values()) for (const reference of chunk) if (reference !== NONE) yield reference;
  }

  #chunkFor(index: number): Int32Array {
    if (index === this.#lastIndex) return this.#lastChunk;
    const chunk = this.#chunks.getOrInsertComputed(index, () => new Int32Array(CHUNK_SIZE).fill(NONE));
    this.#lastIndex = index;
    this.#lastChunk = chunk;
    return chunk;
  }
}
