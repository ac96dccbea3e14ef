// How people write durations and points in time, in every command and in the console.

const DAY_MS = 86_400_000;
const UNITS_MS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: DAY_MS,
  w: 7 * DAY_MS,
  y: 365 * DAY_MS,
};
const ISO_DAY = /^(?:\d{4}|[-+]\d{6})-\d\d-\d\d(?=$|[T ]\d|Z$)/i;
/** A date with a day, a month and a year that is not ISO, such as `2026/12/20` or `Dec 20, 2026`. Captures the day. */
const OTHER_DAY = /^\d{4}\/\d\d?\/(\d\d?)|^\d\d?\/(\d\d?)\/\d{4}|(?:(\d\d?) [a-z]{3,9}|[a-z]{3,9} (\d\d?)),? \d{4}/i;
const TIME_OF_DAY = /^([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d)(?:\.(\d{1,3})\d*)?)?$/;

/** Parses a duration such as `10m`, `1.5h` or `2w`, and returns it in ms. Returns undefined for other texts. */
export function parseDuration(text: string): number | undefined {
  const [, amount, unit = ""] = /^(\d+(?:\.\d+)?)(ms|[smhdwy])$/.exec(text) ?? [];
  const ms = Math.round(Number(amount) * (UNITS_MS[unit] ?? Number.NaN));
  return Number.isFinite(ms) ? ms : undefined;
}

/** Parses a duration whose unit can be left out, and returns it in seconds. Returns undefined for other texts. */
export function parseSeconds(text: string): number | undefined {
  const ms = parseDuration(text);
  if (ms !== undefined) return ms / 1000;
  const seconds = Number(text);
  return text.trim() !== "" && Number.isFinite(seconds) && seconds >= 0 ? seconds : undefined;
}

/** Parses a whole date with an optional time, and returns it in ms since 1970. Returns undefined for other texts. */
export function parseDate(text: string): number | undefined {
  const ms = hasExistingDay(text) ? Date.parse(text) : Number.NaN;
  return Number.isNaN(ms) ? undefined : ms;
}

/** JavaScript finds a date in almost any text, and turns 30 February into a day of March. */
function hasExistingDay(text: string): boolean {
  const iso = ISO_DAY.exec(text)?.[0];
  if (iso !== undefined) return new Date(iso).getUTCDate() === Number(iso.slice(-2));
  const [other, ...days] = OTHER_DAY.exec(text) ?? [];
  return other !== undefined && new Date(other).getDate() === Number(days.find(Boolean));
}

/**
 * Parses a duration before now, a time of today, a whole date, or ms since 1970. A text without a zone is local, as in the
 * lists of messages. Returns undefined for other texts.
 */
export function parseTime(text: string, nowMs: number): number | undefined {
  const durationMs = parseDuration(text);
  if (durationMs !== undefined) return nowMs - durationMs;
  if (/^\d{13}$/.test(text)) return Number(text);
  const [, hours, minutes, seconds = 0, ms = ""] = TIME_OF_DAY.exec(text) ?? [];
  if (hours === undefined) return parseDate(text.replace(/^\d{4}-\d\d-\d\d$/, "$&T00:00"));
  return new Date(nowMs).setHours(Number(hours), Number(minutes), Number(seconds), Number(ms.padEnd(3, "0")));
}

/** Parses the time of a command's option. A date alone is UTC, so that a script means the same time on each machine. */
export function parseOptionTime(text: string, nowMs: number): number | undefined {
  return parseDate(text) ?? parseTime(text, nowMs);
}
