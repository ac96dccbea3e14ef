// Builds the console to `dist`, with one gzipped file for each file of the site.
//   node scripts/build.mjs               builds it
//   node scripts/build.mjs --if-needed   builds it only if a source is newer than the last build
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { exclusively } from "../../../.ci/lock.mjs";
import { notices } from "../../../scripts/notices.mjs";

const folder = resolve(import.meta.dirname, "..");
const root = resolve(folder, "../..");
const dist = join(folder, "dist");

/** Maximum size of the files that a browser loads for the first view, in bytes after compression. */
const FIRST_VIEW_BYTES_MAX = 400 * 1024;

const SOURCES = [
  join(folder, "src"),
  join(folder, "index.html"),
  join(folder, "vite.config.ts"),
  join(folder, "package.json"),
  join(root, "packages/schemas/src"),
  join(root, "packages/capacity/src"),
  join(root, "packages/client/src"),
  join(root, "packages/explain/src"),
  join(root, "packages/runtime/src"),
  join(root, "packages/workbench/src"),
  join(root, "protocol/src"),
];

function newestMs(path) {
  const stat = statSync(path);
  if (!stat.isDirectory()) return stat.mtimeMs;
  return Math.max(0, ...readdirSync(path).map((name) => newestMs(join(path, name))));
}

function isCurrent() {
  const built = join(dist, "index.html.gz");
  return existsSync(built) && statSync(built).mtimeMs >= Math.max(...SOURCES.map(newestMs));
}

/** Returns the names of the files that the browser loads before it shows something. */
function firstView(output) {
  const chunks = new Map(output.map((file) => [file.fileName, file]));
  const found = new Set(["index.html"]);
  const add = (name) => {
    const chunk = chunks.get(name);
    if (chunk === undefined || found.has(name)) return;
    found.add(name);
    for (const other of [...(chunk.imports ?? []), ...(chunk.viteMetadata?.importedCss ?? [])]) add(other);
  };
  for (const file of output) if (file.isEntry) add(file.fileName);
  return found;
}

async function build() {
  const vite = await import("vite");
  const { output } = await vite.build({ root: folder, logLevel: "warn", build: { write: false } });
  // Replace the folder at once, because a server may be serving it.
  const staging = join(folder, "dist-next");
  rmSync(staging, { recursive: true, force: true });
  const first = firstView(output);
  let firstBytes = 0;
  let allBytes = 0;
  for (const file of output) {
    const path = join(staging, `${file.fileName}.gz`);
    const bytes = gzipSync(file.type === "chunk" ? file.code : file.source, { level: 9 });
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, bytes);
    allBytes += bytes.length;
    if (first.has(file.fileName)) firstBytes += bytes.length;
  }
  const modules = output.flatMap(({ moduleIds = [] }) => moduleIds.map((id) => id.replace("\0", "")));
  writeFileSync(join(staging, "THIRD-PARTY-NOTICES.md"), notices(folder, modules));
  rmSync(dist, { recursive: true, force: true });
  renameSync(staging, dist);
  const kb = (bytes) => `${(bytes / 1024).toFixed(0)} KB`;
  console.log(`@pulsewire/console: first view ${kb(firstBytes)}, all files ${kb(allBytes)}`);
  if (firstBytes <= FIRST_VIEW_BYTES_MAX) return;
  console.error(`The first view is larger than ${kb(FIRST_VIEW_BYTES_MAX)}. Load parts of it on demand.`);
  process.exitCode = 1;
}

await exclusively("console", async () => {
  if (!process.argv.includes("--if-needed") || !isCurrent()) await build();
});
