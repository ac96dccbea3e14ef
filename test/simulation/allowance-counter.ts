import { ALLOWANCES, type AllowanceName } from "./allowances.ts";

/** Returns whether a checker may apply an allowance. Ask last, when its other conditions hold. */
export type Allows = (name: AllowanceName) => boolean;

/** The number of violations that each allowance has excused. */
export type AllowanceCounts = Partial<Record<AllowanceName, number>>;

const LAST_FIRST: readonly AllowanceName[] = (Object.keys(ALLOWANCES) as AllowanceName[]).reverse();

/** Runs the checkers of a seed, and counts what their allowances excuse. */
export class AllowanceCounter {
  readonly counts: AllowanceCounts = {};

  /**
   * Returns the violations that a checker finds with all allowances. Then withdraws one allowance after the other, and
   * counts the violations that appear without it. The checker runs several times, so it must have no side effects.
   */
  judge<Violation>(checker: (allows: Allows) => Iterable<Violation>): Violation[] {
    const asked = new Set<AllowanceName>();
    const withdrawn = new Set<AllowanceName>();
    const allows: Allows = (name) => {
      asked.add(name);
      return !withdrawn.has(name);
    };
    const violations = [...checker(allows)];
    let known = violations.length;
    for (const name of LAST_FIRST) {
      withdrawn.add(name);
      if (!asked.has(name)) continue;
      const found = [...checker(allows)].length;
      if (found > known) this.counts[name] = (this.counts[name] ?? 0) + found - known;
      known = found;
    }
    return violations;
  }
}
