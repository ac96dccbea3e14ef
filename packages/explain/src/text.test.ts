import { expect, it } from "vitest";
import { entryAfter } from "./text.ts";

const ledgers = Object.entries({ 26: 3, 28: 0, 31: 2, 40: 0 }).map(([id, entries]) => ({
  ledgerId: Number(id),
  entries,
}));

it.each([
  ["26:-1", "26:0"],
  ["26:1", "26:2"],
  ["26:2", "31:0"],
  ["28:-1", "31:0"],
  ["20:7", "26:0"],
  ["31:1", "40:0"],
  ["40:8", "40:9"],
])("follows the position %s with the entry %s", (position, id) => {
  expect(entryAfter(position, { ledgers })).toBe(id);
});
