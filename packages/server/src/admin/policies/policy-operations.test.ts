import { PulsarAdmin, policyNames } from "@pulsewire/client/admin";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type AdminFixture, startAdminFixture } from "../admin-fixture.ts";

/** The parts of policies. A limit or a switch that is off must not count as one that is not set. */
const OFF = { count: fc.constant(0), limit: fc.constantFrom(0, -1), flag: fc.constant(false) };
const positive = fc.noBias(fc.integer({ min: 100, max: 1_000_000 }));
const ON = { count: positive, limit: positive, flag: fc.constant(true) };
const ANY = {
  count: fc.oneof(OFF.count, fc.constant(1), positive),
  limit: fc.oneof(OFF.limit, fc.constant(2 ** 31 - 1), positive),
  flag: fc.boolean(),
};

const STRATEGIES = ["ALWAYS_INCOMPATIBLE", "ALWAYS_COMPATIBLE", "BACKWARD", "FORWARD", "FULL", "FULL_TRANSITIVE"];
const OLDER_STRATEGIES = {
  AutoUpdateDisabled: "ALWAYS_INCOMPATIBLE",
  AlwaysCompatible: "ALWAYS_COMPATIBLE",
  Backward: "BACKWARD",
  Forward: "FORWARD",
  Full: "FULL",
  BackwardTransitive: "BACKWARD_TRANSITIVE",
  ForwardTransitive: "FORWARD_TRANSITIVE",
  FullTransitive: "FULL_TRANSITIVE",
};

/** Returns the generator of a policy. A policy without an entry is a count. */
function valuesOf(policy, { count, limit, flag }) {
  const bytes = limit.map((value) => (value > 0 ? value + 2 ** 32 : value));
  const dispatchRate = fc.record({
    dispatchThrottlingRateInMsg: limit,
    dispatchThrottlingRateInByte: bytes,
    ratePeriodInSecond: count,
    relativeToPublishRate: flag,
  });
  // These quotas fit into each retention.
  const quota = fc.record({
    limitSize: limit.map((value) => value % 2 ** 20),
    limitTime: limit.map((value) => value % 60),
    policy: fc.constantFrom("producer_request_hold", "producer_exception", "consumer_backlog_eviction"),
  });
  const values = {
    retention: fc
      .tuple(count, bytes)
      .map(([time, size]) => ({ retentionTimeInMinutes: size && (time || -1), retentionSizeInMB: size })),
    persistence: fc
      .tuple(fc.constantFrom([3, 2, 1], [3, 3, 2], [2, 1, 1]), limit)
      .map(([[bookkeeperEnsemble, bookkeeperWriteQuorum, bookkeeperAckQuorum], rate]) => ({
        ...{ bookkeeperEnsemble, bookkeeperWriteQuorum, bookkeeperAckQuorum },
        managedLedgerMaxMarkDeleteRate: rate > 0 ? rate + 0.5 : rate,
      })),
    dispatchRate,
    subscriptionDispatchRate: dispatchRate,
    replicatorDispatchRate: dispatchRate,
    publishRate: fc.record({ publishThrottlingRateInMsg: limit, publishThrottlingRateInByte: bytes }),
    subscribeRate: fc.record({ subscribeThrottlingRatePerConsumer: limit, ratePeriodInSecond: count }),
    inactiveTopicPolicies: fc.record({
      inactiveTopicDeleteMode: fc.constantFrom("delete_when_no_subscriptions", "delete_when_subscriptions_caught_up"),
      maxInactiveDurationSeconds: count,
      deleteWhileInactive: flag,
    }),
    delayedDelivery: fc.record({ active: flag, tickTime: count, maxDeliveryDelayInMillis: count }),
    compactionThreshold: count.map((value) => value * 2 ** 20),
    schemaCompatibilityStrategy: fc.constantFrom(...STRATEGIES),
    schemaAutoUpdateCompatibilityStrategy: fc.constantFrom(...Object.keys(OLDER_STRATEGIES)),
    subscriptionTypesEnabled: fc.subarray(["Exclusive", "Shared", "Failover", "Key_Shared"], { minLength: 1 }),
    subscriptionAuthMode: flag.map((isOn) => (isOn ? "Prefix" : "None")),
    autoTopicCreation: fc.tuple(flag, fc.nat(2)).map(([allowAutoTopicCreation, partitions]) => ({
      allowAutoTopicCreation,
      topicType: partitions === 0 ? "non-partitioned" : "partitioned",
      ...(partitions > 0 && { defaultNumPartitions: partitions }),
    })),
    autoSubscriptionCreation: fc.record({ allowAutoSubscriptionCreation: flag }),
    allowedTopicPropertyKeysForMetrics: fc.subarray(["a", "ab"]),
    properties: fc.record({ a: fc.constantFrom("", "null"), ab: fc.string() }),
    offloadThreshold: bytes,
    offloadThresholdInSeconds: limit,
    offloadDeletionLagMs: limit,
    deduplication: flag,
    deduplicationEnabled: flag,
    schemaValidationEnforced: flag,
    dispatcherPauseOnAckStatePersistent: flag,
    isAllowAutoUpdateSchema: flag,
    encryptionRequired: flag,
    destination_storage: quota,
    message_age: quota,
  };
  return values[policy.replace(/ of .*/, "")] ?? count;
}

/** The server has no entry filters, and the other two need tiered storage or a second cluster. */
const ELSEWHERE = ["entryFilters", "offloadPolicies", "replication"];
const QUOTAS = ["destination_storage", "message_age"];
const OF_NAMESPACES = [...policyNames("namespace"), ...QUOTAS].filter((name) => !ELSEWHERE.includes(name));
const OF_TOPICS = [
  ...policyNames("topic").filter((name) => !ELSEWHERE.includes(name)),
  ...QUOTAS,
  ...policyNames("subscription").flatMap((name) => [`${name} of a`, `${name} of a/b 50%`]),
];
const LEVELS = { namespace: OF_NAMESPACES, global: OF_TOPICS, local: OF_TOPICS };

/** Pulsar has no request that removes these policies. */
const PERMANENT = [
  ...["schemaValidationEnforced", "encryptionRequired", "isAllowAutoUpdateSchema", "subscriptionAuthMode"],
  ...["schemaAutoUpdateCompatibilityStrategy", "offloadThreshold", "offloadThresholdInSeconds"],
];
const canRemove = (level, policy) =>
  !PERMANENT.includes(policy) && !(level === "namespace" && policy === "schemaCompatibilityStrategy");

/** What Pulsar answers for a policy that is not set, unless the answer is empty. */
const UNSET = {
  dispatcherPauseOnAckStatePersistent: false,
  subscriptionTypesEnabled: [],
  maxTopicsPerNamespace: 0,
  properties: {},
};

const SETTINGS = {
  ttlDurationDefaultInSeconds: 11,
  defaultRetentionTimeInMinutes: 12,
  defaultRetentionSizeInMB: 13,
  maxProducersPerTopic: 14,
  maxConsumersPerTopic: 15,
  maxConsumersPerSubscription: 16,
  maxSubscriptionsPerTopic: 17,
  maxUnackedMessagesPerConsumer: 18,
  maxUnackedMessagesPerSubscription: 19,
  subscriptionExpirationTimeMinutes: 20,
  brokerServiceCompactionThresholdInBytes: 21,
  brokerDeduplicationSnapshotIntervalSeconds: 22,
  delayedDeliveryTickTimeMillis: 23,
  delayedDeliveryMaxDelayInMillis: 24,
  brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 25,
  brokerDeleteInactiveTopicsEnabled: true,
  dispatchThrottlingRatePerTopicInMsg: 26,
  dispatchThrottlingRatePerTopicInByte: 27,
  dispatchThrottlingRatePerSubscriptionInMsg: 28,
  dispatchThrottlingRatePerSubscriptionInByte: 29,
  dispatchThrottlingRatePerReplicatorInMsg: 30,
  dispatchThrottlingRatePerReplicatorInByte: 31,
  maxPublishRatePerTopicInMessages: 32,
  maxPublishRatePerTopicInBytes: 33,
  subscribeThrottlingRatePerConsumer: 34,
  subscribeRatePeriodPerConsumerInSecond: 35,
  brokerDeduplicationEnabled: true,
};

const rate = (messages, bytes) => ({
  dispatchThrottlingRateInMsg: messages,
  dispatchThrottlingRateInByte: bytes,
  ratePeriodInSecond: 1,
  relativeToPublishRate: false,
});

/** For a policy of topics: the value that `SETTINGS` give it, its name in a loaded topic, and its name in a namespace. */
const INHERITED = {
  messageTTL: [11, "messageTtlSeconds"],
  retention: [{ retentionTimeInMinutes: 12, retentionSizeInMB: 13 }, "retention"],
  maxProducers: [14, "maxProducers", "maxProducersPerTopic"],
  maxConsumers: [15, "maxConsumers", "maxConsumersPerTopic"],
  maxConsumersPerSubscription: [16, "maxConsumersPerSubscription"],
  maxSubscriptionsPerTopic: [17, "maxSubscriptions"],
  maxUnackedMessagesOnConsumer: [18, "maxUnackedMessagesPerConsumer", "maxUnackedMessagesPerConsumer"],
  maxUnackedMessagesOnSubscription: [19, "maxUnackedMessagesPerSubscription", "maxUnackedMessagesPerSubscription"],
  subscriptionExpirationTime: [20, "subscriptionExpirationMinutes"],
  compactionThreshold: [21, "compactionThresholdBytes"],
  deduplicationSnapshotInterval: [22, "deduplicationSnapshotSeconds"],
  delayedDelivery: [{ active: true, tickTime: 23, maxDeliveryDelayInMillis: 24 }, "delayedDelivery"],
  inactiveTopicPolicies: [
    {
      inactiveTopicDeleteMode: "delete_when_no_subscriptions",
      maxInactiveDurationSeconds: 25,
      deleteWhileInactive: true,
    },
    "inactiveTopics",
  ],
  dispatchRate: [rate(26, 27), "dispatchRate"],
  subscriptionDispatchRate: [rate(28, 29), "subscriptionDispatchRate"],
  replicatorDispatchRate: [rate(30, 31), "replicatorDispatchRate"],
  publishRate: [{ publishThrottlingRateInMsg: 32, publishThrottlingRateInByte: 33 }, "publishRate"],
  subscribeRate: [{ subscribeThrottlingRatePerConsumer: 34, ratePeriodInSecond: 35 }, "subscribeRate"],
  deduplicationEnabled: [true, "deduplicationEnabled", "deduplication"],
};

/** Pulsar ignores `applied=true` for these policies. */
const NEVER_APPLIED = [
  ...["maxConsumersPerSubscription", "maxSubscriptionsPerTopic", "deduplicationSnapshotInterval", "publishRate"],
];

let fixture: AdminFixture;
let admin: PulsarAdmin;
let namespaces = 0;
beforeAll(async () => {
  fixture = await startAdminFixture(SETTINGS);
  admin = new PulsarAdmin({ serviceUrl: fixture.cluster.adminUrl, runtime: fixture.runtime });
});
afterAll(() => fixture.close());

/** Calls `getPolicy`, `setPolicy` or `removePolicy`, or the method that a backlog quota has instead. */
async function call(verb, topic, level, policy, ...value) {
  const options = level === "namespace" ? {} : { isGlobal: level === "global" };
  const [owners, owner] = level === "namespace" ? [admin.namespaces, namespaceOf(topic)] : [admin.topics, topic];
  const [name, subscription] = policy.split(" of ");
  if (subscription !== undefined)
    return admin.subscriptions[`${verb}Policy`](topic, subscription, name, ...value, options);
  if (!QUOTAS.includes(policy)) return owners[`${verb}Policy`](owner, policy, ...value, options);
  if (verb !== "get") return owners[`${verb}BacklogQuota`](owner, ...value, policy, options);
  const { limit, ...quota } = (await owners.backlogQuotas(owner, options))[policy] ?? {};
  return limit === undefined ? undefined : quota;
}

const namespaceOf = (topic) => topic.slice(0, topic.lastIndexOf("/"));
const tableOf = async (names, read) =>
  Object.fromEntries(await Promise.all(names.map(async (name) => [name, await read(name)])));

async function expectLevel(topic, level, stored) {
  expect(await tableOf(LEVELS[level], (policy) => call("get", topic, level, policy)), level).toEqual(
    await tableOf(LEVELS[level], (policy) => stored[policy] ?? UNSET[policy]),
  );
}

/** Returns what a topic inherits from some levels. A rate that limits nothing counts as not set, as in Pulsar. */
function inherited(policy, own, namespace) {
  const [ofBroker, , inNamespace = policy] = INHERITED[policy];
  const counts = (value) =>
    policy.endsWith("Rate")
      ? Object.entries(value ?? {}).some(([field, limit]) => field.includes("Throttling") && limit > 0)
      : value !== undefined;
  return [own, namespace[inNamespace]].find(counts) ?? ofBroker;
}

async function expectInEffect(topic, { namespace, global, local }) {
  const applied = (policy) => fixture.ask("GET", `persistent/${topic}/${policy}?applied=true`);
  const reported = Object.keys(INHERITED).filter((policy) => !NEVER_APPLIED.includes(policy));
  expect(await tableOf(reported, applied), "applied").toEqual(
    await tableOf(reported, (policy) => local[policy] ?? inherited(policy, undefined, namespace)),
  );

  await fixture.runtime.clock.settle();
  const { policies } = fixture.cluster.brokers[0].topics.get(`persistent://${topic}`);
  const own = { ...global, ...local };
  const { persistence, autoSubscriptionCreation, subscriptionTypesEnabled, ...merged } = { ...namespace, ...own };
  const markDeleteRate = persistence?.managedLedgerMaxMarkDeleteRate ?? -1;
  expect(policies).toMatchObject({
    ...Object.fromEntries(
      Object.entries(INHERITED).map(([policy, [, name]]) => [name, inherited(policy, own[policy], namespace)]),
    ),
    ensembleSize: persistence?.bookkeeperEnsemble ?? 3,
    writeQuorum: persistence?.bookkeeperWriteQuorum ?? 3,
    ackQuorum: persistence?.bookkeeperAckQuorum ?? 2,
    markDeleteRate: markDeleteRate < 0 ? 1 : markDeleteRate,
    autoSubscriptionCreation: autoSubscriptionCreation?.allowAutoSubscriptionCreation ?? true,
    subscriptionTypes: subscriptionTypesEnabled ?? ["Exclusive", "Shared", "Failover", "Key_Shared"],
    schemaCompatibility:
      merged.schemaCompatibilityStrategy ?? OLDER_STRATEGIES[merged.schemaAutoUpdateCompatibilityStrategy],
    schemaValidationEnforced: merged.schemaValidationEnforced,
    autoUpdateSchema: merged.isAllowAutoUpdateSchema,
    encryptionRequired: merged.encryptionRequired,
    maxTopicsPerNamespace: merged.maxTopicsPerNamespace ?? 0,
    maxMessageSize: merged.maxMessageSize || fixture.cluster.admin.settings.maxMessageSize,
    backlogQuotas: Object.fromEntries(QUOTAS.flatMap((type) => (merged[type] ? [[type, merged[type]]] : []))),
  });
}

const policiesOf = (level, parts) =>
  fc.record(Object.fromEntries(LEVELS[level].map((policy) => [policy, valuesOf(policy, parts)])));

/** All policies of some levels, in any order. */
function inAnyOrder(...levels) {
  const all = levels.flatMap((level) => LEVELS[level].map((policy) => [level, policy]));
  return fc.shuffledSubarray(all, { minLength: all.length });
}

it.each([
  ["the topic", { namespace: ON, global: ANY, local: OFF }],
  ["the namespace", { namespace: OFF }],
])("reads each policy as it was set or removed, and inherits the others, if %s turns them off", async (_, parts) => {
  const levels = Object.keys(parts);
  const values = fc.record(Object.fromEntries(levels.map((level) => [level, policiesOf(level, parts[level])])));
  const property = fc.property(values, inAnyOrder(...levels), async (given, order) => {
    const topic = `public/n${namespaces++}/t`;
    await admin.namespaces.create(namespaceOf(topic));
    await admin.topics.create(topic);
    const stored = { namespace: {}, global: {}, local: {} };
    for (const [level, policy] of order) {
      await call("set", topic, level, policy, given[level][policy]);
      stored[level][policy] = given[level][policy];
    }
    for (const level of levels) await expectLevel(topic, level, stored[level]);
    await expectInEffect(topic, stored);

    // Each level loses its policies in two halves, and the level below it then shows through.
    for (const level of levels.toReversed()) {
      const removable = order.filter(([of, policy]) => of === level && canRemove(level, policy));
      for (const half of [removable.splice(0, removable.length / 2), removable]) {
        for (const [, policy] of half) {
          await call("remove", topic, level, policy);
          delete stored[level][policy];
        }
        await expectLevel(topic, level, stored[level]);
      }
      await expectInEffect(topic, stored);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 1, endOnFailure: true });
});

it("seeds a namespace from the policies of another one, and a topic from the names of its policies", async () => {
  const property = fc.property(policiesOf("namespace", ANY), policiesOf("local", ANY), async (shared, own) => {
    const [source, copy] = [`public/n${namespaces++}`, `public/n${namespaces++}`];
    await admin.namespaces.create(source);
    for (const policy of OF_NAMESPACES) await call("set", `${source}/t`, "namespace", policy, shared[policy]);
    const seedable = policyNames("topic").filter((name) => name in own && !name.startsWith("dispatcherPause"));
    const policies = await tableOf(seedable, (name) => own[name]);
    await fixture.cluster.seed([
      { namespace: copy, policies: await admin.namespaces.get(source) },
      { topic: `${copy}/t`, policies },
    ]);
    await expectLevel(`${copy}/t`, "namespace", shared);
    await expectLevel(`${copy}/t`, "local", policies);
  });
  await fc.assert(property, { seed: 1, numRuns: 1, endOnFailure: true });
});
