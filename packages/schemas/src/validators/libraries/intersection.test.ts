import { expect, it } from "vitest";
import { intersection } from "./intersection.ts";

const resolved = (shape) => (shape.kind === "union" && shape.members.length === 1 ? resolved(shape.members[0]) : shape);
const field = (name, presence, kind = "string") => ({ name, presence, shape: { kind } });
const pairsOf = (items) => items.flatMap((a, i) => items.map((b, j) => [a, b, items[Math.min(i, j)]]));

it.each(pairsOf(["required", "defaulted", "optional"]))("a field that is %s and %s is %s", (left, right, both) => {
  const { fields } = resolved(
    intersection([
      { kind: "object", fields: [field("a", right), field("shared", left)] },
      { kind: "object", fields: [field("shared", right), field("b", left)] },
    ]),
  );
  expect(Object.fromEntries(fields.map(({ name, presence }) => [name, presence]))).toEqual({
    a: right,
    shared: both,
    b: left,
  });
});

it.each(pairsOf(["int", "long", "double"]))("a number that is %s and %s is %s", (left, right, both) => {
  expect(resolved(intersection([{ kind: left }, { kind: right }]))).toEqual({ kind: both });
});

it.each([
  [["a", "b"], ["b", "c"], { kind: "string", values: ["b"] }],
  [undefined, ["b"], { kind: "string", values: ["b"] }],
  [["a"], undefined, { kind: "string", values: ["a"] }],
  [["a"], ["c"], { kind: "union", members: [] }],
])("the values %j and %j leave %j", (left, right, both) => {
  expect(resolved(intersection([left, right].map((values) => ({ kind: "string", values }))))).toMatchObject(both);
});
