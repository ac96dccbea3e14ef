import { randomUUID } from "node:crypto";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { outputOf } from "../support/process.ts";
import { runSync } from "../support/program.ts";
import { tarballOf } from "../support/tarballs.ts";

/** The folder of the project in which the packed packages are installed. */
export const project: string = join(tmpdir(), `pulsewire-pack-${randomUUID()}`);

/** Optional peer dependencies that the tests use. */
export const PEERS: readonly string[] = [
  "rxjs@7",
  "@nestjs/microservices@12",
  "avsc@5",
  "protobufjs@8",
  "@opentelemetry/api@1",
  "msw@3",
  "vitest@5",
];

/** Returns the paths of the packed packages. */
export const tarballs = (): string[] => ["client", "server"].map(tarballOf);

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
  await outputOf("npm", ["install", "--no-audit", "--no-fund", "--loglevel=error", ...packages], folder);
}

/** Installs a package that contains a program, and returns the program's path. */
export async function tool(specifier: string, program: string): Promise<string> {
  const folder = newProject();
  await install([specifier], folder);
  return join(folder, "node_modules", ".bin", program);
}

/** Installs packages of conda-forge, and returns the folder of their programs. */
export async function fromCondaForge(...specifiers: string[]): Promise<string> {
  const folder = newProject();
  await outputOf(
    "micromamba",
    ["create", "-qy", "-p", join(folder, "conda"), "-c", "conda-forge", ...specifiers],
    folder,
  );
  return join(folder, "conda", "bin");
}

/** Runs a short command and returns its standard output. */
export function run(command: string, args: readonly string[], cwd: string): string {
  return runSync(command, args, { cwd });
}

/** Installs packages that only these tests need. */
export async function fetchPackages(packages: readonly string[]): Promise<void> {
  const flags = ["--no-audit", "--no-fund", "--silent", "--no-save", "--legacy-peer-deps", "--ignore-scripts"];
  await outputOf("npm", ["install", ...flags, ...packages], project);
}
