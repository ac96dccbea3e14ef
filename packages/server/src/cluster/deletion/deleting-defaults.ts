import { effectivePolicies } from "../../broker/policies/effective-policies.ts";
import type { BrokerSettings } from "../../broker/settings/broker-settings.ts";

/** The settings that delete messages of topics without policies. A quota counts only if it evicts. */
export type DeletingDefaults = Pick<
  BrokerSettings,
  | "defaultRetentionTimeInMinutes"
  | "defaultRetentionSizeInMB"
  | "ttlDurationDefaultInSeconds"
  | "subscriptionExpirationTimeMinutes"
  | "backlogQuotaDefaultLimitBytes"
  | "backlogQuotaDefaultLimitSecond"
  | "brokerDeleteInactiveTopicsEnabled"
  | "brokerDeleteInactiveTopicsMode"
  | "brokerDeleteInactiveTopicsMaxInactiveDurationSeconds"
>;

export const KEEP_ALL: DeletingDefaults = {
  defaultRetentionTimeInMinutes: -1,
  defaultRetentionSizeInMB: -1,
  ttlDurationDefaultInSeconds: 0,
  subscriptionExpirationTimeMinutes: 0,
  backlogQuotaDefaultLimitBytes: -1,
  backlogQuotaDefaultLimitSecond: -1,
  brokerDeleteInactiveTopicsEnabled: false,
  brokerDeleteInactiveTopicsMode: "delete_when_no_subscriptions",
  brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 0,
};

export function namesOf(defaults: Partial<DeletingDefaults>): (keyof DeletingDefaults)[] {
  return Object.keys(defaults) as (keyof DeletingDefaults)[];
}

/** Returns the defaults that apply. One without an effect has its value in `KEEP_ALL`. */
export function deletingDefaultsOf(settings: BrokerSettings): DeletingDefaults {
  const { backlogQuotas, inactiveTopics } = effectivePolicies(settings);
  const { policy, limitSize, limitTime } = backlogQuotas.destination_storage;
  const evicts = settings.backlogQuotaCheckEnabled && policy === "consumer_backlog_eviction";
  return {
    ...KEEP_ALL,
    defaultRetentionTimeInMinutes: settings.defaultRetentionTimeInMinutes,
    defaultRetentionSizeInMB: settings.defaultRetentionSizeInMB,
    ttlDurationDefaultInSeconds: Math.max(0, settings.ttlDurationDefaultInSeconds),
    subscriptionExpirationTimeMinutes: Math.max(0, settings.subscriptionExpirationTimeMinutes),
    ...(evicts && limitSize >= 0 && { backlogQuotaDefaultLimitBytes: limitSize }),
    ...(evicts && limitTime > 0 && { backlogQuotaDefaultLimitSecond: limitTime }),
    ...(inactiveTopics.deleteWhileInactive && {
      brokerDeleteInactiveTopicsEnabled: true,
      brokerDeleteInactiveTopicsMode: settings.brokerDeleteInactiveTopicsMode,
      brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: inactiveTopics.maxInactiveDurationSeconds,
    }),
  };
}

/** Returns those of the earlier defaults that keep more than the current ones. */
export function looserOf(earlier: DeletingDefaults, current: DeletingDefaults): Partial<DeletingDefaults> {
  const looser = namesOf(KEEP_ALL).filter(
    (name) => current[name] !== KEEP_ALL[name] && (earlier[name] === KEEP_ALL[name] || earlier[name] > current[name]),
  );
  return Object.fromEntries(looser.map((name) => [name, earlier[name]]));
}

export function withDefaults(settings: BrokerSettings, defaults: Partial<DeletingDefaults>): BrokerSettings {
  // The limit in gigabytes would override the one in bytes.
  return {
    ...settings,
    ...defaults,
    ...("backlogQuotaDefaultLimitBytes" in defaults && { backlogQuotaDefaultLimitGB: -1 }),
  };
}
