import { AdminError } from "@pulsewire/client/admin";
import { counted, formatBytes } from "@pulsewire/runtime/units";
import { ifExists, isMissing } from "@pulsewire/workbench/admin/requests";
import type { Cluster } from "@pulsewire/workbench/cluster";
import {
  clientsOf,
  readLogs,
  readTopic,
  subscriptionsOf,
  type TopicContents,
} from "@pulsewire/workbench/topics/contents";
import { type DeletionLoss, deletionLoss } from "@pulsewire/workbench/topics/loss";
import { queueOf } from "@pulsewire/workbench/topics/queues";
import { mistakeInTopicName } from "@pulsewire/workbench/topics/rules";
import { partitionIndex, wholeName } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../printable.ts";
import { findTopic, missingNamespace, topicNamed } from "../target/find-topic.ts";
import type { OpenCluster } from "../target/open-cluster.ts";
import { printedCommand } from "../target/printed-command.ts";
import { shortReason } from "../target/remedies.ts";
import { confirm } from "../terminal/confirm.ts";
import { formatJson } from "../terminal/json.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { consumersOf } from "./topic-details.ts";
import type { TopicsOptions } from "./topics-options.ts";

/** Time limit of a change, in ms. A broker answers when it has handled all partitions. */
const CHANGE_MS = 300_000;

export async function createTopic(cluster: OpenCluster, name: string, options: TopicsOptions): Promise<void> {
  const { admin } = cluster;
  const { partitions = 0 } = options;
  const { name: topic, namespace, localName } = topicNamed(name);
  const mistake = mistakeInTopicName(localName, partitions);
  if (mistake !== undefined) throw new UsageError(`Cannot create ${topic}. ${mistake}`);
  // Older brokers create a partitioned topic even without its namespace.
  await admin.topics.listPartitioned(namespace).catch(async (error: unknown) => {
    if (isMissing(error)) throw await missingNamespace(cluster, namespace);
    if (!(error instanceof AdminError)) throw error;
  });
  try {
    if (partitions === 0) await admin.topics.create(topic);
    else await admin.topics.createPartitioned(topic, partitions, { timeoutMs: CHANGE_MS });
  } catch (error) {
    if (!(error instanceof AdminError) || error.status !== 409) throw error;
    throw new UsageError(`The topic ${topic} already exists`);
  }
  const text = `Created ${topic}${partitions === 0 ? "" : ` with ${counted(partitions, "partition")}`}.`;
  console.log(options.json ? formatJson({ topic, partitions }) : printable(text));
}

/** Deletes a topic, after the user has confirmed what is lost. */
export async function deleteTopic(cluster: OpenCluster, name: string, options: TopicsOptions): Promise<void> {
  const { admin, target } = cluster;
  const { topic: ref, partitions } = await findTopic(cluster, name);
  const topic = ref.name;
  const whole = wholeName(topic);
  if (whole !== topic) {
    const count = (await ifExists(admin.topics.partitions(whole))) ?? 0;
    if (partitionIndex(topic) < count) throw new UsageError(`${topic} is a partition. Delete the whole topic ${whole}`);
  }
  const { clients, losses } = await examine(cluster, topic, partitions, options);
  const isUsed = clients !== "";
  if (isUsed && !options.force) throw new UsageError(`${topic} has ${clients}. Stop its clients, or add --force`);
  const lost = [...(partitions === 0 ? [] : [counted(partitions, "partition")]), losses];
  const inQueue = options.yes ? undefined : await queueOf(admin, ref).catch(() => undefined);
  const showing = inQueue && printedCommand(target, "queues", [shownTopic(inQueue.queue.name)]);
  const rest = showing ? ` It is one of five topics of a queue, whose other jobs stay. \`${showing}\` shows them.` : "";
  const effect = `This deletes ${topic} at ${target.adminUrl?.value}: ${lost.join(", ")}, and its schemas and policies.${rest}`;
  await confirm(isUsed ? `${effect} It disconnects ${clients}, which can create the topic again.` : effect, options);
  const request = { force: options.force === true, timeoutMs: CHANGE_MS };
  await (partitions === 0 ? admin.topics.delete(topic, request) : admin.topics.deletePartitioned(topic, request));
  console.log(options.json ? formatJson({ topic, partitions }) : printable(`Deleted ${topic}.`));
}

/** Describes the clients of a topic, and what is lost with it. A topic that is unreadable can still be deleted. */
async function examine(
  { admin }: Cluster,
  name: string,
  partitions: number,
  { yes }: TopicsOptions,
): Promise<Record<"clients" | "losses", string>> {
  let clients = "";
  try {
    const contents = await readTopic(admin, name, { partitions });
    if (contents === undefined) throw new UsageError(`The topic ${name} does not exist`);
    clients = clientsText(contents);
    return { clients, losses: yes ? "" : lossText(deletionLoss(await readLogs(admin, contents.parts))) };
  } catch (error) {
    if (!(error instanceof AdminError)) throw error;
    return { clients, losses: `an unknown number of messages and subscriptions (${shortReason(error.reason)})` };
  }
}

function clientsText(contents: TopicContents): string {
  const { producers, readers } = clientsOf(contents);
  const consumers = [...subscriptionsOf(contents).values()].flatMap(consumersOf).length;
  return Object.entries({ producer: producers, consumer: consumers, reader: readers })
    .flatMap(([kind, count]) => (count === 0 ? [] : counted(count, kind)))
    .join(" and ");
}

function lossText({ bytes, compactedBytes, offloadedBytes, subscriptions, backlog }: DeletionLoss): string {
  const places = [
    ...(compactedBytes > 0 ? [`${formatBytes(compactedBytes)} compacted`] : []),
    ...(offloadedBytes > 0 ? [`${formatBytes(offloadedBytes)} offloaded`] : []),
  ];
  const messages = `${formatBytes(bytes + compactedBytes)} of messages${places.length === 0 ? "" : ` (${places.join(", ")})`}`;
  const behind = subscriptions === 0 ? "" : ` with a backlog of ${counted(backlog, "entry", "entries")}`;
  return `${messages}, ${counted(subscriptions, "subscription")}${behind}`;
}
