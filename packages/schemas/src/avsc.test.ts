// Compares the parser, the codec and the check of compatibility with the library avsc, for generated definitions.
import avsc from "avsc";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type AvroType, branchName, namedTypes } from "./avro-type.ts";
import { choice, field, parse, record } from "./definition-fixture.ts";
import { parseJson } from "./json/json.ts";
import { readProblems } from "./read-problems.ts";
import { encodeAvroJson } from "./standard-json.ts";
import { decodeAvro, encodeAvro, jsonForm } from "./written-notation.ts";

const PRIMITIVES = ["null", "boolean", "int", "long", "float", "double", "bytes", "string"];
const RUNS = { seed: 1, numRuns: import.meta.env.MODE === "long" ? 250 : 25 };

/** Lets avsc write all 64 bits. */
const LONG = avsc.types.LongType.__with({
  fromBuffer: (bytes: Buffer) => bytes.readBigInt64LE(),
  toBuffer: (value: bigint) => Buffer.from(BigInt64Array.of(value).buffer),
  fromJSON: BigInt,
  toJSON: Number,
  isValid: (value: unknown) => typeof value === "bigint",
  compare: (a: bigint, b: bigint) => Number(a - b),
});

function typeInAvsc(definition: unknown): avsc.Type {
  return avsc.Type.forSchema(definition as avsc.Schema, { wrapUnions: true, registry: { long: LONG } });
}

type Draw = fc.GeneratorValue;

const pick = <T>(draw: Draw, from: readonly T[]): T => from[draw(fc.nat, from.length - 1)] as T;
const some = <T>(draw: Draw, make: (i: number) => T): T[] => Array.from({ length: draw(fc.nat, 3) }, (_, i) => make(i));

/** Draws a definition in which unions are often ambiguous, and short names exist in several namespaces. */
function drawDefinition(draw: Draw): unknown {
  const defined: string[] = [];
  const named = (enclosing: string): { written: string; full: string } | undefined => {
    const written = pick(draw, ["A", "B", "C", "x.A", "x.B", "y.A"]);
    const full = written.includes(".") ? written : `${enclosing}.${written}`;
    return defined.includes(full) ? undefined : { written, full };
  };
  const single = (namespace: string, depth: number): [key: string, type: unknown] => {
    const kind =
      depth > 3
        ? "simple"
        : pick(draw, ["simple", "simple", "record", "record", "enum", "fixed", "array", "map", "known"]);
    if (kind === "array") return [kind, { type: kind, items: any(namespace, depth + 1) }];
    if (kind === "map") return [kind, { type: kind, values: any(namespace, depth + 1) }];
    const known = kind === "known" && defined.length > 0 ? pick(draw, defined) : undefined;
    // A reference can be recursive, so it stands in an array, which can be empty.
    if (known !== undefined) return ["array", { type: "array", items: known.replace(`${namespace}.`, "") }];
    const name = kind === "simple" || kind === "known" ? undefined : named(namespace);
    if (name === undefined) return Array(2).fill(pick(draw, PRIMITIVES)) as [string, string];
    defined.push(name.full);
    if (kind === "enum") return [name.full, choice(name.written, "ff", "NaN", "A")];
    if (kind === "fixed") return [name.full, { type: kind, name: name.written, size: 1 }];
    const [inner = ""] = name.full.split(".");
    return [
      name.full,
      record(name.written, ...some(draw, (i) => field(["a", "int", "map"][i] ?? "", any(inner, depth + 1)))),
    ];
  };
  const any = (namespace: string, depth: number): unknown => {
    if (draw(fc.boolean)) return single(namespace, depth)[1];
    const branches = new Map<string, unknown>();
    for (let i = 1 + draw(fc.nat, 4); i > 0; i--) {
      const before = defined.length;
      const [key, type] = single(namespace, depth);
      if (branches.has(key)) defined.length = before;
      else branches.set(key, type);
    }
    return [...branches.values()];
  };
  return record("x.Root", field("a", any("x", 0)), field("b", any("x", 0)));
}

/** Draws a value in the form of avsc, where each union names its branch. */
function drawValue(draw: Draw, type: AvroType, depth: number): unknown {
  const items = (of: AvroType): unknown[] => (depth > 6 ? [] : some(draw, () => drawValue(draw, of, depth + 1)));
  switch (type.kind) {
    case "null":
      return null;
    case "boolean":
      return draw(fc.boolean);
    case "int":
      return pick(draw, [0, -1, 2 ** 31 - 1, -(2 ** 31), draw(fc.integer)]);
    case "long":
      return pick(draw, [1n, 2n ** 53n + 1n, 2n ** 63n - 1n, -(2n ** 63n), BigInt.asIntN(64, draw(fc.bigInt))]);
    case "float":
    case "double":
      return pick(draw, [1, -0, 0.1, 1e18, Number.NaN, Number.NEGATIVE_INFINITY, draw(fc.float)]);
    case "string":
      return pick(draw, ["ff", "12", "NaN", "A", "\ufeffü😀", draw(fc.string)]);
    case "bytes":
    case "fixed":
      return Buffer.from(type.kind === "fixed" ? [pick(draw, [0x12, 0xff])] : some(draw, () => 0x12));
    case "enum":
      return pick(draw, type.symbols);
    case "array":
      return items(type.items);
    case "map":
      return Object.fromEntries(items(type.values).map((item) => [pick(draw, ["a", "int", "map", "x.A"]), item]));
    case "record":
      return Object.fromEntries(type.fields.map((f) => [f.name, drawValue(draw, f.type, depth + 1)]));
    case "union": {
      const branch = pick(draw, type.branches);
      return branch.kind === "null" ? null : { [branchName(branch)]: drawValue(draw, branch, depth) };
    }
  }
}

test("writes the bytes of avsc again for the value that it decodes from them, also after a trip through JSON", async () => {
  const property = fc.property(fc.gen(), (draw) => {
    const definition = drawDefinition(draw);
    const type = parse(definition);
    const data = new Uint8Array(typeInAvsc(definition).toBuffer(drawValue(draw, type, 0)));
    const value = decodeAvro(type, data);
    expect(encodeAvro(type, value)).toEqual(data);
    expect(encodeAvro(type, parseJson(JSON.stringify(value, (_, part) => jsonForm(part))))).toEqual(data);
  });
  await fc.assert(property, RUNS);
});

test("writes the bytes of avsc for the standard JSON of avsc", async () => {
  const property = fc.property(fc.gen(), (draw) => {
    // The wrapped note shows that the value is standard JSON, also if all its bytes look hexadecimal.
    const definition = record("Noted", field("note", ["null", "string"]), field("root", drawDefinition(draw)));
    const type = parse(definition);
    const judge = typeInAvsc(definition);
    const text = judge.toString({ ...(drawValue(draw, type, 0) as object), note: { string: "a" } });
    // avsc writes null for NaN and the infinities, and rounds large longs.
    fc.pre(!/"(float|double)"/.test(JSON.stringify(definition)) && !/\d{16}/.test(text));
    expect(encodeAvroJson(type, text)).toEqual(new Uint8Array(judge.toBuffer(judge.fromString(text))));
  });
  await fc.assert(property, RUNS);
});

test("decodes the values that avsc encodes", async () => {
  /** Removes the names of branches, and gives numbers and bytes one form. */
  const bare = (type: AvroType, value: unknown, written: unknown): unknown => {
    const parts = value as Record<string, unknown>;
    const sent = written as Record<string, unknown>;
    if (type.kind === "union") {
      const [name = "null"] = Object.keys(sent ?? {});
      const branch = type.branches.find((b) => branchName(b) === name) as AvroType;
      const isWrapped = value === written || JSON.stringify(Object.keys(parts ?? {})) === `["${name}"]`;
      return written === null ? value : bare(branch, isWrapped ? parts[name] : value, sent[name]);
    }
    if (type.kind === "record") return type.fields.map((f) => bare(f.type, parts[f.name], sent[f.name]));
    if (type.kind === "array" || type.kind === "map") {
      const item = type.kind === "array" ? type.items : type.values;
      return Object.keys(sent).map((key) => bare(item, parts[key], sent[key]));
    }
    return String(jsonForm(type.kind === "float" ? Math.fround(value as number) : value));
  };
  const property = fc.property(fc.gen(), (draw) => {
    const definition = drawDefinition(draw);
    // With the key "map", a map could not be told from the name of its branch here.
    fc.pre(!JSON.stringify(definition).includes('"values"'));
    const type = parse(definition);
    const written = drawValue(draw, type, 0);
    const value = decodeAvro(type, typeInAvsc(definition).toBuffer(written));
    expect(bare(type, value, written)).toEqual(bare(type, written, written));
  });
  await fc.assert(property, RUNS);
});

test("finds the same full names as avsc", async () => {
  const property = fc.property(fc.gen(), (draw) => {
    const definition = drawDefinition(draw);
    const registry: Record<string, avsc.Type> = {};
    avsc.Type.forSchema(definition as avsc.Schema, { registry, wrapUnions: true });
    const names = namedTypes(parse(definition)).map(branchName);
    expect(names.sort()).toEqual(
      Object.keys(registry)
        .filter((name) => name.includes("."))
        .sort(),
    );
  });
  await fc.assert(property, RUNS);
});

test("agrees with avsc on which changes of a field's primitive types are readable", async () => {
  const type = fc.oneof(
    fc.constantFrom(...PRIMITIVES),
    fc.shuffledSubarray(PRIMITIVES, { minLength: 1, maxLength: 4 }),
  );
  const property = fc.property(type, type, (readerType, writerType) => {
    const [reader, writer] = [readerType, writerType].map((items) => record("R", field("a", { type: "array", items })));
    const [r, w] = [reader, writer].map((d) => avsc.Type.forSchema(d as avsc.Schema, { wrapUnions: true }));
    const resolving = expect(() => r?.createResolver(w as avsc.Type));
    if (readProblems(parse(reader), parse(writer)).length === 0) resolving.not.toThrow();
    else resolving.toThrow();
  });
  const examples = PRIMITIVES.flatMap((reader) => PRIMITIVES.map((writer) => [reader, writer]));
  await fc.assert(property, { ...RUNS, examples, numRuns: examples.length + RUNS.numRuns });
});
