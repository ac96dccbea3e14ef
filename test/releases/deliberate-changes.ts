import type { Measures } from "./ordinary/measures.ts";
import type { Runs } from "./ordinary/observations.ts";

/** A change from which users gain, although a program of the last release can notice it. */
interface DeliberateChange {
  /** What users must do, in the words of the changelog. */
  readonly upgradeStep: string;
  /** The tests of the release's guides that now fail, by their full names, and its examples that do, by their paths. */
  readonly breaks?: readonly string[];
  /** Returns by how much today's client may exceed the release in each measure of an ordinary day. */
  readonly allows?: (runs: Runs) => Measures;
}

/** The deliberate changes since the last release. Empty this list when you record a release. */
export const DELIBERATE_CHANGES: readonly DeliberateChange[] = [];
