import { createHash } from "node:crypto";
import { defineTopic, jsonSchema, keyValueSchema, stringSchema } from "@pulsewire/client";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import * as E4 from "effect/Schema";
import { transform } from "effect/SchemaTransformation";
import * as E3 from "effect3/Schema";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { startLogged } from "../client-api/logged-client.ts";
import { inTurns } from "../combinations.ts";
import { CARD, MASKED, mask } from "./cleanings.ts";
import { LIBRARIES, outputOf } from "./libraries.ts";

const digest = (text: string) => createHash("sha256").update(text).digest();
const hash = (text: string) => digest(text).toString("hex");
const same = (value) => value;
const payloadOf = (validator, value, options?) =>
  JSON.parse(new TextDecoder().decode(jsonSchema(validator, options).encode(value)));

class User {
  constructor({ name, password }) {
    Object.assign(this, { name, password: hash(password) });
  }
}

/** Checks that the error names the fields and no value, and that its `storeInput` lets the value through. */
function expectRejected(validator, value, fields: string[]): void {
  const schema = jsonSchema(validator);
  const attempt = () => schema.encode(value);
  expect(attempt).toThrow(`{ storeInput: ${JSON.stringify(fields)} }`);
  expect(attempt).not.toThrow("1111");
  expect(() => payloadOf(validator, value, { storeInput: fields })).not.toThrow();
}

function expectDelivered(validator, value): void {
  const schema = jsonSchema(validator);
  expect(schema.decode(schema.encode(value))).toEqual(outputOf(validator, value).value);
}

describe.each(LIBRARIES)("$name", ({ name, build, lacks }) => {
  const hashed = (w) => w.transform(w.string, hash);
  const field = (make) => build((w) => w.object({ a: make(w) }));
  const login = (w) => w.object({ name: w.string, password: w.string });
  const LOGIN = { name: "ann", password: CARD };
  const row = LIBRARIES.findIndex((library) => library.name === name);
  const each = (cases) => it.each(inTurns(row, 3, cases));

  each([
    ["a hash", hashed, CARD, ["a"]],
    ["a hash in a Buffer", (w) => w.transform(w.string, digest), CARD, ["a"]],
    ["a password without a word", hashed, "a-1", ["a"]],
    ["an empty password", hashed, "", ["a"]],
    [
      "a password that equals the name",
      (w) => w.object({ name: w.string, b: hashed(w) }),
      { name: CARD, b: CARD },
      ["a.b"],
    ],
    ["JSON with a word", (w) => w.transform(w.string, JSON.parse), '{"a":"hello"}', ["a"]],
    ["JSON with an escape", (w) => w.transform(w.string, JSON.parse), '{"a":"one\\ntwo"}', ["a"]],
    ["a list", (w) => w.array(w.object({ b: hashed(w) })), [{ b: CARD }, { b: CARD }], ["a[].b"]],
    ["a tuple", (w) => w.tuple([w.string, hashed(w)]), ["x", CARD], ["a[]"]],
    ["a record", (w) => w.record(hashed(w)), { [CARD]: CARD }, ["a.*"]],
    [
      "the keys of a transformed record",
      (w) => w.transform(w.record(w.double), Object.entries),
      { [CARD]: 1 },
      ["a.*"],
    ],
    ["an optional field", (w) => w.optional(hashed(w)), CARD, ["a"]],
    ["a union", (w) => w.union([w.double, hashed(w)]), CARD, ["a"]],
    ["a constructor", (w) => w.transform(login(w), (data) => new User(data)), LOGIN, ["a.name", "a.password"]],
    [
      "a new name",
      (w) => w.transform(w.object({ b: w.string }), ({ b }) => ({ end: b.slice(-4) })),
      { b: CARD },
      ["a.b"],
    ],
    [
      "a flag within an object",
      (w) => w.transform(w.object({ b: w.string }), () => ({ b: true })),
      { b: CARD },
      ["a.b"],
    ],
    ["a list of numbers", (w) => w.transform(w.array(w.string), (all) => all.map(Number)), [CARD], ["a[]"]],
    [
      "a text beside a converted number",
      (w) => w.transform(w.object({ b: w.string, n: w.double }), ({ b, n }) => ({ b, n: 2 * n })),
      { b: CARD, n: 1 },
      ["a.b"],
    ],
  ])("rejects %s", (_, make, a, fields) => expectRejected(field(make), { a }, fields));

  it("rejects a hash of the whole value", () => expectRejected(build(hashed), CARD, [""]));

  it("rejects a hash in one of two events", () => {
    const event = (w, name, text) => w.object({ type: w.enum([name]), text });
    const validator = build((w) => (w.events ?? w.union)([event(w, "note", w.string), event(w, "login", hashed(w))]));
    expectDelivered(validator, { type: "note", text: CARD });
    expectRejected(validator, { type: "login", text: CARD }, ["text"]);
  });

  it.skipIf(lacks.includes("map"))("rejects a hash in a set or a map", () => {
    expectRejected(
      field((w) => w.set(hashed(w))),
      { a: new Set([CARD]) },
      ["a[]"],
    );
    expectRejected(
      field((w) => w.map(hashed(w), w.double)),
      { a: new Map([[CARD, 1]]) },
      ["a.*"],
    );
    expectRejected(
      field((w) => w.map(w.double, hashed(w))),
      { a: new Map([[1, CARD]]) },
      ["a[][]"],
    );
  });

  it.skipIf(lacks.includes("changed keys"))("rejects a hashed key", () => {
    expectRejected(
      field((w) => w.keyed(hashed(w), w.double)),
      { a: { [CARD]: 1 } },
      ["a.*"],
    );
  });

  each([
    ["a number", (w) => w.transform(w.string, Number), "3"],
    ["a bigint", (w) => w.transform(w.string, BigInt), "3"],
    ["a flag", (w) => w.transform(w.string, (text) => text === "yes"), "yes"],
    ["a Date", (w) => w.transform(w.string, (text) => new Date(+text)), "3"],
    ["a URL", (w) => w.array(w.transform(w.string, (text) => new URL(text))), ["http://localhost"]],
    ["a number from an object", (w) => w.transform(login(w), ({ name }) => name.length), LOGIN],
    ["an enum symbol", (w) => w.transform(w.enum(["a", "b"]), hash), "a"],
    [
      "an object without text",
      (w) => w.transform(w.object({ n: w.double, e: w.enum(["a"]) }), ({ n, e }) => [n, e]),
      { n: 1, e: "a" },
    ],
    ["a stored mask", (w) => w.transform(w.string, mask), CARD],
    ["an added field", (w) => w.transform(login(w), (data) => ({ ...data, size: 1 })), LOGIN],
    ["a default", (w) => w.object({ name: w.string, b: w.defaulted(w.string) }), { name: "ann" }],
  ])("accepts %s", (_, make, a) => expectDelivered(field(make), { a }));

  it("accepts a number as the whole value", () =>
    expectDelivered(
      build((w) => w.transform(w.string, Number)),
      "3",
    ));

  // Effect does not show what a transform gets.
  it.skipIf(name.startsWith("Effect"))("judges each transform of a chain by its own result", () => {
    expectRejected(
      field((w) => w.transform(hashed(w), (text) => text.length)),
      { a: CARD },
      ["a"],
    );
    expectDelivered(
      field((w) => w.transform(w.transform(w.string, Number), (n) => [n])),
      { a: "3" },
    );
    const count = (w) => w.object({ name: w.string, n: w.transform(w.string, Number) });
    expectDelivered(
      field((w) => w.transform(count(w), same)),
      { a: { name: "ann", n: "3" } },
    );
  });
});

describe("a part that hides its transforms", () => {
  const count = z.object({ name: z.string(), n: z.string().transform(Number) });
  const foreign = ({ "~standard": { validate } }) => ({ "~standard": { version: 1, vendor: "other", validate } });

  it.each([
    [z.string().overwrite(hash), CARD, ["a"]],
    [z.preprocess(hash, z.string()), CARD, ["a"]],
    [z.any().transform(hash), CARD, ["a"]],
    [z.any().transform(() => ({ b: true })), { b: CARD }, undefined],
    [z.string().transform(hash).catch(""), CARD, ["a"]],
    [z.object({ b: z.string() }).pipe(z.object({ b: z.string().transform(hash) })), { b: CARD }, ["a.b"]],
    [z.object({ b: z.string().transform(hash) }).and(z.object({ c: z.number().optional() })), { b: CARD }, ["a.b"]],
    [z.any().transform(({ b }) => ({ b: b.length })), { b: CARD }, ["a.*"]],
  ])("keeps no text of zod (%#)", (a, value, fields) => {
    if (fields) expectRejected(z.object({ a }), { a: value }, fields);
    else expect(payloadOf(z.object({ a }), { a: value })).toEqual({ a: { b: true } });
  });

  it("keeps no text of other libraries", () => {
    const Login = v.object({ name: v.string(), password: v.string() });
    const login = { name: "ann", password: CARD };
    expectRejected(
      toStandardJsonSchema(
        v.pipe(
          Login,
          v.transform((data) => new User(data)),
        ),
      ),
      login,
      ["password"],
    );
    expectRejected(type({ a: "string" }).to({ a: type("string").pipe(hash) }), { a: CARD }, ["a"]);
    expectRejected(foreign(z.object({ a: z.string().transform(hash) })), { a: CARD }, ["*"]);
  });

  it.each([
    z.preprocess(same, count),
    count.catch({ name: "", n: 0 }),
    z.object({ name: z.string(), n: z.string() }).pipe(count),
    foreign(count),
  ])("can convert a text to a number (%#)", (validator) => expectDelivered(validator, { name: "ann", n: "3" }));
});

describe("Effect", () => {
  const text3 = (decode) => E3.transform(E3.String, E3.String, { decode, encode: same });
  const text4 = (decode) => E4.String.pipe(E4.decodeTo(E4.String, transform({ decode, encode: same })));
  const classesOf = (fields3, fields4) => [
    E3.standardSchemaV1(class extends E3.Class("A")({ name: E3.String, ...fields3 }) {}),
    E4.toStandardSchemaV1(class extends E4.Class("A")({ name: E4.String, ...fields4 }) {}),
  ];

  it.each(classesOf({ card: text3(mask), n: E3.NumberFromString }, { card: text4(mask), n: E4.FiniteFromString }))(
    "stores the fields of a class (%#)",
    (validator) =>
      expect(payloadOf(validator, { name: "ann", card: CARD, n: "3" })).toEqual({ name: "ann", card: MASKED, n: "3" }),
  );

  it.each(classesOf({ password: text3(hash) }, { password: text4(hash) }))(
    "rejects a hash in a class (%#)",
    (validator) => expectRejected(validator, { name: "ann", password: CARD }, ["password"]),
  );

  it("rejects a hash in the constructor of a class", () => {
    class Login extends E3.Class("Login")({ name: E3.String, password: E3.String }) {
      constructor(data, options) {
        super({ ...data, password: hash(data.password) }, options);
      }
    }
    expectRejected(E3.standardSchemaV1(Login), { name: "ann", password: CARD }, ["password"]);
  });

  it("accepts a struct with a default and a renamed field", () => {
    const name = E3.propertySignature(E3.String).pipe(E3.fromKey("user_name"));
    const struct = E3.Struct({ name, n: E3.NumberFromString, tag: E3.optionalWith(E3.String, { default: () => "x" }) });
    expectDelivered(E3.standardSchemaV1(struct), { user_name: "ann", n: "3" });
  });

  it.each(classesOf({ card: text3(mask), url: E3.URL }, { card: text4(mask), url: E4.URLFromString }))(
    "rejects a mask that it skips beside an instance in a class (%#)",
    (validator) => expectRejected(validator, { name: "ann", card: CARD, url: "http://localhost" }, ["card"]),
  );

  it("rejects a mask that it skips beside an instance in a transform", () => {
    const struct = E3.transform(E3.Struct({ card: text3(mask), url: E3.URL }), E3.Any, { decode: same, encode: same });
    expectRejected(E3.standardSchemaV1(struct), { card: CARD, url: "http://localhost" }, ["card", "url"]);
  });

  it("rejects a mask that it skips in a field with an instance", () => {
    const card = E3.optionalWith(text3(mask), { as: "Option" });
    expectRejected(E3.standardSchemaV1(E3.Struct({ name: E3.String, card })), { name: "ann", card: CARD }, ["card"]);
    const moved = E3.propertySignature(E3.Struct({ card: text3(mask), url: E3.URL })).pipe(E3.fromKey("a"));
    expectRejected(E3.standardSchemaV1(E3.Struct({ moved })), { a: { card: CARD, url: "http://localhost" } }, [
      "a.card",
    ]);
  });

  it("rejects a mask that it skips under a changed key", () => {
    const record = E4.Record(
      text4((key) => key.trim()),
      E4.Struct({ card: text4(mask), n: E4.FiniteFromString }),
    );
    expectRejected(E4.toStandardSchemaV1(record), { " a": { card: CARD, n: "3" } }, ["*", "*.card", "*.n"]);
  });
});

describe("a mask of zod that the writer skips", () => {
  const payment = z.object({ card: z.string().transform(mask), n: z.string().transform(Number) });
  const PAYMENT = { card: CARD, n: "3" };
  const record = z.record(z.string().trim(), payment);

  it.each([
    ["behind JSON.parse", z.preprocess((text) => JSON.parse(text), payment), JSON.stringify(PAYMENT)],
    [
      "in a map whose keys merge",
      z.map(z.string().toLowerCase(), payment),
      new Map([
        ["a", PAYMENT],
        ["A", PAYMENT],
      ]),
    ],
    ["in a record behind preprocess", z.preprocess(same, record), { " a": PAYMENT }],
    ["in a record of an intersection", record.and(z.object({})), { " a": PAYMENT }],
  ])("is rejected %s", (_, a, value) => {
    const attempt = () => payloadOf(z.object({ a }), { a: value });
    expect(attempt).toThrow(/^a\b.* would be stored as the input of a transform/);
    expect(attempt).not.toThrow("1111");
  });
});

it("accepts the keys of a record that are enum symbols", () => {
  expectDelivered(z.record(z.enum(["a"]), z.number()).transform(Object.entries), { a: 1 });
});

it("survives a result whose getter throws", () => {
  const get = () => expect.unreachable();
  const withGetter = (value) => Object.defineProperty({ ...value }, "a", { get });
  expect(payloadOf(z.object({ a: z.number() }).transform(withGetter), { a: 1 })).toEqual({ a: 1 });
  expectRejected(z.object({ a: z.string() }).transform(withGetter), { a: CARD }, ["a"]);
});

describe("storeInput", () => {
  const hashed = z.string().transform(hash);
  const validator = z.object({
    a: z.array(z.object({ b: hashed })),
    ab: hashed.optional(),
    card: z.string().transform(mask),
  });

  it.each(["a", "a[]", "a[].b", "a.b", ""])("stores the input within %j, and still stores other results", (field) => {
    const value = { a: [{ b: "x" }], card: CARD };
    expect(payloadOf(validator, value, { storeInput: [field] })).toEqual({ ...value, card: MASKED });
  });

  it("covers no other field", () => {
    expect(() => payloadOf(validator, { a: [], ab: "x", card: CARD }, { storeInput: ["a"] })).toThrow(/^ab would/);
  });

  it.each(["a", [1], null, true])("rejects %j", (storeInput) => {
    expect(() => jsonSchema(validator, { storeInput })).toThrow("storeInput must be an array of field names");
  });
});

describe("send", () => {
  const schema = jsonSchema(z.object({ password: z.string().transform(hash) }));
  const login = { password: CARD };

  it.each([
    ["a validator", { schema }, login],
    ["an interceptor", { schema, interceptors: [{ beforeSend: (_, message) => ({ ...message }) }] }, login],
    ["the value of a pair", { schema: keyValueSchema(stringSchema(), schema) }, { key: "k", value: login }],
    [
      "a separated key",
      { schema: keyValueSchema(schema, stringSchema(), { encoding: "SEPARATED" }) },
      { key: login, value: "v" },
    ],
  ])("stores and logs nothing with %s", async (_, options, value) => {
    await using s = await startLogged();
    const topic = defineTopic("a", options);
    const producer = await s.client.createProducer({ topic });
    for (const send of [() => s.client.send(topic, value), () => producer.send({ value })]) {
      const error = await send().catch(same);
      expect(error.code).toBe("SchemaEncoding");
      expect(error.message).toMatch(/password would be stored .* before send, or .*storeInput: \["password"\]/);
      expect(error.message).not.toContain(CARD);
    }
    expect([await s.t.messages("a"), s.lines]).toEqual([[], []]);
  });
});

it.each([
  ["a date or null", (text) => (text ? new Date(text) : null), "2027-01-05T00:00:00.000Z"],
  ["itself or undefined", (text) => text || undefined, "a"],
])("accepts an empty text where an ordinary one becomes %s", (_, convert, ordinary) => {
  const validator = z.object({ a: z.string().transform(convert) });
  for (const a of [ordinary, ""]) expectDelivered(validator, { a });
});

it("checks each entry of a dictionary whose keys have a transform", () => {
  const dictionary = (items) =>
    z.object({
      a: z.record(
        z.string().transform((key) => key.toLowerCase()),
        items,
      ),
    });
  expectDelivered(dictionary(z.string().transform(Number)), { a: { Apples: "3", PEARS: "4" } });
  expectRejected(z.object({ a: z.record(z.string().transform(hash), z.number()) }), { a: { [CARD]: 1 } }, ["a.*"]);
});

it("rejects a set whose texts the validator drops, because an object of its union takes it", () => {
  const validator = v.object({ a: v.union([v.object({ id: v.optional(v.number()) }), v.set(v.string())]) });
  expect(v.parse(validator, { a: new Set([CARD]) })).toEqual({ a: {} });
  expectRejected(validator, { a: new Set([CARD]) }, ["a[]"]);
});

it("runs a conversion only once if the payload leaves no doubt", () => {
  let calls = 0;
  const counted = (text) => {
    calls++;
    return Number(text);
  };
  expect(payloadOf(z.object({ a: z.string().transform(counted) }), { a: "1", stripped: 2 })).toEqual({ a: "1" });
  expect(calls).toBe(1);
});

it("rejects a value that is no longer valid, also after it has left out an invalid default", () => {
  const unused = new Set(["ticket"]);
  const validator = z.object({ note: z.string().min(3).default(""), id: z.string().refine((id) => unused.delete(id)) });
  expect(() => payloadOf(validator, { id: "ticket" })).toThrow("id cannot be read back");
});
