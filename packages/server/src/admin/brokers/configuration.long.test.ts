import { TopicName } from "@pulsewire/protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { type AdminFixture, startAdminFixture } from "../admin-fixture.ts";

let f: AdminFixture;
beforeEach(async () => {
  f = await startAdminFixture();
});
afterEach(() => f.close());

const change = (name: string, value: unknown): Promise<number> =>
  f.status("POST", `brokers/configuration/${name}/${value}`);

it("applies a new maximum of partitions, also to automatically created topics", async () => {
  await change("maxNumPartitionsPerPartitionedTopic", 2);
  await change("allowAutoTopicCreationType", "partitioned");
  await change("defaultNumPartitions", 6);
  expect(await f.status("PUT", "~/large/partitions", 3)).toBe(406);
  expect(await f.ask("GET", "~/new/partitions?checkAllowAutoCreation=true")).toMatchObject({ partitions: 2 });
});

it("creates no topic if the cluster starts with more default partitions than the maximum", async () => {
  await using other = await startAdminFixture({
    allowAutoTopicCreationType: "partitioned",
    defaultNumPartitions: 3,
    maxNumPartitionsPerPartitionedTopic: 2,
  });
  const creation = other.ask("GET", "~/new/partitions?checkAllowAutoCreation=true");
  await expect(creation).rejects.toThrow("less than or equal to 2");
});

it("applies a new limit of lookups", async () => {
  await change("maxConcurrentLookupRequest", 0);
  await expect(f.cluster.brokers[0]?.lookupLimit.run(async () => 1)).rejects.toThrow("Try again later");
});

it("evicts entries when the cache becomes smaller", async () => {
  await f.ask("PUT", "~/t/subscription/s");
  await f.publish("t", { payload: "x".repeat(1000) });
  const cache = f.cluster.brokers[0]?.entryCache;
  expect(cache?.usedBytes).toBeGreaterThan(1000);
  await change("managedLedgerCacheSizeMB", 0);
  expect(cache?.usedBytes).toBe(0);
});

it("rejects special characters in the names of new subscriptions on request", async () => {
  await change("strictlyVerifySubscriptionName", true);
  expect(await f.status("PUT", "~/t/subscription/a%252Fb")).toBe(400);
  expect(await f.status("PUT", "~/t/subscription/a-b.c")).toBe(204);
});

it("turns off automatic updates of schemas for all namespaces", async () => {
  await change("isAllowAutoUpdateSchemaEnabled", false);
  expect(await f.cluster.brokers[0]?.policiesOf(TopicName.parse("t"))).toMatchObject({ autoUpdateSchema: false });
  expect(await f.ask("GET", "namespaces/public/default/isAllowAutoUpdateSchema")).toBe(false);
});

it("checks and stores the settings that only tune Pulsar's broker", async () => {
  expect(await change("dispatcherMinReadBatchSize", "many")).toBe(412);
  expect(await change("dispatcherMinReadBatchSize", 5)).toBe(200);
  expect(await f.ask("GET", "brokers/configuration/values")).toEqual({ dispatcherMinReadBatchSize: "5" });
  expect(await change("entryFilterNames", "jms")).toBe(412);
});

it("forgets the changes in a reset, and keeps those of a snapshot", async () => {
  const runtime = (): Promise<unknown> => f.ask("GET", "brokers/configuration/runtime");
  await change("allowAutoTopicCreation", false);
  const snapshot = await f.cluster.snapshot();
  await f.cluster.restore();
  expect(await runtime()).toMatchObject({ allowAutoTopicCreation: "true" });
  await f.cluster.restore(snapshot);
  expect(await runtime()).toMatchObject({ allowAutoTopicCreation: "false" });
});
