import type { LedgerEntry } from "../../wire/ledger-entry.ts";

interface Block {
  entries: readonly LedgerEntry[];
  bytes: number;
}

/**
 * Caches entries from entry logs. Entries that were read together form a block. The oldest blocks are evicted first.
 */
export class ReadCache {
  readonly #maxBytes: number;
  readonly #ledgers = new Map<number, { entries: Map<number, LedgerEntry>; blocks: Set<Block> }>();
  readonly #blocks = new Set<Block>();
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get(ledgerId: number, entryId: number): LedgerEntry | undefined {
    return this.#ledgers.get(ledgerId)?.entries.get(entryId);
  }

  /**
   * Adds entries of one ledger that were read together.
   * @param bytes The memory that these entries use.
   */
  put(entries: readonly LedgerEntry[], bytes: number): void {
    const [first] = entries;
    if (first === undefined || bytes > this.#maxBytes) return;
    const ledger = this.#ledgers.getOrInsertComputed(first.ledgerId, () => ({ entries: new Map(), blocks: new Set() }));
    for (const entry of entries) ledger.entries.set(entry.entryId, entry);
    const block = { entries, bytes };
    ledger.blocks.add(block);
    this.#blocks.add(block);
    this.#bytes += bytes;
    for (const oldest of this.#blocks) {
      if (this.#bytes <= this.#maxBytes) break;
      this.#drop(oldest);
    }
  }

  deleteLedger(ledgerId: number): void {
    for (const block of this.#ledgers.get(ledgerId)?.blocks ?? []) this.#drop(block);
  }

  #drop(block: Block): void {
    this.#blocks.delete(block);
    this.#bytes -= block.bytes;
    const ledger = this.#ledgers.get(block.entries[0]?.ledgerId ?? -1);
    if (ledger === undefined) return;
    for (const entry of block.entries) {
      // Keep an entry that has been read again since. It belongs to a later block.
      if (ledger.entries.get(entry.entryId) === entry) ledger.entries.delete(entry.entryId);
    }
    ledger.blocks.delete(block);
    if (ledger.blocks.size === 0) this.#ledgers.delete(block.entries[0]?.ledgerId ?? -1);
  }
}
