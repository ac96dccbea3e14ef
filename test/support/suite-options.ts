// What the vitest projects share: their options, which are environment variables, and their set-up.
import { afterAll, beforeAll } from "vitest";

/** Returns whether a variable is 1. Throws for anything but 0 and 1. */
export function isSet(variable: string): boolean {
  const value = process.env[variable] || "0";
  if (value !== "0" && value !== "1") throw new Error(`${variable} must be 0 or 1, not ${JSON.stringify(value)}`);
  return value === "1";
}

/** Returns the whole number in a variable. Throws if it contains something else. */
export function wholeNumberIn(variable: string, otherwise: number): number {
  const value = process.env[variable] || `${otherwise}`;
  if (!/^\d+$/.test(value)) throw new Error(`${variable} must be a whole number, not ${JSON.stringify(value)}`);
  return Number(value);
}

/** Returns `TEST_SERVER`, which is a URL or one of the words. The first word is the default. */
export function chosenServer(...words: [string, ...string[]]): string {
  const value = process.env.TEST_SERVER || words[0];
  if (words.includes(value) || (value.includes("://") && URL.canParse(value))) return value;
  throw new Error(`TEST_SERVER must be ${words.join(", ")} or a URL, not ${JSON.stringify(value)}`);
}

/** Whether to run all cases instead of a sample. */
export const runsAll: boolean = isSet("TEST_ALL");

/** Returns the first cases, or all of them with `TEST_ALL=1`. */
export function firstOf<T>(cases: readonly T[], count: number): readonly T[] {
  return runsAll ? cases : cases.slice(0, count);
}

/**
 * Returns the cases whose names contain one of the parts, or all of them with `TEST_ALL=1`. Throws for a part that is in
 * no name, so that a renamed case cannot leave the sample unnoticed.
 */
export function sampleOf<T>(
  cases: readonly T[],
  parts: readonly string[],
  nameOf: (one: T) => string = String,
): readonly T[] {
  const unused = parts.find((part) => !cases.some((one) => nameOf(one).includes(part)));
  if (unused !== undefined) throw new Error(`The sample names ${JSON.stringify(unused)}, which no case contains`);
  return runsAll ? cases : cases.filter((one) => parts.some((part) => nameOf(one).includes(part)));
}

type Resource = AsyncDisposable | { stop(): Promise<void> };

/**
 * Starts something before the tests of the current `describe` or file, and stops it after them. Does neither if none
 * of these tests is selected. Returns a function that gives it to a test.
 */
export function forSuite<T extends Resource>(start: () => Promise<T>): () => T {
  let started: T | undefined;
  beforeAll(async () => {
    started = await start();
  });
  // Unlike a function that `beforeAll` returns, this also runs if a later set-up fails.
  afterAll(() => {
    const resource: Resource | undefined = started;
    return resource !== undefined && "stop" in resource ? resource.stop() : resource?.[Symbol.asyncDispose]();
  });
  return () => {
    if (started === undefined) throw new Error("The suite has not started yet. Call this function in a test or a hook");
    return started;
  };
}
