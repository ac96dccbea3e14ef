import { shortened } from "@pulsewire/schemas";
import { fromBase64 } from "./bytes.ts";
import { isSendableEventTime } from "./event-time.ts";
import { compact, compareJson, itemsOf, memberOf } from "./json-source.ts";
import type { LineSchema } from "./line-schema.ts";
import type { OutgoingMessage } from "./outgoing.ts";

/** A message as a line describes it. It has a value, a payload, or both. */
export interface MessageLine extends Omit<OutgoingMessage, "data" | "schema"> {
  /** The source of the member `value`. Undefined if it is missing or a string. */
  readonly json?: string | undefined;
  /** The member `value` if it is a string. */
  readonly string?: string | undefined;
  /** The member `base64`. */
  readonly data?: Uint8Array | undefined;
  readonly schema?: LineSchema | undefined;
  /** How the value has its logical types. Earlier versions exported them raw, and an edited export may not tell. */
  readonly notation: "logical" | "raw" | "unknown";
  /** The topic that the message is from. */
  readonly topic?: string | undefined;
}

type Members = Readonly<Record<string, unknown>>;

/** The members that are sent, and those that only describe the original message. */
const MEMBERS: ReadonlySet<string> = new Set([
  ...["value", "base64", "schema", "logicalTypes", "key", "keyBase64", "orderingKey", "properties"],
  ...["eventTime", "deliverAfterMs", "deliverAt"],
  ...["topic", "partition", "id", "publishTime", "producer", "error", "encrypted"],
]);

/** The start of a line as `LineWriter` writes it. */
const HEAD =
  /^\{"topic":"([\w:/.=-]*)",(?:"partition":\d{1,9},)?"id":"[\d:-]*","publishTime":\d+,"producer":"[\w.-]*",(?=")/;

/** The first line of an array of objects, whether it is indented or not. */
const LIST_START = /^\s*\[\s*(\{|$)/;

/**
 * Returns the messages of a line: one, or those of a topic's record in a seed. Throws a `TypeError` if it is invalid.
 * @param onUnknown Called with the name of each member that has no meaning.
 */
export function parseLine(line: string, onUnknown?: (name: string) => void): MessageLine[] {
  if (LIST_START.test(line)) throw new TypeError("This is a JSON array. Put each item on one line with jq -c '.[]'");
  // Skip the members that only describe the original, because they are most of a small message's line.
  const head = HEAD.exec(line);
  const topic = head?.[1];
  const source = head === null ? line : `{${line.slice(head[0].length)}`;
  let parsed: unknown;
  try {
    parsed = JSON.parse(source);
  } catch {
    const hint = /^\s*\{\s*$/.test(line) ? ". Each message must be on one line, as jq -c writes it" : "";
    throw new TypeError(`This is not valid JSON: ${syntaxErrorOf(line)}${hint}`);
  }
  const messages = (parsed as Members | null)?.messages;
  if (!Array.isArray(messages)) return [messageOf(parsed, source, topic, onUnknown)];
  // A seed stores JSON without its spaces.
  const sources = itemsOf(compact(memberOf(line, "messages") as string));
  return messages.map((message, i) => messageOf(message, sources[i] as string, topic, onUnknown));
}

function syntaxErrorOf(line: string): string {
  try {
    return JSON.parse(line);
  } catch (error) {
    return (error as Error).message;
  }
}

function messageOf(
  parsed: unknown,
  source: string,
  origin: string | undefined,
  onUnknown?: (name: string) => void,
): MessageLine {
  if (!isObject(parsed)) throw new TypeError('A message must be an object, such as {"key":"a","value":"hello"}');
  const { value, key, topic = origin } = parsed;
  if (parsed.encrypted === true) throw new TypeError("The message is encrypted, so no consumer could read a copy");
  const data = bytesOf(parsed.base64, "base64");
  if (value === undefined && data === undefined) {
    throw new TypeError('A message needs a value or base64, as in {"key":"a","value":{"quantity":1}}');
  }
  if (onUnknown !== undefined) for (const name in parsed) if (!MEMBERS.has(name)) onUnknown(name);
  const keyBytes = bytesOf(parsed.keyBase64, "keyBase64");
  if (isGiven(key) && keyBytes !== undefined) throw new TypeError("A message has either key or keyBase64");
  const schema = schemaOf(parsed.schema);
  const hasId = origin !== undefined || (isGiven(parsed.id) && isGiven(parsed.publishTime));
  return {
    notation: notationOf(parsed, schema, hasId),
    json: typeof value === "string" || value === undefined ? undefined : memberOf(source, "value"),
    string: typeof value === "string" ? value : undefined,
    data,
    schema,
    topic: typeof topic === "string" ? topic : undefined,
    key: isGiven(key) ? textOf(parsed, source, "key", "key") : keyBytes,
    orderingKey: bytesOf(parsed.orderingKey, "orderingKey"),
    properties: propertiesOf(parsed.properties, source),
    eventTime: eventTimeOf(parsed.eventTime, hasId),
    deliverAfterMs: msOf(parsed.deliverAfterMs, "deliverAfterMs"),
    deliverAt: msOf(parsed.deliverAt, "deliverAt"),
  };
}

/** An export has the id of the message and the hash of its schema. Only earlier ones lack `logicalTypes`. */
function notationOf(members: Members, schema: LineSchema | undefined, hasId: boolean): MessageLine["notation"] {
  if (members.logicalTypes === true) return "logical";
  if (schema?.hash === undefined) return hasId && schema === undefined ? "unknown" : "logical";
  if (schema.type === "JSON") return "logical";
  return hasId ? "raw" : "unknown";
}

/** Returns the source of a line's value, or undefined if it has none. */
export function valueSource({ json, string }: MessageLine): string | undefined {
  return string === undefined ? json : JSON.stringify(string);
}

/**
 * Returns whether the value of a line is still the one that its payload has. Throws a `TypeError` if it differs only as
 * it would after a program has rounded its numbers, because then either may be the one that is meant.
 */
export function isUnedited(value: string, decoded: string): boolean {
  const result = compareJson(value, decoded);
  if (result !== "rounded") return result === "same";
  throw new TypeError(
    "The value differs from base64 only in the last digits of a number, which jq may have rounded. " +
      "Delete value to send the original, or base64 to send the value",
  );
}

/** jq writes `null` for a member that is missing. */
function isGiven(value: unknown): boolean {
  return value !== undefined && value !== null;
}

function isObject(value: unknown): value is Members {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function wrong(name: string, expected: string, value: unknown): TypeError {
  return new TypeError(`${name} must be ${expected}, not ${shortened(JSON.stringify(value))}`);
}

/** Returns a member as text. A number keeps its spelling. */
function textOf(object: Members, source: string, name: string, label: string): string {
  const value = object[name];
  if (typeof value === "object" && value !== null) throw wrong(label, "a text", value);
  return typeof value === "string" ? value : (memberOf(source, name) as string);
}

function bytesOf(value: unknown, name: string): Uint8Array | undefined {
  if (!isGiven(value)) return undefined;
  const bytes = typeof value === "string" ? fromBase64(value) : undefined;
  if (bytes === undefined) throw wrong(name, "bytes in base64", value);
  return bytes;
}

function msOf(value: unknown, name: string): number | undefined {
  if (!isGiven(value)) return undefined;
  if (!Number.isSafeInteger(value) || (value as number) < 0) throw wrong(name, "a whole number of ms", value);
  return value as number;
}

/** An export has the time that the broker has stored, so that time is no mistake of the user. */
function eventTimeOf(value: unknown, isExported: boolean): number | undefined {
  if (isSendableEventTime(value)) return value;
  return isExported && Number.isInteger(value) ? undefined : msOf(value, "eventTime");
}

function propertiesOf(value: unknown, line: string): Readonly<Record<string, string>> | undefined {
  if (!isGiven(value)) return undefined;
  if (!isObject(value)) throw wrong("properties", "an object", value);
  if (Object.values(value).every((text) => typeof text === "string")) return value as Record<string, string>;
  const source = memberOf(line, "properties") as string;
  return Object.fromEntries(
    Object.keys(value).map((name) => [name, textOf(value, source, name, `properties.${name}`)]),
  );
}

function schemaOf(value: unknown): LineSchema | undefined {
  if (!isGiven(value)) return undefined;
  const isTexts = (part: unknown): part is Members =>
    isObject(part) && Object.values(part).every((text) => typeof text === "string");
  const { type, hash = "", definition = "", properties = {} } = isObject(value) ? value : ({} as Members);
  const isDefinition =
    typeof definition === "string" || (isTexts(definition) && "key" in definition && "value" in definition);
  if (typeof type === "string" && typeof hash === "string" && isDefinition && isTexts(properties))
    return value as LineSchema;
  throw wrong("schema", 'an object such as {"type":"AVRO","definition":"…"}', value);
}
