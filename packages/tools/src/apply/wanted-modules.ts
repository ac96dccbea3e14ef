import type { TopicDefinition } from "@pulsewire/client";
import type { Clock } from "@pulsewire/runtime";
import { type DefinitionSource, type WantedTopic, wantedTopics } from "@pulsewire/workbench/definitions/wanted-topics";
import { modulePaths } from "../schema/modules/module-arguments.ts";
import type { Offers, Question } from "../schema/modules/module-host.ts";
import { TopicModule } from "../schema/modules/topic-module.ts";

/** What modules want of a cluster. */
export interface Wanted {
  readonly topics: readonly WantedTopic[];
  /** Resolves with what the clients of a topic's `definition` offer to a cluster that has these versions. */
  offersOf(definition: TopicDefinition, registered: Omit<Question, "index">): Promise<Offers>;
}

/**
 * Loads modules, each in a process of its own, which runs until the result is disposed. Rejects with a `UsageError`.
 * @param names The files as the user has named them.
 */
export async function loadWanted(names: readonly string[], clock: Clock): Promise<Wanted & AsyncDisposable> {
  const modules: TopicModule[] = [];
  const dispose = async (): Promise<void> => {
    await Promise.all(modules.map((module) => module[Symbol.asyncDispose]()));
  };
  try {
    const sources: DefinitionSource[] = [];
    const homes = new Map<TopicDefinition, { readonly module: TopicModule; readonly index: number }>();
    for (const path of modulePaths(names)) {
      const module = new TopicModule(path, clock);
      modules.push(module);
      await module.topics();
      const { topics, subscriptions } = await module.copies();
      for (const [index, [, definition]] of topics.entries()) homes.set(definition, { module, index });
      const exports = new Map<string, unknown>();
      // A member of the default export can have the same name as another export.
      for (const [name, copy] of [...topics, ...subscriptions])
        exports.set(exports.has(name) ? `default.${name}` : name, copy);
      sources.push({ module: path, exports });
    }
    return {
      topics: wantedTopics(sources),
      offersOf(definition, registered) {
        const { module, index } = homes.get(definition) as { module: TopicModule; index: number };
        return module.offers({ index, ...registered });
      },
      [Symbol.asyncDispose]: dispose,
    };
  } catch (error) {
    await dispose();
    throw error;
  }
}
