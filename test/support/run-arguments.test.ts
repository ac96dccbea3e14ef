import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { parseOptions } from "../simulation/run-options.ts";
import { exitCodeOf, readArguments } from "./run-arguments.ts";

class Ended extends Error {}

const said: string[] = [];
beforeEach(() => {
  said.length = 0;
  vi.spyOn(console, "error").mockImplementation((text) => void said.push(String(text)));
  vi.spyOn(process, "exit").mockImplementation((code) => {
    throw new Ended(String(code));
  });
});
afterEach(() => {
  vi.restoreAllMocks();
});

test.each([
  [["--sed", "3"], /^Unknown option '--sed'/],
  [["--trcae"], /^Unknown option '--trcae'/],
  [["3"], /^Unexpected argument '3'/],
  [["--seed", "-1"], /--seed/],
  [["--seed", "x"], /^--seed must be a whole number of at least 0, not "x"/],
  [["--seeds=-1"], /^--seeds must be a whole number of at least 1, not "-1"/],
  [["--seeds", "0"], /^--seeds must be a whole number of at least 1, not "0"/],
  [["--seeds", ""], /^--seeds must be a whole number of at least 1, not ""/],
  [["--seconds", "0"], /^--seconds must be a whole number of at least 1/],
  [["--jobs", "0"], /^--jobs must be a whole number of at least 1/],
  [["--hours", "0"], /^--hours must be a number above 0, not "0"/],
  [
    ["--of", "bookies"],
    /^--of must be one of cluster, offload, regions, scalable, storage, workers, queues, clients, all, not "bookies"/,
  ],
  [["--storage", "tape"], /^--storage must be one of memory, disks, not "tape"/],
])("%o ends the process with exit code 2, an explanation and the usage", (args, explanation) => {
  expect(() => parseOptions(args)).toThrow(new Ended("2"));
  expect(said).toHaveLength(1);
  expect(said[0]).toMatch(explanation);
  expect(said[0]).toContain("npm run sim -- [options]");
});

test("valid arguments are accepted", () => {
  expect(parseOptions(["--seed", "3", "--seeds", "2", "--of", "storage", "--stop"])).toMatchObject({
    seed: 3,
    seeds: 2,
    what: "storage",
    stop: true,
  });
  expect(readArguments("usage", { args: [], options: {} }).values).toEqual({});
  expect(said).toEqual([]);
});

test("a run without any test fails", () => {
  expect([exitCodeOf(0, 0), exitCodeOf(1, 0), exitCodeOf(1, 1)]).toEqual([1, 0, 1]);
  expect(said).toEqual(["no test was run"]);
});
