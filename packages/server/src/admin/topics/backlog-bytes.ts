import type { ManagedLedger, Position } from "../../managed-ledger/index.ts";

/** Estimates the bytes after a position as Pulsar does: all entries of a ledger have its average size, rounded down. */
export function bytesAfter(ledger: ManagedLedger, position: Position): number {
  let bytes = 0;
  for (const { ledgerId, entries, sizeBytes } of ledger.ledgers) {
    if (ledgerId < position.ledgerId) continue;
    const passed = ledgerId === position.ledgerId ? Math.max(0, position.entryId + 1) : 0;
    if (passed < entries) bytes += sizeBytes - passed * Math.floor(sizeBytes / entries);
  }
  return bytes;
}
