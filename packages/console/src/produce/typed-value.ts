import { type AvroType, encodeAvro, isJsonObject, type Json, typesIn } from "@pulsewire/schemas";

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

/** Returns why a text does not fit its field. */
export function mistakeIn({ text, parse }: Typed, name: string, type: AvroType, isAvro: boolean): string | undefined {
  try {
    const value = parse(text);
    // A JSON schema has its own rules for bytes and records, which the topic's codec checks when the form is sent.
    if (isAvro || ![...typesIn(type)].some(({ kind }) => /bytes|fixed|record/.test(kind))) encodeAvro(type, value);
    return undefined;
  } catch (error) {
    const { message } = error as Error;
    return error instanceof SyntaxError
      ? `This is not valid JSON: ${message}`
      : message.replace(/^the value/i, name || "$&");
  }
}
