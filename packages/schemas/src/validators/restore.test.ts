import { expect, it } from "vitest";
import { Payload } from "./payload.ts";
import { restorer } from "./restore.ts";

it("blames the depth of a value if the stack ends before the limit", () => {
  const list = { kind: "array" };
  list.items = list;
  const restore = restorer(list, false);
  const json = JSON.parse("[".repeat(990) + "]".repeat(990));
  const payload = new Payload("", {});
  const restoreWithLessStack = (calls) => {
    if (calls % 100 === 0) restore(json, payload);
    restoreWithLessStack(calls + 1);
  };
  expect(() => restoreWithLessStack(0)).toThrow("too many levels deep for the call stack");
});
