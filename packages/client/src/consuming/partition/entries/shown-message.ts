import { reasonOf } from "../../../errors/errors.ts";
import type { Message } from "../../../messages/message.ts";

/** Number of characters of a payload that `console.log` prints. */
const TEXT_MAX = 200;
const utf8 = new TextDecoder("utf-8", { fatal: true });

/** A message as `console.log` and `JSON.stringify` show it. */
export interface ShownMessage {
  readonly messageId: string;
  readonly topic: string;
  readonly key: string | undefined;
  readonly properties: Readonly<Record<string, string>>;
  readonly value: unknown;
  readonly publishTime: number;
  readonly redeliveryCount: number;
}

/** Returns the fields of a message that help to recognize it. Never throws. */
export function shown(message: Message<unknown>): ShownMessage {
  const { messageId, topic, key, properties, publishTime, redeliveryCount } = message;
  return {
    messageId: String(messageId),
    topic,
    key,
    properties,
    value: valueIn(message),
    publishTime,
    redeliveryCount,
  };
}

/** Returns the fields in a form that `JSON.stringify` accepts. */
export function asJson(message: Message<unknown>): ShownMessage {
  const all = shown(message);
  try {
    return { ...all, value: plain(all.value) };
  } catch (error) {
    return { ...all, value: `(not available as JSON: ${String(error)})` };
  }
}

/** Shortens a long text for `console.log`. */
export function shortened(message: ShownMessage): ShownMessage {
  const { value } = message;
  if (typeof value !== "string" || value.length <= TEXT_MAX) return message;
  return { ...message, value: `${value.slice(0, TEXT_MAX)}… (${value.length} characters)` };
}

function valueIn(message: Message<unknown>): unknown {
  if (message.hasNullValue) return null;
  try {
    const { value } = message;
    return value instanceof Uint8Array ? readable(value) : value;
  } catch (error) {
    return `(not available: ${reasonOf(error)})`;
  }
}

/** Returns bytes as text if they are UTF-8, and otherwise in base64. */
function readable(bytes: Uint8Array): string {
  try {
    return utf8.decode(bytes);
  } catch {
    return `base64:${bytes.toBase64()}`;
  }
}

/** Converts bytes and big integers, which JSON does not have, to text. */
function plain(value: unknown): unknown {
  const text = JSON.stringify(value, (_name, part: unknown) => {
    if (typeof part === "bigint") return String(part);
    return part instanceof Uint8Array ? readable(part) : part;
  });
  return text === undefined ? undefined : JSON.parse(text);
}
