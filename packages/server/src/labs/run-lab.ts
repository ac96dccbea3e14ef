import { loggerOf } from "../log/levels.ts";
import type { Claim, LabDefinition } from "./lab.ts";
import { type LabSample, LabWatch } from "./lab-watch.ts";
import type { LabMetric, LabWorld } from "./lab-world.ts";

/** What happened in one step. */
export interface StepReport {
  readonly text: string;
  /** Start and end of the step in virtual time, in ms since the start of the lab. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly claims: readonly Claim[];
  /** The lines of a picture of the outcome, if the step has one. */
  readonly picture: readonly string[];
  /** What the cluster logged during the step. Each line starts with its level. */
  readonly log: readonly string[];
  /** The values of the metrics before and after the step. */
  readonly before: readonly number[];
  readonly after: readonly number[];
  /** The highest values during the step. */
  readonly highest: readonly number[];
}

/** The result of a lab. */
export interface LabReport {
  readonly name: string;
  readonly title: string;
  /** Whether all steps ran and all claims hold. */
  readonly passed: boolean;
  readonly metrics: readonly LabMetric[];
  readonly steps: readonly StepReport[];
  readonly samples: readonly LabSample[];
}

/** A lab that can run. */
export interface Lab {
  readonly name: string;
  readonly title: string;
  readonly summary: string;
  readonly metrics: readonly LabMetric[];
  /**
   * Runs the lab on a cluster of its own, and stops after the first step with a false claim.
   * @param onStep Called after each step.
   */
  run(onStep?: (step: StepReport) => void): Promise<LabReport>;
}

/** Creates a lab from its description. */
export function createLab<World extends LabWorld, State>(definition: LabDefinition<World, State>): Lab {
  const { name, title, summary, metrics } = definition;
  return { name, title, summary, metrics, run: (onStep) => runLab(definition, onStep) };
}

async function runLab<World extends LabWorld, State>(
  { name, title, metrics, start, prepare, steps }: LabDefinition<World, State>,
  onStep?: (step: StepReport) => void,
): Promise<LabReport> {
  const lines: string[] = [];
  const logger = loggerOf((level, text) => {
    if (level !== "debug") lines.push(`${level.toUpperCase().padEnd(5)} ${text}`);
  });
  await using world = await start(logger);
  const state = await prepare(world);
  const watch = new LabWatch(world, metrics);
  const reports: StepReport[] = [];
  let last = await watch.sample();
  for (const { text, run, draw } of steps) {
    const before = last;
    const [claims, end] = await watch.step(() => run(state, watch));
    last = end;
    const values = watch.samples.slice(watch.samples.indexOf(before)).map((sample) => sample.values);
    const report = {
      ...{ text, fromMs: before.atMs, toMs: last.atMs, claims, before: before.values, after: last.values },
      picture: (await draw?.(state)) ?? [],
      log: lines.splice(0),
      highest: metrics.map((_, i) => Math.max(...values.map((sample) => sample[i] ?? 0))),
    };
    reports.push(report);
    onStep?.(report);
    if (claims.some(({ holds }) => !holds)) break;
  }
  const passed = reports.length === steps.length && reports.every(({ claims }) => claims.every(({ holds }) => holds));
  return { name, title, passed, metrics, steps: reports, samples: watch.samples };
}
