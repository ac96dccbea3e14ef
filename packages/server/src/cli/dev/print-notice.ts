/** Prints a notice, unless its series has had too many. The lines after the first are indented. Escapes control characters. */
export type PrintNotice = (series: string, lines: readonly string[]) => void;
