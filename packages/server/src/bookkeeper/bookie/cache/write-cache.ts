import type { LedgerEntry } from "../../wire/ledger-entry.ts";

/** Estimated memory of an entry in addition to its payload. */
const ENTRY_OVERHEAD_BYTES = 128;

interface CachedLedger {
  entries: Map<number, LedgerEntry>;
  lastEntryId: number;
  /** Whether the entries were added in the order of their ids. */
  inOrder: boolean;
}

/** Caches entries that are in the journal but not in entry logs yet. Payloads are not copied. */
export class WriteCache {
  readonly #ledgers = new Map<number, CachedLedger>();
  #bytes = 0;

  /** Memory used by the entries, including their overhead. */
  get bytes(): number {
    return this.#bytes;
  }

  get empty(): boolean {
    return this.#ledgers.size === 0;
  }

  get(ledgerId: number, entryId: number): LedgerEntry | undefined {
    return this.#ledgers.get(ledgerId)?.entries.get(entryId);
  }

  /** Adds or replaces an entry. Returns by how many bytes the payloads in the cache have grown. */
  put(entry: LedgerEntry): number {
    const ledger = this.#ledger(entry.ledgerId);
    const before = ledger.entries.get(entry.entryId);
    ledger.entries.set(entry.entryId, entry);
    if (entry.entryId < ledger.lastEntryId) ledger.inOrder = false;
    else ledger.lastEntryId = entry.entryId;
    const growth = entry.payload.length - (before?.payload.length ?? 0);
    this.#bytes += growth + (before === undefined ? ENTRY_OVERHEAD_BYTES : 0);
    return growth;
  }

  deleteLedger(ledgerId: number): void {
    const ledger = this.#ledgers.get(ledgerId);
    if (ledger === undefined) return;
    for (const { payload } of ledger.entries.values()) this.#bytes -= payload.length + ENTRY_OVERHEAD_BYTES;
    this.#ledgers.delete(ledgerId);
  }

  /** Returns the ids of the ledgers in ascending order. */
  ledgerIds(): number[] {
    return [...this.#ledgers.keys()].sort((a, b) => a - b);
  }

  /** Returns the entries of a ledger in ascending order. */
  entriesOf(ledgerId: number): Iterable<LedgerEntry> {
    const ledger = this.#ledgers.get(ledgerId);
    if (ledger === undefined) return [];
    if (ledger.inOrder) return ledger.entries.values();
    return [...ledger.entries.values()].sort((a, b) => a.entryId - b.entryId);
  }

  #ledger(ledgerId: number): CachedLedger {
    return this.#ledgers.getOrInsertComputed(ledgerId, () => ({ entries: new Map(), lastEntryId: -1, inOrder: true }));
  }
}
