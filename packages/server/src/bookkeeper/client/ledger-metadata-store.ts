import { type KeyWrite, MetadataError, type MetadataStore } from "../../metadata/metadata-store.ts";
import { LEDGERS_KEY, ledgerKey } from "../wire/ledger-key.ts";
import { BookKeeperError } from "./bookkeeper-error.ts";
import { decodeLedgerMetadata, encodeLedgerMetadata, type LedgerMetadata } from "./ledger-metadata.ts";

export { ledgerKey } from "../wire/ledger-key.ts";

/** The sequence of ledger ids. */
export const LEDGER_ID_KEY = "/ledgers/idgen";

/** A ledger's metadata with its version in the metadata store. */
export interface VersionedLedgerMetadata {
  readonly ledgerId: number;
  readonly metadata: LedgerMetadata;
  readonly version: number;
}

/** Reads and writes the metadata of ledgers. All methods reject with a `BookKeeperError`. */
export class LedgerMetadataStore {
  readonly #store: MetadataStore;

  constructor(store: MetadataStore) {
    this.#store = store;
  }

  async nextLedgerId(): Promise<number> {
    return this.#try(() => this.#store.nextSequence(LEDGER_ID_KEY));
  }

  /** @param others Keys to write in the same transaction. The ledger is only created if they have their versions. */
  async create(
    ledgerId: number,
    metadata: LedgerMetadata,
    others: readonly KeyWrite[] = [],
  ): Promise<VersionedLedgerMetadata> {
    const value = encodeLedgerMetadata(metadata);
    if (others.length > 0) {
      const write: KeyWrite = { key: ledgerKey(ledgerId), value, expectedVersion: -1 };
      await this.#try(() => this.#store.putAll([write, ...others]));
      return { ledgerId, metadata, version: 0 };
    }
    const { stat } = await this.#try(() => this.#store.put(ledgerKey(ledgerId), value, { expectedVersion: -1 }));
    return { ledgerId, metadata, version: stat.version };
  }

  /** Reads the metadata of a ledger. Rejects with `NoSuchLedger` if the ledger does not exist. */
  async read(ledgerId: number): Promise<VersionedLedgerMetadata> {
    const found = await this.#try(() => this.#store.get(ledgerKey(ledgerId)));
    if (found === undefined) throw new BookKeeperError("NoSuchLedger", `ledger ${ledgerId} does not exist`);
    return { ledgerId, metadata: decodeLedgerMetadata(found.value), version: found.stat.version };
  }

  async exists(ledgerId: number): Promise<boolean> {
    return this.#try(() => this.#store.exists(ledgerKey(ledgerId)));
  }

  /**
   * Replaces the metadata of a ledger. Returns `undefined` if another client has changed the metadata since `before`
   * was read.
   */
  async update(before: VersionedLedgerMetadata, next: LedgerMetadata): Promise<VersionedLedgerMetadata | undefined> {
    const { ledgerId, version } = before;
    try {
      const put = { expectedVersion: version };
      const { stat } = await this.#store.put(ledgerKey(ledgerId), encodeLedgerMetadata(next), put);
      return { ledgerId, metadata: next, version: stat.version };
    } catch (error) {
      if (error instanceof MetadataError && error.code === "BadVersion") return undefined;
      throw BookKeeperError.from(error);
    }
  }

  /** Returns the write that marks an open ledger as being recovered, for a transaction. */
  markingWrite({ ledgerId, metadata, version }: VersionedLedgerMetadata): KeyWrite {
    const value = encodeLedgerMetadata({ ...metadata, state: "IN_RECOVERY" });
    return { key: ledgerKey(ledgerId), value, expectedVersion: version };
  }

  /**
   * Deletes a ledger. Rejects with `NoSuchLedger` if the ledger does not exist.
   * @param version The expected version of the metadata. If the version differs, the method returns false and keeps the
   *   ledger. Default: any version.
   */
  async delete(ledgerId: number, version?: number): Promise<boolean> {
    try {
      await this.#store.delete(ledgerKey(ledgerId), version);
      return true;
    } catch (error) {
      if (error instanceof MetadataError && error.code === "BadVersion") return false;
      if (error instanceof MetadataError && error.code === "NotFound") {
        throw new BookKeeperError("NoSuchLedger", `ledger ${ledgerId} does not exist`, { cause: error });
      }
      throw BookKeeperError.from(error);
    }
  }

  /** Returns the ids of all ledgers in ascending order. */
  async list(): Promise<number[]> {
    const ids: number[] = [];
    for (const high of await this.#children(LEDGERS_KEY)) {
      if (!/^\d+$/.test(high)) continue;
      for (const middle of await this.#children(`${LEDGERS_KEY}/${high}`)) {
        for (const low of await this.#children(`${LEDGERS_KEY}/${high}/${middle}`)) {
          ids.push(Number(`${high}${middle}${low.slice(1)}`));
        }
      }
    }
    return ids.sort((a, b) => a - b);
  }

  #children(key: string): Promise<string[]> {
    return this.#try(() => this.#store.children(key));
  }

  async #try<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      throw BookKeeperError.from(error);
    }
  }
}
