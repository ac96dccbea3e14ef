/**
 * Consecutive entries of one ledger that are stored next to each other in an entry log. The index has one key per run,
 * and a run is read as a whole.
 */
export interface Run {
  readonly ledgerId: number;
  readonly firstEntryId: number;
  readonly count: number;
  readonly logId: number;
  readonly offset: number;
  readonly lengthBytes: number;
}

/** Maximum size of a run with more than one entry. Reading a run takes three tasks in the thread pool. */
const RUN_BYTES_MAX = 1024 * 1024;

/** Combines entries into runs. Entries must be added in the order in which they are written. */
export class RunBuilder {
  readonly runs: Run[] = [];
  readonly #entriesMax: number;
  #ledgerId = -1;
  #firstEntryId = 0;
  #count = 0;
  #logId = 0;
  #offset = 0;
  #lengthBytes = 0;

  /** @param entriesMax Maximum number of entries in a run (`dbStorage_readAheadCacheBatchSize`). */
  constructor(entriesMax: number) {
    this.#entriesMax = entriesMax;
  }

  add(ledgerId: number, entryId: number, logId: number, offset: number, lengthBytes: number): void {
    const continues =
      ledgerId === this.#ledgerId &&
      entryId === this.#firstEntryId + this.#count &&
      logId === this.#logId &&
      offset === this.#offset + this.#lengthBytes &&
      this.#count < this.#entriesMax &&
      this.#lengthBytes + lengthBytes <= RUN_BYTES_MAX;
    if (!continues) {
      this.end();
      this.#ledgerId = ledgerId;
      this.#firstEntryId = entryId;
      this.#logId = logId;
      this.#offset = offset;
    }
    this.#count++;
    this.#lengthBytes += lengthBytes;
  }

  /** Ends the current run and returns all runs built so far. */
  end(): Run[] {
    if (this.#count > 0) {
      this.runs.push({
        ledgerId: this.#ledgerId,
        firstEntryId: this.#firstEntryId,
        count: this.#count,
        logId: this.#logId,
        offset: this.#offset,
        lengthBytes: this.#lengthBytes,
      });
    }
    this.#count = 0;
    this.#lengthBytes = 0;
    return this.runs;
  }
}
