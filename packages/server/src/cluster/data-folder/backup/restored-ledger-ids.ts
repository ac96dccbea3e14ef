import type { Random } from "@pulsewire/runtime";

/** Far more ledgers than a cluster can create in a millisecond. */
const IDS_PER_MS = 50;
/** Keeps ids within 15 digits, which are exact in JSON and accepted by all commands. */
const DATED_ID_MAX = 9e14;
/**
 * Pulsar Functions and connectors pack the low 36 bits of a ledger id into a signed offset. Ids therefore start in the
 * first quarter of such a block, where the offset stays positive.
 */
const BLOCK = 2 ** 36;
const START_MAX = BLOCK / 4;

/**
 * Returns the ledger id above which a restored cluster continues. The original and earlier restores have used ids that
 * the backup does not know, so the id comes from the date. If the date cannot be right, a large random gap replaces it.
 * @param backup The highest id that the backup knows, and when it was taken.
 */
export function restoredLedgerId(backup: { lastId: number; timeMs: number }, nowMs: number, random: Random): number {
  const dated = startAt(Math.floor(nowMs * IDS_PER_MS));
  if (nowMs > backup.timeMs && dated > backup.lastId && dated < DATED_ID_MAX) return dated;
  const gap = random.bytes(5).reduce((sum, byte) => sum * 256 + byte, 0) % BLOCK;
  return (Math.floor(backup.lastId / BLOCK) + 1) * BLOCK + startAt(gap);
}

function startAt(count: number): number {
  return Math.floor(count / START_MAX) * BLOCK + (count % START_MAX);
}
