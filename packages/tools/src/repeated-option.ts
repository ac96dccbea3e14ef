// Commander keeps only the last value of a repeated option, unless the option has one of these parsers.
import { InvalidArgumentError } from "commander";

/** Collects the different values of a repeated option, in the order of their last use. */
export function collected(value: string, before: readonly string[] = []): string[] {
  return [...before.filter((other) => other !== value), value];
}

/** Joins the values of a repeated option that takes a list with commas. */
export function joined(value: string, before: string | undefined): string {
  return before === undefined ? value : `${before},${value}`;
}

/** Rejects a second `--filter`, because the last one alone would select more than the user means. */
export function oneFilter(value: string, before: string | undefined): string {
  if (before === undefined) return value;
  throw new InvalidArgumentError("There can be only one filter. Join the conditions with and, or with or.");
}
