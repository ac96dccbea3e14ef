import type { ServerRuntime } from "@pulsewire/runtime";
import type { SchemaRules } from "../schema/schema-rules.ts";
import { explainFailure } from "../target/open-cluster.ts";
import { fromFlags } from "../target/sources.ts";
import { targetOf } from "../target/target.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { planOf } from "./plan.ts";
import { firstSentence, stepText } from "./plan-text.ts";
import { plannedCluster } from "./steps.ts";
import type { Wanted } from "./wanted-modules.ts";

/** A line for each difference between definitions and a cluster that its clients will not remove. */
export interface Differences {
  readonly changes: readonly string[];
  readonly conflicts: readonly string[];
}

/** Compares definitions with the cluster of `pulsewire dev`. Resolves with a printable reason if it cannot tell. */
export async function differencesOf(
  wanted: Wanted,
  adminUrl: string,
  runtime: ServerRuntime,
  rules: SchemaRules,
): Promise<Differences | string> {
  // The user's context and its credentials can belong to another cluster.
  const target = targetOf([fromFlags({ adminUrl, token: process.env.PULSEWIRE_TOKEN || undefined })]);
  try {
    // In development, a topic may keep nothing.
    const topics = wanted.topics.map((topic) => ({ ...topic, needsKeeping: false, needsDeduplication: false }));
    const { steps, conflicts } = await planOf({ ...wanted, topics }, plannedCluster(target, runtime, rules));
    return {
      changes: steps.flatMap((step) =>
        step.action === "set-policy" ? [`${shownTopic(step.topic)}: apply would ${stepText(step)}.`] : [],
      ),
      // The notice is short, and `apply` prints the ways out.
      conflicts: conflicts.map(({ topic, message }) => `${shownTopic(topic)}: ${firstSentence(message)}`),
    };
  } catch (error) {
    const reason = explainFailure(target, error);
    if (reason === undefined) throw error;
    return reason;
  }
}
