import { createSeededRandom } from "@pulsewire/runtime";
import { chosenArgument, readArguments, wholeArgument, wrongUsage } from "../support/run-arguments.ts";
import type { PlannedStorage } from "./plan.ts";

const USAGE = `npm run sim -- [options]

  --seed N         first seed (default: from the time of day)
  --seeds N        number of seeds (default 1)
  --hours N        run new seeds for the given time
  --seconds N      virtual seconds with faults for each seed (default 20)
  --of WHAT        cluster, offload, regions, scalable, storage, workers, queues, clients, or all but the last three (default all)
  --storage WHAT   where the cluster's bookies store entries: memory or disks (default: drawn from the seed)
  --jobs N         number of processes (default 1)
  --stop           stop at the first failure
  --trace          print every message
  --quiet          print only failures and the summary
`;

const STORAGES: readonly PlannedStorage[] = ["memory", "disks"];

/** The kinds of simulations. */
export const KINDS = ["cluster", "offload", "regions", "scalable", "storage", "workers", "queues", "clients"] as const;

export type What = (typeof KINDS)[number];

export interface Options {
  seed: number;
  seeds: number;
  /** Real time in which new seeds start, in ms. If `undefined`, `seeds` sets their number. */
  durationMs: number | undefined;
  seconds: number;
  /** Default: `storage` and one of the others, which the seed determines. */
  what: What | undefined;
  /** Default: drawn. */
  storage: PlannedStorage | undefined;
  jobs: number;
  stop: boolean;
  trace: boolean;
  quiet: boolean;
}

/** Parses the arguments. Invalid ones end the process. @param args Default: the arguments of the process. */
export function parseOptions(args: readonly string[] = process.argv.slice(2)): Options {
  const { values } = readArguments(USAGE, {
    args: [...args],
    options: {
      seed: { type: "string" },
      seeds: { type: "string" },
      hours: { type: "string" },
      seconds: { type: "string", default: "20" },
      of: { type: "string", default: "all" },
      storage: { type: "string" },
      jobs: { type: "string", default: "1" },
      stop: { type: "boolean", default: false },
      trace: { type: "boolean", default: false },
      quiet: { type: "boolean", default: false },
    },
  });
  const seed = values.seed === undefined ? Date.now() % 1_000_000_000 : wholeArgument("--seed", values.seed, USAGE);
  const { stop, trace, quiet } = values;
  const seconds = wholeArgument("--seconds", values.seconds, USAGE, 1);
  const durationMs = values.hours === undefined ? undefined : hours(values.hours) * 3_600_000;
  const seeds =
    values.seeds === undefined
      ? durationMs === undefined
        ? 1
        : 2 ** 31
      : wholeArgument("--seeds", values.seeds, USAGE, 1);
  const jobs = wholeArgument("--jobs", values.jobs, USAGE, 1);
  const storage =
    values.storage === undefined ? undefined : chosenArgument("--storage", values.storage, STORAGES, USAGE);
  return { seed, seeds, durationMs, seconds, what: kind(values.of), storage, jobs, stop, trace, quiet };
}

function kind(of: string): What | undefined {
  const chosen = chosenArgument("--of", of, [...KINDS, "all"], USAGE);
  return chosen === "all" ? undefined : chosen;
}

/** Returns the simulations that a seed runs. */
export function kindsOf(seed: number, given: What | undefined): readonly What[] {
  if (given !== undefined) return [given];
  const random = createSeededRandom(seed).fork("kind");
  if (random.float() < 0.2) return ["storage", "regions"];
  if (random.float() < 0.25) return ["storage", "offload"];
  return ["storage", random.float() < 0.25 ? "scalable" : "cluster"];
}

function hours(text: string): number {
  const value = Number(text);
  if (value > 0 && value < 1e6) return value;
  wrongUsage(`--hours must be a number above 0, not ${JSON.stringify(text)}`, USAGE);
}
