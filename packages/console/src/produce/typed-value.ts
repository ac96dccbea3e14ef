import {
  type AvroType,
  encodeAvro,
  isJsonObject,
  type Json,
  logicalTextOf,
  NumberText,
  typesIn,
} from "@pulsewire/schemas";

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

/** Returns the value of a text for a type without parts. A number keeps every digit. A text that is none stays a text. */
export function scalarIn(type: AvroType, text: string): Json {
  const isLogical = logicalTextOf(type) !== undefined;
  // A date or a time can also be its raw number.
  if (isLogical ? type.kind !== "int" : !/^(int|long|float|double)$/.test(type.kind)) return text;
  const number = text.trim().replace(/^\+(?=[\d.])/, "");
  if (/^-?\d+$/.test(number)) return BigInt(number);
  if (!/^-?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(number) || !Number.isFinite(Number(number))) return text;
  if (/^(int|long)$/.test(type.kind) && Number.isSafeInteger(Number(number))) return BigInt(Number(number));
  return /^-?(0|[1-9]\d*)\.\d+$/.test(number) ? new NumberText(number) : Number(number);
}

/** Returns why a text does not fit its field. */
export function mistakeIn({ text, parse }: Typed, name: string, type: AvroType, isAvro: boolean): string | undefined {
  try {
    const value = parse(text);
    // JSON has its own forms for bytes, so only the topic's codec can check a value that may contain some.
    if (isAvro || ![...typesIn(type)].some(({ kind }) => kind === "bytes" || kind === "fixed")) encodeAvro(type, value);
    return undefined;
  } catch (error) {
    const { message } = error as Error;
    return error instanceof SyntaxError
      ? `This is not valid JSON: ${message}`
      : message.replace(/^the value/i, name || "$&");
  }
}
