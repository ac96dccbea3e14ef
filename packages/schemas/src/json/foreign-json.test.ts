// Writes values as Java's and Python's clients do, and compares their translation with the values.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseAvro } from "../parse.ts";
import { ForeignJson } from "./foreign-json.ts";
import { timeFromJava, timeToJava } from "./java-times.ts";
import { NumberText } from "./json.ts";
import { jsonTypeOf } from "./json-dialect.ts";

const MS = 1_000_000n;
const DAY_MS = 86_400_000;
const times = fc.oneof(
  fc.constantFrom(0, 1, -1, -1000, 60_000, 951_782_400_000, -62_135_596_800_000),
  fc.integer({ min: -4e12, max: 4e12 }),
);

it("reads a time in each of Java's forms, writes it in one of them, and rejects parts out of range", async () => {
  const property = fc.property(times, fc.constantFrom(1n, 1000n, MS), (ms, unit) => {
    const iso = new Date(ms).toISOString();
    const parts = iso.match(/\d+/g).map((part, i) => Number(part) * (i === 6 ? 1e6 : 1));
    // Jackson leaves out the seconds and nanoseconds that are 0.
    const short = parts.slice(0, parts[6] ? 7 : parts[5] ? 6 : 5);
    const seconds = Math.floor(ms / 1000);
    const number = `${seconds}.${iso.slice(20, 23)}`;
    const east = new Date(ms + 7_200_000).toISOString().slice(0, -1);
    const zoned = ["+02", " +0200", "+02:00[Europe/Riga]", "0000009+02:00"].map((zone) => east + zone);
    const written = ms < 0 && ms % 1000 !== 0 ? expect.any(String) : new NumberText(`${number}000000`);
    const days = Math.floor(ms / DAY_MS);
    const inUnit = (ms) => (BigInt(ms) * MS) / unit;
    for (const [type, units, forms, own] of [
      [
        { kind: "timestamp", unit },
        inUnit(ms),
        [ms, new NumberText(number), iso, iso.replace("T", " "), ...zoned],
        written,
      ],
      [{ kind: "local-timestamp", unit }, inUnit(ms), [short, iso.slice(0, -1)], parts],
      [{ kind: "time", unit }, inUnit(ms - days * DAY_MS), [short.slice(3), iso.slice(11, -1)], parts.slice(3)],
      [{ kind: "date", unit: BigInt(DAY_MS) * MS }, BigInt(days), [iso.slice(0, 10)], parts.slice(0, 3)],
    ]) {
      const json = timeToJava(type, units);
      expect(json).toEqual(own);
      const wrong = Array.isArray(json)
        ? [
            [...json, 0],
            json.slice(0, 1),
            json.with(-1, -1),
            json.with(1, 60),
            json.with(-1, 1e9),
            json.with(0, 0.5),
            ms,
          ]
        : [parts];
      expect([json, ...forms, ...wrong].map((form) => timeFromJava(type, form, true))).toEqual([
        ...[json, ...forms].map(() => units),
        ...wrong.map(() => undefined),
      ]);
    }
    const ofOthers = [ms, new NumberText(number), new NumberText(`${number}000000`)];
    expect(ofOthers.map((form) => timeFromJava({ kind: "timestamp", unit }, form, false))).toEqual([
      undefined,
      undefined,
      inUnit(ms),
    ]);
    expect([-1, DAY_MS].map((ms) => timeToJava({ kind: "time", unit }, inUnit(ms)))).toEqual([undefined, undefined]);
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
});

const record = (name, fields) => ({
  ...{ type: "record", name },
  fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
});
const typeOf = (definition, dialect) => jsonTypeOf(parseAvro(JSON.stringify(definition)), dialect);
const ENUM = { type: "enum", name: "E", symbols: ["A", "B"], default: "B" };

/** The dialect, the type, the written JSON, its translation, and the writer's type if it differs. */
const FORMS = [
  ["java", { type: "long", logicalType: "timestamp-millis" }, "1.002000000", 1002],
  ["java", { type: "long", logicalType: "timestamp-micros" }, "2", 2000],
  ["plain", { type: "long", logicalType: "timestamp-micros" }, "2", 2],
  ["java", { type: "string", "java-class": "java.math.BigDecimal" }, "1.10", "1.10"],
  ["java", { type: "bytes", logicalType: "decimal", precision: 4 }, "1234", new NumberText("1234")],
  ["java", "int", '"-7"', -7],
  ["java", "int", '"2147483648"', "2147483648"],
  ["java", "long", '"9007199254740993"', 9_007_199_254_740_993n],
  ["java", "double", '"1e-7"', 1e-7],
  ["java", "float", '"1e39"', "1e39"],
  ["java", "boolean", "0", false],
  ["java", "boolean", '"true"', true],
  ["python", "int", '"-7"', "-7"],
  ["java", { type: "array", items: "int" }, '["1",2]', [1, 2]],
  ["java", ENUM, '"C"', "B", { ...ENUM, symbols: ["A", "B", "C"] }],
  ["java", ENUM, '"A"', "A"],
  [
    "java",
    record("N", { orderId: "int", isPaid: "boolean" }),
    '{"order_id":"1","paid":1}',
    { orderId: 1, isPaid: true },
  ],
  ["plain", record("N", { orderId: "int" }), '{"order_id":1}', { order_id: 1 }],
  ["java", record("N", { a: "int" }), '{"a":1,"b":2,"c":3}', { a: 1, c: 3 }, record("N", { a: "int", b: "int" })],
  ["java", "bytes", '"w6k="', "w6k="],
  ["python", "bytes", '"é"', "w6k="],
  ["plain", "bytes", '"é"', "w6k=", "string"],
  ["plain", "string", '"w6k="', "é", "bytes"],
  ["python", "string", '"w6k="', "w6k=", "bytes"],
];
/** How a type, its JSON and its value appear within another type. */
const PLACES = [
  [(type) => type, (json) => json, (value) => value],
  [(type) => ["null", type], (json) => json, (value) => value],
  [(items) => ({ type: "array", items }), (json) => `[${json},null]`, (value) => [value, null]],
  [(values) => ({ type: "map", values }), (json) => `{"":${json}}`, (value) => ({ "": value })],
  [(v) => ["string", record("X", { x: "int" }), record("Y", { v })], (json) => `{"v":${json}}`, (v) => ({ v })],
];

it("translates each form of a dialect wherever it is nested", () => {
  const found = FORMS.flatMap(([dialect, type, json, , writer]) =>
    PLACES.map(([within, written]) => {
      const [own, other] = [type, writer].map((one) => one && typeOf(record("R", { a: within(one) }), dialect));
      const foreign = new ForeignJson(own, dialect, other);
      return foreign.read(`{"a":${written(json)}}`, { values: true, names: "defined" }).json.a;
    }),
  );
  expect(found).toEqual(FORMS.flatMap(([, , , value]) => PLACES.map(([, , within]) => within(value))));
});

it("skips the translation only for a text that means the same without it", () => {
  const instant = { type: "long", logicalType: "timestamp-millis" };
  const cases = [
    [true, "java", "int", '{"a":1}'],
    [false, "java", instant, '{"a":1}'],
    [true, undefined, instant, '{"a":1}'],
    [false, undefined, instant, '{"a":1.000000000}'],
    [true, undefined, "double", '{"a":1.000000000}'],
    [true, undefined, "string", '{"a":"NaN"}'],
    [false, undefined, "double", '{\n "a": NaN\n}'],
    [true, "python", "double", '{"a":1}'],
    [false, "plain", "string", '{"a":""}', "bytes"],
    [true, "plain", "bytes", '{"a":""}'],
  ];
  const isLiteral = ([, dialect, type, text, writer]) => {
    const [own, other] = [type, writer].map((a) => a && typeOf(record("R", { a }), dialect));
    return new ForeignJson(own, dialect, other).isLiteral(text);
  };
  expect(cases.map(isLiteral)).toEqual(cases.map(([expected]) => expected));
});
