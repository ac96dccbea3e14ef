import type { LedgerMetadata } from "../../bookkeeper/index.ts";
import type { Topic } from "../../broker/topic/topic.ts";
import type { AdminCall } from "../admin-call.ts";
import type { AdminTopic } from "../admin-context.ts";
import { AdminError } from "../admin-error.ts";
import { anyTopic, eachAnyPartition, singleTopic } from "../targets/existing-topic.ts";
import { bytesAfter } from "./backlog-bytes.ts";
import { internalStatsJson, nonPersistentStatsJson } from "./internal-stats-json.ts";
import { partitionedStatsJson } from "./partitioned-stats-json.ts";
import { partitionedMetadata } from "./partitions.ts";
import { topicStats } from "./topic-stats.ts";

/** Returns the statistics of a topic without partitions. */
export async function getStats(call: AdminCall): Promise<unknown> {
  const topic = await anyTopic(call.context, call.topic);
  const earliestInBacklog = call.flag("getEarliestTimeInBacklog");
  return withoutExcluded(call, await topicStats(call.server, topic, { earliestInBacklog }));
}

export async function getPartitionedStats(call: AdminCall): Promise<unknown> {
  const metadata = await partitionedMetadata(call, await requirePartitions(call));
  const stats = new Map<string, Record<string, unknown>>();
  const earliestInBacklog = call.flag("getEarliestTimeInBacklog");
  await eachAnyPartition(call.context, call.topic, async (partition) => {
    const json = await topicStats(call.server, partition, { earliestInBacklog });
    stats.set(partition.name.toString(), withoutExcluded(call, json));
  });
  return partitionedStatsJson(stats, metadata, call.query("perPartition") !== "false");
}

/** Omits producers, consumers and the sizes of backlogs if the request excludes them. */
function withoutExcluded(call: AdminCall, stats: Record<string, unknown>): Record<string, unknown> {
  const subscriptions = Object.entries(stats.subscriptions as Record<string, Record<string, unknown>>);
  const omitted = {
    ...(call.flag("excludeConsumers") ? { consumers: [] } : {}),
    ...(call.topic.persistent && call.query("subscriptionBacklogSize") === "false" ? { backlogSize: -1 } : {}),
  };
  return {
    ...stats,
    ...(call.flag("excludePublishers") ? { publishers: [] } : {}),
    subscriptions: Object.fromEntries(subscriptions.map(([name, s]) => [name, { ...s, ...omitted }])),
  };
}

export async function getInternalStats(call: AdminCall): Promise<unknown> {
  if (
    !call.topic.persistent &&
    call.topic.partitionIndex < 0 &&
    call.context.nonPersistentTopic(call.topic) === undefined
  ) {
    throw new AdminError(404, "Topic not found");
  }
  return withLedgerMetadata(call, await anyTopic(call.context, call.topic));
}

/** Returns the state of a managed ledger. Adds where its ledgers are stored if the request asks for `metadata`. */
async function withLedgerMetadata(call: AdminCall, topic: Topic | AdminTopic): Promise<Record<string, unknown>> {
  if (!("ledger" in topic)) return nonPersistentStatsJson(topic.stats());
  const json = internalStatsJson(topic.ledger, topic.subscriptions);
  if (!call.flag("metadata")) return json;
  const stored = await call.context.storedLedgers(topic.ledger.ledgers.map(({ ledgerId }) => ledgerId));
  const ledgers = (json.ledgers as { ledgerId: number }[]).map((info) => {
    const found = stored.get(info.ledgerId);
    if (found === undefined) return info;
    return { ...info, metadata: ledgerMetadataText(found.metadata), underReplicated: found.underReplicated };
  });
  return { ...json, ledgers };
}

export async function getPartitionedInternalStats(call: AdminCall): Promise<unknown> {
  const count = await requirePartitions(call);
  const partitions: Record<string, unknown> = {};
  await eachAnyPartition(call.context, call.topic, async (partition) => {
    partitions[partition.name.toString()] = await withLedgerMetadata(call, partition);
  });
  return { metadata: await partitionedMetadata(call, count), partitions };
}

async function requirePartitions({ context, topic }: AdminCall): Promise<number> {
  const count = await context.resources.partitionedTopics.partitions(topic);
  if (count > 0) return count;
  throw new AdminError(
    404,
    topic.persistent ? `Partitioned Topic ${topic} not found` : `Partitioned topic not found ${topic}`,
  );
}

/** Returns the size of the entries after the message in the body. */
export async function getBacklogSize(call: AdminCall): Promise<unknown> {
  const { ledger } = await singleTopic(call, "calculate backlog size is not allowed for partitioned-topic");
  const { ledgerId = -1, entryId = -1 } = ((await call.json()) ?? {}) as { ledgerId?: number; entryId?: number };
  return bytesAfter(ledger, { ledgerId, entryId });
}

/** Returns the metadata of a ledger as the text that Pulsar's `/internalStats?metadata=true` contains. */
function ledgerMetadataText(metadata: LedgerMetadata): string {
  const { ensembleSize, writeQuorum, ackQuorum, state, lastEntryId, lengthBytes, fragments } = metadata;
  const ensembles = fragments.map(({ firstEntryId, bookies }) => `${firstEntryId}=[${bookies.join(", ")}]`);
  const closed = state === "CLOSED" ? [`length=${lengthBytes}`, `lastEntryId=${lastEntryId}`] : [];
  const parts = [
    "formatVersion=3",
    `ensembleSize=${ensembleSize}`,
    `writeQuorumSize=${writeQuorum}`,
    `ackQuorumSize=${ackQuorum}`,
    `state=${state}`,
    ...closed,
    "digestType=CRC32C",
    "password=OMITTED",
    `ensembles={${ensembles.join(", ")}}`,
  ];
  return `LedgerMetadata{${parts.join(", ")}}`;
}
