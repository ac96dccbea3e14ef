// Links the client's modules with Rollup, which follows each import to the module that declares the name. So a program does
// not load the rest of what an `index.ts` exports.
import { basename, posix, relative, resolve, sep } from "node:path";
import { rollup } from "rollup";
import { root } from "./packages.mjs";

const HARMLESS = ["CIRCULAR_DEPENDENCY", "UNUSED_EXTERNAL_IMPORT"];

/** Finds the code that entries use. This takes most of the time, so both outputs share the result. */
function analyse(entries, modules) {
  const compiled = {
    name: "compiled",
    resolveId(specifier, importer) {
      const id = importer === undefined ? resolve(specifier) : modules.get(importer).imports.get(specifier);
      return id ?? { id: specifier, external: true };
    },
    load(id) {
      const { code, map, isCommonJs } = modules.get(id);
      return { code, map, syntheticNamedExports: isCommonJs };
    },
    resolveImportMeta: (name, { format }) => (format === "cjs" ? `importMeta.${name}` : null),
  };
  return rollup({
    input: entries,
    plugins: [compiled],
    cache: false,
    treeshake: { moduleSideEffects: false },
    onwarn({ code, message }) {
      if (!HARMLESS.includes(code)) throw new Error(message);
    },
  });
}

async function generate(linked, options) {
  return (await linked.generate({ generatedCode: { preset: "es2015", symbols: false }, ...options })).output;
}

/** Returns the chunks of some entries, and all that they import. Default: also those that they load on demand. */
function reachedFrom(chunks, sources, importsOf = (chunk) => [...chunk.imports, ...chunk.dynamicImports]) {
  const byFile = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
  const reached = new Set(sources.map((source) => chunks.find((chunk) => chunk.facadeModuleId === resolve(source))));
  // The loop also visits the chunks that it adds.
  for (const chunk of reached) for (const file of importsOf(chunk)) if (byFile.has(file)) reached.add(byFile.get(file));
  return [...reached];
}

/** Returns a function that puts all modules of the main entry into two chunks, because each file slows the start down. */
function startChunks(singles, entries) {
  const [ofIndex, ofAdmin] = [entries.index, entries.admin].map((source) => {
    const imported = reachedFrom(singles, [source], ({ imports }) => imports);
    return new Set(imported.map((module) => module.facadeModuleId));
  });
  return (source) => (ofIndex.has(source) ? (ofAdmin.has(source) ? "base" : "client") : undefined);
}

/** Returns entries and their chunks as CommonJS, each with its `name`, `code`, `map`, `imports` and `exports`. */
async function commonJsChunks(linked, entries, manualChunks, { intro, outro, loading }) {
  const nameOf = ({ fileName }) => basename(fileName, ".cjs");
  const needsMeta = ({ modules }) => Object.values(modules).some(({ code }) => code?.includes("importMeta."));
  const chunks = await generate(linked, {
    intro: (chunk) => intro(nameOf(chunk), needsMeta(chunk)),
    outro: (chunk) => outro(nameOf(chunk)),
    dir: "dist",
    format: "cjs",
    entryFileNames: "[name].cjs",
    chunkFileNames: "chunk-[name].cjs",
    manualChunks,
    onlyExplicitManualChunks: true,
    exports: "named",
    esModule: true,
    interop: "auto",
    // With live bindings, Rollup fails for a module that inherits properties, as `ws` does.
    externalLiveBindings: false,
    dynamicImportInCjs: false,
    hoistTransitiveImports: false,
    // Otherwise an entry can become the chunk that other entries load, and a test's mock of it would affect them.
    experimentalMinChunkSize: 0,
    sourcemap: "hidden",
    sourcemapExcludeSources: true,
  });
  return reachedFrom(chunks, Object.values(entries)).map((chunk) => {
    const name = nameOf(chunk);
    const outside = [...chunk.imports, ...chunk.dynamicImports].filter((id) => !id.endsWith(".cjs"));
    const code = outside.reduce((text, id) => text.replaceAll(`require('${id}')`, loading(name, id)), chunk.code);
    return { ...chunk, name, code };
  });
}

/** Returns an ES module for each source file, so that the bundler of a page can leave out those that it does not use. */
function singleModules(linked, entries) {
  const files = new Map(Object.entries(entries).map(([name, source]) => [resolve(source), `${name}.js`]));
  // npm does not pack a folder named `node_modules`.
  const fileOf = (source) =>
    relative(root, source)
      .replaceAll(sep, "/")
      .replace(/.*node_modules/, "libraries")
      .replaceAll(/^packages\/|\/src(?=\/)/g, "")
      .replace(/\.\w+$/, ".js");
  return generate(linked, {
    preserveModules: true,
    entryFileNames: ({ facadeModuleId: source }) => files.get(source) ?? fileOf(source),
  });
}

/**
 * Lets a module that loads on demand import the main entry, which adds no code to a page. esbuild would otherwise create
 * a chunk for each combination of such modules that share code, and small chunks compress badly.
 */
function forPages({ fileName, code, isDynamicEntry }) {
  const index = posix.relative(posix.dirname(fileName), "index.js");
  return { fileName, code: isDynamicEntry ? `export {} from "${index}";\n${code}` : code };
}

/**
 * Returns the CommonJS chunks for Node, and the ES modules for browsers.
 * @param modules The modules of `compile`.
 * @param entries The source files of `all` entries, and of those for `node` and for the `browser`, by their names.
 */
export async function link(modules, { all, node, browser }, hooks) {
  const linked = await analyse(all, modules);
  const singles = await singleModules(linked, browser);
  return {
    chunks: await commonJsChunks(linked, node, startChunks(singles, node), hooks),
    pages: reachedFrom(singles, Object.values(browser)).map(forPages),
  };
}
