import type { ServerRuntime } from "@pulsewire/runtime";
import type { Cluster } from "../../cluster/cluster.ts";

/** Called when a cluster runs and its URLs have been printed. */
export type OnReady = (cluster: Cluster) => Promise<void>;

/** Runs a cluster as `pulsewire` does with these arguments and this environment. Returns the exit code. */
export type Serve = (args: readonly string[], env: NodeJS.ProcessEnv, onReady: OnReady) => Promise<number>;

/** A command such as `pulsewire backup`. */
export interface CliCommand {
  /** How to call the command, for `pulsewire --help`. */
  readonly usage: string;
  readonly summary: string;
  /**
   * Runs the command and returns the exit code. Throws a `CommanderError` for invalid usage, and after `--help` has
   * printed the help text.
   */
  run(args: readonly string[], runtime: ServerRuntime, serve: Serve): Promise<number>;
}

/** Prints an error message and returns the exit code of a failed command. */
export function failure(message: string): 1 {
  console.error(message);
  return 1;
}
