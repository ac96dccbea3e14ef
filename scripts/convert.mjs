// Converts the chunks of a bundle to CommonJS, which esbuild cannot split itself. The result loads more slowly than that
// of `link.mjs`, but Rollup would double the time of the server's build.
import { parse, resolve } from "node:path";
import { build } from "esbuild";
import { commonJsLinks } from "./plugins.mjs";

/**
 * Returns the last line of a chunk, which exports plain properties. esbuild exports each name through two getters, and
 * other chunks would call them for each use. No module assigns to its exports later.
 */
function plainExports(names) {
  if (names.length === 0) return "";
  const list = names.map((name) => (name === "default" ? "default: byDefault" : name)).join(", ");
  return `{ const { ${list} } = module.exports; module.exports = { __esModule: true, ${list} }; }`;
}

/** Returns a file of `bundle` as a CommonJS chunk, like those of `link`. */
export async function convert({ fileName, code, map, imports, exports = [] }, { intro, outro, loading }) {
  const { name } = parse(fileName);
  const inlineMap = map
    ? `//# sourceMappingURL=data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString("base64")}`
    : "";
  const outfile = resolve("dist", `${name}.cjs`);
  const { outputFiles } = await build({
    stdin: { contents: `${code}\n${inlineMap}`, sourcefile: fileName, resolveDir: resolve("dist") },
    outfile,
    bundle: true,
    format: "cjs",
    platform: "node",
    target: "node26",
    supported: { "dynamic-import": false },
    define: { "import.meta": "importMeta" },
    banner: { js: intro(name, code.includes("import.meta")) },
    footer: { js: outro(name) || plainExports(exports) },
    sourcemap: "external",
    sourcesContent: false,
    write: false,
    plugins: [commonJsLinks((specifier) => loading(name, specifier))],
  });
  const textOf = (file) => outputFiles.find(({ path }) => path === file).text;
  return { name, code: textOf(outfile), map: map && JSON.parse(textOf(`${outfile}.map`)), imports, exports };
}
