import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { textMap } from "../policies/values.ts";
import { topicExists } from "../targets/existing-topic.ts";
import { requireSameSource } from "./shadow-topics.ts";

type Properties = Readonly<Record<string, string>>;

/** Returns whether the topic has partitions. Rejects with status 404 if the topic does not exist. */
async function isPartitioned({ context, topic }: AdminCall): Promise<boolean> {
  if (!(await topicExists(context, topic))) throw new AdminError(404, `Topic ${topic} not found`);
  return context.resources.partitionedTopics.exists(topic);
}

/** Like Pulsar, returns no content for a partitioned topic that has never had properties. */
export async function getTopicProperties(call: AdminCall): Promise<Properties | undefined> {
  const { partitionedTopics, topicProperties } = call.context.resources;
  return (await isPartitioned(call)) ? partitionedTopics.storedProperties(call.topic) : topicProperties.get(call.topic);
}

/** Adds properties to a topic, or replaces those with the same names. */
export async function updateTopicProperties(call: AdminCall): Promise<void> {
  const added = textMap((await call.json()) ?? {}, "The properties of a topic");
  await change(call, (properties) => ({ ...properties, ...added }));
}

export async function removeTopicProperty(call: AdminCall): Promise<void> {
  const key = call.query("key");
  await change(call, (properties) => Object.fromEntries(Object.entries(properties).filter(([name]) => name !== key)));
}

async function change(call: AdminCall, changed: (properties: Properties) => Properties): Promise<void> {
  const update = (before: Properties): Properties => {
    const after = changed(before);
    requireSameSource(before, after);
    return after;
  };
  const { partitionedTopics, topicProperties } = call.context.resources;
  if (!(await isPartitioned(call))) return topicProperties.update(call.topic, update);
  const before = await partitionedTopics.storedProperties(call.topic);
  const after = update(before ?? {});
  if (before !== undefined || Object.keys(after).length > 0) await partitionedTopics.setProperties(call.topic, after);
}
