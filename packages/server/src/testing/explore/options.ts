import { nearestName } from "@pulsewire/runtime";
import { checkNames } from "../../check-names.ts";
import type { TestClusterOptions } from "../test-cluster.ts";
import { BEHAVIOUR_NAMES, BEHAVIOURS, type Behaviour } from "./behaviours.ts";

/** Options of `explore`. */
export interface ExploreOptions {
  /** The most runs of the search. Shrinking a failure takes a few more. Default: 100. */
  runs?: number;
  /** Chooses the order of single events, and their combinations. Default: 0. */
  seed?: number;
  /** Behaviours to try in addition to the default ones: `timeout`, `abort`, `crash` and `failed-call`. Default: none. */
  include?: readonly Behaviour[];
  /** Behaviours not to try. Default: none. */
  exclude?: readonly Behaviour[];
  /** Topics and subscriptions to leave alone, such as those with which the test itself observes. Default: none. */
  ignore?: readonly string[];
  /** Repeats the run that a report has named, instead of searching. Default: the variable `PULSEWIRE_REPLAY`. */
  replay?: string;
  /**
   * Real time in which nothing happens after which a run counts as hanging, in ms. It also limits the wait for a message
   * that the application does not acknowledge. Default: 3,000.
   */
  timeoutMs?: number;
  /** Ends the search after the current run. Without it, a search continues after its test has timed out. Default: none. */
  signal?: AbortSignal;
  /** Options of each run's cluster. Its clock is always virtual, and it keeps its data in memory. */
  cluster?: Omit<TestClusterOptions, "clock" | "dataDir" | "controlPort">;
}

export interface ResolvedExploreOptions {
  readonly runs: number;
  readonly seed: number;
  readonly behaviours: ReadonlySet<Behaviour>;
  readonly ignore: readonly string[];
  readonly replay: string | undefined;
  readonly timeoutMs: number;
  readonly signal: AbortSignal | undefined;
  readonly cluster: NonNullable<ExploreOptions["cluster"]>;
}

const NAMES: readonly (keyof ExploreOptions)[] = [
  "runs",
  "seed",
  "include",
  "exclude",
  "ignore",
  "replay",
  "timeoutMs",
  "signal",
  "cluster",
];

/** Checks the options and adds defaults. Throws a `TypeError` for an invalid one. */
export function resolveExploreOptions(options: ExploreOptions, replayVariable?: string): ResolvedExploreOptions {
  checkNames("explore", options, NAMES);
  const { replay = replayVariable || undefined, cluster = {}, signal } = options;
  if (signal !== undefined && typeof signal?.aborted !== "boolean") {
    throw new TypeError(`signal must be an AbortSignal, not ${String(signal)}`);
  }
  if (replay !== undefined && typeof replay !== "string") {
    throw new TypeError(`replay must be the string from a report, not ${String(replay)}`);
  }
  const fixed = ["dataDir", "controlPort"].find((name) => Object(cluster)[name] !== undefined);
  if (fixed !== undefined)
    throw new TypeError(`cluster.${fixed} cannot be set, because each run needs a fresh cluster`);
  if (Object(cluster).clock === "real")
    throw new TypeError("cluster.clock cannot be real, because runs skip their waits");
  const [include, exclude] = [behavioursIn("include", options.include), behavioursIn("exclude", options.exclude)];
  const wanted = BEHAVIOUR_NAMES.filter((name) => !BEHAVIOURS[name].isOptional || include.includes(name));
  return {
    runs: whole("runs", options.runs ?? 100, 1),
    seed: whole("seed", options.seed ?? 0, 0),
    behaviours: new Set(wanted.filter((name) => !exclude.includes(name))),
    ignore: texts("ignore", options.ignore),
    replay,
    timeoutMs: whole("timeoutMs", options.timeoutMs ?? 3000, 1),
    signal,
    cluster,
  };
}

function whole(option: string, value: unknown, min: number): number {
  if (typeof value === "number" && Number.isSafeInteger(value) && value >= min) return value;
  const shown = typeof value === "string" ? JSON.stringify(value) : String(value);
  throw new TypeError(`${option} must be an integer of at least ${min}, not ${shown}`);
}

function texts(option: string, value: unknown = []): readonly string[] {
  if (Array.isArray(value) && value.every((item) => typeof item === "string" && item !== "")) return value;
  throw new TypeError(`${option} must be an array of names, not ${JSON.stringify(value)}`);
}

function behavioursIn(option: string, value: unknown): readonly string[] {
  const names = texts(option, value);
  const unknown = names.find((name) => !Object.hasOwn(BEHAVIOURS, name));
  if (unknown === undefined) return names;
  const nearest = nearestName(unknown, BEHAVIOUR_NAMES);
  const hint = nearest === undefined ? `the behaviours are ${BEHAVIOUR_NAMES.join(", ")}` : `did you mean ${nearest}?`;
  throw new TypeError(`${option} has no behaviour ${JSON.stringify(unknown)}; ${hint}`);
}
