import { type AvroType, typesIn } from "./avro-type.ts";
import { type Json, jsonText } from "./json/json.ts";
import { JsonConversion } from "./json/json-conversion.ts";
import { type JsonDialect, jsonTypeOf } from "./json/json-dialect.ts";
import { parseValue } from "./json/json-values.ts";
import { encodeAvro } from "./written-notation.ts";

/** How a value is written: as for an AVRO schema, or in the dialect of a JSON schema, if that is known. */
export type Format = "avro" | JsonDialect | undefined;

/** Throws a `TypeError` if a written value does not fit its field. The name is empty for a whole value. */
export function checkField(name: string, type: AvroType, value: Json, format: Format): void {
  // A JSON schema has its own rules for bytes and records.
  if (format === "avro" || ![...typesIn(type)].some(({ kind }) => /bytes|fixed|record/.test(kind))) {
    encodeAvro(type, value);
    return;
  }
  // Java's dialect has other rules for a whole value than for its parts.
  const outer: AvroType = { kind: "map", values: jsonTypeOf(type, format), properties: {}, logicalType: undefined };
  new JsonConversion("relay", "bigint", format).whole(outer, { [name]: parseValue(jsonText(value)) });
}
