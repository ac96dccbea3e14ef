import { CLI_PROGRAM } from "./cli-program.ts";
import { type Program, startProgram } from "./program.ts";

const running: Program[] = [];

/** Starts the command line in a process of its own. */
export function spawnCli(...args: string[]): Program {
  const cli = startProgram(process.execPath, [...CLI_PROGRAM, ...args], { errors: "pipe" });
  running.push(cli);
  return cli;
}

/** Kills all processes that `spawnCli` has started, and waits for their end. */
export async function killAll(): Promise<void> {
  for (const cli of running.splice(0)) await cli.stop("SIGKILL");
}
