import {
  type AvroField,
  type AvroNamedType,
  type AvroType,
  branchName,
  hasDates,
  hasOtherKeys,
  isNamed,
  isOpaque,
  type JsonDialect,
  jsonTypeOf,
  logicalTextOf,
  ProgramNotation,
} from "@pulsewire/schemas";
import type { Declaration, TsField, TsType, ValueTypes } from "./declarations.ts";
import { stringLiteral } from "./source-text.ts";

const PRIMITIVES = {
  null: "null",
  boolean: "boolean",
  string: "string",
  int: "number",
  float: "number",
  double: "number",
  bytes: "Uint8Array",
} as const;

type Declared = Map<AvroNamedType, Declaration>;

/** Returns the types of the values that `avroSchema`, or `jsonSchema` in a dialect, returns and accepts. */
export function avroTypes(defined: AvroType, format: "AVRO" | JsonDialect, logicalTypes = false): ValueTypes {
  const root = format === "AVRO" ? defined : jsonTypeOf(defined, format);
  const notation = new ProgramNotation({ longs: "bigint", logicalTypes });
  const received = declare(root, format, notation, undefined);
  return { received: received.type, sent: declare(root, format, notation, received.declared).type };
}

/** Declares the types of received values, or those of sent values if the `received` ones are given. */
function declare(
  root: AvroType,
  format: "AVRO" | JsonDialect,
  notation: ProgramNotation,
  received: Declared | undefined,
): { type: TsType; declared: Declared } {
  const isSent = received !== undefined;
  const declared: Declared = new Map();
  const long: TsType = isSent ? { union: ["bigint", "number"] } : "bigint";
  const typeOf = (type: AvroType): TsType => {
    if (isOpaque(type)) return "unknown";
    if (notation.meaning(type) !== undefined) return logicalTypeOf(type, isSent);
    if (isNamed(type)) {
      const path = type.fullName.split(".");
      const declaration = declared.getOrInsertComputed(type, () => ({
        path,
        doc: type.doc,
        received: received?.get(type),
        body: "",
      }));
      if (format !== "python" || type.kind !== "enum") return { declared: declaration };
      return { union: [{ declared: declaration }, "number", ...(isSent ? [] : ["string"])] };
    }
    switch (type.kind) {
      case "long":
        return long;
      case "array":
        return { array: typeOf(type.items) };
      case "map":
        return { map: typeOf(type.values) };
      case "union":
        if (format !== "AVRO") return { union: readableInJson(type.branches).map(typeOf) };
        return { union: type.branches.map(notation.isAmbiguous(type) ? wrapped : typeOf) };
      default:
        return PRIMITIVES[type.kind];
    }
  };
  const wrapped = (branch: AvroType): TsType =>
    branch.kind === "null" ? "null" : { fields: [{ name: branchName(branch), type: typeOf(branch) }] };
  const fieldOf = (field: AvroField): TsField => {
    const isOptional = isSent && field.default !== undefined;
    const type = typeOf(field.type);
    return {
      name: field.name,
      doc: docOf(field),
      isOptional,
      type: isOptional ? { union: [type, "undefined"] } : type,
    };
  };
  const type = typeOf(root);
  for (const [named, declaration] of declared) {
    const isOpen = format !== "AVRO" && hasOtherKeys(named);
    if (named.kind === "record") declaration.body = { fields: named.fields.map(fieldOf), isOpen };
    else declaration.body = named.kind === "enum" ? { union: named.symbols.map(stringLiteral) } : "Uint8Array";
  }
  return { type, declared };
}

function logicalTypeOf(type: AvroType, isSent: boolean): TsType {
  if (!isSent) return hasDates(type) ? "globalThis.Date" : "string";
  const kind = logicalTextOf(type)?.kind;
  if (kind === "decimal") return { union: ["string", "number", "bigint"] };
  return kind === "timestamp" ? { union: ["globalThis.Date", "string"] } : "string";
}

/** JSON has bytes as text, so a union that has strings returns and accepts no bytes. */
function readableInJson(branches: readonly AvroType[]): readonly AvroType[] {
  const hasStrings = branches.some(({ kind }) => kind === "string");
  return branches.filter(({ kind }) => !hasStrings || (kind !== "bytes" && kind !== "fixed"));
}

/** Returns the documentation of a field with its logical type, which the TypeScript type does not show. */
function docOf({ doc, type }: AvroField): string {
  const notes = (type.kind === "union" ? type.branches : [type]).map((branch) => {
    if (branch.kind === "union" || branch.logicalType === undefined || isOpaque(branch)) return undefined;
    // Java registers some times as records without fields, so the definition does not name their unit.
    if (!("logicalType" in branch.properties))
      return `${branch.logicalType.endsWith("nanos") ? "Nano" : "Milli"}seconds since 1970.`;
    const { scale } = branch.properties;
    return `Logical type: ${branch.logicalType}${typeof scale === "bigint" ? `, with scale ${scale}` : ""}.`;
  });
  return [doc?.trim(), ...notes].filter(Boolean).join("\n");
}
