import type { Entry, Position } from "./position.ts";

const CHUNK_BITS = 6;
const CHUNK_SIZE = 1 << CHUNK_BITS;
/** A smaller entry counts as this many bytes, because its objects take more memory than its data. */
const ENTRY_BYTES_MIN = 128;

/** Consecutive entries of one ledger. The cache evicts them together. */
interface Chunk {
  cache: EntryCache;
  ledgerId: number;
  index: number;
  entries: (Entry | undefined)[];
  bytes: number;
}

/**
 * Fraction of the cache size that must be added before the cache searches again for chunks that no active cursor needs.
 */
const SEARCH_SHARE = 1 / 16;

/**
 * The memory for recent entries, shared by all managed ledgers of a broker. When the memory is full, chunks that all
 * active cursors have read are evicted first, and then the oldest chunks.
 */
export class EntryCacheBudget {
  bytesMax: number;
  /** The oldest chunk is first. */
  readonly #chunks = new Set<Chunk>();
  #usedBytes = 0;
  #sinceSearchBytes = Number.POSITIVE_INFINITY;
  /** Entries found in the cache, entries read from ledgers, times that the cache was full, and evicted bytes. */
  readonly stats: { hits: number; misses: number; evictions: number; evictedBytes: number } = {
    hits: 0,
    misses: 0,
    evictions: 0,
    evictedBytes: 0,
  };

  /** @param bytesMax Maximum bytes of entry data. 0 disables the cache. */
  constructor(bytesMax: number) {
    this.bytesMax = bytesMax;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  resize(bytesMax: number): void {
    this.bytesMax = bytesMax;
    this.grew(0);
  }

  opened(chunk: Chunk): void {
    this.#chunks.add(chunk);
  }

  grew(bytes: number): void {
    this.#usedBytes += bytes;
    this.#sinceSearchBytes += bytes;
    if (this.#usedBytes <= this.bytesMax) return;
    this.stats.evictions++;
    if (this.#sinceSearchBytes >= this.bytesMax * SEARCH_SHARE) this.#evictPassed();
    for (const oldest of this.#chunks) {
      if (this.#usedBytes <= this.bytesMax) return;
      this.stats.evictedBytes += oldest.bytes;
      oldest.cache.evict(oldest);
    }
  }

  /** Forgets a chunk, so that it does not keep a closed topic in memory. */
  evicted(chunk: Chunk): void {
    if (this.#chunks.delete(chunk)) this.#usedBytes -= chunk.bytes;
  }

  #evictPassed(): void {
    this.#sinceSearchBytes = 0;
    // Ask each cache only once, because it has to look at all its cursors.
    const readers = new Map<EntryCache, Position | undefined>();
    for (const chunk of this.#chunks) {
      if (!readers.has(chunk.cache)) readers.set(chunk.cache, chunk.cache.slowestReader());
      if (chunk.cache.isPassed(chunk, readers.get(chunk.cache))) {
        this.stats.evictedBytes += chunk.bytes;
        chunk.cache.evict(chunk);
      }
    }
  }
}

/** Recent entries of one managed ledger. */
export class EntryCache {
  readonly #budget: EntryCacheBudget;
  readonly #ledgers = new Map<number, Map<number, Chunk>>();
  readonly slowestReader: () => Position | undefined;
  readonly #consumed: () => Position | undefined;
  #newest: Chunk | undefined;

  /**
   * @param slowestReader Returns the read position of the slowest active cursor, or `undefined` if no cursor is active.
   * @param consumed Returns the position up to which all cursors have acknowledged, or `undefined` without cursors.
   */
  constructor(
    budget: EntryCacheBudget,
    slowestReader: () => Position | undefined = () => undefined,
    consumed: () => Position | undefined = () => undefined,
  ) {
    this.#consumed = consumed;
    this.#budget = budget;
    this.slowestReader = slowestReader;
  }

  /** Returns whether the slowest reader has read a chunk. Returns false for the chunk that is still being filled. */
  isPassed(chunk: Chunk, reader: Position | undefined): boolean {
    if (chunk === this.#newest) return false;
    if (reader === undefined || chunk.ledgerId < reader.ledgerId) return true;
    return chunk.ledgerId === reader.ledgerId && (chunk.index + 1) * CHUNK_SIZE <= reader.entryId;
  }

  insert(entry: Entry): void {
    const index = Math.floor(entry.entryId / CHUNK_SIZE);
    let chunk = this.#newest;
    if (chunk === undefined || chunk.index !== index || chunk.ledgerId !== entry.ledgerId) {
      this.#evictConsumed(entry.ledgerId);
      chunk = this.#chunk(entry.ledgerId, index);
    }
    chunk.entries[entry.entryId % CHUNK_SIZE] = entry;
    const bytes = Math.max(ENTRY_BYTES_MIN, entry.data.length);
    chunk.bytes += bytes;
    this.#budget.grew(bytes);
  }

  /** Returns an entry, or `undefined` if the entry is not cached. */
  get(ledgerId: number, entryId: number): Entry | undefined {
    const newest = this.#newest;
    const index = Math.floor(entryId / CHUNK_SIZE);
    const chunk =
      newest !== undefined && newest.index === index && newest.ledgerId === ledgerId
        ? newest
        : this.#ledgers.get(ledgerId)?.get(index);
    return chunk?.entries[entryId % CHUNK_SIZE];
  }

  dropLedger(ledgerId: number): void {
    for (const chunk of [...(this.#ledgers.get(ledgerId)?.values() ?? [])]) this.evict(chunk);
  }

  clear(): void {
    for (const ledgerId of [...this.#ledgers.keys()]) this.dropLedger(ledgerId);
  }

  evict(chunk: Chunk): void {
    const chunks = this.#ledgers.get(chunk.ledgerId);
    if (chunks?.get(chunk.index) === chunk) {
      chunks.delete(chunk.index);
      if (chunks.size === 0) this.#ledgers.delete(chunk.ledgerId);
    }
    if (this.#newest === chunk) this.#newest = undefined;
    this.#budget.evicted(chunk);
  }

  /** Releases acknowledged entries early, because the garbage collector frees young objects at almost no cost. */
  #evictConsumed(ledgerId: number): void {
    const chunks = this.#ledgers.get(ledgerId);
    if (chunks === undefined) return;
    const consumed = this.#consumed();
    if (consumed === undefined) return;
    for (const chunk of chunks.values()) {
      if (!this.isPassed(chunk, consumed)) return;
      this.#budget.stats.evictedBytes += chunk.bytes;
      this.evict(chunk);
    }
  }

  #chunk(ledgerId: number, index: number): Chunk {
    const chunks = this.#ledgers.getOrInsertComputed(ledgerId, () => new Map());
    let chunk = chunks.get(index);
    if (chunk === undefined) {
      chunk = { cache: this, ledgerId, index, entries: new Array(CHUNK_SIZE).fill(undefined), bytes: 0 };
      chunks.set(index, chunk);
      this.#budget.opened(chunk);
    }
    this.#newest = chunk;
    return chunk;
  }
}
