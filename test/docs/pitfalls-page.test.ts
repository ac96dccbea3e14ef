import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { PITFALL_CODES } from "../../packages/server/src/pitfalls/pitfall.ts";

it("the guide has a row for each pitfall", () => {
  const page = readFileSync(new URL("../../docs/guides/pitfalls.md", import.meta.url), "utf8");
  expect(PITFALL_CODES.filter((code) => !page.includes(`| \`${code}\` |`))).toEqual([]);
});
