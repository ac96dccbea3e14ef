import { type Figure, median } from "./figures.ts";

/**
 * Returns the order of some programs in a round. The rounds go through all possible orders, because a program can
 * slow down the next one, for example while it still compiles code.
 */
export function orderOf<T>(programs: readonly T[], round: number): T[] {
  if (programs.length === 0) return [];
  const rest = [...programs];
  const first = rest.splice(round % programs.length, 1);
  return [...first, ...orderOf(rest, Math.floor(round / programs.length))];
}

/** Returns the median of some rounds, and their range if there are several. */
export function summaryOf(values: readonly number[]): Pick<Figure, "value" | "range"> {
  const value = median(values);
  return values.length > 1 ? { value, range: [Math.min(...values), Math.max(...values)] } : { value };
}

/** Describes the geometric mean of the ratios in each round, with an interval of two standard errors on each side. */
export function pairedRatio(ours: readonly number[], theirs: readonly number[]): string {
  const logs = ours.map((value, round) => Math.log(value / (theirs[round] as number)));
  const mean = logs.reduce((sum, log) => sum + log, 0) / logs.length;
  const variance = logs.reduce((sum, log) => sum + (log - mean) ** 2, 0) / (logs.length - 1);
  const ratioAt = (errors: number): string => Math.exp(mean + errors * Math.sqrt(variance / logs.length)).toFixed(3);
  return `${ratioAt(0)} (${ratioAt(-2)} to ${ratioAt(2)})`;
}

/** Replaces the figures of several rounds with their medians. */
export function mediansOf(figures: readonly Figure[]): Figure[] {
  return figures.flatMap((figure) => {
    const rounds = figures.filter(({ what, who }) => what === figure.what && who === figure.who);
    if (rounds[0] !== figure) return [];
    const summary = { ...figure, ...summaryOf(rounds.map(({ value }) => value)) };
    // A target can depend on a limit that each round measures.
    const targets = rounds.flatMap(({ target }) => target ?? []);
    return [targets.length > 0 ? { ...summary, target: median(targets) } : summary];
  });
}
