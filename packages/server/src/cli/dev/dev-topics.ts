import type { ServerRuntime } from "@pulsewire/runtime";
import { differencesOf } from "@pulsewire/tools/apply/differences";
import { loadWanted } from "@pulsewire/tools/apply/wanted-modules";
import { printable } from "@pulsewire/tools/printable";
import type { RunningCluster } from "../../cluster/running-cluster.ts";
import * as rules from "../schema-rules.ts";
import { RESET_ADVICE } from "./dev-foreground.ts";
import { applyCommand } from "./refusal-text.ts";

/** The modules of `dev --topics`. Their processes run until this is disposed. */
export interface DevTopics extends AsyncDisposable {
  /** Creates the missing topics, together with those of seed files. Resolves with a notice if stored topics differ. */
  seed(cluster: RunningCluster, paths: readonly string[]): Promise<string | undefined>;
}

/** Loads modules with definitions. Rejects with a `UsageError`. */
export async function loadDevTopics(modules: readonly string[], runtime: ServerRuntime): Promise<DevTopics> {
  const wanted = await loadWanted(modules, runtime.clock);
  return {
    async seed(cluster, paths) {
      const { adminUrl } = cluster;
      const stored = await cluster.seedAll(paths, { skipExisting: true }, wanted.topics);
      if (!wanted.topics.some(({ name }) => stored.includes(name))) return undefined;
      const command = applyCommand(modules, adminUrl);
      const found = await differencesOf(wanted, adminUrl, runtime, rules);
      if (typeof found === "string") return `Cannot compare the stored topics with their definitions. ${found}`;
      const { changes, conflicts } = found;
      if (changes.length + conflicts.length === 0) return undefined;
      const advice =
        conflicts.length === 0
          ? [`To update them, run this in a second terminal: ${command}`]
          : [`For the details and other ways out, run this in a second terminal: ${command}`, RESET_ADVICE];
      return ["Stored topics differ from their definitions:", ...conflicts, ...changes, ...advice]
        .map(printable)
        .join("\n  ");
    },
    [Symbol.asyncDispose]: wanted[Symbol.asyncDispose],
  };
}
