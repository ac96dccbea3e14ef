// The plugins of esbuild. They choose the module that an import refers to, and never edit the text of our own.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, isAbsolute, join, parse, relative, resolve } from "node:path";

/**
 * Replaces modules that browsers do not support by ones that throw an error. Fails the build if no import has one of the
 * names, because a module that has moved would be back in the bundle.
 */
export function pageStubs(names) {
  return {
    name: "page-stubs",
    setup(setup) {
      const unused = new Set(names);
      setup.onResolve({ filter: /.*/ }, ({ path }) => {
        unused.delete(path);
        return names.includes(path) ? { path, namespace: "stub" } : undefined;
      });
      setup.onEnd(() => ({
        errors: [...unused].map((name) => ({ text: `Update pageStubs: nothing imports ${name}` })),
      }));
      // esbuild copies the own properties of a CommonJS module, and keeps only its prototype.
      setup.onLoad({ filter: /.*/, namespace: "stub" }, ({ path }) => ({
        contents: `module.exports = Object.create(new Proxy({}, { get(_, name) {
          if (name !== "__esModule") throw new Error(${JSON.stringify(`${path} is not available in browsers`)});
        } }));`,
      }));
    },
  };
}

/** Replaces the module of protobufjs for floating-point numbers, which mostly serves engines without typed arrays. */
const FLOAT = `
const view = (bytes) => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
exports.readDoubleLE = (bytes, at) => view(bytes).getFloat64(at, true);
exports.writeFloatLE = (value, bytes, at) => view(bytes).setFloat32(at, value, true);
exports.writeDoubleLE = (value, bytes, at) => view(bytes).setFloat64(at, value, true);
`;

/** Replaces the utilities of protobufjs, which mostly serve reflection, by those that its readers and writers use. */
const UTILITIES = `
exports.float = require("./float");
exports.utf8 = require("./utf8");
exports.pool = require("./pool");
exports.LongBits = require("./longbits");
exports.Buffer = globalThis.Buffer?.prototype?.utf8Write || globalThis.process?.versions?.node ? globalThis.Buffer : null;
exports.isString = (value) => typeof value === "string" || value instanceof String;
exports.merge = Object.assign;
exports.recursionLimit = 100;
exports.Long = exports.base64 = null;
`;

/** The methods of protobufjs that our code never calls. Most read or write a whole packed array. */
const UNUSED =
  "(?:(?:[su]?int|s?fixed)(?:32|64)s|bools|floats|doubles|stringVerify|readStrict|finishInto|toLong|fromHash|toHash)";
const UNUSED_METHODS = new RegExp(
  String.raw`^(?:(?:Reader|Writer|LongBits|utf8)(?:\.prototype)?\.(?:${UNUSED}|reset)|LongBits\.prototype\.length) = (?:[\w.]+;|function .*?^};)`,
  "gms",
);

/** The types that our code never reads with protobufjs. The writer keeps them for the messages of applications. */
const UNREAD = "(?:(?:sint|s?fixed)(?:32|64)|u?int64|float)";
const UNREAD_METHODS = new RegExp(
  String.raw`^(?:Reader\.prototype\.${UNREAD}|LongBits\.prototype\.zzDecode) = function .*?^};|^( +)${UNREAD}: function read_.*?^\1},?`,
  "gms",
);

/** Returns whether a file of ours has the reader of protobufjs, and calls a method that the bundle lacks. */
function callsUnread(file) {
  // A colon marks a module that a plugin has made up.
  if (!file.endsWith(".ts") || file.includes(":")) return false;
  const text = readFileSync(file, "utf8");
  return /ProtobufReader|\/protobufjs\.ts/.test(text) && new RegExp(String.raw`\.${UNREAD}\(\)`).test(text);
}

/** Returns `UTILITIES`. Throws if the version of protobufjs in a folder needs more. */
function utilitiesFor(folder) {
  for (const file of ["index-minimal.js", "reader.js", "reader_buffer.js", "writer.js", "writer_buffer.js"]) {
    const text = readFileSync(join(folder, file), "utf8");
    if (text.includes(".length()")) throw new Error(`Remove LongBits.length from UNUSED_METHODS: ${file} calls it`);
    for (const [, name] of text.matchAll(/\butil\.(\w+)/g)) {
      if (!UTILITIES.includes(`exports.${name} =`)) throw new Error(`Add ${name} to UTILITIES: ${file} uses it`);
    }
  }
  return UTILITIES;
}

/**
 * Bundles the part of protobufjs that the protocol needs, even if the package lists protobufjs as a peer dependency.
 * Leaves out the package `long`, which protobufjs uses for 64-bit numbers, because the protocol code reads them itself.
 * Also leaves out its code for RPC services, and for bytes that are given as base64.
 */
export const smallProtobufjs = {
  name: "small-protobufjs",
  setup(setup) {
    const require = createRequire(import.meta.url);
    setup.onResolve({ filter: /^protobufjs\/minimal\.js$/ }, ({ path }) => ({ path: require.resolve(path) }));
    setup.onResolve({ filter: /^\.\/(?:rpc|roots)$/ }, ({ importer }) =>
      importer.includes("protobufjs") ? { path: "unused", namespace: "nothing" } : undefined,
    );
    setup.onLoad({ filter: /.*/, namespace: "nothing" }, () => ({ contents: "module.exports = null;" }));
    setup.onLoad({ filter: /[\\/]protobufjs[\\/]src[\\/]util[\\/]float\.js$/ }, () => ({ contents: FLOAT }));
    setup.onLoad({ filter: /[\\/]protobufjs[\\/]src[\\/]util[\\/]minimal\.js$/ }, ({ path }) => ({
      contents: utilitiesFor(join(path, "../..")),
    }));
    setup.onLoad(
      { filter: /[\\/]protobufjs[\\/]src[\\/](?:reader|writer|util[\\/](?:longbits|utf8))\.js$/ },
      ({ path }) => ({
        contents: readFileSync(path, "utf8").replace(UNUSED_METHODS, "").replace(UNREAD_METHODS, ""),
      }),
    );
    // Tests of the sources have the whole library, so only the build can notice such a call.
    setup.onEnd(({ outputFiles = [] }) => {
      const calls = outputFiles.flatMap(
        ({ text }) => text.match(new RegExp(String.raw`(?:\.${UNUSED}|\bw(?:riter)?\.reset)\(`, "g")) ?? [],
      );
      return { errors: calls.map((call) => ({ text: `Remove the method from UNUSED: the bundle calls ${call})` })) };
    });
    setup.onEnd(({ metafile }) => {
      const files = Object.keys(metafile?.inputs ?? {}).filter(callsUnread);
      return { errors: files.map((file) => ({ text: `Remove the type from UNREAD that ${file} reads` })) };
    });
  },
};

/**
 * Keeps the code that loads at once in few chunks. Bundlers create a chunk for each combination of modules that share
 * code, and many small chunks load slowly. So each module that code below `folder` loads on demand
 * also imports `entry`, which is already loaded.
 * @param except Starts of the paths, relative to `folder`, of code that also runs without `entry`.
 */
export function fewChunks(folder, entry, except) {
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

/** Keeps our CommonJS sources out of an ES module, where other bundlers could not follow their `require`. Collects them. */
export function separateCommonJs(files) {
  return {
    name: "separate-commonjs",
    setup(setup) {
      setup.onResolve({ filter: /^\..*-libraries\.cjs$/ }, ({ path, resolveDir }) => {
        files.set(`./${basename(path)}`, join(resolveDir, path));
        return { path: `./${basename(path)}`, external: true, sideEffects: false };
      });
    },
  };
}

/** Imports the libraries that our CommonJS sources require, because a page has no `require`. */
export const importedLibraries = {
  name: "imported-libraries",
  setup(setup) {
    setup.onResolve({ filter: /^[^.]/ }, ({ path, importer, resolveDir }) =>
      importer.endsWith("-libraries.cjs") ? { path, namespace: "library", pluginData: resolveDir } : undefined,
    );
    setup.onLoad({ filter: /.*/, namespace: "library" }, ({ path, pluginData }) => ({
      contents: `export * from "${path}";`,
      resolveDir: pluginData,
    }));
  },
};

/**
 * Links a CommonJS module: to the other chunks of its package directly, and to everything else with the expression that
 * `loading` returns.
 */
export function commonJsLinks(loading) {
  return {
    name: "commonjs-links",
    setup(setup) {
      setup.onResolve({ filter: /.*/ }, ({ path, namespace }) => {
        if (isAbsolute(path)) return undefined;
        if (path.startsWith(".")) return { path: `./${parse(path).name}.cjs`, external: true };
        return namespace === "outside" ? { path, external: true } : { path, namespace: "outside" };
      });
      setup.onLoad({ filter: /.*/, namespace: "outside" }, ({ path }) => ({
        contents: `module.exports = ${loading(path)};`,
      }));
    },
  };
}

/** The build resolves imports as Node does, but the files of `@exodus/bytes` for Node need `node:buffer`. */
export const portableBytes = {
  name: "portable-bytes",
  setup(build) {
    build.onLoad({ filter: /@exodus[\\/]bytes[\\/][\w-]+\.node\.js$/ }, ({ path }) => ({
      contents: `export * from "./${basename(path, ".node.js")}.js";`,
    }));
  },
};
