import type { LabMetric } from "./lab-world.ts";
import { shortTime } from "./numbers.ts";
import type { StepReport } from "./run-lab.ts";

/** Describes a step as text: what happens, the claims about the outcome, its picture, the changed metrics, and the log. */
export function describeStep(step: StepReport, metrics: readonly LabMetric[]): string {
  const width = Math.max(...metrics.map(({ name }) => name.length));
  const changes = metrics.flatMap(({ name }, i) => {
    const change = changeOf(step.before[i] ?? 0, step.highest[i] ?? 0, step.after[i] ?? 0);
    return change === undefined ? [] : [`   ${name.padEnd(width)}  ${change}`];
  });
  return [
    step.text,
    ...step.claims.map((claim) => (claim.holds ? `   ✓ ${claim.text}` : `   ✗ ${claim.text}: ${claim.found}`)),
    ...step.picture.map((line) => `     ${line}`),
    `   ${"time".padEnd(width)}  ${shortTime(step.fromMs)} → ${shortTime(step.toMs)}`,
    ...changes,
    ...step.log.map((line) => `   ${line}`),
  ].join("\n");
}

/** Describes how a value has changed. Returns undefined if it has not. */
function changeOf(before: number, highest: number, after: number): string | undefined {
  if (highest > Math.max(before, after)) return `${rounded(before)} → ${rounded(highest)} → ${rounded(after)}`;
  return before === after ? undefined : `${rounded(before)} → ${rounded(after)}`;
}

function rounded(value: number): string {
  return value.toLocaleString("en", { maximumFractionDigits: 1 });
}
