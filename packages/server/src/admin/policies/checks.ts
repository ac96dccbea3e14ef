import type {
  AutoTopicCreation,
  BacklogQuota,
  BacklogQuotas,
  EntryFilters,
  PersistencePolicies,
  RetentionPolicies,
} from "../../broker/policies/policies.ts";
import { isLabelName } from "../../metrics/custom-labels.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";

const MEGABYTE = 1024 * 1024;

/** Returns a check that throws `reason` with status 412 for a negative number. */
export function notNegative(reason: string): (value: unknown) => void {
  return (value) => {
    if ((value as number) < 0) throw new AdminError(412, reason);
  };
}

export function checkPersistence(value: unknown, { context: { settings } }: Pick<AdminCall, "context">): void {
  const { bookkeeperEnsemble, bookkeeperWriteQuorum, bookkeeperAckQuorum } = value as PersistencePolicies;
  const sizes = [
    ["Ensemble", bookkeeperEnsemble, settings.managedLedgerMaxEnsembleSize],
    ["WriteQuorum", bookkeeperWriteQuorum, settings.managedLedgerMaxWriteQuorum],
    ["AckQuorum", bookkeeperAckQuorum, settings.managedLedgerMaxAckQuorum],
  ] as const;
  for (const [name, size, max] of sizes) {
    if (size <= 0 || size > max) throw new AdminError(400, `Bookkeeper-${name} must be <= ${max} and > 0.`);
  }
  if (bookkeeperEnsemble < bookkeeperWriteQuorum || bookkeeperWriteQuorum < bookkeeperAckQuorum) {
    throw new AdminError(
      400,
      `Bookkeeper Ensemble (${bookkeeperEnsemble}) >= WriteQuorum (${bookkeeperWriteQuorum}) >= AckQuorum (${bookkeeperAckQuorum})`,
    );
  }
}

export function checkRetention(value: unknown): void {
  const { retentionTimeInMinutes: time, retentionSizeInMB: size } = value as RetentionPolicies;
  if (size < -1) throw new AdminError(400, "Invalid retention policy: size limit must be >= -1");
  if (time < -1) throw new AdminError(400, "Invalid retention policy: time limit must be >= -1");
  if ((time === 0) !== (size === 0)) {
    throw new AdminError(
      400,
      "Invalid retention policy: Setting a single time or size limit to 0 is invalid when one of the limits has a " +
        "non-zero value. Use the value of -1 instead of 0 to ignore a specific limit. To disable retention both limits " +
        "must be set to 0.",
    );
  }
}

export function checkAutoTopicCreation(value: unknown, { context }: Pick<AdminCall, "context">): void {
  const { allowAutoTopicCreation, topicType, defaultNumPartitions: partitions } = value as AutoTopicCreation;
  // The other fields do not apply then, and Go's admin library sends an empty type.
  if (!allowAutoTopicCreation) return;
  const detail = ((): string | undefined => {
    if (topicType === "partitioned") {
      if (partitions === undefined) return "[defaultNumPartitions] cannot be null when the type is partitioned.";
      return partitions < 1 ? "[defaultNumPartitions] cannot be less than 1 for partition type." : undefined;
    }
    if (topicType !== undefined && topicType !== "non-partitioned") return `Unknown topic type [${topicType}]`;
    return partitions === undefined
      ? undefined
      : "[defaultNumPartitions] is not allowed to be set when the type is non-partition.";
  })();
  if (detail !== undefined)
    throw new AdminError(412, `Invalid configuration for autoTopicCreationOverride. the detail is ${detail}`);
  const { max } = context.resources.partitionedTopics;
  if ((partitions ?? 0) > max) throw new AdminError(406, `Number of partitions should be less than or equal to ${max}`);
}

/** Throws for any filter, because the server has none. */
export function checkEntryFilters(value: unknown): void {
  const names = ((value as Partial<EntryFilters>).entryFilterNames ?? "")
    .split(",")
    .filter((name) => name.trim() !== "");
  if (names.length === 0)
    throw new AdminError(400, "entryFilterNames can't be empty. To remove entry filters use the remove method.");
  throw new AdminError(400, `Entry filter '${names[0]}' not found`);
}

export function checkBacklogQuota(namespace: string, quota: Partial<BacklogQuota>): asserts quota is BacklogQuota {
  if (quota.policy !== undefined) return;
  throw new AdminError(
    400,
    `Set namespace[${namespace}] backlog quota failed because the data validation failed. the attribute policy cannot be null`,
  );
}

/** Returns whether the retention keeps at least the messages that fit into the quota. */
export function quotaFitsRetention(
  { limitSize, limitTime }: Pick<BacklogQuota, "limitSize" | "limitTime">,
  retention: RetentionPolicies | undefined,
): boolean {
  const { retentionSizeInMB: size = 0, retentionTimeInMinutes: time = 0 } = retention ?? {};
  // Pulsar computes the seconds in 32 bits, so a retention of 100 years is negative.
  return (size <= 0 || limitSize < size * MEGABYTE) && (time <= 0 || limitTime < Math.imul(time, 60));
}

/** Throws status 412 if the retention would delete messages that the backlog quota allows. */
export function retentionFitsQuota(
  value: unknown,
  quotas: BacklogQuotas | undefined,
  where: "namespace" | "topic",
): void {
  // Pulsar ignores the quota by age of a namespace here.
  const checked = [quotas?.destination_storage, where === "topic" ? quotas?.message_age : undefined];
  const unlimited = { limitSize: -1, limitTime: -1 };
  if (checked.every((quota) => quotaFitsRetention(quota ?? unlimited, value as RetentionPolicies))) return;
  const advice = where === "topic" ? " Please increase retention quota and retry" : "";
  throw new AdminError(412, `Retention Quota must exceed configured backlog quota for ${where}.${advice}`);
}

/** Throws status 400 for a name that cannot be a label of metrics, if such labels are enabled. */
export function checkLabelNames(value: unknown, { context }: Pick<AdminCall, "context">): void {
  const invalid = (value as string[]).find((name) => !isLabelName(name));
  if (invalid === undefined || !context.settings.exposeCustomTopicMetricLabelsEnabled) return;
  const rule = "must match the regex [a-zA-Z_][a-zA-Z0-9_]*, and must not start with __ or otel_";
  throw new AdminError(400, `Label name '${invalid}' is invalid: ${rule}`);
}
