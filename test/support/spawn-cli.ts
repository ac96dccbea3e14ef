import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { CLI_PROGRAM } from "./cli-program.ts";

const running: Pick<Cli, "child" | "exit">[] = [];

/** The command line in a process of its own. */
export interface Cli {
  child: ChildProcess;
  /** Reads the next line of standard output, or undefined at its end. */
  line(): Promise<string | undefined>;
  errors(): string;
  exit: Promise<number | null>;
}

export function spawnCli(...args: string[]): Cli {
  const child = spawn(process.execPath, [...CLI_PROGRAM, ...args], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  let errors = "";
  child.stderr?.on("data", (chunk: Buffer) => {
    errors += chunk.toString();
  });
  const lines = createInterface({ input: child.stdout as NodeJS.ReadableStream })[Symbol.asyncIterator]();
  const exit = new Promise<number | null>((resolve) => child.once("close", resolve));
  running.push({ child, exit });
  return { child, line: async () => (await lines.next()).value, errors: () => errors, exit };
}

/** Kills all processes that `spawnCli` has started, and waits for their end. */
export async function killAll(): Promise<void> {
  for (const { child, exit } of running.splice(0)) {
    child.kill("SIGKILL");
    await exit;
  }
}
