import type { BacklogQuota, BacklogQuotas, InactiveTopicPolicies, TopicPolicyValues } from "@pulsewire/client/admin";

/** The first level that sets a policy wins. `global` is a topic's policy that is replicated to all its clusters. */
const LEVELS = ["topic", "global", "namespace", "broker"] as const;
export type Level = (typeof LEVELS)[number];

/** The value that applies. Undefined if it is the broker's, which only super users can read. */
export type Applied<V> = { readonly level: Level; readonly value: V | undefined };

export function inEffect<V>(valueAt: (level: Level) => V | undefined): Applied<V> {
  const level = LEVELS.find((own) => valueAt(own) !== undefined) ?? "broker";
  return { level, value: valueAt(level) };
}

type Inherited = { readonly [P in keyof TopicPolicyValues]?: TopicPolicyValues[P] | undefined };
const typesIn = (text: string) => (text.match(/\w+/g) ?? undefined) as Inherited["subscriptionTypesEnabled"];

/** Returns the policies that a namespace inherits from the brokers. Those whose setting is unknown are undefined. */
export function brokerPolicies(settings: Readonly<Record<string, string | undefined>>): Inherited {
  const parsed = <V>(name: string, parse: (text: string) => V): V | undefined =>
    settings[name] === undefined ? undefined : parse(String(settings[name]));
  return {
    messageTTL: parsed("ttlDurationDefaultInSeconds", Number),
    subscriptionExpirationTime: parsed("subscriptionExpirationTimeMinutes", Number),
    subscriptionTypesEnabled: parsed("subscriptionTypesEnabled", typesIn),
    compactionThreshold: parsed("brokerServiceCompactionThresholdInBytes", Number),
    deduplicationEnabled: parsed("brokerDeduplicationEnabled", (text) => text === "true"),
    inactiveTopicPolicies: parsed("brokerDeleteInactiveTopicsMode", (mode) => ({
      inactiveTopicDeleteMode: mode as InactiveTopicPolicies["inactiveTopicDeleteMode"],
      maxInactiveDurationSeconds:
        Number(settings.brokerDeleteInactiveTopicsMaxInactiveDurationSeconds) ||
        Number(settings.brokerDeleteInactiveTopicsFrequencySeconds),
      deleteWhileInactive: String(settings.brokerDeleteInactiveTopicsEnabled) === "true",
    })),
    retention: parsed("defaultRetentionTimeInMinutes", (minutes) => ({
      retentionTimeInMinutes: Number(minutes),
      retentionSizeInMB: Number(settings.defaultRetentionSizeInMB),
    })),
  };
}

/** Returns the quotas that a namespace inherits from the brokers, or none if their settings are unknown. */
export function brokerQuotas(settings: Readonly<Record<string, string | undefined>>): BacklogQuotas {
  const policy = settings.backlogQuotaDefaultRetentionPolicy as BacklogQuota["policy"] | undefined;
  if (policy === undefined) return {};
  const gigabytes = Number(settings.backlogQuotaDefaultLimitGB);
  const limitSize = gigabytes > 0 ? Math.floor(gigabytes * 2 ** 30) : Number(settings.backlogQuotaDefaultLimitBytes);
  const quota = { limitSize, limitTime: Number(settings.backlogQuotaDefaultLimitSecond), policy };
  return { destination_storage: quota, message_age: quota };
}
