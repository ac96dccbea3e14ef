import type { ChildProcess } from "node:child_process";
import { createInterface } from "node:readline";
import { spawnBound } from "./bound-process.ts";
import { root } from "./bundle.ts";
import { CLI_PROGRAM } from "./cli-program.ts";

export interface RunOptions {
  cwd?: string;
  env?: Readonly<Record<string, string>>;
  /** Time limit of the program, in ms. */
  timeoutMs?: number;
  /** Called for each line on standard output. */
  onLine?: (line: string) => void;
}

/** Runs a program and returns its exit code. Its errors are printed to standard error. */
export function run(command: string, args: readonly string[], options: RunOptions = {}): Promise<number> {
  return new Promise((resolve, reject) => {
    const child = spawnBound(command, args, { cwd: options.cwd, env: options.env });
    const timer =
      options.timeoutMs === undefined
        ? undefined
        : setTimeout(() => {
            console.error(`${command} did not end within ${options.timeoutMs} ms`);
            child.kill("SIGKILL");
          }, options.timeoutMs);
    createInterface({ input: child.stdout as NodeJS.ReadableStream }).on("line", (line) =>
      (options.onLine ?? console.log)(line),
    );
    child.once("error", reject);
    child.once("close", (code) => {
      clearTimeout(timer);
      resolve(code ?? 1);
    });
  });
}

/** Runs a program. Rejects if its exit code is not 0. */
export async function must(command: string, args: readonly string[], options: RunOptions = {}): Promise<void> {
  const code = await run(command, args, options);
  if (code !== 0) throw new Error(`${command} ${args.join(" ")} ended with ${code}`);
}

/** Variables that vitest and `npm run` have set for this process. They would change how other programs build and test. */
const OWN_VARIABLES = /^(NODE_ENV|MODE|DEV|PROD|SSR|BASE_URL|TEST|VITEST.*|npm_config_(user_agent|local_prefix))$/;

/** Returns the changes of the environment that remove these variables. */
export function userEnvironment(): NodeJS.ProcessEnv {
  const own = Object.keys(process.env).filter((name) => OWN_VARIABLES.test(name));
  return Object.fromEntries(own.map((name) => [name, undefined]));
}

/** Runs a program as a user would, and returns all that it has printed. Rejects with that unless its exit code is 0. */
export function outputOf(
  command: string,
  args: readonly string[],
  cwd: string,
  settings: NodeJS.ProcessEnv = {},
  signal?: AbortSignal,
): Promise<string> {
  const env = { ...userEnvironment(), ...settings };
  return new Promise((resolve, reject) => {
    const child = spawnBound(command, args, { cwd, env, errors: "pipe" });
    signal?.addEventListener("abort", () => child.kill("SIGKILL"));
    let output = "";
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding("utf8").on("data", (text) => (output += text));
    child.once("error", reject);
    child.once("close", (code, killedBy) => {
      if (code === 0) resolve(output);
      else reject(new Error(`${command} ${args.join(" ")} ended with ${code ?? killedBy}:\n${output}`));
    });
  });
}

/** A server that tests can use. */
export interface ServerAddress {
  serviceUrl: string;
  adminUrl: string;
  /** The server is Apache Pulsar, whose known bugs the cases work around. */
  isApache?: boolean;
  /** The version of Pulsar, if the server has its default settings. The cases then expect its documented limits. */
  version?: string;
  /** The URLs are those of Pulsar's proxy. */
  isProxied?: boolean;
}

export interface RunningServer extends ServerAddress {
  webSocketUrl: string;
  pid: number;
  /** Interrupts the server and waits until it has ended. */
  stop(): Promise<void>;
}

/** Starts our server in its own process, and waits until it is ready. */
export function startOurServer(flags: readonly string[] = []): Promise<RunningServer> {
  return start(flags);
}

/** Starts a gateway to a cluster. */
export function startGateway({ serviceUrl, adminUrl }: ServerAddress, ...flags: string[]): Promise<RunningServer> {
  return start(["gateway", "--cluster", serviceUrl, "--admin-url", adminUrl, ...flags]);
}

async function start(command: readonly string[]): Promise<RunningServer> {
  const args = [...CLI_PROGRAM, ...command, "--port", "0", "--http-port", "0", "--json"];
  const child = spawnBound(process.execPath, args, { cwd: root });
  const address = JSON.parse(await firstLine(child)) as ServerAddress & { webSocketUrl: string };
  const ended = new Promise<void>((resolve) => child.once("close", () => resolve()));
  return {
    ...address,
    pid: child.pid as number,
    stop: async () => {
      child.kill("SIGINT");
      await ended;
    },
  };
}

function firstLine(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    const lines = createInterface({ input: child.stdout as NodeJS.ReadableStream });
    lines.once("line", resolve);
    child.once("error", reject);
    child.once("close", (code) => reject(new Error(`the server ended with ${code} before it was ready`)));
  });
}
