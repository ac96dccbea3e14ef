// Derives the Avro definition that Pulsar stores for a JSON schema. Topics have registered these definitions, and can
// reject another one as incompatible, so the result for a validator must never change.
import type { JsonDialect } from "../json/json-dialect.ts";
import { type Alternative, alternativesOf, isRecord, shapesUnder, unionOf } from "./alternatives.ts";
import type { ObjectShape, Shape, ShapeField } from "./shape.ts";

/** An Avro definition in JSON. */
type Avro = string | Avro[] | { type: unknown; [name: string]: unknown };

/** The type that Java registers for `Object`. It stands for everything that Avro cannot express. */
const OPAQUE = "java.lang.Object";
/** Brokers accept 1,000 levels of JSON, and each type takes up to four. */
const LEVELS_MAX = 200;
const NAME_LENGTH_MAX = 900;

/** Returns the definition for a shape. In a dialect, it is nullable where that language's own definitions are, unless it `isStrict`. */
export function avroDefinition(shape: Shape, name: string, dialect?: JsonDialect, isStrict?: boolean): object {
  const maker = new DefinitionMaker([], dialect, isStrict);
  const events = eventsOf(shape);
  // Readers in other languages accept no union for a topic, and Pulsar lets no union grow.
  if (events !== undefined) {
    const fields = mergedFields(events).map((field): ShapeField => ({ ...field, presence: "optional" }));
    return { ...(maker.make({ kind: "object", fields, items: undefined }, avroName(name)) as object), union: true };
  }
  const made = maker.make(shape, avroName(name));
  if (Array.isArray(made)) return { type: "record", name: OPAQUE, fields: [] };
  return typeof made === "object" ? made : { type: made };
}

/** Returns the members of a union of objects, or `undefined` for any other shape. */
export function eventsOf(shape: Shape): ObjectShape[] | undefined {
  const members = alternativesOf(shape);
  return members.length > 1 && members.every(isRecord) ? members : undefined;
}

/** Returns the fields of several objects. The shape of each is a union with one member for each object that has it. */
export function mergedFields(objects: readonly ObjectShape[]): ShapeField[] {
  const byName = Map.groupBy(
    objects.flatMap(({ fields }) => fields ?? []),
    ({ name }) => name,
  );
  return [...byName].map(([name, fields]) => {
    const isCommon = fields.length === objects.length && fields.every(({ presence }) => presence !== "optional");
    const members = fields.map(({ shape }) => shape);
    return { name, shape: { kind: "union", members }, presence: isCommon ? "defaulted" : "optional" };
  });
}

export class DefinitionMaker {
  /** The names of records that are defined once and then referenced. */
  readonly #defined = new Map<Shape, string>();
  /** The shapes that contain the current one. */
  readonly #open: Shape[] = [];
  readonly #names: Set<string>;
  readonly #dialect: JsonDialect | undefined;
  readonly #isStrict: boolean | undefined;

  /** `taken` are the names in a definition that the new types will join. */
  constructor(taken: readonly string[], dialect?: JsonDialect, isStrict?: boolean) {
    this.#names = new Set(taken);
    this.#dialect = dialect;
    this.#isStrict = isStrict;
  }

  make(shape: Shape, name: string): Avro {
    const alternatives = alternativesOf(shape);
    const made = alternatives.flatMap((alternative) => {
      const container = containerOf(alternative);
      if (container === undefined) return this.#single(alternative, name);
      // A union has at most one array and one map.
      const alike = alternatives.filter((other) => containerOf(other) === container);
      if (alike[0] !== alternative) return [];
      // Only records can contain themselves.
      const since = this.#open.slice(this.#open.findLastIndex(isRecord) + 1);
      if (since.includes(alternative) || this.#open.length > LEVELS_MAX) return this.#opaque();
      const items = this.#within(alternative, () => this.make(unionOf(alike.flatMap(itemsOf)), name));
      return container === "array" ? { type: "array", items } : { type: "map", values: items };
    });
    const kinds = made.map(kindOf);
    const unique = made.filter((type, i) => kinds.indexOf(kindOf(type)) === i);
    return unique.length > 1 ? unique : (unique[0] ?? "null");
  }

  /** Returns a field that refers to no type outside it, so that it can stand anywhere in a definition. */
  separateField(field: ShapeField, record: string): object {
    this.#defined.clear();
    return this.#field(field, record);
  }

  #field({ name, shape, presence }: ShapeField, record: string): object {
    const type = this.make(shape, `${record}_${name}`.slice(0, NAME_LENGTH_MAX));
    const branches = Array.isArray(type) ? type : [type];
    const isPrimitive = typeof type === "string" && /^(boolean|int|long|double)$/.test(type);
    const isReference = this.#dialect === "python" || (this.#dialect === "java" && !isPrimitive);
    if (presence === "required" && !branches.includes("null") && (this.#isStrict || !isReference))
      return { name, type };
    return { name, type: ["null", ...branches.filter((branch) => branch !== "null")], default: null };
  }

  #single(shape: Alternative, name: string): Avro {
    if (isRecord(shape)) return this.#open.length > LEVELS_MAX ? this.#opaque() : this.#record(shape, name);
    if (shape.kind === "date")
      return this.#dialect === "java" ? { type: "long", logicalType: "timestamp-micros" } : "string";
    if (shape.kind === "bigint") return "long";
    if (shape.kind === "undefined") return "null";
    return /any|hidden|map|object|array/.test(shape.kind) ? this.#opaque() : shape.kind;
  }

  #opaque(): Avro {
    const known = this.#defined.get(ANY);
    if (known !== undefined) return ["null", known];
    const name = this.#unique(OPAQUE);
    this.#defined.set(ANY, name);
    return ["null", { type: "record", name, fields: [] }];
  }

  #record(shape: ObjectShape, place: string): Avro {
    const known = this.#defined.get(shape);
    if (known !== undefined) return known;
    const name = this.#unique(shape.name === undefined ? place : avroName(shape.name));
    this.#defined.set(shape, name);
    const named = shape.fields?.filter((field) => isAvroName(field.name)) ?? [];
    const fields = this.#within(shape, () => named.map((field) => this.#field(field, name)));
    return { type: "record", name, fields, ...(named.length !== shape.fields?.length && { otherKeys: true }) };
  }

  #within<T>(shape: Shape, make: () => T): T {
    this.#open.push(shape);
    const made = make();
    this.#open.pop();
    return made;
  }

  #unique(name: string): string {
    let unique = name;
    for (let n = 2; this.#names.has(unique) || RESERVED.test(unique); n++) unique = `${name}${n}`;
    this.#names.add(unique);
    return unique;
  }
}

const ANY: Shape = { kind: "any" };
const RESERVED = /^(null|boolean|int|long|float|double|bytes|string)$/;

/** Returns the Avro type that holds the items of a shape, if there is one. */
export function containerOf(shape: Alternative): "array" | "map" | undefined {
  if (shape.kind === "array" || shape.kind === "set") return "array";
  if (shape.kind === "map")
    return alternativesOf(shape.keys).every(({ kind }) => kind === "string") ? "map" : undefined;
  return shape.kind === "object" && shape.fields === undefined ? "map" : undefined;
}

/** Returns the shapes of the items of an array, or of the values of an object or a `Map`. */
export function itemsOf(shape: Alternative): readonly Shape[] {
  return shape.kind === "map" ? [shape.items] : shapesUnder(shape);
}

/** Returns the kind of a type. An Avro union cannot have two types of the same kind. */
function kindOf(type: Avro): unknown {
  return typeof type === "string" || Array.isArray(type) ? type : (type.name ?? type.type);
}

export function isAvroName(text: string): boolean {
  return avroName(text) === text && text.length < NAME_LENGTH_MAX;
}

/** Replaces characters that an Avro name cannot contain with underscores. */
function avroName(text: string): string {
  const name = text.replaceAll(/[^A-Za-z0-9_]/g, "_");
  return /^[A-Za-z_]/.test(name) ? name : `_${name}`;
}
