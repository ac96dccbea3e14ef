// The two published packages: their manifests, and their builds.
import { execFile } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";

export const root = resolve(import.meta.dirname, "..");
export const PACKAGES = ["client", "server"];
export const folderOf = (name) => join(root, "packages", name);

/** Returns the manifest of a package without what only this repository uses. */
export function publicManifest(name) {
  const text = readFileSync(join(folderOf(name), "package.json"), "utf8");
  const { scripts: _, devDependencies: __, build: ___, exports: entries, ...manifest } = JSON.parse(text);
  const exported = Object.entries(entries).flatMap(([entry, target]) => {
    if (typeof target === "string") return [[entry, target]];
    const { source: ____, ...published } = target;
    return Object.keys(published).length > 0 ? [[entry, published]] : [];
  });
  return { ...manifest, exports: Object.fromEntries(exported) };
}

async function runScript(script, cwd) {
  const { stderr } = await promisify(execFile)(process.execPath, [script], { cwd });
  process.stderr.write(stderr);
}

/** Builds both packages into their folders `dist`, the server with the web console. */
export async function buildPackages() {
  await Promise.all([
    ...PACKAGES.map((name) => runScript(join(root, ".build", "package.mjs"), folderOf(name))),
    runScript(join(folderOf("console"), "scripts", "build.mjs"), root),
  ]);
  cpSync(join(folderOf("console"), "dist"), join(folderOf("server"), "dist", "console"), { recursive: true });
}
