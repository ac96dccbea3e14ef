import { ServerError } from "@pulsewire/protocol";
import { BrokerError } from "../../broker/broker-error.ts";
import { whyForbiddenSubscription } from "../../broker/resources/subscription-name.ts";
import { ownProperties, setOwnProperties, withReplication } from "../../broker/subscription/replicated-state.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { textMap } from "../policies/values.ts";
import { isRecord } from "../request-body.ts";
import { eachAnyPartition, eachPartition, existingSubscription } from "../targets/existing-topic.ts";
import { startOf } from "./subscription-start.ts";

/** Returns the subscriptions of a topic, including those of readers, sorted. */
export async function listSubscriptions({ context, topic }: AdminCall): Promise<string[]> {
  const names = new Set<string>();
  await eachAnyPartition(context, topic, (partition) => {
    for (const name of partition.stats().subscriptions.keys()) names.add(name);
  });
  return [...names].sort();
}

/** Creates a subscription. Also creates the topic if it is missing, as a subscribing client does. */
export async function createSubscription(call: AdminCall): Promise<void> {
  const body = await call.json();
  const name = call.subscription;
  const properties = isRecord(body) && isRecord(body.properties) ? textMap(body.properties, "properties") : {};
  const forbidden = whyForbiddenSubscription(name, call.context.settings);
  if (forbidden !== undefined) throw new AdminError(400, forbidden);
  await createMissingTopic(call);
  let created = 0;
  await eachPartition(call.context, call.topic, async (topic) => {
    if (topic.subscriptions.has(name)) return;
    await topic.createSubscription(name, startOf(body), withReplication(properties, call.flag("replicated")));
    created++;
  });
  if (created === 0) throw new AdminError(409, "Subscription already exists for topic");
}

async function createMissingTopic({ context, topic }: AdminCall): Promise<void> {
  if (!topic.persistent) {
    throw new AdminError(400, "Create subscription on non-persistent topic can only be done through client");
  }
  // Look up the topic first, because this fails with a clear error if the namespace is missing.
  await context.lookup(topic);
  try {
    await context.createByPolicy(topic);
  } catch (error) {
    if (!(error instanceof BrokerError) || error.code !== ServerError.TopicNotFound) throw error;
    throw new AdminError(412, "Topic does not exist and cannot be auto-created", { cause: error });
  }
}

export async function deleteSubscription(call: AdminCall): Promise<void> {
  const name = call.subscription;
  const force = call.flag("force");
  await eachAnyPartition(call.context, call.topic, async (topic) => {
    const stats = topic.subscriptionStats(name);
    if (stats === undefined) throw new AdminError(404, `Subscription ${name} not found for topic ${topic.name}`);
    if (stats.consumers.length > 0 && !force) {
      throw new AdminError(412, "Subscription has active connected consumers");
    }
    await topic.unsubscribe(name, undefined, force);
  });
}

export async function getSubscriptionProperties(call: AdminCall): Promise<unknown> {
  let properties: Record<string, string> = {};
  await eachPartition(call.context, call.topic, (topic) => {
    properties = { ...properties, ...ownProperties(existingSubscription(topic, call.subscription).cursor) };
  });
  return properties;
}

export async function setSubscriptionProperties(call: AdminCall): Promise<void> {
  const properties = textMap((await call.json()) ?? {}, "The properties of a subscription");
  await eachPartition(call.context, call.topic, (topic) => {
    const { cursor } = existingSubscription(topic, call.subscription);
    return setOwnProperties(cursor, properties);
  });
}
