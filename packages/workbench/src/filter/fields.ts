import { LETTER } from "@pulsewire/protocol/letters";
import { LogicalValue } from "@pulsewire/schemas";
import { causeOf } from "../messages/letter-reason.ts";
import { type SeenMessage, textOf } from "../messages/seen-message.ts";
import { JsonMeanings } from "./json-meanings.ts";

/** Returns a value of a message, or undefined if the message does not have it. */
export type Field = (message: SeenMessage) => unknown;

/** The fields with fixed names. */
const FIELDS: Readonly<Record<string, Field>> = {
  key: (m) => m.key,
  text: textOf,
  id: (m) => m.id,
  size: (m) => m.data.length,
  time: (m) => m.publishTime,
  eventtime: (m) => (m.eventTime === 0 ? undefined : m.eventTime),
  producer: (m) => m.producerName,
  partition: (m) => (m.partition < 0 ? undefined : m.partition),
  schema: (m) => m.schemaVersion,
  "letter.error": (m) => m.properties[LETTER.error],
  "letter.message": (m) => m.properties[LETTER.errorMessage],
  "letter.attempts": (m) => m.properties[LETTER.attempts],
  "letter.consumer": (m) => m.properties[LETTER.consumer],
  "letter.cause": causeOf,
};

export const FIELD_NAMES: readonly string[] = [...Object.keys(FIELDS), "value.…", "properties.…"];

/** Returns the field with a name, or undefined if it does not exist. */
export function fieldOf(name: string): Field | undefined {
  const known = name.toLowerCase();
  if (Object.hasOwn(FIELDS, known)) return FIELDS[known];
  const [, group, path = ""] = /^(value|properties)(?:\.(.+))?$/s.exec(name) ?? [];
  if (group === "properties" && path !== "") return ({ properties }) => own(properties, path);
  if (group !== "value") return undefined;
  const parts = path === "" ? [] : path.split(".");
  const partOf = (value: unknown): unknown => parts.reduce(member, value);
  const meanings = new JsonMeanings(path.match(/[^.[\]]+/g) ?? [], partOf);
  return (message) => {
    const { content } = message;
    if (content.kind === "text") return parts.length === 0 ? content.text : undefined;
    return content.kind === "value" ? (meanings.of(message) ?? withoutBranch(partOf(content.value))) : undefined;
  };
}

/** Returns a number, a text or a logical value without the name of its branch, which it has where that is unclear. */
function withoutBranch(value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value) || ArrayBuffer.isView(value)) return value;
  const [name = "", other] = Object.keys(value);
  const inner = own(value, name);
  const isScalar = /^(int|long|float|double|string)$/.test(name) && typeof inner !== "object";
  return other === undefined && (isScalar || (inner instanceof LogicalValue && inner.branch === name)) ? inner : value;
}

/** Returns a member of a value, or an element of that member if the name ends in indexes, as `lines[0]` does. */
function member(value: unknown, name: string): unknown {
  const found = own(value, name);
  if (found !== undefined || !name.endsWith("]")) return found;
  return name.replaceAll("]", "").split("[").reduce(own, value);
}

function own(value: unknown, name: string): unknown {
  if (value instanceof LogicalValue) return own(value.raw, name);
  if (typeof value !== "object" || value === null || !Object.hasOwn(value, name)) return undefined;
  return (value as Record<string, unknown>)[name];
}

/** Returns whether a name is that of a field inside the value, or of a property. */
export function isPath(name: string): boolean {
  return /^(value|properties)\../s.test(name);
}

/** Returns whether the values of a field are times. */
export function isTime(name: string): boolean {
  return /^(event)?time$/i.test(name);
}
