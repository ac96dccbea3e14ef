import { type NamespacePolicyValues, PulsarAdmin, type TopicPolicyValues } from "@pulsewire/client/admin";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type RunningCluster, startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";

const NAMESPACE = "public/default";
const TOPIC = "persistent://public/default/policies";

let cluster: RunningCluster;
let admin: PulsarAdmin;
beforeAll(async () => {
  cluster = await startRunningCluster();
  admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  await admin.topics.create(TOPIC);
});
afterAll(() => cluster.close());

const RATE = { dispatchThrottlingRateInMsg: 5, dispatchThrottlingRateInByte: -1, ratePeriodInSecond: 1 };
const SHARED = {
  messageTTL: 60,
  retention: { retentionTimeInMinutes: -1, retentionSizeInMB: 100 },
  persistence: { bookkeeperEnsemble: 3, bookkeeperWriteQuorum: 3, bookkeeperAckQuorum: 2 },
  maxConsumersPerSubscription: 7,
  maxSubscriptionsPerTopic: 7,
  dispatchRate: RATE,
  subscriptionDispatchRate: RATE,
  replicatorDispatchRate: RATE,
  publishRate: { publishThrottlingRateInMsg: 5, publishThrottlingRateInByte: -1 },
  subscribeRate: { subscribeThrottlingRatePerConsumer: 5, ratePeriodInSecond: 30 },
  inactiveTopicPolicies: {
    inactiveTopicDeleteMode: "delete_when_no_subscriptions",
    maxInactiveDurationSeconds: 600,
    deleteWhileInactive: true,
  },
  delayedDelivery: { active: true, tickTime: 500 },
  deduplicationSnapshotInterval: 7,
  compactionThreshold: 7,
  schemaCompatibilityStrategy: "FULL",
  schemaValidationEnforced: true,
  subscriptionTypesEnabled: ["Shared"],
} as const;

const OF_A_NAMESPACE: Partial<NamespacePolicyValues> = {
  ...SHARED,
  deduplication: true,
  maxProducersPerTopic: 7,
  maxConsumersPerTopic: 7,
  maxTopicsPerNamespace: 7,
  maxUnackedMessagesPerConsumer: 7,
  maxUnackedMessagesPerSubscription: 7,
  subscriptionExpirationTime: 7,
  offloadDeletionLagMs: 7,
  offloadThreshold: -1,
  isAllowAutoUpdateSchema: false,
  encryptionRequired: true,
  autoTopicCreation: { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 3 },
  autoSubscriptionCreation: { allowAutoSubscriptionCreation: true },
  subscriptionAuthMode: "Prefix",
  properties: { team: "web" },
};

const OF_A_TOPIC: Partial<TopicPolicyValues> = {
  ...SHARED,
  deduplicationEnabled: true,
  maxProducers: 7,
  maxConsumers: 7,
  maxMessageSize: 1000,
  maxUnackedMessagesOnConsumer: 7,
  maxUnackedMessagesOnSubscription: 7,
  autoSubscriptionCreation: { allowAutoSubscriptionCreation: true },
};

const entries = <T extends object>(values: T): [keyof T, never][] => Object.entries(values) as [keyof T, never][];

describe("the admin client accepts the value that it returns", () => {
  it.each(entries(OF_A_NAMESPACE))("for the policy %s of a namespace", async (policy, value) => {
    await admin.namespaces.setPolicy(NAMESPACE, policy, value);
    const stored = await admin.namespaces.getPolicy(NAMESPACE, policy);
    expect(stored).toEqual(typeof value === "object" && !Array.isArray(value) ? expect.objectContaining(value) : value);
    await admin.namespaces.setPolicy(NAMESPACE, policy, stored as never);
    expect(await admin.namespaces.getPolicy(NAMESPACE, policy)).toEqual(stored);
  });

  it.each(entries(OF_A_TOPIC))("for the policy %s of a topic", async (policy, value) => {
    await admin.topics.setPolicy(TOPIC, policy, value);
    const stored = await admin.topics.getPolicy(TOPIC, policy);
    expect(stored).toEqual(typeof value === "object" && !Array.isArray(value) ? expect.objectContaining(value) : value);
    await admin.topics.setPolicy(TOPIC, policy, stored as never);
    expect(await admin.topics.getPolicy(TOPIC, policy)).toEqual(stored);
  });
});

it("backlog quotas of a topic replace those of its namespace until they are removed", async () => {
  const quota = { limitSize: 20_000_000, limitTime: -1, policy: "producer_exception" } as const;
  await admin.topics.setBacklogQuota(TOPIC, quota);
  await admin.topics.setBacklogQuota(TOPIC, { ...quota, limitTime: 60 }, "message_age");
  const quotas = await admin.topics.backlogQuotas(TOPIC);
  expect(quotas).toMatchObject({ destination_storage: quota, message_age: { limitTime: 60 } });
  await admin.topics.setBacklogQuota(TOPIC, { ...quota, ...quotas.destination_storage });
  await admin.topics.removeBacklogQuota(TOPIC);
  expect(Object.keys(await admin.topics.backlogQuotas(TOPIC))).toEqual(["message_age"]);
});

it("a subscription can be reserved for roles", async () => {
  await admin.namespaces.grantOnSubscription(NAMESPACE, "billing", ["billing", "audit"]);
  expect(await admin.namespaces.subscriptionPermissions(NAMESPACE)).toEqual({ billing: ["billing", "audit"] });
  await admin.namespaces.revokeOnSubscription(NAMESPACE, "billing", "audit");
  expect(await admin.namespaces.subscriptionPermissions(NAMESPACE)).toEqual({ billing: ["billing"] });
  await admin.namespaces.revokeOnSubscription(NAMESPACE, "billing", "billing");
  expect(await admin.namespaces.subscriptionPermissions(NAMESPACE)).toEqual({});
});

it("a resource group keeps limits that a change omits, and cannot be deleted while it is used", async () => {
  const { namespaces, resourceGroups } = admin;
  await resourceGroups.set("web", { publishRateInMsgs: 100 });
  await resourceGroups.set("web", { dispatchRateInMsgs: 50 });
  expect(await resourceGroups.get("web")).toMatchObject({ publishRateInMsgs: 100, dispatchRateInMsgs: 50 });
  expect(await resourceGroups.list()).toEqual(["web"]);
  expect(await namespaces.resourceGroup(NAMESPACE)).toBeUndefined();
  await namespaces.setResourceGroup(NAMESPACE, "web");
  expect(await namespaces.resourceGroup(NAMESPACE)).toBe("web");
  await expect(resourceGroups.delete("web")).rejects.toMatchObject({ status: 412 });
  await namespaces.removeResourceGroup(NAMESPACE);
  await resourceGroups.delete("web");
  expect(await resourceGroups.list()).toEqual([]);
});
