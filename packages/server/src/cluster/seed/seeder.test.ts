import { defineSubscription, defineTopic, int32Schema } from "@pulsewire/client";
import { expect, it } from "vitest";
import { startTestCluster } from "../../testing/start-test-cluster.ts";

const start = (options = {}) => startTestCluster({ network: "memory", clock: "virtual", ...options });

it("gives roles to a tenant that the seed has implied, but not to one that it or another has declared", async () => {
  await using t = await start();
  await t.cluster.seed([
    { namespace: "implied/eu" },
    { namespace: "implied/us" },
    { tenant: "implied", adminRoles: ["first"] },
    { tenant: "implied", adminRoles: ["second"] },
    { tenant: "declared", adminRoles: ["first"] },
    { namespace: "declared/eu" },
    { tenant: "declared", adminRoles: ["second"] },
    { tenant: "public", adminRoles: ["second"] },
    { namespace: "bare/eu" },
  ]);
  const tenants = await Promise.all(["implied", "declared", "public", "bare"].map((name) => t.admin.tenants.get(name)));
  expect(tenants).toEqual(
    [["first"], ["first"], [], []].map((adminRoles) => ({ adminRoles, allowedClusters: ["standalone"] })),
  );
});

it("stores an event time in nanoseconds", async () => {
  await using t = await start();
  await t.cluster.seed([{ topic: "orders", messages: [{ value: "a", eventTime: 1.8e18 }] }]);
  expect((await t.messages("orders")).map(({ eventTime }) => eventTime)).toEqual([1.8e18]);
});

it("starts a subscription at Latest after the messages of all records, in each partition", async () => {
  await using t = await start();
  const subscriptionOptions = { late: { initialPosition: "Latest", properties: { team: "a" } } };
  const messages = [..."abc"].map((value) => ({ value }));
  await t.cluster.seed([
    { topic: "orders", partitions: 2, subscriptions: ["early", "late"], subscriptionOptions, messages },
    { topic: "orders", subscriptions: ["early"], messages },
  ]);
  const { subscriptions } = await t.admin.topics.partitionedStats("orders");
  expect(subscriptions).toMatchObject({ early: { msgBacklog: 6 }, late: { msgBacklog: 0 } });
  const { late } = (await t.admin.topics.stats("orders-partition-1")).subscriptions;
  expect(late.subscriptionProperties).toEqual({ team: "a" });
});

it("creates the partitions, policies, schemas and subscriptions of definitions", async () => {
  const orders = defineTopic("orders", {
    schema: int32Schema(),
    setup: { partitions: 2, policies: { messageTTL: 60 } },
  });
  const foreign = defineTopic("other/team/events", { schema: int32Schema() });
  const audit = defineSubscription({
    topics: [orders, foreign],
    subscription: "audit",
    subscriptionProperties: { a: "1" },
  });
  await using t = await start({ topics: [audit] });
  expect(await t.admin.topics.partitions("orders")).toBe(2);
  expect(await t.admin.request("GET", "/admin/v2/persistent/public/default/orders/messageTTL")).toBe(60);
  expect(await t.admin.schemas.get("orders")).toMatchObject({ type: "INT32" });
  expect((await t.admin.topics.stats(foreign.name)).subscriptions.audit.subscriptionProperties).toEqual({ a: "1" });
  // A reader's schema could lock the topic's producers out.
  await expect(t.admin.schemas.get(foreign.name)).rejects.toMatchObject({ status: 404 });
});

it("never skips a policy that the cluster or the topic cannot have", async () => {
  const topics = { kept: defineTopic("t", { setup: { policies: { messageTTL: 5 } } }) };
  const settings = { topicLevelPoliciesEnabled: false };
  await expect(start({ topics, settings })).rejects.toThrow(/kept in the option topics.*topicLevelPoliciesEnabled/);
  await using t = await start({ topics: [defineTopic("t", { setup: {} })], settings });
  const seeding = t.cluster.seed([{ topic: "topic://public/default/wide", policies: { messageTTL: 5 } }]);
  await expect(seeding).rejects.toThrow("is scalable, so it has no policies");
});
