import { PulsarError } from "@pulsewire/client";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { MissingError, missingTopic } from "../target/find-topic.ts";
import type { OpenCluster } from "../target/open-cluster.ts";

/**
 * Resolves with the names of a topic's partitions, or with undefined if it does not exist. Never creates it, and needs
 * only the binary protocol.
 */
export async function partitionsOf(cluster: OpenCluster, { name }: TopicRef): Promise<string[] | undefined> {
  try {
    return await (await cluster.client()).getPartitionsForTopic(name);
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}

export function isNotFound(error: unknown): boolean {
  return error instanceof PulsarError && error.code === "TopicNotFound";
}

/** Returns the error for a missing topic. It suggests a similar name if the admin API answers. */
export async function notFound(cluster: OpenCluster, topic: TopicRef): Promise<Error> {
  const detailed = cluster.hasAdmin ? await missingTopic(cluster.admin, topic).catch(() => undefined) : undefined;
  if (detailed instanceof MissingError) return detailed;
  const remedy = "Check its name, or create it with `pulsewire topics create`";
  return new MissingError("topic", `The topic ${topic.name} does not exist. ${remedy}`);
}
