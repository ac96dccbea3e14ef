import { existsSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { LARGE_SUITES } from "./large-suites.ts";

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

it("lists each script that runs a large suite", () => {
  const scripts = Object.keys(JSON.parse(read("package.json")).scripts);
  const large = scripts.filter((name) => /^(test:|sim)/.test(name) && !name.endsWith(":record"));
  expect(LARGE_SUITES.map(({ script }) => script).sort()).toEqual(large.sort());
});

it.each(LARGE_SUITES)("runs $script where the list says", ({ script, isNightly = false }) => {
  const runs = (path) =>
    read(path)
      .split(/[\s;]+/)
      .includes(script);
  expect(runs(".ci/run")).toBe(!isNightly);
  if (isNightly) expect(runs(".github/workflows/nightly.yml")).toBe(true);
});

it("leaves only existing files to the nightly run", () => {
  const files = read(".ci/nightly-only.txt").match(/^[^#\n].*/gm);
  expect(files.filter((path) => !existsSync(new URL(`../../${path}`, import.meta.url)))).toEqual([]);
});
