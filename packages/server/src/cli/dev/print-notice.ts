/**
 * Prints a notice, unless its series has had too many. The lines after the first are indented. Escapes control characters,
 * and shortens long lines.
 * @param link A URL for a last line, which is never shortened.
 */
export type PrintNotice = (series: string, lines: readonly string[], link?: string) => void;
