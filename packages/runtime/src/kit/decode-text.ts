/**
 * Returns the text of a file in UTF-8 or UTF-16, without its byte order mark. Reads other bytes as Latin-1, as Java reads
 * its properties, so that a comment in another encoding does not make a file unusable.
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  return decoded(bytes, encoding) ?? new TextDecoder(encoding === "utf-8" ? "latin1" : encoding).decode(bytes);
}

/**
 * Returns the text of a file as `decodeText` does, but never guesses a character. Calls `reject` with the number of the
 * first line that is neither UTF-8 nor UTF-16.
 */
export function decodeExactText(bytes: Uint8Array, reject: (line: number) => never): string {
  const encoding = encodingOf(bytes);
  const text = decoded(bytes, encoding);
  if (text !== undefined) return text;
  const replaced = new TextDecoder(encoding).decode(bytes);
  return reject(replaced.slice(0, replaced.indexOf("\ufffd")).split(/\r\n?|\n/).length);
}

/** Without a byte order mark, the first character reveals UTF-16, because it is ASCII in all formats that are read. */
function encodingOf([first, second]: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return "utf-16le";
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return "utf-16be";
  return "utf-8";
}

function decoded(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}
