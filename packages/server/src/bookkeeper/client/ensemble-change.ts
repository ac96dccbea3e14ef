import type { NodeId } from "@pulsewire/runtime";
import type { BookiePool } from "./bookie-pool.ts";
import { BookKeeperError } from "./bookkeeper-error.ts";
import { type LedgerFragment, withFragment } from "./ledger-metadata.ts";
import type { LedgerMetadataStore, VersionedLedgerMetadata } from "./ledger-metadata-store.ts";

export interface EnsembleChangeOptions {
  pool: BookiePool;
  store: LedgerMetadataStore;
  writeQuorum: number;
  recovery: boolean;
}

/** Replaces failed bookies of an open ledger. */
export class EnsembleChange {
  readonly #pool: BookiePool;
  readonly #store: LedgerMetadataStore;
  readonly #writeQuorum: number;
  readonly #recovery: boolean;
  readonly #failedSoFar = new Set<NodeId>();

  constructor({ pool, store, writeQuorum, recovery }: EnsembleChangeOptions) {
    this.#pool = pool;
    this.#store = store;
    this.#writeQuorum = writeQuorum;
    this.#recovery = recovery;
  }

  /**
   * Returns the ensemble with the failed bookies replaced, or `undefined` if the ensemble does not change. Rejects with
   * `NotEnoughBookies`.
   * @param suspects The failed bookies that can stay in the ensemble if no replacement is available.
   */
  async replace(
    ensemble: readonly NodeId[],
    failed: ReadonlySet<NodeId>,
    suspects: ReadonlySet<NodeId>,
  ): Promise<NodeId[] | undefined> {
    try {
      return await this.#replaceAll(ensemble, failed);
    } catch (error) {
      if (suspects.size === 0 || BookKeeperError.from(error).code !== "NotEnoughBookies") throw error;
      // Keep the suspects, and replace only the bookies that have certainly failed.
      return this.#replaceAll(ensemble, failed.difference(suspects));
    }
  }

  async #replaceAll(ensemble: readonly NodeId[], failed: ReadonlySet<NodeId>): Promise<NodeId[] | undefined> {
    for (const bookie of failed) this.#failedSoFar.add(bookie);
    if (!ensemble.some((bookie) => failed.has(bookie))) return undefined;
    const places = ensemble.map((bookie) => (failed.has(bookie) ? undefined : bookie));
    return this.#pool.replacements(places, this.#writeQuorum, new Set([...ensemble, ...this.#failedSoFar]));
  }

  /**
   * Writes the new fragment to the ledger's metadata. Rejects with `LedgerFenced` if the ledger is no longer open.
   *
   * A recovery writes its fragments only when it closes the ledger. Otherwise a second recovery could lose an entry:
   * 1. The first recovery replaces a bookie. The new bookie has no entries yet.
   * 2. The second recovery reads the new fragment and requests an acknowledged entry from the new bookie.
   * 3. The new bookie does not have the entry, so the second recovery concludes that the entry does not exist.
   */
  async commit(before: VersionedLedgerMetadata, fragment: LedgerFragment): Promise<VersionedLedgerMetadata> {
    if (this.#recovery) return { ...before, metadata: withFragment(before.metadata, fragment) };
    let current = before;
    for (;;) {
      const after = await this.#store.update(current, withFragment(current.metadata, fragment));
      if (after !== undefined) return after;
      current = await this.#store.read(before.ledgerId);
      if (current.metadata.state !== "OPEN") {
        throw new BookKeeperError(
          "LedgerFenced",
          `cannot replace a bookie of ledger ${before.ledgerId}: the ledger is in state ${current.metadata.state}`,
        );
      }
    }
  }
}
