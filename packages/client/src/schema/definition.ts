import { type AvroType, parseUnchecked, repeatedName, typesIn, valueText } from "@pulsewire/schemas";
import type { SchemaInfo } from "./schema-info.ts";

/** Returns the text of a definition, in which a default can be a `bigint`. */
export function definitionText(definition: object | string): string {
  if (typeof definition === "string") return definition;
  try {
    return JSON.stringify(definition);
  } catch {
    return valueText(definition);
  }
}

/** Parses every definition that a broker may have accepted. Throws if it describes no type. */
export function definedType(definition: string | Uint8Array, namespace = ""): AvroType {
  const text = typeof definition === "string" ? definition : new TextDecoder().decode(definition);
  const root = parseUnchecked(text, namespace);
  for (const type of typesIn(root)) {
    if (type.kind !== "record") continue;
    const repeated = repeatedName(type.fields.map(({ name }) => name));
    if (repeated !== undefined) throw new TypeError(`the record ${type.fullName} has a duplicate field: "${repeated}"`);
  }
  return root;
}

/** Returns `undefined` unless the schema has an Avro definition. Pulsar also accepts a JSON Schema, from old clients. */
export function typeOf(info: SchemaInfo): AvroType | undefined {
  try {
    return definedType(info.schema);
  } catch {
    return undefined;
  }
}

export function jsonInfo(definition: string, properties: SchemaInfo["properties"]): SchemaInfo {
  return { name: "", type: "JSON", schema: new TextEncoder().encode(definition), properties };
}

export function textOf(info: SchemaInfo | undefined): string {
  return new TextDecoder().decode(info?.schema);
}
