/** An element of a DER structure. */
export interface DerElement {
  readonly tag: number;
  readonly content: Uint8Array;
}

/** Encodes a DER element: tag, length and content. */
export function element(tag: number, content: readonly number[] | Uint8Array): number[] {
  const { length } = content;
  if (length < 128) return [tag, length, ...content];
  if (length < 256) return [tag, 0x81, length, ...content];
  return [tag, 0x82, length >> 8, length & 255, ...content];
}

/** Returns the elements in the content of a DER element. Throws an `Error` for invalid bytes. */
export function elementsIn(bytes: Uint8Array): DerElement[] {
  const elements: DerElement[] = [];
  for (let at = 0; at < bytes.length;) {
    const tag = bytes[at] as number;
    let length = bytes[at + 1] ?? -1;
    at += 2;
    if (length > 128) {
      const end = at + length - 128;
      length = 0;
      for (; at < end; at++) length = length * 256 + (bytes[at] ?? 0);
    }
    if (length < 0 || at + length > bytes.length) throw new Error("the key is damaged: it ends too early");
    elements.push({ tag, content: bytes.subarray(at, at + length) });
    at += length;
  }
  return elements;
}

/** Returns the content of the element at a position. Throws an `Error` if it is missing or has another tag. */
export function contentAt(elements: readonly DerElement[], index: number, tag: number): Uint8Array {
  const found = elements[index];
  if (found?.tag !== tag) throw new Error("the key has an unknown structure");
  return found.content;
}
