/** Node's `Buffer`, which converts base64 far faster than `btoa` and `atob` do there. Pages do not have it. */
const NodeBuffer = (
  globalThis as {
    Buffer?: {
      from(buffer: ArrayBufferLike, offset: number, length: number): { toString(encoding: "base64"): string };
      from(text: string, encoding: "base64" | "utf8"): Uint8Array;
    };
  }
).Buffer;

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

export function toBase64(data: Uint8Array): string {
  if (NodeBuffer !== undefined) return NodeBuffer.from(data.buffer, data.byteOffset, data.length).toString("base64");
  let text = "";
  for (let at = 0; at < data.length; at += 8192) text += String.fromCharCode(...data.subarray(at, at + 8192));
  return btoa(text);
}

/** Decodes base64 with the standard alphabet or the one for URLs. Returns undefined for other text. */
export function fromBase64(given: string): Uint8Array | undefined {
  const text = given.replace(/\s+|==?\s*$/g, "");
  if (text.length % 4 === 1 || /[^\w+/-]/.test(text)) return undefined;
  if (NodeBuffer !== undefined) return plain(NodeBuffer.from(text, "base64"));
  const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < binary.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

/** Returns a text in UTF-8. Throws a `TypeError` for half of a surrogate pair, which UTF-8 cannot store. */
export function toUtf8(text: string): Uint8Array {
  const data = NodeBuffer === undefined ? encoder.encode(text) : plain(NodeBuffer.from(text, "utf8"));
  if (data.length === text.length || !/\p{Surrogate}/u.test(text)) return data;
  throw new TypeError("The text has half of a surrogate pair, which UTF-8 cannot store");
}

/** Returns the text of bytes in UTF-8, with its byte order mark. Returns undefined for other bytes. */
export function fromUtf8(data: Uint8Array): string | undefined {
  try {
    return decoder.decode(data);
  } catch {
    return undefined;
  }
}

/** Returns whether a text lacks the characters that only binary data has. Logs can have bells and colours. */
export function isPlainText(text: string): boolean {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: Texts do not contain these characters.
  return !/[\0-\x06\x0e-\x1a\x1c-\x1f]/.test(text);
}

/** Returns the text of a payload without a schema, or undefined if it is binary. */
export function textIn(data: Uint8Array): string | undefined {
  const text = fromUtf8(data);
  return text !== undefined && isPlainText(text) ? text : undefined;
}

export function joinBytes(parts: readonly Uint8Array[]): Uint8Array {
  if (parts.length === 1) return parts[0] as Uint8Array;
  const joined = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}

/** Returns a view of a `Buffer` whose `slice` copies, as other code expects. */
function plain({ buffer, byteOffset, length }: Uint8Array): Uint8Array {
  return new Uint8Array(buffer, byteOffset, length);
}
