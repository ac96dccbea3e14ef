/** Says which changes of a policy can lose messages. */
import type { InactiveTopicPolicies, RetentionPolicies } from "@pulsewire/client/admin";
import type { Policy, RiskKind } from "./steps.ts";

/**
 * Returns how a new value can lose the messages of a topic, or `undefined` if it cannot.
 * @param now The value in effect, or `null` if it is unknown.
 */
export function riskOfPolicy(policy: Policy, next: unknown, now: unknown): RiskKind | undefined {
  const risk = RISKS[policy];
  if (risk === undefined || !risk.isTighter(next as never, (now ?? risk.loosest) as never)) return undefined;
  return now === null ? "unknown-value" : risk.kind;
}

interface PolicyRisk {
  readonly kind: RiskKind;
  /** The value that loses nothing, for which an unknown one is taken. */
  readonly loosest: unknown;
  isTighter(next: never, now: never): boolean;
}

const limitOf = (limit: number, unlimited: boolean): number => (unlimited ? Number.POSITIVE_INFINITY : limit);
const expiresSooner = (next: number, now: number): boolean => limitOf(next, next === 0) < limitOf(now, now === 0);

const RISKS: Partial<Record<Policy, PolicyRisk>> = {
  retention: {
    kind: "shorter-retention",
    loosest: { retentionTimeInMinutes: -1, retentionSizeInMB: -1 },
    isTighter: (next: RetentionPolicies, now: RetentionPolicies) =>
      (["retentionTimeInMinutes", "retentionSizeInMB"] as const).some(
        (field) => limitOf(next[field], next[field] < 0) < limitOf(now[field], now[field] < 0),
      ) &&
      now.retentionTimeInMinutes !== 0 &&
      now.retentionSizeInMB !== 0,
  },
  messageTTL: { kind: "shorter-ttl", loosest: 0, isTighter: expiresSooner },
  subscriptionExpirationTime: { kind: "subscription-expiry", loosest: 0, isTighter: expiresSooner },
  deduplicationEnabled: {
    kind: "deduplication",
    loosest: false,
    isTighter: (next: boolean, now: boolean) => next && !now,
  },
  inactiveTopicPolicies: {
    kind: "topic-deletion",
    loosest: { deleteWhileInactive: false },
    isTighter: (next: InactiveTopicPolicies, now: InactiveTopicPolicies) =>
      next.deleteWhileInactive &&
      (!now.deleteWhileInactive ||
        next.maxInactiveDurationSeconds < now.maxInactiveDurationSeconds ||
        (next.inactiveTopicDeleteMode !== now.inactiveTopicDeleteMode &&
          next.inactiveTopicDeleteMode === "delete_when_subscriptions_caught_up")),
  },
};
