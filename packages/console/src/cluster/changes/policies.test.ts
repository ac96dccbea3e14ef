// Changes each policy in a model of the admin API, and reads it back.
import { parseTopic } from "@pulsewire/workbench/topics/topic-name";
import { expect, onTestFinished, test, vi } from "vitest";
import { INCOMPLETE } from "../access/use-preview.ts";
import { appliedPolicy, changePolicy, readPolicies } from "./policies.ts";
import { mistakeInPolicy } from "./policy-rules.ts";

const NAMESPACE = { namespace: "a/b" };
const TOPIC = { ...NAMESPACE, topic: parseTopic("a/b/t") };
const retention = (retentionTimeInMinutes, retentionSizeInMB) => ({ retentionTimeInMinutes, retentionSizeInMB });
const quota = (limitSize, limitTime, policy = "producer_exception") => ({ limitSize, limitTime, policy });

/** The policies of a topic arrive a second after their change, as they do through a system topic. */
function clusterWith(settings = {}) {
  const stored = {};
  const setters = (store) => ({
    setPolicy: async (owner, name, value) => store(`${owner} ${name}`, value),
    removePolicy: async (owner, name) => store(`${owner} ${name}`, undefined),
    setBacklogQuota: async (owner, value, type) => store(`${owner} ${type}`, value),
    removeBacklogQuota: async (owner, type) => store(`${owner} ${type}`, undefined),
  });
  const store = (key, value) => void Object.assign(stored, { [key]: structuredClone(value) });
  const quotasOf = (owner) => ({
    destination_storage: stored[`${owner} destination_storage`],
    message_age: stored[`${owner} message_age`],
  });
  const topics = {
    ...setters((key, value) => void setTimeout(() => store(key, value), 1000)),
    getPolicy: async (owner, name, { isGlobal }) => stored[`${isGlobal ? "global" : owner} ${name}`] ?? null,
    backlogQuotas: async (owner, { isGlobal }) => quotasOf(isGlobal ? "global" : owner),
  };
  const get = async (owner) => ({
    retention_policies: stored[`${owner} retention`] ?? null,
    message_ttl_in_seconds: stored[`${owner} messageTTL`] ?? null,
    deduplicationEnabled: stored[`${owner} deduplication`] ?? null,
    backlog_quota_map: quotasOf(owner),
  });
  return {
    stored,
    admin: { topics, namespaces: { ...setters(store), get }, brokers: { runtimeConfiguration: async () => settings } },
  };
}

/** The command, the name in the admin API of topics, and values with their options. */
const POLICIES = {
  retention: [
    "retention",
    "retention",
    [retention(5, -1), "--time=5m --size=-1"],
    [retention(5, 7), "--time=5m --size=7M"],
  ],
  ttl: ["message-ttl", "messageTTL", [1, "--ttl=1s"], [0, "--ttl=0"]],
  deduplication: ["deduplication", "deduplicationEnabled", [true, "--enable"], [false, "--disable"]],
  sizeQuota: [
    "backlog-quota --type=destination_storage",
    "destination_storage",
    [quota(9, -1), "--limit=9 --policy=producer_exception"],
  ],
  ageQuota: [
    "backlog-quota --type=message_age",
    "message_age",
    [quota(-1, 9), "--limitTime=9s --policy=producer_exception"],
  ],
};

test("reads each change back at its level only, once it has arrived, and prints its command", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => vi.useRealTimers());
  const cluster = clusterWith();
  const runs = Object.entries(POLICIES).flatMap(([policy, [command, name, ...values]]) =>
    [NAMESPACE, TOPIC].map(async (scope) => {
      const cluster = clusterWith();
      const [level, group, owner] = scope.topic
        ? ["topic", "topicPolicies", scope.topic.name]
        : ["namespace", "namespaces", "a/b"];
      if (scope.topic) cluster.stored[`global ${name}`] = "global value";
      const global = scope.topic ? { [policy]: "global value" } : {};
      const inherited = scope.topic ? { level: "global", value: "global value" } : { level: "broker" };
      for (const [value, options] of [...values, []]) {
        const change = changePolicy(scope, policy, value);
        const words = options
          ? `set-${command} ${scope.topic ? options : options.replace("--ttl", "--messageTTL")}`
          : `remove-${command}`;
        expect(change.command).toEqual(`admin ${group} ${words} ${owner}`.split(" "));
        await change.run(cluster);
        const levels = await readPolicies(cluster, scope);
        expect(levels).toEqual({
          topic: {},
          namespace: {},
          [level]: { [policy]: value },
          global,
          broker: {},
          lacksTopicPolicies: false,
        });
        expect([appliedPolicy(levels, policy), appliedPolicy(levels, policy, level)]).toEqual([
          options ? { level, value } : inherited,
          inherited,
        ]);
      }
    }),
  );
  cluster.admin.topics.setPolicy = async () => undefined;
  const lost = expect(changePolicy(TOPIC, "ttl", 1).run(cluster)).rejects.toThrow("does not report it yet");
  await Promise.all([...runs, lost, vi.advanceTimersByTimeAsync(10_000)]);
});

test("reads the defaults of the brokers, also where topics have no policies", async () => {
  const settings = {
    ...{ ttlDurationDefaultInSeconds: "3", brokerDeduplicationEnabled: "true" },
    ...{ defaultRetentionTimeInMinutes: "4", defaultRetentionSizeInMB: "5" },
  };
  for (const [own, expected] of [
    [{}, quota(-1, -1, "producer_request_hold")],
    [{ LimitGB: "0", LimitBytes: "6", LimitSecond: "7", RetentionPolicy: "producer_exception" }, quota(6, 7)],
    [{ LimitGB: "0.1", LimitBytes: "6" }, quota(107_374_182, -1, "producer_request_hold")],
  ]) {
    const quotas = Object.entries(own).map(([name, text]) => [`backlogQuotaDefault${name}`, text]);
    const cluster = clusterWith({ ...settings, ...Object.fromEntries(quotas) });
    cluster.admin.topics.getPolicy = () => Promise.reject({ status: 405 });
    const broker = { retention: retention(4, 5), ttl: 3, deduplication: true, sizeQuota: expected, ageQuota: expected };
    expect(await readPolicies(cluster, TOPIC)).toEqual({
      topic: {},
      global: {},
      namespace: {},
      broker,
      lacksTopicPolicies: true,
    });
    cluster.admin.topics.getPolicy = () => Promise.reject({ status: 500 });
    await expect(readPolicies(cluster, TOPIC)).rejects.toEqual({ status: 500 });
  }
});

const NONE = { topic: {}, global: {}, namespace: {}, broker: {} };

test("accepts each value up to its limit", () => {
  for (const [policy, largest, beyond, mistake] of [
    ["ttl", 2 ** 31 - 1, 2 ** 31, "too long"],
    ["ttl", 0, Number.NaN, INCOMPLETE],
    ["ageQuota", quota(-1, 2 ** 31 - 1), quota(-1, 2 ** 31), "too long"],
    ["sizeQuota", quota(2 ** 53 - 1, -1), quota(2 ** 53, -1), "too large"],
    ["sizeQuota", quota(0, -1), quota(Number.NaN, -1), INCOMPLETE],
    ["retention", retention(35_791_394, 1), retention(35_791_395, 1), "too long"],
    ["retention", retention(1, 2 ** 33 - 1), retention(1, 2 ** 33), "too large"],
    ["retention", retention(0, 0), retention(0, 1), "Only one limit is 0"],
  ]) {
    const found = [largest, beyond].map((value) => mistakeInPolicy(TOPIC, NONE, policy, value));
    expect(found).toEqual([undefined, expect.stringContaining(mistake)]);
  }
});

test("compares a quota with the retention, whichever of them changes, where Pulsar does", () => {
  const [found, expected] = [[], []];
  for (const scope of [NAMESPACE, TOPIC])
    for (const level of scope.topic ? Object.keys(NONE) : ["namespace", "broker"])
      for (const name of ["sizeQuota", "ageQuota"])
        for (const below of [0, 1]) {
          const values = { retention: retention(2, 3), [name]: quota(3 * 2 ** 20 - below, 120 - below), ttl: 1 };
          for (const [policy, value] of Object.entries(values)) {
            const levels = { ...NONE, [level]: { ...values, [policy]: undefined } };
            const isCompared =
              /topic|namespace/.test(level) && policy !== "ttl" && (scope.topic || name === "sizeQuota");
            found.push(mistakeInPolicy(scope, levels, policy, value)?.match(/backlog's (\w+)/)[1]);
            expected.push(isCompared && below === 0 ? name.replace("Quota", "") : undefined);
          }
        }
  expect(found).toEqual(expected);
});
