/** Number of lines from the start and from the end of a long timeline. */
const FIRST_LINES = 12;
const LAST_LINES = 28;

export type Line = readonly [atMs: number, text: string];

/** Sorts the events up to a time, and leaves out the middle of a long list. */
export function formatTimeline(events: readonly Line[], untilMs: number): string[] {
  const lines = events
    .filter(([atMs]) => atMs <= untilMs)
    .sort(([a], [b]) => a - b)
    .map(([atMs, text]) => `${timeOf(atMs).padStart(10)} ${text}`);
  const omitted = lines.length - FIRST_LINES - LAST_LINES;
  return omitted > 1 ? lines.toSpliced(FIRST_LINES, omitted, `${"…".padStart(10)} ${omitted} more lines`) : lines;
}

export function timeOf(ms: number): string {
  return Number.isFinite(ms) ? ms.toFixed(1) : "never";
}
