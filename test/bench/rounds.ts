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
