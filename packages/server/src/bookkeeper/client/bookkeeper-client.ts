import type { Clock, Messenger, NodeId, Random } from "@pulsewire/runtime";
import type { KeyWrite, MetadataStore } from "../../metadata/metadata-store.ts";
import type { LedgerEntry } from "../wire/ledger-entry.ts";
import { BookiePool, type LedgerObserver } from "./bookie-pool.ts";
import { BookieRacks } from "./bookie-racks.ts";
import { BookKeeperError } from "./bookkeeper-error.ts";
import { type BookKeeperClientSettings, parseBookKeeperClientSettings } from "./client-settings.ts";
import { LedgerLosses, type LossPolicy } from "./ledger-losses.ts";
import { checkQuorumSizes, type LedgerMetadata, type QuorumSizes } from "./ledger-metadata.ts";
import { LedgerMetadataStore, type VersionedLedgerMetadata } from "./ledger-metadata-store.ts";
import { LedgerRecovery } from "./ledger-recovery.ts";
import { LedgerWriter } from "./ledger-writer.ts";
import { type PlacementPolicy, RandomPlacement } from "./placement.ts";
import { RackPlacement } from "./rack-placement.ts";
import { ReplicaReader } from "./replica-reader.ts";

export interface BookKeeperClientOptions {
  clock: Clock;
  random: Random;
  messenger: Messenger;
  /** The metadata session of the node that uses the client. */
  metadata: MetadataStore;
  /** The client's name in the messenger. It must be unique. */
  nodeId: NodeId;
  /**
   * Milliseconds after which a request to a bookie fails. Default: `bookkeeperClientTimeoutInSeconds` from `settings`.
   */
  requestTimeoutMs?: number;
  /** Milliseconds for which new ensembles avoid a bookie that did not respond. Default: as configured in `settings`. */
  quarantineMs?: number;
  /** Settings that differ from the defaults. */
  settings?: Partial<BookKeeperClientSettings>;
  /** Chooses the bookies of ensembles. Default: as configured in `settings`. */
  placement?: PlacementPolicy;
  /** Default: a read or a recovery that meets a lost entry fails. */
  losses?: LossPolicy;
  observer?: LedgerObserver | undefined;
}

export interface CreateLedgerOptions extends QuorumSizes {
  /** Properties to store in the ledger's metadata. */
  properties?: Readonly<Record<string, string>>;
  /**
   * Whether to use read-only bookies if too few are writable. The ledger accepts no entries while they are read-only.
   * Default: false.
   */
  evenIfReadOnly?: boolean;
  /** Returns keys to write in the same transaction that creates the ledger. Default: none. */
  alongside?: (ledger: { ledgerId: number; createdMs: number }) => readonly KeyWrite[];
}

/** Creates, opens, recovers and deletes ledgers. All methods reject with a `BookKeeperError`. */
export class BookKeeperClient {
  readonly #clock: Clock;
  readonly #pool: BookiePool;
  readonly #store: LedgerMetadataStore;
  readonly #losses: LedgerLosses | undefined;
  #racks: BookieRacks | undefined;

  constructor(options: BookKeeperClientOptions) {
    const { clock, messenger, metadata, nodeId } = options;
    const settings = parseBookKeeperClientSettings({ ...options.settings });
    this.#clock = clock;
    this.#store = new LedgerMetadataStore(metadata);
    const quarantineMs = settings.bookkeeperClientHealthCheckQuarantineTimeInSeconds * 1000;
    this.#pool = new BookiePool({
      clock,
      messenger,
      metadata,
      self: nodeId,
      observer: options.observer,
      requestTimeoutMs: options.requestTimeoutMs ?? settings.bookkeeperClientTimeoutInSeconds * 1000,
      quarantineMs: options.quarantineMs ?? (settings.bookkeeperClientHealthCheckEnabled ? quarantineMs : 0),
      speculativeReadTimeoutMs: settings.bookkeeperClientSpeculativeReadTimeoutInMillis,
      speculativeWriteTimeoutMs: settings.bookkeeperClientSpeculativeWriteTimeoutInMillis,
      addQuorumTimeoutMs: settings.addEntryQuorumTimeoutSec < 0 ? -1 : settings.addEntryQuorumTimeoutSec * 1000,
      placement: options.placement ?? this.#placementOf(options, settings),
    });
    this.#losses = options.losses && new LedgerLosses(this.#pool, this.#store, options.losses);
  }

  /** Creates a ledger. Rejects with `InvalidQuorum`, `NotEnoughBookies` or `MetadataUnavailable`. */
  async createLedger(options: CreateLedgerOptions): Promise<LedgerWriter> {
    checkQuorumSizes(options);
    const { ensembleSize, writeQuorum, ackQuorum, properties = {} } = options;
    const bookies = await this.#newEnsemble(options);
    const metadata: LedgerMetadata = {
      ensembleSize,
      writeQuorum,
      ackQuorum,
      state: "OPEN",
      createdMs: this.#clock.now(),
      lastEntryId: undefined,
      lengthBytes: 0,
      fragments: [{ firstEntryId: 0, bookies }],
      properties,
    };
    const ledgerId = await this.#store.nextLedgerId();
    const others = options.alongside?.({ ledgerId, createdMs: metadata.createdMs });
    const ledger = await this.#store.create(ledgerId, metadata, others);
    return new LedgerWriter({ pool: this.#pool, store: this.#store, ledger });
  }

  /** Returns the number of bookies that accept entries. */
  async countWritableBookies(): Promise<number> {
    return (await this.#pool.available()).length;
  }

  async #newEnsemble({ ensembleSize, writeQuorum, evenIfReadOnly }: CreateLedgerOptions): Promise<NodeId[]> {
    try {
      const bookies = await this.#pool.newEnsemble(ensembleSize, writeQuorum);
      this.#pool.observer?.onEnsemble(ensembleSize);
      return bookies;
    } catch (error) {
      const failure = BookKeeperError.from(error);
      if (failure.code !== "NotEnoughBookies") throw error;
      this.#pool.observer?.onShortage(ensembleSize, failure);
      if (evenIfReadOnly !== true) throw error;
      const readOnly = await this.#pool.readOnlyEnsemble(ensembleSize, writeQuorum);
      if (readOnly === undefined) throw error;
      return readOnly;
    }
  }

  /** Waits for the pending entries of a ledger and closes it. Rejects if the writer has failed. */
  closeLedger(writer: LedgerWriter): Promise<void> {
    return writer.close();
  }

  /** Opens a ledger for reading. If the ledger is not closed, recovers it first, which fences its writer. */
  async openLedger(ledgerId: number): Promise<ReplicaReader> {
    return this.#readerOf(await this.recoverLedger(ledgerId));
  }

  /** How often a bookie has become writable. After a change, a ledger that lacked bookies is worth another attempt. */
  get bookieArrivals(): number {
    return this.#pool.arrivals;
  }

  /** The client's links to the bookies. Used by auto-recovery. */
  get pool(): BookiePool {
    return this.#pool;
  }

  /** The metadata of ledgers. Used by auto-recovery. */
  get ledgers(): LedgerMetadataStore {
    return this.#store;
  }

  /**
   * Finds the end of a ledger and closes the ledger there, which fences its writer. Returns the metadata of the closed
   * ledger.
   */
  async recoverLedger(ledgerId: number): Promise<VersionedLedgerMetadata> {
    return this.#recovering(ledgerId, () => new LedgerRecovery(this.#pool, this.#store).recover(ledgerId));
  }

  /**
   * Fences the writer of a ledger without closing the ledger. Afterwards, no entry of that writer is acknowledged.
   * Returns the metadata. Rejects with `NoSuchLedger`, `MetadataUnavailable`, or `RecoveryFailed` if too few bookies
   * respond.
   */
  async fenceLedger(ledgerId: number): Promise<VersionedLedgerMetadata> {
    return new LedgerRecovery(this.#pool, this.#store).fence(ledgerId);
  }

  /**
   * Returns the write that marks a ledger as being recovered, for a transaction. Afterwards, its writer can no longer
   * replace bookies, and `lastEntry` needs no write. Returns undefined if the ledger is already marked or closed. Rejects
   * with `NoSuchLedger`.
   */
  async markingWrite(ledgerId: number): Promise<KeyWrite | undefined> {
    const ledger = await this.#store.read(ledgerId);
    return ledger.metadata.state === "OPEN" ? this.#store.markingWrite(ledger) : undefined;
  }

  /**
   * Fences the writer of a ledger and returns its last entry, or undefined if the ledger is empty. Does not close the
   * ledger, which saves a write if the ledger is deleted soon. The entry may be one that was never acknowledged.
   * Skips entries that are given up.
   */
  lastEntry(ledgerId: number): Promise<LedgerEntry | undefined> {
    return this.#recovering(ledgerId, () => new LedgerRecovery(this.#pool, this.#store).lastEntry(ledgerId));
  }

  #recovering<T>(ledgerId: number, recover: () => Promise<T>): Promise<T> {
    return this.#losses?.recovering(ledgerId, recover) ?? recover();
  }

  /** Returns a reader for the acknowledged entries of a writer's ledger. */
  readerOf(writer: LedgerWriter): ReplicaReader {
    return new ReplicaReader(writer, this.#pool, undefined, this.#losses);
  }

  /** Reads the metadata of a ledger. Rejects with `NoSuchLedger` if the ledger does not exist. */
  async readMetadata(ledgerId: number): Promise<VersionedLedgerMetadata> {
    return this.#store.read(ledgerId);
  }

  async listLedgers(): Promise<number[]> {
    return this.#store.list();
  }

  /** Deletes a ledger from the metadata and from all reachable bookies. Rejects with `NoSuchLedger`. */
  async deleteLedger(ledgerId: number): Promise<void> {
    const { metadata } = await this.#store.read(ledgerId);
    await this.#store.delete(ledgerId);
    this.#deleteEntries(ledgerId, metadata);
  }

  /**
   * Deletes a ledger unless its metadata has changed since it was read. Returns whether the ledger was deleted. Rejects
   * with `NoSuchLedger`.
   */
  async deleteUnchanged({ ledgerId, metadata, version }: VersionedLedgerMetadata): Promise<boolean> {
    if (!(await this.#store.delete(ledgerId, version))) return false;
    this.#deleteEntries(ledgerId, metadata);
    return true;
  }

  #deleteEntries(ledgerId: number, metadata: LedgerMetadata): void {
    const bookies = new Set(metadata.fragments.flatMap((fragment) => fragment.bookies));
    for (const bookie of bookies) {
      // Do not wait for a response. A bookie that does not receive this request deletes the ledger during its next
      // garbage collection.
      void this.#pool.link(bookie).call((requestId) => ({ type: "delete-ledger", requestId, ledgerId }));
    }
  }

  close(): void {
    this.#racks?.[Symbol.dispose]();
    this.#pool.close();
  }

  #placementOf({ metadata, random }: BookKeeperClientOptions, settings: BookKeeperClientSettings): PlacementPolicy {
    const regionAware = settings.bookkeeperClientRegionawarePolicyEnabled;
    if (!regionAware && !settings.bookkeeperClientRackawarePolicyEnabled) return new RandomPlacement(random);
    this.#racks = new BookieRacks(metadata);
    return new RackPlacement({
      random,
      racks: this.#racks,
      regionAware,
      minRacks: settings.bookkeeperClientMinNumRacksPerWriteQuorum,
      enforced: settings.bookkeeperClientEnforceMinNumRacksPerWriteQuorum,
    });
  }

  #readerOf({ ledgerId, metadata }: VersionedLedgerMetadata): ReplicaReader {
    const now = async (): Promise<LedgerMetadata> => (await this.#store.read(ledgerId)).metadata;
    return new ReplicaReader(
      { ledgerId, metadata, lastConfirmed: metadata.lastEntryId ?? -1 },
      this.#pool,
      now,
      this.#losses,
    );
  }
}

export function createBookKeeperClient(options: BookKeeperClientOptions): BookKeeperClient {
  return new BookKeeperClient(options);
}
