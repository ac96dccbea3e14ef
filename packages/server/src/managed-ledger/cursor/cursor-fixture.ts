import type { ManagedCursor, ManagedLedger, ManagedLedgerOptions } from "../managed-ledger.ts";
import type { Position } from "../position.ts";
import { appendMany, StorageFixture, textOf } from "../storage-fixture.ts";

/** Ledgers of ten entries that are never deleted. */
export const SMALL: ManagedLedgerOptions = {
  minRolloverMs: 0,
  maxEntriesPerLedger: 10,
  retentionMs: -1,
  retentionBytes: -1,
};

/** Opens a managed ledger with the cursor `sub`, and appends the entries `m0`, `m1`, … */
export async function setUp(
  entries: number,
  options: ManagedLedgerOptions = {},
): Promise<{ fixture: StorageFixture; ledger: ManagedLedger; cursor: ManagedCursor; at: Position[] }> {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ ...SMALL, ...options });
  const cursor = await ledger.openCursor("sub");
  const at = await appendMany(ledger, entries);
  return { fixture, ledger, cursor, at };
}

export async function readAll(cursor: ManagedCursor): Promise<string[]> {
  const texts: string[] = [];
  while (cursor.hasMoreEntries()) for (const entry of await cursor.read(7, 1e9)) texts.push(textOf(entry.data));
  return texts;
}
