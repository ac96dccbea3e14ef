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
