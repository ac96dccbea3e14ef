import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname } from "node:path";
import { Script } from "node:vm";
import zlib from "node:zlib";
import { CacheFolder } from "./cache-folder.ts";

/** A module that the cache did not contain. */
interface Compiled {
  readonly key: number;
  readonly script: Script;
}

/** What the compiled code depends on, besides the module. */
const ENGINE = JSON.stringify([process.version, process.arch, process.execArgv, process.env.NODE_OPTIONS]);

/** Returns whether this process can run modules without Node's own compiler, which also serves maps and coverage. */
function isSupported(env: NodeJS.ProcessEnv): boolean {
  if (env.NODE_DISABLE_COMPILE_CACHE || env.NODE_V8_COVERAGE || process.sourceMapsEnabled) return false;
  return !("bun" in process.versions || "deno" in process.versions) && zlib.crc32 !== undefined;
}

/**
 * Loads the CommonJS modules in a folder with the code that an earlier process has compiled. This affects the whole
 * process, so only the command line calls it. Node's own cache needs Node 22.
 * @returns A function that ends this, and stores the code of the modules that the cache lacked. The code includes all
 * functions that have run. Call it before a flag of V8 changes, because V8 rejects code that was stored with other flags.
 */
export function useCompileCache(modulesFolder: string, env: NodeJS.ProcessEnv = process.env): () => void {
  const folder = isSupported(env) ? CacheFolder.of(env) : undefined;
  if (folder === undefined) return () => undefined;
  const lacking: Compiled[] = [];
  const compile = (file: string): Script => {
    const source = readFileSync(file);
    const key = zlib.crc32(source, zlib.crc32(`${ENGINE}${file}`));
    const cachedData = folder.read(key);
    const wrapped = `(function (exports, require, module, __filename, __dirname) {${source}\n})`;
    const script = new Script(wrapped, { filename: file, cachedData });
    if (script.cachedDataRejected !== false) lacking.push({ key, script });
    return script;
  };
  const { extensions } = createRequire(`${modulesFolder}/`);
  const before = extensions[".cjs"];
  extensions[".cjs"] = (module, file) => {
    if (dirname(file) !== modulesFolder) return (before ?? extensions[".js"])(module, file);
    const run = compile(file).runInThisContext() as (...variables: unknown[]) => void;
    run.call(module.exports, module.exports, createRequire(file), module, file, modulesFolder);
  };
  return () => {
    if (before === undefined) delete extensions[".cjs"];
    else extensions[".cjs"] = before;
    folder.write(lacking.splice(0), ({ script }) => script.createCachedData());
  };
}
