import { root } from "./bundle.ts";
import { CLI_PROGRAM } from "./cli-program.ts";
import { startProgram } from "./program.ts";

export interface RunOptions {
  cwd?: string;
  env?: Readonly<Record<string, string>>;
  /** Time limit of the program, in ms. */
  timeoutMs?: number;
  /** Called for each line on standard output. */
  onLine?: (line: string) => void;
}

/** Runs a program and returns its exit code. Its errors are printed to standard error. */
export async function run(command: string, args: readonly string[], options: RunOptions = {}): Promise<number> {
  const { cwd, env, timeoutMs, onLine = console.log } = options;
  const program = startProgram(command, args, { cwd, env, output: onLine });
  const kill = (): void => {
    console.error(`${command} did not end within ${timeoutMs} ms`);
    void program.stop("SIGKILL");
  };
  using _timer = timeoutMs === undefined ? undefined : setTimeout(kill, timeoutMs);
  const exit = await program.exit;
  return typeof exit === "number" ? exit : 1;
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
export async function outputOf(
  command: string,
  args: readonly string[],
  cwd: string,
  settings: NodeJS.ProcessEnv = {},
  signal?: AbortSignal,
): Promise<string> {
  const program = startProgram(command, args, { cwd, env: { ...userEnvironment(), ...settings }, errors: "pipe" });
  signal?.addEventListener("abort", () => program.stop("SIGKILL"));
  await program.result();
  return program.output;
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
  const server = startProgram(process.execPath, args, { cwd: root });
  const address = JSON.parse(await server.line()) as ServerAddress & { webSocketUrl: string };
  return { ...address, pid: server.pid, stop: async () => void (await server.stop("SIGINT")) };
}
