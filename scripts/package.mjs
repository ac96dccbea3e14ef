// Builds a package from the "exports" and "bin" in its package.json.
//   node ../../scripts/package.mjs   from a package's folder
//
// Node runs the CommonJS modules, whether a program uses `import` or `require`: the ES modules only export the same
// objects again. A class therefore exists once in a process, and Jest needs no flag. Bundlers for browsers use the ES
// modules in `dist/browser`. Private packages, and the dependencies that are not listed in package.json, are bundled.
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { bundle, compile } from "./compile.mjs";
import { convert } from "./convert.mjs";
import { declarations } from "./declarations.mjs";
import { lineMap } from "./line-map.mjs";
import { link } from "./link.mjs";
import { notices } from "./notices.mjs";
import { folderOf } from "./packages.mjs";
import { fewChunks, importedLibraries, pageStubs, portableBytes, separateCommonJs } from "./plugins.mjs";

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
/** The names of the chunks for the bundled libraries that a file `*-libraries.cjs` loads on first use. */
const lazyChunks = new Map(settings.lazyLibraries?.map((name) => [name, `library-${name.replaceAll(/\W/g, "")}`]));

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

/** Writes a module, and its source map if it has one. The map names the source files, which the package does not contain. */
function writeModule(name, text, map) {
  const path = join(dist, name);
  mkdirSync(dirname(path), { recursive: true });
  const pathOf = (source) => relative(root, resolve(dist, source)).replaceAll(sep, "/");
  // Generated code and libraries are as readable without a map.
  const isOurs = (source) => !/node_modules|\/gen\/|\.json$/.test(source) && existsSync(resolve(dist, source));
  if (!map?.sources.some(isOurs)) return writeFileSync(path, text);
  const lines = lineMap(map, isOurs);
  const sources = lines.sources.map((source) => `sources/${pathOf(source)}`);
  writeFileSync(`${path}.map`, JSON.stringify({ ...lines, sources }));
  writeFileSync(path, `${text.trimEnd()}\n//# sourceMappingURL=${name}.map\n`);
}

/** Returns the first line of a chunk, which runs before its imports. */
function intro(chunk, needsMeta) {
  const completing = chunk in node ? '"use strict"; require("./outside.cjs").completeSandbox();' : "";
  return needsMeta ? `${completing}var { importMeta } = require("./outside.cjs");` : completing;
}

/** Returns the last lines of an entry. Node would take `module.exports = require(…)` for a re-export of `outside.cjs`. */
function outro(chunk) {
  if (!(chunk in node)) return "";
  const naming = 'require("./outside.cjs").nameClasses(module.exports);';
  if (!settings.replaceable?.includes(chunk)) return naming;
  return `${naming}\n{ const { replaceable } = require("./outside.cjs"); module.exports = replaceable(module.exports); }`;
}

/** Returns the call with which a chunk loads a module from outside the package, also in the bundle of an application. */
function loading(chunk, name) {
  if (lazyChunks.has(name)) return `require("./${lazyChunks.get(name)}.cjs")`;
  const call = (method, ...rest) => `require("./outside.cjs").${method}(${rest.join(", ")})`;
  const requiring = `() => require("${name}")`;
  if (name === "ws") return call("loadWs", requiring);
  if (name === "classic-level") return call("loadInstalled", `"${name}"`, requiring);
  const isPeer = Object.keys(manifest.peerDependenciesMeta ?? {}).some((peer) => `${name}/`.startsWith(`${peer}/`));
  if (!isPeer) return call("load", requiring);
  // vitest cannot be loaded with `require`, but a test can reach the copy that runs it.
  const finding = name === "vitest" ? '() => globalThis.__vitest_index__ ?? require("vitest")' : requiring;
  const user = chunk in node && chunk !== "index" ? `${manifest.name}/${chunk}` : manifest.name;
  return call("loadPeer", `"${user}"`, `"${name}"`, finding);
}

const hooks = { intro, outro, loading };
/** Our CommonJS sources, by the paths with which the chunks load them. */
const commonJsSources = new Map();
const forNode = { alias, external, sourcemap: "external", plugins: [separateCommonJs(commonJsSources)] };

/** Writes CommonJS chunks, and the ES modules that export the objects of their entries again. */
function writeCommonJs(chunks) {
  for (const chunk of chunks) {
    writeModule(`${chunk.name}.cjs`, chunk.code, chunk.map);
    if (chunk.name in node && !onlyCommonJs.has(chunk.name)) writeExports(chunk);
  }
  for (const [path, source] of commonJsSources) {
    if (!chunks.some(({ imports }) => imports.includes(path))) continue;
    const text = readFileSync(source, "utf8").replaceAll(/require\("(.+?)"\)/g, (_, name) => loading(path, name));
    writeModule(path, text);
  }
}

/**
 * Writes the ES module that exports what a CommonJS module exports, in the plain form that every bundler and tracer follows.
 * If the package has the condition `module`, only bundlers get that form. Node then gets a module that calls `require`,
 * because an `import` analyses the text of the CommonJS module first.
 */
function writeExports({ name, exports }) {
  const file = `./${name}.cjs`;
  const names = exports.filter((exported) => exported !== "default").sort();
  const hasDefault = names.length < exports.length;
  // In Node, the default import of a CommonJS module is the object with all its exports.
  const plain = (path) => [
    ...(hasDefault ? [`import all from "${path}";`, "export default all.default ?? all;"] : []),
    `export { ${names.join(", ")} } from "${path}";`,
  ];
  if (manifest.exports["."].import.module === undefined)
    return writeModule(`${name}.js`, `${plain(file).join("\n")}\n`);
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
  writeModule(`${name}.js`, `${required.join("\n")}\n`);
  writeModule(`module/${name}.js`, `${plain(`.${file}`).join("\n")}\n`);
}

/**
 * Writes a module for browsers. Safari lacks `Symbol.asyncDispose`, so the method gets the key that compiled `await using`
 * and polyfills use there. The sources cannot name that key, because declarations need the well-known symbol.
 */
function writeForPages({ fileName, code }) {
  const key = '[Symbol.asyncDispose ?? Symbol.for("Symbol.asyncDispose")]';
  writeModule(`browser/${fileName}`, code.replaceAll("[Symbol.asyncDispose]", key));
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
  const entryPoints = Object.fromEntries(modules.map((name) => [name, node[name]]));
  const { files, inputs } = await bundle({ ...forNode, entryPoints, plugins: [sharing, ...forNode.plugins] });
  for (const { fileName, code, map } of files) writeModule(fileName, code, map);
  return inputs;
}

/** Builds the code for Node and for browsers with Rollup, so that programs load the least. Returns the source files. */
async function buildLinked() {
  const all = { ...node };
  for (const [name, source] of Object.entries(browser)) if (source !== node[name]) all[`page-${name}`] = source;
  const { modules, inputs } = await compile({ ...forNode, entryPoints: all });
  const { chunks, pages } = await link(modules, { all, node, browser }, hooks);
  writeCommonJs(chunks);
  for (const page of pages) writeForPages(page);
  return inputs;
}

/** Builds the code for Node and for browsers with esbuild alone, which is much faster. Returns the source files. */
async function buildBundled() {
  const plugins = [...forNode.plugins];
  if (settings.fewNodeChunks) plugins.push(fewChunks(folder, node.index, settings.fewNodeChunks.except));
  const libraries = Object.fromEntries([...lazyChunks].map(([library, chunk]) => [chunk, library]));
  const built = await bundle({ ...forNode, entryPoints: { ...node, ...programs, ...libraries }, plugins });
  writeCommonJs(await Promise.all(built.files.map((file) => convert(file, hooks))));
  const forPages = [pageStubs(settings.pageStubs ?? []), importedLibraries, portableBytes];
  const pages = await bundle({ alias, external, entryPoints: browser, plugins: forPages });
  for (const page of pages.files) writeForPages(page);
  return [...built.inputs, ...pages.inputs];
}

/** Writes the types once, as CommonJS. The types of an ES module refer to them. */
async function writeTypes(all) {
  const { entries: modules = [], internal = {} } = settings.modules ?? {};
  const node = Object.fromEntries(Object.entries(all).filter(([name]) => internal[name] === undefined));
  const declared = await declarations({ folder, entries: node, external });
  for (const { name, text } of declared) {
    const commonJs = text.replaceAll(/(["']\.\/[\w.-]+)\.js(["'])/g, "$1.cjs$2");
    const isDual = node[name] !== undefined && !onlyCommonJs.has(name);
    const hasDefault = isDual && /^export \{.* as default\b/m.test(text);
    const own = hasDefault ? movedToChunk(name, commonJs) : commonJs;
    writeFileSync(join(dist, `${name}.d.cts`), own);
    if (!isDual) continue;
    const complete = modules.includes(name) || hasDefault;
    writeFileSync(join(dist, `${name}.d.ts`), complete ? own : `export * from "./${name}.cjs";\n`);
  }
  return declared.length;
}

/**
 * Writes the declarations of an entry with a default export to a chunk, and returns those that export them again. An ES
 * module cannot take that export from the entry's CommonJS file, so both would otherwise need the whole text.
 */
function movedToChunk(name, text) {
  writeFileSync(join(dist, `types-${name}.d.cts`), text.replace(/^(export \{.*) as default\b/m, "$1"));
  const lists = text
    .match(/^export (type )?\{.*\}(?=;$)/gm)
    .map((list) => list.replaceAll(/[\w$]+ as (?!default\b)/g, ""));
  return lists.map((list) => `${list} from "./types-${name}.cjs";\n`).join("");
}

const { node, browser, programs, onlyCommonJs } = entries();
rmSync(dist, { recursive: true, force: true });
cpSync(join(import.meta.dirname, "outside.cjs"), join(dist, "outside.cjs"));

const inputs = await (settings.linked ? buildLinked() : buildBundled());
if (settings.modules !== undefined) inputs.push(...(await buildModules(node)));
writeFileSync(join(dist, "THIRD-PARTY-NOTICES.md"), notices(folder, inputs));
console.log(`${manifest.name}: ${new Set(inputs).size} source files, ${await writeTypes(node)} declarations`);
