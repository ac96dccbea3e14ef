// Ties programs to the life of this process. A watcher reads from a pipe whose other end only this process has. The
// system closes that end however this process ends, even by SIGKILL, when no handler runs.
import { type ChildProcess, spawn } from "node:child_process";
import type { Socket } from "node:net";

/** Replaces the shell by the program. The watcher stays in their process group, which `kill 0` signals. */
const WATCHED = `
( (trap "" TERM; read -r <&3; kill -TERM 0; sleep 3; kill -KILL 0) >/dev/null 2>&1 & )
exec "$@" 3<&-`;

export interface BoundOptions {
  readonly cwd?: string | undefined;
  /** Variables in addition to those of this process. `undefined` removes one. */
  readonly env?: Readonly<NodeJS.ProcessEnv> | undefined;
  /** Where standard output goes. Default: to a pipe. */
  readonly output?: "pipe" | "ignore" | "inherit";
  /** Where standard error goes. Default: to that of this process. */
  readonly errors?: "pipe" | "inherit";
}

/**
 * Starts a program that ends when this process ends. The processes that it starts end with it, unless they leave its
 * process group.
 */
export function spawnBound(command: string, args: readonly string[], options: BoundOptions = {}): ChildProcess {
  const { cwd, output = "pipe", errors = "inherit" } = options;
  const env = { ...process.env, ...options.env };
  // On Windows, Node itself ends the children of a process.
  if (process.platform === "win32") return spawn(command, args, { cwd, env, stdio: ["ignore", output, errors] });
  const child = spawn("bash", ["-c", WATCHED, "bash", command, ...args], {
    cwd,
    env,
    // Gives the program its own process group, so that the watcher signals no other process.
    detached: true,
    stdio: ["ignore", output, errors, "pipe"],
  });
  return child.once("exit", () => child.stdio[3]?.destroy());
}

/**
 * Runs a command after this process has ended, to stop a program that runs in the background. Returns a function that
 * cancels this.
 */
export function runAtEnd(command: string, args: readonly string[]): () => void {
  const watcher = spawn("bash", ["-c", 'read -r <&3 || exec "$@"', "bash", command, ...args], {
    detached: true,
    stdio: ["ignore", "ignore", "ignore", "pipe"],
  });
  const pipe = watcher.stdio[3] as Socket;
  watcher.unref();
  pipe.unref();
  return () => {
    if (pipe.writable) pipe.end("\n");
  };
}
