// Loads modules from outside the package, also if an application has bundled it. The build copies this file to `dist`.

/** Bundlers give a module an object that has only its exports. */
const isBundled = typeof module.filename !== "string";

/** Returns the path of the running code: this file, or the application's bundle. An ES module has no `__filename`. */
function file() {
  if (typeof __filename === "string") return __filename;
  const { existsSync, realpathSync } = process.getBuiltinModule("node:fs");
  return existsSync(process.argv[1] ?? "") ? realpathSync(process.argv[1]) : `${process.cwd()}/index.js`;
}

/** Stands for `import.meta`. Its `url` is a path, which `createRequire` accepts too. */
const importMeta = {
  get url() {
    return file();
  },
  get dirname() {
    return typeof __dirname === "string" ? __dirname : process.getBuiltinModule("node:path").dirname(file());
  },
};

const requireAt = (path) => process.getBuiltinModule("node:module").createRequire(path);

/**
 * Runs `require` for a module of Node or a library. In a bundle, two settings are needed while the module loads:
 * - In an ES module, esbuild loads the modules of Node with a global `require`, and fails without one.
 * - Vite replaces `bufferutil` by an empty object if it is missing, which `ws` would call in Bun and Deno.
 */
function load(requiring) {
  if (!isBundled) return requiring();
  const lacksRequire = globalThis.require === undefined;
  const lacksSetting = process.env.WS_NO_BUFFER_UTIL === undefined;
  if (lacksRequire) globalThis.require = requireAt(file());
  if (lacksSetting) process.env.WS_NO_BUFFER_UTIL = "1";
  try {
    return requiring();
  } finally {
    if (lacksRequire) delete globalThis.require;
    if (lacksSetting) delete process.env.WS_NO_BUFFER_UTIL;
  }
}

/** Runs `require` for `ws`. Jest's DOM environments select its module for browsers, which only throws an error. */
function loadWs(requiring) {
  const ws = load(requiring);
  if (isBundled || ws.WebSocket !== undefined) return ws;
  const fromHere = requireAt(file());
  return fromHere(fromHere.resolve("ws/package.json").replace(/package\.json$/, "index.js"));
}

/** Runs `require` for a library that cannot be bundled. A bundle loads it from the `node_modules` above itself. */
function loadInstalled(name, requiring) {
  if (!isBundled) return requiring();
  const fromBundle = requireAt(file());
  for (const owner of ["@pulsewire/server", "pulsewire", undefined]) {
    try {
      return (owner === undefined ? fromBundle : requireAt(fromBundle.resolve(`${owner}/package.json`)))(name);
    } catch (error) {
      if (error?.code !== "MODULE_NOT_FOUND") throw error;
    }
  }
  const error = new Error(`Cannot find module '${name}', which cannot be bundled; install it beside ${file()}`);
  throw Object.assign(error, { code: "MODULE_NOT_FOUND" });
}

/**
 * Runs `require` for an optional peer dependency, and names the package to install if it is missing. The client can also
 * come from the package `pulsewire`.
 */
function loadPeer(user, specifier, requiring) {
  const [name] = /^(?:@[^/]+\/)?[^/]+/.exec(specifier);
  const isMissing = (error, missing) => error?.code === "MODULE_NOT_FOUND" && error.message.includes(`'${missing}`);
  try {
    return load(requiring);
  } catch (cause) {
    if (!isMissing(cause, name)) throw cause;
    const isOurs = name === "@pulsewire/client";
    try {
      // webpack warns about `module.require` with a variable.
      if (isOurs && !isBundled) return Reflect.get(module, "require").call(module, specifier.slice(1));
    } catch (error) {
      if (!isMissing(error, "pulsewire")) throw error;
    }
    const advice = isOurs ? "install it in the same way as the server" : `install it with: npm install ${name}`;
    const error = new Error(`${user} needs the package ${name}; ${advice}`, { cause });
    throw Object.assign(error, { code: "MODULE_NOT_FOUND" });
  }
}

/** Gives the classes of an entry the names under which it exports them, because bundlers rename classes. */
function nameClasses(exported) {
  for (const [name, value] of Object.entries(exported)) {
    if (typeof value === "function" && /^[A-Z]/.test(name)) Object.defineProperty(value, "name", { value: name });
  }
}

/**
 * Returns the exports of an entry as plain properties, which tests and instrumentation can replace. The default export is
 * the same object, so that a replacement shows in every style of import.
 */
function replaceable({ default: _, ...exported }) {
  return Object.defineProperties(exported, { __esModule: { value: true }, default: { value: exported } });
}

/** The globals that the packages and their libraries use, and the sandboxes of Jest leave out. */
const NEEDED = ["TextDecoder", "TextEncoder", "Request", "Response", "ReadableStream"];

/** Adds what is missing in the sandbox of a test runner. Has no effect in other programs. */
function completeSandbox() {
  if (isBundled) return;
  for (const name of NEEDED.filter((needed) => !(needed in globalThis))) {
    // Node's modules run outside the sandbox.
    globalThis[name] = process.getBuiltinModule("node:vm").runInThisContext(name);
  }
  if ("document" in globalThis && rejectsSignals())
    globalThis.Request = new Proxy(Request, { construct: withNodeSignal });
}

/** Returns whether `Request` rejects the global `AbortSignal`, as that of Node rejects that of jsdom. */
function rejectsSignals() {
  try {
    new Request("http://localhost", { signal: new AbortController().signal });
    return false;
  } catch (error) {
    return String(error).includes("AbortSignal");
  }
}

/** Constructs a request with a signal of Node that follows the given one. */
function withNodeSignal(type, [input, init], target) {
  const given = init?.signal;
  if (!(given instanceof AbortSignal)) return Reflect.construct(type, [input, init], target);
  const controller = process.getBuiltinModule("node:util").transferableAbortController();
  if (given.aborted) controller.abort(given.reason);
  else given.addEventListener("abort", () => controller.abort(given.reason));
  // The options can be another request, whose getters a copy would lose.
  const options = new Proxy({}, { get: (_, name) => (name === "signal" ? controller.signal : init[name]) });
  return Reflect.construct(type, [input, options], target);
}

module.exports = { completeSandbox, importMeta, load, loadInstalled, loadPeer, loadWs, nameClasses, replaceable };
