import { expect, it } from "vitest";
import { judge, testsFor } from "./judge.ts";

const mutant = { file: "packages/a/src/near/code.ts", id: "1" };
const testFile = (path, durationMs, count = 1) => ({
  path: `/repo/${path}`,
  durationMs,
  hits: { [mutant.file]: { 1: count } },
});

it("chooses the nearest and quickest files that reach a mutant, until the time is used", () => {
  const files = [
    testFile("test/far", 1),
    testFile("test/beyond the time", 2),
    testFile("packages/a/src/other/package", 1),
    testFile("packages/a/src/near/slow", 7),
    testFile("packages/a/src/near/quick", 1),
    testFile("packages/a/src/near/unrelated", 1, 0),
  ];
  expect(testsFor(mutant, files, 10).map(({ path }) => path.split("/").at(-1))).toEqual([
    "quick",
    "slow",
    "package",
    "far",
  ]);
});

// Each letter is a run of one test file: M with the mutant, and W without it. A small letter fails.
it.each([
  ["M", "survived", 0],
  ["mWm", "caught", 0],
  ["mWM", "survived", 0],
  ["mwWm", "caught", 1],
  ["mww", "survived", 1],
])("takes the runs %s as %s, after %d restarts", async (runs, result, restarts) => {
  const played = [];
  const runner = {
    stops: 0,
    stop: () => runner.stops++,
    async run(order) {
      const fails = /[a-z]/.test(runs[played.length]);
      const letter = order.mutant === undefined ? "W" : "M";
      played.push(fails ? letter.toLowerCase() : letter);
      return { failure: fails ? "failed" : undefined };
    },
  };
  const verdict = await judge(mutant, [testFile("a", 1)], runner);
  expect([verdict.result, played.join(""), runner.stops]).toEqual([result, runs, restarts]);
});

it("takes a mutant that no test reaches as uncovered", async () => {
  expect((await judge(mutant, [], {})).result).toBe("uncovered");
});
