// The payloads of a JSON schema have raw values, such as a number for a timestamp. Only the definition has their meaning.

import type { SchemaInfo } from "@pulsewire/client";
import {
  type AvroType,
  dialectOfDefinition,
  hasType,
  jsonTypeOf,
  LogicalValue,
  logicalTextOf,
  logicalValue,
  NumberText,
  parseAvro,
  parseValue,
  timeFromJava,
  timeTypeOf,
  typesAt,
} from "@pulsewire/schemas";
import { fromBase64 } from "../messages/bytes.ts";
import type { SeenMessage } from "../messages/seen-message.ts";

interface Described {
  readonly type: AvroType;
  readonly isJava: boolean;
}

/** Finds the meaning of one field in the messages with JSON schemas. */
export class JsonMeanings {
  readonly #path: readonly string[];
  readonly #partOf: (value: unknown) => unknown;
  readonly #described = new WeakMap<SchemaInfo, Described | undefined>();

  /** @param partOf Returns the field at the path from a whole value. */
  constructor(path: readonly string[], partOf: (value: unknown) => unknown) {
    this.#path = path;
    this.#partOf = partOf;
  }

  /** Returns undefined if the field has no logical type, or no raw value of it. */
  of({ schema, data, problem }: SeenMessage): LogicalValue | undefined {
    if (schema?.type !== "JSON" || problem !== undefined) return undefined;
    const described = this.#described.getOrInsertComputed(schema, () => describe(schema, this.#path));
    const logical = described && logicalTextOf(described.type);
    if (described === undefined || logical === undefined) return undefined;
    // Only the digits tell Java's seconds, such as 1.000000000, from a whole number of ms.
    const json = this.#partOf(parseValue(new TextDecoder().decode(data), true));
    const raw = rawOf(described, json);
    if (!hasType(described.type, raw)) return undefined;
    const meaning = logicalValue(described.type, logical, raw);
    // A number in a filter is compared with the one that the payload shows, such as Java's seconds.
    if (typeof json === "number") return new LogicalValue({ ...meaning, raw: json });
    return json instanceof NumberText ? new LogicalValue({ ...meaning, raw: json.text }) : meaning;
  }
}

function describe({ schema, properties }: SchemaInfo, path: readonly string[]): Described | undefined {
  const text = new TextDecoder().decode(schema);
  const dialect = dialectOfDefinition(text, properties);
  try {
    const types = typesAt(jsonTypeOf(parseAvro(text, { lenient: true }), dialect), path);
    const [type, other] = types.filter(({ kind }) => kind !== "null");
    return type === undefined || other !== undefined ? undefined : { type, isJava: dialect === "java" };
  } catch {
    // Old clients register a JSON Schema, which has no logical types.
    return undefined;
  }
}

function rawOf({ type, isJava }: Described, json: unknown): unknown {
  const time = timeTypeOf(type);
  // Four digits are valid base64 too, but far more likely a number.
  const isBase64 = typeof json === "string" && type.kind !== "string" && /\D/.test(json);
  if (time === undefined) return isBase64 ? fromBase64(json) : json;
  const units = timeFromJava(time, json, isJava);
  if (units !== undefined) return type.kind === "int" ? Number(units) : units;
  return json instanceof NumberText ? Number(json.text) : json;
}
