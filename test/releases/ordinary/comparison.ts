import { ACCEPTED_DIFFERENCES, type Runs } from "./accepted-differences.ts";
import { delaysOf, type Measures, measuresOf } from "./measures.ts";
import type { Observations } from "./observations.ts";

/** A measure in which the candidate is worse than the accepted differences allow. */
export interface Regression {
  readonly measure: string;
  readonly baseline: number;
  readonly candidate: number;
  readonly allowed: number;
}

export interface Verdict {
  readonly regressions: readonly Regression[];
  /** The names of the accepted differences that were needed. */
  readonly accepted: ReadonlySet<string>;
}

/** Compares two runs of the same plan. The candidate may be better in any measure, but not worse. */
export function compare(runs: Runs): Verdict {
  const before: Measures = { ...measuresOf(runs.baseline), ...longestDelay(runs.baseline, runs.candidate) };
  const after: Measures = { ...measuresOf(runs.candidate), ...longestDelay(runs.candidate, runs.baseline) };
  const differences = ACCEPTED_DIFFERENCES.filter(({ against }) => against.includes(runs.release));
  const regressions: Regression[] = [];
  const accepted = new Set<string>();
  for (const [measure, candidate] of Object.entries(after)) {
    const baseline = before[measure] ?? 0;
    let allowed = 0;
    for (const { name, allows } of differences) {
      if (candidate <= baseline + allowed) break;
      const more = allows(runs)[measure] ?? 0;
      if (more > 0) accepted.add(name);
      allowed += Math.max(0, more);
    }
    if (candidate > baseline + allowed) regressions.push({ measure, baseline, candidate, allowed });
  }
  return { regressions, accepted };
}

/** Counts only the messages of both runs, because a late message is better than a missing one. */
function longestDelay(own: Observations, other: Observations): Measures {
  const shared = delaysOf(other);
  const delays = [...delaysOf(own)].filter(([message]) => shared.has(message)).map(([, delayMs]) => delayMs);
  return { "longest delay ms": Math.round(Math.max(0, ...delays)) };
}
