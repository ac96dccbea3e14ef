/** Returns a text as a text area has it: with LF for each line break. */
export function withPlainBreaks(text: string): string {
  return text.replaceAll(/\r\n?/g, "\n");
}

/** Returns a text after an edit in a text area. The line breaks outside the edited part keep their form. */
export function afterEdit(text: string, edited: string): string {
  if (!text.includes("\r")) return edited;
  const shown = withPlainBreaks(text);
  const shorter = Math.min(shown.length, edited.length);
  let start = 0;
  while (start < shorter && shown[start] === edited[start]) start++;
  let rest = 0;
  while (start + rest < shorter && shown.at(-1 - rest) === edited.at(-1 - rest)) rest++;
  const characters = text.match(/\r\n|./gs) ?? [];
  const typed = edited.slice(start, edited.length - rest).replaceAll("\n", text.includes("\r\n") ? "\r\n" : "\n");
  return characters.slice(0, start).join("") + typed + characters.slice(shown.length - rest).join("");
}
