export { fromBase64 } from "@pulsewire/runtime/base64";

/** Node's `Buffer`, which encodes short texts faster than `TextEncoder`. Pages do not have it. */
const NodeBuffer = (globalThis as { Buffer?: { from(text: string, encoding: "utf8"): Uint8Array } }).Buffer;

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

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

/** Returns a view of a `Buffer` whose `slice` copies, as other code expects. */
function plain({ buffer, byteOffset, length }: Uint8Array): Uint8Array {
  return new Uint8Array(buffer, byteOffset, length);
}
