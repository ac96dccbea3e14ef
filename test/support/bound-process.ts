// Ties programs to the life of this process. A watcher reads from a pipe whose other end only this process has. The
// system closes that end however this process ends, even by SIGKILL, when no handler runs.
import { type ChildProcess, spawn } from "node:child_process";
import type { Socket } from "node:net";

/** Replaces the shell by the program. The watcher stays in their process group, which `kill 0` signals. */
const WATCHED = `
( (trap "" TERM; read -r <&3; kill -TERM 0; sleep 3; kill -KILL 0) >/dev/null 2>&1 & )
exec "$@" 3<&-`;

export type Stream = "pipe" | "ignore" | "inherit";

export interface BoundOptions {
  readonly cwd: string | undefined;
  readonly env: NodeJS.ProcessEnv;
  readonly stdio: readonly [input: Stream, output: Stream, errors: Stream];
}

/**
 * Starts a program in a process group of its own. The group ends when this process ends, or when `child.stdio[3]` is
 * destroyed.
 */
export function spawnBound(command: string, args: readonly string[], { cwd, env, stdio }: BoundOptions): ChildProcess {
  // On Windows, Node itself ends the children of a process.
  if (process.platform === "win32") return spawn(command, args, { cwd, env, stdio: [...stdio] });
  // Bash would read the user's .bashrc if its input is a socket, as Node's pipes are.
  const words = ["--norc", "-c", WATCHED, "bash", command, ...args];
  const child = spawn("bash", words, { cwd, env, detached: true, stdio: [...stdio, "pipe"] });
  (child.stdio[3] as Socket | null)?.unref();
  return child;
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
