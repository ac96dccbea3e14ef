import { expect, it } from "vitest";
import { eventChecker } from "./event-checker.ts";
import { eventProperties, eventsIn, recordedEvent } from "./events.ts";

const text = (...values) => ({ kind: "string", ...(values.length > 0 && { values }) });
const object = (fields) => ({
  kind: "object",
  fields: Object.entries(fields).map(([name, shape]) => ({
    name,
    shape,
    presence: name === "note" ? "optional" : "required",
  })),
});
const union = (...members) => ({ kind: "union", members });
const number = { kind: "double" };
const line = union(object({ kind: text("item"), sku: text() }), object({ kind: text("fee"), amount: number }));
const shape = union(
  object({ type: text("placed"), lines: { kind: "array", items: line }, note: text() }),
  object({ type: text("paid"), ref: number }),
  object({ type: text("lost"), ref: text() }),
);
const check = eventChecker("{}", eventProperties(eventsIn(shape), recordedEvent));

it.each([
  { type: "paid", ref: 1, lines: null },
  { type: "lost", ref: "a" },
  { type: "placed", lines: [{ kind: "fee", amount: 2 }], note: null },
  { type: "added since" },
])("accepts %j", (value) => {
  expect(() => check(JSON.stringify(value))).not.toThrow();
});

it.each([
  [{ type: "paid" }, "ref is missing"],
  [{ type: "paid", ref: null }, 'ref must be "double", not null'],
  [{ type: "paid", ref: "a" }, 'ref must be "double"'],
  [{ type: null, ref: 1 }, "type is missing"],
  [{ type: "placed", lines: [{ kind: "item", sku: "a" }, { kind: "fee" }] }, "lines.1.amount is missing"],
  [{ type: "placed", lines: [{ sku: "a" }] }, "lines.0.kind is missing"],
])("rejects %j", (value, reason) => {
  expect(() => check(JSON.stringify(value))).toThrow(reason);
});

it.each(["[]", "{", "[1]", '[{"tags":{"a":1}}]'])("checks nothing if the property is %s", (events) => {
  expect(eventChecker("{}", { "pulsewire.events": events })).toBeUndefined();
});
