import { type Clock, createSeededRandom } from "@pulsewire/runtime";
import type { BookKeeperClient } from "../bookkeeper/client/bookkeeper-client.ts";
import { MetadataError, type MetadataStore } from "../metadata/metadata-store.ts";
import { OffloadError } from "../offload/offload-error.ts";
import { Offloaders } from "../offload/offloaders.ts";
import { type CompactedRecord, compactedKey } from "./compacted/compacted-ledger.ts";
import type { CursorMetadata } from "./cursor/cursor-record.ts";
import { SharedTimers } from "./cursor/shared-timers.ts";
import { EntryCacheBudget } from "./entry-cache.ts";
import { settingsOf } from "./ledger-settings.ts";
import { LogManagedLedger } from "./log-managed-ledger.ts";
import type { ManagedLedger, ManagedLedgerFactory, ManagedLedgerOptions, ShadowSource } from "./managed-ledger.ts";
import { fromMetadataError, ManagedLedgerError } from "./managed-ledger-error.ts";
import { decodeJson, type ManagedLedgerRecord, managedLedgerKey } from "./managed-ledger-record.ts";
import { ShadowManagedLedger } from "./shadow/shadow-managed-ledger.ts";
import { DiscardedCopies } from "./tiered/discarded-copies.ts";
import type { TieredStorage } from "./tiered/tiered-context.ts";

export interface ManagedLedgerFactoryOptions {
  clock: Clock;
  bookkeeper: BookKeeperClient;
  metadata: MetadataStore;
  /**
   * Maximum size of the cache for recent entries, shared by all topics (`managedLedgerCacheSizeMB`). Default: 64 MiB.
   */
  cacheBytesMax?: number;
  /** The storages for offloaded ledgers. Default: none, and all ledgers stay on the bookies. */
  offloaders?: Offloaders;
  /** Reports failures of work in the background. Default: they are only visible in the status of each topic. */
  onError?: (error: unknown) => void;
}

const CACHE_BYTES_MAX_DEFAULT = 64 * 1024 * 1024;

const noOffloaders = (): Offloaders =>
  new Offloaders({
    random: createSeededRandom(0),
    open: ({ driver }) => Promise.reject(new OffloadError("UnsupportedDriver", `${driver} is not available`)),
    concurrentMax: 1,
  });

class LogManagedLedgerFactory implements ManagedLedgerFactory {
  readonly cache: EntryCacheBudget;
  readonly #options: ManagedLedgerFactoryOptions;
  readonly #tieredStorage: TieredStorage;
  readonly #cursorTimers: SharedTimers;
  readonly #open = new Map<string, Promise<ManagedLedger>>();
  readonly #fullDisks: Disposable;
  #closed = false;

  constructor(options: ManagedLedgerFactoryOptions) {
    this.#options = options;
    const { clock, metadata, offloaders = noOffloaders(), onError } = options;
    this.#tieredStorage = { offloaders, discarded: new DiscardedCopies({ clock, metadata, offloaders, onError }) };
    this.#cursorTimers = new SharedTimers(clock);
    this.cache = new EntryCacheBudget(options.cacheBytesMax ?? CACHE_BYTES_MAX_DEFAULT);
    this.#fullDisks = options.bookkeeper.pool.onAllReadOnly(() => this.#rollOverAll());
  }

  /** Closes the open ledgers, so that they are deleted as soon as their messages are acknowledged. */
  #rollOverAll(): void {
    // Ignore a failure here. The next append or takeover closes the ledger too.
    for (const opening of this.#open.values()) opening.then((ledger) => ledger.rollover()).catch(() => undefined);
  }

  open(name: string, options: ManagedLedgerOptions = {}): Promise<ManagedLedger> {
    const { clock, bookkeeper, metadata, onError = () => undefined } = this.#options;
    return this.#openOnce(name, (onClosed) =>
      LogManagedLedger.open({
        name,
        clock,
        bookkeeper,
        metadata,
        cacheBudget: this.cache,
        settings: settingsOf(options),
        cursorTimers: this.#cursorTimers,
        tieredStorage: this.#tieredStorage,
        onError,
        onClosed,
      }),
    );
  }

  openShadow(name: string, source: ShadowSource, options: ManagedLedgerOptions = {}): Promise<ManagedLedger> {
    const { clock, bookkeeper, metadata } = this.#options;
    const settings = settingsOf(options);
    const cursorTimers = this.#cursorTimers;
    return this.#openOnce(name, (onClosed) =>
      ShadowManagedLedger.open({ name, clock, bookkeeper, metadata, settings, cursorTimers, source, onClosed }),
    );
  }

  /** Opens a managed ledger unless it is open. */
  #openOnce(name: string, openLedger: (onClosed: () => void) => Promise<ManagedLedger>): Promise<ManagedLedger> {
    if (this.#closed) return Promise.reject(new ManagedLedgerError("Closed", "the managed ledger factory is closed"));
    const open = this.#open.get(name);
    if (open !== undefined) return open;
    const opening: Promise<ManagedLedger> = openLedger(() => this.#forget(name, opening));
    this.#open.set(name, opening);
    opening.catch(() => this.#forget(name, opening));
    return opening;
  }

  async exists(name: string): Promise<boolean> {
    try {
      return await this.#options.metadata.exists(managedLedgerKey(name));
    } catch (error) {
      throw fromMetadataError(error, name);
    }
  }

  async delete(name: string): Promise<void> {
    const open = this.#open.get(name);
    if (open !== undefined) return (await open).delete();
    try {
      await this.#deleteStored(name);
    } catch (error) {
      throw fromMetadataError(error, name);
    }
  }

  /** Deletes the copies in tiered storage that a previous broker could not delete. */
  deleteDiscarded(): void {
    void this.#tieredStorage.discarded.deleteObjects();
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#fullDisks[Symbol.dispose]();
    const open = await Promise.allSettled(this.#open.values());
    await Promise.all(open.map((ledger) => (ledger.status === "fulfilled" ? ledger.value.close() : undefined)));
    this.#tieredStorage.discarded[Symbol.dispose]();
    await this.#tieredStorage.offloaders.close();
  }

  async #deleteStored(name: string): Promise<void> {
    const { metadata } = this.#options;
    const key = managedLedgerKey(name);
    const found = await metadata.get(key);
    if (found === undefined) return;
    for (const cursorName of await metadata.children(key)) {
      const cursor = await metadata.get(`${key}/${cursorName}`);
      if (cursor === undefined) continue;
      await metadata.delete(`${key}/${cursorName}`);
      this.#dropLedger(decodeJson<CursorMetadata>(cursor.value).cursorsLedgerId);
    }
    const compacted = await metadata.get(compactedKey(name));
    if (compacted !== undefined) {
      await metadata.delete(compactedKey(name));
      this.#dropLedger(decodeJson<CompactedRecord>(compacted.value).ledgerId);
    }
    const { ledgers } = decodeJson<ManagedLedgerRecord>(found.value);
    const { discarded, offloaders } = this.#tieredStorage;
    for (const { ledgerId, offload } of ledgers) {
      if (offload === undefined) continue;
      const { uuid, location } = offload;
      await discarded.add({ ledgerId, uuid, ledgerName: name, target: offloaders.targetOf(location) }, offload);
    }
    try {
      await metadata.delete(key, found.stat.version);
    } catch (error) {
      if (!(error instanceof MetadataError && error.code === "NotFound")) throw error;
    }
    for (const { ledgerId } of ledgers) this.#dropLedger(ledgerId);
    void discarded.deleteObjects();
  }

  #dropLedger(ledgerId: number): void {
    // Ignore a failure here. The Auditor later deletes the ledger as an orphan.
    if (ledgerId >= 0) this.#options.bookkeeper.deleteLedger(ledgerId).catch(() => undefined);
  }

  #forget(name: string, opening: Promise<ManagedLedger>): void {
    if (this.#open.get(name) === opening) this.#open.delete(name);
  }
}

/** Creates the factory through which a broker accesses its storage. */
export function createManagedLedgerFactory(options: ManagedLedgerFactoryOptions): ManagedLedgerFactory {
  const factory = new LogManagedLedgerFactory(options);
  if (options.offloaders !== undefined) factory.deleteDiscarded();
  return factory;
}
