type Json = Record<string, unknown>;

/** Fields that describe a single partition, so the totals do not contain them. */
const OF_PARTITION: ReadonlySet<string> = new Set(["deduplicationStatus", "ownerBroker", "topicEpoch"]);

/** Returns the total of two values of a field. */
function total(field: string, a: number, b: number): number {
  if (field === "topicCreationTimeStamp") return Math.min(a, b);
  // Values below 1 mean that a partition has no backlog.
  if (field.startsWith("earliest")) return a > 0 && b > 0 ? Math.min(a, b) : Math.max(a, b);
  return /^(backlogQuotaLimit|oldest|last)/.test(field) ? Math.max(a, b) : a + b;
}

/** Adds the numbers and clients of one record to another one. */
function addInto(sum: Json, more: Json): void {
  for (const [field, value] of Object.entries(more)) {
    const before = sum[field];
    if (typeof value === "number" && typeof before === "number") sum[field] = total(field, before, value);
    else if (field === "consumers") sum[field] = mergedConsumers(before as Json[], value as Json[]);
    else if (typeof value === "boolean" && value) sum[field] = true;
  }
}

/** The fields of a producer or consumer that add up. The others are those of its first partition. */
const OF_CLIENT =
  /^(msgRate|msgThroughput|messageAckRate|availablePermits|unackedMessages|drainingHashes[CU])|Counter$/;

function mergedClient(a: Json, b: Json): Json {
  const merged = { ...a };
  for (const [field, value] of Object.entries(b)) {
    if (OF_CLIENT.test(field)) merged[field] = Number(a[field]) + Number(value);
    else if (value === true) merged[field] = true;
  }
  return merged;
}

/** Pairs consumers by their names. Like Pulsar, assumes that lists of the same length contain the same consumers. */
function mergedConsumers(before: readonly Json[], more: readonly Json[]): Json[] {
  const byName = Map.groupBy(more, ({ consumerName }) => consumerName);
  const partners = before.map(({ consumerName }) => byName.get(consumerName)?.shift());
  const others = [...byName.values()].flat();
  const merged = before.map((consumer, i) => {
    const partner = partners[i] ?? (before.length === more.length ? others.shift() : undefined);
    return partner === undefined ? consumer : mergedClient(consumer, partner);
  });
  return [...merged, ...others];
}

/** Identifies a producer by its place in each list, or by its name if it need not use all partitions. */
function mergedPublishers(partitions: Iterable<Json>): Json[] {
  const merged = new Map<unknown, Json>();
  for (const { publishers } of partitions) {
    for (const [i, publisher] of (publishers as Json[]).entries()) {
      const key = publisher.supportsPartialProducer === true ? publisher.producerName : i;
      const before = merged.get(key);
      merged.set(key, before === undefined ? publisher : mergedClient(before, publisher));
    }
  }
  return [...merged.values()];
}

/**
 * Returns the statistics of a partitioned topic as `/partitioned-stats` does: the sums of all partitions and, if
 * `perPartition` is set, the statistics of each partition.
 */
export function partitionedStatsJson(
  partitions: ReadonlyMap<string, Json>,
  metadata: unknown,
  perPartition: boolean,
): Json {
  const sum: Json = {};
  for (const stats of partitions.values()) {
    if (Object.keys(sum).length === 0) Object.assign(sum, stats);
    else addInto(sum, stats);
  }
  for (const field of OF_PARTITION) delete sum[field];
  return {
    ...sum,
    averageMsgSize: sum.msgInCounter === 0 ? 0 : Number(sum.bytesInCounter) / Number(sum.msgInCounter),
    oldestBacklogMessageAgeSeconds: Math.max(0, Number(sum.oldestBacklogMessageAgeSeconds)),
    publishers: mergedPublishers(partitions.values()),
    subscriptions: totalsByName(partitions, "subscriptions"),
    replication: totalsByName(partitions, "replication"),
    metadata,
    partitions: perPartition ? Object.fromEntries(partitions) : {},
  };
}

/** Returns the sums of the records with the same name in a field of all partitions. */
function totalsByName(partitions: ReadonlyMap<string, Json>, field: "subscriptions" | "replication"): Json {
  const totals = new Map<string, Json>();
  for (const stats of partitions.values()) {
    for (const [name, record] of Object.entries(stats[field] as Record<string, Json>)) {
      const before = totals.get(name);
      if (before === undefined) totals.set(name, { ...record });
      else addInto(before, record);
    }
  }
  return Object.fromEntries(totals);
}
