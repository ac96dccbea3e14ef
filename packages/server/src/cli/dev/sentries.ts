// Two idle processes, which notice what this process cannot. They need a POSIX system.

import { spawn } from "node:child_process";

/** The first argument with which `pulsewire dev` only ends the processes of an earlier command. */
export const END_FAMILY_FLAG = "--end-processes-of";

export interface GroupWitness extends Disposable {
  /** Resolves with whether the whole process group has received a signal, as it does for Ctrl-C. */
  wasSignalled(): Promise<boolean>;
}

/** Starts a process that any signal ends. Node does not tell whether a signal was meant for a process or for its group. */
export function startGroupWitness(): GroupWitness {
  const witness = spawn("/bin/sh", ["-c", "read line"], { stdio: ["pipe", "ignore", "ignore"] });
  // The write fails if a signal has ended the witness.
  witness.stdin.on("error", () => undefined);
  const wasSignalled = new Promise<boolean>((resolve) => {
    witness.once("error", () => resolve(false));
    witness.once("exit", (_code, signal) => resolve(signal !== null));
  });
  return {
    wasSignalled() {
      witness.stdin.end("\n");
      return wasSignalled;
    },
    [Symbol.dispose]: () => void witness.kill("SIGKILL"),
  };
}

/** Starts a process that ends a family if this process dies before it has disposed of the guard, as after `kill -9`. */
export function startGuard(familyId: string): Disposable {
  const cli = [process.execPath, ...process.execArgv, ...process.argv.slice(1, 2)];
  // The read returns when the system closes this process's end of the pipe.
  const script = 'trap "" INT TERM HUP QUIT; read line; exec "$@"';
  const guard = spawn("/bin/sh", ["-c", script, "pulsewire-dev-guard", ...cli, "dev", END_FAMILY_FLAG, familyId], {
    stdio: ["pipe", "ignore", "ignore"],
  });
  // The command also works without a guard.
  guard.on("error", () => undefined);
  return { [Symbol.dispose]: () => void guard.kill("SIGKILL") };
}
