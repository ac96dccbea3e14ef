import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../printable.ts";

/** Returns the error for the value of an option. */
export function invalid(flag: string, expected: string, value: string): UsageError {
  return new UsageError(printable(`${flag} must be ${expected}, not "${value}"`));
}

/** Parses a whole number, which can have underscores. Throws a `UsageError`. */
export function countOf(flag: string, text: string | undefined, min: number): number | undefined {
  if (text === undefined) return undefined;
  const count = /^\d[\d_]*$/.test(text) ? Number(text.replaceAll("_", "")) : Number.NaN;
  if (!Number.isSafeInteger(count) || count < min) throw invalid(flag, `a whole number of at least ${min}`, text);
  return count;
}
