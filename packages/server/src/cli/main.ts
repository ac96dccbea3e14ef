import { createNodeRuntime } from "@pulsewire/runtime/node";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { CommanderError } from "commander";
import type { OnReady, Serve } from "./command.ts";
import { commandNamed, overview } from "./commands/index.ts";

/**
 * Runs the command line and returns the exit code.
 * @param onReady Called when the cluster runs and its URLs have been printed.
 */
export async function main(args: readonly string[], onReady?: OnReady): Promise<number> {
  const [name = "-", ...rest] = args[0] === "help" ? [...args.slice(1), "--help"] : args;
  if (name === "--help" || name === "-h") {
    process.stdout.write(overview());
    return 0;
  }
  if (name.startsWith("-")) return (await import("./run-server.ts")).runServer({ args, env: process.env }, onReady);
  const serve: Serve = async (input, ofCommand) =>
    (await import("./commands/server-commands.ts")).runServer(input, async (cluster) => {
      await ofCommand?.(cluster);
      await onReady?.(cluster);
    });
  let print: (text: string) => void = console.error;
  try {
    if (name === "standalone" || name === "gateway") print = (await import("./command-log.ts")).commandLog(rest).fatal;
    return await (await commandNamed(name)).run(rest, createNodeRuntime(), serve);
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode;
    if (!(error instanceof UsageError)) return (await import("./commands/server-commands.ts")).failed(error, print);
    print(error.message);
    return 1;
  }
}
