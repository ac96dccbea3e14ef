import { jsonSchema } from "@pulsewire/client";
import { type } from "arktype";
import * as E from "effect/Schema";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { z } from "zod";

class Money {
  #cents = 1999;
  get cents() {
    return this.#cents;
  }
}
class Ping {}
class Point {
  x = 1;
}

const withUnknown = (fields) => z.object({ a: z.unknown(), ...fields });
const same = (value) => value;

describe.each([
  ["z.unknown()", withUnknown({})],
  ["z.any() without a definition", z.object({ a: z.any() }), { definition: false }],
  ["z.custom()", z.object({ a: z.custom() })],
  ["an unknown key of a loose object", z.looseObject({})],
  ["a record of unknown values", z.record(z.string(), z.unknown())],
  ["z.unknown() beside a Set", withUnknown({ b: z.set(z.string()).optional() })],
  ["z.unknown() beside a union with a Date", withUnknown({ b: z.union([z.date(), z.number()]).optional() })],
  ["z.unknown() beside a default", withUnknown({ b: z.number().default(1) })],
  ["z.unknown() inside a transform", withUnknown({}).transform(same)],
  ["valibot's unknown", v.object({ a: v.unknown() })],
  ["arktype's unknown", type({ a: "unknown" })],
  ["arktype's unknown beside a default", type({ a: "unknown", b: "number = 1" })],
  ["arktype's unknown beside a morph", type({ a: "unknown", id: "string.trim" })],
  ["an unknown key in arktype", type({ "b?": "string" })],
  ["Effect's Unknown", E.toStandardSchemaV1(E.Struct({ a: E.Unknown }))],
])("%s", (_, validator, options) => {
  const schema = jsonSchema(validator, options);

  it("rejects what plain JSON rejects", () => {
    const values = [new Money(), [{ b: new Money() }], Object.assign(new Point(), { b: new Money() })];
    for (const a of [...values, new Set([1]), new Error("x"), Buffer.from("a"), new Float32Array(1), Number.NaN]) {
      expect(() => jsonSchema().encode({ a })).toThrow(/^a\b/);
      expect(() => schema.encode({ id: " 7", a }), String(a)).toThrow();
    }
  });

  it("sends instances whose fields JSON can see", () => {
    const a = [new Ping(), new Point(), Object.create(null), { constructor: 1 }];
    expect(schema.decode(schema.encode({ id: " 7", a })).a).toEqual([{}, { x: 1 }, {}, { constructor: 1 }]);
  });
});
