/** Node's `Buffer`, which converts base64 far faster than `btoa` and `atob` do there. Pages do not have it. */
const NodeBuffer = (
  globalThis as {
    Buffer?: {
      from(buffer: ArrayBufferLike, offset: number, length: number): { toString(encoding: "base64"): string };
      from(text: string, encoding: "base64"): Uint8Array;
    };
  }
).Buffer;

/** Encodes bytes in base64 with the standard alphabet and padding. */
export function toBase64(bytes: Uint8Array): string {
  if (NodeBuffer !== undefined) return NodeBuffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("base64");
  let binary = "";
  for (let at = 0; at < bytes.length; at += 8192) binary += String.fromCharCode(...bytes.subarray(at, at + 8192));
  return btoa(binary);
}

/** Decodes base64 with the standard alphabet. Throws a `DOMException` for other text. */
export function fromBase64(text: string): Uint8Array {
  // `Buffer` skips invalid characters, so it gets only valid text. The copy keeps its shared pool out of the result.
  if (NodeBuffer !== undefined && isCompact(text)) return new Uint8Array(NodeBuffer.from(text, "base64"));
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  // Use a loop, because `Uint8Array.from` with a callback takes a second for several MB.
  for (let i = 0; i < binary.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

/** Returns whether a text is valid base64 without white space. */
function isCompact(text: string): boolean {
  const end = text.search(/[^A-Za-z0-9+/]/);
  return end < 0 ? text.length % 4 !== 1 : text.length % 4 === 0 && /^==?$/.test(text.slice(end));
}

/** Decodes base64 with the standard alphabet or the one for URLs. Throws a `DOMException` for other text. */
export function fromAnyBase64(text: string): Uint8Array {
  return fromBase64(text.replaceAll("-", "+").replaceAll("_", "/"));
}
