// Links compiled modules with Rollup, which follows each import to the module that declares the name. So a program does
// not load the rest of what an `index.ts` exports.
import { basename, posix, relative, resolve, sep } from "node:path";
import { rollup } from "rollup";
import { root } from "./packages.mjs";

const HARMLESS = ["CIRCULAR_DEPENDENCY", "UNUSED_EXTERNAL_IMPORT"];

/** Links entries, and removes the code that they do not use. `modules` are those of `compile`. */
export function link(entries, modules) {
  const compiled = {
    name: "compiled",
    resolveId(specifier, importer) {
      const id = importer === undefined ? resolve(specifier) : modules.get(importer).imports.get(specifier);
      // Our CommonJS sources are copied next to the chunks.
      return id ?? { id: specifier.startsWith(".") ? `./${basename(specifier)}` : specifier, external: true };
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
    makeAbsoluteExternalsRelative: false,
    treeshake: { moduleSideEffects: false },
    onwarn({ code, message }) {
      if (!HARMLESS.includes(code)) throw new Error(message);
    },
  });
}

/** Returns the chunks that the files of some entries can load. */
async function generate(linked, files, options) {
  const { output } = await linked.generate({ generatedCode: { preset: "es2015", symbols: false }, ...options });
  const chunks = new Map(output.map((chunk) => [chunk.fileName, chunk]));
  const reached = new Set(files.map((file) => chunks.get(file)));
  // The loop also visits the chunks that it adds.
  for (const { imports, dynamicImports } of reached) {
    for (const file of [...imports, ...dynamicImports]) if (chunks.has(file)) reached.add(chunks.get(file));
  }
  return [...reached];
}

/** Returns entries and their chunks as CommonJS, each with its `name`, `code`, `map`, `imports` and `exports`. */
export async function commonJsChunks(linked, names, { intro, outro, loading }) {
  const nameOf = ({ fileName }) => basename(fileName, ".cjs");
  const needsMeta = ({ modules }) => Object.values(modules).some(({ code }) => code?.includes("importMeta."));
  const files = names.map((name) => `${name}.cjs`);
  const chunks = await generate(linked, files, {
    intro: (chunk) => intro(nameOf(chunk), needsMeta(chunk)),
    outro: (chunk) => outro(nameOf(chunk)),
    dir: "dist",
    format: "cjs",
    entryFileNames: "[name].cjs",
    chunkFileNames: "chunk-[name].cjs",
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
  return chunks.map((chunk) => {
    const name = nameOf(chunk);
    const outside = [...chunk.imports, ...chunk.dynamicImports].filter((id) => !id.endsWith(".cjs"));
    const code = outside.reduce((text, id) => text.replaceAll(`require('${id}')`, loading(name, id)), chunk.code);
    return { ...chunk, name, code };
  });
}

/**
 * Returns an ES module for each source file, so that the bundler of a page can leave out those that it does not use.
 * @param entries Source files by the names of their modules.
 */
export async function pageModules(linked, entries) {
  const files = new Map(Object.entries(entries).map(([name, source]) => [resolve(source), `${name}.js`]));
  // npm does not pack a folder named `node_modules`.
  const fileOf = (source) =>
    relative(root, source)
      .replaceAll(sep, "/")
      .replace(/.*node_modules/, "libraries")
      .replaceAll(/^packages\/|\/src(?=\/)/g, "")
      .replace(/\.\w+$/, ".js");
  const modules = await generate(linked, [...files.values()], {
    preserveModules: true,
    entryFileNames: ({ facadeModuleId: source }) => files.get(source) ?? fileOf(source),
  });
  return modules.map(({ fileName, code, isDynamicEntry }) => {
    if (!isDynamicEntry) return { fileName, code };
    // esbuild creates a chunk for each combination of on-demand modules that share code, and small chunks compress badly.
    // This import adds no code to a page, but lets all of them share the same.
    return { fileName, code: `export {} from "${posix.relative(posix.dirname(fileName), "index.js")}";\n${code}` };
  });
}
