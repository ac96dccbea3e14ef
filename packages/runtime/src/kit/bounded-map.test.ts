import { expect, it } from "vitest";
import { BoundedMap } from "./bounded-map.ts";

it("keeps the latest keys, also after deleting and clearing", () => {
  const map = new BoundedMap(3);
  const add = (keys) => {
    for (const key of keys) map.set(key, true);
    return [...map.keys()].join("");
  };
  expect(add("abcade")).toBe("cde");
  map.delete("c");
  expect(add("cf")).toBe("ecf");
  map.clear();
  expect(add("abcdefghijklmnopqrstuvwxyz")).toBe("xyz");
});

it("keeps a renewed key, and reports only the values that it drops itself", () => {
  const dropped = [];
  const map = new BoundedMap(2, (value) => dropped.push(value));
  for (const [i, key] of [..."abacad"].entries()) map.renew(key, key + i);
  expect([...map.values()]).toEqual(["a4", "d5"]);
  map.delete("a");
  map.clear();
  expect(dropped).toEqual(["b1", "c3"]);
});

it.each([
  ["getOrInsert", (map, key, value) => map.getOrInsert(key, value)],
  ["getOrInsertComputed", (map, key, value) => map.getOrInsertComputed(key, () => value)],
])("keeps its limit and its values with %s", (_, insert) => {
  const dropped = [];
  const map = new BoundedMap(2, (_value, key) => dropped.push(key));
  expect(["a", "b", "a", "c"].map((key, i) => insert(map, key, i))).toEqual([0, 1, 0, 3]);
  expect([[...map.keys()], dropped]).toEqual([["b", "c"], ["a"]]);
});
