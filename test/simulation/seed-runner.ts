import { createSeededRandom, type Random } from "@pulsewire/runtime";
import type { Simulation } from "@pulsewire/simulator";
import { AllowanceCounter, type AllowanceCounts } from "./allowance-counter.ts";

export interface SeedOptions<Plan> {
  seed: number;
  /** Virtual seconds with faults. */
  seconds: number;
  /** Called for each line of the trace. */
  onLine?: (line: string) => void;
  /** Called with the plan before the run starts. */
  onPlan?: (plan: Plan) => void;
}

/** What the seeds of all kinds report. */
export interface SeedResult<Plan> {
  seed: number;
  plan: Plan;
  failures: string[];
  /** Hash of the trace, which is the same for the same seed. */
  hash: string;
  simulatedMs: number;
  events: number;
  /** Number of faults by kind. */
  faults: Readonly<Record<string, number>>;
  allowances: AllowanceCounts;
}

/** A simulated world that is ready for its workload. */
export interface SeedRun<Counts> {
  simulation: Simulation;
  /** Runs the workload under faults, and then waits until everything has settled. */
  go(durationMs: number): Promise<void>;
  /** Returns what the checkers find. The history is complete only if `go` has succeeded. */
  check(isSettled: boolean, counter: AllowanceCounter): string[];
  counts(): Counts & Pick<SeedResult<unknown>, "faults">;
}

/** A kind of simulation. */
export interface SeedKind<Plan, Counts> {
  /** Name of the random stream. Another name changes the events of every seed. */
  stream: string;
  drawPlan(random: Random): Plan;
  start(plan: Plan, random: Random): SeedRun<Counts> | Promise<SeedRun<Counts>>;
}

/** Draws the plan of a seed, runs it, and then runs the checkers. */
export async function playSeed<Plan, Counts>(
  { seed, seconds, onPlan }: SeedOptions<Plan>,
  kind: SeedKind<Plan, Counts>,
): Promise<SeedResult<Plan> & Counts> {
  const random = createSeededRandom(seed).fork(kind.stream);
  const plan = kind.drawPlan(random);
  onPlan?.(plan);
  const run = await kind.start(plan, random);
  const failures: string[] = [];
  try {
    await run.go(seconds * 1000);
  } catch (error) {
    failures.push(stackOf(error));
  }
  const counter = new AllowanceCounter();
  failures.push(...run.check(failures.length === 0, counter));
  const { trace, elapsedMs, events } = run.simulation;
  return {
    seed,
    plan,
    failures,
    hash: trace.hash,
    simulatedMs: elapsedMs,
    events,
    allowances: counter.counts,
    ...run.counts(),
  };
}

export function stackOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
