import { PulsarError, toPulsarError } from "../errors/errors.ts";
import type { Listing, Lookup } from "./lookup.ts";

/**
 * Resolves with the number of partitions of a topic that a producer or consumer opens. A missing topic may be created, unless
 * it has a `setup`: the broker would create it without its partitions, policies and subscriptions. That rejects with
 * `TopicNotFound`.
 */
export function countToOpen(lookup: Lookup, topic: string, hasSetup: boolean | undefined): Promise<number> {
  return hasSetup ? countExisting(lookup, topic) : lookup.partitionCount(topic, true);
}

/** Counts the partitions of a topic with a `setup`. Rejects with `TopicNotFound` if the topic is missing. */
export async function countExisting(
  lookup: Lookup,
  topic: string,
  mayBePartitioned = true,
  listing?: Listing,
): Promise<number> {
  try {
    return await lookup.partitionCount(topic, false, listing);
  } catch (cause) {
    if (toPulsarError(cause).code !== "TopicNotFound") throw cause;
    // The list of a namespace lacks a topic whose partitions the brokers have deleted as inactive.
    const mayExist = mayBePartitioned && "isUnlisted" in (cause as object);
    const count = mayExist ? await lookup.partitionCount(topic, false, "skip").catch(unlessMissing) : 0;
    if (count > 0) return count;
    const remedy =
      "run pulsewire apply, add it to the option topics of a test cluster, or restart pulsewire dev --topics";
    throw new PulsarError("TopicNotFound", `${topic} has a setup, but does not exist; ${remedy}`, { cause });
  }
}

function unlessMissing(error: unknown): number {
  if (toPulsarError(error).code === "TopicNotFound") return 0;
  throw error;
}
