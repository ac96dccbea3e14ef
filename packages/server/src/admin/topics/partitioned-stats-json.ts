type Json = Record<string, unknown>;

/** Fields that describe a single partition, so the totals do not contain them. */
const OF_PARTITION: ReadonlySet<string> = new Set(["deduplicationStatus", "ownerBroker", "topicEpoch"]);

/** Returns the total of two values of a field. */
function total(field: string, a: number, b: number): number {
  if (field === "topicCreationTimeStamp") return Math.min(a, b);
  return /^(backlogQuotaLimit|oldest|last|earliest)/.test(field) ? Math.max(a, b) : a + b;
}

/** Adds the numbers and lists of one record to another one. */
function addInto(sum: Json, more: Json): void {
  for (const [field, value] of Object.entries(more)) {
    const before = sum[field];
    if (typeof value === "number" && typeof before === "number") sum[field] = total(field, before, value);
    else if (Array.isArray(value) && Array.isArray(before)) sum[field] = [...before, ...value];
    else if (typeof value === "boolean" && value) sum[field] = true;
  }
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
