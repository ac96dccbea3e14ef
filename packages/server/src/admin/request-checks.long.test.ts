import { expect, it } from "vitest";
import { startAdminFixture } from "./admin-fixture.ts";

it("reads + in the name of a topic as a space, and %2B as +", async () => {
  await using f = await startAdminFixture();
  await f.ask("PUT", "~/a+b");
  await f.ask("PUT", "~/a%2Bb");
  expect(await f.ask("GET", "~")).toEqual(["persistent://public/default/a b", "persistent://public/default/a+b"]);
});

it("rejects a retention that ends before the quota by age", async () => {
  await using f = await startAdminFixture();
  await f.ask("PUT", "~/t");
  await f.ask("POST", "~/t/backlogQuota?backlogQuotaType=message_age", {
    limitTime: 600,
    policy: "producer_exception",
  });
  expect(await f.status("POST", "~/t/retention", { retentionTimeInMinutes: 10, retentionSizeInMB: 1 })).toBe(412);
  expect(await f.status("POST", "~/t/retention", { retentionTimeInMinutes: 11, retentionSizeInMB: 1 })).toBe(204);
});

it("rejects too many automatic partitions, and a partition as a partitioned topic", async () => {
  await using f = await startAdminFixture({ maxNumPartitionsPerPartitionedTopic: 2 });
  const policy = { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 3 };
  expect(await f.status("POST", "namespaces/public/default/autoTopicCreation", policy)).toBe(406);
  expect(await f.status("DELETE", "~/t-partition-0/partitions")).toBe(412);
});

it("rejects global clusters of a topic whose namespace is not replicated", async () => {
  await using f = await startAdminFixture();
  await f.ask("PUT", "~/t");
  await expect(f.ask("POST", "~/t/replication?isGlobal=true", ["standalone"])).rejects.toThrow(/412.*namespace-level/);
});

it("rejects the policies of topics if they are disabled", async () => {
  await using f = await startAdminFixture({ topicLevelPoliciesEnabled: false });
  await f.ask("PUT", "~/t");
  expect(await f.status("GET", "~/t/retention")).toBe(405);
});

it("grants permissions on a missing topic on request", async () => {
  await using f = await startAdminFixture({ allowAclChangesOnNonExistentTopics: true });
  await f.ask("POST", "~/t/permissions/clerk", ["produce"]);
  expect(await f.ask("GET", "~/t/permissions")).toEqual({ clerk: ["produce"] });
});

it("has no properties for a partitioned topic until one is set", async () => {
  await using f = await startAdminFixture();
  await f.ask("PUT", "~/p/partitions", 1);
  await f.ask("DELETE", "~/p/properties?key=k");
  expect(await f.status("GET", "~/p/properties")).toBe(204);
});

it("deletes its own cluster when no tenant is left, and creates it again", async () => {
  await using f = await startAdminFixture({ forceDeleteNamespaceAllowed: true, forceDeleteTenantAllowed: true });
  expect(await f.status("DELETE", "clusters/standalone")).toBe(412);
  for (const tenant of ["public", "pulsar"]) await f.ask("DELETE", `tenants/${tenant}?force=true`);
  await f.ask("DELETE", "clusters/standalone");
  expect(await f.ask("GET", "clusters")).toEqual([]);
  await f.ask("PUT", "clusters/standalone", {});
  expect(await f.ask("GET", "clusters")).toEqual(["standalone"]);
});
