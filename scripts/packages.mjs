// The published packages: their manifests, their dependencies, and their builds.
import { execFile } from "node:child_process";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { promisify } from "node:util";

export const root = resolve(import.meta.dirname, "..");
/** The packages that a git URL installs together. */
export const PACKAGES = ["client", "server"];
/** All packages, in the order of publishing. The server's testing kit needs the client. */
export const PUBLISHED = [...PACKAGES, "pulsar-client"];
export const folderOf = (name) => join(root, "packages", name);

const manifestOf = (name) => JSON.parse(readFileSync(join(folderOf(name), "package.json"), "utf8"));

/** Returns the file name of a package's tarball, which has the version of the release. */
export const tarballName = (name) => `pulsewire-${name}-${manifestOf(name).version}.tgz`;

/**
 * Returns the version of a package that replaces another one. It must satisfy the ranges that libraries name for that
 * package, so our release becomes the last number: 0.1.0 of a replacement for 1.18 is 1.18.1000.
 */
function replacingVersion(replaced, release) {
  const [, major, minor, patch, suffix] = /^(\d+)\.(\d+)\.(\d+)(.*)$/.exec(release);
  return `${replaced}.${major * 1_000_000 + minor * 1000 + Number(patch)}${suffix}`;
}

/** Returns the manifest of a package without what only this repository uses. */
export function publicManifest(name) {
  const { scripts: _, devDependencies: __, build, exports: entries, ...manifest } = manifestOf(name);
  if (build?.replacesVersion) manifest.version = replacingVersion(build.replacesVersion, manifest.version);
  const exported = Object.entries(entries).flatMap(([entry, target]) => {
    if (typeof target === "string") return [[entry, target]];
    const { source: ___, ...published } = target;
    return Object.keys(published).length > 0 ? [[entry, published]] : [];
  });
  return { ...manifest, exports: Object.fromEntries(exported) };
}

/** Returns the folder from which a package in `from` loads a dependency. */
function installedFolder(dependency, from) {
  const folder = join(from, "node_modules", dependency);
  if (existsSync(folder)) return folder;
  if (from === root) throw new Error(`${dependency} is not installed. Run npm ci`);
  return installedFolder(dependency, dirname(from));
}

const dependenciesIn = (folder) =>
  Object.keys(JSON.parse(readFileSync(join(folder, "package.json"), "utf8")).dependencies ?? {});

/**
 * Copies the dependencies of a package and all that they need at run time, in the versions of the lock file.
 * @param target The folder of the package's copy.
 * @param options.only The dependencies to copy. Default: all.
 * @param options.shared The folder for those that are installed in the root of the repository. Default: `target`.
 */
export function copyDependencies(name, target, { only, shared = target } = {}) {
  const source = folderOf(name);
  const folders = new Set((only ?? dependenciesIn(source)).map((dependency) => installedFolder(dependency, source)));
  // The loop also visits the folders that it adds.
  for (const folder of folders) {
    for (const dependency of dependenciesIn(folder)) folders.add(installedFolder(dependency, folder));
    const isOwn = folder.startsWith(source + sep);
    const copy = isOwn ? join(target, relative(source, folder)) : join(shared, relative(root, folder));
    cpSync(folder, copy, { recursive: true, verbatimSymlinks: true });
  }
}

async function runScript(script, cwd) {
  // The compilers create many short-lived objects, which a larger young generation collects less often.
  const { stderr } = await promisify(execFile)(
    process.execPath,
    ["--min-semi-space-size=64", "--max-semi-space-size=64", script],
    { cwd },
  );
  process.stderr.write(stderr);
}

/** Builds packages into their folders `dist`, the server with the web console. */
export async function buildPackages(names = PUBLISHED) {
  await Promise.all([
    ...names.map((name) => runScript(join(root, "scripts", "package.mjs"), folderOf(name))),
    runScript(join(folderOf("console"), "scripts", "build.mjs"), root),
  ]);
  cpSync(join(folderOf("console"), "dist"), join(folderOf("server"), "dist", "console"), { recursive: true });
}
