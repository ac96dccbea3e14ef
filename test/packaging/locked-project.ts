import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../support/bundle.ts";
import { outputOf } from "../support/process.ts";
import { runsAll } from "../support/suite-options.ts";
import { project, tarballs } from "./kit.ts";

const FLAGS = ["--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"];

interface Locked {
  readonly version?: string;
  /** Set for the packages of this repository. */
  readonly link?: boolean;
  /** Set for the contents of a tarball. */
  readonly inBundle?: boolean;
}

/** Returns the libraries in the lock file of a project, by their folders. */
function librariesIn(folder: string): [string, Locked][] {
  const { packages } = JSON.parse(readFileSync(join(folder, "package-lock.json"), "utf8"));
  return Object.entries<Locked>(packages).filter(
    ([path, { link, inBundle }]) => path.includes("node_modules/") && !link && !inBundle,
  );
}

const nameOf = (path: string): string => path.slice(path.lastIndexOf("node_modules/") + "node_modules/".length);
const versionOf = ([path, { version }]: [string, Locked]): string => `${nameOf(path)}@${version}`;

/**
 * Installs the tarballs and some libraries in `project`, with scripts disabled. All libraries get the versions of this
 * repository's lock file. With `TEST_ALL=1`, they get the newest versions, as for a user.
 */
export async function installProject(libraries: readonly string[]): Promise<void> {
  mkdirSync(project);
  writeFileSync(join(project, "package.json"), '{ "name": "empty", "private": true, "type": "module" }');
  if (runsAll) return void (await outputOf("npm", ["install", ...FLAGS, ...tarballs(), ...libraries], project));

  // npm keeps the versions of a lock file where they fit, and drops the entries that it does not need.
  const packages = Object.fromEntries(librariesIn(root).filter(([path]) => path.startsWith("node_modules/")));
  writeFileSync(join(project, "package-lock.json"), JSON.stringify({ lockfileVersion: 3, packages }));
  const exact = libraries.map((library) => {
    const path = `node_modules/${library.replace(/(?<=.)@.*/, "")}`;
    return versionOf([path, packages[path] ?? {}]);
  });
  await installLocked(project, [...tarballs(), ...exact], root);
}

/** Runs `npm install` with scripts disabled. Rejects if that installs a library that the lock file of `owner` lacks. */
export async function installLocked(folder: string, args: readonly string[], owner: string = folder): Promise<void> {
  const known = new Set(librariesIn(owner).map(versionOf));
  await outputOf("npm", ["install", ...FLAGS, "--prefer-offline", ...args], folder);
  const others = librariesIn(folder)
    .map(versionOf)
    .filter((version) => !version.startsWith("@pulsewire/") && !known.has(version));
  if (others.length > 0) throw new Error(`npm has installed ${others.join(", ")}, which package-lock.json lacks`);
}
