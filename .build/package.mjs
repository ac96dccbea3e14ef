// Builds a package from the "exports" and "bin" in its package.json.
//   node ../../.build/package.mjs   from a package's folder
//
// Node runs the CommonJS modules, whether a program uses `import` or `require`: the ES modules only export the same
// objects again, once for Node and once for bundlers. A class therefore exists once in a process, and the package loads in half the time. Bundlers for
// browsers use the ES modules in `dist/browser`. Private packages, and the dependencies that are not listed in
// package.json, are bundled.
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { build } from "esbuild";
import { declarations } from "./declarations.mjs";
import { lineMap } from "./line-map.mjs";
import { withoutDocstrings } from "./member-comments.mjs";
import { notices } from "./notices.mjs";
import { folderOf } from "./packages.mjs";
import {
  commonJsLinks,
  embeddedZstd,
  fewChunks,
  importedLibraries,
  pageStubs,
  separateCommonJs,
  smallProtobufjs,
} from "./plugins.mjs";

const root = resolve(import.meta.dirname, "..");
const folder = process.cwd();
const dist = join(folder, "dist");
const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
const settings = manifest.build ?? {};
const external = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }).filter(
  (name) => name !== manifest.name,
);
/** The client does not publish its entries that have only a source, so the server contains their code. */
const alias = Object.fromEntries(
  Object.entries(JSON.parse(readFileSync(join(folderOf("client"), "package.json"), "utf8")).exports)
    .filter(([, target]) => Object.keys(target).join() === "source")
    .map(([entry, { source }]) => [`@pulsewire/client${entry.slice(1)}`, join(folderOf("client"), source)]),
);
const nameOf = (file) => basename(file).replace(/\.\w+$/, "");

/** The source files of the entries for Node and for browsers, by the names of their output files. */
function entries() {
  const node = {};
  const browser = {};
  const programs = {};
  // Like `pulsar-client`, these have no ES module, so that every program gets the one object with their exports.
  const onlyCommonJs = new Set();
  for (const target of Object.values(manifest.exports)) {
    const { source } = target;
    if (source === undefined) continue;
    const file = source.default ?? source;
    if (target.require !== undefined) node[nameOf(target.require.default)] = file;
    if (target.default?.endsWith(".cjs")) {
      node[nameOf(target.default)] = file;
      onlyCommonJs.add(nameOf(target.default));
    }
    if (target.browser !== undefined) browser[nameOf(target.browser.import.default)] = source.browser ?? file;
  }
  Object.assign(node, settings.modules?.internal);
  for (const file of Object.values(manifest.bin ?? {})) programs[nameOf(file)] = `./src/${nameOf(file)}.ts`;
  return { node, browser, programs, onlyCommonJs };
}

/** Bundles entries to ES modules with shared chunks. Returns the files, and the source files that they contain. */
async function bundle(entryPoints, { outdir, plugins = [] }) {
  const result = await build({
    absWorkingDir: folder,
    entryPoints,
    outdir,
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "node",
    target: "node20",
    conditions: ["source"],
    alias,
    external,
    // Libraries in CommonJS become ES modules, which have no `__dirname`.
    define: { __dirname: "import.meta.dirname" },
    chunkNames: "chunk-[hash]",
    legalComments: "none",
    logLevel: "warning",
    metafile: true,
    sourcemap: "external",
    sourcesContent: false,
    write: false,
    plugins: [...plugins, smallProtobufjs, embeddedZstd],
  });
  const maps = new Map(result.outputFiles.map(({ path, text }) => [path, text]));
  const files = Object.entries(result.metafile.outputs)
    .filter(([path]) => path.endsWith(".js"))
    .map(([path, { inputs, exports, imports }]) => {
      const full = join(folder, path);
      const ours = Object.keys(inputs).some((input) => !input.includes("node_modules"));
      const map = ours ? JSON.parse(maps.get(`${full}.map`)) : undefined;
      return {
        name: basename(path),
        text: maps.get(full),
        map,
        exports,
        imports: imports.map((imported) => imported.path),
      };
    });
  return { files, inputs: Object.keys(result.metafile.inputs) };
}

const sourcesUsed = new Set();

/** Writes a module and its source map, which refers to the copies of the source files in `dist/sources`. */
function writeModule(path, text, map) {
  mkdirSync(dirname(path), { recursive: true });
  if (map === undefined) return writeFileSync(path, text);
  const fileOf = (source) => resolve(dirname(path), source);
  // Generated code and libraries are as readable without a map.
  const lines = lineMap(map, (source) => !/node_modules|\/gen\/|\.json$/.test(source) && existsSync(fileOf(source)));
  const sources = lines.sources.map((source) => {
    sourcesUsed.add(fileOf(source));
    return relative(dirname(path), copyOf(fileOf(source)))
      .split(sep)
      .join("/");
  });
  writeFileSync(`${path}.map`, JSON.stringify({ ...lines, sources }));
  writeFileSync(path, `${text.trimEnd()}\n//# sourceMappingURL=${basename(path)}.map\n`);
}

const copyOf = (file) => join(dist, "sources", relative(root, file));

/** Returns the first line of a module, which runs before its imports. */
function bannerOf(text, isEntry) {
  const completing = isEntry ? '"use strict"; require("./outside.cjs").completeSandbox();' : "";
  return text.includes("import.meta") ? `${completing}var { importMeta } = require("./outside.cjs");` : completing;
}

/** Returns the last lines of an entry. Node would take `module.exports = require(…)` for a re-export of `outside.cjs`. */
function footerOf(entry) {
  const naming = 'require("./outside.cjs").nameClasses(module.exports);';
  if (!settings.replaceable?.includes(entry)) return naming;
  return `${naming}\n{ const { replaceable } = require("./outside.cjs"); module.exports = replaceable(module.exports); }`;
}

/**
 * Returns the last line of a chunk, which exports plain properties. esbuild exports each name through two getters, and
 * other chunks would call them for each use. No module assigns to its exports later.
 */
function plainExports(names) {
  const list = names.map((name) => (name === "default" ? "default: byDefault" : name)).join(", ");
  return `{ const { ${list} } = module.exports; module.exports = { __esModule: true, ${list} }; }`;
}

/**
 * Writes a file of the ES module build as CommonJS. esbuild cannot split CommonJS output into chunks, so each chunk is
 * converted alone.
 */
async function writeCommonJs({ name, text, map, exports = [] }) {
  const inline =
    map === undefined
      ? text
      : `${text}\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString("base64")}`;
  const isEntry = node[nameOf(name)] !== undefined;
  const entry = isEntry && name !== "index.js" ? `${manifest.name}/${nameOf(name)}` : manifest.name;
  const outfile = join(dist, `${nameOf(name)}.cjs`);
  const { outputFiles } = await build({
    stdin: { contents: inline, sourcefile: name, resolveDir: dist },
    outfile,
    bundle: true,
    format: "cjs",
    platform: "node",
    target: "node20",
    supported: { "dynamic-import": false },
    define: { "import.meta": "importMeta" },
    banner: { js: bannerOf(text, isEntry) },
    footer: { js: isEntry ? footerOf(nameOf(name)) : exports.length > 0 ? plainExports(exports) : "" },
    sourcemap: "external",
    sourcesContent: false,
    write: false,
    plugins: [commonJsLinks({ entry, peers: Object.keys(manifest.peerDependenciesMeta ?? {}) })],
  });
  const textOf = (file) => outputFiles.find(({ path }) => path === file).text;
  writeModule(outfile, textOf(outfile), map && JSON.parse(textOf(`${outfile}.map`)));
}

/**
 * Writes the ES modules that export what a CommonJS module exports. The one for Node loads it with `require`, because an
 * `import` analyses the text of the module first and takes twice as long. Bundlers need the `import`.
 */
function writeExports({ name, exports }) {
  const file = `./${nameOf(name)}.cjs`;
  const names = exports.filter((exported) => exported !== "default").sort();
  const hasDefault = names.length < exports.length;
  // In Node, the default import of a CommonJS module is the object with all its exports.
  const bundled = [
    ...(hasDefault ? [`import all from ".${file}";`, "export default all.default ?? all;"] : []),
    `export { ${names.join(", ")} } from ".${file}";`,
  ];
  const required = [
    'import { createRequire } from "node:module";',
    "let all;",
    "try {",
    `  all = createRequire(import.meta.url)("${file}");`,
    "} catch (cause) {",
    `  if (cause?.code !== "MODULE_NOT_FOUND" || !String(cause.message).includes("'${file}'")) throw cause;`,
    `  const help = 'add "module" to the conditions of the bundler, or exclude the package from the bundle';`,
    `  throw new Error(\`${manifest.name} was bundled without its code; \${help}\`, { cause });`,
    "}",
    ...(hasDefault ? ["export default all.default ?? all;"] : []),
    `export const { ${names.join(", ")} } = all;`,
  ];
  writeFileSync(join(dist, name), `${required.join("\n")}\n`);
  writeFileSync(join(dist, "module", name), `${bundled.join("\n")}\n`);
}

/**
 * Builds the entries that use a library of which programs may load an ES module, such as vitest. These entries must
 * load the same one. They share the rest with the entries that `shared` names.
 */
async function buildModules(node) {
  const { entries: modules, shared } = settings.modules;
  const sharing = {
    name: "shared-entries",
    setup(setup) {
      setup.onResolve({ filter: /^\./ }, ({ path }) =>
        shared[path] === undefined ? undefined : { path: shared[path], external: true },
      );
    },
  };
  const picked = Object.fromEntries(modules.map((name) => [name, node[name]]));
  const built = await bundle(picked, { outdir: "dist", plugins: [sharing, separateCommonJs(commonJsSources)] });
  for (const { name, text, map } of built.files) writeModule(join(dist, name), text, map);
  return built.inputs;
}

/** Writes the types once, as CommonJS. The types of an ES module refer to them. */
async function writeTypes(all) {
  const { entries: modules = [], internal = {} } = settings.modules ?? {};
  const node = Object.fromEntries(Object.entries(all).filter(([name]) => internal[name] === undefined));
  const declared = await declarations({ folder, entries: node, external });
  for (const { name, text } of declared) {
    const commonJs = text.replaceAll(/(["']\.\/[\w.-]+)\.js(["'])/g, "$1.cjs$2");
    writeFileSync(join(dist, `${name}.d.cts`), commonJs);
    if (node[name] === undefined || onlyCommonJs.has(name)) continue;
    const complete = modules.includes(name) || /export default|as default/.test(text);
    writeFileSync(join(dist, `${name}.d.ts`), complete ? commonJs : `export * from "./${name}.cjs";\n`);
  }
  return declared.length;
}

const { node, browser, programs, onlyCommonJs } = entries();
rmSync(dist, { recursive: true, force: true });
mkdirSync(join(dist, "module"), { recursive: true });
cpSync(join(import.meta.dirname, "outside.cjs"), join(dist, "outside.cjs"));

const commonJsSources = new Map();
const nodePlugins = [separateCommonJs(commonJsSources)];
if (settings.fewNodeChunks) nodePlugins.push(fewChunks(folder, node.index, settings.fewNodeChunks.except));
const built = await bundle({ ...node, ...programs }, { outdir: "dist", plugins: nodePlugins });
const inputs = new Set(built.inputs);
await Promise.all(built.files.map(writeCommonJs));
for (const [path, source] of commonJsSources) {
  if (!built.files.some(({ imports }) => imports.includes(path))) continue;
  await writeCommonJs({ name: basename(path), text: readFileSync(source, "utf8") });
}
for (const file of built.files) {
  if (node[nameOf(file.name)] !== undefined && !onlyCommonJs.has(nameOf(file.name))) writeExports(file);
}
if (settings.modules !== undefined) for (const input of await buildModules(node)) inputs.add(input);
if (Object.keys(browser).length > 0) {
  const plugins = [pageStubs(settings.pageStubs ?? []), importedLibraries];
  if (settings.fewChunks) plugins.push(fewChunks(folder, browser.index));
  const pages = await bundle(browser, { outdir: "dist/browser", plugins });
  // Only bundlers read these modules, and the copies of the sources have the docstrings.
  for (const { name, text, map } of pages.files) {
    writeModule(join(dist, "browser", name), map === undefined ? text : withoutDocstrings(text), map);
  }
  for (const input of pages.inputs) inputs.add(input);
}
for (const file of sourcesUsed) cpSync(file, copyOf(file));
writeFileSync(join(dist, "THIRD-PARTY-NOTICES.md"), notices(folder, inputs));
console.log(`${manifest.name}: ${built.files.length} modules, ${await writeTypes(node)} declarations`);
