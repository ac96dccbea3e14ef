/** Chooses how Node runs a user's module that is TypeScript. */

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { nearestFile } from "../../files/nearest-file.ts";

export interface Loader {
  readonly flags: readonly string[];
  readonly variables?: Readonly<Record<string, string | undefined>>;
  /** Whether it only extends `require`. */
  readonly isCommonJs?: boolean;
}

/**
 * Returns the loader of TypeScript that is installed for a file. It gets the `tsconfig.json` nearest to the file, because
 * it would otherwise use that of the current folder, whose aliases can stand for other files.
 */
export function projectLoader(file: string): Loader | undefined {
  const installed = (name: string): string | undefined => {
    try {
      return pathToFileURL(createRequire(file).resolve(name)).href;
    } catch {
      return undefined;
    }
  };
  const config = (variable: string): Record<string, string | undefined> => ({
    [variable]: process.env[variable] ?? nearestFile(file, "tsconfig.json"),
  });
  const tsx = installed("tsx");
  if (tsx !== undefined) return { flags: ["--import", tsx], variables: config("TSX_TSCONFIG_PATH") };
  const tsNode = installed("ts-node/register/transpile-only");
  const compiler = installed("typescript/package.json");
  if (tsNode === undefined || compiler === undefined) return undefined;
  // ts-node needs an API of the compiler that TypeScript 7 lacks.
  if (Number.parseInt(JSON.parse(readFileSync(new URL(compiler), "utf8")).version, 10) >= 7) return undefined;
  return { flags: ["--import", tsNode], variables: config("TS_NODE_PROJECT"), isCommonJs: true };
}

export function nodeTypeFlags(): string[] {
  return ["--experimental-transform-types"].filter((flag) => process.allowedNodeEnvironmentFlags.has(flag));
}
