import { expect, test } from "vitest";
import { PendingAdd } from "./pending-add.ts";

test("a pending add counts each place of its write quorum at most once", () => {
  const add = new PendingAdd();
  const steps = [
    ["addCopy", 0, 1],
    ["addCopy", 2, 2],
    ["addCopy", 2, 2],
    ["removeCopy", 1, 2],
    ["removeCopy", 2, 1],
    ["removeCopy", 2, 1],
    ["addCopy", 0, 1],
    ["addCopy", 2, 2],
  ];
  for (const [method, place, copies] of steps) {
    add[method](place);
    expect(add.copies).toBe(copies);
  }
});
