// Changes that the build makes to the code.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, relative, resolve } from "node:path";
import { decode, encode } from "@jridgewell/sourcemap-codec";

/** Replaces modules that browsers do not support by ones that throw an error. */
export function pageStubs(names) {
  return {
    name: "page-stubs",
    setup(setup) {
      setup.onResolve({ filter: /.*/ }, ({ path }) => (names.includes(path) ? { path, namespace: "stub" } : undefined));
      setup.onLoad({ filter: /.*/, namespace: "stub" }, ({ path }) => ({
        contents: `module.exports = new Proxy({}, { get() { throw new Error(${JSON.stringify(`${path} is not available in browsers`)}); } });`,
      }));
    },
  };
}

/** Replaces the module of protobufjs for floating-point numbers, which mostly serves engines without typed arrays. */
const FLOAT = `
const view = (bytes) => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
exports.readFloatLE = (bytes, at) => view(bytes).getFloat32(at, true);
exports.readDoubleLE = (bytes, at) => view(bytes).getFloat64(at, true);
exports.writeFloatLE = (value, bytes, at) => view(bytes).setFloat32(at, value, true);
exports.writeDoubleLE = (value, bytes, at) => view(bytes).setFloat64(at, value, true);
`;

/**
 * Bundles the part of protobufjs that the protocol needs, even if the package lists protobufjs as a peer dependency.
 * Leaves out the package `long`, which protobufjs uses for 64-bit numbers, because the protocol code reads them itself.
 * Also leaves out its code for RPC services.
 */
export const smallProtobufjs = {
  name: "small-protobufjs",
  setup(setup) {
    const require = createRequire(import.meta.url);
    setup.onResolve({ filter: /^protobufjs\/minimal\.js$/ }, ({ path }) => ({ path: require.resolve(path) }));
    setup.onResolve({ filter: /^(?:long|\.\/(?:rpc|aspromise|eventemitter))$/ }, ({ importer }) =>
      importer.includes("protobufjs") ? { path: "unused", namespace: "nothing" } : undefined,
    );
    setup.onLoad({ filter: /.*/, namespace: "nothing" }, () => ({ contents: "module.exports = null;" }));
    setup.onLoad({ filter: /[\\/]protobufjs[\\/]src[\\/]util[\\/]float\.js$/ }, () => ({ contents: FLOAT }));
    setup.onLoad({ filter: /[\\/]protobufjs[\\/]src[\\/]writer_buffer\.js$/ }, ({ path }) => {
      // Without a length, workerd assumes that of the whole buffer, and then rejects it as too large.
      const text = readFileSync(path, "utf8");
      const contents = text.replace("buf.utf8Write(val, pos)", "buf.utf8Write(val, pos, buf.length - pos)");
      if (contents === text) throw new Error(`${path} no longer writes strings in the expected way`);
      return { contents };
    });
  },
};

/**
 * Keeps the code that loads at once in few chunks. Bundlers create a chunk for each combination of modules that share
 * code, and many small chunks compress badly and load slowly. So each module that code below `folder` loads on demand
 * also imports `entry`, which is already loaded.
 * @param except Starts of the paths, relative to `folder`, of code that also runs without `entry`.
 */
export function fewChunks(folder, entry, except = []) {
  const hasEntry = (file) => file.startsWith(folder) && !except.some((start) => file.startsWith(join(folder, start)));
  return {
    name: "few-chunks",
    setup(setup) {
      setup.onResolve({ filter: /^\./ }, ({ kind, path, importer, resolveDir }) =>
        kind === "dynamic-import" && hasEntry(resolve(folder, importer))
          ? { path: relative(folder, join(resolveDir, path)), namespace: "on-demand" }
          : undefined,
      );
      setup.onLoad({ filter: /.*/, namespace: "on-demand" }, ({ path }) => ({
        contents: `export {} from ${JSON.stringify(entry)}; export * from ${JSON.stringify(join(folder, path))};`,
        resolveDir: folder,
      }));
    },
  };
}

/** Marks an `import()` that `withDeferredModules` turns into a `require`. */
const DEFERRED = "__deferred";

/**
 * Moves modules that export only functions to chunks of their own, which load with the first call. The call stays
 * synchronous, whereas an `import()` in the source would let the time of a simulation pass.
 * @param files Paths of the modules, relative to `folder`.
 */
export function deferredModules(folder, files) {
  const paths = files.map((file) => join(folder, file));
  return {
    name: "deferred-modules",
    setup(setup) {
      setup.onResolve({ filter: /^\./, namespace: "file" }, ({ kind, path, resolveDir }) =>
        kind === "import-statement" && paths.includes(join(resolveDir, path))
          ? { path: relative(folder, join(resolveDir, path)), namespace: "deferred", sideEffects: false }
          : undefined,
      );
      setup.onLoad({ filter: /.*/, namespace: "deferred" }, ({ path }) => {
        const text = readFileSync(join(folder, path), "utf8");
        if (/^export (?!function |interface |type )/m.test(text)) throw new Error(`${path} must export only functions`);
        const module = `${DEFERRED}(import(${JSON.stringify(`./${path}`)}))`;
        const functions = [...text.matchAll(/^export function (\w+)/gm)].map(
          ([, name]) => `export const ${name} = (...args) => ${module}.${name}(...args);`,
        );
        return { contents: functions.join("\n"), resolveDir: folder };
      });
    },
  };
}

/** Completes `deferredModules` in a CommonJS module. */
export function withDeferredModules(text) {
  const loading = new RegExp(
    `${DEFERRED}\\(Promise\\.resolve\\(\\)\\.then\\(\\(\\) => __toESM\\((require\\("[^"]+"\\))\\)\\)\\)`,
    "g",
  );
  const result = text.replaceAll(loading, "$1");
  if (result.includes(DEFERRED)) throw new Error("esbuild no longer converts import() in the expected way");
  return result;
}

/** Runs the code of fzstd for the first ZSTD message. It calculates tables, which takes a tenth of the import's time. */
export const lazyFzstd = {
  name: "lazy-fzstd",
  setup(setup) {
    setup.onLoad({ filter: /[\\/]zstd-frame\.ts$/ }, ({ path }) => {
      const text = readFileSync(path, "utf8");
      const contents = text
        .replace('import { Decompress } from "fzstd";', "")
        .replace("new Decompress(", 'new (require("fzstd").Decompress)(');
      if (contents.includes("import { Decompress }") || !contents.includes('require("fzstd")')) {
        throw new Error(`${path} no longer uses fzstd in the expected way`);
      }
      return { contents, loader: "ts" };
    });
  },
};

/**
 * Gives classes the names that they have in the source. esbuild writes `var Message = class _Message { ... }` for a
 * class that refers to itself, and errors and `console.log` would print `_Message`.
 */
export function withoutInnerNames(text) {
  const names = new Map();
  const anonymous = text.replaceAll(/^(var (\w+) = class) (_\w+)/gm, (_, start, outer, inner) => {
    names.set(inner, outer);
    return start;
  });
  if (names.size === 0) return text;
  const inner = `(?:${[...names.keys()].join("|")})(?![\\w$])`;
  return (
    anonymous
      // The outer name has no value yet while the static fields are initialized.
      .replaceAll(new RegExp(`^( +static [#\\w]+ = new )${inner}`, "gm"), "$1this")
      .replaceAll(new RegExp(`(?<![\\w$.#])${inner}`, "g"), (name) => names.get(name))
  );
}

/**
 * Adds the name of each class as a static field. Bundlers that shorten names keep it, so that `error.name`,
 * `constructor.name` and `console.log` stay readable in an application's bundle.
 * @param sourceNames Names of the classes in the source. esbuild appends a number if two files use the same name.
 */
export function withClassNames(text, sourceNames) {
  return text.replaceAll(/^(?:var (\w+) = class|class (\w+))(?: extends [^{}]+)? \{$/gm, (line, variable, declared) => {
    const name = variable ?? declared;
    const plain = name.replace(/\d+$/, "");
    return `${line} static name = "${sourceNames.has(plain) && !sourceNames.has(name) ? plain : name}";`;
  });
}

/**
 * Reduces a source map to what stack traces need: the lines of the files that `isWanted` selects. Without columns, the
 * names of variables and libraries, the map has a fifth of the size.
 */
export function lineMap(map, isWanted) {
  const sources = map.sources.filter(isWanted);
  const indexes = map.sources.map((source) => sources.indexOf(source));
  const lines = decode(map.mappings).map((segments) => {
    let last = "";
    return segments.flatMap(([column, source, line]) => {
      const index = source === undefined ? -1 : indexes[source];
      const place = `${index}:${line}`;
      if (place === last || (index < 0 && last === "")) return [];
      last = place;
      return [index < 0 ? [column] : [column, index, line, 0]];
    });
  });
  return { version: 3, sources, names: [], mappings: encode(lines) };
}

const OUTSIDE = 'require("./outside.cjs")';

/**
 * Makes a CommonJS module load everything outside its package through `outside.cjs`, which also works in the bundle of
 * an application.
 * @param entry Name of the module in the error for a missing peer dependency.
 */
export function withOutsideModules(text, { entry, peers }) {
  const loading = (call, argument) => {
    // A name in a variable keeps bundlers away from an optional library.
    if (!argument.startsWith('"') || argument === '"classic-level"') {
      return `${OUTSIDE}.loadInstalled(${argument}, () => ${call})`;
    }
    const isPeer = peers.some((name) => argument === `"${name}"` || argument.startsWith(`"${name}/`));
    return isPeer ? `${OUTSIDE}.loadPeer("${entry}", ${argument}, () => ${call})` : `${OUTSIDE}.load(() => ${call})`;
  };
  return text
    .replaceAll(/(?<![\w$.])require\(("[^."][^"]*"|[A-Z_]+)\)/g, loading)
    .replaceAll(/\bimport_meta\d*\.url\b/g, `${OUTSIDE}.file()`)
    .replaceAll(/\bimport_meta\d*\.dirname\b/g, `${OUTSIDE}.folder()`);
}

/**
 * Loads some of Node's modules on first use. They take a quarter of the time to import the client, and many programs
 * never use TLS or encryption. The same goes for the libraries that serve HTTP and match patterns, which a server needs
 * only for some requests.
 */
export function withLazyModules(text) {
  const definition =
    /^var (import_\w+) = ((?:__toESM\()?require\("(?:node:(?:crypto|fs\/promises|https?|os|tls|v8|zlib)|@hono\/node-server|hono[\w/-]*|re2js|ws)"\).*);$/gm;
  const loads = new Map([...text.matchAll(definition)].map(([, name, load]) => [name, load]));
  if (loads.size === 0) return text;
  const uses = new RegExp(`(?<![\\w$])(?:${[...loads.keys()].join("|")})(?![\\w$])`, "g");
  // Without the parentheses, `new import_node_tls().TLSSocket()` would apply `new` to the function that loads the module.
  return text
    .replaceAll(definition, (_, name) => `var LAZY ${name};`)
    .replaceAll(uses, (name) => `(${name}())`)
    .replaceAll(
      /^var LAZY \((\w+)\(\)\);$/gm,
      (_, name) => `var ${name}_, ${name} = () => (${name}_ ??= ${loads.get(name)});`,
    );
}
