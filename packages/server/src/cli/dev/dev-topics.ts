import { isDeepStrictEqual } from "node:util";
import type { ServerRuntime } from "@pulsewire/runtime";
import { type LoadedModules, loadWanted } from "@pulsewire/tools/apply/wanted-modules";
import { printable } from "@pulsewire/tools/printable";
import type { RunningCluster } from "../../cluster/running-cluster.ts";
import { RESET_ADVICE } from "./dev-foreground.ts";
import { variablesOf } from "./dev-variables.ts";
import { applyCommand } from "./refusal-text.ts";
import { readTopicsMatch } from "./topics-match.ts";

/** The modules of `dev --topics`. Their processes run until this is disposed. */
export class DevTopics implements AsyncDisposable {
  readonly #names: readonly string[];
  readonly #runtime: ServerRuntime;
  #loaded: { readonly variables: Record<string, string>; readonly wanted: LoadedModules } | undefined;
  #stored: readonly string[] = [];

  constructor(names: readonly string[], runtime: ServerRuntime) {
    this.#names = names;
    this.#runtime = runtime;
  }

  /** The modules that `apply` has to name, because `dev` also uses the `setup` of other packages. */
  get owningFiles(): readonly string[] {
    return this.#loaded?.wanted.owningFiles ?? this.#names;
  }

  /** Loads the modules, unless they already run with these variables. Rejects with a `UsageError`. */
  async load(variables: Record<string, string>): Promise<LoadedModules> {
    if (this.#loaded !== undefined && isDeepStrictEqual(this.#loaded.variables, variables)) return this.#loaded.wanted;
    await this[Symbol.asyncDispose]();
    const wanted = await loadWanted(this.#names, this.#runtime.clock, { ownsAll: true, variables });
    this.#loaded = { variables, wanted };
    return wanted;
  }

  /** Creates the missing topics, together with those of seed files. */
  async seed(cluster: RunningCluster, paths: readonly string[]): Promise<void> {
    const wanted = await this.load(variablesOf(cluster));
    this.#stored = await cluster.seedAll(paths, { skipExisting: true }, wanted.topics);
  }

  /** Resolves with a notice if the topics that `seed` has skipped differ. Needs a cluster that accepts clients. */
  async compare(cluster: RunningCluster): Promise<string | undefined> {
    const { adminUrl } = cluster;
    const wanted = await this.load(variablesOf(cluster));
    if (!wanted.topics.some(({ name }) => this.#stored.includes(name))) return undefined;
    const match = await readTopicsMatch(cluster.admin, wanted);
    if (match?.isKnown) return undefined;
    const { differencesOf } = await import("@pulsewire/tools/apply/differences");
    const rules = await import("../schema-rules.ts");
    const command = applyCommand(wanted.owningFiles, adminUrl);
    const found = await differencesOf(wanted, adminUrl, this.#runtime, rules);
    if (typeof found === "string") return `Cannot compare the stored topics with their definitions. ${found}`;
    const { changes, conflicts } = found;
    if (changes.length + conflicts.length === 0) {
      await match?.remember();
      return undefined;
    }
    const advice =
      conflicts.length === 0
        ? [`To update them, run this in a second terminal: ${command}`]
        : [`For the details and other ways out, run this in a second terminal: ${command}`, RESET_ADVICE];
    return ["Stored topics differ from their definitions:", ...conflicts, ...changes, ...advice]
      .map(printable)
      .join("\n  ");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#loaded?.wanted[Symbol.asyncDispose]();
  }
}
