/** Prints a notice, unless its series has had too many. The lines after the first are indented. Escapes control characters. */
export type PrintNotice = (series: string, lines: readonly string[]) => void;

/** Returns the shortest name of a topic that commands and clients accept. */
export function shownTopic(name: string): string {
  return name.replace(/^persistent:\/\/(public\/default\/(?!.*\/))?/, "");
}
