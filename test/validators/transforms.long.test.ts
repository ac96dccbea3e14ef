import { jsonSchema, type StandardValidator } from "@pulsewire/client";
import * as E4 from "effect/Schema";
import * as E3 from "effect3/Schema";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { z as z3 } from "zod/v3";
import { LIBRARIES } from "./libraries.ts";
import { Secret } from "./model.ts";

const payloadOf = (validator: StandardValidator, value: unknown): unknown =>
  JSON.parse(new TextDecoder().decode(jsonSchema(validator).encode(value)!));

describe.each(LIBRARIES)("$name", ({ render }) => {
  const validator = render({
    kind: "object",
    fields: [{ name: "a", model: { kind: "escaped" }, presence: "required" }],
  });

  it("writes the input of a transform, even if its output would pass", () => {
    expect(payloadOf(validator, { a: "a%20b" })).toEqual({ a: "a%20b" });
  });

  it("reports the exception of a transform", () => {
    expect(() => payloadOf(validator, { a: "%" })).toThrow("URI malformed");
    expect(() => jsonSchema(validator).decode(Buffer.from('{"a":"%"}'))).toThrow("URI malformed");
  });
});

it("leaves no rejected promise if several transforms of zod 3 throw", () => {
  const text = z3.string().transform(decodeURIComponent);
  expect(() => payloadOf(z3.object({ a: text, b: text }), { a: "%", b: "%" })).toThrow("URI malformed");
});

it("keeps the keys that a hidden transform moves into a secret", () => {
  const validator = z.any().transform(({ code }) => ({ secret: new Secret(code) }));
  expect(payloadOf(validator, { code: "481516" })).toEqual({ code: "481516" });
});

it("calls a transform once, and writes no stripped key", () => {
  const seen: string[] = [];
  const validator = z.object({ a: z.string().transform((text) => `${seen.push(text)}`) });
  expect([payloadOf(validator, { a: "x", secret: 1 }), seen]).toEqual([{ a: "x" }, ["x"]]);
});

it.each([E3.standardSchemaV1(E3.Redacted(E3.String)), E4.toStandardSchemaV1(E4.RedactedFromValue(E4.String))])(
  "writes the content of Effect's secrets (%#)",
  (validator) => expect(payloadOf(validator, "481516")).toBe("481516"),
);

let count = 0;
it.each([
  z.string().transform((text) => text + count++),
  z.string().transform((text) => () => text),
  z.preprocess((text) => (text as string).split(","), z.array(z.string())),
  z.preprocess((text) => `${text}${count++}`, z.string()),
])("writes a computed default beside a result that cannot be read back (%#)", (a) => {
  const validator = z.object({ a, id: z.number().default(() => count++) });
  expect(payloadOf(validator, { a: "x", secret: 1 })).toEqual({ a: "x", id: expect.any(Number) });
});

it("writes the value that a transform computes for a missing field", () => {
  const id = z
    .number()
    .optional()
    .transform((given) => given ?? count++);
  expect(payloadOf(z.object({ id }), {})).toEqual({ id: expect.any(Number) });
});

it("sends an instance only if its JSON has its content", () => {
  class Id extends Secret {
    override toJSON(): string {
      return String(this.content);
    }
  }
  const either = (type: typeof Secret) =>
    z.object({ a: z.union([z.instanceof(type), z.string().transform((text) => new type(text))]) });
  expect(payloadOf(either(Id), { a: new Id("7") })).toEqual({ a: "7" });
  expect(() => payloadOf(either(Secret), { a: new Secret("7") })).toThrow("a would be received as another value");
});

it("names the versions and the wrapper that have the standard interface", () => {
  for (const old of [{ _def: {}, parse: String }, E3.String])
    expect(() => jsonSchema(old as never)).toThrow(/zod 3\.24.*valibot 1.*standardSchemaV1/);
});
