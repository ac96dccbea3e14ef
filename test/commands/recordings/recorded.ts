import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** A request of `pulsar-admin`, and the answer of the broker. */
export interface Exchange {
  method: string;
  /** With the query. */
  path: string;
  body?: string;
  status: number;
  answer?: string;
}

/** What a command printed, and its exit code. */
export interface Outcome {
  code: number;
  out: string;
  err: string;
}

/** A run of `pulsar-admin`. */
export interface Run extends Outcome {
  args: string[];
  exchanges: Exchange[];
}

const FILE = join(import.meta.dirname, "runs.jsonl");

/** Returns the runs, in the order in which they ran on one fresh cluster. */
export function readRuns(): Run[] {
  return readFileSync(FILE, "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as Run);
}

export function writeRuns(runs: readonly Run[]): void {
  writeFileSync(FILE, runs.map((run) => `${JSON.stringify(run)}\n`).join(""));
}
