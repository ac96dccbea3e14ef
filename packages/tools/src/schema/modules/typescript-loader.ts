/** Chooses how Node runs a user's module that is TypeScript. */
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
  const require = createRequire(file);
  const installed = (name: string): string | undefined => {
    try {
      return pathToFileURL(require.resolve(name)).href;
    } catch {
      return undefined;
    }
  };
  const config = (variable: string): Loader["variables"] & object => ({
    [variable]: process.env[variable] ?? nearestFile(file, "tsconfig.json"),
  });
  const tsx = installed("tsx");
  if (tsx !== undefined) return { flags: ["--import", tsx], variables: config("TSX_TSCONFIG_PATH") };
  const tsNode = installed("ts-node/register/transpile-only");
  if (tsNode === undefined || installed("typescript/package.json") === undefined) return undefined;
  // ts-node needs an API of the compiler that TypeScript 7 lacks.
  if (Number.parseInt(require("typescript/package.json").version, 10) >= 7) return undefined;
  return { flags: ["--import", tsNode], variables: config("TS_NODE_PROJECT"), isCommonJs: true };
}

export function nodeTypeFlags(): string[] {
  return ["--experimental-transform-types"].filter((flag) => process.allowedNodeEnvironmentFlags.has(flag));
}
