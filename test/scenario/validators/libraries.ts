import type { StandardValidator } from "@pulsewire/client";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import { type as type2 } from "arktype2";
import { succeed } from "effect/Effect";
import * as Effect4 from "effect/Schema";
import { transform } from "effect/SchemaTransformation";
import * as Effect3 from "effect3/Schema";
import * as v from "valibot";
import { z } from "zod";
import * as mini from "zod/mini";
import { z as z3 } from "zod/v3";
import { z as z324 } from "zod3";
import { type Feature, type Model, partsOf, type Scalar, Secret } from "./model.ts";

// biome-ignore lint/suspicious/noExplicitAny: The types of generated validators are only known at run time.
type Untyped = any;

type Wrapper =
  "array" | "record" | "nullable" | "optional" | "defaulted" | "object" | "enum" | "tuple" | "union" | "tree";

/** How a library writes each kind of model. */
export interface Words
  extends Record<Exclude<Scalar, "escaped">, unknown>,
    Record<Wrapper, (part: Untyped) => unknown> {
  transform(part: Untyped, change: (value: Untyped) => unknown): unknown;
  set?(item: Untyped): unknown;
  map?(key: Untyped, item: Untyped): unknown;
  /** A record whose keys have a validator of their own. */
  keyed?(key: Untyped, item: Untyped): unknown;
  events?(members: Untyped): unknown;
}

export interface Library {
  readonly name: string;
  readonly lacks: readonly Feature[];
  render(model: Model): StandardValidator;
  /** Returns a validator that no model describes. */
  build(make: (words: Words) => unknown): StandardValidator;
}

/** The options with which `jsonSchema` stores the input of any transform whose result it cannot store. */
export const ANY_INPUT = { storeInput: [""] };

const isShort = (text: string): boolean => text.length < 100;

function recursive(make: (self: () => Untyped) => unknown): unknown {
  const made: unknown = make(() => made);
  return made;
}

function zod(z: Untyped): Words {
  const isMini = z === mini;
  return {
    string: z.string(),
    checked: isMini ? z.string().check(z.refine(isShort)) : z.string().refine(isShort),
    boolean: z.boolean(),
    int: isMini ? z.int().check(z.gte(0), z.lte(100)) : z.number().int().min(0).max(100),
    long: isMini ? z.int() : z.number().int().min(0),
    double: z.number(),
    bigint: z.bigint(),
    date: z.date(),
    bytes: z.instanceof(Uint8Array),
    unknown: z.unknown(),
    enum: (values) => (values.length === 1 ? z.literal(values[0]) : z.enum(values)),
    transform: (part, change) => (isMini ? z.pipe(part, z.transform(change)) : part.transform(change)),
    array: z.array,
    set: z.set,
    map: z.map,
    nullable: z.nullable,
    optional: z.optional,
    object: z.object,
    tuple: z.tuple,
    union: z.union,
    record: (item) => z.record(z.string(), item),
    keyed: z.record,
    defaulted: (item) => (isMini ? z._default(item, "EUR") : item.default("EUR")),
    events: (members) => z.discriminatedUnion("type", members),
    tree: (value) => recursive((self) => z.object({ value, children: z.array(z.lazy(self)) })),
  };
}

const valibot: Words = {
  string: v.string(),
  checked: v.pipe(v.string(), v.check(isShort)),
  boolean: v.boolean(),
  int: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(100)),
  long: v.pipe(v.number(), v.integer()),
  double: v.number(),
  bigint: v.bigint(),
  date: v.date(),
  bytes: v.instance(Uint8Array),
  unknown: v.unknown(),
  enum: (values) => (values.length === 1 ? v.literal(values[0]) : v.picklist(values)),
  transform: (part, change) => v.pipe(part, v.transform(change)),
  array: v.array,
  set: v.set,
  map: v.map,
  nullable: v.nullable,
  optional: v.optional,
  object: v.object,
  tuple: v.tuple,
  union: v.union,
  record: (item) => v.record(v.string(), item),
  keyed: v.record,
  defaulted: (item) => v.optional(item, "EUR"),
  events: (members) => v.variant("type", members),
  tree: (value) => recursive((self) => v.object({ value, children: v.array(v.lazy(self)) })),
};

function arktype(type: Untyped): Words {
  return {
    string: type.string,
    checked: type.string.narrow(isShort),
    boolean: type.boolean,
    int: type("0 <= number.integer <= 100"),
    long: type("number.integer"),
    double: type.number,
    bigint: type.bigint,
    date: type.Date,
    bytes: type.instanceOf(Uint8Array),
    unknown: type.unknown,
    enum: (values) => type.enumerated(...values),
    transform: (part, change) => part.pipe(change),
    array: (item) => item.array(),
    record: (item) => type({ "[string]": item }),
    nullable: (item) => item.or("null"),
    optional: (item) => item.optional(),
    defaulted: (item) => item.default("EUR"),
    object: type,
    tuple: type,
    union: (members) => type.or(...members),
    tree: (value) => type({ value, children: "this[]" }),
  };
}

function effect(S: Untyped): Words {
  const is3 = S === Effect3;
  return {
    string: S.String,
    checked: is3 ? S.String.pipe(S.filter(isShort)) : S.String.check(S.makeFilter(isShort)),
    boolean: S.Boolean,
    int: is3 ? S.Int.pipe(S.between(0, 100)) : S.Int.check(S.isBetween({ minimum: 0, maximum: 100 })),
    long: S.Int,
    double: S.Number,
    bigint: is3 ? S.BigIntFromSelf : S.BigInt,
    date: is3 ? S.DateFromSelf : S.Date,
    bytes: is3 ? S.Uint8ArrayFromSelf : S.Uint8Array,
    unknown: S.Unknown,
    enum: (values) => (is3 ? S.Literal(...values) : S.Literals(values)),
    transform: (part, decode) =>
      is3
        ? S.transform(part, S.Unknown, { decode, encode: String })
        : part.pipe(S.decodeTo(S.Unknown, transform({ decode, encode: String }))),
    array: S.Array,
    nullable: S.NullOr,
    optional: S.optional,
    object: S.Struct,
    set: is3 ? S.SetFromSelf : S.ReadonlySet,
    map: (key, value) => (is3 ? S.MapFromSelf({ key, value }) : S.ReadonlyMap(key, value)),
    record: (value) => (is3 ? S.Record({ key: S.String, value }) : S.Record(S.String, value)),
    defaulted: (item) =>
      is3 ? S.optionalWith(item, { default: () => "EUR" }) : item.pipe(S.withDecodingDefault(succeed("EUR"))),
    tuple: (items) => (is3 ? S.Tuple(...items) : S.Tuple(items)),
    union: (members) => (is3 ? S.Union(...members) : S.Union(members)),
    tree: (value) => recursive((self) => S.Struct({ value, children: S.Array(S.suspend(self)) })),
  };
}

function written(model: Model, words: Words): unknown {
  const parts = partsOf(model).map((part) => written(part, words));
  switch (model.kind) {
    case "escaped":
      return words.transform(words.string, decodeURIComponent);
    case "sealed":
      return words.transform(parts[0], (content) => new Secret(content));
    case "enum":
      return words.enum(model.values);
    case "object":
      return words.object(
        Object.fromEntries(
          model.fields.map(({ name, presence }, i) => [
            name,
            presence === "required" ? parts[i] : words[presence](parts[i]),
          ]),
        ),
      );
    case "events":
      if (parts.length === 1) return parts[0];
      return model.isDiscriminated && words.events ? words.events(parts) : words.union(parts);
    case "tuple":
    case "union":
      return words[model.kind](parts);
    case "map":
      return words.map!(parts[0], parts[1]);
    default:
      return "parts" in model ? words[model.kind]!(parts[0]) : words[model.kind];
  }
}

function library(name: string, words: Words, standard = (made: Untyped): Untyped => made): Library {
  // In arktype, sets and maps have no type of items, and a default is an error in a union whose members can overlap.
  const lacks: Feature[] = words.set ? [] : ["set", "map", "overlaps"];
  // Effect's JSON Schema registers every map as an array, which a map with texts as keys is not.
  if (name === "Effect 4 with JSON Schema") lacks.push("map");
  if (!words.keyed) lacks.push("changed keys");
  return { name, lacks, render: (model) => standard(written(model, words)), build: (make) => standard(make(words)) };
}

/** The libraries that offer a JSON Schema. */
export const DESCRIBING: readonly Library[] = [
  library("zod 4", zod(z)),
  library("valibot with JSON Schema", valibot, toStandardJsonSchema),
  library("arktype 2", arktype(type2)),
  library("arktype 3", arktype(type)),
  library("Effect 4 with JSON Schema", effect(Effect4), (made) =>
    Effect4.toStandardJSONSchemaV1(Effect4.toStandardSchemaV1(made.annotate({}))),
  ),
];

export const LIBRARIES: readonly Library[] = [
  ...DESCRIBING,
  library("zod/mini", zod(mini)),
  library("zod/v3", zod(z3)),
  library("zod 3.24", zod(z324)),
  library("valibot", valibot),
  library("Effect 3", effect(Effect3), Effect3.standardSchemaV1),
  library("Effect 4", effect(Effect4), Effect4.toStandardSchemaV1),
];

/** Returns what a validator makes of a value, or `undefined` if it rejects the value. */
export function outputOf(validator: StandardValidator, value: unknown): { value: unknown } | undefined {
  const result = validator["~standard"].validate(value) as { value: unknown; issues?: unknown };
  return result.issues === undefined ? { value: result.value } : undefined;
}
