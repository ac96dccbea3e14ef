// Builds the packages and packs them as they are published.
//   npm run pack   writes dist/pulsewire-{client,server,pulsar-client}-<version>.tgz
import { execFile } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { promisify } from "node:util";
import {
  buildPackages,
  copyDependencies,
  folderOf,
  PUBLISHED,
  publicManifest,
  root,
  tarballName,
} from "./packages.mjs";

/** Dependencies with an install script. pnpm refuses to install those, unless they are inside the tarball. */
const BUNDLED = ["classic-level"];

/** npm accepts a provenance statement only if the manifest names the repository of the workflow. */
const { GITHUB_SERVER_URL: host, GITHUB_REPOSITORY: project } = process.env;
const origin = host && project ? { repository: { type: "git", url: `git+${host}/${project}.git` } } : {};

const dist = join(root, "dist");
const tarballsIn = (folder) => readdirSync(folder).filter((file) => file.endsWith(".tgz"));

async function pack(name) {
  const folder = folderOf(name);
  const staging = mkdtempSync(join(tmpdir(), `pulsewire-${name}-`));
  try {
    const manifest = { ...publicManifest(name), ...origin };
    const bundleDependencies = BUNDLED.filter((dependency) => dependency in manifest.dependencies);
    const published = bundleDependencies.length > 0 ? { ...manifest, bundleDependencies } : manifest;
    writeFileSync(join(staging, "package.json"), `${JSON.stringify(published, null, 2)}\n`);
    const files = readdirSync(folder).filter((file) => /^(dist|LICENSE|README\.md|CHANGELOG\.md)$/.test(file));
    for (const file of files) cpSync(join(folder, file), join(staging, file), { recursive: true });
    copyDependencies(name, staging, { only: bundleDependencies });
    // Windows starts npm through a shell, which would split a path with spaces. So no argument is a path.
    await promisify(execFile)("npm", ["pack", "--silent"], { cwd: staging, shell: process.platform === "win32" });
    for (const file of tarballsIn(staging)) cpSync(join(staging, file), join(dist, tarballName(name)));
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}

mkdirSync(dist, { recursive: true });
console.error("Building the packages ...");
await buildPackages();
await Promise.all(PUBLISHED.map(pack));
// Remove other versions last, because projects still depend on them if packing fails or is interrupted.
const current = PUBLISHED.map((name) => tarballName(name));
for (const file of tarballsIn(dist)) if (!current.includes(file)) rmSync(join(dist, file));
for (const file of tarballsIn(dist).sort()) {
  const path = join(dist, file);
  console.log(`${relative(process.cwd(), path)} (${(statSync(path).size / 1024).toFixed(0)} KB)`);
}
