// Generates the module for a schema, runs it, and compares what it registers with the original.
import { stripTypeScriptTypes } from "node:module";
import * as client from "@pulsewire/client";
import * as avro from "@pulsewire/client/avro";
import * as protobuf from "@pulsewire/client/protobuf";
import * as fc from "fast-check";
import { parse } from "protobufjs";
import { expect, it, vi } from "vitest";
import { codecOf, PRIMITIVES } from "./codec.ts";
import { generatedModule } from "./generated-module.ts";
import { TopicKeys } from "./topic-keys.ts";

const ENTRIES = { client, "client/avro": avro, "client/protobuf": protobuf };

/** Returns the code for the definitions, and the schemas that it exports. */
async function generate(definitions: object[]): Promise<{ code: string; schemas: client.Schema<unknown>[] }> {
  const entries = definitions.map(async (definition, i) => {
    const codec = await codecOf({ definition }, { options: {}, warn: () => undefined });
    return { subject: `the topic t${i}`, names: [`t${i}`], codec, hasSchema: true };
  });
  const code = generatedModule(await Promise.all(entries), "client");
  return {
    code,
    schemas: evaluate(
      code,
      definitions.map((_, i) => `t${i}Schema`),
    ),
  };
}

/** Runs a generated module, and returns some of its constants. */
function evaluate(code: string, names: string[]) {
  const body = stripTypeScriptTypes(code)
    .replace(/^import (\{[^}]*\}) from ("[^"]*");/gm, "const $1 = entries[$2];")
    .replace(/^export /gm, "");
  return new Function("entries", `${body}\nreturn [${names}];`)(ENTRIES);
}

const registeredBy = ({ info }): object => ({
  type: info.type,
  schema: Buffer.from(info.schema).toString(),
  properties: info.properties,
});

const piece = fc.constantFrom(..."\"'\\`\n\r\t\0\u2028\ufeff\ud800ü", "*/", "e+", "x".repeat(50));
const text = fc.array(piece, { maxLength: 3 }).map((pieces) => pieces.join(""));
const real = fc.constantFrom(0.5, -1.5, 1e-7, -2.5e-300, 1e21, -1.5e300);
const name = fc.constantFrom("a", "ab", "", "1a", "a-b", "__proto__", "it's");

/** A type, the values of its defaults, and the type of a received value in TypeScript. */
type Kind = [type: unknown, defaults: fc.Arbitrary<unknown>, received: string];

const SCALARS: Kind[] = [
  ["boolean", fc.boolean(), "boolean"],
  ["int", fc.constantFrom(0, -1, 2 ** 31 - 1), "number"],
  ["long", fc.constantFrom(0, -1, 2 ** 53 - 1), "bigint"],
  ["double", real, "number"],
  ["string", text, "string"],
  ["bytes", fc.constantFrom("", "\0\u00ff"), "Uint8Array"],
];
const SHAPES: ((kind: Kind) => Kind)[] = [
  (kind) => kind,
  ([type, , code]) => [["null", type], fc.constant(null), `${code} | null`],
  ([items, values, code]) => [{ type: "array", items }, fc.array(values, { maxLength: 3 }), `${code}[]`],
  ([type, values, code]) => [{ type: "array", items: [type, "null"] }, fc.tuple(values), `(${code} | null)[]`],
  ([type, values, code]) => [{ type: "map", values: type }, fc.dictionary(name, values), `Record<string, ${code}>`],
];
const KINDS = SCALARS.flatMap((scalar) => SHAPES.map((shape) => shape(scalar)));

it.each(["AVRO", "JSON"])("generates the %s schema that a topic has, and the types of its fields", async (type) => {
  const fields = KINDS.map(([type, values], i) => {
    const parts = { name: fc.constant(`f${i}`), type: fc.constant(type), default: values, doc: text };
    return fc.record(parts, { requiredKeys: ["name", "type"] });
  });
  // A number beyond 2^53 fits no object, so its definition is written as a string.
  const largest = fc.constantFrom("1", "1", "1", "9007199254740993");
  const properties = fc.dictionary(name, text, { maxKeys: 2 });
  const property = fc.property(fc.tuple(...fields), largest, properties, async (fields, largest, properties) => {
    const schema = JSON.stringify({ type: "record", name: "Order", fields }).replace("{", `{"largest":${largest},`);
    const { code, schemas } = await generate([{ type, schema, properties }]);
    expect(registeredBy(schemas[0])).toEqual({ type, schema, properties });
    const members = (name: string): string[] =>
      code
        .split(`interface ${name} {`)[1]
        .split("\n}")[0]
        .match(/^ {2}f\d.*/gm);
    expect(members("Order")).toEqual(KINDS.map(([, , received], i) => `  f${i}: ${received};`));
    expect(members("OrderInput").map((line) => line.includes("?:"))).toEqual(fields.map((field) => "default" in field));
  });
  await fc.assert(property, { seed: 1, numRuns: 6 });
});

it("generates the schema of each primitive type, alone and in pairs", async () => {
  const types = [...PRIMITIVES.keys()];
  const registered = (type: string): string => (type === "NONE" ? "BYTES" : type);
  const { schemas } = await generate(types.map((type) => ({ type, schema: "", properties: {} })));
  expect(schemas.map(({ info }) => info?.type ?? "BYTES")).toEqual(types.map(registered));

  const part = fc.constantFrom(...types).map(registered);
  const pair = fc.record({
    "key.schema.type": part,
    "value.schema.type": part,
    "kv.encoding.type": fc.constantFrom("INLINE", "SEPARATED"),
  });
  const property = fc.property(fc.array(pair, { minLength: 3, maxLength: 3 }), async (all) => {
    const { schemas } = await generate(all.map((properties) => ({ type: "KEY_VALUE", schema: "", properties })));
    expect(schemas.map(({ info }) => info.properties)).toMatchObject(all);
  });
  await fc.assert(property, { seed: 1, numRuns: 3 });
});

it("generates the Protobuf schema that a topic has, and the types of its fields with each label", async () => {
  /** The type in Protobuf, and those of a received and of a sent value. */
  const types = [
    ...["double", "float", "int32", "uint32", "sint32", "fixed32", "sfixed32"].map((type) => [type, "number"]),
    ...["int64", "uint64", "sint64", "fixed64", "sfixed64"].map((type) => [type, "bigint", "bigint | number"]),
    ["bool", "boolean"],
    ["string", "string"],
    ["bytes", "Uint8Array"],
    ["State", "State | number"],
    ["Item", "Item", "ItemInput"],
  ];
  const list = (code) => (code.includes("|") ? `(${code})[]` : `${code}[]`);
  const map = (code) => `Record<string, ${code}>`;
  const fields = types.flatMap(([type, got, sent = got]) => [
    [`${type} $`, `: ${got}${type === "Item" ? " | null" : ""}`, sent],
    [`optional ${type} $`, `?: ${got}`, sent],
    [`repeated ${type} $`, `: ${list(got)}`, list(sent)],
    [`map<string, ${type}> $`, `: ${map(got)}`, map(sent)],
  ]);
  const lines = fields.map(([text], i) => `${text.replace("$", `f${i}`)} = ${i + 1};`);
  const { root } = parse(`syntax = "proto3"; package shop; enum State { NEW = 0; PAID = 5; }
    message Item { Item next = 1; } message Order { ${lines.join(" ")} }`);
  const definition = registeredBy(protobuf.protobufNativeSchema(root.lookupType("Order")));
  // Other clients lay out the same definition differently.
  const definitions = [definition, { ...definition, schema: JSON.stringify(JSON.parse(definition.schema), null, 1) }];
  const { code, schemas } = await generate(definitions);
  expect(schemas.map(registeredBy)).toEqual(definitions);
  const members = (name) =>
    code
      .split(`interface ${name} {`)[1]
      .split("\n}")[0]
      .match(/^ {2}f\d.*/gm);
  expect(members("Order")).toEqual(fields.map(([, got], i) => `  f${i}${got};`));
  expect(members("OrderInput")).toEqual(fields.map(([, , sent], i) => `  f${i}?: ${sent} | null | undefined;`));
  expect(code).toContain('type State = "NEW" | "PAID";');
});

it("exports definitions with the names, schemas and keys of their topics", async () => {
  const record = (name, fields) => ({
    ...{ type: "record", name },
    fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
  });
  const state = { type: "enum", name: "State", symbols: ["NEW"] };
  const customer = ["null", record("Customer", { id: "long" })];
  const order = record("Order", {
    a: "string",
    ab: "int",
    raw: "bytes",
    paid: "boolean",
    state,
    customer,
    n: ["null", "int"],
  });
  const definition = { type: "AVRO", schema: JSON.stringify(order), properties: {} };
  const codec = await codecOf({ definition }, { options: {}, warn: () => undefined });
  const value = { a: "", ab: 0, raw: Uint8Array.of(1), paid: false, state: "NEW", customer: { id: 2n ** 60n }, n: 7 };
  const keys = Object.entries({
    a: "",
    ab: "0",
    raw: value.raw,
    paid: "false",
    state: "NEW",
    "customer.id": `${2n ** 60n}`,
    n: "7",
  });
  const topics = keys.map((_, i) => `persistent://a/b/t${["", "=", "t", '"', "*", "é", "-1"][i]}`);
  const options = keys.map(([path], i) =>
    i === 0 ? path : `${topics[i].slice(13)}${i === 2 ? "-partition-1" : ""}=${path}`,
  );
  using warned = vi.spyOn(console, "error").mockReturnValue();
  const chosen = new TopicKeys(options, topics);
  const entries = topics.map((name, i) => {
    const definition = { name, key: chosen.codeFor(name, codec.sent) };
    return { subject: name, names: [`t${i}`], codec, hasSchema: true, definition };
  });
  const exported = evaluate(
    generatedModule(entries, "client"),
    topics.map((_, i) => `t${i}Topic`),
  );
  expect(exported.map(({ name, schema, key }) => [name, registeredBy(schema), key(value)])).toEqual(
    keys.map(([, key], i) => [topics[i], definition, key]),
  );
  expect(warned.mock.calls.map(([text]) => /the key (\S+) is optional/.exec(text)[1])).toEqual(["customer.id", "n"]);

  expect(new TopicKeys([], topics).codeFor(topics[0], codec.sent)).toBeUndefined();
  for (const [values, problem] of [
    [["customer"], "is neither a text nor a number"],
    [["payd"], "have no field payd. Did you mean paid?"],
    [["a.b"], "have no field a.b"],
    [["a", "ab"], "a topic can have only one key"],
    [["a/b/t=a", "a/b/t=ab"], "a/b/t can have only one key"],
    [["t=a"], "t is not one of the topics"],
  ])
    expect(() => new TopicKeys(values, topics).codeFor(topics[0], codec.sent)).toThrow(problem);
});
