import type { Json, JsonObject } from "./json/json.ts";
import { classOf, isFloat, isInt, isLong, isObject, isUnicode } from "./plain-data.ts";

/** A type of a parsed definition. References are resolved, so a recursive type contains itself. */
export type AvroType = AvroPrimitive | AvroRecord | AvroEnum | AvroFixed | AvroArray | AvroMap | AvroUnion;

export type AvroNamedType = AvroRecord | AvroEnum | AvroFixed;

interface Annotated {
  /** The attributes that Avro gives no structural meaning, such as `logicalType`, `scale` and `java-class`. */
  readonly properties: JsonObject;
  /** The property `logicalType`, if it is a string. It may not suit the type, in which case readers ignore it. */
  readonly logicalType: string | undefined;
}

interface Named extends Annotated {
  /** The name without the namespace. */
  readonly name: string;
  /** The type's own namespace or the enclosing one. Empty if there is none. */
  readonly namespace: string;
  /** Not always unique: a definition may repeat an enum or a fixed type, or nest a record in one of the same name. */
  readonly fullName: string;
  /** Full names. */
  readonly aliases: readonly string[];
  readonly doc: string | undefined;
}

export interface AvroPrimitive extends Annotated {
  readonly kind: "null" | "boolean" | "int" | "long" | "float" | "double" | "bytes" | "string";
  /** Set if the definition has only the name of the type, and no object. */
  readonly isBare?: true;
}

/** A record, or an `error`, which Avro treats alike. */
export interface AvroRecord extends Named {
  readonly kind: "record";
  readonly fields: readonly AvroField[];
}

export interface AvroField {
  readonly name: string;
  readonly type: AvroType;
  /** The default as it is written, or undefined if there is none. It may not fit the type. */
  readonly default: Json | undefined;
  readonly order: "ascending" | "descending" | "ignore";
  readonly aliases: readonly string[];
  readonly doc: string | undefined;
  readonly properties: JsonObject;
}

export interface AvroEnum extends Named {
  readonly kind: "enum";
  readonly symbols: readonly string[];
  /** The symbol that replaces those that the reader does not know. */
  readonly default: string | undefined;
}

export interface AvroFixed extends Named {
  readonly kind: "fixed";
  readonly size: number;
}

export interface AvroArray extends Annotated {
  readonly kind: "array";
  readonly items: AvroType;
}

export interface AvroMap extends Annotated {
  readonly kind: "map";
  readonly values: AvroType;
}

export interface AvroUnion {
  readonly kind: "union";
  /** No branch is a union. */
  readonly branches: readonly AvroType[];
}

export function isNamed(type: AvroType): type is AvroNamedType {
  return type.kind === "record" || type.kind === "enum" || type.kind === "fixed";
}

/** Returns what distinguishes a type from the other branches of a union: its full name, or else its kind. */
export function branchName(type: AvroType): string {
  return (isNamed(type) && type.fullName) || type.kind;
}

/** Returns the types that a type contains directly. */
export function partsOf(type: AvroType): readonly AvroType[] {
  if (type.kind === "record") return type.fields.map((field) => field.type);
  if (type.kind === "array") return [type.items];
  if (type.kind === "map") return [type.values];
  return type.kind === "union" ? type.branches : [];
}

/** Returns the records, enums and fixed types of a definition, each once, in the order of their first use. */
export function namedTypes(root: AvroType): AvroNamedType[] {
  return typesIn(root).filter(isNamed);
}

/** Returns a type and all types within it, each once, in the order of their first use. */
export function typesIn(root: AvroType): AvroType[] {
  const seen = new Set<AvroType>();
  const waiting = [root];
  for (let type = waiting.pop(); type !== undefined; type = waiting.pop()) {
    if (seen.has(type)) continue;
    seen.add(type);
    for (const part of partsOf(type).toReversed()) waiting.push(part);
  }
  return [...seen];
}

/** Returns the first name that a list contains twice. */
export function repeatedName(names: readonly string[]): string | undefined {
  const seen = new Set<string>();
  return names.find((name) => seen.size === seen.add(name).size);
}

/** Returns the types that a value of the given type can have. */
export function branchesOf(type: AvroType): readonly AvroType[] {
  return type.kind === "union" ? type.branches : [type];
}

/** Returns a function that calls `make` only once for each type. Types never change after they are parsed. */
export function oncePerType<K extends AvroType, T extends object>(make: (type: K) => T): (type: K) => T {
  const made = new WeakMap<K, T>();
  return (type) => made.getOrInsertComputed(type, make);
}

const fieldsByName = oncePerType(({ fields }: AvroRecord) => new Map(fields.map((field) => [field.name, field])));

/** Returns undefined unless the type is a record with this field. */
export function fieldNamed(type: AvroType | undefined, name: string): AvroField | undefined {
  return type?.kind === "record" ? fieldsByName(type).get(name) : undefined;
}

/** Returns the type of a record's field, of an array's items or of a map's values. */
export function typeUnder(type: AvroType | undefined, key = ""): AvroType | undefined {
  if (type?.kind === "array") return type.items;
  return type?.kind === "map" ? type.values : fieldNamed(type, key)?.type;
}

/** Returns the types that the part of a value at a path can have. `nameOf` finds the field for a key. */
export function typesAt(
  root: AvroType | undefined,
  path: readonly PropertyKey[],
  nameOf: (key: string, type: AvroType) => string | undefined = (key) => key,
): readonly AvroType[] {
  let types = root === undefined ? [] : branchesOf(root);
  for (const key of path) {
    const inner = types.flatMap((type) => typeUnder(type, nameOf(String(key), type)) ?? []);
    types = [...new Set(inner.flatMap(branchesOf))];
  }
  return types;
}

/** Returns whether a raw value has a type, without looking at its fields and items. */
export function hasType(type: AvroType, value: unknown): boolean {
  switch (type.kind) {
    case "null":
      return value === null;
    case "string":
      return typeof value === "string" && isUnicode(value);
    case "boolean":
      return typeof value === "boolean";
    case "int":
      return isInt(value);
    case "long":
      return isLong(value);
    case "float":
      return isFloat(value);
    case "double":
      return typeof value === "number";
    case "bytes":
    case "fixed":
      if (!(value instanceof Uint8Array) && classOf(value) !== "Uint8Array") return false;
      return type.kind !== "fixed" || (value as Uint8Array).length === type.size;
    case "enum":
      return type.symbols.includes(value as string);
    case "array":
      return Array.isArray(value);
    case "record":
    case "map":
      return isObject(value);
    case "union":
      return type.branches.some((branch) => hasType(branch, value));
  }
}
