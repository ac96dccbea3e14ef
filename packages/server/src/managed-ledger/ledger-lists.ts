import { COMPACTION_CURSOR } from "@pulsewire/protocol";
import { type LedgerMetadata, lastKeptId } from "../bookkeeper/client/ledger-metadata.ts";
import type { LedgerLists } from "../bookkeeper/recovery/orphan-collector.ts";
import type { MetadataStore } from "../metadata/metadata-store.ts";
import { COMPACTED_KEY, type CompactedRecord, compactedKey } from "./compacted/compacted-ledger.ts";
import type { CursorMetadata } from "./cursor/cursor-record.ts";
import { cursorKey } from "./cursor/cursor-store.ts";
import { type LedgerOrigin, originOf } from "./ledger-properties.ts";
import {
  decodeJson,
  MANAGED_LEDGERS_KEY,
  type ManagedLedgerRecord,
  managedLedgerKey,
} from "./managed-ledger-record.ts";

/** The value of a key below `MANAGED_LEDGERS_KEY` or `COMPACTED_KEY`. The key belongs to a managed ledger, to a cursor, or to compacted entries. */
type Stored = Partial<ManagedLedgerRecord & CursorMetadata & CompactedRecord>;

/** What a ledger contains. `offloaded` stands for messages that are complete in tiered storage too. */
export type LedgerUse = "messages" | "offloaded" | "compacted" | "cursor";

/** Checks whether a managed ledger or a cursor lists a ledger in the metadata. Rejects with a `MetadataError`. */
class StoredLedgerLists implements LedgerLists {
  readonly #metadata: MetadataStore;

  constructor(metadata: MetadataStore) {
    this.#metadata = metadata;
  }

  async listed(): Promise<ReadonlySet<number>> {
    return new Set((await this.uses()).keys());
  }

  async uses(): Promise<ReadonlyMap<number, LedgerUse>> {
    const listed = new Map<number, LedgerUse>();
    await this.#addBelow(MANAGED_LEDGERS_KEY, listed);
    await this.#addBelow(COMPACTED_KEY, listed);
    return listed;
  }

  async lookUp(
    ledgerId: number,
    properties: Readonly<Record<string, string>>,
  ): Promise<"listed" | "orphan" | "not ours"> {
    const origin = originOf(properties);
    if (origin === undefined) return "not ours";
    // Keep the ledger if a list is damaged, because the list may have contained it. The damage is reported when the
    // topic is opened.
    return (await this.listsOf(origin)).some((ids) => ids?.has(ledgerId) ?? true) ? "listed" : "orphan";
  }

  /** Returns the lists that can have a ledger, with `undefined` for a damaged one. */
  async listsOf({ ledgerName, cursorName }: LedgerOrigin): Promise<(ReadonlyMap<number, LedgerUse> | undefined)[]> {
    const key = cursorName === undefined ? managedLedgerKey(ledgerName) : cursorKey(ledgerName, cursorName);
    const own = await this.#ledgersAt(key);
    // Such a ledger belongs either to the cursor or to the compacted entries.
    return cursorName === COMPACTION_CURSOR ? [own, await this.#ledgersAt(compactedKey(ledgerName))] : [own];
  }

  async #addBelow(key: string, listed: Map<number, LedgerUse>): Promise<void> {
    for (const name of await this.#metadata.children(key)) {
      const below = `${key}/${name}`;
      for (const [ledgerId, use] of (await this.#ledgersAt(below)) ?? []) listed.set(ledgerId, use);
      await this.#addBelow(below, listed);
    }
  }

  /** Returns the ledger ids that a key lists, or `undefined` if its value is damaged. */
  async #ledgersAt(key: string): Promise<ReadonlyMap<number, LedgerUse> | undefined> {
    const found = await this.#metadata.get(key);
    if (found === undefined || found.value.length === 0) return new Map();
    const stored = decodeList(found.value);
    if (stored === undefined) return undefined;
    const { ledgers = [], cursorsLedgerId, ledgerId: compacted } = stored;
    // The bookies no longer need a ledger that is only in tiered storage.
    const onBookies = ledgers.filter(({ offload }) => offload?.bookkeeperDeleted !== true);
    const uses = new Map<number, LedgerUse>();
    for (const { ledgerId, offload } of onBookies) uses.set(ledgerId, offload?.complete ? "offloaded" : "messages");
    if (cursorsLedgerId !== undefined) uses.set(cursorsLedgerId, "cursor");
    if (compacted !== undefined) uses.set(compacted, "compacted");
    return uses;
  }
}

/** Returns `undefined` for an empty or damaged value. */
export function decodeList(bytes: Uint8Array): Stored | undefined {
  let value: unknown;
  try {
    value = decodeJson(bytes);
  } catch {
    return undefined;
  }
  if (typeof value !== "object" || value === null) return undefined;
  const { ledgers = [] } = value as { ledgers?: unknown };
  return Array.isArray(ledgers) && ledgers.every((ledger) => typeof ledger?.ledgerId === "number") ? value : undefined;
}

/** Creates the object that tells the orphan collector which ledgers are in use. */
export function createLedgerLists(metadata: MetadataStore): LedgerLists {
  return new StoredLedgerLists(metadata);
}

/** Returns the ledgers that topics and cursors need on the bookies. Rejects with a `MetadataError`. */
export function ledgerUses(metadata: MetadataStore): Promise<ReadonlyMap<number, LedgerUse>> {
  return new StoredLedgerLists(metadata).uses();
}

/** Same as `ledgerUses` for one ledger. */
export async function useOf(
  store: MetadataStore,
  ledgerId: number,
  { properties }: LedgerMetadata,
): Promise<LedgerUse | undefined> {
  const origin = originOf(properties);
  const lists = origin === undefined ? [] : await new StoredLedgerLists(store).listsOf(origin);
  return lists.find((uses) => uses?.has(ledgerId))?.get(ledgerId);
}

/** Returns whether the entries that a closed ledger has given up matter. A cursor needs only its last one. */
export function lacksNeededEntries(closed: LedgerMetadata, use: LedgerUse | undefined): boolean {
  if (use === undefined || use === "offloaded") return false;
  if (closed.isCutShort === true) return true;
  return closed.givenUp !== undefined && (use !== "cursor" || lastKeptId(closed) !== closed.lastEntryId);
}
