/** A measured value. */
export interface Figure {
  /** Name of the measurement, such as `produced, 1 KiB`. */
  what: string;
  /** Measured program, such as `pulsewire` or `Go`. */
  who: string;
  value: number;
  /** The lowest and highest round, if the value is a median. */
  range?: readonly [number, number];
  unit: string;
  /** Whether a higher value is better. Default: true. */
  more?: boolean;
  /** Target value. */
  target?: number;
  /** The value that `--check` demands, or `false` if it demands none. Default: the target. */
  required?: number | false;
  /** Whether the value is a ratio to a program in a JVM, which a quick run leaves cold. */
  isAgainstJvm?: boolean;
  /** Heading of the table, if the suite has several. */
  section?: string;
}

/** Results of a suite. */
export interface Findings {
  figures: Figure[];
  /** Skipped measurements and other remarks. */
  notes: string[];
}

/** Name of our column. Columns that start with it and a space are variants of ours, and all others are peers. */
export const OURS = "pulsewire";
/** Name of the column for the physical limit. The names of all limits start with `bare`. */
export const LIMIT = "bare socket";

function isLimit({ who }: Figure): boolean {
  return who.startsWith("bare ");
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return (Number(sorted[(sorted.length - 1) >> 1]) + Number(sorted[sorted.length >> 1])) / 2;
}

export function percentile(values: readonly number[], percent: number): number {
  return values.toSorted((a, b) => a - b)[Math.ceil((percent * values.length) / 100) - 1] ?? Number.NaN;
}

function rounded(value: number): string {
  if (value >= 1e6) return `${(value / 1e6).toFixed(2)} M`;
  if (value >= 1e4) return `${(value / 1e3).toFixed(0)} k`;
  if (value >= 100) return value.toFixed(0);
  return value.toPrecision(value < 1 ? 2 : 3);
}

function withRange({ value, range }: Figure): string {
  return range === undefined ? rounded(value) : `${rounded(value)} (${range.map(rounded).join(" to ")})`;
}

function misses({ value, more = true }: Figure, limit: Figure["required"]): boolean {
  return typeof limit === "number" && !(more ? value >= limit : value <= limit);
}

/** Returns whether a figure fails `--check`. */
export function isMissed(figure: Figure): boolean {
  return misses(figure, figure.required ?? figure.target);
}

/** Returns the figures of a quick run, in which a ratio to a JVM has no limits. */
export function withoutJvmLimits(figures: readonly Figure[]): Figure[] {
  return figures.map((figure) => {
    const { target: _target, required: _required, ...unjudged } = figure;
    return figure.isAgainstJvm ? unjudged : figure;
  });
}

/** Describes the first limit that a row misses, or else its first limit. */
function verdict(row: readonly Figure[], kind: "required" | "target"): string {
  const limited = row.filter((f) => typeof f[kind] === "number");
  const missed = limited.find((f) => misses(f, f[kind]));
  const figure = missed ?? limited[0];
  if (figure === undefined) return "";
  return `${(figure.more ?? true) ? "≥" : "≤"} ${rounded(figure[kind] as number)}: ${missed ? "missed" : "reached"}`;
}

/** Returns the ratio to the best peer. Above 1, ours is better. */
function leadIn(row: readonly Figure[]): number | undefined {
  const ours = row.find((f) => f.who === OURS);
  const peers = row.filter((f) => !f.who.startsWith(OURS) && !isLimit(f));
  if (ours === undefined || peers.length === 0) return undefined;
  const values = peers.map((f) => f.value);
  return (ours.more ?? true) ? ours.value / Math.max(...values) : Math.min(...values) / ours.value;
}

function ratio(row: readonly Figure[]): string {
  const lead = leadIn(row);
  return lead === undefined ? "" : `${lead.toFixed(2)} ×`;
}

/** What every lead over a program in a JVM has in common. Rates are noisy, so only a deficit of a tenth fails `--check`. */
export const LEAD = { section: "Leads", who: OURS, unit: "×", required: 0.9, isAgainstJvm: true } as const;

/** Returns our lead over the best peer in each row whose name matches. */
export function leadsOf(figures: readonly Figure[], rows: RegExp, target: number): Figure[] {
  return [...Map.groupBy(figures, (f) => f.what)].flatMap(([what, row]) => {
    const value = rows.test(what) ? leadIn(row) : undefined;
    return value === undefined ? [] : { ...LEAD, what, value, target };
  });
}

function ofLimit(row: readonly Figure[]): string {
  const ours = row.find((f) => f.who === OURS);
  const limit = row.find(isLimit);
  return ours === undefined || limit === undefined ? "" : `${((100 * ours.value) / limit.value).toFixed(0)} %`;
}

function line(cells: readonly string[], widths: readonly number[]): string {
  return `| ${cells.map((cell, i) => (i === 0 ? cell.padEnd(widths[i] ?? 0) : cell.padStart(widths[i] ?? 0))).join(" | ")} |`;
}

/** Formats the values as a Markdown table with a row for each measurement and a column for each program. */
function table(figures: readonly Figure[]): string {
  const whats = [...new Set(figures.map((f) => f.what))];
  const whos = [...new Set(figures.map((f) => f.who))];
  const rows = whats.map((what) => {
    const row = figures.filter((f) => f.what === what);
    const values = whos.map((who) => row.find((f) => f.who === who)).map((f) => (f ? withRange(f) : ""));
    const verdicts = [verdict(row, "required"), verdict(row, "target")];
    return [what, row[0]?.unit ?? "", ...values, ratio(row), ofLimit(row), ...verdicts];
  });
  const heads = ["", "unit", ...whos, "ours : best peer", "of the limit", "required", "target"];
  const kept = heads.map((_, i) => i < 2 || rows.some((row) => row[i] !== ""));
  const cells = [heads, ...rows].map((row) => row.filter((_, i) => kept[i]));
  const widths = (cells[0] ?? []).map((_, i) => Math.max(3, ...cells.map((row) => (row[i] ?? "").length)));
  const rule = `|${widths.map((w, i) => (i === 0 ? "-".repeat(w + 2) : `${"-".repeat(w + 1)}:`)).join("|")}|`;
  const [head = [], ...body] = cells;
  return [line(head, widths), rule, ...body.map((row) => line(row, widths))].join("\n");
}

/** Formats the values as one table for each section. */
export function tables(figures: readonly Figure[]): string {
  const sections = [...new Set(figures.map((f) => f.section))];
  const headingOf = (section: string | undefined): string => (section === undefined ? "" : `### ${section}\n\n`);
  return sections
    .map((section) => headingOf(section) + table(figures.filter((f) => f.section === section)))
    .join("\n\n");
}
