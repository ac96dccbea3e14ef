// How the JSON of Pulsar's clients for Java and Python departs from the definitions that they register.
import {
  type AvroField,
  type AvroPrimitive,
  type AvroRecord,
  type AvroType,
  branchesOf,
  fieldNamed,
} from "../avro-type.ts";

/** Whose JSON a topic has. */
export type JsonDialect = "java" | "python" | "plain";

/** Python's client starts its definitions and its payloads like this, because it indents by one space. */
export const PYTHON_START = '{\n "';

/** Returns the dialect of the client that has registered a JSON schema, or `undefined` if the schema does not tell. */
export function dialectOfDefinition(text: string, properties: object): JsonDialect | undefined {
  if ("__alwaysAllowNull" in properties || "__jsr310ConversionEnabled" in properties) return "java";
  return text.startsWith(PYTHON_START) ? "python" : undefined;
}

/** The logical type that `jsonTypeOf` gives to a record whose JSON is unknown. */
const OPAQUE = "any JSON";

/** Returns whether any JSON fits a type of `jsonTypeOf`. */
export function isOpaque(type: AvroType): boolean {
  return type.kind === "record" && type.logicalType === OPAQUE;
}

/** Returns whether a record's JSON has keys besides its fields, such as `content-type`, which is no name in Avro. */
export function hasOtherKeys(type: AvroType): boolean {
  return type.kind === "record" && type.properties.otherKeys === true;
}

/** Returns the class from which Java has derived a type, or an empty string. */
export function javaClassOf(type: AvroType): string {
  const name = type.kind === "union" ? undefined : type.properties["java-class"];
  return typeof name === "string" ? name : "";
}

/**
 * Returns the type of the values in JSON. Java registers some classes in a form that only suits Avro, and others as
 * records without fields.
 */
export function jsonTypeOf(root: AvroType, dialect: JsonDialect | undefined): AvroType {
  const records = new Map<AvroRecord, AvroRecord & { fields: AvroField[] }>();

  function convert(type: AvroType): AvroType {
    const javaClass = javaClassOf(type);
    if (javaClass === "java.lang.Character" || javaClass === "[C") return primitive("string");
    switch (type.kind) {
      case "record": {
        if (type.fields.length === 0) return withoutFields(type, dialect);
        return records.getOrInsertComputed(type, () => ({ ...type, fields: [] }));
      }
      case "array": {
        const { items } = type;
        const isPair = items.kind === "record" && items.fullName.startsWith("org.apache.avro.reflect.Pair");
        const entry = isPair ? fieldNamed(items, "value") : undefined;
        if (entry !== undefined) return { ...primitive("null"), kind: "map", values: orNull(convert(entry.type)) };
        return { ...type, items: /^([^[]|\[[[L])/.test(javaClass) ? orNull(convert(items)) : convert(items) };
      }
      case "map":
        return { ...type, values: dialect === "java" ? orNull(convert(type.values)) : convert(type.values) };
      case "union":
        return { ...type, branches: type.branches.map(convert) };
      default:
        return type;
    }
  }

  const converted = widened(convert(root), root.kind === "union" ? undefined : root.properties.widened);
  for (const [{ fields }, copy] of records) {
    for (const field of fields)
      copy.fields.push({ ...field, type: widened(convert(field.type), field.properties.widened) });
  }
  return converted;
}

/** How the JSON of a field has outgrown its type. The attribute `widened` lists these, because Pulsar lets no type grow. */
export type Widening = "any" | "null" | "long" | "double";

function widened(type: AvroType, widenings: unknown): AvroType {
  if (!Array.isArray(widenings)) return type;
  if (widenings.includes("any")) {
    const names = { name: "Object", namespace: "java.lang", fullName: "java.lang.Object", aliases: [] };
    return orNull({ kind: "record", ...names, doc: undefined, fields: [], properties: {}, logicalType: OPAQUE });
  }
  const wider = (part: AvroType): AvroType => {
    if (part.kind === "array") return { ...part, items: wider(part.items) };
    if (part.kind === "map") return { ...part, values: wider(part.values) };
    if (part.kind === "union") return { ...part, branches: part.branches.map(wider) };
    if ((part.kind === "int" || part.kind === "long") && widenings.includes("double")) return primitive("double");
    return part.kind === "int" && widenings.includes("long") ? primitive("long") : part;
  };
  return widenings.includes("null") ? orNull(wider(type)) : wider(type);
}

function withoutFields(type: AvroRecord, dialect: JsonDialect | undefined): AvroType {
  if (/^java\.(util\.Date|sql\.(Date|Timestamp))$/.test(type.fullName)) return primitive("long", "epoch-millis");
  if (/^java\.time\.(Offset|Zoned)DateTime$/.test(type.fullName)) return primitive("long", "timestamp-nanos");
  return dialect === "java" || type.fullName.startsWith("java.") ? { ...type, logicalType: OPAQUE } : type;
}

function primitive(kind: AvroPrimitive["kind"], logicalType?: string): AvroPrimitive {
  return { kind, properties: {}, logicalType };
}

function orNull(type: AvroType): AvroType {
  return { kind: "union", branches: [...branchesOf(type).filter(({ kind }) => kind !== "null"), primitive("null")] };
}

/** Returns JSON text in the layout by which readers recognize Python's dialect. */
export function inLayoutOf(dialect: JsonDialect | undefined, text: string): string {
  return dialect === "python" ? text.replace(/^\s*\{\s*"/, PYTHON_START) : text;
}
