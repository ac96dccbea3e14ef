import type { JsonSchemaOptions, StandardValidator } from "@pulsewire/client";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { scope, type } from "arktype";
import * as arktype2 from "arktype2";
import * as E4 from "effect/Schema";
import * as E3 from "effect3/Schema";
import { Type } from "typebox";
import { Check } from "typebox/value";
import * as v from "valibot";
import { z } from "zod";
import * as mini from "zod/mini";
import { z as z3 } from "zod/v3";
import { z as z324 } from "zod3";
import { ANY_INPUT } from "./libraries.ts";
import { Secret } from "./model.ts";

/** Validators by their names, each followed by valid values. */
type Table<Node> = Record<string, [Node, ...unknown[]]>;

export interface Example {
  readonly name: string;
  readonly validator: StandardValidator;
  readonly values: readonly unknown[];
}

/** The examples whose payload has the input of a transform. */
const KEEPS_INPUT =
  /throws on its result|to a secret|transform of keys|morphs|transformations|a decimal|^zod.*: (a transform|overwrite|stringbool)(,|$)|a transform (under catch|of one member)|mini: a pipe|a morph of a date|Effect .: an option|Effect 4: a renamed key/;
/** The examples with a value that the derived definition does not allow. */
const UNDESCRIBED =
  /under catch|preprocessor that throws|^zod 4: (optional items|formats)|Schema: a schema chosen|any object/;

/** Returns the options without which `send` rejects a value of an example. */
export function optionsFor(name: string): JsonSchemaOptions {
  return { ...(KEEPS_INPUT.test(name) && ANY_INPUT), ...(UNDESCRIBED.test(name) && { definition: false }) };
}

const iso = "2026-01-02T03:04:05.678Z";
const at = new Date(iso);
const big = 2n ** 62n + 1n;
const bytes = new Uint8Array([1, 2, 255]);
const chain = (length: number): object => (length === 0 ? { at } : { at, next: chain(length - 1) });

function everyZod(zod: unknown): Table<z.ZodType> {
  const Z = zod as typeof z;
  const linked: z.ZodType = Z.lazy(() => Z.object({ at: Z.date(), next: linked.optional() }));
  const endless = (): z.ZodType =>
    Z.object({ at: Z.date(), next: Z.lazy(() => endless()).optional(), other: Z.lazy(() => endless()).optional() });
  const crossed: z.ZodType = Z.object({ at: Z.date() }).and(Z.object({ next: Z.lazy(() => crossed).optional() }));
  const events = Z.discriminatedUnion("type", [
    Z.object({ type: Z.literal("a"), x: Z.date() }),
    Z.object({ type: Z.literal("b"), x: Z.string() }),
  ]);
  const shared = Z.object({ at: Z.date() });
  return {
    "string checks": [Z.string().trim().toLowerCase().email().regex(/@/), " A@example.com"],
    "exclusive bounds": [Z.number().int().positive().max(9), 3],
    literals: [
      Z.union([Z.literal("a"), Z.literal(1.5), Z.literal(big), Z.literal(true), Z.literal(null)]),
      "a",
      1.5,
      big,
      true,
      null,
    ],
    "a small bigint literal": [Z.literal(5n), 5n],
    "a TypeScript enum": [Z.nativeEnum({ 0: "A", A: 0, B: "b" }), 0, "b"],
    coercion: [
      Z.object({ at: Z.coerce.date(), n: Z.coerce.bigint(), x: Z.coerce.number() }),
      { at, n: big, x: 1 },
      { at: iso, n: "5", x: "2" },
      { at: 5, n: 5, x: true },
    ],
    "a transform": [Z.string().transform((text) => text.length), "abc"],
    "a transform that throws on its result": [Z.string().transform(decodeURIComponent), "50%25%20off", "a%20b"],
    "a transform to a secret": [Z.string().transform((text) => new Secret(text)), "481516"],
    "an object in a secret": [
      Z.object({ content: Z.string().optional() }).transform(({ content }) => new Secret(`<${content}>`)),
      {},
    ],
    "a hidden transform to a secret": [Z.unknown().transform((part) => [new Secret(part)]), "481516", { a: 1 }],
    "a transform of keys": [
      Z.record(
        Z.string().transform((key) => `x-${key}`),
        Z.string().transform(Number),
      ),
      { a: "1" },
    ],
    "a transform of dates and text": [Z.union([Z.string(), Z.date()]).transform((time) => new Date(time)), at, iso],
    "a transform of NaN": [Z.union([Z.nan(), Z.number()]).transform((n) => n || 0), Number.NaN, 2],
    "a transform under catch": [
      Z.object({ a: Z.string(), n: Z.string().transform(Number) }).catch({ a: "", n: 0 }),
      { a: 1, n: "7" },
    ],
    "a transform of one member": [Z.union([shared.strict().transform(() => 1), shared]), { at }, { at, other: 1 }],
    "a preprocessor that throws on its result": [
      Z.preprocess((text) => (text as string).split(","), Z.array(Z.string())),
      "a,b",
    ],
    "a preprocessor to a number": [Z.preprocess(Number, Z.number()), "5"],
    "a pipe": [Z.string().pipe(Z.coerce.date()), iso],
    preprocess: [
      Z.preprocess((value) => value, Z.object({ at: Z.date(), n: Z.bigint(), text: Z.string() })),
      { at, n: 5n, text: iso },
    ],
    "a custom check": [Z.custom((value) => value instanceof Date), at],
    "a custom check of text": [Z.custom((value) => typeof value === "string"), iso],
    defaults: [Z.object({ at: Z.date().default(at), n: Z.bigint().default(1n) }), {}, { n: 2n }],
    catch: [Z.object({ at: Z.date().catch(new Date(0)) }), { at }, { at: false }, {}],
    "a readonly brand": [shared.brand("Stamp").readonly(), { at }],
    "required again": [shared.partial().required(), { at }],
    nullish: [Z.object({ at: Z.date().nullish() }), { at }, { at: null }, {}],
    "optional items": [Z.array(Z.date().optional()), [at, undefined]],
    "a shared object": [Z.object({ a: shared, b: shared }), { a: { at }, b: { at } }],
    "an empty object": [Z.object({}).strict(), {}],
    "a forbidden field": [Z.object({ no: Z.never().optional(), at: Z.date() }), { at }],
    catchall: [Z.object({ id: Z.string() }).catchall(Z.date()), { id: iso, at }],
    passthrough: [shared.passthrough(), { at, text: iso }],
    "enum keys": [Z.record(Z.enum(["a", "b"]), Z.bigint()), { a: 1n, b: big }],
    "keys of Object": [
      Z.object({ constructor: Z.date(), toJSON: Z.bigint(), "": Z.date() }),
      { constructor: at, toJSON: 1n, "": at },
    ],
    "a tuple with a rest": [Z.tuple([Z.string()]).rest(Z.date()), [iso], [iso, at, at]],
    "two lists": [Z.union([Z.array(Z.bigint()), Z.array(Z.string())]), [1n], ["1"], []],
    "members without a tag": [
      Z.union([Z.object({ x: Z.date(), a: Z.number() }), Z.object({ x: Z.string(), b: Z.number() })]),
      { x: at, a: 1 },
      { x: iso, b: 1 },
    ],
    "members that differ by a check": [
      Z.union([Z.object({ x: Z.date(), n: Z.number().max(1) }), Z.object({ x: Z.string(), n: Z.number().min(2) })]),
      { x: at, n: 1 },
      { x: iso, n: 2 },
    ],
    "an intersection with a union": [shared.and(events), { at, type: "a", x: at }, { at, type: "b", x: iso }],
    "a nested intersection": [
      Z.object({ a: shared }).and(Z.object({ a: Z.object({ n: Z.bigint() }) })),
      { a: { at, n: 1n } },
    ],
    "a recursive intersection": [crossed, chain(40)],
    recursion: [linked, chain(40)],
    "an endless factory": [endless(), chain(8)],
    classes: [
      Z.tuple([Z.instanceof(Date), Z.instanceof(Buffer), Z.instanceof(Uint8Array).refine((b) => b.length > 0)]),
      [at, Buffer.from(bytes), bytes],
    ],
    "a map with objects as keys": [Z.map(shared, Z.set(Z.bigint())), new Map([[{ at }, new Set([1n])]])],
  };
}

function zod4(): Table<z.ZodType> {
  const linked: z.ZodType = z.object({
    at: z.date(),
    get next() {
      return linked.optional();
    },
  });
  const named = z.object({ at: z.date() }).meta({ id: "shop/Stamp" });
  return {
    ...everyZod(z),
    getters: [linked, chain(3)],
    "ids and titles": [
      z.object({ a: named, b: z.array(named.describe("More")) }).meta({ title: "An order" }),
      { a: { at }, b: [{ at }] },
    ],
    "any JSON": [z.json(), { a: [1, iso, null] }, "AQID", 1e20],
    formats: [
      z.tuple([z.iso.datetime(), z.base64(), z.int32(), z.uint32(), z.uint64(), z.float32()]),
      [iso, "AQID", -1, 2 ** 32 - 1, 2n ** 64n - 1n, 0.5],
    ],
    "a codec": [
      z.codec(z.iso.datetime(), z.date(), { decode: (text) => new Date(text), encode: (date) => date.toISOString() }),
      iso,
    ],
    overwrite: [z.number().overwrite((n) => n * 2), 2],
    stringbool: [z.stringbool(), "yes"],
    prefault: [z.object({ n: z.string().transform(Number).prefault("1") }), {}, { n: "2" }],
    "a template literal": [z.templateLiteral(["id-", z.int()]), "id-1"],
    "mixed literals": [z.literal(["a", 1, null]), "a", 1, null],
    "a partial record": [z.partialRecord(z.enum(["a", "b"]), z.date()), { a: at }],
    "a loose record": [z.looseRecord(z.string().regex(/At$/), z.date()), { paidAt: at, text: iso }],
    xor: [z.xor([z.date(), z.bigint()]), at, 1n],
  };
}

function valibot(): Table<v.GenericSchema> {
  const linked: v.GenericSchema = v.lazy(() => v.object({ at: v.date(), next: v.optional(linked) }));
  return {
    actions: [v.pipe(v.string(), v.trim(), v.toLowerCase(), v.regex(/a/i), v.brand("Id")), " A "],
    "a title": [v.pipe(v.object({ at: v.date() }), v.title("Stamp")), { at }],
    "a transform": [v.pipe(v.number(), v.transform(Math.round), v.integer()), 1.5],
    "a check of unknown": [
      v.pipe(
        v.unknown(),
        v.check((value) => value instanceof Date),
      ),
      at,
    ],
    "a custom check": [v.custom((value) => typeof value === "bigint"), 5n],
    fallback: [v.fallback(v.date(), new Date(0)), at],
    nullish: [v.object({ a: v.nullish(v.date(), at), b: v.exactOptional(v.bigint()) }), {}, { a: null, b: 1n }],
    "required again": [v.required(v.partial(v.object({ at: v.date() }))), { at }],
    "mixed options": [v.picklist([1, "a", big]), 1, "a", big],
    rests: [v.objectWithRest({ a: v.tupleWithRest([v.string()], v.date()) }, v.bigint()), { a: [iso, at], n: 1n }],
    "loose parts": [v.looseObject({ a: v.looseTuple([v.date()]) }), { a: [at, iso], b: iso }],
    "an intersection": [v.intersect([v.object({ at: v.date() }), v.object({ n: v.bigint() })]), { at, n: 1n }],
    recursion: [linked, chain(3)],
    "a schema chosen by the value": [
      v.lazy((value) => (Array.isArray(value) ? v.array(v.date()) : v.string())),
      [at],
      iso,
    ],
    "a Buffer": [v.instance(Buffer), Buffer.from(bytes)],
  };
}

function arktype(library: unknown): Table<StandardValidator> {
  const ark = library as { type: typeof type; scope: typeof scope };
  const { raw } = ark.type;
  return {
    keywords: [
      raw({ a: "string.email", b: "string.trim", c: "number.epoch", d: "/^a/" }),
      { a: "a@example.com", b: " b ", c: 5, d: "a" },
    ],
    morphs: [
      raw({ at: "string.date.iso.parse", n: "string.numeric.parse", json: "string.json.parse" }),
      { at: iso, n: "1", json: "{}" },
    ],
    "a morph of a date": [ark.type("Date").pipe((date) => date.getTime()), at],
    "a morph of unknown": [ark.type("unknown").pipe(String), 5],
    "a bounded date": [raw("Date > 0"), at],
    literals: [raw("'a' | 1 | 5n | true | null"), "a", 1, 5n, true, null],
    "a nullable enum": [raw("'a' | 'b' | null"), "a", null],
    "a tuple with an end": [raw(["string", "...", "Date[]", "bigint"]), [iso, 1n], [iso, at, at, 1n]],
    "optional items": [raw(["string", "Date?"]), [iso], [iso, at]],
    "any object": [raw("object"), { a: iso }, [1]],
    collections: [raw(["Set", "Map", "unknown[]"]), [new Set([iso]), new Map([[1, "a"]]), [iso]]],
    "undeclared keys": [raw({ "+": "delete", at: "Date" }), { at, other: 1 }],
    "keys with a pattern": [raw({ "[/At$/]": "Date" }), { paidAt: at, text: iso }],
    "a scope": [ark.scope({ Link: { at: "Date", "next?": "Link" } }).export().Link, chain(3)],
  };
}

class Stamp3 extends E3.TaggedClass<Stamp3>()("Stamp", { at: E3.DateFromSelf }) {}
class Stamp4 extends E4.TaggedClass<Stamp4>()("Stamp", { at: E4.Date }) {}

const effect3: Table<E3.Schema.AnyNoContext> = {
  transformations: [
    E3.Struct({ at: E3.Date, n: E3.BigInt, b: E3.Uint8ArrayFromBase64, set: E3.Set(E3.DateFromSelf) }),
    { at: iso, n: "5", b: "AQID", set: [at] },
  ],
  "a decimal": [E3.BigDecimal, "19.99"],
  "a class": [Stamp3, { _tag: "Stamp", at }],
  "an option": [E3.OptionFromNullOr(E3.ValidDateFromSelf), at, null],
  "a renamed key": [E3.Struct({ at: E3.propertySignature(E3.DateFromSelf).pipe(E3.fromKey("when")) }), { when: at }],
  "a tuple with an end": [E3.Tuple([E3.String], E3.DateFromSelf, E3.BigIntFromSelf), [iso, at, 1n]],
  "a list with items": [E3.NonEmptyArray(E3.instanceOf(Date)), [at, at]],
  literals: [
    E3.Union(E3.Enums({ A: 0 }), E3.TemplateLiteral("id-", E3.Number), E3.Literal(5n, null)),
    0,
    "id-1",
    5n,
    null,
  ],
};

const effect4: Table<E4.Codec<unknown, unknown>> = {
  transformations: [
    E4.Struct({ at: E4.DateFromString, n: E4.FiniteFromString, b: E4.Uint8ArrayFromBase64 }),
    { at: iso, n: "5", b: "AQID" },
  ],
  "a class": [Stamp4, { _tag: "Stamp", at }],
  "an option": [E4.OptionFromNullOr(E4.Date), at, null],
  "a renamed key": [E4.Struct({ at: E4.Date }).pipe(E4.encodeKeys({ at: "when" })), { when: at }],
  "a tuple with an end": [E4.TupleWithRest(E4.Tuple([E4.String]), [E4.Date, E4.BigInt]), [iso, at, 1n]],
  "a list with items": [E4.NonEmptyArray(E4.instanceOf(Date)), [at, at]],
  literals: [E4.Union([E4.Enum({ A: 0 }), E4.TemplateLiteral(["id-", E4.Number]), E4.Literal(5n)]), 0, "id-1", 5n],
  "any JSON": [E4.Json, { a: [iso, 1] }],
};

const typebox: Table<Type.TSchema> = {
  "an object": [Type.Object({ n: Type.BigInt(), text: Type.Optional(Type.String()) }), { n: 1n, text: iso }],
  "a tuple": [Type.Tuple([Type.Number(), Type.BigInt()]), [1, 1n]],
  "a record": [Type.Record(Type.String(), Type.BigInt()), { a: 1n }],
  "an intersection": [
    Type.Intersect([Type.Object({ a: Type.BigInt() }), Type.Object({ b: Type.Null() })]),
    { a: 1n, b: null },
  ],
  recursion: [
    Type.Cyclic({ Link: Type.Object({ n: Type.BigInt(), next: Type.Optional(Type.Ref("Link")) }) }, "Link"),
    { n: 1n, next: { n: 2n } },
  ],
};

/** TypeBox leaves the standard interface to an adapter. */
function adapted(schema: Type.TSchema): StandardValidator {
  const validate = (value: unknown) => (Check(schema, value) ? { value } : { issues: [{ message: "invalid" }] });
  return { "~standard": { version: 1, vendor: "typebox", validate, jsonSchema: { input: () => ({ ...schema }) } } };
}

/** Returns a validator of a library whose internals are unknown. */
function opaque(
  validator: StandardValidator,
  vendor: string,
  jsonSchema?: StandardValidator["~standard"]["jsonSchema"],
): StandardValidator {
  return { "~standard": { version: 1, vendor, validate: validator["~standard"].validate, jsonSchema } };
}

const plain: Table<z.ZodType> = {
  "an object": [z.object({ at: z.date(), n: z.bigint(), text: z.string() }), { at, n: 5n, text: iso }],
};

function describedOnly(validator: z.ZodType): StandardValidator {
  const types: Record<string, string> = { date: "string", bigint: "integer" };
  const input = () =>
    z.toJSONSchema(validator, {
      unrepresentable: "any",
      override: ({ zodSchema, jsonSchema }) =>
        Object.assign(jsonSchema, { type: types[zodSchema._zod.def.type] ?? jsonSchema.type }),
    });
  return opaque(validator, "other", { input });
}

/** Returns each validator of a table at the top and in a field. */
function examples<Node>(
  library: string,
  table: Table<Node>,
  object: (fields: { field: Node }) => unknown,
  standard = (node: Node): unknown => node,
): Example[] {
  return Object.entries(table).flatMap(([name, [node, ...values]]) => [
    { name: `${library}: ${name}`, validator: standard(node) as StandardValidator, values },
    {
      name: `${library}: ${name}, in a field`,
      validator: standard(object({ field: node }) as Node) as StandardValidator,
      values: values.map((field) => ({ field })),
    },
  ]);
}

export const EXAMPLES: readonly Example[] = [
  ...examples("zod 4", zod4(), z.object),
  ...examples("zod/v3", everyZod(z3), (fields) => z3.object(fields as never)),
  ...examples("zod 3.24", everyZod(z324), (fields) => z324.object(fields as never)),
  ...examples<mini.ZodMiniType>(
    "zod/mini",
    {
      wrappers: [mini.readonly(mini.catch(mini.nullish(mini.date()), null)), at, null],
      "a pipe": [mini.pipe(mini.bigint(), mini.transform(String)), 5n],
      catchall: [mini.catchall(mini.object({}), mini.instanceof(Uint8Array)), { bytes }],
    },
    mini.object,
  ),
  ...examples("valibot", valibot(), v.object),
  ...examples("valibot with JSON Schema", valibot(), v.object, toStandardJsonSchema),
  ...examples("arktype 2", arktype(arktype2), arktype2.type.raw),
  ...examples("arktype 3", arktype({ type, scope }), type.raw),
  ...examples("Effect 3", effect3, (fields) => E3.Struct(fields), E3.standardSchemaV1),
  ...examples("Effect 4", effect4, E4.Struct, E4.toStandardSchemaV1),
  ...examples("TypeBox", typebox, Type.Object, adapted),
  ...["other", "zod", "valibot", "arktype", "effect"].flatMap((vendor) =>
    examples(`unknown internals of ${vendor}`, plain, z.object, (node) => opaque(node, vendor)),
  ),
  ...examples("only a JSON Schema", plain, z.object, describedOnly),
];
