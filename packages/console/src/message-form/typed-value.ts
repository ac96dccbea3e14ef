import { type AvroType, branchesOf, checkField, type Format, isJsonObject, type Json } from "@pulsewire/schemas";
import { firstValue } from "./first-value.ts";

/** The text of a field that the user has changed, and how to read it. */
export class Typed {
  readonly text: string;
  /** Throws if the text is invalid. */
  readonly parse: (text: string) => Json;

  constructor(text: string, parse: Typed["parse"]) {
    this.text = text;
    this.parse = parse;
  }
}

/** A value in which each changed field is a text. The other fields keep their values exactly. */
export type Edited = Json | Typed | EditedRecord;

interface EditedRecord {
  readonly [field: string]: Edited;
}

export function isRecord(value: Edited | undefined): value is EditedRecord {
  return !(value instanceof Typed) && isJsonObject(value as Json);
}

/** Parses all texts of a value. Throws if one is invalid. */
export function parsedValue(value: Edited): Json {
  if (value instanceof Typed) return value.parse(value.text);
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, parsedValue(part)]));
}

/** Returns a value with exactly the fields of a type, which are those that the form shows. */
export function fittedTo(type: AvroType, value: Edited): Edited {
  const [record, other] = branchesOf(type).filter(({ kind }) => kind !== "null");
  if (record?.kind !== "record" || other !== undefined || !isRecord(value)) return value;
  const all = { ...(firstValue(record) as EditedRecord), ...value };
  return Object.fromEntries(record.fields.map(({ name, type }) => [name, fittedTo(type, all[name] ?? null)]));
}

/** Returns why a text does not fit its field. */
export function mistakeIn({ text, parse }: Typed, name: string, type: AvroType, format: Format): string | undefined {
  try {
    checkField(name, type, parse(text), format);
    return undefined;
  } catch (error) {
    const { message } = error as Error;
    return error instanceof SyntaxError
      ? `This is not valid JSON: ${message}`
      : message.replace(/^the value/i, name || "$&");
  }
}
