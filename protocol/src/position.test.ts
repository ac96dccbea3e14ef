import { expect, it } from "vitest";
import { parsePosition } from "./position.ts";

it.each(["15:-1", "15:-1:2:3", "15:-1 (ackSet is null)"])("parses the position in %s", (text) => {
  expect(parsePosition(text)).toEqual({ ledgerId: 15, entryId: -1 });
});

it.each(["", "15", "15:", "15:20x", "1.5:2", null, undefined])("finds no position in %j", (text) => {
  expect(parsePosition(text)).toBeUndefined();
});
