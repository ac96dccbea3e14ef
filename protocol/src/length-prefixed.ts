/** Joins parts, each preceded by its length in four bytes. A length of -1 means null. */
export function joinLengthPrefixed(parts: readonly (Uint8Array | null)[]): Uint8Array {
  const size = parts.reduce((sum, part) => sum + 4 + (part?.length ?? 0), 0);
  const bytes = new Uint8Array(size);
  const view = new DataView(bytes.buffer);
  let at = 0;
  for (const part of parts) {
    view.setInt32(at, part === null ? -1 : part.length);
    at += 4;
    if (part === null) continue;
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

/** Splits data into its parts, without copying them. Throws if the data is truncated or too long. */
export function splitLengthPrefixed(bytes: Uint8Array, count: number): (Uint8Array | null)[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const parts: (Uint8Array | null)[] = [];
  let at = 0;
  for (let i = 0; i < count; i++) {
    if (at + 4 > bytes.length) throw new RangeError("the data ends inside a length field");
    const length = view.getInt32(at);
    at += 4;
    if (length < -1 || at + length > bytes.length) {
      throw new RangeError(`a part has an invalid length of ${length} bytes; ${bytes.length - at} bytes remain`);
    }
    parts.push(length === -1 ? null : bytes.subarray(at, at + length));
    at += Math.max(0, length);
  }
  if (at !== bytes.length) throw new RangeError(`${bytes.length - at} unexpected bytes after the last part`);
  return parts;
}
