import type { Measures } from "./measures.ts";
import type { Observations } from "./observations.ts";
import type { Plan } from "./plan.ts";

/** The same plan with two versions of the client. */
export interface Runs {
  readonly plan: Plan;
  readonly baseline: Observations;
  readonly candidate: Observations;
}

interface AcceptedDifference {
  readonly name: string;
  readonly reason: string;
  /** Returns by how much the candidate may exceed the baseline in each measure. */
  allows(runs: Runs): Measures;
}

export const ACCEPTED_DIFFERENCES: readonly AcceptedDifference[] = [];
