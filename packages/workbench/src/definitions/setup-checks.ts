import type { TopicSetup, TopicSetupPolicies } from "@pulsewire/client";
import { checkOptions, parseTopic, ruleOf, subscriptionPath, wholeNumber } from "@pulsewire/client/resolvers";
import { hasOneZeroLimit, PARTITIONS_MAX, RETENTION_MINUTES_MAX } from "../topics/rules.ts";

/** Other policies are missing in Pulsar 2.10, or can lock clients out. */
const POLICIES: Readonly<Record<keyof TopicSetupPolicies, true>> = {
  retention: true,
  messageTTL: true,
  subscriptionExpirationTime: true,
  deduplicationEnabled: true,
  compactionThreshold: true,
  inactiveTopicPolicies: true,
};

/** Brokers store most numbers in 32 bits. */
const INT_MAX = 2 ** 31 - 1;

/** Throws for an unknown field or policy, and for a value that every broker rejects. */
export function checkSetup(topic: string, setup: TopicSetup): void {
  checkOptions("setup", setup, { partitions: true, policies: true });
  const { partitions, policies = {} } = setup;
  wholeNumber("setup.partitions", partitions, 1, 1);
  checkSize("setup.partitions", partitions, PARTITIONS_MAX);
  if (partitions !== undefined && parseTopic(topic).localName.includes("-partition-")) {
    throw new TypeError("the name of a topic with setup.partitions cannot contain -partition-");
  }
  checkOptions("setup.policies", policies, POLICIES);
  for (const [policy, value] of Object.entries(policies)) {
    if (value === undefined) continue;
    ruleOf("topic", policy).check(`setup.policies.${policy}`, value);
    if (policy !== "compactionThreshold") checkSize(`setup.policies.${policy}`, value);
  }
  const { retention } = policies;
  if (retention !== undefined && hasOneZeroLimit(retention)) {
    throw new TypeError("setup.policies.retention must have 0 for both limits or for neither; -1 means no limit");
  }
  if (retention !== undefined && retention.retentionTimeInMinutes > RETENTION_MINUTES_MAX) {
    throw new TypeError(
      `setup.policies.retention.retentionTimeInMinutes must be at most ${RETENTION_MINUTES_MAX}; -1 means no limit`,
    );
  }
}

function checkSize(what: string, value: unknown, most: number = INT_MAX): void {
  if (typeof value === "number" && value > most) {
    throw new TypeError(`${what} must be at most ${most}, not ${value}`);
  }
  if (typeof value !== "object" || value === null) return;
  for (const [field, member] of Object.entries(value)) checkSize(`${what}.${field}`, member);
}

/** Returns why the admin API cannot set up a topic or its subscriptions, or `undefined` if it can. */
export function obstacleOf(topic: string): string | undefined {
  const { domain, partitionIndex, partitionedTopicName } = parseTopic(topic);
  if (domain === "non-persistent") return "it is non-persistent";
  if (domain !== "persistent") return "it is a scalable topic or one of its segments";
  return partitionIndex < 0 ? undefined : `it is a partition; name the whole topic ${partitionedTopicName}`;
}

/** Returns the full name of a topic. Throws if the topic, or its subscription, cannot be set up. */
export function managedName(topic: string, subscription = "any"): string {
  const name = parseTopic(topic).toString();
  const obstacle = obstacleOf(name);
  if (obstacle !== undefined) throw new TypeError(`cannot set up ${name}, because ${obstacle}`);
  // Throws for the names that no request can have.
  subscriptionPath(name, subscription);
  return name;
}
