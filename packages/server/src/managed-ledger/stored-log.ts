import { decodeLedgerMetadata } from "../bookkeeper/client/ledger-metadata.ts";
import { ledgerKey } from "../bookkeeper/wire/ledger-key.ts";
import type { MetadataStore } from "../metadata/metadata-store.ts";
import { AckState } from "./cursor/ack-state.ts";
import type { CursorMetadata } from "./cursor/cursor-record.ts";
import { LedgerList } from "./ledger-list.ts";
import { settingsOf } from "./ledger-settings.ts";
import type { ManagedLedgerOptions } from "./managed-ledger.ts";
import { decodeJson, type LedgerRecord, type ManagedLedgerRecord, managedLedgerKey } from "./managed-ledger-record.ts";
import { comparePositions, type Position } from "./position.ts";
import { ledgersToTrim } from "./retention.ts";
import { isOffloadDue } from "./tiered/tiered-ledgers.ts";

/** A cursor of a managed ledger that is not open. */
export interface StoredCursor {
  readonly name: string;
  readonly markDeleted: Position;
  readonly backlogEntries: number;
  readonly lastActiveMs: number;
  readonly hasProperties: boolean;
  /** Only the properties that the reader has asked for, because the others can be large. */
  readonly properties: Readonly<Record<string, string>>;
}

/** What the metadata says about a managed ledger that is not open. */
export interface StoredLog {
  readonly list: LedgerList;
  /** The slowest cursor comes first. */
  readonly cursors: readonly StoredCursor[];
  /** False if the last owner has not closed it. Only a takeover then finds its latest entries and acknowledgements. */
  readonly isComplete: boolean;
  readonly isTerminated: boolean;
}

/**
 * Reads a managed ledger without taking it over, and without asking a bookie. Returns undefined if it does not exist.
 * Rejects with a `MetadataError`.
 */
export async function readStoredLog(
  metadata: MetadataStore,
  name: string,
  properties: readonly string[],
): Promise<StoredLog | undefined> {
  const key = managedLedgerKey(name);
  const found = await metadata.get(key);
  if (found === undefined) return undefined;
  const list = new LedgerList();
  let isComplete = true;
  const { ledgers, terminatedAt } = decodeJson<ManagedLedgerRecord>(found.value);
  for (const ledger of ledgers) {
    const end = ledger.closedAtMs === undefined ? await endOf(metadata, ledger.ledgerId) : ledger;
    isComplete &&= end !== undefined;
    const { entries, sizeBytes, closedAtMs } = end ?? ledger;
    list.append({ ...ledger, entries, sizeBytes, closedAtMs: entries > 0 ? closedAtMs : undefined });
  }
  const cursors: StoredCursor[] = [];
  for (const encoded of await metadata.children(key)) {
    const cursor = await metadata.get(`${key}/${encoded}`);
    if (cursor === undefined) continue;
    const { cursorsLedgerId, record } = decodeJson<CursorMetadata>(cursor.value);
    isComplete &&= cursorsLedgerId < 0 || (await endOf(metadata, cursorsLedgerId)) !== undefined;
    const acks = new AckState(list, record.markDeleted, { batchAcks: "stored", combinesBatchAcks: false });
    acks.restore(record);
    cursors.push({
      name: decodeURIComponent(encoded),
      markDeleted: acks.markDeleted,
      backlogEntries: acks.backlogEntries,
      lastActiveMs: record.lastActiveMs,
      hasProperties: Object.keys(record.properties).length > 0,
      properties: Object.fromEntries(Object.entries(record.properties).filter(([key]) => properties.includes(key))),
    });
  }
  cursors.sort((a, b) => comparePositions(a.markDeleted, b.markDeleted));
  return { list, cursors, isComplete, isTerminated: terminatedAt !== undefined };
}

/** Returns the final size of a ledger, or undefined if it is not closed. */
async function endOf(
  metadata: MetadataStore,
  ledgerId: number,
): Promise<Pick<LedgerRecord, "entries" | "sizeBytes" | "closedAtMs"> | undefined> {
  const found = await metadata.get(ledgerKey(ledgerId));
  if (found === undefined) return undefined;
  const { state, lastEntryId, lengthBytes } = decodeLedgerMetadata(found.value);
  if (state !== "CLOSED") return undefined;
  return { entries: (lastEntryId ?? -1) + 1, sizeBytes: lengthBytes, closedAtMs: found.stat.modifiedMs };
}

/** Returns whether an owner would delete or offload ledgers now. */
export function hasLedgersToRelease(
  { list, cursors }: StoredLog,
  options: ManagedLedgerOptions,
  nowMs: number,
): boolean {
  const settings = settingsOf(options);
  const { slots } = list;
  const trimmed = ledgersToTrim({ slots, slowest: cursors[0]?.markDeleted, settings, nowMs, retain: true });
  return trimmed.length > 0 || isOffloadDue(slots, settings.offload, nowMs);
}
