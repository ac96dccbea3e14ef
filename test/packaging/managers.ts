import { join } from "node:path";
import { outputOf } from "../support/process.ts";
import { run, tool } from "./kit.ts";

export interface Manager {
  /** The package that contains the program. Default: npm is already installed. */
  readonly from?: string;
  readonly program: string;
  /** The arguments that run the command of an installed package. */
  readonly exec: readonly string[];
  /** Whether Yarn's Plug'n'Play provides the packages. Yarn must then start Node. */
  readonly isPlugAndPlay?: boolean;
  /** Returns the files of a project in which a package is replaced everywhere. */
  readonly replacing: (manifest: object, name: string, by: string) => Readonly<Record<string, string>>;
  /** Files of the project. */
  readonly files?: Readonly<Record<string, string>>;
  /** The arguments for a git URL, as in the documentation. Missing if the program cannot build a git dependency. */
  readonly git?: (url: string) => readonly string[];
}

const inField =
  (field: string): Manager["replacing"] =>
  (manifest, name, by) => ({ "package.json": JSON.stringify({ ...manifest, [field]: { [name]: by } }) });

export const MANAGERS: Readonly<Record<string, Manager>> = {
  npm: { program: "npm", exec: ["exec", "--no", "--"], replacing: inField("overrides") },
  pnpm: {
    from: "pnpm@latest",
    program: "pnpm",
    exec: ["exec"],
    replacing: (manifest, name, by) => ({
      "package.json": JSON.stringify(manifest),
      "pnpm-workspace.yaml": `overrides:\n  ${name}: ${by}\n`,
    }),
    git: (url) => [`--allow-build=pulsewire@${url}`, "--allow-build=classic-level", url],
  },
  "Yarn 1": { from: "yarn@1", program: "yarn", exec: ["--silent", "run"], replacing: inField("resolutions") },
  "Yarn 4": {
    from: "@yarnpkg/cli-dist@4",
    program: "yarn",
    exec: ["run"],
    isPlugAndPlay: true,
    replacing: inField("resolutions"),
  },
  "Yarn 4 with node_modules": {
    from: "@yarnpkg/cli-dist@4",
    program: "yarn",
    exec: ["run"],
    replacing: inField("resolutions"),
    files: { ".yarnrc.yml": "nodeLinker: node-modules" },
  },
  Bun: { from: "bun@1", program: "bun", exec: ["run"], replacing: inField("overrides") },
};

const programs = new Map<string, Promise<string>>();

/** Installs a package manager once, and returns the path of its program. */
export async function programOf({ from, program }: Manager): Promise<string> {
  if (from === undefined) return program;
  if (!programs.has(from)) programs.set(from, tool(from, program));
  return programs.get(from) as Promise<string>;
}

/** Returns the variables with which a package manager installs in a folder. */
export function settingsOf(manager: Manager, folder: string): NodeJS.ProcessEnv {
  // Not every program reads the settings of npm. Their caches would return an older tarball with the same path.
  const registry = run("npm", ["config", "get", "registry"], folder).trim();
  return {
    YARN_NPM_REGISTRY_SERVER: registry,
    YARN_UNSAFE_HTTP_WHITELIST: new URL(registry).hostname,
    // The build of a git dependency must still find its tools.
    NODE_ENV: "production",
    // In CI, Yarn would refuse to write a lock file.
    YARN_ENABLE_IMMUTABLE_INSTALLS: "false",
    BUN_INSTALL_CACHE_DIR: join(folder, ".bun"),
    ...(manager.from === "yarn@1" ? { YARN_REGISTRY: registry, YARN_CACHE_FOLDER: join(folder, ".yarn") } : {}),
  };
}

/** Runs Node in a project. `manager.program` must be the path of the installed program. */
export function nodeOutput(
  { program, isPlugAndPlay }: Manager,
  args: readonly string[],
  folder: string,
): Promise<string> {
  return isPlugAndPlay
    ? outputOf(program, ["node", "--no-warnings", ...args], folder)
    : outputOf(process.execPath, args, folder);
}
