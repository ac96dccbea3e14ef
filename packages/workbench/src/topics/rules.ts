/** The rules for new topics and their policies. */
import type { RetentionPolicies } from "@pulsewire/client/admin";

/** Guards against a typing error: a broker creates all partitions at once, and none can be removed. */
export const PARTITIONS_MAX = 10_000;

/** Pulsar computes the seconds of a retention in 32 bits, and rejects most longer times. */
export const RETENTION_MINUTES_MAX = 35_791_394;

/** Returns what is wrong with the last part of a new topic's name. */
export function mistakeInTopicName(name: string, partitions: number): string | undefined {
  if (name.includes("/") || /^\.\.?$/.test(name)) return "The name of a topic cannot be . or .., or contain a slash.";
  if (name.startsWith("__")) return "Names that start with __ belong to the cluster's own topics.";
  const isLikePartition = /-partition-\d+$/.test(name) || (partitions > 0 && name.includes("-partition-"));
  return isLikePartition ? "Only partitions have -partition- in their names." : undefined;
}

/** Returns whether exactly one limit of a retention is 0, which Pulsar rejects. */
export function hasOneZeroLimit({ retentionTimeInMinutes, retentionSizeInMB }: RetentionPolicies): boolean {
  return (retentionTimeInMinutes === 0) !== (retentionSizeInMB === 0);
}

/** Returns why Pulsar rejects a retention together with backlog quotas. */
export function conflictWithQuotas(
  { retentionSizeInMB: megabytes, retentionTimeInMinutes: minutes }: RetentionPolicies,
  {
    limitSize = -1,
    limitTime = -1,
  }: { readonly limitSize: number | undefined; readonly limitTime: number | undefined },
): string | undefined {
  if (megabytes > 0 && limitSize >= megabytes * 2 ** 20) {
    return "Pulsar requires the size of the retention to be larger than the quota for the backlog's size.";
  }
  if (minutes > 0 && limitTime >= minutes * 60) {
    return "Pulsar requires the time of the retention to be longer than the quota for the backlog's age.";
  }
  return undefined;
}
