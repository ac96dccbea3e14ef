// Builds the package `pulsewire`, which contains the client and the server, to dist/pulsewire.
//   node scripts/combined.mjs
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { buildPackages, folderOf, PACKAGES, publicManifest, root } from "./packages.mjs";

const target = join(root, "dist", "pulsewire");

/**
 * Returns the CommonJS module of an entry. If the project also has the separate package in the same version, the module
 * exports the objects of that package, so that no class exists twice. Bundlers accept a missing package inside `try`.
 * For an `import`, Node finds the exported names through the last line, which must keep its form.
 */
const choosing = ({ name, version }, entry, file) => `let version, separate;
try {
  version = require("${name}/package.json").version;
  if (version === "${version}") separate = require("${name}${entry.slice(1)}");
} catch (error) {
  if (version !== undefined) throw error;
}
if (separate !== undefined) module.exports = separate;
else module.exports = require("./own-${file}");
`;

function addPackage(name) {
  const manifest = publicManifest(name);
  const folder = join(target, name);
  cpSync(join(folderOf(name), "dist"), folder, { recursive: true });
  const entries = Object.entries(manifest.exports)
    .filter(([, files]) => files.require !== undefined)
    .map(([entry, files]) => [entry, basename(files.require.default)]);
  for (const file of readdirSync(folder, { recursive: true })) {
    if (!/\.(c?js|d\.c?ts)$/.test(file)) continue;
    let text = readFileSync(join(folder, file), "utf8");
    text = text.replaceAll(/(require\(|from |import[ (])(["'])@pulsewire\/(?=client|server)/g, "$1$2pulsewire/");
    // A module must not mix its own chunks with an entry of the separate package.
    for (const [, own] of entries) text = text.replaceAll(`require("./${own}")`, `require("./own-${own}")`);
    writeFileSync(join(folder, file), text);
  }
  for (const [entry, file] of entries) {
    renameSync(join(folder, file), join(folder, `own-${file}`));
    writeFileSync(join(folder, file), choosing(manifest, entry, file));
  }
}

await buildPackages(PACKAGES);
rmSync(target, { recursive: true, force: true });
for (const name of PACKAGES) addPackage(name);
