import { comparePositions, EARLIEST_POSITION, parsePosition } from "@pulsewire/protocol/position";
import { counted } from "@pulsewire/runtime/units";
import type { InternalStatistics } from "./statistics.ts";

/** Returns a number of entries. Brokers count backlogs in entries, and do not say how many messages these contain. */
export function entries(number: number): string {
  return counted(number, "entry (a message or a batch)", "entries (messages or batches)");
}

/** Returns how many entries wait. */
export function waiting(number: number): string {
  if (number === 0) return "No messages wait";
  return `${entries(number)} ${number === 1 ? "waits" : "wait"}`;
}

/** Compares two positions of the form `ledger:entry`. */
export function comparePositionTexts(a: string, b: string): number {
  return comparePositions(parsePosition(a) ?? EARLIEST_POSITION, parsePosition(b) ?? EARLIEST_POSITION);
}

/** Returns the id of the entry that follows a position. A position can lie before a ledger, or in a deleted one. */
export function entryAfter(position: string, { ledgers }: InternalStatistics): string {
  const { ledgerId, entryId } = parsePosition(position) ?? EARLIEST_POSITION;
  const firstIn = (id: number): number => (id === ledgerId ? entryId + 1 : 0);
  const later = ledgers.filter((ledger) => ledger.ledgerId >= ledgerId);
  const next = later.find((ledger) => firstIn(ledger.ledgerId) < (ledger.entries ?? 0)) ?? later.at(-1) ?? { ledgerId };
  return `${next.ledgerId}:${firstIn(next.ledgerId)}`;
}
