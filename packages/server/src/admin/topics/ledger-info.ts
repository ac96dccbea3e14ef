import { encodeName } from "@pulsewire/protocol";
import type { LedgerInfo, ManagedCursor } from "../../managed-ledger/index.ts";
import type { AdminCall } from "../admin-call.ts";
import type { AdminContext, AdminTopic } from "../admin-context.ts";
import { eachPartition, existingTopic } from "../targets/existing-topic.ts";

/** Returns the ledgers and cursors of a topic, as they are stored in the metadata. */
export async function getLedgerInfo({ context, topic }: AdminCall): Promise<unknown> {
  if ((await context.resources.partitionedTopics.partitions(topic)) === 0) {
    return topicJson(context, await existingTopic(context, topic));
  }
  const partitions: [string, unknown][] = [];
  await eachPartition(context, topic, async (partition) => {
    partitions.push([partition.name.toString(), await topicJson(context, partition)]);
  });
  return { version: 0, partitions: Object.fromEntries(partitions.sort(([a], [b]) => (a < b ? -1 : 1))) };
}

async function topicJson({ resources }: AdminContext, { name, ledger }: AdminTopic): Promise<unknown> {
  const cursors = [...ledger.cursors].filter(([, { durable }]) => durable);
  const stat = await resources.topics.stat(name);
  return {
    version: stat?.version ?? 0,
    ...(stat && {
      creationDate: new Date(stat.createdMs).toISOString(),
      modificationDate: new Date(stat.modifiedMs).toISOString(),
    }),
    ledgers: ledger.ledgers.map(ledgerJson),
    cursors: Object.fromEntries(cursors.map(([cursorName, cursor]) => [encodeName(cursorName), cursorJson(cursor)])),
  };
}

function ledgerJson({ ledgerId, entries, sizeBytes, closedAtMs, offload }: LedgerInfo): unknown {
  if (closedAtMs === undefined) return { ledgerId, isOffloaded: false };
  const copy = offload?.complete ? { isOffloaded: true, offloadedContextUuid: offload.uuid } : { isOffloaded: false };
  return { ledgerId, entries, size: sizeBytes, timestamp: closedAtMs, ...copy };
}

function cursorJson({ markDeleted: { ledgerId, entryId }, storage }: ManagedCursor): unknown {
  const cursorsLedgerId = storage?.ledgerId ?? -1;
  return { version: 0, cursorsLedgerId, markDelete: { ledgerId, entryId }, individualDeletedMessages: [] };
}
