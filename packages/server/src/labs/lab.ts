import type { Logger } from "@pulsewire/runtime";
import type { LabWatch } from "./lab-watch.ts";
import type { LabMetric, LabWorld } from "./lab-world.ts";

/** A statement about the outcome of a step. */
export interface Claim {
  readonly text: string;
  readonly holds: boolean;
  /** What was found instead. Undefined if the claim holds. */
  readonly found?: string;
}

export interface LabStep<State> {
  /** What happens, in one or two sentences. */
  readonly text: string;
  /** Lets it happen, and returns statements about the outcome. */
  run(state: State, watch: LabWatch): Promise<readonly Claim[]>;
  /** Returns the lines of a picture of the outcome. */
  draw?(state: State): Promise<readonly string[]>;
}

/** A failure or a mechanism of a Pulsar cluster, step by step. */
export interface LabDefinition<World extends LabWorld, State> {
  readonly name: string;
  readonly title: string;
  readonly summary: string;
  readonly metrics: readonly LabMetric[];
  start(logger: Logger): Promise<World>;
  /** Prepares clients and topics, before the first step. */
  prepare(world: World): Promise<State>;
  readonly steps: readonly LabStep<State>[];
}

/** Returns a claim that a value is as expected. */
export function expecting(text: string, found: unknown, expected: unknown): Claim {
  const [actual, wanted] = [JSON.stringify(found), JSON.stringify(expected)];
  return actual === wanted ? { text, holds: true } : { text, holds: false, found: `${actual} instead of ${wanted}` };
}

/** Returns a claim that a number is within bounds, which are included. */
export function between(text: string, found: number, min: number, max: number = Number.POSITIVE_INFINITY): Claim {
  if (found >= min && found <= max) return { text, holds: true };
  const bounds = max === Number.POSITIVE_INFINITY ? `at least ${min}` : `${min} to ${max}`;
  return { text, holds: false, found: `${found} instead of ${bounds}` };
}

/** Returns a claim that a text, such as an error message, contains certain words. */
export function containing(text: string, found: string, words: string): Claim {
  return found.includes(words) ? { text, holds: true } : { text, holds: false, found };
}
