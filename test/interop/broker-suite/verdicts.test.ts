import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { Verdicts } from "./verdicts.ts";

const read = (path: string) => readFileSync(join(import.meta.dirname, "..", path), "utf8");

it("accepts a failed test or set-up of Pulsar only if it is listed with that status", () => {
  const verdicts = new Verdicts("A#differs\tFAIL\twhy\nB\tSETUP\twhy\n");
  const results = ["A differs FAIL", "A other FAIL", "A differs SETUP", "B any SETUP", "B any FAIL", "C any PASS"];
  const lines = results.map((result) => result.replace(/(\w+) (\w+) (\w+)/, "api.$1\t$2\t\t$3\t0\t"));
  expect(lines.map((line) => verdicts.add(line))).toEqual(["known", "failed", "failed", "skipped", "failed", "passed"]);
  expect(verdicts.hasEnded).toBe(false);
  verdicts.add("1 passed, 3 failed, 2 skipped");
  expect(verdicts.hasEnded).toBe(true);
});

it("documents each test of Pulsar that is known to fail", () => {
  const failing = read("broker-suite/known-results.tsv").match(/^\S+(?=\tFAIL\t)/gm) ?? [];
  expect(failing.length).toBeGreaterThan(0);
  expect(failing.filter((name) => !read("broker-suite/README.md").includes(name))).toEqual([]);
});
