import { ERRORS_ONLY, type Logger, warnAloud } from "@pulsewire/runtime";

/** The texts that each logger has written. Operators are often created for each value, and some have no client. */
const written = new WeakMap<Logger, Set<string>>();

/** Warns once if a call has arguments beyond its parameters. Without a logger, prints the warning. */
export function warnOfSurplus(given: Logger | undefined, surplus: readonly unknown[], text: string): void {
  if (surplus.every((argument) => argument === undefined)) return;
  const logger = given ?? ERRORS_ONLY;
  const texts = written.get(logger) ?? new Set();
  if (texts.has(text)) return;
  written.set(logger, texts.add(text));
  warnAloud(logger, text);
}
