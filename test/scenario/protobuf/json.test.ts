// @bufbuild/protobuf judges what the standard JSON of a whole message means.
import { createRegistry, fromJson, toBinary } from "@bufbuild/protobuf";
import { protobufFormat, protobufJsonSchema } from "@pulsewire/client/protobuf-es";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { OrderSchema } from "./gen/order_pb.ts";

const schema = protobufJsonSchema(OrderSchema);
const plain = protobufFormat().reader(schema.info);
const registry = createRegistry(OrderSchema, ...OrderSchema.file.dependencies);

function expectStandard(json): void {
  const bytes = Buffer.from(toBinary(OrderSchema, fromJson(OrderSchema, json, { registry })));
  for (const form of [json, schema.decode(bytes), plain.decode(bytes)]) expect(schema.encode(form)).toEqual(bytes);
}

it.each([
  { order_id: "a", cents: "-9007199254740993", status: 1, note: "" },
  { orderId: null, coins: "1e3", card: null, remark: "b", prices: { "-1": "NaN" } },
  { hash: "AAE", parts: [{ hash: "-_8" }] },
  { at: "2026-01-02T03:04:05.123456789+02:00", took: "-0.5s", mask: "user.displayName,photo", limit: "0" },
  { at: "0001-01-01T00:00:00Z", extra: {}, values: [null, {}, [], "a"] },
  { extra: { fields: { name: "a" } }, values: [{ stringValue: 1 }] },
  { extra: { a: { stringValue: "only a key" } } },
  { any: { "@type": "type.googleapis.com/shop.Order", at: "1969-12-31T23:59:59.5Z" } },
  { any: { "@type": "type.googleapis.com/google.protobuf.Duration", value: "3s" } },
  { any: { "@type": "type.googleapis.com/google.protobuf.Struct", value: { a: 1 } } },
  { any: { "@type": "type.googleapis.com/google.protobuf.BoolValue", value: true } },
])("encodes %j as the standard says, and its own forms to the same bytes", expectStandard);

it("stores any JSON in a Struct and in a Value", async () => {
  const check = (json): void => expectStandard({ extra: { json }, values: [json] });
  await fc.assert(fc.property(fc.jsonValue({ maxDepth: 4 }), check), { seed: 1 });
});

it("returns a timestamp as text if it has one", () => {
  const shown = (at): unknown => schema.decode(schema.encode({ at })).at;
  expect(shown({ seconds: 1, nanos: 5 })).toBe("1970-01-01T00:00:01.000000005Z");
  expect(shown({ nanos: -1 })).toEqual({ seconds: 0n, nanos: -1 });
});

it.each([
  [{ parts: [{ at: "2026-02-30T00:00:00Z" }] }, "parts.0.at must be a time such as"],
  [{ at: "2026-01-01" }, "at must be a time such as"],
  [{ took: "1s500ms" }, "took must be a duration"],
  [{ limit: 1.5 }, "limit.value must be a whole number"],
  [{ extra: [] }, "extra must be an object"],
  [{ extra: { id: 2n ** 53n + 1n } }, "extra.id must be a string, or a number that a double can hold"],
  [{ order_id: "a", orderId: "b" }, "orderId is given twice"],
  [{ hash: "hello" }, "hash must be"],
  [JSON.parse('{"__proto__":1}'), "__proto__ is not a field"],
  [JSON.parse(`{"values":${"[".repeat(200)}${"]".repeat(200)}}`), "more than 100 levels"],
])("rejects JSON that does not fit, with its field (%#)", (json, reason) => {
  expect(() => schema.encode(json)).toThrow(reason);
});
