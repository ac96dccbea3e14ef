import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, describe, expect, it } from "vitest";
import { root } from "../support/bundle.ts";
import { ACCEPTED_DIFFERENCES } from "./accepted-differences.ts";
import { apiBreaks } from "./api-breaks.ts";
import { apiReportsOf, RECORDS, RELEASES, readArchive } from "./release.ts";

let surface: ReadonlySet<string>;
beforeAll(async () => {
  const args = ["--conditions=source", "--import", "tsx", join(import.meta.dirname, "run.ts")];
  surface = new Set((await promisify(execFile)(process.execPath, args, { cwd: root })).stdout.split("\n"));
});

describe.each(RELEASES)("a program of release %s", (release) => {
  const unexpected = (differences: readonly string[]): string[] =>
    differences.filter((difference) => !ACCEPTED_DIFFERENCES[release]?.includes(difference));

  it("finds its exports, commands, flags, settings, routes and metrics", () => {
    const recorded = readFileSync(join(RECORDS, release, "surface.txt"), "utf8").split(/\r?\n/);
    expect(unexpected(recorded.filter((line) => !surface.has(line)))).toEqual([]);
  });

  it("finds its types", () => {
    const recorded = readArchive(join(RECORDS, release, "api.json.gz"));
    expect(unexpected(apiBreaks(recorded, apiReportsOf(root)))).toEqual([]);
  });
});

it("the comparison of types reports what breaks a program, and accepts additions", () => {
  const report = (text: string) => new Map([["server/index.api.d.ts", Buffer.from(text)]]);
  const before = report(`
    export interface OpenOptions { gone?: number; narrowed?: string | number; widened?: string }
    export interface Store {
      gone: number; size: number; code: "a" | "b";
      open(options: OpenOptions): Promise<{ gone: string }>; close(): Promise<void>; list(): string[];
    }
    export interface TopicOptions { name: string; size: number }
    export declare function gone(): void;`);
  const after = report(`
    export interface TopicOptions<Name = string, Size = string> { name: Name; size: Size }
    export interface OpenOptions { narrowed?: string; widened?: string | number; needed: string; added?: string }
    export interface Store {
      size?: number; code: "a" | "b" | "c"; added: number;
      open(options: OpenOptions, added?: number): Promise<object>; close(): PromiseLike<void>; list(a: string): string[];
    }`);
  expect(apiBreaks(before, after)).toEqual([
    "OpenOptions.gone is missing",
    "OpenOptions.narrowed has another type",
    "OpenOptions.needed is required",
    "Store.close() has another type",
    "Store.gone is missing",
    "Store.list needs more arguments",
    "Store.open() has another type",
    "Store.size has another type",
    "TopicOptions.size has another type",
    "export gone is missing",
  ]);
});

it("the comparison of the client's types reports what breaks a fake, or code that reads its own options", () => {
  const report = (text: string) => new Map([["client/index.api.d.ts", Buffer.from(text)]]);
  const before = report(`
    export interface Stats { sent: number; lost?: number }
    export type StartOptions = { id: string } | { ms: number };`);
  const after = report(`
    export interface Stats { sent: number; lost: number; failed: number; late?: number }
    export type StartOptions = { id: string } | { ms: number } | { position: string };`);
  expect(apiBreaks(before, after)).toEqual([
    "StartOptions.id is missing",
    "Stats.failed is required",
    "Stats.lost is required",
  ]);
});
