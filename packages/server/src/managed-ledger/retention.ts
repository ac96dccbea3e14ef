import type { LedgerSlot } from "./ledger-list.ts";
import type { ManagedLedgerSettings } from "./ledger-settings.ts";
import { comparePositions, type Position } from "./position.ts";

export interface TrimInput {
  slots: readonly LedgerSlot[];
  /** The mark-delete position of the slowest durable cursor, or `undefined` if no durable cursor exists. */
  slowest: Position | undefined;
  settings: Pick<ManagedLedgerSettings, "retentionMs" | "retentionBytes" | "clockLeadMs">;
  nowMs: number;
  /** Whether to keep acknowledged ledgers as the retention settings require. */
  retain: boolean;
}

/**
 * Returns the ledgers to delete from the start of the list. A ledger can be deleted if it is closed, all durable
 * cursors have consumed it, and it exceeds the retention time or the retention size. The first ledger that must be kept
 * also keeps all later ones.
 */
export function ledgersToTrim({ slots, slowest, settings, nowMs, retain }: TrimInput): LedgerSlot[] {
  const trimmed: LedgerSlot[] = [];
  const leadMs = settings.clockLeadMs?.() ?? 0;
  let leftBytes = slots.reduce((sum, slot) => sum + slot.sizeBytes, 0);
  for (const slot of slots) {
    if (slot.closedAtMs === undefined) break;
    const end = { ledgerId: slot.ledgerId, entryId: slot.entries - 1 };
    if (slowest !== undefined && comparePositions(slowest, end) < 0) break;
    leftBytes -= slot.sizeBytes;
    const { retentionMs, retentionBytes } = settings;
    const expired = retentionMs >= 0 && nowMs - leadMs - slot.closedAtMs >= retentionMs;
    const oversize = retentionBytes >= 0 && leftBytes >= retentionBytes;
    if (retain && !expired && !oversize) break;
    trimmed.push(slot);
  }
  return trimmed;
}
