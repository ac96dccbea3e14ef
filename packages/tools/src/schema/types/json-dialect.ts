// What `jsonSchema` returns where the JSON of Java's or Python's client departs from its definition.
import {
  type AvroField,
  type AvroType,
  dialectOfDefinition,
  hasType,
  isOpaque,
  type JsonDialect,
  jsonTimeOf,
  jsonTypeOf,
  namedTypes,
} from "@pulsewire/schemas";
import type { Definition } from "@pulsewire/workbench/schemas/definition";

/** Returns whose JSON a definition describes. Python differs from the definition only in bytes and enums. */
export function dialectOf({ schema, properties }: Definition, root: AvroType): JsonDialect {
  const dialect = dialectOfDefinition(schema, properties) ?? "plain";
  const differs = fieldsWith(root, ({ kind }) => kind === "bytes" || kind === "enum").length > 0;
  return dialect === "python" && !differs ? "plain" : dialect;
}

/** Returns a warning for each kind of field whose JSON the definition does not describe. */
export function dialectWarnings(root: AvroType, dialect: JsonDialect): string[] {
  const [isJava, isPython] = [dialect === "java", dialect === "python"];
  const inJava = (isWanted: (type: AvroType) => boolean): string[] =>
    isJava ? fieldsWith(jsonTypeOf(root, dialect), isWanted) : [];
  const kinds: [problem: string, fields: string[]][] = [
    [
      "the definition does not describe the JSON of these fields, so they have the type unknown",
      fieldsWith(jsonTypeOf(root, dialect), isOpaque),
    ],
    [
      "Python writes the value of an enum's member, which the definition lacks, so these fields can be that value",
      fieldsWith(root, ({ kind }) => isPython && kind === "enum"),
    ],
    [
      "Python writes bytes as text, so these fields accept only UTF-8",
      fieldsWith(root, ({ kind }) => isPython && kind === "bytes"),
    ],
    [
      "the definition lacks Java's @JsonProperty names; if one of these fields has one, send it under that name",
      fieldsWith(root, (_, { name }) => isJava && /[a-z][A-Z]/.test(name)),
    ],
    [
      "if an enum in Java has @JsonProperty or @JsonValue, these fields have that value instead of the symbol",
      inJava(({ kind }) => kind === "enum"),
    ],
    [
      "if one of these fields has a @JsonFormat pattern in Java, it can arrive as that text",
      inJava((type) => jsonTimeOf(type) !== undefined),
    ],
    [
      "if one of these fields is a BigDecimal in Java, it arrives as the text of its number",
      inJava((type) => type.kind !== "union" && type.logicalType === "decimal"),
    ],
    [
      "if Java renames, ignores or omits one of these fields, received values lack it",
      fieldsWith(root, (_, field) => isJava && field.default === undefined && !hasType(field.type, null)),
    ],
    [
      "if one of these fields has @JsonValue, @JsonUnwrapped or @JsonTypeInfo in Java, it arrives as Java writes it",
      inJava((type) => type.kind === "record" && !isOpaque(type)),
    ],
  ];
  return kinds.flatMap(([problem, fields]) => (fields.length === 0 ? [] : [`${problem}: ${fields.join(", ")}`]));
}

/** Returns the fields that have a type, also as a branch, an item or a value. */
function fieldsWith(root: AvroType, isWanted: (type: AvroType, field: AvroField) => boolean): string[] {
  const has = (type: AvroType, field: AvroField): boolean => {
    if (isWanted(type, field)) return true;
    if (type.kind === "union") return type.branches.some((branch) => has(branch, field));
    return type.kind === "array" ? has(type.items, field) : type.kind === "map" && has(type.values, field);
  };
  return namedTypes(root).flatMap((record) => {
    const fields = record.kind === "record" ? record.fields : [];
    return fields.filter((field) => has(field.type, field)).map(({ name }) => `${record.name}.${name}`);
  });
}
