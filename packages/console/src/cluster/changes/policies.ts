/** Reads and changes the policies that the console edits, at each level that can set them. */

import type {
  BacklogQuota,
  BacklogQuotaType,
  NamespacePolicy,
  RetentionPolicies,
  TopicPolicy,
} from "@pulsewire/client/admin";
import { ifAllowed, ifExists } from "@pulsewire/workbench/admin/requests";
import { type Applied, brokerPolicies, inEffect, type Level } from "@pulsewire/workbench/topics/policies";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { Cluster } from "../access/cluster.ts";
import type { Change } from "../access/use-preview.ts";
import { adminCommand } from "./change.ts";

export interface PolicyValues {
  readonly retention: RetentionPolicies;
  /** In seconds. 0 means that messages do not expire. */
  readonly ttl: number;
  readonly deduplication: boolean;
  readonly sizeQuota: BacklogQuota;
  readonly ageQuota: BacklogQuota;
}

export type PolicyName = keyof PolicyValues;

/** The values that one level sets. */
export type LevelValues = { readonly [P in PolicyName]?: PolicyValues[P] | undefined };

/** A namespace, or one of its topics. */
export interface Scope {
  readonly namespace: string;
  readonly topic?: TopicRef | undefined;
}

export interface PolicyLevels extends Readonly<Record<Level, LevelValues>> {
  /** Whether the cluster has turned off the policies of topics. */
  readonly lacksTopicPolicies: boolean;
}

export const ownLevel = ({ topic }: Scope): Level => (topic === undefined ? "namespace" : "topic");

/** Returns the value that applies, or the one that would apply `without` a level. */
export function appliedPolicy<P extends PolicyName>(
  levels: PolicyLevels,
  policy: P,
  without?: Level,
): Applied<PolicyValues[P]> {
  return inEffect((level) => (level === without ? undefined : (levels[level][policy] as PolicyValues[P] | undefined)));
}

/** Resolves with the settings of a broker, or with none if the role may not read them. */
export async function brokerSettings({ admin }: Cluster): Promise<Readonly<Record<string, string | undefined>>> {
  return (await ifAllowed(ifExists(admin.brokers.runtimeConfiguration()))) ?? {};
}

export async function readPolicies(cluster: Cluster, { namespace, topic }: Scope): Promise<PolicyLevels> {
  const [ofNamespace, settings, ofTopic] = await Promise.all([
    namespaceValues(cluster, namespace),
    brokerSettings(cluster),
    topic && topicLevels(cluster, topic),
  ]);
  return {
    ...{ topic: {}, global: {}, ...ofTopic },
    namespace: ofNamespace,
    broker: brokerValues(settings),
    lacksTopicPolicies: topic !== undefined && ofTopic === undefined,
  };
}

/** Resolves with `undefined` if the cluster has turned off the policies of topics. */
export async function topicLevels(
  cluster: Cluster,
  topic: TopicRef,
  policies: readonly PolicyName[] = Object.keys(ROUTES) as PolicyName[],
): Promise<Pick<PolicyLevels, "topic" | "global"> | undefined> {
  const valuesOf = async (isGlobal: boolean): Promise<LevelValues> =>
    Object.fromEntries(
      await Promise.all(policies.map(async (name) => [name, await topicValue(cluster, topic, name, isGlobal)])),
    );
  try {
    const [own, global] = await Promise.all([valuesOf(false), valuesOf(true)]);
    return { topic: own, global };
  } catch (error) {
    if ((error as { status?: number }).status === 405) return undefined;
    throw error;
  }
}

type Quotas = Readonly<Record<string, BacklogQuota | undefined>>;

async function topicValue({ admin }: Cluster, { name }: TopicRef, policy: PolicyName, isGlobal: boolean) {
  const route = ROUTES[policy];
  if ("quotaType" in route) return (await admin.topics.backlogQuotas(name, { isGlobal }))?.[route.quotaType];
  return (await admin.topics.getPolicy(name, route.ofTopic, { isGlobal })) ?? undefined;
}

async function namespaceValues({ admin }: Cluster, namespace: string): Promise<LevelValues> {
  const policies = await admin.namespaces.get(namespace);
  const quotas = (policies.backlog_quota_map ?? {}) as Quotas;
  return {
    retention: policies.retention_policies ?? undefined,
    ttl: (policies.message_ttl_in_seconds ?? undefined) as number | undefined,
    deduplication: (policies.deduplicationEnabled ?? undefined) as boolean | undefined,
    sizeQuota: quotas.destination_storage,
    ageQuota: quotas.message_age,
  };
}

function brokerValues(settings: Readonly<Record<string, string | undefined>>): LevelValues {
  if (Object.keys(settings).length === 0) return {};
  const number = (name: string, otherwise: number): number => Number(settings[name] ?? otherwise);
  const gigabytes = number("backlogQuotaDefaultLimitGB", -1);
  const quota = {
    limitSize: gigabytes > 0 ? Math.trunc(gigabytes * 2 ** 30) : number("backlogQuotaDefaultLimitBytes", -1),
    limitTime: number("backlogQuotaDefaultLimitSecond", -1),
    policy: (settings.backlogQuotaDefaultRetentionPolicy ?? "producer_request_hold") as BacklogQuota["policy"],
  };
  const { retention, messageTTL, deduplicationEnabled } = brokerPolicies(settings);
  return { retention, ttl: messageTTL, deduplication: deduplicationEnabled, sizeQuota: quota, ageQuota: quota };
}

/** What the admin client calls a policy. */
type ClientName =
  { readonly ofNamespace: NamespacePolicy; readonly ofTopic: TopicPolicy } | { readonly quotaType: BacklogQuotaType };

type Route<T> = ClientName & {
  /** The name in the subcommands `set-…` and `remove-…`. */
  readonly command: string;
  optionsOf(value: T, isTopic: boolean): string[];
};

const withUnit = (value: number, unit: string): string => (value > 0 ? `${value}${unit}` : `${value}`);

const ROUTES: { readonly [P in PolicyName]: Route<PolicyValues[P]> } = {
  retention: {
    ...{ command: "retention", ofNamespace: "retention", ofTopic: "retention" },
    optionsOf: ({ retentionTimeInMinutes: minutes, retentionSizeInMB: megabytes }) => [
      `--time=${withUnit(minutes, "m")}`,
      `--size=${withUnit(megabytes, "M")}`,
    ],
  },
  ttl: {
    ...{ command: "message-ttl", ofNamespace: "messageTTL", ofTopic: "messageTTL" },
    optionsOf: (seconds, isTopic) => [`${isTopic ? "--ttl" : "--messageTTL"}=${withUnit(seconds, "s")}`],
  },
  deduplication: {
    ...{ command: "deduplication", ofNamespace: "deduplication", ofTopic: "deduplicationEnabled" },
    optionsOf: (isOn) => [isOn ? "--enable" : "--disable"],
  },
  sizeQuota: {
    command: "backlog-quota",
    quotaType: "destination_storage",
    optionsOf: ({ limitSize, policy }) => [`--limit=${limitSize}`, `--policy=${policy}`],
  },
  ageQuota: {
    command: "backlog-quota",
    quotaType: "message_age",
    optionsOf: ({ limitTime, policy }) => [`--limitTime=${withUnit(limitTime, "s")}`, `--policy=${policy}`],
  },
};

/** Returns the change that sets the own value of a namespace or topic. The value `undefined` removes it. */
export function changePolicy<P extends PolicyName>(
  scope: Scope,
  policy: P,
  value: PolicyValues[P] | undefined,
): Change {
  const { namespace, topic } = scope;
  const route: Route<PolicyValues[P]> = ROUTES[policy];
  const { command, optionsOf } = route;
  return {
    command: adminCommand(
      topic ? "topicPolicies" : "namespaces",
      `${value === undefined ? "remove" : "set"}-${command}`,
      topic?.name ?? namespace,
      ...("quotaType" in route ? [`--type=${route.quotaType}`] : []),
      ...(value === undefined ? [] : optionsOf(value, topic !== undefined)),
    ),
    async run(cluster) {
      await store(cluster, scope, route, value);
      if (topic !== undefined) await arrival(cluster, topic, policy, value);
    },
  };
}

function store({ admin }: Cluster, { namespace, topic }: Scope, name: ClientName, value: unknown): Promise<void> {
  const { namespaces, topics } = admin;
  if ("quotaType" in name) {
    const owners = topic ? topics : namespaces;
    const owner = topic?.name ?? namespace;
    if (value === undefined) return owners.removeBacklogQuota(owner, name.quotaType);
    return owners.setBacklogQuota(owner, value as BacklogQuota, name.quotaType);
  }
  if (value === undefined) {
    return topic ? topics.removePolicy(topic.name, name.ofTopic) : namespaces.removePolicy(namespace, name.ofNamespace);
  }
  if (topic) return topics.setPolicy(topic.name, name.ofTopic, value as never);
  return namespaces.setPolicy(namespace, name.ofNamespace, value as never);
}

const ARRIVAL_CHECKS = 50;
const ARRIVAL_PAUSE_MS = 200;

/** Waits until the broker reports a topic's new policy, which reaches it through a system topic. */
async function arrival(cluster: Cluster, topic: TopicRef, policy: PolicyName, value: unknown): Promise<void> {
  for (let check = 0; check < ARRIVAL_CHECKS; check++) {
    const now = await topicValue(cluster, topic, policy, false);
    const isRecord = typeof value === "object" && typeof now === "object";
    if (isRecord ? Object.entries(value as object).every(([key, own]) => Reflect.get(now, key) === own) : now === value)
      return;
    await new Promise((resolve) => setTimeout(resolve, ARRIVAL_PAUSE_MS));
  }
  throw new Error("The cluster has accepted the change, but does not report it yet. Look again in a moment.");
}
