import { expect, it } from "vitest";
import { closeStatus } from "./violation.ts";

it.each([
  ["a".repeat(123), "a".repeat(123)],
  ["a".repeat(124), "a".repeat(123)],
  ["😀".repeat(31), "😀".repeat(30)],
])("cuts a reason to 123 bytes, between two characters: %#", (reason, expected) => {
  expect(closeStatus(1002, reason)).toEqual({ code: 1002, reason: expected });
});
