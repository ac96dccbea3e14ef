import { comparePositions, EARLIEST_POSITION, parsePosition } from "@pulsewire/protocol/position";

const UNITS: readonly (readonly [seconds: number, name: string])[] = [
  [86_400, "day"],
  [3600, "hour"],
  [60, "minute"],
  [1, "second"],
];

/** Returns a number with its noun, such as `1 message` or `2,000 messages`. */
export function count(number: number, noun: string): string {
  return `${number.toLocaleString("en")} ${noun}${number === 1 ? "" : "s"}`;
}

/** Returns a number of entries. Brokers count backlogs in entries, and do not say how many messages these contain. */
export function entries(number: number): string {
  return number === 1
    ? "1 entry (a message or a batch)"
    : `${number.toLocaleString("en")} entries (messages or batches)`;
}

/** Returns how many entries wait. */
export function waiting(number: number): string {
  if (number === 0) return "No messages wait";
  return `${entries(number)} ${number === 1 ? "waits" : "wait"}`;
}

/** Returns a duration in its largest unit, such as `4 minutes`. */
export function duration(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  const [unit, name] = UNITS.find(([size]) => seconds >= size) ?? [1, "second"];
  return count(Math.round(seconds / unit), name);
}

/** Compares two positions of the form `ledger:entry`. */
export function comparePositionTexts(a: string, b: string): number {
  return comparePositions(parsePosition(a) ?? EARLIEST_POSITION, parsePosition(b) ?? EARLIEST_POSITION);
}
