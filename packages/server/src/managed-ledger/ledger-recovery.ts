import { BookKeeperError } from "../bookkeeper/client/bookkeeper-error.ts";
import { ledgerKey } from "../bookkeeper/wire/ledger-key.ts";
import type { MetadataStore } from "../metadata/metadata-store.ts";
import type { LedgerClient } from "./ledger-client.ts";
import type { LedgerList } from "./ledger-list.ts";
import { fromMetadataError } from "./managed-ledger-error.ts";
import type { LedgerRecord, ManagedLedgerRecord } from "./managed-ledger-record.ts";
import type { Entry, Position } from "./position.ts";

type Recovered = LedgerRecord & { isCutShort?: boolean };

/**
 * Fills the list of ledgers from the previous owner's record. Recovers the last ledger to find its end, which fences
 * the previous owner. Deletes empty ledgers. Returns whether the last ledger was cut short.
 */
export async function recoverLedgers(
  bookkeeper: LedgerClient,
  metadata: MetadataStore,
  record: ManagedLedgerRecord,
  list: LedgerList,
): Promise<boolean> {
  let wasCutShort = false;
  const lastId = record.ledgers.at(-1)?.ledgerId;
  for (const ledger of record.ledgers) {
    // An offloaded ledger is closed, and the bookies may have deleted it.
    const isOpen = ledger.ledgerId === lastId && ledger.offload === undefined;
    const known: Recovered | undefined = isOpen ? await recovered(bookkeeper, ledger) : ledger;
    if (known === undefined) continue;
    wasCutShort = known.isCutShort === true;
    if (known.entries > 0)
      list.append({ ...known, closedAtMs: known.closedAtMs ?? (await closingTimeOf(metadata, known)) });
    else bookkeeper.deleteLedger(known.ledgerId).catch(() => undefined);
  }
  return wasCutShort;
}

/** Returns when a ledger was closed, at the latest. Its retention starts then. */
async function closingTimeOf(metadata: MetadataStore, { ledgerId, createdMs }: LedgerRecord): Promise<number> {
  const key = ledgerKey(ledgerId);
  try {
    return (await metadata.get(key))?.stat.modifiedMs ?? createdMs;
  } catch (error) {
    throw fromMetadataError(error, key);
  }
}

/**
 * Returns the previous owner's record with the index of the last message. Reads the last entry if it is newer than the
 * record can know.
 */
export async function withLastIndex(
  record: ManagedLedgerRecord,
  list: LedgerList,
  read: (position: Position) => Promise<Entry | undefined>,
): Promise<ManagedLedgerRecord> {
  const open = record.ledgers.at(-1);
  const last = list.lastEntry();
  if (record.lastIndex === undefined || open?.ledgerId !== last.ledgerId || open.closedAtMs !== undefined)
    return record;
  // Each lost entry at the end has used at least one index.
  let lost = 0;
  let entry = await read(last);
  while (entry?.isLost === true) entry = await read({ ledgerId: last.ledgerId, entryId: last.entryId - ++lost });
  return { ...record, lastIndex: (entry?.lastIndex ?? record.lastIndex) + lost };
}

/**
 * Recovers a ledger and returns its final size. Returns `undefined` if the ledger does not exist, because its owner
 * crashed while creating or deleting it.
 */
async function recovered(bookkeeper: LedgerClient, ledger: LedgerRecord): Promise<Recovered | undefined> {
  try {
    const { metadata } = await bookkeeper.recoverLedger(ledger.ledgerId);
    const entries = (metadata.lastEntryId ?? -1) + 1;
    return { ...ledger, entries, sizeBytes: metadata.lengthBytes, isCutShort: metadata.isCutShort === true };
  } catch (error) {
    if (error instanceof BookKeeperError && error.code === "NoSuchLedger") return undefined;
    throw error;
  }
}
