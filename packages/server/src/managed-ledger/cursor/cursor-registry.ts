import type { MetadataStore } from "../../metadata/metadata-store.ts";
import type { LedgerClient } from "../ledger-client.ts";
import type { ManagedLedgerSettings } from "../ledger-settings.ts";
import type { OpenCursorOptions } from "../managed-ledger.ts";
import { fromMetadataError, ManagedLedgerError } from "../managed-ledger-error.ts";
import { managedLedgerKey } from "../managed-ledger-record.ts";
import { comparePositions, type Position } from "../position.ts";
import { type CursorClaims, claimCursors } from "./cursor-claims.ts";
import type { CursorRecord } from "./cursor-record.ts";
import { CursorStore } from "./cursor-store.ts";
import { type CursorHost, LedgerCursor } from "./ledger-cursor.ts";

export interface CursorRegistryOptions {
  ledgerName: string;
  metadata: MetadataStore;
  bookkeeper: LedgerClient;
  host: CursorHost;
  /** Returns the current settings, which can change at any time. */
  settings(): ManagedLedgerSettings;
}

/** The cursors of one managed ledger. */
export class CursorRegistry {
  readonly cursors: Map<string, LedgerCursor> = new Map();
  readonly #options: CursorRegistryOptions;
  readonly #opening = new Map<string, Promise<LedgerCursor>>();

  constructor(options: CursorRegistryOptions) {
    this.#options = options;
  }

  /** Waits for all cursors that are being opened, including those that fail to open. */
  async whenOpened(): Promise<void> {
    await Promise.allSettled(this.#opening.values());
  }

  /** Prepares the takeover of all stored cursors. */
  claim(): Promise<CursorClaims> {
    return claimCursors(this.#options);
  }

  /**
   * Opens all stored cursors. The previous owner can no longer store them.
   * @param claims The cursors that this broker has already taken over. Default: none.
   */
  async recover(claims?: CursorClaims): Promise<void> {
    const names = await this.#storedNames();
    await Promise.all(names.map((name) => this.#openStored(name, claims)));
  }

  async #storedNames(): Promise<string[]> {
    const { metadata, ledgerName } = this.#options;
    const key = managedLedgerKey(ledgerName);
    try {
      return (await metadata.children(key)).map(decodeURIComponent);
    } catch (error) {
      throw fromMetadataError(error, key);
    }
  }

  open(name: string, options: OpenCursorOptions): Promise<LedgerCursor> {
    return this.#openOnce(name, options, undefined);
  }

  #openStored(name: string, claims: CursorClaims | undefined): Promise<LedgerCursor> {
    return this.#openOnce(name, {}, claims?.versions.get(name));
  }

  #openOnce(name: string, options: OpenCursorOptions, claimed: number | undefined): Promise<LedgerCursor> {
    const open = this.cursors.get(name);
    if (open !== undefined && !open.closed) return Promise.resolve(open);
    return this.#opening.getOrInsertComputed(name, () =>
      this.#open(name, options, claimed).finally(() => this.#opening.delete(name)),
    );
  }

  openNonDurable(name: string, start: Position): LedgerCursor {
    const open = this.cursors.get(name);
    if (open !== undefined && !open.closed) return open;
    const { host } = this.#options;
    const last = host.ledger.lastConfirmed;
    const first = host.list.previous(host.list.first());
    const low = comparePositions(start, first) < 0 ? first : start;
    // The last entry can have been deleted. A cursor from the earliest one still starts in the first ledger, as in Pulsar.
    const markDeleted = start.ledgerId >= 0 && comparePositions(low, last) > 0 ? last : low;
    const cursor = new LedgerCursor({ name, host, record: this.#newRecord(markDeleted, {}) });
    this.cursors.set(name, cursor);
    return cursor;
  }

  async delete(name: string): Promise<void> {
    const cursor = this.cursors.get(name);
    if (cursor === undefined) throw new ManagedLedgerError("CursorNotFound", `cursor ${name} does not exist`);
    await cursor.delete();
    this.forget(cursor);
  }

  /**
   * Deletes all cursors. That includes those that are stored but not open, because the response to their creation was lost.
   * @param confirmOwner Rejects if another broker has taken over.
   */
  async deleteAll(confirmOwner: () => Promise<void>): Promise<void> {
    // List the cursors first, so that none of them can be a new one of the next owner.
    const stored = await this.#storedNames();
    await confirmOwner();
    for (const name of stored) if (this.cursors.get(name)?.durable !== true) await this.#storeOf(name).delete();
    for (const cursor of [...this.cursors.values()]) await cursor.delete();
    this.cursors.clear();
  }

  forget(cursor: LedgerCursor): void {
    if (this.cursors.get(cursor.name) === cursor) this.cursors.delete(cursor.name);
  }

  /** Returns the lowest mark-delete position. */
  slowest(among: "durable" | "all" = "durable"): Position | undefined {
    let slowest: Position | undefined;
    for (const cursor of this.cursors.values()) {
      if (!cursor.durable && among === "durable") continue;
      if (slowest === undefined || comparePositions(cursor.markDeleted, slowest) < 0) slowest = cursor.markDeleted;
    }
    return slowest;
  }

  /** Returns the lowest read position of all active cursors. */
  slowestReader(): Position | undefined {
    let slowest: Position | undefined;
    for (const cursor of this.cursors.values()) {
      if (!cursor.isActive) continue;
      const { readPosition } = cursor;
      if (slowest === undefined || comparePositions(readPosition, slowest) < 0) slowest = readPosition;
    }
    return slowest;
  }

  /** Deletes the earlier states of the cursors that have not changed for a while. */
  async dropHistory(): Promise<void> {
    for (const cursor of this.cursors.values()) if (cursor.storage?.hasHistory) await cursor.dropHistory();
  }

  abandon(): void {
    for (const cursor of this.cursors.values()) cursor.abandon();
  }

  /** @param claimed See `CursorStore.load`. */
  async #open(
    name: string,
    { initialPosition = "latest", properties = {} }: OpenCursorOptions,
    claimed: number | undefined,
  ): Promise<LedgerCursor> {
    const { host } = this.#options;
    const store = this.#storeOf(name);
    let record = await store.load(claimed);
    if (record === undefined) {
      const first = initialPosition === "earliest" ? host.list.first() : initialPosition;
      const start = first === "latest" ? host.ledger.lastConfirmed : host.list.previous(first);
      record = this.#newRecord(start, properties);
      await store.create(record);
    }
    const cursor = new LedgerCursor({ name, host, record, store });
    this.cursors.set(name, cursor);
    return cursor;
  }

  #storeOf(cursorName: string): CursorStore {
    const { host, ledgerName, metadata, bookkeeper, settings } = this.#options;
    return new CursorStore({ ledgerName, cursorName, metadata, bookkeeper, clock: host.clock, settings });
  }

  #newRecord(markDeleted: Position, properties: Readonly<Record<string, string>>): CursorRecord {
    return { markDeleted, acked: [], partial: [], properties, lastActiveMs: this.#options.host.clock.now() };
  }
}
