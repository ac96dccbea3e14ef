/**
 * Encodes a name as Java's `URLEncoder` does: `t1:t1` becomes `t1%3At1`, and a space `+`. Pulsar stores the names of topics
 * in this form, and returns those of cursors in it.
 */
export function encodeName(name: string): string {
  if (/^[\w.*-]*$/.test(name)) return name;
  return encodeURIComponent(name)
    .replace(/%20/g, "+")
    .replace(/[!'()~]/g, (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`);
}

/** Reverses `encodeName`. Returns the text unchanged if it is not validly encoded. */
export function decodeName(encoded: string): string {
  try {
    return decodeURIComponent(encoded.replace(/\+/g, " "));
  } catch (error) {
    if (error instanceof URIError) return encoded;
    throw error;
  }
}
