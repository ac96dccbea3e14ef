import { conflictWithQuotas, hasOneZeroLimit, RETENTION_MINUTES_MAX } from "@pulsewire/workbench/topics/rules";
import { INCOMPLETE } from "../access/use-preview.ts";
import {
  appliedPolicy,
  type LevelValues,
  ownLevel,
  type PolicyLevels,
  type PolicyName,
  type PolicyValues,
  type Scope,
} from "./policies.ts";

const INT_MAX = 2 ** 31 - 1;

/** Returns why Pulsar would reject a value, or misread it. */
export function mistakeInPolicy<P extends PolicyName>(
  scope: Scope,
  levels: PolicyLevels,
  policy: P,
  value: PolicyValues[P],
): string | undefined {
  const { retention, ttl, sizeQuota, ageQuota }: LevelValues = { [policy]: value };
  const minutes = retention?.retentionTimeInMinutes ?? 0;
  const seconds = ttl ?? ageQuota?.limitTime ?? 0;
  const sizes = [retention && retention.retentionSizeInMB * 2 ** 20, sizeQuota?.limitSize];
  if ([minutes, seconds, ...sizes].some(Number.isNaN)) return INCOMPLETE;
  if (minutes > RETENTION_MINUTES_MAX || seconds > INT_MAX) return "The time is too long. Choose “unlimited”.";
  if (sizes.some((size = 0) => !Number.isSafeInteger(size))) return "The size is too large. Choose “unlimited”.";
  if (retention && hasOneZeroLimit(retention)) {
    return "Only one limit is 0. Set both to 0 to keep nothing, or choose “unlimited” to ignore one.";
  }
  return conflictOf(scope, { ...levels, [ownLevel(scope)]: { ...levels[ownLevel(scope)], [policy]: value } }, policy);
}

/** Pulsar requires a quota to be below the retention. It does not compare the age quota of a namespace. */
function conflictOf({ topic }: Scope, levels: PolicyLevels, changed: PolicyName): string | undefined {
  const set = <P extends PolicyName>(policy: P): PolicyValues[P] | undefined => {
    const { level, value } = appliedPolicy(levels, policy, "global");
    return level === "broker" ? undefined : value;
  };
  const isAffected = (quota: PolicyName): boolean => changed === quota || changed === "retention";
  const retention = set("retention");
  const limitSize = isAffected("sizeQuota") ? set("sizeQuota")?.limitSize : undefined;
  const limitTime = topic && isAffected("ageQuota") ? set("ageQuota")?.limitTime : undefined;
  return retention && conflictWithQuotas(retention, { limitSize, limitTime });
}
