import type { ServerRuntime } from "@pulsewire/runtime";
import { pauseOf } from "@pulsewire/workbench/queues/queue";
import { openCluster } from "../target/open-cluster.ts";
import type { TargetOptions } from "../target/target-options.ts";

/** Resolves with whether a queue is paused, for a command that otherwise needs no client. `undefined` means unknown. */
export async function askForPause(
  queue: string,
  options: TargetOptions,
  runtime: ServerRuntime,
): Promise<boolean | undefined> {
  await using cluster = await openCluster(options, process.env, runtime);
  return await pauseOf(cluster, queue, runtime.clock);
}
