import { expect, it } from "vitest";
import { rejectingStripped } from "./stripped-fields.ts";

const given = [
  { id: "z", at: { region: "eu" }, tenant: "t" },
  { id: "a", at: {}, tenant: "t" },
];
const [last, first] = given.map(({ id, at }) => ({ id, at: { ...at } }));

it.each([
  ["sorted", [first, last], [undefined, "eu"]],
  ["filtered", [first], [undefined]],
])("takes no optional field for a stripped one in an array that the validator has %s", (_, stored, regions) => {
  expect(rejectingStripped(stored, given).map(({ at }) => at.region)).toEqual(regions);
});

it("finds a stripped field in a sorted array, and beside a field named constructor", () => {
  expect(() => rejectingStripped([first, last], given)[0].tenant).toThrow("it reads tenant");
  expect(() => rejectingStripped({ constructor: "x" }, { constructor: "x", tenant: "t" }).tenant).toThrow("it reads");
});
