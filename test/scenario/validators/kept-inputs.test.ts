import { createHash } from "node:crypto";
import { Logger } from "@nestjs/common";
import { defineTopic, jsonSchema, keyValueSchema, stringSchema } from "@pulsewire/client";
import { ClientPulsar } from "@pulsewire/client/nestjs";
import { sendTo } from "@pulsewire/client/rxjs";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import { succeed } from "effect/Effect";
import * as E4 from "effect/Schema";
import { transform } from "effect/SchemaTransformation";
import * as E3 from "effect3/Schema";
import { lastValueFrom, of } from "rxjs";
import Type from "typebox";
import { Check, Decode } from "typebox/value";
import * as v from "valibot";
import { describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { startLogged } from "../client-api/logged-client.ts";
import { inTurns } from "../combinations.ts";
import { CARD, MASKED, mask } from "./cleanings.ts";
import { LIBRARIES, outputOf } from "./libraries.ts";

const digest = (text: string) => createHash("sha256").update(text).digest();
const hash = (text: string) => digest(text).toString("hex");
const same = (value) => value;
const stars = () => "****";
const LINK = `https://ada:${CARD}@example.com/reset?token=abc`;
const cleanUrl = (link) => Object.assign(new URL(link), { username: "", password: "", search: "" });
const PIN = 711_114;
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
      ["a.b", "a.n"],
    ],
    ["a masked number", (w) => w.transform(w.double, stars), PIN, ["a"]],
    ["a masked bigint", (w) => w.transform(w.bigint, stars), BigInt(PIN), ["a"]],
    ["a masked flag", (w) => w.transform(w.boolean, stars), false, ["a"]],
    ["a masked date", (w) => w.transform(w.date, stars), new Date(PIN), ["a"]],
    ["a masked enum symbol", (w) => w.transform(w.enum(["flu", "hiv"]), stars), "hiv", ["a"]],
    ...[0, 3].map((at) => [
      `bytes whose byte ${at} is flipped`,
      (w) => w.transform(w.bytes, (data) => data.map((byte, i) => (i === at ? byte ^ 255 : byte))),
      new Uint8Array([1, 2, 3, 4]),
      ["a"],
    ]),
    ["a hash of bytes", (w) => w.transform(w.bytes, (data) => new Uint8Array(digest(data))), new Uint8Array(32), ["a"]],
    ["euros as cents", (w) => w.transform(w.double, (euros) => euros * 100), PIN, ["a"]],
    ["the opposite flag", (w) => w.transform(w.boolean, (flag) => !flag), true, ["a"]],
    ["a flag as a number", (w) => w.transform(w.boolean, Number), true, ["a"]],
    ["a number as a flag", (w) => w.transform(w.double, (n) => n > 0), 1, ["a"]],
    ["a word as a flag", (w) => w.transform(w.string, (text) => text === "yes"), "yes", ["a"]],
    ["a number as its text", (w) => w.transform(w.double, String), PIN, ["a"]],
    ["a length", (w) => w.transform(w.string, (text) => text.length), CARD, ["a"]],
    ["a count that equals the only item", (w) => w.transform(w.array(w.double), (all) => all.length), [1], ["a[]"]],
    ["NaN", (w) => w.transform(w.string, Number), "hunter2", ["a"]],
    ["an invalid date", (w) => w.transform(w.string, (text) => new Date(text)), "secret", ["a"]],
    ["the start of a text as a number", (w) => w.transform(w.string, Number.parseFloat), "3 secrets", ["a"]],
    ["a text that a number rounds", (w) => w.transform(w.string, Number), `${CARD}111`, ["a"]],
    ["a bigint that a number rounds", (w) => w.transform(w.bigint, Number), BigInt(`${CARD}111`), ["a"]],
    [
      "a number from an object",
      (w) => w.transform(login(w), ({ name }) => name.length),
      LOGIN,
      ["a.name", "a.password"],
    ],
    ["numbers in a list", (w) => w.array(w.object({ b: w.transform(w.double, stars) })), [{ b: PIN }], ["a[].b"]],
    ["numbers in a record", (w) => w.record(w.transform(w.double, stars)), { ann: PIN }, ["a.*"]],
    ["a number in a union", (w) => w.union([w.boolean, w.transform(w.double, stars)]), PIN, ["a"]],
    ["a key without a value", (w) => w.transform(w.record(w.unknown), Object.keys), { [CARD]: null }, ["a.*"]],
    [
      "a mask of a converted number",
      (w) => w.transform(w.transform(w.string, Number), Number.isInteger),
      `${PIN}`,
      ["a"],
    ],
    [
      "a mask of a converted date",
      (w) => w.transform(w.object({ born: w.transform(w.string, (text) => new Date(text)) }), () => ({ age: 30 })),
      { born: "1997-01-01" },
      ["a.born"],
    ],
  ])("rejects %s", (_, make, a, fields) => expectRejected(field(make), { a }, fields));

  it("rejects a transform of the whole value", () => {
    const whole = (make) => build((w) => w.transform(make(w), stars));
    expectRejected(build(hashed), CARD, [""]);
    expectRejected(
      whole((w) => w.double),
      PIN,
      [""],
    );
    expectRejected(
      whole((w) => w.object({ pin: w.double, isIll: w.boolean })),
      { pin: PIN, isIll: true },
      ["pin", "isIll"],
    );
    expectRejected(
      whole((w) => w.array(w.object({ pin: w.double }))),
      [{ pin: PIN }],
      ["[].pin"],
    );
  });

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
    ["a number in another spelling", (w) => w.transform(w.string, Number), "012.50"],
    ["a long text as a bigint", (w) => w.transform(w.string, BigInt), `${CARD}111`],
    ["a bigint as a number", (w) => w.transform(w.bigint, Number), 3n],
    ["a Date from a number", (w) => w.transform(w.double, (seconds) => new Date(seconds * 1000)), 3],
    ["a Date from an object", (w) => w.transform(w.object({ ms: w.double }), ({ ms }) => new Date(ms)), { ms: 3 }],
    ["a stored rounding", (w) => w.transform(w.double, Math.round), 2.4],
    [
      "values of each type beside a conversion",
      (w) => w.object({ n: w.transform(w.string, Number), b: w.boolean, c: w.bigint, d: w.date, e: w.bytes }),
      { n: "3", b: true, c: 5n, d: new Date(7), e: new Uint8Array([9]) },
    ],
    ["a Date", (w) => w.transform(w.string, (text) => new Date(+text)), "3"],
    ["a URL", (w) => w.array(w.transform(w.string, (text) => new URL(text))), ["http://localhost"]],
    ["a stored mask", (w) => w.transform(w.string, mask), CARD],
    ["an added field", (w) => w.transform(login(w), (data) => ({ ...data, size: 1 })), LOGIN],
    ["a default", (w) => w.object({ name: w.string, b: w.defaulted(w.string) }), { name: "ann" }],
  ])("accepts %s", (_, make, a) => expectDelivered(field(make), { a }));

  it("rejects a URL that drops a part of its input", () => {
    const cleaned = (w) => w.transform(w.string, cleanUrl);
    const parsed = (w) => w.transform(w.string, (text) => new URL(text));
    const chained = (w) => w.transform(parsed(w), cleanUrl);
    for (const make of [cleaned, chained]) expectRejected(field(make), { a: LINK }, ["a"]);
    expectRejected(build(cleaned), LINK, [""]);
    expectDelivered(field(cleaned), { a: "https://example.com/reset" });
  });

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
      field((w) => w.transform(w.transform(w.string, Number), (ms) => new Date(ms))),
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
    [z.number().overwrite((n) => n * 100), PIN, ["a"]],
    [z.preprocess((n) => n * 100, z.number()), PIN, ["a"]],
    [z.any().transform((flag) => !flag), true, ["a"]],
    [z.number().transform(stars).catch(""), PIN, ["a"]],
  ])("keeps no input of zod (%#)", (a, value, fields) => {
    if (fields) expectRejected(z.object({ a }), { a: value }, fields);
    else expect(payloadOf(z.object({ a }), { a: value })).toEqual({ a: { b: true } });
  });

  it("keeps no input of other libraries", () => {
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
    expectRejected(foreign(z.object({ a: z.number().transform((n) => -n) })), { a: PIN }, ["*"]);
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

  it("judges each field of a struct that has a default", () => {
    const withDefault = (fields) =>
      E4.toStandardSchemaV1(E4.Struct({ a: E4.Struct(fields).pipe(E4.withDecodingDefault(succeed({}))) }));
    const fields = { n: E4.Number, at: E4.DateFromMillis, count: E4.FiniteFromString };
    const a = { n: 1, at: 5, count: "3" };
    expectDelivered(withDefault(fields), { a });
    expectRejected(withDefault({ ...fields, card: text4(hash) }), { a: { ...a, card: CARD } }, ["a.card"]);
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

describe("a codec", () => {
  const typebox = (from, decode) => {
    const schema = Type.Object({ a: Type.Decode(from, decode) });
    const validate = (value) =>
      Check(schema, value) ? { value: Decode(schema, value) } : { issues: [{ message: "invalid" }] };
    return { "~standard": { version: 1, vendor: "typebox", validate, jsonSchema: { input: () => ({ ...schema }) } } };
  };
  const zod = (from, decode, encode) => z.object({ a: z.codec(from, z.any(), { decode, encode }) });
  const encrypt = (n) => `key:${n ^ 0xfffff}`;

  it("converts to a date or an equal number", () => {
    expectDelivered(
      zod(z.number(), (ms) => new Date(ms), Number),
      { a: 5 },
    );
    expectDelivered(zod(z.string(), Number, String), { a: "5" });
    expectDelivered(
      typebox(Type.Number(), (ms) => new Date(ms)),
      { a: 5 },
    );
    expectDelivered(typebox(Type.String(), Number), { a: "5" });
  });

  it("keeps no other input, even if its encoder can restore it", () => {
    expectRejected(
      zod(z.number(), encrypt, (text) => text.slice(4) ^ 0xfffff),
      { a: PIN },
      ["a"],
    );
    expectRejected(z.object({ a: z.stringbool() }), { a: "true" }, ["a"]);
    expectRejected(typebox(Type.Number(), encrypt), { a: PIN }, ["a"]);
    expectRejected(
      typebox(Type.Boolean(), (flag) => !flag),
      { a: true },
      ["a"],
    );
  });
});

it.each([
  { definition: { type: "record", name: "Card", fields: [{ name: "pin", type: "int" }] } },
  { definition: false },
  { dialect: "java" },
  { dialect: "python" },
  { validateReceived: false },
])("rejects a masked number with %j", (options) => {
  const validator = z.object({ pin: z.int32().transform(stars) });
  const attempt = () => payloadOf(validator, { pin: PIN }, options);
  expect(attempt).toThrow(/^pin would be stored/);
  expect(attempt).not.toThrow("1111");
  expect(payloadOf(validator, { pin: PIN }, { ...options, storeInput: ["pin"] })).toEqual({ pin: PIN });
});

it("survives a result whose getter throws", () => {
  const get = () => expect.unreachable();
  const withGetter = (value) => Object.defineProperty({ ...value }, "a", { get });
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

  it.each(["ids[]", "a.b", "*"])("takes the name that the error shows for the key %j", (key) => {
    expectRejected(z.object({ [key]: hashed }), { [key]: CARD }, [key]);
  });

  it.each(["a", [1], null, true])("rejects %j", (storeInput) => {
    expect(() => jsonSchema(validator, { storeInput })).toThrow("storeInput must be an array of field names");
  });
});

describe("send", () => {
  const schema = jsonSchema(z.object({ password: z.string().transform(hash), pin: z.number().transform(stars) }));
  const login = { password: CARD, pin: PIN };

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
    using logged = vi.spyOn(Logger.prototype, "error").mockReturnValue();
    const nest = new ClientPulsar({ client: s.client });
    for (const send of [
      () => s.client.send(topic, value),
      () => producer.send({ value }),
      () => lastValueFrom(of({ value }).pipe(sendTo(producer))),
      () => lastValueFrom(nest.emit(topic, value)),
    ]) {
      const error = await send().catch(same);
      expect(error.code).toBe("SchemaEncoding");
      expect(error.message).toMatch(
        /password, pin would be stored .* before send, or .*storeInput: \["password","pin"\]/,
      );
      expect(error.message).not.toContain("1111");
    }
    await nest.close();
    expect(String(logged.mock.calls)).not.toContain("1111");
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

it("rejects a list that valibot's union would empty, because an object without required fields takes it", () => {
  const [options, list] = [v.object({ note: v.optional(v.string()) }), v.array(v.string())];
  expect(v.parse(v.union([options, list]), ["a"])).toEqual({});
  expect(() => jsonSchema(v.union([options, list])).encode(["a"])).toThrow("would be stored as the input");
  const schema = jsonSchema(v.union([list, options]));
  expect(schema.decode(schema.encode(["a"]))).toEqual(["a"]);
});

it("rejects a URL that drops a part of another URL, or of the input of a hidden part", () => {
  const either = z.union([z.string(), z.instanceof(URL)]).transform(cleanUrl);
  expectRejected(z.object({ a: either }), { a: new URL(LINK) }, ["a"]);
  expectRejected(z.object({ a: z.preprocess(cleanUrl, z.instanceof(URL)) }), { a: LINK }, ["a"]);
});
