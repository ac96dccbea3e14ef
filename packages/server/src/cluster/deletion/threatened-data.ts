import { COMPACTION_CURSOR, type TopicName } from "@pulsewire/protocol";
import { DEDUPLICATION_CURSOR } from "@pulsewire/protocol/reserved-names";
import { hasMessagesToEvict } from "../../broker/features/quotas/topic-quotas.ts";
import type { EffectivePolicies } from "../../broker/policies/effective-policies.ts";
import type { BrokerSettings } from "../../broker/settings/broker-settings.ts";
import { isExpired } from "../../broker/topic/housekeeping.ts";
import { unloadedLimitMs } from "../../broker/topic/inactive-topics.ts";
import { ledgerOptionsOf } from "../../broker/topic/ledger-options.ts";
import { settingsOf } from "../../managed-ledger/ledger-settings.ts";
import { ledgersToTrim } from "../../managed-ledger/retention.ts";
import type { StoredLog } from "../../managed-ledger/stored-log.ts";

export interface Forecast {
  name: TopicName;
  log: StoredLog;
  settings: BrokerSettings;
  policies: EffectivePolicies;
  /** The policies with the earlier defaults. */
  earlier: EffectivePolicies;
  /** Whether the earlier defaults are only assumed. */
  isAssumed: boolean;
  hasClockJumped: boolean;
  nowMs: number;
  /** How far to look ahead. */
  aheadMs: number;
}

/**
 * Describes what the policies that have changed, or that depend on a clock that has jumped, would delete from a topic.
 * Assumes the worst about an open ledger, whose entries the metadata does not count.
 */
export function threatenedData(forecast: Forecast): string[] {
  const { name, log, policies, nowMs, aheadMs } = forecast;
  const thenMs = nowMs + aheadMs;
  const subscriptions = log.cursors.filter(({ name }) => name !== COMPACTION_CURSOR && name !== DEDUPLICATION_CURSOR);
  const slowest = subscriptions.find(({ backlogEntries }) => backlogEntries > 0 || !log.isComplete);
  const oldest = slowest && (log.list.get(log.list.next(slowest.markDeleted).ledgerId) ?? log.list.slots.at(-1));
  const backlogAgeMs = oldest === undefined ? 0 : thenMs - oldest.createdMs;
  const topic = { name, policies, log, subscriptions, unusedMs: aheadMs, backlogAgeMs };
  const backlog = log.isComplete ? `up to ${slowest?.backlogEntries} unacknowledged entries` : "unacknowledged entries";
  const { messageTtlSeconds: ttl, subscriptionExpirationMinutes: expiry, backlogQuotas: quotas } = policies;
  const expired = subscriptions.filter((cursor) => expiry > 0 && isExpired(cursor, thenMs - expiry * 60_000));
  const mayEvict =
    slowest !== undefined && Object.values(quotas).some(({ policy }) => policy === "consumer_backlog_eviction");
  const evicts = log.isComplete ? hasMessagesToEvict(topic) : mayEvict;
  const isInactive = Number.isFinite(unloadedLimitMs(topic));
  const rules: [policy: keyof EffectivePolicies, timeLimit: number, loss: string | false][] = [
    ["retention", policies.retention.retentionTimeInMinutes, beyondRetention(forecast)],
    ["messageTtlSeconds", ttl, ttl > 0 && backlogAgeMs >= ttl * 1000 && `${backlog} (time to live)`],
    ["backlogQuotas", quotas.message_age.limitTime, evicts && `${backlog} (backlog quota)`],
    [
      "subscriptionExpirationMinutes",
      expiry,
      expired.length > 0 && `the subscriptions ${expired.map(({ name }) => name).join(", ")} (expiry)`,
    ],
    ["inactiveTopics", 0, isInactive && "the topic itself (inactivity)"],
  ];
  return rules.flatMap(([policy, timeLimit, loss]) =>
    loss && (hasChanged(forecast, policy) || (forecast.hasClockJumped && timeLimit > 0)) ? [loss] : [],
  );
}

function hasChanged({ policies, earlier }: Forecast, policy: keyof EffectivePolicies): boolean {
  return JSON.stringify(policies[policy]) !== JSON.stringify(earlier[policy]);
}

function beyondRetention(forecast: Forecast): string | false {
  const { log, policies, nowMs, aheadMs } = forecast;
  const settings = settingsOf(ledgerOptionsOf(forecast.settings, policies));
  const hasOpenLedger = !log.isComplete && log.list.slots.some(({ closedAtMs }) => closedAtMs === undefined);
  const isStricter = hasChanged(forecast, "retention");
  // Count the backlog too if the metadata lacks acknowledgements, or if reading it would now delete it.
  const hasBacklog = log.cursors.some(({ backlogEntries }) => backlogEntries > 0 || !log.isComplete);
  const countsBacklog = hasBacklog && (!log.isComplete || (isStricter && !forecast.isAssumed));
  const slowest = countsBacklog ? undefined : log.cursors[0]?.markDeleted;
  const trimmed = ledgersToTrim({ slots: log.list.slots, slowest, settings, nowMs: nowMs + aheadMs, retain: true });
  const entries = trimmed.reduce((sum, slot) => sum + slot.entries, 0);
  const losesOpen = hasOpenLedger && isStricter && (settings.retentionBytes >= 0 || settings.retentionMs <= aheadMs);
  const parts = [...(entries > 0 ? [`${entries} entries`] : []), ...(losesOpen ? ["possibly its latest entries"] : [])];
  return parts.length > 0 && `${parts.join(" and ")}${countsBacklog ? ", once acknowledged" : ""} (retention)`;
}
