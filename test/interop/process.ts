import type { ChildProcess } from "node:child_process";
import { createInterface } from "node:readline";
import { spawnBound } from "./bound-process.ts";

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

/** The URLs of a server. */
export interface ServerAddress {
  serviceUrl: string;
  adminUrl: string;
  webSocketUrl: string;
  /** The server is Apache Pulsar. */
  isApache?: boolean;
}

export interface RunningServer extends ServerAddress {
  pid: number;
  /** Interrupts the server and waits until it has ended. */
  stop(): Promise<void>;
}

/** Starts our server from the sources and waits until it is ready. */
export function startOurServer(root: string, flags: readonly string[] = []): Promise<RunningServer> {
  return start(root, flags);
}

/** Starts a gateway to a cluster. */
export function startGateway(root: string, { serviceUrl, adminUrl }: ServerAddress): Promise<RunningServer> {
  return start(root, ["gateway", "--cluster", serviceUrl, "--admin-url", adminUrl]);
}

async function start(root: string, command: readonly string[]): Promise<RunningServer> {
  const entry = `${root}/packages/server/src/cli.ts`;
  const args = [
    "--conditions=source",
    "--import",
    "tsx",
    entry,
    ...command,
    "--port",
    "0",
    "--http-port",
    "0",
    "--json",
  ];
  const child = spawnBound(process.execPath, args, { cwd: root });
  const address = JSON.parse(await firstLine(child)) as ServerAddress;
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
