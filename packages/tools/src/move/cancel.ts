import type { PulsarAdmin } from "@pulsewire/client/admin";
import type { ServerRuntime } from "@pulsewire/runtime";
import { failure } from "../command.ts";
import { withCluster } from "../target/open-cluster.ts";
import { readStates, readTopics, storedTopics } from "./inventory.ts";
import { MoveError } from "./move-error.ts";
import { type MoveOptions, namesIn } from "./move-options.ts";
import { writeState } from "./move-state.ts";
import { replicatorsDeleted, restoreStart, stopReplication } from "./replicate.ts";
import { Report } from "./report.ts";

/**
 * Cancels the move of namespaces whose clients still use the source. Returns the exit code. Does not need the target, which
 * can be unreachable, and keeps the copies there.
 */
export async function runCancel(options: MoveOptions, runtime: ServerRuntime): Promise<number> {
  return withCluster(options, process.env, runtime, async ({ admin }) => {
    try {
      return await cancel(admin, options, runtime);
    } catch (error) {
      if (error instanceof MoveError) return failure(error.message);
      throw error;
    }
  });
}

async function cancel(source: PulsarAdmin, options: MoveOptions, runtime: ServerRuntime): Promise<number> {
  using report = new Report(options);
  const states = [...(await readStates(source, namesIn(options)))];
  const moving = states.flatMap(([name, state]) => (state?.stage === "switching" ? [name] : []));
  if (moving.length > 0) {
    const advice = "Complete the move with --switch, or cancel only other namespaces with --namespaces";
    const message = `Nothing was changed, because the clients already move to the target: ${moving.join(", ")}. ${advice}`;
    throw new MoveError("ClientsMoving", message);
  }
  const copying = states.flatMap(([name, state]) => (state?.stage === "copying" ? [{ name, ...state }] : []));
  for (const { name, target: targetAlias } of copying) {
    const topics = await readTopics(source, name);
    await stopReplication(source, name, topics, targetAlias);
    await replicatorsDeleted({ source, clock: runtime.clock, targetAlias }, storedTopics(topics));
    await writeState(source, name, undefined);
    report.say(`The namespace ${name} is no longer copied to the cluster ${targetAlias}.`);
  }
  await restoreStart(source);
  report.say(
    copying.length === 0
      ? "No namespace is being copied."
      : "The target keeps its copies. Delete their topics there before you move these namespaces again.",
  );
  return report.end("cancelled");
}
