import { expect, it } from "vitest";
import { Trace } from "./trace.ts";

function hashOf(what) {
  const trace = new Trace(() => 0);
  trace.note("client", what);
  return trace.hash;
}

it("hashes a logged error without its stack", () => {
  expect(hashOf("failed\n    at a.ts:1:1")).toBe(hashOf("failed\n    at b.ts:2:2"));
  expect(hashOf("failed\n    at a.ts:1:1")).not.toBe(hashOf("timed out\n    at a.ts:1:1"));
});
