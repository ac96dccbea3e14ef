import { dialectOfDefinition, inLayoutOf, type JsonDialect } from "@pulsewire/schemas";
import type { SchemaInfo } from "./schema-info.ts";

/** Returns the dialect of the client that has registered a schema, or `undefined` if the schema does not tell. */
export function dialectOf(info: SchemaInfo | undefined): JsonDialect | undefined {
  if (info?.type !== "JSON") return undefined;
  return dialectOfDefinition(new TextDecoder().decode(info.schema), info.properties);
}

/** Returns a schema from which `dialectOf` tells the dialect, so that a new version of a topic keeps it. */
export function withDialect(info: SchemaInfo, dialect: JsonDialect | undefined): SchemaInfo {
  if (dialect === undefined || dialect === "plain" || dialectOf(info) === dialect) return info;
  if (dialect === "java") return { ...info, properties: { __alwaysAllowNull: "true", ...info.properties } };
  const text = new TextDecoder().decode(info.schema);
  return { ...info, schema: new TextEncoder().encode(inLayoutOf(dialect, text)) };
}
