// Generates the module for a schema, runs it, and compares what it registers with the original.
import { stripTypeScriptTypes } from "node:module";
import * as client from "@pulsewire/client";
import * as avro from "@pulsewire/client/avro";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { codecOf, PRIMITIVES } from "./codec.ts";
import { generatedModule } from "./generated-module.ts";

const ENTRIES = { client, "client/avro": avro };

/** Returns the code for the definitions, and the schemas that it exports. */
async function generate(definitions: object[]): Promise<{ code: string; schemas: client.Schema<unknown>[] }> {
  const entries = definitions.map(async (definition, i) => {
    const codec = await codecOf({ definition }, { options: {}, warn: () => undefined });
    return { subject: `the topic t${i}`, names: [`t${i}`], codec, hasSchema: true };
  });
  const code = generatedModule(await Promise.all(entries), "client");
  const body = stripTypeScriptTypes(code)
    .replace(/^import (\{[^}]*\}) from ("[^"]*");/gm, "const $1 = entries[$2];")
    .replace(/^export /gm, "");
  const run = new Function("entries", `${body}\nreturn [${definitions.map((_, i) => `t${i}Schema`)}];`);
  return { code, schemas: run(ENTRIES) };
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
