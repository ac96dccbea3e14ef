import type { PositionRange } from "../managed-ledger.ts";
import type { Position } from "../position.ts";
import { EntryBitset } from "./entry-bitset.ts";

/** Number of ranges up to which Pulsar 4 stores a closing cursor as ranges instead of a bit set for each ledger. */
const FEW_RUNS = 1000;
/** Limits the size of a record with whole ledgers, unless the configured limit is higher. */
const WHOLE_LEDGERS_RUNS_MAX = 200_000;

/** Ranges of acknowledged entry ids in one ledger, stored as first, last, first, last, … */
export interface LedgerRuns {
  ledgerId: number;
  runs: number[];
}

/**
 * The acknowledged entries after a cursor's mark-delete position. Stores one bit per entry instead of a list of ranges,
 * so that the cost of an acknowledgement does not depend on the number of gaps.
 */
export class AckedEntries {
  readonly #ledgers = new Map<number, EntryBitset>();
  #count = 0;

  get count(): number {
    return this.#count;
  }

  has(ledgerId: number, entryId: number): boolean {
    return this.#count > 0 && this.#ledgers.get(ledgerId)?.has(entryId) === true;
  }

  /** Adds an entry. Returns false if the entry was already acknowledged. */
  add(ledgerId: number, entryId: number): boolean {
    const added = this.#ledger(ledgerId).add(entryId);
    if (added) this.#count++;
    return added;
  }

  addRun(ledgerId: number, first: number, last: number): void {
    const ledger = this.#ledger(ledgerId);
    const before = ledger.count;
    ledger.addRange(first, last);
    this.#count += ledger.count - before;
  }

  /** Returns the first unacknowledged entry id that is at least `entryId`. */
  nextAbsent(ledgerId: number, entryId: number): number {
    return this.#count === 0 ? entryId : (this.#ledgers.get(ledgerId)?.nextAbsent(entryId) ?? entryId);
  }

  /** Removes all entries up to and including a position. */
  dropUpTo({ ledgerId, entryId }: Position): void {
    if (this.#count === 0) return;
    for (const [id, ledger] of this.#ledgers) {
      if (id > ledgerId) continue;
      const before = ledger.count;
      if (id === ledgerId) ledger.clearBelow(entryId + 1);
      const left = id === ledgerId ? ledger.count : 0;
      this.#count -= before - left;
      if (left === 0) this.#ledgers.delete(id);
    }
  }

  clear(): void {
    this.#ledgers.clear();
    this.#count = 0;
  }

  /** Returns the first `runsMax` ranges of acknowledged entries, grouped by ledger. */
  runs(runsMax: number): LedgerRuns[] {
    if (this.#count === 0) return [];
    const result: LedgerRuns[] = [];
    let left = runsMax;
    for (const ledgerId of [...this.#ledgers.keys()].sort((a, b) => a - b)) {
      if (left <= 0) break;
      const runs: number[] = [];
      this.#ledgers.get(ledgerId)?.forEachRun((first, last) => {
        runs.push(first, last);
        return --left > 0;
      });
      result.push({ ledgerId, runs });
    }
    return result;
  }

  /** Returns the ranges that Pulsar 4 stores: those of each ledger with at most `max` acknowledged entries before it. */
  runsOfWholeLedgers(max: number): LedgerRuns[] {
    if (!this.hasMoreRunsThan(FEW_RUNS)) return this.runs(max);
    const result: LedgerRuns[] = [];
    let entries = 0;
    for (const ledger of this.runs(Math.max(max, WHOLE_LEDGERS_RUNS_MAX))) {
      if (entries > max) break;
      result.push(ledger);
      entries += this.#ledger(ledger.ledgerId).count;
    }
    return result;
  }

  /** Returns whether there are more than `max` ranges. Counts them only if there are as many entries. */
  hasMoreRunsThan(max: number): boolean {
    if (this.#count <= max) return false;
    return this.runs(max + 1).reduce((sum, { runs }) => sum + runs.length / 2, 0) > max;
  }

  ranges(): PositionRange[] {
    return this.runs(Number.POSITIVE_INFINITY).flatMap(({ ledgerId, runs }) => {
      const ranges: PositionRange[] = [];
      for (let i = 0; i < runs.length; i += 2) {
        ranges.push({
          lowerExclusive: { ledgerId, entryId: (runs[i] as number) - 1 },
          upperInclusive: { ledgerId, entryId: runs[i + 1] as number },
        });
      }
      return ranges;
    });
  }

  #ledger(ledgerId: number): EntryBitset {
    return this.#ledgers.getOrInsertComputed(ledgerId, () => new EntryBitset());
  }
}
