// Turns sources into JavaScript with esbuild. `options` are those of esbuild, and name the entries.
import { basename, resolve } from "node:path";
import { build } from "esbuild";
import { withoutDocstrings } from "./member-comments.mjs";
import { smallProtobufjs } from "./plugins.mjs";

const OUTPUT = {
  outdir: "dist",
  format: "esm",
  platform: "node",
  target: "node26",
  // WebKit cannot parse `using`, and not every bundler can. JSON files become modules, which take no attributes.
  supported: { using: false, "import-attributes": false },
  // Libraries in CommonJS become ES modules, which have no `__dirname`.
  define: { __dirname: "import.meta.dirname" },
  legalComments: "none",
  logLevel: "warning",
  metafile: true,
  sourcesContent: false,
  write: false,
};
const BUNDLING = { ...OUTPUT, bundle: true, splitting: true, conditions: ["source"], chunkNames: "chunk-[hash]" };
/** esbuild names the function around each CommonJS file by its path, which no minifier removes from a page. */
const WRAPPER_NAME = /(__commonJS\(\{\s+)"[^"]+"/g;

function filesOf({ outputFiles, metafile }) {
  const texts = new Map(outputFiles.map(({ path, text }) => [path, text]));
  return Object.entries(metafile.outputs)
    .filter(([path]) => path.endsWith(".js"))
    .map(([path, { entryPoint, imports, exports }]) => ({
      fileName: basename(path),
      source: entryPoint,
      code: texts.get(resolve(path)),
      map: JSON.parse(texts.get(resolve(`${path}.map`)) ?? "null"),
      imports: imports.map((imported) => imported.path),
      exports,
    }));
}

/** Bundles entries to ES modules with shared chunks. Returns the files, and the source files that they contain. */
export async function bundle({ plugins = [], ...options }) {
  const result = await build({ ...BUNDLING, ...options, plugins: [...plugins, smallProtobufjs] });
  return { files: filesOf(result), inputs: Object.keys(result.metafile.inputs) };
}

/**
 * Compiles each file that the entries reach alone. A library in CommonJS becomes one module with a default export.
 * Returns the modules by the paths of their sources, each with the paths of its imports, and all source files.
 */
export async function compile({ plugins = [], sourcemap, ...options }) {
  const { inputs } = (await build({ ...BUNDLING, ...options, plugins: [...plugins, smallProtobufjs] })).metafile;
  const importsOf = (source) => inputs[source].imports.filter(({ external }) => !external);
  const isCommonJs = (source) => inputs[source].format === "cjs";
  const reached = new Set(Object.values(options.entryPoints).map((file) => file.replace(/^\.\//, "")));
  // The loop also visits the files that it adds.
  for (const source of reached) if (!isCommonJs(source)) for (const { path } of importsOf(source)) reached.add(path);

  // Many files have the same name, so their outputs get numbers.
  const numbered = (isWanted) => Object.fromEntries([...reached].filter(isWanted).entries());
  const [compiled, libraries] = await Promise.all([
    build({ ...OUTPUT, sourcemap, entryPoints: numbered((source) => !isCommonJs(source)) }),
    bundle({ ...options, splitting: false, entryPoints: numbered(isCommonJs) }),
  ]);
  const modules = new Map();
  for (const { source, code, map } of [...filesOf(compiled), ...libraries.files]) {
    modules.set(resolve(source), {
      code: withoutDocstrings(code).replaceAll(WRAPPER_NAME, "$1load"),
      map: map && { ...map, sources: [basename(source)] },
      imports: new Map(importsOf(source).map(({ original, path }) => [original ?? path, resolve(path)])),
      isCommonJs: isCommonJs(source),
    });
  }
  return { modules, inputs: Object.keys(inputs) };
}
