// Derives the entries and dependencies of the package `pulsewire` from those of the client and the server. Package
// managers read them before they build a git dependency, so they are written in the root package.json.
//   npm run generate -- manifest   updates the root package.json
//   npm run check -- manifest      fails if it is out of date
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { PACKAGES, publicManifest, root } from "./packages.mjs";

const manifests = PACKAGES.map((name) => [name, publicManifest(name)]);
const sorted = (entries) => Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
const merged = (field) => manifests.flatMap(([, manifest]) => Object.entries(manifest[field] ?? {}));
/** Returns a value with the paths that its files have in the package `pulsewire`. */
const moved = (name, value) => JSON.parse(JSON.stringify(value).replaceAll('"./dist/', `"./dist/pulsewire/${name}/`));

const entries = manifests.flatMap(([name, { exports }]) =>
  Object.entries(moved(name, exports))
    .filter(([entry]) => entry !== "./package.json")
    .map(([entry, target]) => [name + entry.slice(1), target]),
);
// The entries use the separate packages if a project has these too.
const separate = manifests.map(([, { name }]) => [name, "*"]);
const peers = sorted([...merged("peerDependencies").filter(([name]) => !name.startsWith("@pulsewire/")), ...separate]);
const server = publicManifest("server");

const derived = {
  version: server.version,
  files: ["dist/pulsewire"],
  bin: sorted(Object.entries(moved("server", server.bin))),
  dependencies: sorted(merged("dependencies")),
  peerDependencies: peers,
  peerDependenciesMeta: Object.fromEntries(Object.keys(peers).map((name) => [name, { optional: true }])),
  sideEffects: false,
  exports: {
    ...Object.fromEntries(entries.map(([entry, target]) => [`./${entry}`, target])),
    "./package.json": "./package.json",
  },
  typesVersions: { "*": Object.fromEntries(entries.map(([entry, target]) => [entry, [target.require.types]])) },
};

const path = join(root, "package.json");
const current = JSON.parse(readFileSync(path, "utf8"));
const outdated = Object.keys(derived).filter((field) => !isDeepStrictEqual(current[field], derived[field]));
if (outdated.length > 0 && process.argv.includes("--check")) {
  console.error(`package.json differs from the packages in: ${outdated.join(", ")}. Run: npm run generate -- manifest`);
  process.exitCode = 1;
} else if (outdated.length > 0) writeFileSync(path, `${JSON.stringify({ ...current, ...derived }, null, 2)}\n`);
