import type { TopicName } from "@pulsewire/protocol";
import { urlsFor } from "../../broker/addresses/listener-urls.ts";
import type { AdminCall } from "../admin-call.ts";
import type { AdminContext } from "../admin-context.ts";
import { AdminError } from "../admin-error.ts";

async function topicOf({ context, topic }: AdminCall): Promise<TopicName> {
  if (!(await context.resources.namespaces.exists(topic.namespace))) throw new AdminError(404, "Namespace not found");
  return topic;
}

/** Returns whether a topic neither exists nor can be created by a client. Only applies to persistent topics. */
async function isUnavailable(context: AdminContext, topic: TopicName): Promise<boolean> {
  if (topic.domain !== "persistent" || (await context.allowsAutoCreation(topic))) return false;
  const { partitionedTopics, topics } = context.resources;
  const partitions = await partitionedTopics.partitions(topic.whole);
  return partitions <= Math.max(topic.partitionIndex, 0) && !(await topics.exists(topic));
}

/** Returns the addresses of the broker that serves a topic. */
export async function lookUp(call: AdminCall): Promise<unknown> {
  const topic = await topicOf(call);
  const owner = await call.context.lookup(topic);
  if (await isUnavailable(call.context, topic)) throw new AdminError(404, `Topic not found ${topic}`);
  const listener = call.query("listenerName") ?? call.c.req.header("x-pulsar-listenername");
  const { serviceUrl, serviceUrlTls, webServiceUrl, webServiceUrlTls } = urlsFor(owner, listener);
  return {
    brokerUrl: serviceUrl,
    httpUrl: webServiceUrl,
    nativeUrl: serviceUrl,
    brokerUrlTls: serviceUrlTls,
    httpUrlTls: webServiceUrlTls,
    brokerUrlSsl: serviceUrlTls ?? "",
  };
}

export async function lookUpBundle(call: AdminCall): Promise<Response> {
  return call.c.text(await call.context.bundleOf(await topicOf(call)));
}
