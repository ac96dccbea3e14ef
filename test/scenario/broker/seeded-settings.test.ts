import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const start = () => startTestCluster({ network: "memory" });
const retention = (retentionSizeInMB, retentionTimeInMinutes = -1) => ({ retentionTimeInMinutes, retentionSizeInMB });

it("a seed sets policies, and starts a Latest subscription after all its messages", async () => {
  await using t = await start();
  const subscriptionOptions = { live: { initialPosition: "Latest" }, old: { properties: { team: "a" } } };
  await t.cluster.seed([
    {
      topic: "t",
      policies: { retention: retention(5), messageTTL: null },
      subscriptions: ["old", "live"],
      subscriptionOptions,
    },
    { topic: "t", policies: { deduplicationEnabled: true }, subscriptions: ["old"], messages: [{ value: "a" }] },
  ]);
  expect((await t.admin.topics.stats("t")).subscriptions).toMatchObject({
    old: { msgBacklog: 1, subscriptionProperties: { team: "a" } },
    live: { msgBacklog: 0 },
  });
  const policies = ["retention", "deduplicationEnabled", "messageTTL"].map((name) =>
    t.admin.topics.getPolicy("t", name),
  );
  expect(await Promise.all(policies)).toEqual([retention(5), true, undefined]);
});

it("a seed gives roles only to a tenant that it has created itself", async () => {
  await using t = await start();
  const roles = (tenant, role) => ({ tenant, adminRoles: [role] });
  await t.cluster.seed([{ topic: "shop/eu/t" }, roles("shop", "a"), roles("shop", "b"), roles("public", "c")]);
  const found = await Promise.all(["shop", "public"].map((tenant) => t.admin.tenants.get(tenant)));
  expect(found.map(({ adminRoles }) => adminRoles)).toEqual([["a"], []]);
});

it.each([
  [{ policies: { retension: 1 } }, /"retension".*retention/],
  [{ policies: { messageTTL: -1 } }, /record 1: .*TTL/],
  [{ topic: "topic://public/default/t", policies: { messageTTL: 1 } }, /is scalable/],
  [{ subscriptions: ["a"], subscriptionOptions: { b: {} } }, /names "b", but subscriptions does not/],
  [{ subscriptions: ["a"], subscriptionOptions: { a: { initialPosition: "latest" } } }, /Earliest or Latest/],
])("a seed rejects %o", async (record, text) => {
  await using t = await start();
  await expect(t.cluster.seed([{ topic: "t", ...record }])).rejects.toThrow(text);
});

it("a topic's retention must exceed the backlog quota of its namespace, unless it has its own", async () => {
  await using t = await start();
  await t.admin.topics.create("t");
  const setQuota = (path, type, limit) =>
    t.admin.request("POST", `/admin/v2/${path}/backlogQuota?backlogQuotaType=${type}`, {
      body: { ...limit, policy: "producer_exception" },
    });
  const set = (value) =>
    t.admin.topics.setPolicy("t", "retention", value).then(
      () => 204,
      ({ status }) => status,
    );
  await setQuota("namespaces/public/default", "destination_storage", { limitSize: 10 * 2 ** 20 });
  await setQuota("namespaces/public/default", "message_age", { limitTime: 600 });
  expect([await set(retention(5)), await set(retention(11, 5)), await set(retention(-1))]).toEqual([412, 412, 204]);
  await expect(t.cluster.seed([{ topic: "t", policies: { retention: retention(5) } }])).rejects.toThrow(
    "backlog quota",
  );
  await setQuota("persistent/public/default/t", "destination_storage", { limitSize: 2 ** 20 });
  expect([await set(retention(5)), await set(retention(5, 5))]).toEqual([204, 412]);
});
