/** How Node runs a user's module that is TypeScript. */

import { createRequire, type ResolveHookSync } from "node:module";
import { pathToFileURL } from "node:url";
import { nearestFile } from "../../files/nearest-file.ts";

export interface Tsx {
  readonly url: string;
  /** The `tsconfig.json` nearest to the file. That of the current folder can have aliases that stand for other files. */
  readonly config: string | undefined;
}

/** Returns the tsx that is installed for a file. It also runs enums, decorators and aliases, which Node does not. */
export function projectTsx(file: string): Tsx | undefined {
  try {
    const url = pathToFileURL(createRequire(file).resolve("tsx")).href;
    return { url, config: process.env.TSX_TSCONFIG_PATH ?? nearestFile(file, "tsconfig.json") };
  } catch {
    return undefined;
  }
}

/**
 * Lets Node load sources that are written for a compiler, in which `./topics.js` and `./topics` stand for `topics.ts`.
 * A source comes before the compiled file beside it, which can be stale.
 * The process gets only the text of this function.
 */
export const resolveAsCompiled: ResolveHookSync = (specifier, context, next) => {
  const { parentURL = "" } = context;
  // Node refuses TypeScript in node_modules.
  const isOwn = specifier.startsWith(".") && !specifier.includes("/node_modules/");
  if (!isOwn || !/\.[cm]?ts$/.test(parentURL)) return next(specifier, context);
  const exists = (path: string): boolean => process.getBuiltinModule("node:fs").existsSync(new URL(path, parentURL));
  const sources = [specifier.replace(/(?:\.([cm]?)js)?$/, ".$1ts")];
  if (!exists(`${specifier}.js`)) sources.push(`${specifier}/index.ts`);
  return next(sources.find(exists) ?? specifier, context);
};
