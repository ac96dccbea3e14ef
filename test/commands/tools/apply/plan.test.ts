// The rules of a plan. The long tests beside this file run the whole command, with modules and schemas.
import { defineSubscription, defineTopic, MessageId, PulsarError } from "@pulsewire/client";
import { adminPath, subscriptionAdminPath } from "@pulsewire/protocol/rest-paths";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startClusters } from "@pulsewire/server/regions";
import { startTestCluster } from "@pulsewire/server/testing";
import { wantedTopics } from "@pulsewire/workbench/definitions/wanted-topics";
import { describe, expect, it, vi } from "vitest";
import * as rules from "../../../../packages/server/src/cli/schema-rules.ts";
import { carryOut } from "../../../../packages/tools/src/apply/carry-out.ts";
import { ClusterView } from "../../../../packages/tools/src/apply/cluster-view.ts";
import { converge } from "../../../../packages/tools/src/apply/converge.ts";
import { planOf } from "../../../../packages/tools/src/apply/plan.ts";
import { planLines } from "../../../../packages/tools/src/apply/plan-text.ts";
import { needsConfirmation, plannedCluster } from "../../../../packages/tools/src/apply/steps.ts";
import { fromFlags } from "../../../../packages/tools/src/target/sources.ts";
import { targetOf } from "../../../../packages/tools/src/target/target.ts";
import { colorsFor } from "../../../../packages/tools/src/terminal/colors.ts";

const full = (name) => `persistent://public/default/${name}`;
const kept = (minutes, megabytes = -1) => ({ retentionTimeInMinutes: minutes, retentionSizeInMB: megabytes });
const idle = (deleteWhileInactive, maxInactiveDurationSeconds = 600, mode = "no_subscriptions") => ({
  deleteWhileInactive,
  maxInactiveDurationSeconds,
  inactiveTopicDeleteMode: `delete_when_${mode}`,
});
const orders = (setup) => defineTopic("orders", { setup });
const subscribed = (topic, subscription, options = {}) => defineSubscription({ topic, subscription, ...options });
const letters = (maxRedeliverCount, more = {}) => ({ deadLetterPolicy: { maxRedeliverCount, ...more } });

async function start(options = {}) {
  const t = await startTestCluster({ network: "memory", ...options });
  const cluster = plannedCluster(targetOf([fromFlags({ adminUrl: t.adminUrl })]), t.clientOptions.runtime, rules);
  /** @param modules The definitions of one module, or those of several by their marks. */
  const plan = (modules, references = []) => {
    const all = Object.entries(Array.isArray(modules) ? { "shop:topics.ts": modules } : modules);
    const topics = wantedTopics(all.map(([module, exports]) => ({ module, exports })));
    return planOf({ topics, references, marks: new Map(all.map(([name]) => [name, name])) }, cluster);
  };
  return {
    t,
    cluster,
    plan,
    /** Returns the causes of the conflicts, and the steps. Those that need a confirmation start with `!`. */
    async summary(modules) {
      const { steps, conflicts } = await plan(modules);
      const texts = steps.map((step) => `${needsConfirmation(step) ? "!" : ""}${step.policy ?? step.action}`);
      return conflicts.length > 0 ? conflicts.map(({ cause }) => cause) : texts;
    },
    text: async (...args) => planLines(await plan(...args), colorsFor({})).join("\n"),
    apply: async (modules) => expect(await carryOut((await plan(modules)).steps, cluster, () => undefined)).toEqual([]),
    /** Stores one batch for each text, only in the last of three partitions. */
    async fill(...texts) {
      await t.admin.topics.createPartitioned("orders", 3);
      await t.admin.subscriptions.create("orders", "audit");
      for (const text of texts) await t.client.send("orders-partition-2", text);
    },
    properties: async (topic, name) => (await t.admin.topics.stats(topic)).subscriptions[name].subscriptionProperties,
    [Symbol.asyncDispose]: () => t[Symbol.asyncDispose](),
  };
}

it("sets a retention before a TTL, and asks nothing on a topic without messages", async () => {
  await using s = await start();
  const module = [subscribed(orders({ policies: { messageTTL: 5, retention: kept(60) } }), "billing")];
  expect(await s.summary(module)).toEqual([
    "create-topic",
    "deduplicationEnabled",
    "retention",
    "messageTTL",
    "create-subscription",
  ]);
  await s.fill();
  await s.t.admin.namespaces.setPolicy("public/default", "retention", kept(-1));
  expect(await s.summary(module)).toEqual(["retention", "messageTTL", "create-subscription"]);
  await s.t.client.send("orders-partition-1", "apples");
  expect(await s.summary(module)).toEqual(["!retention", "!messageTTL", "!create-subscription"]);
});

it("only marks what the option topics has created, and has a conflict for other partitions", async () => {
  const module = [subscribed(orders({ partitions: 2, policies: { retention: kept(60) } }), "billing")];
  await using s = await start({ topics: module });
  expect(await s.summary(module)).toEqual(["mark-subscription"]);
  expect(await s.summary([orders({})])).toEqual([]);
  expect(await s.summary([orders({ partitions: 4, policies: { messageTTL: 5 } })])).toEqual(["partitions"]);
});

it("creates neither a tenant, nor a topic without setup", async () => {
  await using s = await start();
  const module = [defineTopic("shop/eu/orders", { setup: {} }), defineTopic("foreign")];
  expect(await s.summary(module)).toEqual(["missing-tenant", "missing-topic"]);
});

describe("the question", () => {
  const CHANGES = [
    ["retention", kept(60), [kept(61), kept(-1)], [kept(59), kept(61, 100), kept(0, 0)]],
    ["retention", kept(-1, 100), [kept(-1, 101), kept(-1)], [kept(99_999, 101), kept(-1, 99)]],
    ["retention", kept(0, 0), [kept(1, 1)], []],
    ["messageTTL", 600, [601, 0], [599]],
    ["messageTTL", 0, [], [99_999]],
    ["deduplicationEnabled", false, [], [true]],
    ["deduplicationEnabled", true, [false], []],
    ["compactionThreshold", 0, [1000], []],
    ["inactiveTopicPolicies", idle(false), [idle(false, 1)], [idle(true, 9999)]],
    [
      "inactiveTopicPolicies",
      idle(true),
      [idle(false), idle(true, 601)],
      [idle(true, 599), idle(true, 600, "subscriptions_caught_up")],
    ],
  ];

  it.each(["local", "global", "namespace"])("compares a policy with the %s value in effect", async (level) => {
    await using s = await start();
    await s.fill("a");
    for (const [policy, now, harmless, harmful] of CHANGES) {
      const query = { isGlobal: level === "global", ...(policy === "messageTTL" && { messageTTL: now }) };
      if (level === "namespace")
        await s.t.admin.namespaces.setPolicy("public/default", policy.replace("Enabled", ""), now);
      else await s.t.admin.request("POST", `${adminPath(full("orders"))}/${policy}`, { query, body: now });
      for (const value of [...harmless, ...harmful]) {
        const step = `${harmful.includes(value) ? "!" : ""}${policy}`;
        const change = `${JSON.stringify(now)} to ${JSON.stringify(value)}`;
        expect(await s.summary([orders({ policies: { [policy]: value } })]), change).toEqual([step]);
      }
    }
  });

  it("counts what a shorter TTL or retention drops at once", async () => {
    await using s = await start({ clock: "virtual" });
    await s.fill("a", "b");
    await s.t.admin.subscriptions.create("orders", "mail", "earliest");
    await s.t.admin.topics.setPolicy("orders", "retention", kept(-1));
    await s.t.time.advance(120_000);
    await s.t.client.send("orders-partition-0", "c");
    const module = [orders({ policies: { messageTTL: 60, retention: kept(1) } })];
    expect(await s.text(module)).toMatch(/acknowledged messages: 0 entries.*unacknowledged messages: 4 entries at/s);
    for (const name of ["audit", "mail"]) await s.t.admin.subscriptions.skipAll("orders", name);
    expect(await s.text(module)).toMatch(/acknowledged messages: up to 2 entries.*unacknowledged messages: 0 entr/s);
  });

  it.each([
    ["subscription", "news", (admin) => admin.subscriptions.delete("orders", "news")],
    ["policy", "deduplicationEnabled", (admin) => admin.topics.removePolicy("orders", "deduplicationEnabled")],
  ])("does not cover another %s of the topic that only a later plan has", async (_, name, remove) => {
    await using s = await start();
    await s.fill("a");
    const deduplicated = { deduplicationEnabled: true };
    await s.apply([subscribed(orders({ policies: deduplicated }), "news")]);
    const topic = orders({ policies: { ...deduplicated, messageTTL: 3600 } });
    const plan = () => s.plan([subscribed(topic, "mail"), subscribed(topic, "news")]);
    const risky = ({ steps }) => steps.filter(needsConfirmation).map((step) => step.policy ?? step.subscription.name);
    const confirmed = await plan();
    expect(risky(confirmed)).toEqual(["messageTTL", "mail"]);
    await remove(s.t.admin);
    const { random } = s.t.clientOptions.runtime;
    const { end } = await converge(confirmed, { cluster: s.cluster, random, confirmsAll: false, plan });
    expect([end, risky(await plan())]).toEqual(["unconfirmed", [name]]);
  });
});

describe("marks", () => {
  it("marks each partition, keeps the other properties, and leaves the client's subscriptions alone", async () => {
    await using s = await start();
    await s.fill();
    const body = { team: "finance", "pulsewire.owner": "other", "pulsewire.retryTopic": "gone" };
    await s.t.admin.request("PUT", `${subscriptionAdminPath(full("orders-partition-1"), "audit")}/properties`, {
      body,
    });
    const module = [
      subscribed("orders", "audit", letters(1)),
      subscribed("orders", "mail", { subscriptionProperties: { a: "b" } }),
    ];
    await s.apply({ first: module, second: [module[0]] });
    expect(await s.properties("orders-partition-0", "audit")).toEqual({ "pulsewire.owner": "second" });
    expect(await s.properties("orders-partition-1", "audit")).toEqual({ team: "finance", "pulsewire.owner": "second" });
    expect(await s.properties("orders-partition-2", "mail")).toEqual({ a: "b", "pulsewire.owner": "first" });
    expect(await s.properties("orders-audit-RETRY", "audit")).toEqual({});
    expect(await s.summary({ first: module, second: [module[0]] })).toEqual([]);
  });

  it("names the subscriptions that have a mark of this run and no definition", async () => {
    await using s = await start();
    await s.fill();
    const retrying = { type: "Shared", retryEnable: true, ...letters(1, { retryLetterTopic: "again" }) };
    const [plain, moved] = [subscribed("orders", "plain"), subscribed("orders", "moved")];
    await s.apply({
      mail: [subscribed("orders", "my mail", letters(1)), subscribed("orders", "sms", retrying), plain, moved],
    });
    await s.apply({ books: [subscribed("orders", "books")] });
    for (const partition of [0, 2, 2]) await s.t.client.send(`orders-partition-${partition}`, "a");
    await s.t.client.send("again", "retry");
    const { leftovers } = await s.plan({ mail: [defineTopic("orders")], new: [moved] });
    const unsubscribe = (topic, name) =>
      `pulsewire admin --admin-url ${s.t.adminUrl} topics unsubscribe ${topic} --subscription ${name}`;
    expect(
      Object.fromEntries(leftovers.map(({ subscription, backlog, command }) => [subscription, [backlog, command]])),
    ).toEqual({
      "my mail": [3, `${unsubscribe("orders", "'my mail'")} && ${unsubscribe("'orders-my mail-RETRY'", "'my mail'")}`],
      sms: [4, `${unsubscribe("orders", "sms")} && ${unsubscribe("again", "sms")}`],
      plain: [3, unsubscribe("orders", "plain")],
    });
  });

  it("keeps the subscription of a retry topic that another topic still uses", async () => {
    await using s = await start();
    const [a, b] = ["a", "b"].map((name) => defineTopic(name, { setup: {} }));
    const worker = (topics) => defineSubscription({ topics, subscription: "s", type: "Shared", retryEnable: true });
    await s.apply([worker([a, b])]);
    const { leftovers } = await s.plan([worker([a]), b]);
    expect(leftovers.map(({ command }) => command.replace(/.* topics /, ""))).toEqual([
      "unsubscribe b --subscription s",
    ]);
  });
});

describe("a subscription whose consumers could not work", () => {
  it.each([
    ["mail", { type: "Shared", readCompacted: true }],
    ["mail", { type: "Key_Shared", readCompacted: true }],
    ["pulsar.dedup", {}],
    ["pulsar.repl.east", {}],
  ])("is a conflict with the name %s and %j", async (name, options) => {
    await using s = await start();
    const subscription = subscribed(orders({}), name, options);
    expect(await s.summary([subscription])).toEqual(["subscription"]);
    await expect(s.t.client.subscribe(subscription)).rejects.toThrow();
  });

  it("is a conflict if the brokers, the namespace or the topic forbid its type", async () => {
    await using s = await start({ settings: { subscriptionTypesEnabled: "Exclusive,Shared" } });
    const allowed = async () => {
      const types = [];
      for (const type of ["Exclusive", "Failover", "Shared", "Key_Shared"])
        if ((await s.plan([subscribed(orders({}), "mail", { type })])).conflicts.length === 0) types.push(type);
      return types;
    };
    expect(await allowed()).toEqual(["Exclusive", "Shared"]);
    await s.t.admin.namespaces.setPolicy("public/default", "subscriptionTypesEnabled", ["Exclusive", "Failover"]);
    await s.fill();
    await s.t.admin.topics.setPolicy("orders", "messageTTL", 0);
    expect(await allowed()).toEqual(["Exclusive", "Failover"]);
    await s.t.admin.topics.setPolicy("orders", "subscriptionTypesEnabled", ["Key_Shared"]);
    expect(await allowed()).toEqual(["Key_Shared"]);
  });

  it("is a conflict if only its retry topic forbids its type", async () => {
    await using s = await start({ clock: "virtual" });
    const allowed = { mail: ["Exclusive", "Failover"], sms: ["Shared"] };
    const module = [orders({})];
    for (const [name, types] of Object.entries(allowed)) {
      await s.t.admin.topics.create(`orders-${name}-RETRY`);
      await s.t.admin.topics.setPolicy(`orders-${name}-RETRY`, "subscriptionTypesEnabled", types);
      module.push(subscribed("orders", name, { type: "Shared", retryEnable: true }));
    }
    expect((await s.plan(module)).conflicts.map(({ message }) => message)).toEqual([
      expect.stringMatching(/of mail cannot connect.*orders-mail-RETRY allows only the types Exclusive, Failover/),
    ]);
  });

  it.each([
    [false, { ...letters(3), negativeAckRedeliveryDelayMs: 199_999 }],
    [true, { ...letters(3), negativeAckRedeliveryDelayMs: 200_000 }],
    [false, { ...letters(3), negativeAckRedeliveryBackoff: (count) => 100_000 * 1.5 ** count }],
    [true, { ...letters(3), negativeAckRedeliveryBackoff: (count) => 100_000 * 2 ** count }],
    [true, { ...letters(2 ** 31 - 1), negativeAckRedeliveryDelayMs: 1 }],
    [false, { negativeAckRedeliveryDelayMs: 9_999_999 }],
    [false, { type: "Shared", retryEnable: true }],
    [true, { type: "Key_Shared", retryEnable: true }],
  ])("has a conflict (%s) with a TTL of 10 minutes and %j", async (isConflict, options) => {
    await using s = await start();
    const causes = async (topic) =>
      (await s.plan([subscribed(topic, "s", options)])).conflicts.map(({ cause }) => cause);
    expect(await causes(orders({ policies: { messageTTL: 600 } }))).toEqual(isConflict ? ["ttl"] : []);
    await s.t.admin.namespaces.setPolicy("public/default", "messageTTL", 600);
    expect(await causes(orders({}))).toEqual(isConflict ? ["ttl"] : []);
    expect(await causes(orders({ policies: { messageTTL: 0 } }))).toEqual([]);
  });

  it.each([
    ["Exclusive", 120],
    ["Key_Shared", 120],
    ["Shared", 180],
  ])("expects the dead letter of a worker on %s after %i s, when it is stored", async (type, seconds) => {
    await using s = await start({ clock: "virtual" });
    const billing = (messageTTL) => subscribed(orders({ policies: { messageTTL } }), "s", { type, ...letters(2) });
    expect(await s.summary([billing(seconds)])).toEqual(["ttl"]);
    expect(await s.summary([billing(seconds + 10)])).not.toContain("ttl");
    await s.apply([billing(seconds + 10)]);

    const consumer = await s.t.client.subscribe(billing(seconds + 10));
    void consumer.run(() => Promise.reject(new Error("No stock")), { onError: () => undefined });
    await s.t.client.send("orders", "first");
    await s.t.time.advance((seconds - 5) * 1000);
    expect(await s.t.messages("orders-s-DLQ")).toHaveLength(0);
    await s.t.time.advance(10_000);
    expect(await s.t.messages("orders-s-DLQ")).toHaveLength(1);
  });
});

describe("letter topics", () => {
  const zeroed = ({ steps }) =>
    steps.flatMap(({ topic, policy, value, inEffect }) =>
      value === 0 ? `${topic.slice(full("").length)} ${policy} ${inEffect.value}` : [],
    );

  it("inherit no TTL and no expiry of subscriptions, unless a setup declares one", async () => {
    await using s = await start({ settings: { subscriptionExpirationTimeMinutes: 90 } });
    await s.t.admin.namespaces.setPolicy("public/default", "messageTTL", 3600);
    const module = [
      subscribed(orders({}), "a", letters(1)),
      subscribed("orders", "b", { type: "Shared", retryEnable: true }),
      defineTopic("orders-b-DLQ", { setup: { policies: { messageTTL: 77 } } }),
    ];
    const expiring = ["a-DLQ", "a-RETRY", "b-DLQ", "b-RETRY"].map(
      (name) => `orders-${name} subscriptionExpirationTime 90`,
    );
    const aging = ["a-DLQ", "a-RETRY", "b-RETRY"].map((name) => `orders-${name} messageTTL 3600`);
    expect(zeroed(await s.plan(module)).sort()).toEqual([...expiring, ...aging].sort());
    await s.apply(module);
    await s.t.admin.topics.setPolicy("orders-a-DLQ", "messageTTL", 55);
    await s.t.admin.topics.removePolicy("orders-a-RETRY", "messageTTL");
    expect(zeroed(await s.plan(module))).toEqual(["orders-a-RETRY messageTTL 3600"]);
  });

  it("follow the policies of their own namespace", async () => {
    await using s = await start({ clock: "virtual" });
    const module = [];
    for (const [name, ttl] of Object.entries({ forever: 0, hourly: 3600, daily: 86_400 })) {
      await s.t.admin.namespaces.create(`public/${name}`);
      await s.t.admin.namespaces.setPolicy(`public/${name}`, "messageTTL", ttl);
      module.push(subscribed(defineTopic(`public/${name}/orders`, { setup: {} }), "a", letters(1)));
    }
    const steps = (await s.plan(module)).steps.filter(({ policy }) => policy === "messageTTL");
    expect(Object.fromEntries(steps.map(({ topic, inEffect }) => [topic, inEffect.value]))).toEqual({
      "persistent://public/hourly/orders-a-RETRY": 3600,
      "persistent://public/hourly/orders-a-DLQ": 3600,
      "persistent://public/daily/orders-a-RETRY": 86_400,
      "persistent://public/daily/orders-a-DLQ": 86_400,
    });
  });

  it("get a warning on a cluster without topic policies", async () => {
    await using s = await start({ settings: { topicLevelPoliciesEnabled: false, ttlDurationDefaultInSeconds: 3600 } });
    const plan = await s.plan([subscribed(orders({}), "a", letters(1))]);
    expect([zeroed(plan), plan.conflicts]).toEqual([[], []]);
    expect(plan.warnings.map(({ topic }) => topic)).toEqual(["orders", "orders-a-RETRY", "orders-a-DLQ"].map(full));
  });
});

describe("a topic with setup that nothing keeps", () => {
  const causes = async (s, ...module) => (await s.plan(module)).conflicts.map(({ cause }) => cause);

  it("is a conflict that shows the retention to write, whether it exists or not", async () => {
    await using s = await start();
    const module = [
      orders({ policies: { messageTTL: 60, compactionThreshold: 0 } }),
      defineTopic("other", { setup: {} }),
    ];
    expect(await s.text(module)).toMatch(
      /Conflict: orders .*\nConflict: other .*\n.*\n +setup: { policies: { retention: { retentionT/,
    );
    await s.t.admin.topics.createPartitioned("orders", 3);
    await using _reader = await s.t.client.createReader({ topic: "orders", startMessageId: MessageId.earliest });
    await s.t.admin.topics.setPolicy("orders", "retention", kept(0, 0));
    expect(await causes(s, ...module)).toEqual(["not-kept", "not-kept"]);
  });

  it("is accepted with a subscription, a retention, a retention of 0 or compaction in its definitions", async () => {
    await using s = await start();
    const policies = [{ retention: kept(60) }, { retention: kept(0, 0) }, { compactionThreshold: 1 }];
    const modules = [subscribed(orders({}), "s"), ...policies.map((own) => orders({ policies: own }))];
    for (const definition of modules) expect(await causes(s, definition)).toEqual([]);
    const dead = defineTopic("dead", { setup: {} });
    expect(
      await causes(s, dead, subscribed(orders({}), "s", letters(1, { deadLetterTopic: dead, keepLetters: false }))),
    ).toEqual([]);
  });

  it.each([
    ["a subscription", (admin) => admin.subscriptions.create("orders", "s")],
    ["its own retention", (admin) => admin.topics.setPolicy("orders", "retention", kept(5))],
    ["its own compaction", (admin) => admin.topics.setPolicy("orders", "compactionThreshold", 5)],
  ])("is accepted with %s on the cluster", async (_, prepare) => {
    await using s = await start();
    await s.t.admin.topics.createPartitioned("orders", 3);
    await prepare(s.t.admin);
    expect((await s.plan([orders({}), defineTopic("other", { setup: {} })])).conflicts).toMatchObject([
      { topic: full("other") },
    ]);
  });

  it.each([
    ["retention", kept(5), { defaultRetentionTimeInMinutes: 5, defaultRetentionSizeInMB: -1 }, kept(0, 0)],
    ["compactionThreshold", 5, { brokerServiceCompactionThresholdInBytes: 5 }, 0],
  ])("is accepted if a new topic will inherit a %s", async (policy, value, settings, none) => {
    await using s = await start();
    await s.t.admin.namespaces.setPolicy("public/default", policy, value);
    expect(await causes(s, orders({}))).toEqual([]);
    await using byBrokers = await start({ settings });
    expect(await causes(byBrokers, orders({}))).toEqual([]);
    await byBrokers.t.admin.namespaces.setPolicy("public/default", policy, none);
    expect(await causes(byBrokers, orders({}))).toEqual(["not-kept"]);
  });

  it("is a conflict if only some partitions have a subscription", async () => {
    await using s = await start();
    await s.t.admin.topics.createPartitioned("orders", 3);
    for (const index of [0, 2]) await s.t.admin.subscriptions.create(`orders-partition-${index}`, "s");
    expect(await causes(s, orders({}))).toEqual(["not-kept"]);
    await s.t.admin.topics.delete("orders-partition-1");
    expect(await causes(s, orders({}))).toEqual(["not-kept"]);
    expect(await causes(s, subscribed(orders({}), "s"))).toEqual([]);
  });

  it("can declare what it inherits on a cluster without topic policies", async () => {
    await using s = await start({ settings: { topicLevelPoliciesEnabled: false } });
    const declaring = (retention, deduplicationEnabled) => orders({ policies: { retention, deduplicationEnabled } });
    expect(await causes(s, orders({}))).toEqual(["not-kept"]);
    expect(await s.summary([declaring(kept(0, 0), false)])).toEqual(["create-topic"]);
    expect(await causes(s, declaring(kept(0, 0), true))).toEqual(["no-topic-policies"]);
    await s.t.admin.namespaces.setPolicy("public/default", "deduplication", true);
    await s.t.admin.namespaces.setPolicy("public/default", "retention", kept(5));
    expect(await causes(s, declaring(kept(5), true))).toEqual([]);
    expect(await causes(s, declaring(kept(0, 0), true))).toEqual(["no-topic-policies"]);
  });
});

describe("deduplication that is not declared", () => {
  const module = [subscribed(orders({}), "s")];
  const outcome = async (s, definitions = module) => {
    const { steps, warnings } = await s.plan(definitions);
    return [...steps.flatMap(({ policy }) => policy ?? []), ...warnings.map(({ cause }) => cause)];
  };

  it("is set on a new topic, and only advised for an existing one, even if that is empty", async () => {
    await using s = await start();
    expect(await outcome(s)).toEqual(["deduplicationEnabled"]);
    await s.t.admin.topics.create("orders");
    expect(await outcome(s)).toEqual(["deduplication"]);
    expect(await outcome(s, [subscribed("orders", "s")])).toEqual([]);
    await s.t.admin.namespaces.setPolicy("public/default", "deduplication", true);
    expect(await outcome(s)).toEqual([]);
    await s.t.admin.topics.setPolicy("orders", "deduplicationEnabled", false);
    expect(await outcome(s)).toEqual(["deduplication"]);
    expect(await outcome(s, [subscribed(orders({ policies: { deduplicationEnabled: false } }), "s")])).toEqual([]);
  });

  it("is left alone in a replicated namespace, also by a seed", async () => {
    await using clusters = await startClusters({ regions: ["east", "west"], replicatedNamespaces: ["public/default"] });
    const east = clusters.cluster("east");
    const cluster = plannedCluster(targetOf([fromFlags({ adminUrl: east.adminUrl })]), createNodeRuntime(), rules);
    const exports = [...module, subscribed(defineTopic("public/new/t", { setup: {} }), "s")];
    const topics = wantedTopics([{ module: "m", exports }]);
    const plan = () => planOf({ topics, references: [], marks: new Map() }, cluster);
    expect((await plan()).steps.filter(({ policy }) => policy)).toMatchObject([{ topic: "persistent://public/new/t" }]);
    await east.seedAll([], { skipExisting: true }, topics);
    const policies = topics.map(({ name }) => cluster.admin.topics.getPolicy(name, "deduplicationEnabled"));
    expect([await Promise.all(policies), (await plan()).warnings]).toEqual([[undefined, true], []]);
  });

  it("gets a warning on a cluster without topic policies, unless the topic inherits it", async () => {
    await using s = await start({ settings: { topicLevelPoliciesEnabled: false } });
    expect([await outcome(s), (await s.plan(module)).conflicts]).toEqual([["no-topic-policies"], []]);
    await s.t.admin.namespaces.setPolicy("public/default", "deduplication", true);
    expect(await outcome(s)).toEqual([]);
  });
});

it("offers more partitions only as far as that is safe", async () => {
  await using s = await start();
  const advice = (partitions, policies = {}) => s.text([orders({ partitions, policies })]);
  await s.fill();
  expect(await advice(2)).toMatch(/topics delete orders .*subscriptions audit/);
  await s.t.client.send("orders-partition-1", "a", { key: "k" });
  expect(await advice(2)).toMatch(/another name.*stay in the old topic/);
  expect(await advice(4)).toMatch(/update-partitioned-topic .*backlog is empty\.\n/);
  expect(await advice(4, { retention: kept(60) })).toContain("replay");
  expect(await advice(4, { compactionThreshold: 1000 })).not.toContain("update-partitioned-topic");
  await s.t.admin.namespaces.setPolicy("public/default", "compactionThreshold", 1_000_000);
  expect(await advice(4)).not.toContain("update-partitioned-topic");
});

it("says how the setup of another package differs, and changes nothing for it", async () => {
  await using s = await start();
  await s.apply([orders({ partitions: 2, policies: { retention: kept(600) } })]);
  const text = (setup) =>
    s.text(
      [defineTopic("orders")],
      [{ definition: orders(setup), module: "mail.ts", exportName: "orders", file: "a b/t.ts" }],
    );
  expect(await text({ partitions: 2, policies: { retention: kept(600) } })).toBe("");
  expect(await text({ policies: { retention: kept(60) } })).toMatch(
    /^Warning: .*also name 'a b\/t.ts'.*: 60,.*: 600,/s,
  );
  expect(await text({ partitions: 3 })).toMatch(/^Warning: .*has 2 partitions, and its setup has 3\.\n$/s);
  expect(await text({ policies: { later: 1 } })).toMatch(/^Warning: .*cannot compare.*later/s);
});

it("creates a replicated subscription, and keeps the reason of a refusal", async () => {
  await using s = await start();
  await s.fill();
  await s.t.admin.topics.setPolicy("orders", "maxSubscriptionsPerTopic", 2);
  const module = [subscribed("orders", "a", { replicateSubscriptionState: true }), subscribed("orders", "b")];
  const failures = await carryOut((await s.plan(module)).steps, s.cluster, () => undefined);
  expect(failures.map(({ step, error }) => [step.subscription.name, error.reason])).toEqual([
    ["b", expect.stringContaining("maximum number of subscriptions")],
  ]);
  expect((await s.t.admin.topics.stats("orders-partition-1")).subscriptions.a.isReplicated).toBe(true);
});

it.each([
  ["by-partition-k2", { partitions: 2 }, "cannot contain -partition-"],
  ["audit", { policies: { retention: kept(35_791_395) } }, "-1 means no limit"],
])("rejects the setup of %s, as Pulsar would", async (name, setup, reason) => {
  expect(() => wantedTopics([{ module: "t.ts", exports: { own: defineTopic(name, { setup }) } }])).toThrow(
    new RegExp(`^own in t.ts: .*${reason}`),
  );
});

it("takes a policy as unknown if the role may not read it, but fails on any other error", async () => {
  await using s = await start({ clock: "virtual" });
  await s.t.admin.topics.create("orders");
  const view = new ClusterView(s.cluster);
  await view.contents(full("orders"));
  const request = vi.spyOn(s.cluster.admin, "request");
  request.mockRejectedValue(new PulsarError("AuthorizationError", "denied"));
  expect(await view.inEffect(full("orders"), "messageTTL")).toEqual({ value: null, isInherited: true });
  request.mockRejectedValue(new PulsarError("ServiceNotReady", "the broker is starting"));
  await expect(view.inEffect(full("orders"), "retention")).rejects.toThrow("the broker is starting");
});
