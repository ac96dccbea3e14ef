import {
  type AvroType,
  branchName,
  dialectOfDefinition,
  inLayoutOf,
  type JsonDialect,
  timeTypeOf,
  typesIn,
} from "@pulsewire/schemas";
import type { Schema } from "./schema.ts";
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

/** Returns a schema whose producers use the dialect of the topic, if none is given and the type depends on it. */
export function adapting(
  make: (dialect: JsonDialect | undefined) => Schema<unknown>,
  dialect: JsonDialect | undefined,
  type: AvroType | undefined,
  always = false,
): Schema<unknown> {
  const differs = (part: AvroType): boolean =>
    /^(bytes|enum)$/.test(part.kind) ||
    timeTypeOf(part) !== undefined ||
    branchName(part).startsWith("java.") ||
    (part.kind === "record" && part.fields.some(({ name }) => /[A-Z]/.test(name)));
  if (dialect !== undefined || type === undefined || !(always || typesIn(type).some(differs))) return make(dialect);
  const usual = make(undefined);
  const bind: Schema<unknown>["bind"] = (registered) =>
    dialectOf(registered) === undefined ? usual : make(dialectOf(registered));
  // A copy with an application's own `encode` would lose it to `bind`, so it inherits only a `bind` that its type needs.
  return Object.defineProperty({ ...usual, bind }, "bind", { enumerable: typesIn(type).some(differs) });
}
