import { createNodeRuntime } from "@pulsewire/runtime/node";
import type { OnReady, Serve } from "./command.ts";
import { commandNamed, overview } from "./commands/index.ts";

/**
 * Runs the command line and returns the exit code.
 * @param onReady Called when the cluster runs and its URLs have been printed.
 */
export async function main(args: readonly string[], onReady?: OnReady): Promise<number> {
  const serve: Serve = async (input, ofCommand) => {
    const { runServer } = await import("./run-server.ts");
    return runServer(input, async (cluster) => {
      await ofCommand?.(cluster);
      await onReady?.(cluster);
    });
  };
  const [name = "-", ...rest] = args[0] === "help" ? [...args.slice(1), "--help"] : args;
  if (name === "--help" || name === "-h") {
    process.stdout.write(overview());
    return 0;
  }
  if (name.startsWith("-")) return serve({ args, env: process.env });
  try {
    return await (await commandNamed(name)).run(rest, createNodeRuntime(), serve);
  } catch (error) {
    return (await import("./failed.ts")).failed(error);
  }
}
