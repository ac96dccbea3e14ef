import { execFileSync, spawn } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { readArguments } from "../run-arguments.ts";

export const root: string = join(import.meta.dirname, "..", "..");
/** An empty project, in which the packed packages are installed. */
export const project: string = mkdtempSync(join(tmpdir(), "pulsewire-pack-"));

/** Results of the checks. `asked` counts those that are not preparations. */
export const counts = { passed: 0, failed: 0, asked: 0 };

const USAGE = `
npm run test:packaging -- [PART_OF_A_NAME...] [--packed] [--all]

  PART_OF_A_NAME  Runs only the checks whose names contain it. Default: all.
  --packed        Uses the tarballs that dist/ already contains. Default: packs them first.
  --all           Also checks every package manager, the oldest and newest peers, and a fresh clone. Default: a sample.`;
const { positionals: only, values } = readArguments(USAGE, {
  allowPositionals: true,
  options: { packed: { type: "boolean", default: false }, all: { type: "boolean", default: false } },
});
/** Whether to use the tarballs that already exist. */
export const packed: boolean = values.packed;
/** Whether to run the checks that take too long for every change. */
export const all: boolean = values.all;

/** Returns whether the command line selects a check. */
export const isSelected = (name: string): boolean => only.length === 0 || only.some((part) => name.includes(part));

const others: string[] = [];

/** Creates another empty project. Its path has a space, and no folder above it has `node_modules`. */
export function newProject(files: Readonly<Record<string, string>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire project-"));
  others.push(folder);
  for (let above = folder; above !== dirname(above); above = dirname(above)) {
    if (existsSync(join(above, "node_modules"))) throw new Error(`${above}/node_modules would hide missing packages`);
  }
  const contents = { "package.json": '{ "name": "empty", "private": true }', ...files };
  for (const [name, text] of Object.entries(contents)) writeFileSync(join(folder, name), text);
  return folder;
}

export function removeProjects(): void {
  for (const folder of [project, ...others]) rmSync(folder, { recursive: true, force: true });
}

/** Installs packages with npm, as a user does. */
export async function install(packages: readonly string[], folder: string): Promise<void> {
  await runBeside("npm", ["install", "--no-audit", "--no-fund", "--loglevel=error", ...packages], folder);
}

/** Installs a package that contains a program, and returns the program's path. */
export async function tool(specifier: string, program: string): Promise<string> {
  const folder = newProject();
  await install([specifier], folder);
  return join(folder, "node_modules", ".bin", program);
}

/** Runs a check if it was selected, and prints the result. */
export async function check(name: string, work: () => Promise<unknown> | unknown): Promise<void> {
  if (!isSelected(name) && !name.startsWith("prepare: ")) return;
  if (!name.startsWith("prepare: ")) counts.asked++;
  const startMs = Date.now();
  try {
    const detail = await work();
    counts.passed++;
    const took = `${((Date.now() - startMs) / 1000).toFixed(1)} s`;
    console.log(`ok ${name} (${detail === undefined ? took : `${detail}, ${took}`})`);
  } catch (error) {
    counts.failed++;
    const output = (error as { stdout?: Buffer; stderr?: Buffer }) ?? {};
    console.log(`FAIL ${name} ${error instanceof Error ? error.message : String(error)}`);
    console.log(`${output.stdout ?? ""}${output.stderr ?? ""}`);
  }
}

export function run(command: string, args: readonly string[], cwd: string): string {
  return execFileSync(command, args, { cwd, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });
}

/** Runs a program without blocking this process, which contains the cluster. */
export function runBeside(
  command: string,
  args: readonly string[],
  cwd: string,
  settings: NodeJS.ProcessEnv = {},
): Promise<string> {
  return new Promise((resolve, reject) => {
    // `npm run` has set these two for this repository.
    const env = { ...process.env, npm_config_user_agent: undefined, npm_config_local_prefix: undefined, ...settings };
    const child = spawn(command, args, { cwd, env, stdio: ["ignore", "pipe", "pipe"], timeout: 600_000 });
    let output = "";
    const keep = (chunk: Buffer): void => {
      output += chunk.toString();
    };
    child.stdout.on("data", keep);
    child.stderr.on("data", keep);
    child.once("error", reject);
    child.once("close", (code) => (code === 0 ? resolve(output) : reject(new Error(`exit ${code}: ${output}`))));
  });
}

/** Installs packages that only these checks need. */
export function fetchPackages(
  packages: readonly string[],
  scripts: "with scripts" | "no scripts" = "no scripts",
): void {
  const flags = ["--no-audit", "--no-fund", "--silent", "--no-save", "--legacy-peer-deps"];
  run("npm", ["install", ...flags, ...(scripts === "no scripts" ? ["--ignore-scripts"] : []), ...packages], project);
}
