import type { SchemaInfo, SchemaTypeName } from "@pulsewire/client";
import { schemaHash, schemaInfoOf } from "@pulsewire/client/inspection/schemas";
import { joined } from "@pulsewire/runtime/joined";
import { fromUtf8, toUtf8 } from "./bytes.ts";

export { schemaHash, schemaInfoOf };

/** The member `schema` of a line. Only the first line with a schema has its definition and properties. */
export interface LineSchema {
  /** The type in Pulsar's admin API, or `UNKNOWN` if the schema could not be loaded. */
  readonly type: string;
  /** The version in the topic that the message is from. */
  readonly version?: number | undefined;
  /** Identifies the definition. Missing for a type without one. */
  readonly hash?: string | undefined;
  readonly definition?: string | { readonly key: string; readonly value: string } | undefined;
  readonly properties?: Readonly<Record<string, string>> | undefined;
}

export const UNKNOWN_TYPE = "UNKNOWN";

/** Returns the definitions of the key and the value of a KEY_VALUE schema. Each has its length before it. */
export function pairDefinitions({ schema }: SchemaInfo): { key: Uint8Array; value: Uint8Array } {
  const view = new DataView(schema.buffer, schema.byteOffset, schema.length);
  const keyEnd = 4 + Math.max(0, view.getInt32(0));
  return { key: schema.subarray(4, keyEnd), value: schema.subarray(keyEnd + 4) };
}

/** Returns how the first line with a schema describes it, and how later lines do. */
export function describeSchema(
  info: SchemaInfo,
  version: number | undefined,
): { first: LineSchema; later: LineSchema } {
  const { type, schema } = info;
  const properties = Object.keys(info.properties).length === 0 ? undefined : info.properties;
  if (schema.length === 0) return { first: { type, version, properties }, later: { type, version } };
  const later = { type, version, hash: schemaHash(info) };
  const pair = type === "KEY_VALUE" && schema.length >= 8 ? pairDefinitions(info) : undefined;
  const definition = pair ? { key: fromUtf8(pair.key) ?? "", value: fromUtf8(pair.value) ?? "" } : fromUtf8(schema);
  return { first: { ...later, definition, properties }, later };
}

/** Returns the schema that a line describes, or undefined if it has only the hash of the definition. */
export function describedSchema({ type, hash, definition, properties = {} }: LineSchema): SchemaInfo | undefined {
  if (type === UNKNOWN_TYPE || (hash !== undefined && definition === undefined)) return undefined;
  const schema =
    typeof definition === "object"
      ? joined([definition.key, definition.value].map(toUtf8).flatMap((part) => [lengthOf(part), part]))
      : toUtf8(definition ?? "");
  return { name: "", type: type as SchemaTypeName, schema, properties };
}

function lengthOf({ length }: Uint8Array): Uint8Array {
  return Uint8Array.of(length >>> 24, length >>> 16, length >>> 8, length);
}
