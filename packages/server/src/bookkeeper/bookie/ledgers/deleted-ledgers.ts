/** Maximum number of deleted ledgers to remember individually. Each checkpoint lists them. */
const REMEMBERED_MAX = 1000;

/** The ledgers that a bookie had stored before it lost its data. */
export interface LostLedgers {
  /** Ids of the lost ledgers that still exist. */
  readonly ids: readonly number[];
  /** The highest id of all ledgers created before the loss, including deleted ones. -1 if no ledger existed. */
  readonly lastId: number;
}

export const NO_LOST_LEDGERS: LostLedgers = { ids: [], lastId: -1 };

/**
 * The ledgers that a bookie has deleted. The bookie must reject entries that a fenced writer sends to a deleted ledger:
 * 1. A ledger is recovered, which fences it on the bookie. Its writer does not notice.
 * 2. The ledger is deleted, and the bookie deletes the fence too.
 * 3. The writer sends an entry. If the bookie did not remember the deletion, it would store the entry.
 *
 * The most recent ids are remembered individually. For older ledgers, only the highest id is known.
 */
export class DeletedLedgers {
  readonly #ids: Set<number>;
  #forgottenUpTo: number;

  /** @param before The ledgers to start with, which are copied. Default: none. */
  constructor(before?: DeletedLedgers) {
    this.#ids = new Set(before?.ids());
    this.#forgottenUpTo = before?.forgottenUpTo ?? -1;
  }

  /**
   * The highest id of deleted ledgers that are no longer remembered individually. An unknown ledger up to this id may
   * have been deleted. Initially -1.
   */
  get forgottenUpTo(): number {
    return this.#forgottenUpTo;
  }

  ids(): Iterable<number> {
    return this.#ids;
  }

  has(ledgerId: number): boolean {
    return this.#ids.size > 0 && this.#ids.has(ledgerId);
  }

  add(ledgerId: number): void {
    this.#ids.add(ledgerId);
    if (this.#ids.size <= REMEMBERED_MAX) return;
    // Forget the lowest ids. Newer ledgers then need no check in the metadata.
    const ascending = Float64Array.from(this.#ids).sort();
    for (const id of ascending.subarray(0, ascending.length >>> 1)) this.#forget(id);
  }

  /** Records that any unknown ledger up to this id may have been deleted. */
  forgetUpTo(ledgerId: number): void {
    this.#forgottenUpTo = Math.max(this.#forgottenUpTo, ledgerId);
  }

  #forget(ledgerId: number): void {
    this.#ids.delete(ledgerId);
    this.forgetUpTo(ledgerId);
  }
}
