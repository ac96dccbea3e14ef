import type { OutgoingMessage } from "./outgoing.ts";
import type { SeenMessage } from "./seen-message.ts";

function toBase64(data: Uint8Array): string {
  let text = "";
  for (const byte of data) text += String.fromCharCode(byte);
  return btoa(text);
}

/** Returns messages as JSON lines, oldest first. `pulsewire --seed` and the console's import accept them. */
export function toJsonLines(topic: string, messages: readonly SeenMessage[]): string {
  const lines = [...messages].reverse().map((message) => {
    const { key, properties, eventTime, data, content } = message;
    const record = {
      ...(content.kind === "nothing" ? { value: null } : { base64: toBase64(data) }),
      ...(content.kind === "text" ? { value: content.text, base64: undefined } : {}),
      key,
      ...(Object.keys(properties).length === 0 ? {} : { properties }),
      ...(eventTime === 0 ? {} : { eventTime }),
    };
    return `${JSON.stringify({ topic, messages: [record] })}\n`;
  });
  return lines.join("");
}

/** Parses JSON lines with messages. Throws a `TypeError` that names the line if one is invalid. */
export function fromJsonLines(text: string): OutgoingMessage[] {
  return text.split("\n").flatMap((line, index) => {
    if (line.trim() === "") return [];
    try {
      const record = JSON.parse(line) as { messages?: unknown[] } | null;
      return (Array.isArray(record?.messages) ? record.messages : [record]).map(messageOf);
    } catch (error) {
      throw new TypeError(`Line ${index + 1}: ${(error as Error).message}`);
    }
  });
}

function messageOf(record: unknown): OutgoingMessage {
  if (typeof record !== "object" || record === null) throw new TypeError("A message must be an object");
  const { value, base64, key, properties, eventTime } = record as Record<string, unknown>;
  if (value === undefined && typeof base64 !== "string") throw new TypeError("A message needs a value or base64");
  if (key !== undefined && typeof key !== "string") throw new TypeError("key must be a text");
  const entries = Object.entries((properties as object | undefined) ?? {});
  return {
    data: value === null ? null : typeof base64 === "string" ? fromBase64(base64) : encoded(value),
    ...(key === undefined ? {} : { key }),
    properties: Object.fromEntries(entries.map(([name, text]) => [name, String(text)])),
    ...(typeof eventTime === "number" ? { eventTime } : {}),
  };
}

function fromBase64(text: string): Uint8Array {
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}

function encoded(value: unknown): Uint8Array {
  return new TextEncoder().encode(typeof value === "string" ? value : JSON.stringify(value));
}
